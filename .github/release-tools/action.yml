name: release-tools
description: Installs what packages/release needs on Debian, with the JDK of packages/inputs.lock.
inputs:
  debian-sources:
    description: apt's lines for a snapshot of Debian, if a pinned package has been replaced
runs:
  using: composite
  steps:
    - id: jdk
      shell: bash
      env:
        SOURCES: ${{ inputs.debian-sources }}
      run: |
        apt-get install -y --no-install-recommends curl gcc gnupg jq maven mmdebstrap rpm
        git config --global --add safe.directory '*'
        sed -nE 's/^jdk JAVA_RUNTIME_VERSION="([0-9]+(\.[0-9]+){0,2}).*/version=\1/p' packages/inputs.lock >>"$GITHUB_OUTPUT"
        [ -z "$SOURCES" ] || { echo "$SOURCES" >/tmp/debian.list && echo DEBIAN_SOURCES=/tmp/debian.list >>"$GITHUB_ENV"; }
    - uses: actions/setup-java@b6effb05e454b25005698d916606bdc6ffcbf961 # v5.7.0
      with:
        distribution: temurin
        java-version: ${{ steps.jdk.outputs.version }}
    - uses: ./.github/maven
