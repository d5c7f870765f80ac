# Runs .ci/run for each change, and the long parts once a week and for a release. docs/development/testing.md describes the parts.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_call:
    inputs:
      long:
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: ci-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # The long parts take many hours together, so each gets a job, and a failed job can be run again by itself.
  plan:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        env:
          LONG: ${{ inputs.long || github.event_name == 'schedule' }}
        run: |
          parts=$({ echo each-change; [ "$LONG" != true ] || .ci/run --list-long; } | jq -Rcn '[inputs]')
          echo "parts=$parts" >>"$GITHUB_OUTPUT"

  test:
    needs: plan
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.plan.outputs.parts) }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.part == 'each-change' && 90 || 300 }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # the tests of upgrades build released versions
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      # For the schema registry's Python client, MkDocs, Helm and actionlint.
      - uses: mamba-org/setup-micromamba@v2
      # As root, because the attacks need network namespaces.
      - name: Build and test
        env:
          PART: ${{ matrix.part != 'each-change' && matrix.part || '' }}
        run: sudo env CI=true "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run ${PART:+"$PART"}
      - name: Let the upload read root's files
        if: failure()
        run: sudo chown -R "$(id -u)" . /tmp/junit-* || true
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports-${{ matrix.part }}
          path: |
            target/ci/
            /tmp/junit-*/**/node*.log
            **/target/surefire-reports/
            **/target/failsafe-reports/
            verification/harness/target/attack/*/*.log
            verification/harness/target/attack/*/report.txt

  platforms:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04-arm, macos-15, macos-15-intel]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Put OpenSSL 3 before LibreSSL
        if: runner.os == 'macOS'
        run: brew install openssl@3 && echo "$(brew --prefix openssl@3)/bin" >>"$GITHUB_PATH"
      - run: ./gokafka --version
      - run: ./mvnw -B verify
      - run: ./mvnw -B -q -Dimage.only package
      - run: distribution/src/test/smoke.sh

  # The build needs a POSIX system, so Linux builds what Windows runs.
  files-for-windows:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./mvnw -B -q -Dimage.only -Dimage.complete=false -Pinstruments -pl modules/testing/test -am package
      - run: verification/platforms/windows-files.sh target/windows
      - uses: actions/upload-artifact@v7
        with:
          name: files-for-windows
          path: target/windows
          retention-days: 1
          if-no-files-found: error

  windows:
    needs: files-for-windows
    runs-on: windows-2025
    timeout-minutes: 20
    defaults:
      run:
        shell: cmd
    steps:
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/download-artifact@v8
        with:
          name: files-for-windows
      - name: The test broker in the test's JVM
        run: java -cp "lib\*" DesktopTour.java gokafka\bin\gokafka.cmd
      - name: The test broker in a child process
        run: java -cp "lib\*" -Dgokafka.test.process=true DesktopTour.java gokafka\bin\gokafka.cmd
