# docs/releasing.md lists the secrets and variables.
name: release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

env:
  RELEASE_REGISTRY: ${{ vars.RELEASE_REGISTRY }}

jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:12 # has the C compilers of packages/inputs.lock
    timeout-minutes: 60
    steps:
      - run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates gcc gcc-aarch64-linux-gnu git gnupg jq maven mmdebstrap
          git config --global --add safe.directory '*'
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - id: jdk
        run: sed -nE 's/^jdk JAVA_RUNTIME_VERSION="([0-9]+(\.[0-9]+){0,2}).*/version=\1/p' packages/inputs.lock >>"$GITHUB_OUTPUT"
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ steps.jdk.outputs.version }}
      - env:
          SECRET_KEY: ${{ secrets.RELEASE_SECRET_KEY }}
        run: gpg --batch --import <<<"$SECRET_KEY"
      - if: vars.DEBIAN_SOURCES
        env:
          SOURCES: ${{ vars.DEBIAN_SOURCES }}
        run: echo "$SOURCES" >/tmp/debian.list && echo DEBIAN_SOURCES=/tmp/debian.list >>"$GITHUB_ENV"
      - env:
          RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}
          RELEASE_KEY: ${{ vars.RELEASE_KEY }}
          RELEASE_PASSPHRASE: ${{ secrets.RELEASE_PASSPHRASE }}
        run: packages/release "${GITHUB_REF_NAME#v}" target/release
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: target/release
          compression-level: 0

  try:
    needs: build
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 15
    steps:
      - uses: actions/download-artifact@v5
        with:
          name: release
      - run: |
          sudo apt-get install -y ./binnacle_*_"$(dpkg --print-architecture)".deb
          sudo systemctl start etcd
          etcdctl put greeting hello
          binnacle get greeting

  publish:
    needs: try
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v5
        with:
          name: release
          path: target/release
      - name: Maven Central, where it waits to be confirmed
        env:
          PORTAL: ${{ vars.CENTRAL_URL }}
          TOKEN: ${{ secrets.CENTRAL_TOKEN }}
        run: |
          curl --fail-with-body --header @- --form "bundle=@target/release/binnacle-${GITHUB_REF_NAME#v}-maven.zip" \
            "$PORTAL/api/v1/publisher/upload?publishingType=USER_MANAGED" <<<"Authorization: Bearer $TOKEN"
      - name: Images and chart
        env:
          LOGIN: ${{ vars.REGISTRY_USER || github.actor }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD || github.token }}
        run: |
          skopeo login --username "$LOGIN" --password-stdin "${RELEASE_REGISTRY%%/*}" <<<"$PASSWORD"
          helm registry login --username "$LOGIN" --password-stdin "${RELEASE_REGISTRY%%/*}" <<<"$PASSWORD"
          packages/push target/release "$RELEASE_REGISTRY"
      - name: A draft of the release's page
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file target/release/UNTRIED.md target/release/*
