# Sourced by ./mommie, ./test.sh and the scripts here: what every call of the SDK needs, on a machine with an empty home too.

export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 DOTNET_SKIP_FIRST_TIME_EXPERIENCE=1
export DOTNET_GENERATE_ASPNET_CERTIFICATE=false DOTNET_CLI_WORKLOAD_UPDATE_NOTIFY_DISABLE=true
# A build server outlives the command that started it and holds its files.
export DOTNET_CLI_USE_MSBUILD_SERVER=0 MSBUILDDISABLENODEREUSE=1 UseSharedCompilation=false

# The SDK and NuGet both write below the home directory: without one they fail in ways that do not name it.
if [ -z "${HOME:-}" ] || ! [ -w "$HOME" ]; then
    HOME=${XDG_CACHE_HOME:-${TMPDIR:-/var/tmp}}/mommie-home-$(id -u)
    mkdir -p "$HOME"
    export HOME
fi
export DOTNET_CLI_HOME=${DOTNET_CLI_HOME:-$HOME}

# Paket's files say %NUGET_SOURCE%, never a host, so that a mirror or a feed without a network works unchanged:
# the address is the first enabled one of this machine's own NuGet configuration.
nuget_source() {
    if [ -z "${NUGET_SOURCE:-}" ]; then
        NUGET_SOURCE=$(dotnet nuget list source --format short | sed -n 's/^E[A-Z]* //p' | head -n 1)
        if [ -z "$NUGET_SOURCE" ]; then
            echo "mommie: no enabled NuGet source on this machine; 'dotnet nuget add source ADDRESS' adds one" >&2
            return 1
        fi
    fi
    export NUGET_SOURCE
}

# Restores Paket and the packages, unless that was done for the same inputs. Quiet unless it fails.
restore_packages() {
    nuget_source || return 1
    local log inputs
    inputs=$({ echo "$HOME ${NUGET_PACKAGES:-}" && cksum .config/dotnet-tools.json paket.lock ./*/*/paket.references; } | cksum)
    if [ "$inputs" != "$(cat paket-files/restored 2>/dev/null)" ] || ! dotnet paket --version >/dev/null 2>&1; then
        log=$(restore_paket 2>&1 && dotnet paket restore 2>&1 && dotnet paket restore --target-framework net11.0 2>&1) ||
            { printf '%s\n' "$log" >&2; return 1; }
        echo "$inputs" >paket-files/restored
    fi
    note_restored
    # Else Paket's targets restore everything again for each project.
    export PaketDisableGlobalRestore=true
}

# Paket is the manifest's first tool. The others are formatters and linters of ten times its size, which no build needs.
restore_paket() {
    mkdir -p artifacts
    { sed -n '1,/^    }/p' .config/dotnet-tools.json | sed '$s/,$//' && echo '}}'; } >artifacts/paket-tool.json
    dotnet tool restore --tool-manifest artifacts/paket-tool.json
}

# A project is restored again by its own build unless there is a note of the lock file that it was restored with.
note_restored() {
    local hash restored note
    hash=$(sha256sum paket.lock 2>/dev/null) || return 0
    for restored in */*/obj/*.paket.references.cached; do
        note=${restored%.paket.references.cached}.paket.lock.hash
        ! [ -f "$restored" ] || [ -f "$note" ] || echo "${hash%% *}" >"$note"
    done
}

# short_lived COMMAND...: runs compilers and linters with less JIT and GC work, which they exit too soon to profit from.
# The compilers ask for the server GC, whose threads spin when other work shares their cores.
short_lived() {
    DOTNET_TieredPGO=0 DOTNET_TC_CallCountThreshold=2000 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=10000000 \
        DOTNET_gcServer=0 DOTNET_EnableWriteXorExecute=0 "$@"
}
