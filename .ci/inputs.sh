#!/usr/bin/env bash
# Remembers with which inputs a part of "make test-all" has passed: the contents of its files, its tools and the variables.
#   inputs.sh note            notes the files before anything is built from them
#   inputs.sh unchanged PART  succeeds if the part has passed with today's inputs, and otherwise forgets that it has passed
#   inputs.sh passed PART     remembers the inputs, unless a test was skipped or a file has changed since the note
# Nothing is remembered outside a git repository, or for a part that files_of does not name.
set -uo pipefail
export LC_ALL=C
part=${2-}
noted=bin/test/files.txt stamp=bin/test/$part.passed

# Prints the path and the hash of each file that git does not ignore.
all_files() {
  local names
  names=$(git -c core.quotePath=false ls-files --cached --others --exclude-standard | sort -u |
    while IFS= read -r name; do [ ! -f "$name" ] || echo "$name"; done) &&
    git hash-object --no-filters --stdin-paths <<<"$names" | paste <(echo "$names") -
}

# These filter the lines of all_files by the beginning of the path. Each part depends on the Makefile and on these scripts.
only() { grep -E "^(Makefile|\.ci/|$1)"; }
without() { grep -vE "^($1)"; }
end=$'\t'
texts='internal/texts/languages/.*\.pot?'
not_built="docs/|\.github/|[A-Z]+\.md$end|.*_test\.go$end|web/src/.*\.test\."

# Keeps the Go files that the tests of these packages are compiled from, and the server's other files, which any test may read.
files_of_packages() {
  local folders
  folders=$(go list -deps -test -f '{{if and .Module .Module.Main}}{{slice (print .Dir "/") (len .Module.Dir)}}{{end}}' "$@" | cut -c2- | sort -u) &&
    without "android/|web/|docs/|[A-Z]+\.md$end|node/api/openapi\.json" |
    awk -F '\t' 'NR == FNR { used[$0]; next } { folder = $1 } !sub(/[^\/]*\.go$/, "", folder) || folder in used' <(echo "$folders") -
}

files_of() {
  case $part in
    test-web | lint-web) only "web/|\.editorconfig|$texts|node/api/openapi\.json|internal/ingest/fingerprint/testdata/" ;;
    e2e) without "android/|$not_built" ;;
    test-android) without "web/|$not_built" ;;
    check-android) only "android/|\.editorconfig|$texts|LICENSE|deploy/package/version\.sh" ;; # without a node
    test-honesty) files_of_packages ./internal/telegram/fake ;;
    test-media) files_of_packages ./internal/media/{hls,convert,ffmpeg,facts} ;;
    test-rest | test-race) without android/ ;;
    lint-go) only "go\.(mod|sum)|.*\.(go|s)$end|.*staticcheck\.conf" ;;
    lint-workflows) only '\.github/' ;;
    *) false ;;
  esac
}

tools_of() {
  uname -sm
  node --version
  "${GO:-go}" env GOVERSION GOFLAGS GOEXPERIMENT GOOS GOARCH CGO_ENABLED
  env | grep -E '^(TELEPLAY_[A-Z_]*|CI|TZ|LANG|GODEBUG|NODE_OPTIONS|JAVA_[A-Z_]*|FFMPEG_PATH|CHROMIUM|SCREENSHOTS|TOUR_LANGUAGE)=' |
    grep -v ^TELEPLAY_SKIPPED= | sort
  case $part in test-web | lint-*) return ;; esac
  dpkg-query --show
  for program in ffmpeg java mvn python3 chromium; do cksum "$(type -P $program)"; done # these may not be Debian's
  # The tests with a node run from these classes, which "make apk" removes.
  [ "$part" != check-android ] || find android/{core,ui,desktop,app,sim}/target/*classes -type f -exec cksum {} + | sort
}

case $1 in
  note) mkdir -p bin/test && { all_files >$noted || rm $noted; } ;;
  unchanged)
    [ -z "${TELEPLAY_SOAK-}" ] && [ -e "$stamp" ] && cmp -s "$stamp" <(all_files | files_of && tools_of) && exit
    rm -f "$stamp"
    exit 1
    ;;
  passed)
    if [ ! -s "${TELEPLAY_SKIPPED-}" ] && files=$(files_of <$noted) && [ "$files" = "$(all_files | files_of)" ]; then
      { echo "$files" && tools_of; } >"$stamp"
    fi
    exit 0
    ;;
esac 2>/dev/null
