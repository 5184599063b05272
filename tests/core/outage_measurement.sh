#!/usr/bin/env bash
# outage_measurement.sh CONCLAVE: outages and rows are right in drawn scenarios of all algorithms.
source "$(dirname "$0")/../library"
needs python3
seeds=1..440
thorough || seeds=1..22
in_ci || seeds=13..16
python3 -B "$root/tests/witnesses/outages.py" "$conclave" "$seeds"
seeds=1..50
thorough || seeds=1..3
! in_ci || python3 -B "$root/tests/witnesses/rows.py" "$conclave" "$seeds"
