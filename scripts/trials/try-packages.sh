#!/usr/bin/env bash
# Installs what scripts/pack.sh made as a user does, into an empty home, and uses each package. Each step is one command.
set -euo pipefail
root=$(cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/../.." && pwd)
. "$root/scripts/environment.sh"
nuget_source
compilers=$(dotnet msbuild "$root/src/Mommie.Templates" -getProperty:RoslynTargetsPath)/bincore

HOME=$(mktemp -d)
export HOME DOTNET_CLI_HOME=$HOME PATH=$HOME/.dotnet/tools:$PATH
unset NUGET_PACKAGES

# Users have a compiler server by default. This one has a pipe of its own, so that stopping it disturbs no other build.
# The pipe is created in the temporary directory, where the bare name would collide with HOME.
export UseSharedCompilation=true SharedCompilationId=compiler-${HOME##*/}

declare -A services=() addresses=()
finish() {
    kill -KILL "${services[@]}" 2>/dev/null || true
    dotnet "$compilers/VBCSCompiler.dll" -shutdown "-pipename:$SharedCompilationId" || true
    rm -rf "$HOME"
}
trap finish EXIT

mkdir -p "$HOME/.nuget/NuGet" "$HOME/work"
cat >"$HOME/.nuget/NuGet/NuGet.Config" <<CONFIG
<configuration>
  <packageSources>
    <add key="machine" value="$NUGET_SOURCE" />
    <add key="mommie" value="$root/artifacts/packages" />
  </packageSources>
  <packageSourceMapping>
    <packageSource key="mommie">
      <package pattern="Mommie" />
      <package pattern="Mommie.*" />
    </packageSource>
    <packageSource key="machine"><package pattern="*" /></packageSource>
  </packageSourceMapping>
</configuration>
CONFIG
cd "$HOME/work"

# step COMMAND...: runs it, and says how long it took, or everything that it said.
step() {
    local from=$SECONDS
    "$@" >"$HOME/log" 2>&1 </dev/null || { echo "FAILED: $*"; cat "$HOME/log"; exit 1; }
    echo "$((SECONDS - from)) s  $*"
}

# says TEXT: whether the step before did.
says() { grep -qF -- "$1" "$HOME/log" || { echo "FAILED: expected '$1' in:"; cat "$HOME/log"; exit 1; }; }

step dotnet tool install --global Mommie --source "$root/artifacts/packages"
step mommie new Counter
step mommie verify Counter/Counter.mommie
says 'Counter: ok'
step mommie run Counter/Counter.mommie --deployment Counter/lan.deploy --requests 20
says '20 of 20 in '
step dotnet new install "$root"/artifacts/packages/Mommie.Templates.*.nupkg
step dotnet new mommie-service -n Shop
step dotnet build Shop
cd Shop
step dotnet test --project Tests
# The third file only parses HTTP requests.
[ "$(cat Program.cs KeyValueStore.cs | wc -l)" -lt 80 ] || { echo "FAILED: the service takes 80 lines or more"; exit 1; }

# serve NAME ARGUMENTS...: starts the service in the background, and notes its process and address.
serve() {
    local name=$1
    dotnet bin/Debug/net11.0/Shop.dll "${@:2}" --urls http://127.0.0.1:0 >"$HOME/$name" 2>&1 </dev/null &
    services[$name]=$!
    for _ in $(seq 300); do
        addresses[$name]=$(sed -n 's/.*Now listening on: //p' "$HOME/$name")
        [ -z "${addresses[$name]}" ] || return 0
        sleep 0.2
    done
    echo "FAILED: $name does not start"
    cat "$HOME/$name"
    exit 1
}

# stop NAME SIGNAL
stop() {
    kill "-$2" "${services[$1]}"
    wait "${services[$1]}" 2>/dev/null || true
    unset "services[$1]"
}

# call NAME METHOD PATH [OPTION...]: retries on status 503, which an election may cause.
call() { step curl -sS --fail --max-time 20 --retry 3 -X "$2" "${addresses[$1]}$3" "${@:4}"; }

serve all --monitor 127.0.0.1:19464
call all PUT /colour/red
call all PUT /shape/outer --data round
call all GET /shape/outer
says '"round"'
step curl -sS --max-time 20 --write-out 'HTTP %{http_code}' "${addresses[all]}/%FF"
says 'HTTP 400'
step curl -sS --fail --max-time 20 http://127.0.0.1:19464/metrics
says mommie_
stop all TERM
for replica in r1 r2 r3; do serve $replica --replica $replica; done
call r2 GET /colour
says '"red"'

# Each replica is killed in turn, so the leader is at least once.
for pair in r1:r2 r2:r3 r3:r1; do
    stop "${pair%:*}" KILL
    call "${pair#*:}" PUT "/colour/$pair"
    serve "${pair%:*}" --replica "${pair%:*}"
    call "${pair%:*}" GET /colour
    says "\"$pair\""
done

step mommie backup --final --keys keys -o service.backup
for replica in r1 r2 r3; do stop $replica TERM; done
step mommie new protocols --services
step mommie keys protocols/PbftService2.mommie --deployment protocols/pbft2.deploy --members C=5 --restore service.backup -o keys2
serve all --keys keys2
call all GET /colour
says '"r3:r1"'
stop all TERM
cd ..

# The node of docs/assertions.md, as a reader makes it.
# block LANGUAGE: the first block of this language in its section.
block() { sed -n '/^## A complete node$/,$p' "$root/docs/assertions.md" | sed -n "/^\`\`\`$1\$/,/^\`\`\`\$/p" | sed '1d;/^```$/,$d'; }
step dotnet new console -o Sums
cd Sums
step dotnet add package Mommie.Build
{ sed '/<\/Project>/d' Sums.csproj; block xml; echo '</Project>'; } >changed
mv changed Sums.csproj
block mommie >Sums.mommie
block csharp >Program.cs
step dotnet run
says 's1 to c1: Sum(8)'
cd ..
step dotnet new xunit -o Sums.Tests
cd Sums.Tests
step dotnet add reference ../Sums
step dotnet add package Mommie.Build
sed -i 's|</Project>|<ItemGroup><Mommie Include="../Sums/Sums.mommie" Tests="true" /></ItemGroup>&|' Sums.Tests.csproj
step dotnet test
says 'Passed:     3'
cd ../Sums
sed -i '/^namespace Sums/,$d' Program.cs
step sh -c '! dotnet build'
says 'error MOM5106: Server.Take ('
cd ..

step dotnet new mommie-protocol -n Notes
cd Notes
step dotnet test
says 'succeeded: 1'
echo "all of it: $SECONDS s"
