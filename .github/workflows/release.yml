# Builds and tests the packages for a tag like v1.2.0, and attaches them to a draft of the release.
# A run that is started by hand for a branch only builds and tests them. See CONTRIBUTING.md.
# A tag needs the secrets ANDROID_KEYSTORE (the release key in base64) and ANDROID_KEYSTORE_PASS.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  checks:
    uses: ./.github/workflows/checks.yml

  platforms:
    uses: ./.github/workflows/platforms.yml

  android:
    uses: ./.github/workflows/android.yml
    secrets: inherit

  packages:
    needs: android # the packages and archives contain the APK
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the version comes from the tags, and the test of the upgrade builds an older commit
          persist-credentials: false
      - uses: actions/setup-go@v7
        with:
          go-version: '1.26'
          check-latest: true
          cache: false # a release is built from the sources alone
      - uses: actions/setup-node@v7
        with:
          node-version: 24
      - uses: actions/download-artifact@v8
        with:
          name: apk
          path: bin
      - run: sudo git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: test -f bin/teleplay.apk && sudo env "PATH=$PATH" make package-test
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: bin/package/
          if-no-files-found: error

  draft:
    if: github.ref_type == 'tag'
    needs: [checks, platforms, android, packages]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: '{apk,packages}'
          merge-multiple: true
      - name: Create the draft of the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          PRERELEASE: ${{ contains(github.ref_name, '-') }}
        run: gh release create "$GITHUB_REF_NAME" --draft --verify-tag --generate-notes --prerelease="$PRERELEASE" ./*
