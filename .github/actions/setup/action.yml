name: Set up
description: Installs the SDK, and the solvers and TLC, without which their tests are skipped.

runs:
  using: composite
  steps:
    - uses: actions/setup-dotnet@v6
      with:
        dotnet-version: 11.0.x
    - uses: actions/setup-node@v7
      with:
        node-version: 26
    # The scripts install these themselves only as root.
    - run: sudo apt-get update && sudo apt-get install --yes libz3-4 z3 cvc5 shellcheck pyflakes3
      shell: bash
    - run: gh release download v1.7.4 --repo tlaplus/tlaplus --pattern tla2tools.jar --dir ~/.mommie
      shell: bash
      env:
        GH_TOKEN: ${{ github.token }}
