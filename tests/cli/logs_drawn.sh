#!/usr/bin/env bash
# logs_drawn.sh CONCLAVE: `logs` says nothing false about real servers that ran under drawn faults, and names most faults.
# The judge finds lies that are planted in these stories.
source "$(dirname "$0")/../library"
needs python3
python3 -B "$root/tests/damage/drawn.py" "$conclave" "$root"/tests/logs/drawn/*.log.gz

# Without the lines of its restart, n1 seems to have been frozen. Its late timeout does not make the dead leader live longer.
zcat "$root/tests/logs/drawn/etcd-1941029.log.gz" | sed '/00:00:42\./d; /truth.json/,$d' >"$work/frozen.log"
ends_with 0 logs "$work/frozen.log"
says 'without a leader (15 s to 16 s)'

if in_ci; then
    python3 -B "$root/tests/damage/excerpts.py" "$conclave" 100 "$root"/tests/logs/drawn/*.log.gz
    python3 -B "$root/tests/damage/lies.py" "$conclave" "$root"/tests/logs/drawn/*.log.gz
fi
