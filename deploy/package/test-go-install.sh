#!/usr/bin/env bash
# Installs the last commit with "go install" from this repository's git URL, and checks that the
# program serves the library page and a film, outside the checkout. Go's rules for modules apply:
# it refuses some file names, and gets no file that is not in git.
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
cp "cmd/teleplay/internal/demo/sample/Films/Into the Set (2024)/Into the Set (2024).mp4" "$work/films/film.mp4"
cd "$work"
"$work/teleplay" demo --json --listen "127.0.0.1:$port" --control 127.0.0.1:0 --library "$work/films" >"$work/demo.json" &
demo=$!
wait_for test -s "$work/demo.json"
url=http://127.0.0.1:$port
control=$(jq -er .control_url demo.json)
check_web_app "$url"
log_in
expect "it serves the film" "$(sha256sum <films/film.mp4)" "$(api "stream/$(file_id film.mp4)" | sha256sum)"
play_film
