#!/usr/bin/env bash
# leader_lease.sh CONCLAVE: a leader writes to an outside resource only while its lease lasts on its own clock.
source "$(dirname "$0")/../../library"
cd "$work"

# gives EXPECTATIONS FAULTS [OPTION…]
gives() { ends_with 0 run lease.yaml --runs 5 --set "expect=[$1]" --set "faults=[$2]" "${@:3}"; }

isolation='{at: 10s..11s, for: 20s, isolate: leader}'
pause='{at: 10s..11s, for: 20s, pause: leader}'
for algorithm in raft viewstamped_replication; do
    cat >lease.yaml <<END
algorithm: $algorithm
$algorithm: {leader_lease: true}
cluster: {nodes: 3}
duration: 40s
workload: {interval: 20ms, duration: 0s, acknowledged_by: resource}
END
    # A healthy leader always has its lease.
    gives 'downtime.total == 0s, client_availability > 90%' ''
    gives 'downtime.total == 0s, client_availability > 90%' '' --set cluster.nodes=1
    # The lease stops an old leader, which then has no work to wind down.
    gives 'stale_writes == 0, leader_overlap_time == 0s, leader_changes > 0' "$isolation"
    gives 'stale_writes == 1, leader_overlap_time == 0s' "$pause" --set workload.wind_down=5s
    # It does not help against a slow clock, or the write that a pause delays.
    gives 'split_brain > 0' "{at: 10s, clock_drift: leader, to: -90%}, {at: 10s, for: 20s, isolate: leader}"
    gives 'stale_writes > 0, leader_overlap_time == 0s' "$pause" --set workload.duration=50ms
    # Nothing stops a leader without a lease, or one with another workload.
    gives 'split_brain > 0' "$isolation" --set "$algorithm.leader_lease=false"
    gives 'leader_overlap_time > 10s' "$isolation" --set workload.acknowledged_by=majority
done

# A leader that is a quorum by itself renews its lease without an answer, however it times its heartbeats.
for timeouts in randomized dynatune; do
    echo "{algorithm: raft, raft: {leader_lease: true, quorum: weighted, timeouts: $timeouts}, duration: 20s,
      cluster: {nodes: 3, weights: {n1: 3}}, workload: {interval: 50ms, acknowledged_by: resource}}" >lease.yaml
    gives 'downtime.total < 3s' '{at: 5s, crash: [n2, n3]}'
done
