#!/usr/bin/env bash
# plain_causes.sh CONCLAVE: the words for a fault, a step-down and a fix point to the right setting.
source "$(dirname "$0")/../../library"
cd "$work"

# A holder gives up at its renew deadline, two minutes before its lease expires.
cat >lease.yaml <<'END'
system: kubernetes
duration: 3m
cluster: {nodes: 2}
kubernetes: {leader-elect-lease-duration: 137s}
faults: [{at: 30s, for: 20s, isolate: leader}]
END
ends_with 0,1 run lease.yaml
says 'could not renew in time' && omits 'lease expired'

# Each command gives the size of a fault.
for command in run 'run --all' why check tune; do
    read -ra words <<<"$command"
    ends_with 0,1 "${words[@]}" lease-fast-clock
    says ' -40 %'
done

# Raft without a log cannot pass a quorum guard, so `check` says that, and no advice adds one.
cat >logless.yaml <<'END'
algorithm: raft
duration: 1m
cluster: {nodes: 3}
raft: {replication: false}
workload: {interval: 100ms}
faults: [{at: 20s, for: 10s, isolate: leader}]
END
ends_with 0 check logless.yaml --strict --set workload.guard=auto
says 'note: without replication'
ends_with 0 check logless.yaml --set workload.guard=auto --set raft.replication=true
omits 'without replication'
ends_with 0 check logless.yaml
omits 'without replication' 'guard: auto'
ends_with 0,1 why logless.yaml
says 'workload.guard=fencing' && omits 'guard: auto' 'no recovery'
ends_with 0 run logless.yaml --runs 5 --db logless.db
ends_with 0 compare logless.db
says 'split brain' && omits 'guard: auto'
# The writes that `fuzz` adds must be able to commit, or they could not show a split brain.
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 30s, raft: {replication: false}}' >idle.yaml
ends_with 0 fuzz idle.yaml --runs 50
ends_with 1 fuzz idle.yaml --runs 50 --set 'expect=[split_brain == 0]'

# A zero that selects a derived timeout comes with its meaning.
cat >renewal.yaml <<'END'
system: kubernetes
duration: 3m
cluster: {nodes: 3}
kubernetes: {request_timeout: 10s}
faults: [{at: 1m..70s, for: 30s, busy: store, only: UpdateLease, first: 1}]
END
ends_with 0,1 why renewal.yaml
says 'request_timeout=5s' 'the default `0s` (half of'

# Without `faults.1`, this split brain is as long as before.
cat >return.yaml <<'END'
algorithm: bully
duration: 1m
cluster: {nodes: 2}
faults:
  - {at: 10s, for: 10s, stop: leader}
  - {at: 19s, block: {from: n1, to: n2}}
  - {at: 19s, for: 2s, block: {from: n2, to: n1}}
END
ends_with 0,1 why return.yaml
matches '^Cause +[^`]*`faults\.2`'

# Without fixed settings, nothing searches for a fix, and the output says so.
echo '{extends: return.yaml, draw: {network.latency: [1ms, 2ms]}}' >drawn.yaml
ends_with 0,1 why drawn.yaml --set 'faults=[{at: 5s, for: 10s, isolate: leader}]'
matches '^Note +not tried: .*draw'
