#!/usr/bin/env bash
# tune_work.sh CONCLAVE: the advice keeps a leader's warm-up and wind-down as facts, and varies its watchdog.
source "$(dirname "$0")/../../library"
cd "$work"

ends_with 0 tune starved-holder --json
is set '["kubernetes.leader-elect-lease-duration=60","kubernetes.leader-elect-renew-deadline=40"]'

# A hang needs a watchdog, and that needs writes.
echo '{algorithm: lease, cluster: {nodes: 2}, duration: 5m, faults: [{at: 1m, hang: leader}]}' >s.yaml
ends_with 0 tune s.yaml --json
holds "j -> 'set' LIKE '%workload.watchdog=%workload.interval=%'"

# A watchdog that kills each leader in its warm-up becomes longer.
echo '{algorithm: lease, cluster: {nodes: 2}, duration: 5m, workload: {interval: 2s, warm_up: 30s, watchdog: 20s}}' >s.yaml
ends_with 0 why s.yaml --json
ends_with 0 run s.yaml --runs 20 --set "$(json 'changes[0].set[0]')" --set 'expect=[elections == 0]'

# An early release is an option only if the work ends with the role.
echo '{system: kubernetes, cluster: {nodes: 2}, duration: 1m, workload: {interval: 1s, wind_down: 5s}}' >s.yaml
ends_with 0 review s.yaml --json
holds "j -> 'changes' NOT LIKE '%ReleaseOnCancel%'"

# A quorum cannot guard the writes of a wind-down.
echo '{algorithm: raft, failure_timeout: 5s, cluster: {nodes: 3}, duration: 2m, workload: {interval: 1s, guard: none, wind_down: 20s},
  faults: [{at: 30s, for: 30s, isolate: leader}]}' >s.yaml
ends_with 0 why s.yaml --json
holds "j -> 'cures' LIKE '%fencing%'"

# A wind-down is never part of a fix, but the advice names it if it causes the split brain.
echo '{system: kubernetes, cluster: {nodes: 2}, duration: 2m, workload: {interval: 1s, wind_down: 5m}, faults: [{at: 1m, for: 30s, isolate: leader}]}' >s.yaml
ends_with 0 tune s.yaml --json
holds "j -> 'set' = '[\"workload.guard=fencing\"]' AND j ->> 'notes' LIKE '%workload.wind_down=0s%'"

# A fix with which the hang never happens has not tested the recovery from it.
echo '{system: kubernetes, kubernetes: {identity: node}, cluster: {nodes: 1}, duration: 10m, workload: {interval: 1s},
  faults: [{at: 60s..70s, for: 30s, pause: store}, {when: any leads, at: 60s, until: 110s, hang: it}]}' >s.yaml
ends_with 0 tune s.yaml --json
holds "j ->> 'notes' LIKE '%not tried:%faults.1%'"

# What remains comes with a seed that shows it.
echo '{algorithm: lease, lease: {retry_period: 4s}, cluster: {nodes: 3}, duration: 10m, network: {transport: tcp}, workload: {interval: 1s},
  faults: [{at: 60s..70s, hang: leader}]}' >s.yaml
ends_with 0 why s.yaml
seed=$(sed -n 's/^Risk .*(seed \([0-9]*\))$/\1/p' out)
in_full 0 run s.yaml --set workload.watchdog=20s --seed "$seed"
matches '^WARN +(downtime|write_outage).total'
