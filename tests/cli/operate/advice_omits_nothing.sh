#!/usr/bin/env bash
# advice_omits_nothing.sh CONCLAVE: the advice names each problem that its runs show, and says what it has not tried.
source "$(dirname "$0")/../../library"
cd "$work"

# A limit on storms says nothing about outages. A limit on outages does.
echo '{system: patroni, duration: 3m, cluster: {nodes: 2}, workload: {interval: 1s},
  faults: [{every: 70s..80s, for: 40s..50s, pause: store}], expect: [storms == 0]}' >s.yaml
ends_with 0 why s.yaml --json
is 'changes[0].set' '["patroni.failsafe_mode=true"]'
ends_with 0 why s.yaml --set 'expect=[downtime.max < 5m]' --json
is changes '[]'

# With a longer interval, nobody leads yet when the fault begins, so a fault that does not wait tests nothing.
echo '{algorithm: health_check, cluster: {nodes: 3}, duration: 3m, workload: {interval: 1s, guard: fencing},
  faults: [{at: 60s..70s, for: 45s, isolate: leader, wait_for_leader: false}], expect: [leader_changes == 0]}' >s.yaml
ends_with 1 tune s.yaml --ride-out 45s --json
is ruling no_cure
holds "j ->> 'notes' LIKE '%check_interval above 15s%'"
# One that waits tests the longer interval, which leaves the isolated leader in place.
sed -i 's/, wait_for_leader: false//' s.yaml
ends_with 0 tune s.yaml --ride-out 45s --json
is set '["health_check.check_interval=30s"]'
holds "j ->> '\$.cures[0].cost' LIKE '%time without service of a run rises%'"

# The standard failures write less often, but a pause must meet a write as often as in the scenario.
echo '{system: consul_lock, consul_lock: {steps_down: at_deadline, renew_deadline: 27s}, duration: 20s,
  cluster: {nodes: 2}, workload: {interval: 20ms, duration: 10ms}}' >s.yaml
ends_with 0 tune s.yaml --json
holds "j -> 'findings' LIKE '%Split brain (holder paused)%'"

# A split brain that is too rare to test a fix still stands beside the outages.
echo '{system: redis_lock, duration: 15m, cluster: {nodes: 3}, workload: {interval: 3s},
  faults: [{every: 180s..270s, until: 660s, for: 56s..77s, hang: leader}, {at: 60s..80s, for: 1s..22s, pause: leader}]}' >s.yaml
ends_with 0 tune s.yaml --json
is 'findings[0].harm' two_writers
holds "j ->> 'notes' LIKE '%Risk: split brain%'"

# Half of the lost machines take the store with them, and each then costs an hour.
echo '{system: kubernetes, duration: 1m, cluster: {nodes: 2, machines: {a: [n1, s1], b: [n2]}}}' >s.yaml
ends_with 0 tune s.yaml --failures 12/year --json
holds "j ->> '\$.candidates[0].minutes_without_leader_per_year' > 60"

# A new member that only outranks the paused one is no fix.
echo '{algorithm: bully, bully: {heartbeat_interval: 200ms, detection_timeout: 600ms}, cluster: {nodes: 4}, duration: 90s,
  faults: [{every: 6s..12s, at: 10s, for: 800ms..1500ms, pause: n4}]}' >s.yaml
ends_with 0 why s.yaml --json
holds "j -> '\$.changes[0].set' NOT LIKE '%cluster.nodes%'"

# The first takeover belongs to the start.
echo '{system: mongodb, cluster: {nodes: 3, priorities: {n1: 3, n2: 2, n3: 1}}, duration: 3m,
  faults: [{at: 1m, for: 15s, stop: n1}]}' >s.yaml
ends_with 0 tune s.yaml --json
is ruling keep
