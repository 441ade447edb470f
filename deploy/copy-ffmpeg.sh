#!/usr/bin/env bash
# Copies Debian's ffmpeg, ffprobe and vips into a directory for the container image: with the installed VA-API drivers, the
# libraries that all these need, and the licence of each package. So the image needs no distribution and no shell.
#
#   deploy/copy-ffmpeg.sh DIRECTORY
set -euo pipefail
shopt -s nullglob
out=$1
export LC_ALL=C

drivers=(/usr/lib/*/dri/{iHD,i965,radeonsi}_drv_video.so)
# The other modules of vips read no photos that a node gives it. libheif loads its decoders for HEIC and AVIF as plugins.
heif=(/usr/lib/*/vips-modules-*/vips-heif.so /usr/lib/*/libheif/plugins/libheif-{libde265,dav1d}.so)
programs=(/usr/bin/ffmpeg /usr/bin/ffprobe /usr/bin/vips "${drivers[@]}" "${heif[@]}")
mapfile -t libraries < <(ldd "${programs[@]}" | grep -oP '/\S+(?= \(0x)' | sort -u)

mkdir -p "$out/usr/local/bin" "$out/usr/share/doc"
cp /usr/bin/ffmpeg /usr/bin/ffprobe /usr/bin/vips "$out/usr/local/bin/"
cp -L --parents "${drivers[@]}" "${heif[@]}" "${libraries[@]}" "$out"

# dpkg knows each file either below /lib or below /usr/lib.
packages=()
for file in $(realpath "${programs[@]}" "${libraries[@]}"); do
  owner=$(dpkg-query --search "$file" 2>/dev/null || dpkg-query --search "${file#/usr}")
  packages+=("$(grep -v '^diversion ' <<<"$owner" | cut -d: -f1)")
done
mapfile -t packages < <(printf '%s\n' "${packages[@]}" | sort -u)
for package in "${packages[@]}"; do
  cp -L --parents "/usr/share/doc/$package/copyright" "$out"
done
cp -rL --parents /usr/share/common-licenses "$out"

cat >"$out/usr/share/doc/README" <<END
This image contains ffmpeg as Debian builds it, which is licensed under the GNU GPL, version 2 or later, vips, and their libraries.
TelePlay only runs them as separate programs. Each directory here has the licence of one package, and
/usr/share/common-licenses has the full texts. The sources are at https://snapshot.debian.org/package/SOURCE/VERSION/:

$(dpkg-query --show --showformat '${source:Package} ${source:Version}\n' "${packages[@]}" | sort -u)
END
