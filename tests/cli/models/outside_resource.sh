#!/usr/bin/env bash
# outside_resource.sh CONCLAVE: a Raft leader that writes to a resource outside the cluster.
source "$(dirname "$0")/../../library"
cd "$work"

cat >s.yaml <<'END'
algorithm: raft
cluster: {nodes: 3}
duration: 3s
workload: {interval: 100ms}
faults: [{at: 1s, for: 1s, isolate: leader}]
END
outside=(--set workload.acknowledged_by=resource)

# Without a guard, the writes still enter Raft's log, which loses them. The hint names the cause, and the other choice.
ends_with 0 run s.yaml --set workload.guard=none
says 'WARN  lost_writes' 'workload.guard' 'acknowledged_by: resource'

# No quorum guards the resource, so nothing may advise one.
ends_with 0 run s.yaml "${outside[@]}" --json && warns_of split_brain
omits '"topic": ?"lost_writes"' 'no quorum acknowledges'
ends_with 0 run s.yaml "${outside[@]}" --set workload.guard=fencing --json && is metrics.split_brain 0
