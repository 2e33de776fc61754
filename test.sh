#!/usr/bin/env bash
set -uo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")" || exit 70
. scripts/environment.sh
. scripts/fingerprint.sh
. scripts/native.sh
. scripts/shards.sh
. scripts/test-units.sh
. scripts/test-records.sh
. scripts/test-log.sh

usage() {
    cat <<EOF
Usage: ./test.sh [--integration | --long | --update] [NAME [RUNNER_OPTION...]]
       ./test.sh --shard SHARD [RUNNER_OPTION...]
       ./test.sh --stale [--list] [NAME]

Builds the solution and runs the quick tier: unit tests, samples of the oracles, and each main use from end to end.

  NAME           Only build and run the test projects whose names contain NAME
  RUNNER_OPTION  For example --filter-method '*quorum*' or --list-tests; it applies to the integration tier's tests too
  --integration  Run the integration tier: larger samples, processes and clusters
  --long         Run every test, with corpora and soak tests at full size (hours)
  --shard SHARD  Run one part of the long tier; it fails after 25 minutes
  --stale        Run the tiers and shards that have not passed on the present inputs; run it again to continue
  --list         With --stale, only list them
  --update       Rewrite the expected files of the quick and integration tiers instead of comparing with them
  --list-shards  Print the shards' names
  -h, --help     Show this help

Test projects:
$(test_projects '' | sed 's/^/  /')

Shards:
$(shard_names | xargs | fold -s -w 100 | sed 's/^/  /; s/ $//')

The last line is 'N passed, N failed', plus ', N skipped' if a tool or platform feature is missing.
See docs/internals/testing.md.
EOF
}

refuse() {
    echo "test.sh: $1 (see ./test.sh --help)" >&2
    exit 2
}

tier=quick only='' shard='' lists=false runner_options=()

choose_tier() {
    [ "$tier" = quick ] || refuse "--$tier and --$1 exclude each other"
    tier=$1
}

parse_arguments() {
    while [ $# -gt 0 ]; do
        case $1 in
        --integration | --long | --stale) choose_tier "${1#--}" ;;
        --shard)
            choose_tier shard
            shard=${2:-} only=$(shard_project "${2:-}")
            [ -n "$only" ] || refuse "no shard is named '$shard'"
            shift
            ;;
        --list) lists=true ;;
        --update) export MOMMIE_UPDATE=1 ;;
        --list-shards) shard_names; exit 0 ;;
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

    [ "$tier" = stale ] || ! $lists || refuse "--list needs --stale"
    [ "$tier" != stale ] || is_plain_run || refuse "--stale takes neither --update nor runner options"
    [ -n "$(test_projects "$only")" ] || refuse "no test project is named '$only'"
    # Whoever filters by name or rewrites expected files should not have to know the tier.
    [[ $tier != quick && $tier != integration ]] || is_plain_run || tier=whole
}

