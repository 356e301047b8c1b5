name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      runs: ${{ steps.list.outputs.runs }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # The arguments of each run: none for the check of a change, then each part.
      - id: list
        run: echo "runs=$(.ci/run --list | jq -cRn '["", "--all " + inputs]')" >>"$GITHUB_OUTPUT"

  run:
    needs: list
    strategy:
      fail-fast: false
      matrix:
        arguments: ${{ fromJSON(needs.list.outputs.runs) }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120 # the recordings, then a part
    env:
      ARGUMENTS: ${{ matrix.arguments }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # the last day's commits choose the long tests
      - uses: ./.github/check-tools
      # Root installs packages, and gives tests their own networks and mounts.
      - run: |
          read -ra arguments <<<"$ARGUMENTS"
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "JAVA_HOME_17_X64=$JAVA_HOME_17_X64" "JAVA_HOME_21_X64=$JAVA_HOME_21_X64" \
            .ci/run --clone "${arguments[@]}"
      - name: Seeds that failed, to commit with the fix
        if: ${{ failure() }}
        run: git diff .ci/seeds
