#!/usr/bin/env bash
set -uo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")" || exit 70
. scripts/environment.sh
. scripts/native.sh
. scripts/shards.sh

find_projects() { find tests -maxdepth 2 -name '*.Tests.?sproj' -path "*$1*" | LC_ALL=C sort; }

usage() {
    cat <<EOF
Usage: ./test.sh [--long] [--update] [NAME [RUNNER_OPTION...]]
       ./test.sh --shard SHARD [RUNNER_OPTION...]

Builds the solution and runs the quick tier of every test project. .ci/run also lints, and runs the gate.

  NAME           Only build and run the test projects whose names contain NAME
  RUNNER_OPTION  For example --filter-method '*quorum*', --output detailed or --list-tests
  --long         Run the long tier: every corpus and soak test at full size (hours)
  --shard SHARD  Run one part of the long tier; it fails after 25 minutes
  --update       Rewrite expected files instead of comparing with them
  -h, --help     Show this help

Test projects:
$(find_projects '' | cut -d / -f 2 | sed 's/^/  /')

Shards:
$(shard_names | xargs | fold -s -w 100 | sed 's/^/  /; s/ $//')

The last line is 'N passed, N failed', plus ', N skipped' if any were. See docs/internals/testing.md.
EOF
}

only='' shard='' runner_options=()
if [ "${1:-}" = --shard ]; then
    only=$(shard_project "${2:-}")
    [ -n "$only" ] || { echo "test.sh: no shard is named '${2:-}'; ./test.sh --help lists them" >&2; exit 2; }
    mapfile -t runner_options < <(shard_filter "$2")
    runner_options+=(--timeout 25m)
    # Tests that run clusters of processes disturb each other.
    [ "$only" != Mommie.Replication.Tests ] || runner_options+=(--max-threads 1)
    export MOMMIE_LONG=1
    shard=$2
    shift 2
fi
for argument in "$@"; do
    case $argument in
    --long) export MOMMIE_LONG=1 ;;
    --update) export MOMMIE_UPDATE=1 ;;
    -h | --help) usage; exit 0 ;;
    *)
        if [ -n "$only" ]; then
            runner_options+=("$argument")
        elif [[ $argument == -* ]]; then
            echo "test.sh: unknown option '$argument'; runner options follow NAME (see ./test.sh --help)" >&2
            exit 2
        else
            only=$argument
        fi
        ;;
    esac
done

passed=0 failed=0 skipped=0 ticker=''
declare -A background=()
scratch=$(mktemp -d) || exit 70
log=$scratch/log failures=$scratch/failures skips=$scratch/skips durations=$scratch/durations
trap 'kill $ticker "${background[@]}" 2>/dev/null; rm -rf "$scratch"' EXIT

fail() {
    echo "FAILED: $1" | tee -a "$failures"
    failed=$((failed + 1))
    return 1
}

finish() {
    [ ! -s "$durations" ] || { echo "== Slowest tests"; sort -rn "$durations" | head -n 10 | cut -c 1-160; }
    [ ! -s "$skips" ] || { echo "== Skipped"; cat "$skips"; }
    [ ! -s "$failures" ] || { echo "== Failed"; cat "$failures"; }
    echo "== Total: $SECONDS s"
    if [ "$skipped" -gt 0 ]; then
        echo "$passed passed, $failed failed, $skipped skipped"
    else
        echo "$passed passed, $failed failed"
    fi
    [ "$failed" = 0 ]
}

# step TITLE COMMAND...: runs COMMAND, printing the elapsed time every 30 seconds and at the end.
step() {
    local title=$1 start=$SECONDS status
    shift
    echo "== $title"
    while sleep 30 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
        echo "   still running after $((SECONDS - start)) s"
    done &
    ticker=$!
    disown "$ticker"
    "$@"
    status=$?
    # KILL, because a shell that has only just forked would run the EXIT trap on TERM.
    kill -KILL "$ticker"
    ticker=''
    echo "   took $((SECONDS - start)) s"
    return "$status"
}

restore() {
    # Tests that need a missing solver are skipped.
    has_libz3 || install_debian libz3-4
    { command -v z3 && command -v cvc5; } >/dev/null || install_debian z3 cvc5
    scripts/with-packages.sh true || fail "the packages could not be restored"
}

# build NAME COMMAND...: runs COMMAND with the options of a test build.
build() {
    local name=$1
    shift
    # The C# analyzers are linters, and .ci/run turns them on.
    # The compilers ask for the server GC, whose threads spin when other work shares their cores.
    DOTNET_gcServer=0 short_lived scripts/with-packages.sh \
        "$@" -c Release -m:2 -warnaserror -p:RunAnalyzers="${RunAnalyzers:-false}" --nologo -tl:off >"$log" 2>&1 && return 0
    grep -E ': (error|warning) |^(Paket|mommie)|[Uu]nhandled' "$log" | sort -u || tail -n 20 "$log"
    fail "$name does not build"
}

# start_background JOB COMMAND...: runs COMMAND at low priority, on whatever CPU time the foreground leaves.
start_background() {
    local job=$1
    shift
    nice "$@" </dev/null >"$scratch/$job.out" 2>&1 &
    background[$job]=$!
}

# collect JOB: waits for the job, leaves its output in $log and returns its status.
collect() {
    local status
    wait "${background[$1]}"
    status=$?
    unset "background[$1]"
    mv "$scratch/$1.out" "$log"
    return "$status"
}

