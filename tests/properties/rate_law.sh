#!/usr/bin/env bash
# rate_law.sh CONCLAVE: in drawn scenarios, the estimated rate of false failovers agrees with a count in plain runs.
source "$(dirname "$0")/../library"
needs python3
seeds=0..5
if is_large_sample; then seeds=0..103; fi # each cause with each distribution
report=$(python3 -B "$root/tests/properties/rate_law.py" "$conclave" $seeds) || fail "$report"
echo "$report"
