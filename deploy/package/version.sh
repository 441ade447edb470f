#!/usr/bin/env bash
# Prints the version of this checkout: 1.2.0 at the tag v1.2.0. After that tag, the time and the hash
# of the commit follow, as in 1.2.0+20270105093000.g1a2b3c4d, which dpkg and rpm sort after 1.2.0.
set -euo pipefail

tag=$(git describe --tags --match 'v[0-9]*' --abbrev=0 2>/dev/null) || tag=v0.0.0
# If a commit is both a pre-release and a release, the release counts.
tag=$(git -c versionsort.suffix=- tag --points-at "$tag^{commit}" --sort=-v:refname --list 'v[0-9]*' 2>/dev/null | sed -n 1p | grep .) || tag=v0.0.0
modified=
git diff --quiet HEAD || modified=.modified
if [ -z "$modified" ] && git tag --points-at HEAD | grep -qxF "$tag"; then
  echo "${tag#v}"
else
  echo "${tag#v}+$(TZ=UTC git log -1 --abbrev=8 --date=format-local:%Y%m%d%H%M%S --format=%cd.g%h)$modified"
fi
