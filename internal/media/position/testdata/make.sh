#!/usr/bin/env bash
# Makes the files of this folder. It needs ffmpeg, exiftool and heif-enc. Each has the position 48.1351, 11.5820 and the title "Picnic".
set -euo pipefail
cd "$(dirname "$0")"
encode() { ffmpeg -v error -y -f lavfi -i testsrc=d=2:s=64x48:r=2 "$@"; }

for kind in jpg png webp gif; do encode -frames 1 "photo.$kind"; done
heif-enc photo.png -o photo.heic
heif-enc -A photo.png -o photo.avif
encode -pix_fmt yuv420p tags.mp4
exiftool -q -q -overwrite_original -api compact=nopadding,shorthand -EXIF:GPSLatitude=48.1351 -EXIF:GPSLongitude=11.582 -EXIF:Orientation#=6 \
  -XMP:GPSLatitude=48.1351 -XMP:LocationShownCity=Munich -XMP:Subject=geo:lat=48.1351 -XMP:Title=Picnic -IPTC:City=Munich \
  -{Keys,ItemList,UserData}:GPSCoordinates=48.1351,11.582 photo.* tags.mp4

video=(-pix_fmt yuv420p -metadata title=Picnic)
place=+48.1351+011.5820/
encode "${video[@]}" -metadata location=$place loci.mp4
encode "${video[@]}" -metadata location=$place xyz.mov
encode "${video[@]}" -metadata com.apple.quicktime.location.ISO6709=$place -movflags use_metadata_tags+faststart keys.mov
readings() { printf '1\n00:00:00,000 --> 00:00:01,000\nGPS (11.5820, 48.1351, 19)\n\n2\n00:00:01,000 --> 00:00:02,000\nGPS (11.5820, 48.1351, 20)\n'; }
readings | encode -f srt -i - "${video[@]}" -c:s mov_text drone.mp4
readings | encode -f srt -i - "${video[@]}" -c:s mov_text -g 2 -movflags frag_keyframe+empty_moov fragments.mp4
printf '1\n00:00:00,000 --> 00:00:01,000\nWhere are we?\n' | encode -f srt -i - "${video[@]}" -c:s mov_text plain.mp4
