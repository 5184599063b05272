#!/usr/bin/env bash
# advice_status.sh CONCLAVE: `tune`, `survive` and `review` give status 0 only if every goal was tested and held.
source "$(dirname "$0")/../../library"
cd "$work"
write() { printf '%s\n' "${@:2}" >"$1"; }

# ---- `tune` judges the settings that it recommends, wherever a goal is written ----
write crash.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 8s' 'faults: [{at: 3s..4s, crash: leader}]'
ends_with 0 tune crash.yaml
ends_with 1 tune crash.yaml --require 'failover_time.max < 1ms' --json && is found 0
ends_with 1 tune crash.yaml --set 'expect=[failover_time.max < 1ms]' --json && is found 0
write pause.yaml 'extends: crash.yaml' 'faults: [{at: 3s..4s, for: 200ms, pause: leader}]' 'expect: [false_failovers == 0]'
ends_with 0 tune pause.yaml --json && is ruling choose
ends_with 0 tune pause.yaml --set 'expect=[sometimes: elections > 0, false_failovers == 0]' --json && is ruling choose
ends_with 1 tune pause.yaml --set 'expect=[elections >= 0]' --json && is ruling cannot_tell
ends_with 1 tune crash.yaml --set 'expect=[messages_per_second < 1000, lost_writes == 0]' --json && is ruling cannot_tell

# ---- `review` judges the present settings. Safety must hold in every failure, and other limits with the file's faults ----
ends_with 1 review pause.yaml --quiet
ends_with 0 review crash.yaml --set 'expect=[elections == 1, downtime.max < 3s, split_brain == 0]'
write bully.yaml 'algorithm: bully' 'cluster: {nodes: 3}' 'duration: 20s'
for command in survive review; do
    ends_with 0 $command bully.yaml
    ends_with 1 $command bully.yaml --set 'expect=[split_brain == 0]'
done
ends_with 1 review bully.yaml --set 'expect=[split_brain == 0]' --set 'faults=[{at: 10s, crash: leader}]'

# ---- `survive` has only its own failures. An expectation that demands a problem is no goal ----
ends_with 1 survive crash.yaml --set 'expect=[failover_time.max < 1ms]'
ends_with 1 survive crash.yaml --set 'objectives=[failover_time.p50 < 1ms]'
ends_with 0 survive crash.yaml --set 'expect=[elections > 0, split_brain == 0]'

# ---- A cluster that never works tests no goal, but is a valid experiment ----
ends_with 0 survive crash.yaml --set network.loss=100%
ends_with 1 survive crash.yaml --set network.loss=100% --set 'expect=[split_brain == 0]'

# ---- As with `run`, a goal is not tested if a fault misses or the cluster stays down ----
write missed.yaml 'extends: crash.yaml' 'duration: 3s' 'faults: [{at: 1s, crash: n1}, {at: 2s, crash: n1}]'
ends_with 0 tune missed.yaml
for command in tune review; do ends_with 1 $command missed.yaml --require 'split_brain == 0' && says 'had no target'; done
write down.yaml 'extends: missed.yaml' 'faults: [{at: 1s, crash: all}]' 'expect: [split_brain == 0]'
ends_with 1 tune down.yaml
ends_with 0 tune down.yaml --set 'expect=[split_brain == 0, stays_down == 1]'

# ---- The file's `runs` decide, also if the search has too few to see the failure ----
write rare.yaml 'algorithm: raft' 'raft: {pre_vote: true, check_quorum: true}' 'failure_timeout: 1s' 'cluster: {nodes: 3}' 'duration: 12s' \
    'faults: [{at: 10s, for: "exponential(170ms)", pause: leader}]' 'runs: 3000' 'expect: [false_failovers == 0]'
ends_with 1 run rare.yaml
ends_with 1 tune rare.yaml --json && is ruling cannot_tell && is found 0 && is 'goals[0].met' 0 && is 'goals[0].runs' 3000
ends_with 0 tune rare.yaml --set runs=30 --json && is ruling keep && is 'goals[0].met' 1
ends_with 1 review rare.yaml --json -o rare.md && is 'verdicts[0].verdict' cannot_tell && is 'verdicts[0].ruling' cannot_tell
! grep -w Keep rare.md || fail "the report keeps settings that fail"

# ---- A file without faults leaves a goal on the failover to the trials; a file with faults must test it ----
write calm.yaml 'extends: crash.yaml' 'faults: []' 'expect: [failover_time.max < 5s]'
ends_with 0 tune calm.yaml
ends_with 1 tune calm.yaml --set 'faults=[{at: 3s, for: 1s, pause: follower}]' --set raft.pre_vote=true

# ---- No "Keep" beside a failure that only the survey finds, or beside a repair ----
ends_with 1 review crash.yaml --set raft.pre_vote=true --set raft.check_quorum=true --require 'write_outage.max < 5s' --json
is 'verdicts[0].ruling' cannot_tell
ends_with 0 tune crash.yaml --set 'faults=[{at: 1s, crash: n3}]' --json
holds "j ->> 'answer' LIKE '%Repair:%' AND j ->> 'answer' NOT LIKE '%Keep%'"

# ---- `shrink` writes no test that its fix leaves untested ----
write stalls.yaml 'extends: crash.yaml' 'duration: 3s' 'faults: [{at: 1s, for: 250ms, pause: leader}, {at: 1s, when: any campaigns, for: 10ms, pause: it}]'
shrinks=(--for 'false_failovers > 0' --as-test --twin raft.election_timeout=600ms..900ms -o shrunk.yaml)
ends_with 1 shrink stalls.yaml "${shrinks[@]}"
ends_with 0 shrink stalls.yaml "${shrinks[@]}" --set 'faults=[{at: 1s, for: 250ms, pause: leader}]'
ends_with 0 run shrunk.yaml --set raft.election_timeout=600ms..900ms

# ---- --strict fails a warning about the file ----
for command in tune survive review 'fuzz --runs 20'; do
    read -ra words <<<"$command"
    ends_with 0 "${words[@]}" crash.yaml --strict --quiet
    ends_with 1 "${words[@]}" crash.yaml --strict --quiet --set raft.heartbeat_interval=160ms && says warning
done
