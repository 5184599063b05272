#!/usr/bin/env bash
# innocent_tests.sh CONCLAVE: a test passes if it tested all that its file asks for, and its guilty neighbour fails.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { printf '%s\n' 'algorithm: raft' 'failure_timeout: 1s' 'cluster: {nodes: 3}' 'duration: 20s' "$@" >s.yaml; } # LINE…
all_give() { # STATUS [OPTION…]
    ends_with "$1" run s.yaml --runs 20 "${@:2}"
    ends_with "$1" sweep s.yaml --runs 20 --replace --quiet "${@:2}"
    ends_with "$1" compare s.db --json
}

# ---- A recurring fault needs to be due in only one run, and gets no warning ----
scenario 'faults: [{every: "exponential(1m)", for: 3s, crash: leader, wait_for_leader: true}]' 'expect: [downtime.max < 9s]'
all_give 0 --strict
ends_with 0 sweep s.yaml --runs 20 --replace --vary raft.pre_vote=true,false && omits 'had no|effect'
all_give 0 --strict --set faults.0.every=5s..40s
all_give 1 --set 'faults.0.every=exponential(30d)'
all_give 1 --set faults.0.every=30s
# When it is due, it must hit. So must a fault that happens once.
all_give 1 --set 'faults=[{at: 3s..6s, crash: n1}, {every: 2s..15s, for: 2s, pause: n1}]'
all_give 1 --set 'faults=[{at: 3s..12s, crash: n1}, {at: 8s, for: 2s, pause: n1}]'
all_give 1 --set 'faults=[{when: n1 leads, for: 3s, crash: it}]'

# ---- A limit on failovers needs none, if another goal forbids them ----
expecting() { all_give "$1" --set "expect=[$2]" "${@:3}"; } # STATUS GOALS [OPTION…]
limit='failover_time.max < 5s' objective=(--set 'objectives=[failover_time.p50 < 5s]')
scenario 'raft: {pre_vote: true}' 'faults: [{at: 10s, crash: follower}]'
expecting 0 "$limit, elections == 0"
expecting 0 "$limit, leader_changes < 1"
expecting 0 'elections == 0' "${objective[@]}" && is '[0].variants[0].objectives[0].verdict' passed
for other in 'elections <= 1' 'sometimes: elections == 0'; do
    expecting 1 "$limit, $other"
    expecting 1 "$other" "${objective[@]}"
done
expecting 1 "$limit, elections == 0" --set faults.0.crash=leader
# That excuses neither a lower limit, nor a metric that needs something else.
expecting 1 'failover_time.max > 1s, elections == 0'
expecting 1 'elections == 0' --set 'objectives=[failover_time.p50 > 1s]'
expecting 1 "$limit and write_outage.max < 5s, elections == 0"

# ---- A goal that names `stays_down` and allows it counts as expecting it ----
scenario 'draw: {faults.0.crash: [[n1, n2], [n3]]}' 'faults: [{at: 10s, crash: [n3]}]'
expecting 0 'split_brain == 0, stays_down <= 1'
expecting 0 'split_brain == 0 and stays_down < 2'
expecting 1 'split_brain == 0, sometimes: stays_down == 0'
ends_with 1 run s.yaml --runs 20 --set 'expect=[split_brain == 0]' && says 'stays_down <= 1'

# ---- Beside other faults, a disk stall is tested if any write falls into it ----
stall='{at: 12s, for: 3s, disk_stall: leader}'
scenario 'workload: {interval: 100ms, acknowledged_by: resource, guard: fencing}' 'expect: [leader_changes <= 1]' \
    "faults: [{at: 5s, for: 3s, crash: leader}, $stall]"
all_give 0
all_give 1 --set workload.interval=10s --set phases=fixed_writes
all_give 1 --set "faults=[$stall]"
all_give 1 --set "faults=[{at: 5s, for: 3s, disk_stall: leader}, $stall]"

# ---- Without a safety invariant, `import` writes a goal that its own faults meet, and that can fail ----
for advert_int in 1 5; do
    ends_with 0 import --system keepalived --set advert_int=$advert_int -o "vrrp$advert_int.yaml"
    ends_with 0 run "vrrp$advert_int.yaml" --runs 20
done
ends_with 1 run vrrp1.yaml --set faults.1.for=20s
ends_with 0 import --system redis_sentinel -o sentinel.yaml
ends_with 0 run sentinel.yaml --json && is 'expectations[1].text' 'stays_down == 0'
ends_with 0 import --system etcd && omits 'split_brain|stays_down'
