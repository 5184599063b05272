#!/usr/bin/env bash
# why_long_outages.sh CONCLAVE: `why` names the reason for an outage that outlasts its fault.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { printf '%s\n' 'cluster: {nodes: 3}' 'duration: 5m' "$@" >s.yaml; }
ask() { ends_with 0,1 why s.yaml --outage 1 --json "$@"; }
# takes KIND SETTING LEAST MOST: the seconds of such parts. SETTING can be empty.
takes() {
    holds "(SELECT total(value ->> 'duration_ns') / 1e9 FROM json_each(j, '\$.outage_parts')
            WHERE value ->> 'kind' = '$1' AND coalesce(value ->> 'setting', '') = '$2') BETWEEN $3 AND $4"
}

# ---- Sentinel promotes no replica whose link was down for too long ------------------------------------
scenario 'system: redis_sentinel' 'redis_sentinel: {down-after-milliseconds: 1000, failover-timeout: 2000}' \
    'faults: [{at: 30s, for: 60s, kill: store}, {at: 40s, kill: leader}]'
ask
takes obstacle down-after-milliseconds 205 210
says 'none of the sentinels is up'
omits 'is up, after `faults.1`' # that fault killed the master
ask --set faults.1.for=200s
takes obstacle down-after-milliseconds 145 150
ask --set faults.0.for=15s # the link was down for only 5 s
takes obstacle down-after-milliseconds 0 0
ask --set 'faults=[{at: 40s, kill: n1}]' --set 'cluster.priorities={n2: -1, n3: -1}'
takes obstacle '' 255 260
ask --set 'faults=[{at: 30s, for: 60s, block: {from: n1, to: [n2, n3]}}]' --set 'workload={interval: 1s}'
takes obstacle '' 59 60
scenario 'system: redis_sentinel' 'workload: {interval: 1s}' 'faults: [{at: 30s, for: 100s, block: {from: n1, to: [n2, n3, s1]}}]'
ask
takes obstacle quorum 65 70
takes until_fault '' 0 0 # the fault does not end when the obstacle begins

# ---- The other systems --------------------------------------------------------------------------------
scenario 'system: postgres_lock' 'faults: [{at: 60s, for: 10s, crash: leader}]'
ask
takes obstacle '' 230 240
scenario 'system: patroni' 'faults: [{at: 60s, wipe: all}]'
ask
takes obstacle '' 230 240
scenario 'algorithm: echo' 'faults: [{at: 60s, for: 10s, crash: leader}]'
ask
takes obstacle '' 230 240
scenario 'system: patroni' 'faults: [{at: 60s, for: 60s, loss: 100%}, {at: 62s, crash: leader}]'
ask
takes obstacle '' 55 60
scenario 'system: mongodb' 'mongodb: {arbiters: 1}' 'workload: {interval: 1s, acknowledged_by: majority}' 'faults: [{at: 60s, crash: n1}]'
ask
takes obstacle '' 200 240

# After the partition, the candidates repeat their rounds until TCP retransmits. Their timeout is not to blame.
scenario 'system: etcd' 'faults: [{at: 30s, for: 70s, isolate: all}]'
ask
takes retransmissions '' 35 60
takes wait election-timeout 0 5
# So they do after message loss, although some requests have arrived meanwhile.
ask --set 'faults=[{at: 30s, for: 60s, loss: 60%}]'
takes retransmissions '' 15 17
takes messages '' 0 1

# An ordinary failover keeps its waits.
for system in redis_sentinel etcd_lock patroni etcd; do
    scenario "system: $system" 'faults: [{at: 60s, crash: leader}]'
    ask
    takes obstacle '' 0 0
done
