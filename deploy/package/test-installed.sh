#!/usr/bin/env bash
# Installs the last release, upgrades it, and removes it. test.sh runs this script in a root
# directory that is thrown away, with the packages in /test/old and /test/new.
set -euo pipefail
cd /test
# shellcheck source=deploy/package/test-helpers.sh
. ./test-helpers.sh
trap '[ $? -eq 0 ] || tail -n 20 node.log' EXIT

arch=$1
old=$(echo old/*.deb) new=$(echo new/*_linux_"$arch".deb)
version=v$(cut -d_ -f2 <<<"$new")
unit=/usr/lib/systemd/system/teleplay.service
settings=/etc/teleplay/teleplay.env
url=http://127.0.0.1:80 # a port below 1024 needs the unit's capability
touch node.log

unit_value() { sed -n "s/^$1=//p" $unit; }

# start_node [COMMAND] runs the unit's command with its user, directory and capability. Only the data
# directory is writable, and the directory in the variable also_writable. It waits until the path in
# the variable ready responds, by default /ready.
start_node() {
  local capability
  capability=$(unit_value AmbientCapabilities | sed 's/^CAP_//' | tr '[:upper:]' '[:lower:]')
  # shellcheck disable=SC2016,SC2046,SC2086
  unshare --mount --propagation unchanged sh -euc '
    for dir in $1; do mount --bind "$dir" "$dir"; done
    mount -o remount,bind,ro /; cd "$2"; umask "$3"; shift 3
    ! touch /writable 2>/dev/null && exec "$@"' - \
    "/var/lib/$(unit_value StateDirectory) ${also_writable-}" "$(unit_value WorkingDirectory)" "$(unit_value UMask)" \
    env $(unit_value Environment) setpriv --reuid="$(unit_value User)" --regid="$(unit_value Group)" --clear-groups --no-new-privs \
    --bounding-set="-all,+$capability" --inh-caps="+$capability" --ambient-caps="+$capability" \
    ${1:-$(unit_value ExecStart)} >>node.log 2>&1 &
  node=$!
  wait_for http "$url${ready-/ready}"
}

stop_node() {
  kill $node
  wait $node || fail "the node ended with exit code $?"
}

# with_systemd COMMAND... prints the command's output and its calls of systemctl. No systemd runs
# here, so a script takes the place of systemctl: it passes on what works without systemd.
with_systemd() {
  mkdir -p /run/systemd/system stand-in
  cat >stand-in/systemctl <<'END'
#!/bin/sh
case $* in
  *enable*) exec /bin/systemctl --root=/ "$@" ;;
  *is-active*) [ -e /run/systemd/system/started ] ;;
  restart*) echo "systemctl $*" | tee /run/systemd/system/started ;;
  *) echo "systemctl $*" ;;
esac
END
  chmod +x stand-in/systemctl
  PATH=/test/stand-in:$PATH "$@" 2>&1
  rm -r /run/systemd/system
}

check_film() {
  expect "$1" "$(sha256sum <film.mp4)" "$(api "stream/$(file_id film.mp4)" | sha256sum)"
}

# check_large_file reads a file of 4 GiB minus 1 byte, whose length and offsets do not fit into 31 bits.
check_large_file() {
  local stream tail=4294960000
  stream=stream/$(file_id large.bin)
  expect "  the end of a 4 GiB file is right" "$(http "$control/documents/$large/bytes?offset=$tail" | sha256sum)" "$(api "$stream" --range $tail- | sha256sum)"
  expect "  HEAD has its length" '*Content-Length: 4294967295*' "$(api "$stream" --head)"
  expect "  an open range begins with the right bytes" "$(http "$control/documents/$large/bytes?offset=5&length=2000000" | sha256sum)" \
    "$(api "$stream" --range 5- --dump-header headers 2>/dev/null | head -c 2000000 | sha256sum)"
  expect "  and has the right length" '*Content-Length: 4294967290*' "$(cat headers)"
}

data() { (cd /var/lib/teleplay && find . -type f -exec sha256sum {} + | sort); }

echo "-- install the last release"
expect "the service is started, and the link is explained" '*systemctl restart teleplay.service*TelePlay is started*journalctl -u teleplay*' \
  "$(with_systemd dpkg --install "$old")"
expect "the service is enabled" enabled "$(systemctl --root=/ is-enabled teleplay.service)"
expect "the settings and the data are private" $'640 root teleplay\n700 teleplay teleplay' "$(stat -c '%a %U %G' $settings /var/lib/teleplay)"
expect "the untouched settings have only DATA_DIR" DATA_DIR=/var/lib/teleplay "$(grep '^[^#]' $settings)"

tar -xf "${new%.deb}.tar.gz"
"$(basename "$new" .deb)/teleplay" fake-telegram --json --bots 1 --dcs 2 --public-key-out /test/telegram.pem >fake.json 2>>node.log &
wait_for test -s fake.json
jq -r '"TELEGRAM_API_ID=\(.api_id)", "TELEGRAM_API_HASH=\(.api_hash)", "TELEGRAM_BOT_TOKEN=\(.bots[0].token)",
  "TELEGRAM_STORAGE_CHANNEL_ID=\(.channel_id)", "AUTH_USERS=\(.users[0].id)", "TELEGRAM_DC_ADDR=\(.dc_addrs[0])",
  "TELEGRAM_PUBLIC_KEY_FILE=\(.public_key_file)", "SERVER_PORT=80", "PRIVATE_BIND=127.0.0.1:8081", "WEB_BASE_URL=http://127.0.0.1"' fake.json >>$settings
echo "JWT_SECRET=$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')" >>$settings
cp $settings settings.before
control=$(jq -r .control_url fake.json)
chat=$control/$(jq -r '"users/\(.users[0].id)/chats/\(.bots[0].id)"' fake.json)

also_writable=/tmp start_node # the last release needs the unit's PrivateTmp
log_in
post "$chat/messages" '{"media":{"kind":"video","file_name":"film.mp4","mime_type":"video/mp4","source":{"path":"/test/film.mp4"}}}' >/dev/null
large=$(post "$chat/messages" '{"media":{"kind":"document","file_name":"large.bin","source":{"seed":7,"size":4294967295}}}' | jq -er '.messages[0].media.document_id')
wait_for file_id film.mp4
wait_for file_id large.bin
check_film "the last release serves a film"

echo "-- upgrade while the node runs"
groupadd --system --force render
gpasswd --members '' render
output=$(with_systemd dpkg --install "$new")
expect "the service is restarted, and not stopped before" $'systemctl daemon-reload\nsystemctl restart teleplay.service' "$(grep ^systemctl <<<"$output")"
expect "the program has the package's version" "teleplay $version linux/$arch *" "$(teleplay version)"
expect "the package recommends ffmpeg" 'ffmpeg*' "$(dpkg-deb --field "$new" Recommends)"
expect "the service may use graphics cards" 'teleplay render' "$(id -nG teleplay)"
expect "the program is static" '*not a dynamic executable*' "$(ldd /usr/libexec/teleplay/teleplay 2>&1)"
expect "systemd-analyze verify finds nothing" '' "$(systemd-analyze verify $unit 2>&1 || echo failed)"
systemd-analyze security --offline=true --threshold=20 $unit | tail -n 1
stop_node
start_node
expect "the settings are kept" "$(sha256sum <settings.before)" "$(sha256sum <$settings)"
check_film "the access token and the film are kept"
token=$(post $url/api/auth/refresh "$(jq '{refresh_token}' <<<"$login")" | jq -er .access_token)
check_film "the login can be renewed"
play_film
check_large_file
check_web_app $url
[ ! -f /test/teleplay.apk ] || expect "the node offers the Android app" "$(sha256sum </test/teleplay.apk)" "$(http $url/app | sha256sum)"

echo "-- commands of the operator"
expect "status finds the service" "*$version*" "$(teleplay status --json)"
expect "doctor finds the running node" '*the node listens on port 80*No problems found*' "$(teleplay doctor)"
expect "the service's user can convert films" '*pictures with libx264*' "$(teleplay doctor)"
expect "the service's library has a recovery key" '*-*-*-*-*-*-*-*' "$(teleplay recovery-key 2>/dev/null)"
expect "backup writes into the caller's directory" '*/tmp/library.backup*' "$(cd /tmp && teleplay backup library.backup)"
expect "other users are told to use sudo" '*sudo teleplay doctor*' "$(setpriv --reuid=65534 --regid=65534 --clear-groups teleplay doctor 2>&1)"
stop_node
rm /var/lib/teleplay/lock # doctor creates this file again
expect "doctor works without a node" '*0.0.0.0:80 is free*No problems found*' "$(teleplay doctor)"
expect "all data belongs to the user teleplay" '' "$(find /var/lib/teleplay ! -user teleplay)"

for other in armv7:arm arm64:aarch64 amd64:x86_64; do
  archive=$(compgen -G "new/*_linux_${other%:*}.tar.gz") && [ "${other%:*}" != "$arch" ] || continue
  echo "-- the archive for ${other%:*} in QEMU, with the same data"
  tar -xf "$archive"
  rm -r /var/lib/teleplay/cache # so that the node decrypts the files from Telegram itself
  start_node "qemu-${other#*:} /test/$(basename "$archive" .tar.gz)/teleplay serve"
  check_film "it serves the film"
  check_large_file
  stop_node
done

echo "-- upgrade together with an ffmpeg that runs only when its libraries are configured"
mkdir -p libraries/DEBIAN
printf '%s\n' 'Package: libraries' 'Version: 1' 'Architecture: all' 'Depends: teleplay' 'Maintainer: nobody' 'Description: a stand-in' >libraries/DEBIAN/control
dpkg-deb --build libraries >/dev/null
ln -s /bin/false stand-in/ffmpeg
expect "the service is restarted after them" '*Setting up libraries*systemctl restart teleplay.service*' "$(with_systemd dpkg --install "$new" libraries.deb)"
rm stand-in/ffmpeg
dpkg --purge libraries >/dev/null

echo "-- remove, install again, purge"
before=$(data)
expect "the library is in the data directory" '*teleplay.db*' "$before"
expect "removal stops the service" '*systemctl stop teleplay.service*' "$(with_systemd dpkg --remove teleplay)"
expect "removal deletes the program" '' "$(ls -d /usr/bin/teleplay /usr/libexec/teleplay 2>/dev/null)"
expect "removal keeps the data and the settings" "$before$(sha256sum <settings.before)" "$(data)$(sha256sum <$settings)"
expect "a new installation starts the service again" '*systemctl restart teleplay.service*' "$(with_systemd dpkg --install "$new")"
start_node
check_film "and has the film"
stop_node
before=$(data)
dpkg --purge teleplay >/dev/null
expect "purge keeps the data" "$before" "$(data)"
expect "purge deletes the settings and the service" '' "$(ls -d /etc/teleplay /etc/systemd/system/*/teleplay.service 2>/dev/null)"
expect "without systemd, the installation says how to start" '*sudo teleplay serve*' "$(dpkg --install "$new")"

echo "-- the first start, with untouched settings"
find /var/lib/teleplay -mindepth 1 -delete
url=http://127.0.0.1:8000
ready=/health start_node
expect "the node shows the set-up page" "$url/setup" "$(http -o /dev/null -w '%{redirect_url}' $url/)"
wait_for grep '/setup#k=' node.log
expect "the last 20 lines of the log have its link" '*:8000/setup#k=*' "$(tail -n 20 node.log)"
stop_node
expect "setup in a terminal asks for the first value" '*API id*' "$(teleplay setup </dev/null 2>&1)"
expect "and leaves no file of root" '' "$(find /var/lib/teleplay ! -user teleplay)"
