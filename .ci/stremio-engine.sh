#!/usr/bin/env bash
# Installs Stremio's engine and its linter for add-ons into .venv/stremio, for the tests in cmd/teleplay.
# It does nothing if they were installed from the same lists.
set -euo pipefail
cd "$(dirname "$0")/.."

lists=(cmd/teleplay/tests/apps/testdata/stremio/{.npmrc,package.json,package-lock.json})
to=.venv/stremio
cat "${lists[@]}" | cmp -s - $to/made-of.txt && exit 0
rm -rf $to && mkdir -p $to && cp "${lists[@]}" $to
if ! (cd $to && npm ci --loglevel=error >/dev/null); then
  echo "Stremio's engine could not be installed: npm needs its registry once." >&2
  exit 1
fi
cat "${lists[@]}" >$to/made-of.txt
