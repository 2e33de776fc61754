# Each week: the release check, each campaign on fresh seeds, and the MODELs that are marked long.
name: Long tier

on:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      campaigns: ${{ steps.list.outputs.campaigns }}
    steps:
      - uses: actions/checkout@v7
      - id: list
        # Naming the shell turns on pipefail.
        shell: bash
        run: |
          campaigns=$(./test.sh --list-campaigns | jq --raw-input --null-input --compact-output '[inputs]')
          echo "campaigns=$campaigns" >>"$GITHUB_OUTPUT"

  campaign:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        campaign: ${{ fromJSON(needs.list.outputs.campaigns) }}
    steps:
      - uses: actions/checkout@v7
        with:
          # The upgrade tests build the previous release from the history.
          fetch-depth: 0
      - uses: ./.github/actions/setup
      # Without --seed it takes a fresh one, and prints it.
      - run: ./test.sh --campaign "$CAMPAIGN" --minutes 60
        env:
          CAMPAIGN: ${{ matrix.campaign }}

  long:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: ./.github/actions/setup
      - run: ./test.sh --long

  gate:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/setup
      - run: ./mommie gate specs --long
