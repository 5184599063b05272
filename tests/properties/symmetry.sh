#!/usr/bin/env bash
# symmetry.sh CONCLAVE: in all algorithms, neither the fixed time of a fault nor the name of an equal member decides a test.
source "$(dirname "$0")/../library"
needs python3
seeds=1..100
! is_large_sample || seeds=1..1000
report=$(python3 -B "$root/tests/properties/symmetry.py" "$conclave" $seeds) || fail "$report"
echo "$report"
