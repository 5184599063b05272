#!/usr/bin/env bash
# logs_drawn.sh CONCLAVE: `logs` says nothing false about real servers that ran under drawn faults, and names most faults.
source "$(dirname "$0")/../library"
needs python3
python3 -B "$root/tests/damage/drawn.py" "$conclave" judge "$root"/tests/logs/drawn/*.log.gz
