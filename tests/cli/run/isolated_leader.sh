#!/usr/bin/env bash
# isolated_leader.sh CONCLAVE: a leader that needs nobody is unusable only while it is cut off from a running majority.
source "$(dirname "$0")/../../library"
cd "$work"

run() { # ALGORITHM NODES FAULTS
    echo "{algorithm: $1, cluster: {nodes: $2}, duration: 60s, faults: [$3]}" >faults.yaml
    ends_with 0 run faults.yaml --json
}
stays_usable() { run "$@" && holds "j ->> '\$.metrics.\"downtime.total\"' = 0"; }

for algorithm in bully vrrp; do
    run $algorithm 5 '{at: 20s, for: 20s, isolate: leader}'
    holds "j ->> '\$.metrics.\"downtime.max\"' = j ->> '\$.metrics.\"failover_time.max\"'"
done

stays_usable bully 6 '{at: 20s, partition: [[n1, n2], [n3, n4], [n5, n6]]}'
stays_usable vrrp 2 '{at: 20s, for: 20s, isolate: leader}'
stays_usable bully 5 '{at: 20s, crash: [n1, n2, n3, n4]}'
stays_usable bully 5 '{at: 20s, for: 20s, isolate: n1}'
stays_usable bully 5 '{at: 20s, block: {between: [n5, [n1, n2]]}}'

# Both isolated leaders go on writing to the resource, and Bully has twice the leader changes.
cat >fence.yaml <<'END'
algorithm: raft
failure_timeout: 5s
cluster: {nodes: 5}
network: {transport: tcp}
duration: 90s
workload: {interval: 100ms, guard: fencing, acknowledged_by: resource}
faults: [{at: 20s..25s, for: 30s, isolate: leader}]
END
ends_with 0 sweep fence.yaml --vary algorithm=raft,bully --runs 40 --json
is choice algorithm=raft
