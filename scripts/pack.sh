#!/usr/bin/env bash
# Packs everything that users install into artifacts/packages.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."

if [ "${1:-}" != --locked ]; then
    echo "pack: restoring packages (after any other build of this clone has finished)" >&2
    exec scripts/with-packages.sh scripts/pack.sh --locked
fi

# Names each project as MSBuild finishes it: the CLI's dependencies take minutes.
report_built() {
    local name arrow
    while read -r name arrow _; do
        if [ "$arrow" = '->' ]; then echo "pack:       built $name"; fi
    done
}

packages=artifacts/packages
log=artifacts/pack.log
rm -rf "$packages"
projects=(Runtime Runtime.Modules Runtime.Hosting Replication Replication.Testing Cli Build Templates)
for index in "${!projects[@]}"; do
    project=${projects[index]}
    echo "pack: [$((index + 1))/${#projects[@]}] Mommie.$project ($SECONDS s elapsed)" >&2
    dotnet pack "src/Mommie.$project" -c Release -m:2 -p:ForPackages=true --nologo -tl:off -o "$packages" 2>&1 |
        tee "$log" | report_built >&2 || {
        grep -E '(: |^)error ' "$log" | sort -u >&2 || cat "$log" >&2
        exit 1
    }
done
ls "$packages"
