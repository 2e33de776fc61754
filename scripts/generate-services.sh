#!/usr/bin/env bash
# generate-services.sh [DIR [TOOL...]]: writes the C# of the service programs, and the plans of their proved default
# deployments, into DIR (src/Mommie.Replication/Generated). TOOL is the command that runs mommie (./mommie).
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."

target=${1:-src/Mommie.Replication/Generated}
tool=("${@:2}")
[ ${#tool[@]} -gt 0 ] || tool=(./mommie)

# The tool is built from the target, which therefore stays intact until the end.
fresh=$(mktemp -d)
trap 'rm -rf "$fresh"' EXIT
for name in Raft2 Pbft2; do
    service=${name:0:4}Service${name:4}
    program=specs/Services/$service.mommie
    "${tool[@]}" generate "$program" -o "$fresh" --namespace "Mommie.Replication.Generated.$name"
    "${tool[@]}" verify "$program" --deployment "specs/Services/${name,,}.deploy" --no-models --members C=5 \
        --plan "$fresh/$service.plan.json"
done >"$fresh/log" || { cat "$fresh/log" >&2; exit 1; }
rm "$fresh/log"

# Generated types are not part of the library's API. Only top-level declarations start in the first column.
sed -i 's/^public /internal /' "$fresh"/*.cs
mkdir -p "$target"
rm -f "$target"/{Raft,Pbft}Service*
cp "$fresh"/* "$target"
