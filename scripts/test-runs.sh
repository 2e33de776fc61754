# shellcheck shell=bash
# Runs one tier of a project, or one campaign. Source it from the repository's root, after test-log.sh.
# Each runner leaves its output in $logs/KIND.PROJECT.log, and faults that the output does not show go to $logs/faults.

logs=artifacts/test-logs

# test_projects NAME: those whose names contain NAME. The largest come first, so that small ones fill the end of a run.
test_projects() {
    local project
    find tests -maxdepth 2 -name '*.Tests.?sproj' -path "*$1*" | cut -d / -f 2 | while read -r project; do
        echo "$(find "tests/$project" -name obj -prune -o -name '*.[cf]s' -print | wc -l) $project"
    done | LC_ALL=C sort -k 1,1rn -k 2 | cut -d ' ' -f 2
}

# Prints each campaign's name and summary.
campaigns() {
    awk '/^    \/\/\/ <summary>/ { gsub(/^ *\/\/\/ |<\/?summary>/, ""); summary = $0 }
         /^    [A-Z][a-z]*,$/    { printf "%-12s %s\n", tolower(substr($1, 1, length($1) - 1)), summary }' \
        tests/Mommie.Seeding/Campaigns.cs
}

campaign_names() { campaigns | cut -d ' ' -f 1; }

fault() { echo "FAILED: $1" | tee -a "$logs/faults"; }

# runner PROJECT OPTION...: replaces the calling subshell with the project's runner.
runner() {
    echo "$BASHPID" >"$logs/$BASHPID.pid"
    # Two runners share the cores, so no thread may spin. A background job ignores interrupts, which tests must not inherit.
    DOTNET_gcServer=0 DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0 exec env --default-signal=INT,QUIT \
        "tests/$1/bin/Release/net11.0/$1" --progress off --no-ansi "${@:2}" </dev/null 2>&1
}

# execute KIND PROJECT LEVEL OPTION...: shows the output at that level, and sets `log` to the file that has all of it.
execute() {
    local status
    log=$logs/$1.$2.log
    runner "$2" "${@:4}" | tee "$log" | shown_output "$3"
    status=${PIPESTATUS[0]}
    # 8 says that no test was selected.
    [[ $status == 0 || $(summary_count failed <"$log") != 0 || ($status == 8 && $3 != all) ]] && return
    tail -n 20 "$log"
    fault "$2 ($1) exited with code $status"
}

# run_tier TIER PROJECT [RUNNER_OPTION...]: TIER is quick, integration, long, everyday (the first two) or all.
run_tier() {
    local filter=() listed ran log
    case $1 in
    quick) filter=(--filter-not-trait Tier=integration --filter-not-trait Tier=long) ;;
    integration) filter=(--filter-trait Tier=integration --filter-not-trait Tier=long) ;;
    everyday) filter=(--filter-not-trait Tier=long) ;;
    long) filter=(--filter-trait Tier=long) ;;
    esac
    # Short tests and their child processes exit before profiling and most recompilation pay off.
    [[ $1 == long || $1 == all ]] || export DOTNET_TieredPGO=0 DOTNET_TC_QuickJit=1 DOTNET_TC_CallCountThreshold=2000 \
        DOTNET_gcConcurrent=0 DOTNET_GCgen0size=4000000 DOTNET_EnableWriteXorExecute=0

    if [ $# -gt 2 ]; then
        execute "$1" "$2" all "${filter[@]}" "${@:3}"
        return
    fi
    execute "$1" "$2" failures "${filter[@]}" --output detailed --timeout 90m
    ran=$(summary_count total <"$log")
    [[ $ran != 0 || $1 != quick ]] || fault "$2 ran no test"

    # A test that silently does not run is worse than one that fails. Listing them takes seconds, so only CI does.
    [ -n "${CI:-}" ] || return 0
    listed=$(runner "$2" "${filter[@]}" --list-tests | listed_count)
    [ "$ran" = "$listed" ] || fault "$2 ran $ran of its $listed $1 tests"
}

# campaign_projects NAME PROJECT_NAME: the projects that have oracles of the campaign.
campaign_projects() {
    local project
    for project in $(test_projects "$2"); do
        ! grep -rqwF --include '*.[cf]s' --exclude-dir obj "Campaigns.${1^}" "tests/$project" || echo "$project"
    done
}

# run_campaign NAME MINUTES SEED I/N PROJECT_NAME [RUNNER_OPTION...]: runs its oracles in turn, for equal shares of the time.
run_campaign() {
    local end=$((EPOCHSECONDS + 60 * $2)) filter=(--filter-trait "Campaign=${1^}" "${@:6}")
    local setting=$3:${4/\//:} project projects oracle options left=0 judged=0 log
    local -A oracles
    mapfile -t projects < <(campaign_projects "$1" "$5")
    for project in "${projects[@]}"; do
        oracles[$project]=$(MOMMIE_CAMPAIGN=$setting:$end:1 runner "$project" "${filter[@]}" --list-tests | listed_count)
        left=$((left + oracles[$project]))
    done
    echo "   campaign $1: $left oracles, $2 min, --seed $3 --part $4"

    for project in "${projects[@]}"; do
        [ "${oracles[$project]}" != 0 ] || continue
        options=(--output detailed --timeout "$(($2 + 30))m")
        [ ! -f "tests/$project/$project.csproj" ] || options+=(--parallel none)
        MOMMIE_CAMPAIGN=$setting:$end:$left execute "$1" "$project" "${campaign_output:-reports}" "${filter[@]}" "${options[@]}"
        left=$((left - oracles[$project]))
        judged=$((judged + $(judged_count <"$log")))
        idle_oracles <"$log" | while read -r oracle; do fault "campaign $1: no case was judged by $oracle"; done
    done
    echo "   campaign $1 judged $judged cases"
    [ "$judged" != 0 ] || fault "campaign $1 judged no case"
}
