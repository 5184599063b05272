#!/usr/bin/env bash
# why_ranking.sh CONCLAVE: in drawn scenarios, the first cause of `why` is the fault that costs the most downtime.
source "$(dirname "$0")/../../library"
needs python3
seeds=1..12
if is_large_sample; then seeds=1..300; fi
python3 -B "$root/tests/properties/blame/blame.py" "$conclave" $seeds
