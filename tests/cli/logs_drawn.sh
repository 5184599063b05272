#!/usr/bin/env bash
# logs_drawn.sh CONCLAVE: `logs` says nothing false about real servers that ran under drawn faults, and names most faults.
# The judge finds lies that are planted in these stories.
source "$(dirname "$0")/../library"
needs python3
python3 -B "$root/tests/damage/drawn.py" "$conclave" "$root"/tests/logs/drawn/*.log.gz
if in_ci; then
    python3 -B "$root/tests/damage/lies.py" "$conclave" "$root"/tests/logs/drawn/*.log.gz
fi
