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
  RELEASE_URL: ${{ github.server_url }}/${{ github.repository }}
  RELEASE_MAINTAINER: ${{ vars.RELEASE_MAINTAINER }}
  RELEASE_REGISTRY: ${{ vars.RELEASE_REGISTRY }}

jobs:
  test:
    uses: ./.github/workflows/verify.yml

  # Only an Arm host can link Temurin for Arm, and train the image.
  arm:
    runs-on: ubuntu-24.04-arm
    container: debian:12
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/release-tools
        with:
          debian-sources: ${{ vars.DEBIAN_SOURCES }}
      - run: packages/release --part "${GITHUB_REF_NAME#v}" target/part
      - name: The JDK's sources
        run: |
          jdk=$(sed -nE 's/^jdk JAVA_RUNTIME_VERSION="([0-9.+]+).*/\1/p' packages/inputs.lock)
          curl --fail --location --remote-name --output-dir target/part \
            "$GITHUB_SERVER_URL/adoptium/temurin25-binaries/releases/download/jdk-${jdk/+/%2B}/OpenJDK25U-jdk-sources_${jdk/+/_}.tar.gz"
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: part
          path: target/part
          compression-level: 0

  build:
    needs: [test, arm]
    runs-on: ubuntu-24.04
    container: debian:12 # has the C compilers of packages/inputs.lock
    timeout-minutes: 60
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git ca-certificates gcc-aarch64-linux-gnu
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/release-tools
        with:
          debian-sources: ${{ vars.DEBIAN_SOURCES }}
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: part
          path: target/part
      - env:
          SECRET_KEY: ${{ secrets.RELEASE_SECRET_KEY }}
        run: gpg --batch --import <<<"$SECRET_KEY"
      - env:
          RELEASE_ADD: target/part
          RELEASE_GROUP: ${{ vars.RELEASE_GROUP }}
          RELEASE_KEY: ${{ vars.RELEASE_KEY }}
          RELEASE_PASSPHRASE: ${{ secrets.RELEASE_PASSPHRASE }}
        run: packages/release "${GITHUB_REF_NAME#v}" target/release
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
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
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - name: The Debian package
        run: |
          sudo apt-get install -y ./binnacle_*_"$(dpkg --print-architecture)".deb
          sudo systemctl start etcd
          etcdctl put greeting hello
          binnacle get greeting
          sudo systemctl stop etcd
      - name: The image and the archive
        run: |
          stem=binnacle-${GITHUB_REF_NAME#v}-linux-$(dpkg --print-architecture)
          tar -xf "$stem.tar.gz" && docker load --input "$stem.oci.tar"
          docker compose --file "$stem/share/doc/binnacle/examples/compose/compose.yaml" up --wait
          "$stem/bin/etcdctl" put greeting hello
      - name: The RPM, on glibc 2.34
        run: |
          docker run --rm --volume "$PWD:/mnt:ro" almalinux:9 bash -ec "dnf install -y /mnt/binnacle-[0-9]*.$(arch).rpm
            etcd & etcdctl --dial-timeout 1m --command-timeout 1m put greeting hello"

  publish:
    needs: try
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: write
      packages: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
          path: target/release
      - name: Maven Central, where it waits to be confirmed
        env:
          CENTRAL_URL: ${{ vars.CENTRAL_URL }}
          CENTRAL_TOKEN: ${{ secrets.CENTRAL_TOKEN }}
        run: packages/central "target/release/binnacle-${GITHUB_REF_NAME#v}-maven.zip"
      - name: Images and chart
        env:
          CHARTS: ${{ vars.RELEASE_CHARTS }}
          LOGIN: ${{ vars.REGISTRY_USER || github.actor }}
          PASSWORD: ${{ secrets.REGISTRY_PASSWORD || github.token }}
        run: |
          skopeo login --username "$LOGIN" --password-stdin "${RELEASE_REGISTRY%%/*}" <<<"$PASSWORD"
          helm registry login --username "$LOGIN" --password-stdin "${RELEASE_REGISTRY%%/*}" <<<"$PASSWORD"
          packages/push target/release "$RELEASE_REGISTRY" "$CHARTS"
      - name: A draft of the release's page
        env:
          GH_TOKEN: ${{ github.token }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes-file target/release/NOTES.md target/release/*
