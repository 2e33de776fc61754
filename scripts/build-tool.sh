#!/usr/bin/env bash
# Publishes the tool into artifacts/mommie/FINGERPRINT, where ./mommie looks for it.
# build-tool.sh plain: without native code, into FINGERPRINT-plain.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."
. scripts/environment.sh
. scripts/fingerprint.sh
. scripts/native.sh

builds=$PWD/artifacts/mommie

# publish DIRECTORY OPTION...: analyzers are for ./test.sh.
publish() { short_lived dotnet publish src/Mommie.Cli -c Release -m:2 -p:RunAnalyzers=false -o "$@" >"$1.log" 2>&1; }

# The compilers say everything twice; anything but a compiler's error is shown whole.
show_errors() {
    grep -E '(: |^)error ' "$1.log" | sort -u >&2 || cat "$1.log" >&2
    exit 1
}

# Runs under the build lock. It also archives the built projects, from which native code is made without that lock.
build_plain() {
    local name fresh=$builds/.fresh
    for _ in 1 2 3; do
        name=$(fingerprint .)
        # Whoever held the lock before may have built just this.
        [ ! -f "$builds/$name-plain/mommie.dll" ] || return 0
        rm -rf "$fresh"
        mkdir -p "$fresh"
        publish "$fresh" || show_errors "$fresh"
        tar -cf "$fresh/projects.tar" --exclude src/Mommie.Cli/bin --exclude node_modules fsharp src \
            specs/Services docs/glossary.md docs/language-card.md LICENSE global.json Directory.Build.props .config .paket paket-files paket.*

        # Sources that changed meanwhile must not be found under the old name.
        [ "$name" = "$(fingerprint .)" ] || continue
        mv "$fresh" "$builds/$name-plain"
        # A run of an old build may still be going on, so only those of other days go.
        find "$builds" -mindepth 1 -maxdepth 1 -type d ! -name "$name*" -mtime +2 -exec rm -rf {} +
        return 0
    done
    echo "mommie: the sources keep changing while they are built; try again" >&2
    exit 1
}

# build_native NAME
build_native() {
    local options=(-p:ForThisMachine=true -p:BuildProjectReferences=false) fresh=$builds/.native-$$
    copy=$(mktemp -d)
    trap 'rm -rf "$copy" "$builds/.native-$$"*' EXIT
    tar -xf "$builds/$1-plain/projects.tar" -C "$copy"
    cd "$copy"
    nuget_source
    export PaketDisableGlobalRestore=true DOTNET_TieredPGO=0
    # The compiler to native code is a package of its own, which a feed without a network may lack: slower starts, then.
    publish "$fresh" "${options[@]}" ||
        { grep -q NU110 "$fresh.log" && publish "$fresh" "${options[@]}" -p:PublishReadyToRun=false; } || show_errors "$fresh"
    # Without that package, or without a linker, every command runs on the JIT.
    if can_link && publish "$fresh-aot" -p:Native=true -p:BuildProjectReferences=false; then
        mv "$fresh-aot/mommie" "$fresh/mommie"
        # The SDK's launcher would not find a .NET that is only on the PATH.
        printf '%s\n' '#!/usr/bin/env bash' 'exec dotnet "${0%/*}/mommie.dll" "$@"' >"$fresh/mommie-jit"
        chmod +x "$fresh/mommie-jit"
    elif can_link && ! grep -q NU110 "$fresh-aot.log"; then
        show_errors "$fresh-aot"
    fi
    mv -T "$fresh" "$builds/$1" 2>/dev/null || [ -f "$builds/$1/mommie.dll" ]
    rm -f "$builds/$1-plain/projects.tar"
}

if [ "${1:-}" = --locked ]; then
    build_plain
    exit
fi

name=$(fingerprint .)
[ ! -f "$builds/$name/mommie.dll" ] || exit 0
if ! [ -f "$builds/$name-plain/mommie.dll" ]; then
    if ! has_libz3 && ! command -v z3 >/dev/null; then
        missing="mommie: proofs need Z3, which is missing. On Debian or Ubuntu, run this in another terminal: sudo apt-get install libz3-4"
        if [ "$(id -u)" = 0 ]; then
            install_debian libz3-4 || echo "$missing" >&2 &
        else
            echo "$missing" >&2
        fi
    fi
    echo "mommie: building (first use, or changed sources); this takes about 3 minutes on two cores" >&2
    scripts/with-packages.sh scripts/build-tool.sh --locked
    wait
fi
[ "${1:-}" = plain ] || build_native "$(fingerprint .)"
