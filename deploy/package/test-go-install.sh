#!/usr/bin/env bash
# Installs the last commit with "go install" from this repository's git URL, and checks that the
# program serves the library page. Go's rules for modules apply: it refuses some file names, and
# gets no file that is not in git.
set -euo pipefail
. deploy/package/test-helpers.sh

work=$(mktemp -d)
demo=
trap '[ -z "$demo" ] || { kill $demo; wait $demo; }; chmod -R u+w "$work"; rm -rf "$work"' EXIT
module=github.com/teleplay/teleplay
commit=$(git rev-parse HEAD)
git init --quiet --bare --initial-branch=main "$work/teleplay.git"
git push --quiet "$work/teleplay.git" HEAD:refs/heads/main

# GOPRIVATE makes Go ask git instead of a module proxy, and insteadOf leads git to the local copy.
(cd "$work" && GOBIN=$work GOPRIVATE=$module GOFLAGS='' GIT_ALLOW_PROTOCOL=file GIT_CONFIG_COUNT=1 \
  GIT_CONFIG_KEY_0="url.file://$work/teleplay.git.insteadOf" GIT_CONFIG_VALUE_0="https://$module" \
  go install "$module/cmd/teleplay@$commit")
expect "go install: the version names the commit" "teleplay v*-${commit:0:12} *" "$("$work/teleplay" version)"

port=$(node -e 'const s = net.createServer().listen(0, "127.0.0.1", () => { console.log(s.address().port + ""); s.close() })')
mkdir "$work/films"
"$work/teleplay" demo --json --listen "127.0.0.1:$port" --control 127.0.0.1:0 --library "$work/films" >"$work/demo.json" &
demo=$!
wait_for test -s "$work/demo.json"
check_web_app "http://127.0.0.1:$port"
