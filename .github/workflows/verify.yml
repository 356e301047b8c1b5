name: verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: verify-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    env:
      CI: "false" # skip the tests whose recorded data or programs a clone lacks
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: mvn -B --no-transfer-progress --fail-at-end verify
      - run: bin/lint layout
        if: ${{ !cancelled() }}
      - run: bin/lint bugs
        if: ${{ !cancelled() }}
