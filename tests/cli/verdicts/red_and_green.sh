#!/usr/bin/env bash
# red_and_green.sh CONCLAVE: a test is red only for a fault, and then says why. A green one states its bound, and hides nothing.
source "$(dirname "$0")/../../library"
cd "$work"

write() { printf '%s\n' "${@:2}" >"$1"; }
raft=('algorithm: raft' 'cluster: {nodes: 3}')

# ---- "Never" has one meaning ----
write never.yaml 'algorithm: raft' 'cluster: {nodes: 1}' 'duration: 400ms' 'runs: auto' 'expect: [elections == 0]'
ends_with 0 sweep never.yaml --json && is runs 4096 && holds "j ->> '\$.failure_bound' BETWEEN 0.0007 AND 0.001"
ends_with 0 run never.yaml --set 'objectives=[availability > 1%]'
[[ $(tail -1 out) == 'Result: PASSED'*'0.074 %'* ]] || fail 'the last line has no bound'
ends_with 1 run never.yaml --set 'expect=[elections == 1]' --json && is 'scenarios[0].runs' 256
ends_with 0 run never.yaml --json && is 'scenarios[0].runs' 4096
ends_with 0 compare never.yaml --against never.yaml --json && is 'variants[0].new_runs' 4096
ends_with 1 hunt never.yaml --runs 100 --for 'elections > 0' --json && holds "j ->> '\$.match_bound' BETWEEN 0.029 AND 0.03"

# ---- An outage at the end of a run is compared with the limit ----
write open.yaml "${raft[@]}" 'duration: 4s' 'faults: [{every: 900ms..1200ms, for: 500ms, crash: leader}]' 'expect: [downtime.max < 2s]'
ends_with 0 run open.yaml --runs 40 --junit r.xml && inside r.xml omits '<failure'
ends_with 0 sweep open.yaml --runs 40 --json --junit r.xml && inside r.xml omits '<failure'
holds "j ->> '\$.expectations[0].passed_runs' = 40 AND j ->> '\$.variants[0].untested.recovered' > 0"
ends_with 0 sweep open.yaml --runs 40 --quiet --resume
ends_with 0 compare open.db
# No quorum is up at the end, but it returns in time.
write lost.yaml "${raft[@]}" 'duration: 4s' 'expect: [downtime.max < 2s]' \
    'faults: [{at: 1s, for: 1s, crash: all}, {every: 3800ms..4200ms, for: 1s, crash: majority}]'
ends_with 0 run lost.yaml --runs 40 && matches '^PASS +downtime.max'
ends_with 0 sweep lost.yaml --runs 40 && matches '^PASS +downtime.max'
ends_with 0 compare lost.db
ends_with 1 run lost.yaml --runs 40 --set faults.1.for=3s && says 'quorum lost'
ends_with 0 run lost.yaml --runs 40 --set 'faults.1={every: 3800ms..4200ms, for: 1s, crash: leader}' && matches '^PASS +downtime.max'
# Here a quorum is up, but the outage would last far longer than those that ended.
write long.yaml "${raft[@]}" 'duration: 10s' 'workload: {interval: 50ms, timeout: 200ms, guard: auto}' 'expect: [write_outage.max < 4s]' \
    'faults: [{at: 1s, for: 2s, crash: all}, {at: 9s, disk_stall: all}]' 'draw: {faults.1.for: [60ms, 10s]}'
ends_with 1 run long.yaml --runs 10
ends_with 1 sweep long.yaml --runs 10
ends_with 1 compare long.db
ends_with 1 run long.yaml --runs auto
# A long fault that does no harm changes nothing.
ends_with 0 run lost.yaml --runs 40 \
    --set 'faults=[{every: 900ms..1200ms, for: 500ms, crash: leader}, {at: 100ms, for: 1h, latency: 2ms}]'
# No finished outage is longer than these, but they keep the limit.
ends_with 0 run lost.yaml --runs 40 --set 'faults=[{every: 3950ms..4050ms, crash: leader}]' && matches '^PASS +downtime.max'

# ---- `uptime` leaves out the start and `settle` ----
write calm.yaml "${raft[@]}" 'duration: 4s' 'settle: 2s'
ends_with 0 run calm.yaml --json && is metrics.uptime 1
ends_with 0 run calm.yaml --set 'faults=[{at: 3s, crash: all}]' --json
holds "abs(j ->> '\$.metrics.uptime' - (3 - (j ->> '\$.metrics.startup_time')) / (4 - (j ->> '\$.metrics.startup_time'))) < 1e-6"
ends_with 0 run calm.yaml --set 'faults=[{at: 0s, crash: all}]' --json && is metrics.uptime 0
ends_with 1 run calm.yaml --runs 20 --set 'objectives=[availability > 99%]' && says '`uptime`'
ends_with 1 run calm.yaml --runs 2 --set 'expect=[availability > 99%]' && says '`uptime`'
ends_with 1 run calm.yaml --runs 2 --set 'expect=[availability > 99%]' --set 'faults=[{at: 2s, crash: leader}]' && omits uptime

