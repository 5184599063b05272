#!/usr/bin/env bash
# fair_choice.sh CONCLAVE: a comparison chooses only between what is safe, equal and a setting.
source "$(dirname "$0")/../../library"
cd "$work"
sweep() { ends_with 0 sweep "$1.yaml" --db "$1.db" --replace --json --runs "${@:2}"; } # NAME RUNS ARGUMENT…
chooses() { holds "json_extract(j, '\$.choice') = '$1'"; }
chooses_nothing() { holds "json_type(j, '\$.choice') = 'null'"; }

cat >crash.yaml <<'YAML'
algorithm: raft
failure_timeout: 1s
cluster: {nodes: 3}
duration: 12s
faults: [{at: 4s..5s, crash: leader}]
YAML

# ---- A variant that cannot count lost writes does not bring back one that loses them ----
cat >logs.yaml <<'YAML'
extends: crash.yaml
duration: 15s
workload: {interval: 100ms, guard: fencing}
faults: [{at: 5s..6s, isolate: leader, for: 6s}]
variants:
  - {name: async, set: {workload.acknowledged_by: leader}}
  - {name: sync, set: {workload.guard: quorum, workload.acknowledged_by: majority, failure_timeout: 1500ms}}
  - {name: lease, set: {algorithm: lease, failure_timeout: 1600ms}}
YAML
sweep logs 100
chooses_nothing
is no_choice untested

# ---- Fencing makes only those algorithms safe whose terms are unique ----
cat >fenced.yaml <<'YAML'
extends: crash.yaml
cluster: {nodes: 3, priorities: shuffled}
workload: {guard: fencing}
YAML
sweep fenced 60 --vary algorithm=raft,bully
chooses algorithm=raft
says 'bully showed no split brain here, but is not safe by design'
sweep fenced 60 --vary algorithm=raft,bully --set bully.require_majority=true
chooses algorithm=bully
omits 'by design' 'rests only'
ends_with 1 sweep fenced.yaml --replace --json --runs 60 --vary algorithm=raft,bully --set 'expect=[failover_time.max < 1.2s]'
chooses algorithm=bully
says 'rests only on these runs'

# ---- The advice for unequal timeouts can be followed ----
cat >systems.yaml <<'YAML'
system: etcd
cluster: {nodes: 3}
duration: 60s
faults: [{at: 30s..32s, crash: leader}]
YAML
sweep systems 20 --vary system=etcd,consul
is no_choice undisturbed
says 'conclave describe etcd' && omits '--vary'
sweep systems 40 --vary system=etcd,consul --set etcd.election-timeout=1100 --set consul.raft_multiplier=1
chooses system=etcd

# ---- Each answer names what it is about ----
sweep crash 20 --vary algorithm=raft,lease --set cluster.nodes=9 --set workload.guard=none
says 'raft ties with lease'
flaky=(--set 'faults=[{at: 2s..3s, every: 1m, isolate: follower, for: 3s}, {at: 9s, crash: leader}]' --vary 'raft.pre_vote=false,true')
sweep crash 10 "${flaky[@]}" --vary failure_timeout=150ms,300ms
chooses 'raft.pre_vote=true, failure_timeout=150ms'
sweep crash 10 "${flaky[@]}" --vary failure_timeout=100ms,400ms,800ms --set 'hiccups=[{pause: all, every: 2s, for: 200ms}]'
says 'No timeout of raft.pre_vote=false passes'
sweep crash 20 --vary failure_timeout=100ms,1s --vary network.latency=1ms,80ms
says 'One case has no star'

# ---- An algorithm that ignores `failure_timeout` neither wins nor loses by speed ----
sweep crash 20 --vary algorithm=raft,vrrp
chooses algorithm=raft
cp crash.yaml guarded.yaml
echo 'workload: {guard: none}' >>crash.yaml # from here on, no variant is safe by design
sweep crash 20 --vary algorithm=raft,vrrp
chooses_nothing
ends_with 0 compare crash.db --prefer downtime.total
omits Choose
sweep crash 20 --vary algorithm=raft,vrrp --set 'expect=[split_brain == 0]'
chooses_nothing
sweep crash 20 --vary algorithm=raft,vrrp --set faults.0.at=1s # Raft has no leader yet
chooses_nothing
sweep crash 20 --vary algorithm=raft,bully --set raft.election_timeout=150ms..300ms
chooses_nothing
sweep crash 20 --vary algorithm=raft,vrrp --vary network.latency=1ms,2ms
omits 'does best'

