#!/usr/bin/env bash
# ways.sh CONCLAVE: all ways from a drawn scenario to its verdict agree, and each stored run replays.
# `tune`, `review`, `survive` and `shrink` give the status of `run`.
source "$(dirname "$0")/../library"
needs python3
python3 -B "$root/tests/properties/ways.py" "$conclave" 1..16
seeds=1..60
is_large_sample || seeds=37..39
python3 -B "$root/tests/properties/ways_advice.py" "$conclave" "$seeds"
