#!/usr/bin/env bash
# Builds the files of a release: for each platform an archive, for Linux also a .deb and an .rpm,
# and for all of them an SBOM and checksums.
# The archives and packages get the Android app from SOURCE/bin/teleplay.apk, if "make apk" has built it.
# "make package" runs it in the root of the repository.
#
# Each package and archive has THIRD-PARTY-LICENSES.txt; the build fails if a dependency has no licence file.
# Nothing is signed. To check a download: sha256sum --check --ignore-missing SHA256SUMS
# The first build of each platform takes about 5 minutes of CPU time and several GB of memory.
#
#   build.sh SOURCE OUT VERSION PLATFORM...
set -euo pipefail
umask 022

source=$1 out=$(realpath -m "$2") version=$3
shift 3
known='linux/amd64 linux/arm64 linux/armv7 darwin/arm64 darwin/amd64 windows/amd64'
for platform in "${@:-none}"; do
  [[ " $known " == *" $platform "* ]] || { echo "There is no platform $platform. Choose from: $known" >&2; exit 2; }
done

[[ $* != *windows* ]] || command -v zip >/dev/null || { echo "The archive for Windows needs the program zip: install it." >&2; exit 2; }

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir -p "$out"
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct) # the time of all files, so that a commit always gives the same bytes
export SOURCE_DATE_EPOCH

apk=$source/bin/teleplay.apk
if [ -f "$apk" ]; then
  go run ./internal/apps/apk/checkapk -changed "$(git log -1 --format=%ct -- android internal/texts/languages)" "$apk"
  echo "packing $apk"
  cp deploy/package/nfpm.yaml "$work/nfpm.yaml"
else
  echo "There is no $apk, so these files have no Android app. To add it, run \"make apk\" first." >&2
  grep -v teleplay.apk deploy/package/nfpm.yaml >"$work/nfpm.yaml"
fi

programs=()
for platform; do
  echo "building $platform"
  os=${platform%/*} arch=${platform#*/}
  name=teleplay_${version}_${os}_$arch
  files=$work/$name
  target=(env CGO_ENABLED=0 GOOS="$os" GOARCH="${arch%v7}" GOARM=7)
  program=teleplay
  [ "$os" != windows ] || program=teleplay.exe

  # The linker drops the debug information, so the compiler need not write it.
  "${target[@]}" go build -C "$source" -trimpath -buildvcs=false -gcflags=all=-dwarf=false \
    -ldflags="-s -w -X main.packageVersion=v$version" -o "$files/$program" ./cmd/teleplay
  programs+=("$files/$program")
  "${target[@]}" node deploy/package/licenses.mjs "$source" >"$files/THIRD-PARTY-LICENSES.txt"
  install -m 0644 LICENSE README.md docs/{START,INSTALL,USE,ADD,FAMILY}.md "$files"
  install -m 0644 .env.example "$files/env.example"
  [ ! -f "$apk" ] || install -m 0644 "$apk" "$files"
  if [ "$os" = windows ]; then
    touch -d "@$SOURCE_DATE_EPOCH" "$files"/*
    rm -f "$out/$name.zip"
    (cd "$work" && export LC_ALL=C TZ=UTC && zip -qX "$out/$name.zip" "$name"/*)
    continue
  fi
  tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mtime="@$SOURCE_DATE_EPOCH" -c "$name" |
    gzip -n >"$out/$name.tar.gz"

  [ "$os" = linux ] || continue
  for format in deb rpm; do
    FILES=$files VERSION=$version ARCH=${arch/armv7/arm7} go run github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.48.0 \
      package --config "$work/nfpm.yaml" --packager $format --target "$out/$name.$format" >/dev/null
  done
done

node deploy/package/sbom.mjs "$version" "${programs[@]}" >"$out/teleplay_$version.cdx.json"
cd "$out"
sha256sum teleplay_* >SHA256SUMS
ls -1 "$out"/*