# It can still lose by safety, and its own times can be compared.
sweep guarded 20 --vary algorithm=raft,vrrp --set 'faults=[{at: 4s, isolate: leader, for: 4s}]' --set leader_change_cost=5s
chooses algorithm=raft
sweep crash 20 --set algorithm=vrrp --vary vrrp.down_timer_adverts=2,3
ends_with 0 compare crash.db --prefer downtime.total --json
is '[0].no_choice' undisturbed

# ---- Default timeouts do not choose an algorithm, in any order ----
grep -v failure_timeout crash.yaml >defaults.yaml
for order in raft,bully bully,raft; do
    sweep defaults 20 --vary algorithm=$order
    chooses_nothing
    is no_choice undisturbed
done
ends_with 0 compare defaults.db --prefer downtime.total --json
is '[0].no_choice' undisturbed

# A rival with a longer timeout leaves the question open, even if another one has the same timeout.
cat >matched.yaml <<'YAML'
extends: crash.yaml
variants:
  - {name: slow, set: {failure_timeout: 2s}}
  - {name: equal}
  - {name: bully, set: {algorithm: bully}}
YAML
sweep matched 100
is no_choice undisturbed

# Within one algorithm, too, the shorter timeout wins only if a still shorter one failed.
for order in 1s,2s 2s,1s; do
    sweep crash 20 --set algorithm=lease --vary failure_timeout=$order
    is no_choice undisturbed
done

# ---- Messages break no tie ----
sweep crash 20 --set 'faults=[]' --vary algorithm=raft,bully,lease
chooses_nothing
sweep defaults 20 --set 'faults=[]' --vary raft.heartbeat_interval=20ms,50ms
is no_choice tie

# ---- A latency above `message_delay` fails nothing, but supports no recommendation ----
late=(--set network.latency=5ms..15ms --set bully.message_delay=10ms)
ends_with 0 check defaults.yaml --strict --set algorithm=bully "${late[@]}"
says 'note: `message_delay`' '--set bully.message_delay=15ms'
ends_with 0 check defaults.yaml --set algorithm=ring --set ring.message_delay=10ms --set 'network.links=[{between: [n2, n3], latency: 1ms..12ms}]'
says '--set ring.message_delay=12ms'
ends_with 0 check defaults.yaml --set algorithm=bully --set bully.message_delay=10ms --set network.latency=1ms..10.02ms # below 1 %
omits 'upper bound'
ends_with 0 check crash.yaml --set algorithm=bully --set 'network.latency=exponential(10ms)' # fitted to the network
omits 'upper bound'
sweep defaults 20 "${late[@]}" --vary algorithm=raft,bully
chooses_nothing
is no_choice untested
sweep defaults 20 "${late[@]}" --set algorithm=bully --set bully.detection_timeout=1s --set bully.message_delay=15ms
omits 'upper bound'
ends_with 0 why defaults.yaml --seed 15 --set algorithm=bully "${late[@]}" --set cluster.nodes=5 --set duration=30s \
    --set 'faults=[{at: 10s..12s, wait_for_leader: true, crash: leader}]'
says Unsure '--set bully.message_delay=15ms' && omits Keep
ends_with 0 tune defaults.yaml --set algorithm=bully "${late[@]}" --json
says '"cannot_tell"' && omits '"keep"'

# ---- Nobody chooses how long the work takes, or how much of it there is ----
sweep crash 20 --set workload.interval=100ms --set 'faults=[{at: 4s, pause: leader, for: 4s}]' --vary workload.duration=0s,100ms
chooses_nothing
for values in hold=100ms,3s clients=1,4; do
    sweep crash 2 --set 'workload={kind: lock, interval: 100ms, guard: quorum}' --vary "workload.$values"
    is no_choice conditions
done

# ---- A copy of a database of 0.1.0 has the same default metrics ----
cp "$root/tests/data/databases/0.1.0/runs.db" first.db
ends_with 0 merge copy.db first.db
for db in first.db copy.db; do
    ends_with 1 compare $db --json
    holds "json_extract(j, '\$[1].metric') = 'failover_time.mean'"
done

# ---- The hint for a missing choice fits the scenario ----
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 60s, faults: [{at: 5s, for: 20s, isolate: follower}]}' >returns.yaml
sweep returns 10 --vary failure_timeout=500ms,1s,2s && is no_choice undisturbed && says 'follow a failure'
sweep returns 10 --vary failure_timeout=500ms,1s,2s --set 'faults=[{every: 30s, for: 20s, isolate: follower}]'
is no_choice short_timeout && says 'hardly helped'
sweep crash 10 --vary failure_timeout=500ms,1s --set 'hiccups=[{pause: all, every: 5s, for: 1ms}]'
chooses failure_timeout=500ms # it passes under the stalls that the user names
