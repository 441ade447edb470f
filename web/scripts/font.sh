#!/bin/sh
# Cuts the app's one font file out of the package inter-ui. It has the Latin and the Cyrillic letters, so that no
# title or button mixes two fonts. Run it when the package has changed; it needs fonttools and brotli from PyPI.
set -eu
cd "$(dirname "$0")/.."

latin=0-FF,131,152-153,2BB-2BC,2C6,2DA,2DC,304,308,329,2002,2009,200B,2013-2014,2018-201A,201C-201E,2022,2026
signs=2032-2033,2039-203A,2044,20AC,2122,2191,2193,2212,2215,FEFF
cyrillic=301,400-45F,490-491,4B0-4B1,2116

whole=$(mktemp)
trap 'rm "$whole"' EXIT
fonttools varLib.instancer -q --no-recalc-timestamp node_modules/inter-ui/variable/InterVariable.woff2 opsz=14 wght=400:900 -o "$whole"
fonttools subset "$whole" --unicodes="$latin,$signs,$cyrillic" --layout-features=calt,ccmp,kern,locl,mark,mkmk,pnum,tnum \
  --flavor=woff2 --output-file=src/app/styles/inter.woff2
