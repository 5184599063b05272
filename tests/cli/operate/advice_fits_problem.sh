#!/usr/bin/env bash
# advice_fits_problem.sh CONCLAVE: a fix meets the same fault, has only changes that its problem needs, and no value with a warning.
source "$(dirname "$0")/../../library"
cd "$work"

# fix_is SETTINGS SCENARIO: what `why` recommends, as a JSON list; '[]' for nothing.
fix_is() {
    echo "{$2}" >s.yaml
    ends_with 0,1 why s.yaml --json
    holds "coalesce(j ->> '\$.changes[0].set', '[]') = '$1'"
}

# A new member that takes the lead only moves the leader away from a fault, whenever that begins.
bully='algorithm: bully, failure_timeout: 2s, duration: 50s'
fix_is '[]' "$bully, cluster: {nodes: 3}, faults: [{at: 5s..15s, crash: n3}], expect: [leader_changes == 0]"
# The same holds for its successor.
fix_is '[]' "$bully, cluster: {nodes: 3}, faults: [{at: 5s..6s, crash: n3}, {at: 28s..29s, crash: n2}], expect: [leader_changes <= 1]"
# A third member restores the quorum, whoever leads.
fix_is '["cluster.nodes=3"]' 'system: etcd, cluster: {nodes: 2}, duration: 20s, faults: [{at: 5s..8s, crash: n1}], expect: [downtime.max < 8s]'

# New sentinels that a partition does not list would form a third group, and so prevent the failover.
for sides in '[[a], [b, c]]' '[[n1, s1], [n2, n3, s2, s3]]'; do
    fix_is '["redis_sentinel.min-replicas-to-write=1"]' "system: redis_sentinel, duration: 100s, workload: {interval: 5s},
      cluster: {nodes: 3, machines: {a: [n1, s1], b: [n2, s2], c: [n3, s3]}},
      faults: [{at: 10s..15s, for: 70s, partition: $sides}], expect: [split_brain == 0]"
done
# Links that list the members are no reason against a third one.
fix_is '["cluster.nodes=3"]' 'system: etcd, cluster: {nodes: 2}, network: {links: [{between: [n1, n2], latency: 20ms}]}, duration: 20s,
  faults: [{at: 5s..8s, crash: n1}], expect: [downtime.max < 8s]'

# A timeout that ends the storm is no help against the violation.
fix_is '[]' 'algorithm: raft, cluster: {nodes: 3}, network: {latency: 10ms..60ms}, duration: 30s,
  faults: [{every: 3s, at: 2s, for: 1s, pause: leader}, {when: any votes, chance: 90%, wipe: it}], expect: [safety_violations == 0]'

# Against flapping, a later return costs less downtime than a later detection.
fix_is '["keepalived.vrrp_script.rise=7"]' 'system: keepalived, cluster: {nodes: 2, priorities: {n1: 120, n2: 110}}, duration: 2m,
  keepalived: {track_script: true, vrrp_script.interval: 3, vrrp_script.weight: 30},
  faults: [{every: 25s, at: 10s, for: 9s..12s, unhealthy: n1}], expect: [leader_changes <= 2]'

# Distinct priorities end a tie, and keep the order. The missing track_script is another problem.
fix_is '["cluster.priorities={n1: 80, n2: 90, n3: 100}"]' 'system: keepalived, cluster: {nodes: 3}, duration: 20s,
  faults: [{at: 10s..11s, stop: leader}], expect: [leader_changes <= 1]'

# A longer timeout would only remove a warning here.
fix_is '["etcd.pre-vote=true"]' 'system: etcd, etcd: {pre-vote: false}, network: {latency: 60ms}, cluster: {nodes: 3}, duration: 25s,
  faults: [{at: 10s..11s, for: 6s, isolate: follower}], expect: [spurious_elections == 0]'

# No timeout helps a cluster without members.
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 3s, faults: [{at: 1s, crash: all}], expect: [downtime.max < 1s]}' >s.yaml
ends_with 0,1 why s.yaml
omits 'longer timeouts|outlasts'

# Nor does one shorten the outage of the store.
echo '{system: kubernetes, cluster: {nodes: 2}, duration: 90s, faults: [{at: 20s..25s, for: 25s, kill: store}], expect: [downtime.total < 1s]}' >s.yaml
ends_with 0,1 why s.yaml
omits 'longer timeouts'

# Nor are longer ones worth a try where those tried only outlast the fault.
echo '{system: keepalived, keepalived: {track_script: true}, cluster: {nodes: 2, priorities: {n1: 90, n2: 80}}, duration: 3m,
  faults: [{at: 30s..40s, for: 60s, kill: n1}], expect: [split_brain == 0]}' >s.yaml
ends_with 0,1 why s.yaml
says outlasts && omits 'longer timeouts'

# A TTL that `check` warns against is no fix, even if the present one has that warning, too.
for ttl in 60 12; do
    fix_is '[]' "system: etcd_lock, etcd_lock: {TTL: $ttl}, cluster: {nodes: 2}, duration: 90s, faults: [{at: 10s..20s, kill: leader}],
      expect: [failover_time.max < 10s]"
done
echo '{system: vault, vault: {performance_multiplier: 15}, cluster: {nodes: 3}, duration: 1m}' >s.yaml
ends_with 0 check s.yaml
says warning: 'at most 10'
