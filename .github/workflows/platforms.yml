# Runs a node on the real Windows and macOS. Both build it with Go alone, and restore a backup that Linux has made.
name: Platforms

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: platforms-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

env:
  CGO_ENABLED: '0'
  GOFLAGS: -gcflags=all=-dwarf=false
  TELEPLAY_TEST_BACKUP: ${{ github.workspace }}/bin/backup

# setup-go forbids Go to fetch a newer toolchain. Without check-latest, the runner's own Go may be too old for go.mod.
jobs:
  lint:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: '1.26'
          check-latest: true
      - run: make lint-windows

  backup:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: '1.26'
          check-latest: true
      - run: go test -vet=off -count=1 -run Restore ./cmd/teleplay/tests/platforms
      - uses: actions/upload-artifact@v7
        with:
          name: test-backup
          path: bin/backup/
          if-no-files-found: error
          retention-days: 1

  journey:
    needs: backup
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: windows-2025, program: teleplay.exe, install: choco install --no-progress -y ffmpeg }
          - { system: macos-15, program: teleplay, install: brew install ffmpeg }
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    env:
      TELEPLAY_TEST_PROGRAM: ${{ github.workspace }}/bin/${{ matrix.program }}
      TELEPLAY_TEST_SERVICE: '1'
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: '1.26'
          check-latest: true
      - uses: actions/download-artifact@v8
        with:
          name: test-backup
          path: bin/backup
      - run: ${{ matrix.install }}
      - run: go build -o bin/ ./cmd/teleplay
      - run: deploy/platforms/journey.sh
