#!/usr/bin/env bash
# tune_work.sh CONCLAVE: the advice keeps a leader's warm-up and wind-down as facts, and varies its watchdog.
source "$(dirname "$0")/../library"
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