# The runner's output without the tests that are summarized at the end: skipped ones, and passed ones unless runner
# options were given.
hide_summarized() {
    local line hidden=false
    while IFS= read -r line; do
        case $line in
        'skipped '*) hidden=true ;;
        'passed '*) [ ${#runner_options[@]} = 0 ] && hidden=true || hidden=false ;;
        ' '* | '') ;;
        *) hidden=false ;;
        esac
        $hidden || printf '%s\n' "$line"
    done
}

# Turns each 'passed NAME (1m 2s 345ms)' of the log into seconds and the name.
test_durations() {
    awk -v project="$1" '
        /^(passed|failed) / && match($0, / \([0-9hms ]+\)$/) {
            name = substr($0, 8, RSTART - 8)
            if (index(name, project ".") == 1) name = substr(name, length(project) + 2)
            seconds = 0
            for (i = split(substr($0, RSTART + 2, RLENGTH - 3), parts, " "); i > 0; i--)
                seconds += parts[i] * (parts[i] ~ /ms/ ? 0.001 : parts[i] ~ /h/ ? 3600 : parts[i] ~ /m/ ? 60 : 1)
            printf "%6.1f s  %s: %s\n", seconds, project, name
        }
    ' "$log"
}

skip_reasons() {
    awk -v project="$1" '
        follows && sub(/^ +/, "") { reasons[$0]++ }
                                  { follows = /^skipped / }
        END                       { for (reason in reasons) print project ": " reasons[reason] " skipped: " reason }
    ' "$log" | LC_ALL=C sort
}

failed_tests() { awk '/^[^ ]/ { wanted = /^failed / } wanted' "$log"; }

# count KIND: a number from the runner's summary, or 0.
count() { awk -v kind="$1:" 'NF == 2 && $1 == kind { n = $2 } END { print n + 0 }' "$log"; }

runner_of() { echo "tests/$1/bin/Release/net10.0/$1"; }

# Two projects mostly wait for timers, so a CPU-bound one runs beside them at low priority. After the CLI's tests,
# another fills the core that the remaining projects leave idle.
waiting_projects='Replication|Hosting'
declare -A companions=([Mommie.Replication.Tests]=Mommie.Checking.Tests [Mommie.Core.Tests]=Mommie.Proof.Tests)

start_companion() {
    local name=${companions[$1]:-}
    [ -z "$name" ] || start_background "$name" "$(runner_of "$name")" --progress off --no-ansi --output detailed
}

run_tests() {
    local name=$1 runner status ran discovered fault options=(--output detailed)
    runner=$(runner_of "$name")
    if [ -n "${background[$name]:-}" ]; then
        collect "$name"
        status=$?
        hide_summarized <"$log"
    else
        [ ${#runner_options[@]} = 0 ] || options=("${runner_options[@]}")
        "$runner" --progress off --no-ansi "${options[@]}" </dev/null 2>&1 | tee "$log" | hide_summarized
        status=${PIPESTATUS[0]}
    fi

    failed_tests >>"$failures"
    test_durations "$name" >>"$durations"
    skip_reasons "$name" >>"$skips"
    passed=$((passed + $(count succeeded)))
    failed=$((failed + $(count failed)))
    skipped=$((skipped + $(count skipped)))
    [ "$status" = 0 ] || [ "$(count failed)" -gt 0 ] || fail "$name exited with code $status"

    # A test that silently does not run is worse than one that fails.
    [ ${#runner_options[@]} = 0 ] || return 0
    ran=$(count total)
    "$runner" --list-tests --progress off --no-ansi </dev/null >"$log"
    discovered=$(sed -n 's/.* found \([0-9]*\) test.*/\1/p' "$log")
    if [ "$ran" = 0 ] || [ "$ran" != "$discovered" ]; then
        fail "$name ran $ran of its ${discovered:-0} tests"
    fi

    while read -r fault; do fail "tests/shards.txt: $fault"; done < <(shard_faults "$name" "$log")
}

announce_duration() {
    if [ -n "$shard" ]; then
        echo "A shard takes up to 25 minutes after its build."
    elif [ "${MOMMIE_LONG:-}" = 1 ]; then
        echo "The long tier takes hours; --shard runs a part of it."
    elif [ -n "$only" ]; then
        echo "A project takes up to 5 minutes on two cores, and a first build 4 more."
    else
        echo "This takes about 20 minutes on two cores, 4 of them for a first build. './test.sh NAME' runs one project."
    fi
}

main() {
    local projects project name index=0 total
    projects=$(find_projects "$only")
    [ -n "$projects" ] || fail "no test project is named '$only'; ./test.sh --help lists them" || return

    announce_duration
    if [ -z "$only" ]; then
        step Restore restore || return
        step Build build Mommie.sln scripts/build-all.sh || return
    else
        for project in $projects; do
            step "Build $project" build "$project" dotnet build "$project" || return
        done
    fi

    # Quick tests and their child processes exit before profiling and most recompilation pay off, and a spinning thread
    # only takes time from another test. The long tier keeps users' defaults.
    [ "${MOMMIE_LONG:-}" = 1 ] ||
        export DOTNET_TieredPGO=0 DOTNET_TC_QuickJit=1 DOTNET_TC_CallCountThreshold=2000 \
            DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=4000000 \
            DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0 DOTNET_EnableWriteXorExecute=0

    if [ -z "$only" ] && [ "${MOMMIE_LONG:-}" != 1 ]; then
        projects=$(grep -E "$waiting_projects" <<<"$projects" | LC_ALL=C sort -r; grep -vE "$waiting_projects" <<<"$projects")
    else
        companions=()
    fi

    total=$(grep -c . <<<"$projects")
    for project in $projects; do
        name=$(basename "${project%.*}")
        index=$((index + 1))
        start_companion "$name"
        step "$name ($index of $total)" run_tests "$name"
    done
}

main
finish
