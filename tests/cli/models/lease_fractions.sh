#!/usr/bin/env bash
# lease_fractions.sh CONCLAVE: a lease can count milliseconds, but Kubernetes' cannot.
source "$(dirname "$0")/../../library"
cd "$work"
cat >s.yaml <<'YAML'
algorithm: lease
cluster: {nodes: 3}
duration: 30s
faults: [{at: 10s..11s, isolate: leader}]
expect: [leader_overlap_time == 0s, leader_changes == 1]
YAML

# An isolated holder stops before its successor starts, unless the scenario asks for rounding.
for timeout in 300ms 1s 2s 3s 3500ms 4s 5s 6s; do
    for algorithm in lease lock; do
        ends_with 0 run s.yaml --seeds 1..30 --set failure_timeout=$timeout --set algorithm=$algorithm
        omits warning
    done
done
ends_with 1 run s.yaml --seeds 1..30 --set failure_timeout=1s --set lease.whole_seconds=true
ends_with 0 run s.yaml --seeds 1..30 --set failure_timeout=300ms --set 'faults=[{at: 10s..11s, crash: leader}]' \
    --set 'expect=[failover_time.max > 230ms, failover_time.max < 600ms]'

# The store knows when such a lease ends.
ends_with 0 timeline s.yaml --set failure_timeout=900ms --from 1s --to 2s -o /dev/stdout
says 'renewed until' && omits 'has expired'

# With times of its own, a scenario has to turn the rounding off itself.
short=(s.yaml --set 'lease={lease_duration: 300ms, renew_deadline: 180ms, retry_period: 60ms}')
refuses 'whole_seconds: false' check "${short[@]}"
ends_with 0 run "${short[@]}" --set lease.whole_seconds=false
refuses 'at least 1ms' check s.yaml --set failure_timeout=900us

# The holder's options decide how the others read its record.
ends_with 0 run "${short[@]}" --seeds 1..30 --set lease.whole_seconds=false \
    --set 'cluster.overrides={n2: {lease.whole_seconds: true, lease.lease_duration: 5s}}'

sed 's/algorithm: lease/system: kubernetes/' s.yaml >kubernetes.yaml
refuses whole_seconds check kubernetes.yaml --set kubernetes.whole_seconds=false
