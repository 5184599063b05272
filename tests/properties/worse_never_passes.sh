#!/usr/bin/env bash
# worse_never_passes.sh CONCLAVE: a scenario that is made worse never turns its gate green.
source "$(dirname "$0")/../library"
needs python3
cases=400
is_large_sample || cases=48
python3 -B "$root/tests/properties/worse_never_passes.py" "$conclave" "$cases"
