# The gate as a GitHub Actions matrix. Save it in .github/workflows/, and require the job `merge`, not the shards.
name: Protocols
on: [push, pull_request]

permissions:
  contents: read

jobs:
  shard:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
      - run: sudo apt-get update && sudo apt-get install --yes libz3-4
      - run: dotnet tool install --global Mommie --version 0.8.0 --source ./packages
      - run: mommie gate specs --long --shard ${{ matrix.shard }}/4 --results results
      - uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: results
          overwrite: true

  merge:
    needs: shard
    # A skipped job counts as passed, so this one must run, and fail, if a shard is lost.
    if: always()
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-dotnet@v6
        with:
          dotnet-version: 11.0.x
      - run: sudo apt-get update && sudo apt-get install --yes libz3-4
      - run: dotnet tool install --global Mommie --version 0.8.0 --source ./packages
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          path: results
      - run: mommie gate specs --long --merge results
