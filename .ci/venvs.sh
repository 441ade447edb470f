#!/usr/bin/env bash
# Makes .venv/NAME of each venvs/NAME.txt: other people's Telegram clients, each
# alone, as two of them are one module, schemathesis, tuspy, clients of Jellyfin and Chromium 77.
# What is there already costs an import: made of the same list by the same Python, and whole.
set -euo pipefail
cd "$(dirname "$0")/.."

module() {
  case $1 in
    telethon | schemathesis | aiojellyfin) echo "$1" ;;
    chromium77) echo PyQt5.QtWebEngineWidgets ;;
    tdlib) echo tdjson ;;
    mpv-shim) echo jellyfin_mpv_shim.constants, jellyfin_apiclient_python ;;
    tuspy) echo tusclient.client ;;
    pyrotgfork | kurigram) echo pyrogram ;;
    *)
      echo "$0 does not know which module $1.txt brings." >&2
      exit 1
      ;;
  esac
}

made_of() { cat "$1" && echo "# $(python3 --version)"; }

for list in internal/telegram/fake/honesty/venvs/*.txt cmd/teleplay/tests/apps/venvs/*.txt node/api/venvs/*.txt web/e2e/venvs/*.txt; do
  name=$(basename "$list" .txt)
  [ "$name" = chromium77 ] && [ "$(uname -sm)" != "Linux x86_64" ] && continue # there is no other build
  venv=.venv/$name
  module=$(module "$name")
  made_of "$list" | cmp -s - "$venv/made-of.txt" && "$venv/bin/python" -c "import $module" >/dev/null 2>&1 && continue
  rm -rf "$venv"
  # Installing pip takes seconds, so all environments share one.
  [ -e .venv/pip/bin/pip ] || python3 -m venv .venv/pip
  python3 -m venv --without-pip "$venv"
  if ! "$venv/bin/python" .venv/pip/lib/python3*/site-packages/pip install --quiet --disable-pip-version-check --no-deps --no-compile -r "$list"; then
    echo "The clients of $list could not be installed: pip needs the Python package index once, and wheels for this Python." >&2
    exit 1
  fi
  if ! "$venv/bin/python" -c "import $module"; then
    echo "The clients of $list are installed, and $module cannot be imported." >&2
    exit 1
  fi
  made_of "$list" >"$venv/made-of.txt"
done
