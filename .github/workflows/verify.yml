name: verify

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: verify-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # the last day's commits choose the long tests
      - uses: ./.github/check-tools
      # Root installs packages, and gives tests their own networks and mounts.
      - run: |
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "JAVA_HOME_17_X64=$JAVA_HOME_17_X64" "JAVA_HOME_21_X64=$JAVA_HOME_21_X64" \
            sh -c '.ci/run --clone && bin/lint layout && bin/lint bugs && samples/check'

  # The samples on every system, and the programs wherever they have launchers.
  systems:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-15, windows-2025, ubuntu-24.04-arm]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 30
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - uses: ./.github/maven
      - run: mvn -B --no-transfer-progress -Dmaven.test.skip=true -pl server/junit,server/bom -am install
      - run: mvn -B --no-transfer-progress --fail-at-end -f samples test
      - if: ${{ runner.os != 'Windows' }}
        run: |
          bin/etcd --version
          /bin/bash bin/cluster &
          bin/etcdctl --dial-timeout 60s --command-timeout 60s put greeting hello
          bin/etcdctl snapshot save "$RUNNER_TEMP/saved.db"
          kill $!
          bin/etcdutl snapshot restore "$RUNNER_TEMP/saved.db" --data-dir "$RUNNER_TEMP/restored"
