#!/usr/bin/env bash
# setting_units.sh CONCLAVE: a plain size counts bytes, except in runs that were stored before 0.15.0.
source "$(dirname "$0")/../../library"
cd "$work"
key=patroni.maximum_lag_on_failover

# The replicas miss 500 writes. They may lead with a limit of 2048 writes, but not with one of 2048 bytes.
cat >lag.yaml <<'END'
duration: 3m
cluster: {nodes: 3}
system: patroni
patroni: {maximum_lag_on_failover: 2048}
workload: {interval: 50ms}
faults:
  - {at: 40s, for: 25s, block: {from: leader, to: [n1, n2, n3]}}
  - {at: 60s, for: 80s, crash: leader}
expect: [downtime.max < 40s]
END
ends_with 1 run lag.yaml --db new.db
omits 'note:'
ends_with 0 replay new.db 1
ends_with 1 run new.db 1
ends_with 0 run lag.yaml --set "$key=2048 writes"

# --set replaces a node's value in either notation.
sed 's/nodes: 3/&, overrides: {n2: {patroni: {maximum_lag_on_failover: 1}}}/' lag.yaml >node.yaml
ends_with 0 run node.yaml --set "cluster.overrides.n2.$key=2048 writes"

# These runs of 0.14.0 have a plain lag: in the file, in --set, with an own system file, and beside `assumed`.
cp "$root/tests/data/databases/0.14.0/spellings.db" old.db
hash_of() { sqlite3 "$1" "SELECT trace_hash FROM run WHERE id = $2"; }
for id in 4 5 6 7 12; do
    ends_with 0 replay old.db $id
    ends_with 0 run old.db $id --db again$id.db
    omits --set
    [ "$(hash_of again$id.db 1)" = "$(hash_of old.db $id)" ] || fail "run $id has changed"
    ends_with 0 replay again$id.db 1
done
# What the user types today counts bytes, also for an old run.
ends_with 0 run old.db 4 --set 'expect=[downtime.max < 40s]'
ends_with 1 run old.db 4 --set 'expect=[downtime.max < 40s]' --set $key=2048

# A real configuration counts bytes, too.
configure() { printf '%s\n' 'loop_wait: 10' 'ttl: 30' "maximum_lag_on_failover: $1" >patroni.yml; }
configure 2048
ends_with 0 import patroni.yml --nodes 3
says 'maximum_lag_on_failover: 2KiB' '2048 bytes'
ends_with 0 import patroni.yml --nodes 3 --set maximum_lag_on_failover=100
says 'maximum_lag_on_failover: 100B'
ends_with 0 import patroni.yml --nodes 3 --set 'maximum_lag_on_failover=100 writes'
says 'maximum_lag_on_failover: 100 writes'
configure '100 writes'
refuses 'needs a whole number of bytes' import patroni.yml --nodes 3

# Any system can have such a setting. Its file counts bytes; a cure has a unit for --set, and none for the system.
cat >own.yaml <<'END'
system: own
algorithm: raft
settings:
  buffer: {default: 8000, size: {other_unit: rows, bytes_each: 8}}
options: {election_timeout: "{buffer / 8 * 1ms}..{buffer / 4 * 1ms}"}
tunable: [buffer]
change: {where: in own.conf, each: "{name} = {value}"}
END
printf '%s\n' 'duration: 30s' 'cluster: {nodes: 3}' 'system: ./own.yaml' 'faults: [{at: 15s, crash: leader}]' \
    'expect: [downtime.max < 5s]' >rows.yaml
ends_with 0 run rows.yaml
ends_with 1 run rows.yaml --set 'own.buffer=8000 rows'
sed -i '/^faults/d; /^expect/d' rows.yaml
ends_with 0 tune rows.yaml --ride-out 2s -o tuned.yaml
matches '^ +buffer = [0-9]+$'
inside tuned.yaml matches 'own.buffer: [0-9]+(Ki)?B$'
sed -i 's/bytes_each: 8/bytes_each: 0/' own.yaml
refuses 'above 0' check rows.yaml
sed -i 's/bytes_each: 0/bytes_each: 8, other_unit_below: 65536/' own.yaml
refuses 'unknown key `other_unit_below`' check rows.yaml
