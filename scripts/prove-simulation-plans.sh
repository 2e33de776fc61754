#!/usr/bin/env bash
# prove-simulation-plans.sh [DIR [TOOL...]]: proves the deployments that a simulated service can be handed over to, and
# writes their plans into DIR (src/Mommie.Replication.Testing/Plans). TOOL is the command that runs mommie (./mommie).
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."

target=${1:-src/Mommie.Replication.Testing/Plans}
tool=("${@:2}")
[ ${#tool[@]} -gt 0 ] || tool=(./mommie)

scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir -p "$target"

# prove PROTOCOL REPLICAS SUFFIX EDIT: the default deployment after a sed script, with two lanes for each replica.
prove() {
    sed -E "/: Replica;/d; /^\[Principals\]/d; $4" "specs/Services/${1,,}2.deploy" >"$scratch/${1,,}2.deploy"
    "${tool[@]}" verify "specs/Services/$1Service2.mommie" --deployment "$scratch/${1,,}2.deploy" --no-models \
        --members "R=$2,C=$((2 * $2))" --plan "$target/$1$2$3.json" >"$scratch/log" || { cat "$scratch/log" >&2; exit 1; }
}

prove Raft 3 '' ''
prove Raft 4 '' ''
prove Raft 5 '' ''
prove Pbft 4 '' ''

# These truncate their logs after a few entries, so that replicas often need each other's snapshots.
prove Raft 3 Short 's/period = 1024/period = 8/; s/keep = 32/keep = 2/'
prove Pbft 4 Short 's/period = 128/period = 8/; s/window = 256/window = 16/'
