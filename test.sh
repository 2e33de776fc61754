#!/usr/bin/env bash
set -uo pipefail
# The campaigns use bash 5's EPOCHSECONDS, and the runners start through GNU env. macOS comes with neither.
if [ "${BASH_VERSINFO[0]}" -lt 5 ]; then
    echo "test.sh: this is bash $BASH_VERSION: put bash 5 or later first on the PATH" >&2
    exit 70
elif ! env --default-signal=INT true 2>/dev/null; then
    echo "test.sh: env lacks --default-signal: put GNU coreutils 8.31 or later first on the PATH" >&2
    exit 70
fi
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")" || exit 70
. scripts/environment.sh
. scripts/fingerprint.sh
. scripts/native.sh
. scripts/test-log.sh
. scripts/test-runs.sh

# The generators choose a kind of program by the range of its seed, and each range has twice as many.
largest_seed=50000000
minutes_in_long=2

usage() {
    cat <<EOF
Usage: ./test.sh [--integration | --long | --update] [NAME [RUNNER_OPTION...]]
       ./test.sh --campaign CAMPAIGN --minutes N [--seed S] [--part I/N] [NAME [RUNNER_OPTION...]]

Builds the solution and runs the quick tier: unit tests, samples of the oracles, and each main use from end to end.

  NAME              Only build and run the test projects whose names contain NAME
  RUNNER_OPTION     For example --filter-method '*quorum*' or --list-tests; it selects among the integration tests too,
                    and with --long among all tests
  --integration     Run the integration tier: larger samples, processes and clusters
  --long            The release check: run the slow tests, and each campaign for $minutes_in_long minutes
  --update          Rewrite the expected files of the quick and integration tiers instead of comparing with them
  --campaign        Run a campaign's oracles on further seeds, for --minutes N
  --seed S          The campaign's first seed, from 1 to $largest_seed; by default a fresh one, and with --long, 1
  --part I/N        Take only share I of N of the seeds, so that N machines can divide them
  --no-build        Use the last build
  --list-campaigns  Print the campaigns' names
  -h, --help        Show this help

Test projects:
$(test_projects '' | sort | sed 's/^/  /')

Campaigns:
$(campaigns | sed 's/^/  /')

The last line is 'N passed, N failed', plus ', N skipped' if a tool or platform feature is missing.
See docs/internals/testing.md.
EOF
}

refuse() {
    echo "test.sh: $1 (see ./test.sh --help)" >&2
    exit 2
}

mode=quick only='' campaign='' minutes='' seed='' part='' no_build='' runner_options=()

choose_mode() {
    [ "$mode" = quick ] || refuse "--$mode and --$1 exclude each other"
    mode=$1
}

parse_arguments() {
    while [ $# -gt 0 ]; do
        case $1 in
        --integration | --long) choose_mode "${1#--}" ;;
        --campaign | --minutes | --seed | --part)
            [ -n "${2:-}" ] || refuse "$1 needs a value"
            [ "$1" != --campaign ] || choose_mode campaign
            printf -v "${1#--}" %s "$2"
            shift
            ;;
        --update) export MOMMIE_UPDATE=1 ;;
        --no-build) no_build=1 ;;
        --list-campaigns) campaign_names; exit 0 ;;
        --shard | --stale | --list-shards) refuse "$1 is gone: use --long, or --campaign NAME --minutes N" ;;
        -h | --help) usage; exit 0 ;;
        *)
            if [ -n "$only" ]; then
                runner_options+=("$1")
            elif [[ $1 == -* ]]; then
                refuse "unknown option '$1'; runner options follow NAME"
            else
                only=$1
            fi
            ;;
        esac
        shift
    done
}

# is_within TEXT MOST: whether it is a number from 1 to MOST.
is_within() { [[ $1 =~ ^[1-9][0-9]{0,8}$ ]] && [ "$1" -le "$2" ]; }

