# shellcheck shell=bash
# Reads tests/shards.txt, which divides the long tier. Source it from the repository's root.

# Prints NAME PROJECT PARTS for each shard.
shard_rows() { grep -vE '^(#|$)' tests/shards.txt; }

shard_names() { shard_rows | awk '{ print $1 }'; }

# shard_project NAME: prints nothing if there is no such shard.
shard_project() { shard_rows | awk -v name="$1" '$1 == name { print $2 }'; }

# shard_parts PROJECT: prints NAME PART for each part of a test name that the project's shards list, in order.
shard_parts() {
    local name project parts part alternatives
    while read -r name project parts; do
        [ "$project" = "$1" ] || continue
        IFS='|' read -r -a alternatives <<<"$parts"
        for part in "${alternatives[@]}"; do echo "$name $part"; done
    done < <(shard_rows)
}

# shard_filter NAME: prints the runner's options that select the shard's tests, one per line.
shard_filter() {
    local name part reached=false
    while read -r name part; do
        if [ "$name" = "$1" ]; then
            reached=true
            printf '%s\n' --filter-display-name "*$part*"
        elif ! $reached; then
            printf '%s\n' --filter-not-display-name "*$part*"
        fi
    done < <(shard_parts "$(shard_project "$1")")
}

# shard_faults PROJECT LISTING: reports stale parts, and a project whose remaining tests no shard takes.
shard_faults() {
    local name part
    while read -r name part; do
        grep -qF -- "$part" "$2" || echo "no test matches '$part' of shard $name"
    done < <(shard_parts "$1")
    shard_rows | awk -v project="$1" '
        $2 == project { remainders += NF == 2; isLast = NF == 2 }
        END           { if (remainders != 1 || !isLast) print "only the last shard of " project " must list nothing" }
    '
}
