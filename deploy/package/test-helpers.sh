# shellcheck shell=bash
# Functions that the tests of the packages, of "go install" and of the platforms share.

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

# wait_for COMMAND... repeats the command until it succeeds, for at most two minutes. The variable pause has the seconds between tries.
wait_for() {
  local end=$((SECONDS + 120))
  until "$@" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || fail "this did not succeed within two minutes: $*"
    sleep "${pause-0.2}"
  done
}

http() { curl --silent --show-error --fail --max-time 120 --noproxy '*' "$@"; }
post() { http -H 'Content-Type: application/json' --data "$2" "$1" "${@:3}"; }

# log_in logs the fake Telegram's first user in, and sets the variables login and token. Like the next functions, it needs the
# node's address in the variable url. The variable control has the address of the fake's control API.
# shellcheck disable=SC2154
log_in() {
  local link
  link=$(http -o /dev/null -w '%{redirect_url}' "${control%/v1}/login")
  login=$(post "$url/api/auth/web-link" "{\"key\":\"${link#*#k=}\"}")
  token=$(jq -er .access_token <<<"$login")
}

api() { http -H "Authorization: Bearer $token" "$url/api/$1" "${@:2}"; }
file_id() { api files | jq -er --arg name "$1" '.files[] | select(.file_name == $name) | .id'; }

# play_film seeks in the library's film.mp4 and decodes the rest, as a player does.
play_film() {
  expect "a player seeks in the film and plays it" '*frame=[1-9]*progress=end' "$(no_proxy='*' ffmpeg -nostdin -v error -xerror -progress - \
    -headers "Authorization: Bearer $token"$'\r\n' -ss 1 -i "$url/api/stream/$(file_id film.mp4)" -f null - || echo failed)"
}

# check_web_app URL checks that the node serves the library page and the script that it names.
check_web_app() {
  local script
  script=$(http "$1/" | grep -om1 '/assets/[^"]*\.js') || fail "$1/ is not the library page"
  expect "the library page and its script are served" 'text/javascript*' "$(http -o /dev/null -w '%{content_type}' "$1$script")"
}
