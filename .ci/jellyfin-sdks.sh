#!/usr/bin/env bash
# Installs Jellyfin's TypeScript SDK and its Kotlin models into .venv/jellyfin, for the tests in cmd/teleplay.
# It does nothing if they were installed from the same lists.
set -euo pipefail
cd "$(dirname "$0")/.."

lists=(cmd/teleplay/tests/apps/testdata/jellyfin/{.npmrc,package.json,package-lock.json,pom.xml})
to=.venv/jellyfin
cat "${lists[@]}" | cmp -s - $to/made-of.txt && exit 0
rm -rf $to && mkdir -p $to && cp "${lists[@]}" $to
if ! (cd $to && npm ci --loglevel=error >/dev/null &&
  MAVEN_OPTS=-XX:TieredStopAtLevel=1 mvn --batch-mode --quiet dependency:copy-dependencies -DoutputDirectory=jars); then
  echo "Jellyfin's SDKs could not be installed: npm and Maven need their registries once." >&2
  exit 1
fi
cat "${lists[@]}" >$to/made-of.txt
