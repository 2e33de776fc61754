#!/usr/bin/env bash
# Builds the manual and the C# API reference into artifacts/site, and fails on a broken link.
# build-site.sh --no-build: reads the Release builds of the libraries and of Mommie.Core.Tests as they are.
set -euo pipefail
cd "$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")/.."
. scripts/environment.sh

docfx_version=2.81.0
libraries=(Replication Replication.Testing Runtime Runtime.Hosting Runtime.Modules)
tools=artifacts/docfx/$docfx_version
source=artifacts/site-source
site=artifacts/site

command -v python3 >/dev/null || { echo "build-site: python3 is not installed" >&2; exit 2; }
case $* in
# This project references the other four.
'') scripts/with-packages.sh dotnet build src/Mommie.Replication.Testing -c Release -p:RunAnalyzers=false --nologo -v:q -tl:off ;;
--no-build) ;;
*) echo "Usage: scripts/build-site.sh [--no-build]" >&2; exit 2 ;;
esac

# Not in .config/dotnet-tools.json, since every first build restores all of that.
[ -x "$tools/docfx" ] || dotnet tool install docfx --version "$docfx_version" --tool-path "$tools"

rm -rf "$source" "$site"
mkdir -p "$source/assemblies"
for library in "${libraries[@]}"; do
    built=src/Mommie.$library/bin/Release/net11.0/Mommie.$library
    [ -f "$built.dll" ] || { echo "build-site: $built.dll is missing; leave out --no-build" >&2; exit 2; }
    cp "$built.dll" "$built.xml" "$source/assemblies"
done
cp -r docs/site/docfx.json docs/site/template "$source"
python3 docs/site/stage.py "$source"
# This test can read the features' answers, which are internal to Mommie.Core.
tables=$PWD/$source/features.tmp
MOMMIE_FEATURE_TABLES=$tables ./test.sh "$@" Core --filter-method '*have tables for the site*'
cat "$tables" >>"$source/docs/internals/features.md"
rm "$tables"

# docfx.json excuses unresolved references: a library's build does not copy NSec, and no public signature uses it.
short_lived "$tools/docfx" metadata "$source/docfx.json" --warningsAsErrors --logLevel warning
short_lived "$tools/docfx" build "$source/docfx.json" --warningsAsErrors --logLevel warning --output "$site"
# It names a directory of this machine, and no page reads it.
rm "$site/manifest.json"
cp docs/language-card.md "$site/llms.txt"
python3 docs/site/check_links.py "$site"
echo "To read it: python3 -m http.server --bind 127.0.0.1 --directory $site"
