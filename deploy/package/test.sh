#!/usr/bin/env bash
# Tests the files that build.sh has written to a directory. It needs root and Debian or Ubuntu, and
# leaves the machine as it is: test-installed.sh installs the package in a copy-on-write view of the
# root directory, with its own processes and without a network.
#
# It checks the contents of each file; installing, upgrading and removing the .deb; the unit; the archives for
# other Linux machines in QEMU; and "go install" of the last commit.
#
#   test.sh DIRECTORY
set -euo pipefail
. deploy/package/test-helpers.sh

releases=(22dfa01 115b31b7) # the commits from which an upgrade must keep everything
packages=$(realpath "$1")
apk=$(sha256sum 2>/dev/null <bin/teleplay.apk || true) # empty if the files are built without the Android app
arch=$(go env GOHOSTARCH)
[ "$(id -u)" -eq 0 ] || fail "this test needs root"
compgen -G "$packages/*_linux_$arch.deb" >/dev/null || fail "$packages has no package for this machine: add linux/$arch to PLATFORMS"
[ ! -e /etc/teleplay ] && [ ! -e /var/lib/teleplay ] || fail "TelePlay was installed on this machine: run the test on another one"
for need in rpm:rpm jq:jq unzip:unzip curl:curl ip:iproute2 systemd-analyze:systemd qemu-arm:qemu-user ffmpeg:ffmpeg; do
  command -v "${need%:*}" >/dev/null || .ci/deps.sh "${need#*:}"
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

cd "$packages"
sha256sum --check --quiet SHA256SUMS
expect "each file has a checksum" "$(printf '%s\n' teleplay_*)" "$(cut -c67- SHA256SUMS)"
expect "the SBOM has Go modules and npm packages" '*pkg:golang/github.com/gotd/td@*pkg:npm/react@*' "$(jq -r '.components[].purl' ./*.cdx.json)"
for archive in *.tar.gz; do
  expect "$archive has the licences" '*Go module github.com/hashicorp/memberlist@*Mozilla Public License*SIL OPEN FONT LICENSE*' \
    "$(tar -xOf "$archive" --wildcards '*/THIRD-PARTY-LICENSES.txt' | grep -E 'memberlist@|^Mozilla Public License|^SIL OPEN FONT LICENSE')"
  expect "  and the manual's first pages" '# Install*# Use*' "$(tar -xOf "$archive" --wildcards '*/INSTALL.md' '*/USE.md')"
  [ -z "$apk" ] || expect "  and the Android app" "$apk" "$(tar -xOf "$archive" --wildcards '*/teleplay.apk' | sha256sum)"
done
for archive in $(compgen -G '*_windows_*.zip'); do
  unzip -qj "$archive" -d "$work/$archive"
  expect "$archive has the whole program for Windows" '*github.com/gotd/td*GOOS=windows*' "$(go version -m "$work/$archive/teleplay.exe")"
  expect "  and its licences" 'Go module github.com/gotd/td@*npm package react@*' "$(grep -E 'gotd/td@| react@' "$work/$archive/THIRD-PARTY-LICENSES.txt")"
  expect "  and the files of the other archives" "$(tar -tf ./*"_linux_$arch.tar.gz" | cut -d/ -f2 | grep . | sort)" \
    "$(unzip -Z1 "$archive" | cut -d/ -f2 | sed 's/\.exe$//' | sort)"
done
for rpm in *.rpm; do
  query=(rpm --dbpath "$work/rpm" --query --package "$rpm")
  rpm --dbpath "$work/rpm" --checksig --quiet "$rpm" || fail "$rpm has wrong digests"
  case $rpm in *_amd64.rpm) want='x86_64 amd64' ;; *_arm64.rpm) want='aarch64 arm64' ;; *) want='armv7hl armhf' ;; esac
  expect "$rpm and its .deb name their architecture" "$want" "$("${query[@]}" --qf '%{ARCH}') $(dpkg-deb --field "${rpm%.rpm}.deb" Architecture)"
  expect "  both have the same files, but the .deb creates the settings" \
    "$({ dpkg-deb --fsys-tarfile "${rpm%.rpm}.deb" | tar -t && echo ./etc/teleplay/teleplay.env; } | grep -v '/$' | cut -c2- | sort)" \
    "$("${query[@]}" --qf '[%{FILEMODES:perms} %{FILENAMES}\n]' | grep -v '^d' | cut -c12- | sort)"
  expect "  rpm keeps the settings private and does not replace them" '*-rw-r----- root teleplay cn /etc/teleplay/teleplay.env*' \
    "$("${query[@]}" --qf '[%{FILEMODES:perms} %{FILEUSERNAME} %{FILEGROUPNAME} %{FILEFLAGS:fflags} %{FILENAMES}\n]')"
  expect "  rpm has the four scripts" 4 "$("${query[@]}" --scripts | grep -c ' scriptlet ')"
done
cd - >/dev/null

for released in "${releases[@]}"; do
  rm -rf "$work/source" "$work/old"
  mkdir -p "$work/source" "$work/layers"
  git archive "$released" | tar -x -C "$work/source"
  deploy/package/build.sh "$work/source" "$work/old" 0.0.0 "linux/$arch" >/dev/null

  # shellcheck disable=SC2016
  unshare --mount --net --pid --fork --kill-child bash -euc '
    work=$1 packages=$2 root=$1/layers/root
    mount -t tmpfs layers "$work/layers"
    mkdir "$work"/layers/{root,changes,work}
    mount -t overlay root -o "lowerdir=/,upperdir=$work/layers/changes,workdir=$work/layers/work" "$root"
    mount -t proc proc "$root/proc"
    mount -t tmpfs -o mode=755 run "$root/run"
    mount --rbind /dev "$root/dev"
    mkdir "$root/test"
    cp -r "$work/old" deploy/package/test-*.sh "$root/test"
    cp -r "$packages" "$root/test/new"
    [ ! -f bin/teleplay.apk ] || cp bin/teleplay.apk "$root/test"
    cp "cmd/teleplay/internal/demo/sample/Films/Into the Set (2024)/Into the Set (2024).mp4" "$root/test/film.mp4"
    ip link set lo up
    exec env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin "$(command -v chroot)" "$root" bash /test/test-installed.sh "$3"
  ' - "$work" "$packages" "$arch"
done
