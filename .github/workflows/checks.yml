# Runs "make test-all" for each change, in one job for each of its areas.
name: Checks

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        area: [go, web, android]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # The tests install Debian's programs. They need root, and the right to create networks and mounts.
    container:
      image: golang:1.26-bookworm
      options: --privileged --init
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the tests of upgrades build an older commit
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      # The caches have downloads, compiled code and test films. Maven uses root's home directory, and the others use $HOME.
      - uses: actions/cache@v6
        with:
          path: |
            /go/pkg/mod
            /root/.m2/repository
            ~/.cache/go-build
            ~/.cache/pip
            ~/.cache/staticcheck
            ~/.cache/teleplay-tests
            ~/.npm
          key: ${{ matrix.area }}-${{ hashFiles('go.sum', 'Makefile', 'web/package-lock.json', 'android/**/pom.xml', '**/venvs/*.txt') }}
          restore-keys: ${{ matrix.area }}-
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: go clean -testcache
      - run: .ci/run AREA=${{ matrix.area }}

  # The README promises that this version builds the web app.
  oldest-node:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: '20.19'
      - run: npm ci --no-audit --no-fund && npm run build
        working-directory: web
