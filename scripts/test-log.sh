# shellcheck shell=bash
# Reads the output of a test runner. Each function takes it on standard input.

# A case of a corpus to which its test does not apply ends with this reason (Tier.fs). The runners know that only as a skip.
not_applicable='not applicable: '

# shown_output LEVEL: passes on only `failures`, also the tests' own `reports`, or `all` but skips and the summary.
shown_output() {
    local line shown=false reports=false passes=false
    [ "$1" = failures ] || reports=true
    [ "$1" != all ] || passes=true
    while IFS= read -r line; do
        case $line in
        'failed '*) shown=true ;;
        ' '*) ;;
        '') continue ;;
        'skipped '* | 'Test run summary: '*) shown=false ;;
        'passed '*) shown=$passes ;;
        'judged '*) shown=true ;;
        *) shown=$reports ;;
        esac
        ! $shown || printf '%s\n' "$line"
    done
}

# test_durations PROJECT: turns each 'passed NAME (1m 2s 345ms)' into seconds and the name.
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
    '
}

# Prints the reason of each skip, one per line.
skip_reasons() { awk 'follows && sub(/^ +/, ""); { follows = /^skipped / }'; }

# tally_reasons PROJECT: counts equal lines.
tally_reasons() { LC_ALL=C sort | uniq -c | sed -E "s/^ *([0-9]+) /$1: \1 x /"; }

skipped_tests() { skip_reasons | grep -v "^$not_applicable" | tally_reasons "$1"; }

inapplicable_tests() { skip_reasons | sed -n "s/^$not_applicable//p" | tally_reasons "$1"; }

failed_tests() { awk '/^[^ ]/ { wanted = /^failed / } wanted'; }

# summary_count KIND: a number from the runner's summary, or 0.
summary_count() { awk -v kind="$1:" 'NF == 2 && $1 == kind { n = $2 } END { print n + 0 }'; }

listed_count() { awk 'match($0, / found [0-9]+ test/) { n = substr($0, RSTART + 7) } END { print n + 0 }'; }

# Sums the lines 'judged N (SEEDS): ORACLE' of a campaign.
judged_count() { awk '/^judged [0-9]+ / { n += $2 } END { print n + 0 }'; }

# Prints the oracles that passed without judging a case. One that lacks its tool is skipped instead.
idle_oracles() {
    awk '
        /^judged [1-9]/ { busy[substr($0, index($0, "): ") + 3)] }
        /^passed /      { sub(/ \([0-9hms ]+\)$/, ""); passed[substr($0, 8)] }
        END             { for (name in passed) if (!(name in busy)) print name }
    '
}
