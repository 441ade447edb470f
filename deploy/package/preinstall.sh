#!/bin/sh
# Creates the user of the service before the files are unpacked, because the settings belong to its group.
set -e

getent group teleplay >/dev/null || groupadd --system teleplay
getent passwd teleplay >/dev/null ||
  useradd --system --gid teleplay --home-dir /var/lib/teleplay --no-create-home --shell /usr/sbin/nologin --comment TelePlay teleplay
# This group may use the graphics card, with which ffmpeg encodes.
! getent group render >/dev/null || usermod --append --groups render teleplay
