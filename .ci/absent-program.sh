#!/bin/sh
# "make test" puts this script before other programs in PATH. So a test that lacks its mark also fails where they are installed.
echo "\"make test\" runs without ${0##*/}: mark this test with needs.Program" >&2
exit 127
