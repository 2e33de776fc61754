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

show_errors() {
    grep -E '(: |^)error ' "$log" | sort -u >&2 || cat "$log" >&2
    exit 1
}

. scripts/native.sh
packages=artifacts/packages
log=artifacts/pack.log
native=
if [ "$(uname -m)" = x86_64 ] && can_link; then
    echo "pack: the native executable" >&2
    native=$PWD/artifacts/native/mommie
    dotnet publish src/Mommie.Cli -c Release -m:2 -p:Native=true --nologo -tl:off -o artifacts/native 2>&1 |
        tee "$log" | report_built >&2 || show_errors
else
    echo "pack: no native executable, which needs Linux x64, objcopy, and gcc or clang; the tool will start more slowly" >&2
fi

rm -rf "$packages"
projects=(Runtime Runtime.Modules Runtime.Hosting Replication Replication.Testing Cli Build Templates)
for index in "${!projects[@]}"; do
    project=${projects[index]}
    echo "pack: [$((index + 1))/${#projects[@]}] Mommie.$project ($SECONDS s elapsed)" >&2
    dotnet pack "src/Mommie.$project" -c Release -m:2 -p:ForPackages=true -p:NativeExecutable="$native" --nologo -tl:off -o "$packages" 2>&1 |
        tee "$log" | report_built >&2 || show_errors
done
ls "$packages"
