#!/usr/bin/env bash
# logs_drawn.sh CONCLAVE: `logs` says nothing false about real servers that ran under drawn faults, and names most faults.
# The judge finds lies that are planted in these timelines.
source "$(dirname "$0")/../library"
needs python3
python3 -B "$root/tests/damage/drawn.py" "$conclave" "$root"/tests/logs/drawn/*.log.gz

# Without the lines of its restart, n1 seems to have been frozen. Its late timeout does not make the dead leader live longer.
zcat "$root/tests/logs/drawn/etcd-1941029.log.gz" | sed '/00:00:42\./d; /truth.json/,$d' >"$work/frozen.log"
ends_with 0 logs "$work/frozen.log"
says 'without a leader (15 s to 16 s)'

# s2 was isolated when it suspected the master at 00:00:35. The master was killed only at 00:00:38.
zcat "$root/tests/logs/drawn/sentinel-12070.log.gz" | sed -n '323p; 351,366p' >"$work/isolated.log"
ends_with 0 logs "$work/isolated.log"
says 'This outage lasts from 00:00:44.469 or earlier' 'By 00:00:44,'

# The leader n2 had crashed. This excerpt ends with the first lines of its restart.
zcat "$root/tests/logs/drawn/etcd-2001.log.gz" | sed -n '/5aa594b5d9b66c42 became leader at term 2/,/already been initialized/p' \
    >"$work/restart.log"
ends_with 0 logs "$work/restart.log"
says 'The logs show no successor of n2.' && omits 'only one leader'

# This one ends while n1 shuts down, and still leads.
zcat "$root/tests/logs/drawn/etcd-12781883.log.gz" | sed -n '158,173p' >"$work/stopping.log"
ends_with 0 logs "$work/stopping.log"
omits 'was down'

# n1 restarts as master after two failovers. Without the restart of n2, it is the only second master.
zcat "$root/tests/logs/drawn/sentinel-13286022.log.gz" | sed '/^5309:/d; /truth.json/,$d' >"$work/returns.log"
ends_with 0 logs "$work/returns.log"
says 'two masters ran at once for' 'from 00:00:47 (n1 and n3)'
# The same if it restarts before n3 is promoted.
sed -i '/^12291:/s/00:00:47\./00:00:40./' "$work/returns.log"
ends_with 0 logs "$work/returns.log"
says 'two masters ran at once for' 'from 00:00:42 (n1 and n3)'

python3 -B "$root/tests/damage/excerpts.py" "$conclave" 100 "$root"/tests/logs/drawn/*.log.gz
python3 -B "$root/tests/damage/lies.py" "$conclave" "$root"/tests/logs/drawn/*.log.gz
