#!/usr/bin/env bash
# logs_damage.sh CONCLAVE: damaged logs make the story of `conclave logs` vaguer, but never false.
source "$(dirname "$0")/../../library"
needs python3
cd "$work"
damages=100 recordings=() # none: all
is_large_sample || damages=2
python3 -B "$root/tests/properties/damage/damage.py" "$conclave" $damages "${recordings[@]}"
