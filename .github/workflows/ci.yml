# Runs .ci/run for each change, and its long form once a week. docs/development/testing.md describes the steps.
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
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0 # the tests of upgrades build released versions
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      # For the schema registry's Python client, Helm and actionlint.
      - uses: mamba-org/setup-micromamba@v2
      # As root, because the attacks need network namespaces.
      - name: Build and test
        env:
          LONG: ${{ (inputs.long || github.event_name == 'schedule') && '--long' || '' }}
        run: sudo env CI=true "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run ${LONG:+"$LONG"}
      - name: Let the upload read root's files
        if: failure()
        run: sudo chown -R "$(id -u)" .
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: reports
          path: |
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
      - run: ./gokafka --version
      - run: ./mvnw -B -q -Dimage.only package
      - run: distribution/src/test/smoke.sh