check_arguments() {
    [ -n "$(test_projects "$only")" ] || refuse "no test project is named '$only'"
    [[ -z $minutes$part || $mode == campaign ]] || refuse "--minutes and --part need --campaign"
    [[ -z $seed || $mode == campaign || $mode == long ]] || refuse "--seed needs --campaign or --long"
    [ -z "$seed" ] || is_within "$seed" $largest_seed || refuse "--seed expects a number from 1 to $largest_seed, found '$seed'"
    [[ -z ${MOMMIE_UPDATE:-} || $mode == quick || $mode == integration ]] || refuse "--update and --$mode exclude each other"
    [ "$mode" = campaign ] || return 0

    campaign_names | grep -xF -- "$campaign" >/dev/null || refuse "no campaign is named '$campaign'"
    is_within "$minutes" 10000 || refuse "--campaign needs --minutes N, with N from 1 to 10000"
    part=${part:-1/1} seed=${seed:-$(((RANDOM * 32768 + RANDOM) % largest_seed + 1))}
    if ! { [[ $part == */* ]] && is_within "${part#*/}" 1000 && is_within "${part%%/*}" "${part#*/}"; }; then
        refuse "--part expects I/N with 1 <= I <= N <= 1000, such as 3/8, found '$part'"
    fi
}

# step TITLE COMMAND...: runs COMMAND, and prints how long it took.
step() {
    local start=$SECONDS status
    echo "== $1"
    "${@:2}"
    status=$?
    echo "   $1 took $((SECONDS - start)) s"
    return "$status"
}

# build NAME COMMAND...: runs COMMAND with the options of a test build.
build() {
    local log=$logs/build
    # The C# analyzers are linters, and .ci/run turns them on.
    short_lived scripts/with-packages.sh \
        "${@:2}" -c Release -m:2 -warnaserror -p:RunAnalyzers="${RunAnalyzers:-false}" --nologo -tl:off >"$log" 2>&1 && return 0
    grep -E ': (error|warning) |^(Paket|mommie)|[Uu]nhandled' "$log" | sort -u || tail -n 20 "$log"
    fault "$1 does not build"
    return 1
}

# Tests that need a missing solver are skipped.
install_solvers() { { has_libz3 && command -v z3 && command -v cvc5; } >/dev/null || install_debian libz3-4 z3 cvc5; }

# Without TLC's jar, everystate checks the emitted TLA+.
install_everystate() {
    npm ls --prefix .config/everystate >/dev/null 2>&1 ||
        npm ci --prefix .config/everystate --prefer-offline --ignore-scripts --no-audit --no-fund >/dev/null 2>&1
}

build_projects() {
    local project projects
    if [ "$mode" = campaign ]; then
        projects=$(campaign_projects "$campaign" "$only")
    elif [ -n "$only" ]; then
        projects=$(test_projects "$only")
    else
        step Build build Mommie.sln dotnet build Mommie.sln
        return
    fi
    for project in $projects; do
        step "Build $project" build "$project" dotnet build "tests/$project" || return
    done
}

# Prints the tier to run. Whoever filters by name or rewrites expected files should not have to know the tier.
selected_tier() {
    if [[ ${#runner_options[@]} != 0 || -n ${MOMMIE_UPDATE:-} ]]; then
        if [ "$mode" = long ]; then echo all; else echo everyday; fi
    else
        echo "$mode"
    fi
}

# start TITLE COMMAND...: runs the step in the background, as one of two. Most runners wait for part of their time.
start() {
    while [ "$(jobs -rp | wc -l)" -ge 2 ]; do wait -n; done
    step "$@" &
}

# A plain `wait` would also wait for the ticker.
finish_jobs() { while [ -n "$(jobs -rp)" ]; do wait -n; done; }

run_tests() {
    local tier project name
    tier=$(selected_tier)
    for project in $(test_projects "$only"); do
        start "$tier/$project" run_tier "$tier" "$project" "${runner_options[@]}"
    done
    [[ $mode == long && ${#runner_options[@]} == 0 ]] || return 0
    for name in $(campaign_names); do
        [ -z "$(campaign_projects "$name" "$only")" ] ||
            campaign_output=failures start "campaign/$name" run_campaign "$name" $minutes_in_long "${seed:-1}" 1/1 "$only"
    done
}

# each_log FUNCTION: applies it to every runner's output, with the project's name.
each_log() {
    local log name
    for log in "$logs"/*.log; do
        name=${log##*/} name=${name#*.}
        [ ! -f "$log" ] || "$1" "${name%.log}" <"$log"
    done
}

# section TITLE TEXT: prints it unless it is empty.
section() { [ -z "$2" ] || printf '== %s\n%s\n' "$1" "$2"; }

# total KIND: sums a number of the runners' summaries.
total() { cat "$logs"/*.log 2>/dev/null | awk -v kind="$1:" 'NF == 2 && $1 == kind { n += $2 } END { print n + 0 }'; }

finish() {
    local failed skipped
    failed=$(($(total failed) + $(wc -l <"$logs/faults")))
    skipped=$(each_log skipped_tests | awk '{ n += $2 } END { print n + 0 }')
    section 'Slowest tests' "$(each_log test_durations | sort -rn | awk 'NR <= 5' | cut -c 1-160)"
    section 'Not applicable' "$(each_log inapplicable_tests)"
    section Skipped "$(each_log skipped_tests)"
    section Failed "$(each_log failed_tests; cat "$logs/faults")"
    echo "== Total: $SECONDS s; the runners' output is in $logs"
    echo "$(total succeeded) passed, $failed failed$([ "$skipped" = 0 ] || echo ", $skipped skipped")"
    [ "$failed" = 0 ]
}

main() {
    local native
    [ -n "$only" ] || case $mode in
    quick) echo "The quick tier takes about 5 minutes on two cores, and a first build 2 to 5 more." ;;
    integration) echo "The integration tier takes about 10 minutes on two cores." ;;
    long) echo "The release check takes more than an hour on two cores." ;;
    esac
    install_solvers &
    install_everystate &
    [ -n "$no_build" ] || build_projects || return
    finish_jobs

    # Child processes start in half the time from native code, which ./mommie builds in the background.
    native=$PWD/artifacts/mommie/$(fingerprint .)/mommie.dll
    [ ! -f "$native" ] || export MOMMIE_NATIVE_TOOL=$native

    if [ "$mode" = campaign ]; then
        start "campaign/$campaign" run_campaign "$campaign" "$minutes" "$seed" "$part" "$only" "${runner_options[@]}"
    else
        run_tests
    fi
    finish_jobs
}

# A runner that is interrupted exits by itself, but its job would go on to the next one.
stop() {
    local file
    jobs -rp | xargs -r kill
    for file in "$logs"/*.pid; do
        ! grep -qs /bin/Release/ "/proc/$(cat "$file" 2>/dev/null)/cmdline" || kill "$(cat "$file")"
    done
    echo "test.sh: interrupted" >&2
    exit 130
}

parse_arguments "$@"
check_arguments
# Runs in one clone may overlap, so each has a directory. Those of earlier days are deleted.
mkdir -p "$logs" && find "$logs" -mindepth 1 -maxdepth 1 -mtime +0 -exec rm -rf {} + || exit 70
logs=$(mktemp -d "$logs/XXXXXX") && : >"$logs/faults" || exit 70
while sleep 30 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do echo "   still running after $SECONDS s"; done &
ticker=$!
disown "$ticker"
# KILL, because a shell that has only just forked would run the EXIT trap on TERM.
trap 'kill -KILL "$ticker"; rm -f "$logs"/*.pid' EXIT
trap stop INT TERM
main
finish
