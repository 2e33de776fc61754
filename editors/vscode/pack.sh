#!/usr/bin/env bash
# Tests the extension and packs it into artifacts/mommie-VERSION.vsix. Wants Node.js 26 or newer, and npm.
set -euo pipefail
here=$(dirname "$(readlink -f "${BASH_SOURCE[0]}")")
root=$here/../..
cd "$here"

for tool in node npm; do
    command -v "$tool" >/dev/null || { echo "editors/vscode/pack.sh: $tool was not found" >&2; exit 2; }
done

npm ci --no-audit --no-fund --loglevel=error
npm test --silent
cp "$root/LICENSE" LICENSE
trap 'rm -f "$here/LICENSE"' EXIT
mkdir -p "$root/artifacts"
version=$(node -p 'require("./package.json").version')
npx --no-install vsce package --allow-missing-repository --out "$root/artifacts/mommie-$version.vsix"
