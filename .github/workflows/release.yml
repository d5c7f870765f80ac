# A tag such as v1.2.0 makes a draft release, which a maintainer then publishes. See docs/development/releasing.md.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      long: true

  # Each platform builds its own archive, because only the platform itself can record the AOT caches.
  platforms:
    strategy:
      matrix:
        runner: [ubuntu-24.04-arm, macos-15, macos-15-intel]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - if: runner.os == 'Linux'
        run: distribution/src/release/tools.sh
      - run: ./release "${GITHUB_REF_NAME#v}" --skip chart,maven
      - run: distribution/src/test/smoke.sh "target/release/${GITHUB_REF_NAME#v}"/gokafka-*.tar.gz
      - uses: actions/upload-artifact@v7
        with:
          name: platform-${{ matrix.runner }}
          path: target/release/*/gokafka*
          if-no-files-found: error

  build:
    needs: platforms
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v8
        with:
          pattern: platform-*
          merge-multiple: true
          path: target/platforms
      - uses: mamba-org/setup-micromamba@v2
      - run: distribution/src/release/tools.sh --checks
      - run: ./release "${GITHUB_REF_NAME#v}" --with "target/platforms/${GITHUB_REF_NAME#v}"
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" distribution/src/test/release/check.sh "target/release/${GITHUB_REF_NAME#v}"
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: |
            target/release/*/gokafka*
            target/release/*/LICENSE
            target/release/*/NOTICE
            target/release/*/SHA256SUMS
          if-no-files-found: error

  # The only job that may write, and it runs none of the project's code.
  draft:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Make a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          version=${GITHUB_REF_NAME#v}
          flags=(--draft --verify-tag --generate-notes --title "gokafka $version")
          [[ $version != *-* ]] || flags+=(--prerelease)
          cd "$version"
          sha256sum --check SHA256SUMS
          gh release create "$GITHUB_REF_NAME" "${flags[@]}" ./*
