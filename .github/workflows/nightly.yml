name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            17
            21
            25
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      # Root installs packages, and gives tests their own networks and mounts.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "JAVA_HOME_17_X64=$JAVA_HOME_17_X64" "JAVA_HOME_21_X64=$JAVA_HOME_21_X64" .ci/run --clone
