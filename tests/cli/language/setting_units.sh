#!/usr/bin/env bash
# setting_units.sh CONCLAVE: a setting with two units keeps its meaning in old scenarios, and in all that the program writes.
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
ends_with 0 run lag.yaml
says 'lag.yaml:4:36: note:'
ends_with 1 run lag.yaml --set $key=2048B
omits 'note:'
ends_with 0 check --strict lag.yaml
says 'note:' 'counts writes'

# A real configuration counts bytes. The scenario says so, and keeps its meaning without `assumed`.
configure() { printf '%s\n' 'loop_wait: 10' 'ttl: 30' "maximum_lag_on_failover: $1" >patroni.yml; }
configure 2048
ends_with 0 import patroni.yml --nodes 3
says 'maximum_lag_on_failover: 2KiB' '2048 bytes'
omits 'has no unit'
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
  buffer: {default: 8000, size: {other_unit: rows, bytes_each: 8, other_unit_below: 65536}}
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
