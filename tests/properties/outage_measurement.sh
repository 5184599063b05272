#!/usr/bin/env bash
# outage_measurement.sh CONCLAVE: outages and rows are right in drawn scenarios of all algorithms.
source "$(dirname "$0")/../library"
needs python3
seeds=1..440
is_large_sample || seeds=13..20
python3 -B "$root/tests/properties/outages.py" "$conclave" "$seeds"
seeds=1..50
is_large_sample || seeds=1..1
python3 -B "$root/tests/properties/rows.py" "$conclave" "$seeds"
