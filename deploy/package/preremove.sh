#!/bin/sh
# Stops the service before a removal, but not before an upgrade. dpkg passes "remove", rpm passes 0.
set -e

case $1 in
  remove | 0) [ ! -d /run/systemd/system ] || systemctl stop teleplay.service || true ;;
esac