is_plain_run() { [ ${#runner_options[@]} = 0 ] && [ -z "${MOMMIE_UPDATE:-}" ]; }

passed=0 failed=0 skipped=0 ticker=''

fail() {
    echo "FAILED: $1" | tee -a "$failures"
    failed=$((failed + 1))
    return 1
}

# section TITLE FILE: prints the file unless it is empty.
section() { [ ! -s "$2" ] || { echo "== $1"; cat "$2"; }; }

finish() {
    [ ! -s "$scratch/durations" ] || { echo "== Slowest tests"; sort -rn "$scratch/durations" | head -n 5 | cut -c 1-160; }
    section 'Not applicable' "$scratch/inapplicable"
    section Skipped "$scratch/skips"
    section Failed "$failures"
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

build_projects() {
    local project
    if [ -z "$only" ]; then
        step Restore restore && step Build build Mommie.sln scripts/build-all.sh
    else
        for project in $(test_projects "$only"); do
            step "Build $project" build "$project" dotnet build "tests/$project" || return
        done
    fi
}

# unit_command UNIT OPTION...: sets `command` to the runner's command line for the unit's tests.
unit_command() {
    local variables filter
    mapfile -t variables < <(unit_environment "$1")
    mapfile -t filter < <(unit_filter "$1")
    command=(env "${variables[@]}" "$(unit_runner "$1")" --progress off --no-ansi "${filter[@]}" "${@:2}")
}

# execute UNIT: runs it, leaves the output in $log and returns the runner's status.
execute() {
    local command limits options=(--output detailed) level=failures
    [[ $1 != shard/* && $1 != long/* ]] || level=reports
    [ ${#runner_options[@]} = 0 ] || options=("${runner_options[@]}") level=all
    mapfile -t limits < <(unit_limits "$1")
    unit_command "$1" "${limits[@]}" "${options[@]}"
    "${command[@]}" </dev/null 2>&1 | tee "$log" | shown_output "$level"
    return "${PIPESTATUS[0]}"
}

# tally UNIT STATUS: adds the results in $log to the summary.
tally() {
    local project
    project=$(unit_project "$1")
    failed_tests <"$log" >>"$failures"
    test_durations "$project" <"$log" >>"$scratch/durations"
    skipped_tests "$project" <"$log" >>"$scratch/skips"
    inapplicable_tests "$project" <"$log" >>"$scratch/inapplicable"
    passed=$((passed + $(summary_count succeeded <"$log")))
    failed=$((failed + $(summary_count failed <"$log")))
    skipped=$((skipped + $(summary_count skipped <"$log") - $(left_out <"$log")))
    if [[ $2 != 0 && $(summary_count failed <"$log") == 0 ]]; then
        tail -n 20 "$log"
        fail "$1 exited with code $2"
    fi
}

list_tests() {
    local command
    unit_command "$1" --list-tests
    "${command[@]}" </dev/null
}

# A test that silently does not run is worse than one that fails. Listing them takes seconds, so the quick tier
# leaves that to CI.
check_coverage() {
    local project ran listed fault
    [[ $1 != quick/* || -n ${CI:-} ]] || return 0
    project=$(unit_project "$1") ran=$(summary_count total <"$log")
    listed=$(list_tests "$1" | listed_count)
    [[ $ran != 0 && $ran == "$listed" ]] || fail "$1 ran $ran of its ${listed:-0} tests"

    # Once for each project, in the slower of its everyday tiers.
    [[ $1 == integration/* || ($1 == quick/* && -z $(integration_parts "$project")) ]] || return 0
    list_tests "whole/$project" >"$log"
    while read -r fault; do fail "tests/shards.txt: $fault"; done < <(shard_faults "$project" "$log")
    while read -r fault; do fail "tests/integration.txt: $fault"; done < <(integration_faults "$project" "$log")
}

run_unit() {
    local before=$failed inputs=''
    ! is_plain_run || [[ $1 == long/* ]] || inputs=$(unit_inputs "$1")
    execute "$1"
    tally "$1" $?
    [ ${#runner_options[@]} != 0 ] || check_coverage "$1"
    if [ "$failed" = "$before" ]; then record_pass "$1" "$inputs"; else record_failure "$1" "$inputs"; fi
}

# Prints the units to run, in order.
selected_units() {
    local unit
    case $tier in
    shard) echo "shard/$shard" ;;
    stale)
        for unit in $(tier_units quick "$only") $(tier_units integration "$only") $(tier_units shard "$only"); do
            ! is_stale "$unit" || echo "$unit"
        done
        ;;
    *) tier_units "$tier" "$only" ;;
    esac
}

announce_duration() {
    case $tier in
    quick) echo "The quick tier takes 4 to 10 minutes on two cores, and a first build 3 to 5 more." ;;
    integration | whole) echo "The integration tier takes about 15 minutes on two cores, and a first build 3 more." ;;
    long) echo "The long tier takes hours; --stale runs it in parts that can be interrupted." ;;
    shard) echo "A shard takes up to 25 minutes after its build." ;;
    esac
}

main() {
    local units unit index=0 native
    [[ -n $only && $tier != shard ]] || announce_duration
    build_projects || return

    # Child processes start in half the time from native code, which ./mommie builds in the background.
    native=$PWD/artifacts/mommie/$(fingerprint .)/mommie.dll
    [ ! -f "$native" ] || export MOMMIE_NATIVE_TOOL=$native

    survey_machine
    mapfile -t units < <(selected_units)
    if [ "$tier" = stale ]; then
        echo "== Stale: ${#units[@]}"
        [ ${#units[@]} = 0 ] || printf '%s\n' "${units[@]}"
        ! $lists || exit 0
    fi

    for unit in "${units[@]}"; do
        index=$((index + 1))
        step "$unit ($index of ${#units[@]})" run_unit "$unit"
    done
}

parse_arguments "$@"
scratch=$(mktemp -d) || exit 70
log=$scratch/log failures=$scratch/failures
trap 'kill $ticker 2>/dev/null; rm -rf "$scratch"' EXIT
# A runner that is interrupted exits by itself, after which the shell would go on to the next unit.
trap 'echo "test.sh: interrupted; ./test.sh --stale runs what has not passed" >&2; exit 130' INT TERM
main
finish
