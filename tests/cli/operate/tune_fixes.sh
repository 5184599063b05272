#!/usr/bin/env bash
# tune_fixes.sh CONCLAVE: `conclave tune` finds the known fix of each small scenario.
# shellcheck source=tests/cli/operate/helpers/tune_advice
source "$(dirname "$0")/helpers/tune_advice"

# asks KEYS…: the keys are the whole scenario.
asks() { echo "{$*}" >a.yaml; again; }
# answers RULING PATTERN KEYS…: see `rules`.
answers() { asks "${@:3}"; rules "$1" "$2"; }
pair='system: keepalived, cluster: {nodes: 2, priorities: {n1: 150, n2: 100}},'
checked='keepalived: {track_script: true},'
sentinels='duration: 1m, system: redis_sentinel, workload: {interval: 200ms},'
quick='redis_sentinel: {down-after-milliseconds: 1000, min-replicas-max-lag: 2},'

# A master that reboots needs nopreempt, however rare that is.
answers choose '*keepalived.nopreempt=true*' "$pair" 'duration: 10m, faults: [{every: 2m, for: 30s, crash: n1}]'
answers choose '*keepalived.nopreempt=true*' "$pair" 'duration: 1m, faults: [{every: 1d, for: 30s, crash: n1}]'
# With nopreempt alone, an unhealthy master would keep the address.
asks "$pair" 'duration: 10m, faults: [{every: 2m, for: 30s, crash: n1}], keepalived: {track_script: true, vrrp_script.weight: -60}'
holds "j ->> 'ruling' IN ('trade', 'no_cure') OR j -> 'set' LIKE '%vrrp_script.weight%'"
# A change that only lets another member lead is no fix, nor is a timeout that outlasts the run.
answers no_cure '' "$pair" "$checked" 'duration: 2m, faults: [{at: 30s, block: {from: n1, to: n2}}]'
answers no_cure '' "$pair" "$checked" 'duration: 30s, faults: [{at: 20s, isolate: n1}]'

# One slow member needs the settings of the others.
answers choose '*cluster.overrides={}*' 'duration: 2m, system: consul, consul: {raft_multiplier: 1},' \
    'cluster: {nodes: 3, overrides: {n3: {consul.raft_multiplier: 10}}}, faults: [{at: 60s, crash: leader}]'
# Two regions need a third site.
answers choose '*cluster.nodes=5,cluster.regions=*third_site*' 'duration: 2m, system: zookeeper,' \
    'cluster: {nodes: 4, regions: {a: [n1, n2], b: [n3, n4]}}, faults: [{at: 60s, crash: a}]'
answers choose 'cluster.regions=*third_site*' 'duration: 1m, system: vault,' \
    'cluster: {nodes: 3, regions: {east: [n1, n2], west: [n3]}}, faults: [{at: 30s, crash: east}]'
# Two halves need one more member, and not a smaller quorum.
answers choose cluster.nodes=5 'duration: 10s, algorithm: raft, cluster: {nodes: 4}, faults: [{at: 3s, partition: halves}]'
# One more replica is better than removing the tag of one that may not lead.
answers choose '*cluster.nodes=3*' 'duration: 3m, system: patroni, cluster: {nodes: 2, overrides: {n2: {patroni.nofailover: true}}},' \
    'faults: [{at: 60s, crash: n1}]'

is_large_sample || exit 0

# A master that needs its only replica survives less, so it gets a second one.
answers choose '*min-replicas-to-write=1*cluster.nodes=3' "$sentinels" "$quick" 'cluster: {nodes: 2}, faults: [{at: 15s, for: 30s, isolate: leader}]'
# One that needs both replicas must do with one.
answers choose '*min-replicas-to-write=1*' "$sentinels" 'cluster: {nodes: 3}, faults: [{at: 15s, crash: leader}],' \
    'redis_sentinel: {down-after-milliseconds: 1000, min-replicas-to-write: 2}'
# An old master must refuse writes before the sentinels replace it.
answers choose '*min-replicas-max-lag=*' "$sentinels" 'cluster: {nodes: 3}, faults: [{at: 15s, isolate: leader}],' \
    'redis_sentinel: {down-after-milliseconds: 5000, min-replicas-to-write: 1}'
# A longer timeout prevents the false failovers. No setting makes a longer pause safe, so that is only a risk.
answers choose '*down-after-milliseconds=*' "$sentinels" "$quick" 'cluster: {nodes: 3}, faults: [{every: 20s, for: 2s..3s, pause: leader}]'

# min_quorum keeps the vote of a server that is away. Five members do not need that vote.
for system in consul nomad; do
    asks "system: $system, duration: 6m, cluster: {nodes: 3}," 'faults: [{at: 30s, for: 3m, crash: follower}, {at: 3m, crash: leader}]'
    holds "j ->> '\$.set[0]' IN ('$system.min_quorum=3', 'cluster.nodes=5') AND j -> '\$.cures[0].remains' NOT LIKE '%stays_down%'"
done
# A leader that wakes up from a long pause needs fencing.
for system in kubernetes curator; do
    answers choose '*workload.guard=fencing*' "system: $system, duration: 30m, cluster: {nodes: 2}," \
        'workload: {interval: 1s, duration: 500ms}, faults: [{every: 10m, for: 6m, pause: leader}]'
done
# The cost of a primary change justifies a longer outage.
answers choose '*mongodb.electionTimeoutMillis=*' 'duration: 4m, system: mongodb, mongodb: {electionTimeoutMillis: 500},' \
    'cluster: {nodes: 3}, faults: [{every: 20s, for: 1s, isolate: leader}]'
# A plain algorithm uses its techniques.
answers choose raft.pre_vote=true 'duration: 30s, algorithm: raft, raft: {pre_vote: false}, cluster: {nodes: 3},' \
    'faults: [{every: 5s, for: 2s, isolate: follower}]'
# A single replica does not outlive a crash.
answers choose 'cluster.nodes=2*' 'duration: 10m, system: kubernetes, cluster: {nodes: 1},' \
    'faults: [{every: 3m, for: 5s, stop: leader}]'

# The failover after a crash is no problem, nor are leader changes during the start.
answers keep '' 'duration: 1m, system: etcd, cluster: {nodes: 3}, faults: [{at: 20s, crash: leader}]'
answers keep '' "$checked" 'duration: 1m, system: keepalived, cluster: {nodes: 3}'
# A scenario that does not reproduce the logs is no evidence.
answers cannot_tell '' 'duration: 1m, system: etcd, cluster: {nodes: 3}, observed: {changes: 3}'
