#!/usr/bin/env bash
# witnesses.sh CONCLAVE: outages are measured rightly in drawn scenarios of all algorithms.
source "$(dirname "$0")/../library"
needs python3
seeds=1..440
thorough || seeds=1..44
in_ci || seeds=13..16
python3 -B "$root/tests/witnesses/outages.py" "$conclave" "$seeds"
