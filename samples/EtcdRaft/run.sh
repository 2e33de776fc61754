#!/usr/bin/env bash
# Drives two Raft libraries against EtcdRaft.mommie. README.md explains the checks.
set -euo pipefail
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
mommie=${MOMMIE:-$here/../../mommie}
gocode=/usr/share/gocode
library=src/go.etcd.io/etcd/raft
# Debian's packages are installed for this interpreter, which need not be the first in PATH.
python=/usr/bin/python3

usage() {
    cat <<USAGE
usage: run.sh [etcd] [OPTION...]     drives etcd's library on three nodes and on five, with options of 'mommie drive'
       run.sh bugs [OPTION...]       plants six bugs in that library, and checks that each is found and shrunk
       run.sh pysyncobj [OPTION...]  drives PySyncObj, which is refused
       run.sh confirm                shows PySyncObj's faults without MOMMIE
USAGE
}

fail() {
    echo "run.sh: $*" >&2
    exit 1
}

# 69 is EX_UNAVAILABLE.
unavailable() {
    echo "run.sh: $*" >&2
    exit 69
}

# install PACKAGE...
install() {
    local as_root=(env)
    command -v apt-get >/dev/null ||
        unavailable "this sample needs Debian's $*, but there is no apt-get: run it in a Debian 12 container"
    if [ "$(id -u)" != 0 ]; then
        command -v sudo >/dev/null || unavailable "sudo is missing: as root, run 'apt-get install $*'"
        as_root=(sudo env)
    fi
    as_root+=(DEBIAN_FRONTEND=noninteractive)
    echo "installing $*" >&2
    if ! { "${as_root[@]}" apt-get update -q &&
        "${as_root[@]}" apt-get install -y -q --no-install-recommends "$@"; } >"$scratch/apt.log"; then
        cat "$scratch/apt.log" >&2
        unavailable "could not install $*"
    fi
}

need_etcd() {
    command -v go >/dev/null || install golang-go
    [ -d "$gocode/$library" ] || install golang-etcd-server-dev
    [ -d "$gocode/$library" ] || unavailable "$gocode/$library is missing: this sample needs etcd 3.4, as in Debian 12"
}

need_pysyncobj() {
    (cd / && "$python" -c 'import pysyncobj') 2>/dev/null || install python3-pysyncobj
}

# build GOPATH: builds $scratch/node.
build() {
    (cd "$here/etcd" && GO111MODULE=off GOFLAGS='' CGO_ENABLED=0 GOPATH=$1 go build -o "$scratch/node" .)
}

# drive SERVERS BATCH ARGUMENT...: the program's own MODELs are small enough to search, so the run brings its own.
drive() {
    local setting
    setting="MODEL cluster { S = { $(seq -s ', ' -f 's%g' "$1") }; Command = { w, x, y, z }; batch = $2; }"
    shift 2
    "$mommie" drive "$here/EtcdRaft.mommie" --setting "$setting" "$@"
}

run_etcd() {
    local servers
    need_etcd
    build "$gocode"
    for servers in 3 5; do
        echo "etcd on $servers nodes:"
        # The command that repeats a failure needs the node.
        drive "$servers" 3 "$@" -- "$scratch/node" || { trap - EXIT && exit 1; }
    done
}

# find_bug BUG SERVERS FILE OLD NEW: replaces OLD by NEW in a copy of the library, and drives that until it is refused.
find_bug() {
    local copy=$scratch/gopath/$library report=$scratch/report text status=0
    rm -rf "$copy"
    mkdir -p "$(dirname "$copy")"
    cp -RL "$gocode/$library" "$copy"
    [ "$(grep -cF -- "$4" "$copy/$3")" = 1 ] || fail "expected '$4' once in the library's $3: is this etcd 3.4?"
    text=$(<"$copy/$3")
    printf '%s\n' "${text/"$4"/"$5"}" >"$copy/$3"
    build "$scratch/gopath:$gocode"

    drive "$2" 3 --runs 1000 --output "$scratch/found" "${options[@]}" -- "$scratch/node" >"$report" 2>&1 || status=$?
    if [ "$status" != 1 ] || ! grep -q 'error MOM4102' "$report"; then
        cat "$report" >&2
        fail "$1: not refused"
    fi
    echo "$1: $(sed -n 's/^\(seed .* fails in .*\):$/\1/p' "$report")"
}

run_bugs() {
    options=("$@")
    need_etcd
    find_bug "a vote that a restart forgets" 3 raft.go 'r.Vote = state.Vote' 'r.Vote = None'
    find_bug "a vote for a shorter log" 3 log.go 'lasti >= l.lastIndex()' 'true'
    find_bug "an old term's entry committed by counting" 3 log.go 'l.term(maxIndex)) == term' 'l.term(maxIndex)) <= term'
    find_bug "an entry committed by a minority" 5 quorum/majority.go 'n - (n/2 + 1)' 'n - n/2'
    find_bug "entries appended after a conflicting one" 5 log.go 'l.matchTerm(index, logTerm)' 'index <= l.lastIndex()'
    find_bug "a heartbeat that commits unacknowledged entries" 5 \
        raft.go 'min(r.prs.Progress[to].Match, r.raftLog.committed)' 'r.raftLog.committed'
}

# The library relies on TCP, and sends any number of entries at once.
run_pysyncobj() {
    need_pysyncobj
    drive 3 1000 --fifo --map "$here/pysyncobj/pysyncobj.map" "$@" -- "$python" "$here/pysyncobj/node.py"
}

run_confirm() {
    need_pysyncobj
    "$python" "$here/pysyncobj/confirm.py"
}

check=etcd
case ${1:-} in
etcd | bugs | pysyncobj | confirm) check=$1 && shift ;;
--help) usage && exit ;;
'' | -*) ;;
*) usage >&2 && exit 2 ;;
esac

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
# Go refuses to build without a cache, which it keeps in the home directory.
[ -w "${HOME:-}" ] || export GOCACHE=${GOCACHE:-$scratch/cache}

"run_$check" "$@"
