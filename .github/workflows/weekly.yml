# Runs the tests that take too long for each change, and those that news from outside can fail, in one job for each part.
# Start it by hand before a release.
name: Weekly

on:
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  long:
    name: ${{ matrix.goal }}
    strategy:
      fail-fast: false
      matrix:
        goal:
          - soak SOAKS=soak-contract
          - soak SOAKS=soak-race
          - soak SOAKS=soak-long
          - soak SOAKS=soak-processes
          - soak SOAKS=soak-apps
          - soak SOAKS=soak-backups
          - soak SOAKS=soak-simulated
          - soak SOAKS=soak-evening
          - soak SOAKS=soak-e2e
          - soak SOAKS=soak-android
          - fuzz
          - test-platforms
          - apk-test
          - package-test
          - image-test
          - audit-go
          - audit-web
          - newest-ffmpeg
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    # The tests install Debian's programs. They need root, and the right to create networks and mounts.
    container:
      image: golang:1.26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests of upgrades build older commits
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - if: matrix.goal == 'newest-ffmpeg'
        uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: make ${{ matrix.goal }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: failure-${{ strategy.job-index }}
          # A fuzz target saves the input that has failed in its testdata.
          path: |
            bin/soak/*.txt
            bin/platforms/*.txt
            web/test-results/
            **/testdata/fuzz/
