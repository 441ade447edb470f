# shellcheck shell=bash
# Functions that the tests of the packages and of "go install" share.

fail() {
  echo "FAIL: $*" >&2
  exit 1
}

# expect WHAT PATTERN TEXT fails unless TEXT matches the shell pattern PATTERN.
expect() {
  # shellcheck disable=SC2053
  [[ $3 == $2 ]] || fail "$1: got \"$3\", want \"$2\""
  echo "ok  $1"
}

# wait_for COMMAND... repeats the command until it succeeds, for at most two minutes.
wait_for() {
  local end=$((SECONDS + 120))
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || fail "this did not succeed within two minutes: $*"
    sleep 0.2
  done
}

http() { curl --silent --show-error --fail --max-time 120 --noproxy '*' "$@"; }

# check_web_app URL checks that the node serves the library page and the script that it names.
check_web_app() {
  local script
  script=$(http "$1/" | grep -om1 '/assets/[^"]*\.js') || fail "$1/ is not the library page"
  expect "the library page and its script are served" 'text/javascript*' "$(http -o /dev/null -w '%{content_type}' "$1$script")"
}