# ---- A better cluster never needs more runs ----
high() { ends_with 0 run calm.yaml --runs 20 --json --set "objectives=[$1]" "${@:2}" && json 'scenarios[0].objectives[0].high'; }
without=$(high 'downtime.total < 1m/10m')
with=$(high 'downtime.total < 1m/10m' --set 'faults=[{at: 2s, for: 10ms, pause: leader}]')
holds "$without < $with AND $with < 60"
# The file of samples lies in another folder. That is no reason to pass.
mkdir far
write far/times.txt 1ms 2ms
write far/budget.yaml "${raft[@]}" 'duration: 4s' 'network: {latency: empirical(times.txt)}' \
    'faults: [{at: 2s, for: 10ms, pause: leader}]' 'objectives: [downtime.total < 10s/10m]'
ends_with 1 run far/budget.yaml --runs 20
ends_with 1 sweep far/budget.yaml --runs 20

# ---- A gain never fails a test ----
write short.yaml "${raft[@]}" 'duration: 2s' 'faults: [{at: 1s, crash: leader}]'
ends_with 0 compare short.yaml --against short.yaml --set duration=4s --runs 20 --metric availability --json
is 'variants[0].figures[0].result' not_compared

# ---- A red test says what failed, by how much, and why, once ----
mkdir tests
write lease.yaml 'algorithm: lease' 'lease: {lease_duration: 60s}' 'cluster: {nodes: 2}' 'network: {transport: datagram}'
write tests/crash.yaml 'extends: ../lease.yaml' 'runs: 5' 'duration: 2m' 'faults: [{at: 20s..30s, crash: leader}]' \
    'expect: [elections > 0 and failover_time.max < 25s]'
ends_with 1 run tests --json && is 'scenarios[0].failed_goals[0].metric' failover_time.max
holds "j ->> '\$.scenarios[0].failed_goals[0].cause' LIKE '%lease_duration%lease.yaml:2%'"
seed=$(json 'scenarios[0].failed_goals[0].seed')
ends_with 1 hunt tests/crash.yaml --runs 5 --for 'failover_time.max > 1h' --json && is nearest.seed "$seed"
for command in 'run tests' 'run tests --quiet' 'run tests/crash.yaml'; do
    # shellcheck disable=SC2086
    ends_with 1 $command --junit r.xml && says "conclave why tests/crash.yaml --seed $seed" lease_duration
    [ "$(cat out err | grep -c 'failover_time.max < 25s')" = 1 ] || fail 'the failure is not stated once'
    inside r.xml matches 'message="[^"]*failover_time.max is 6[0-9.]* s, in 5 of 5 runs">.*lease_duration'
done
for command in 'sweep tests/crash.yaml' 'run tests/crash.yaml --seed 2'; do
    # shellcheck disable=SC2086
    ends_with 1 $command --junit r.xml && inside r.xml matches 'message="[^"]* is 6[0-9.]* s[^"]*">.*lease_duration'
done
# The cause of a storm is that of one of its elections, not of an earlier one.
write storm.yaml 'algorithm: raft' 'raft: {election_timeout: 150ms..160ms}' 'cluster: {nodes: 3}' 'duration: 30s' 'expect: [storms == 0]' \
    'faults: [{at: 2s, for: 1s, pause: leader}, {at: 20s, for: 5s, latency: 100ms..250ms}]'
ends_with 1 run storm.yaml --runs 2 --json
holds "j ->> '\$.scenarios[0].failed_goals[0].cause' LIKE '%faults.1%'"
# The failed goal comes before the remark that its outage lasted to the end.
ends_with 1 run tests --set cluster.nodes=1 --junit r.xml
[[ $(grep -m1 '<failure' r.xml) == *failover_time.max* ]] || fail 'the goal is not the first failure'
# An objective that lacks runs because another goal has failed is no second failure.
ends_with 1 run tests --runs auto --set 'objectives=[failover_time.p99 < 5m]' --junit r.xml && inside r.xml says 'failures="1"'

# ---- A green test hides nothing ----
write split.yaml 'algorithm: bully' 'cluster: {nodes: 3}' 'duration: 3s' 'faults: [{at: 1s..1500ms, for: 1s, isolate: leader}]' 'expect: [storms == 0]'
for command in 'run --runs 3' 'sweep --runs 3' run; do
    # shellcheck disable=SC2086
    ends_with 0 $command split.yaml --quiet --junit r.xml && matches 'add `split_brain == 0`|split brain.*no goal covers'
    inside r.xml matches '<system-out>.*split brain'
done
ends_with 0 run split.yaml --runs 3 --quiet --set 'expect=[split_brain < 5]' && omits .
ends_with 0 run split.yaml --runs 3 --quiet --set 'expect=[stale_writes < 1000]' --set 'workload={interval: 100ms}' && matches 'add `split_brain == 0`|split brain.*no goal covers'
sed 's/^    .view = view,/& .has_fixed_phase = true,/' "$root/algorithms/textbook/lease.c" >fixed.c
${CC:-cc} -std=c23 -shared -fPIC -I"$root" -I"$(dirname "$conclave")/generated/headers" fixed.c -o fixed.so
write fixed.yaml 'algorithm: textbook_lease' 'cluster: {nodes: 3}' 'duration: 2m' 'faults: [{at: 60s, crash: leader}]' 'expect: [failover_time.max < 40s]'
ends_with 0 run fixed.yaml --plugin ./fixed.so --runs 2 --quiet && says 'at: 60s..75s'
ends_with 0 sweep fixed.yaml --plugin ./fixed.so --runs 2 --quiet && says 'at: 60s..75s'
ends_with 0 run fixed.yaml --plugin ./fixed.so --runs 2 --quiet --set faults.0.at=40s..70s --set duration=3m && omits .
