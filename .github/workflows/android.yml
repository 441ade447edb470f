# Builds the Android app. For a tag it must be signed with the release key. See android/README.md.
# A push to main gets a new debug key each time, so its APK updates no other.
name: Android

on:
  push:
    branches: [main]
  workflow_dispatch:
  workflow_call:
    secrets:
      ANDROID_KEYSTORE:
      ANDROID_KEYSTORE_PASS:

permissions:
  contents: read

jobs:
  apk:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container:
      image: golang:1.26-bookworm
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the version comes from the tags
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - if: github.ref_type != 'tag'
        run: make apk
      - if: github.ref_type == 'tag'
        env:
          KEYSTORE: ${{ secrets.ANDROID_KEYSTORE }}
          TELEPLAY_KEYSTORE: /tmp/release.p12
          TELEPLAY_KEYSTORE_PASS: ${{ secrets.ANDROID_KEYSTORE_PASS }}
        run: printenv KEYSTORE | base64 -d >"$TELEPLAY_KEYSTORE" && make apk
      - uses: actions/upload-artifact@v7
        with:
          name: apk
          path: |
            bin/teleplay.apk
            bin/teleplay-mapping.txt
          if-no-files-found: error
