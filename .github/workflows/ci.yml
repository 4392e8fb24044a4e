# docs/internals/testing.md describes the parts of .ci/run.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  linux:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ (github.event_name == 'push' || github.event_name == 'pull_request') && 90 || 350 }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the earlier releases are built from the history
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: |
            25
            17
          cache: maven
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - uses: mamba-org/setup-micromamba@v2 # .ci/run installs the programs that tests need with it
        with:
          init-shell: none
      - run: echo "JAVA25_HOME=$JAVA_HOME_25_X64" >> "$GITHUB_ENV"
      - run: .ci/run
        if: github.event_name == 'push' || github.event_name == 'pull_request'
      - run: sudo apt-get update # .ci/run unpacks HAProxy from Ubuntu's package
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
      - uses: graalvm/setup-graalvm@v1 # sets GRAALVM_HOME, for the part native
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        with:
          distribution: graalvm-community
          java-version: 25
          set-java-home: false
      - run: FIRST_SEED=$(shuf -i 1000-1000000000 -n 1) .ci/run --all
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: test-logs
          path: |
            **/target/test-logs
            core/target/faulttest

  other-systems:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - run: mvn test

  executable:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: graalvm/setup-graalvm@v1 # sets GRAALVM_HOME and JAVA_HOME
        with:
          distribution: graalvm-community
          java-version: 25
          cache: maven
      - name: Check that the manual names this system's glibc, which the executable needs
        if: runner.os == 'Linux'
        run: grep -F "$(getconf GNU_LIBC_VERSION) or later" docs/reference/runtimes.md
      - run: >-
          mvn verify -Pnative -pl core/native/cli -am -Dconfab.image.optimization=2
          -Dtest=none -Dit.test=ExecutableIT -Dfailsafe.failIfNoSpecifiedTests=false
      - uses: actions/upload-artifact@v7
        with:
          name: confab-${{ runner.os }}-${{ runner.arch }}
          path: core/native/cli/target/confab-*-native.tar.gz
          if-no-files-found: error
