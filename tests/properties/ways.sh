#!/usr/bin/env bash
# ways.sh CONCLAVE: all ways from a drawn scenario to its verdict agree, and each stored run replays.
source "$(dirname "$0")/../library"
needs python3
python3 -B "$root/tests/properties/ways.py" "$conclave" 1..16
