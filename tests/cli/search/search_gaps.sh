#!/usr/bin/env bash
# search_gaps.sh CONCLAVE: `hunt` and `threshold` count runs apart that did not test the scenario.
source "$(dirname "$0")/../../library"
cd "$work"

cat >s.yaml <<'YAML'
duration: 30s
cluster: {nodes: 3}
algorithm: raft
raft: {election_timeout: 1s..2s, heartbeat_interval: 200ms}
faults: [{at: 5s, wait_for_leader: false, crash: leader}]
YAML

goal=(--set 'expect=[messages > 0]')
hunt=(hunt s.yaml --seeds 1..4 --vary 'raft.election_timeout=1s..2s,6s..9s' --for 'elections < 2')
ends_with 0 "${hunt[@]}"
head -1 out | grep -q '^The crash at 5 s had no target in 4 of 8 runs' || fail "the miss does not come first"
says 'tested the whole scenario: 4 of 4; among the others: 4 of 4' '(not fully tested)'
ends_with 0 "${hunt[@]}" "${goal[@]}" --json # a search does not judge the goals
is matched 8 && is matched_tested 4 && is untested.missed 4
ends_with 0 hunt s.yaml --seeds 1..4 --for 'downtime.max > 1ms' "${goal[@]}"
matches '^ +[0-9]+ +[0-9.]+ m?s$'
ends_with 1 hunt s.yaml --seeds 1..4 --for 'downtime.max > 1ms' --max-events 20 --quiet
says 'ended early in 4 of 4 runs'

threshold() { ends_with "$1" threshold s.yaml --seeds 1..12 --vary "raft.election_timeout=$2" --for "${@:3}"; }
threshold 1 2500ms..10s 'downtime.max > 2s'
says 'found no threshold' 'had no target'
threshold 1 1s..10s 'elections == 0'
says 'found no threshold'
threshold 1 300ms..2s 'downtime.max > 1h' --max-events 20
says 'cannot tell' 'ended early'
# The misses at one end hide no threshold.
threshold 0 300ms..10s 'downtime.max > 2s' --json
[[ $(json low) =~ ^1[0-9]{3}ms$|^1\.[0-9]+s$ ]] || fail "the threshold is not between 1 s and 2 s"
threshold 0 300ms..10s 'downtime.max > 2s' "${goal[@]}"
threshold 0 300ms..2s 'downtime.max > 1s' "${goal[@]}"
threshold 0 1s..10s 'missed_faults > 0'
# A fault that misses everywhere changes nothing, and does not hide the misses of another one.
always='faults=[{at: 1ms, wait_for_leader: false, pause: leader, for: 1s}, {at: 5s, crash: leader}]'
threshold 0 300ms..2s 'downtime.max > 1s' --set "$always"
says 'had no target'
threshold 1 2500ms..10s 'downtime.max > 2s' --set "$always"

short=(s.yaml --set duration=4s --set 'raft={election_timeout: 150ms..300ms, heartbeat_interval: 50ms}' --set faults.0.at=2s)
# Each crash costs more than 100 ms, also one after which the run ends sooner.
ends_with 1 threshold "${short[@]}" --runs 8 --vary faults.0.at=2s..3990ms --for 'downtime.max > 100ms'
# Each crash causes an election, also one that --max-events prevents.
ends_with 1 threshold "${short[@]}" --runs 8 --vary raft.heartbeat_interval=10ms..50ms --for 'elections < 2' --max-events 700 \
    --set 'faults=[{every: 1s..1001ms, for: 500ms, crash: leader}]'
omits '100.00 %'
# The runs that a limit has ended are those that would match.
printf '%s\n' 'extends: s.yaml' 'draw: {cluster.nodes: [3, 9]}' >mixed.yaml
mixed=(hunt mixed.yaml "${short[@]:1}" --runs 20 --for 'messages > 600' --json)
ends_with 0 "${mixed[@]}"
ends_with 1 "${mixed[@]}" --max-events 500 && holds "j ->> '\$.tested' > 0 AND j ->> '\$.match_bound' = 1"
# Three seeds put no end of the range on one side of the level.
sure=(threshold "${short[@]}" --vary raft.election_timeout=100ms..500ms --for 'downtime.max > 300ms' --json)
ends_with 0 "${sure[@]}" --runs 3 && holds "j -> '\$.confident' = 'false'"
ends_with 0 "${sure[@]}" --runs 20 && holds "j -> '\$.confident' = 'true'"

# Without a match, `hunt` names the run that is closest to one, however the condition is written.
closest() { # condition, variant
    ends_with 1 hunt s.yaml --runs 1 --set 'faults=[{every: 10s, for: 5s, crash: leader}]' --vary duration=29s,59s,99s --for "$1" --json
    holds "j ->> '\$.nearest.variant' LIKE '%$2%'"
}
closest 'elections == 1' 29s
closest 'elections == 6' 59s
closest '20 < elections' 99s
closest 'not elections > 0' 29s
closest 'elections >= 0 and elections <= 1' 29s
closest 'elections > 1000 or elections < 2' 29s
closest 'not (elections < 20 or downtime.max > 1h)' 99s
closest 'storms > 0' 99s # no run has one, and this one has the most rounds
says '"value": 0'
ends_with 1 hunt s.yaml --runs 1 --set 'faults=[{at: 5s, crash: leader}]' --for '20 < elections' --json && is nearest.value 1
ends_with 1 hunt s.yaml --runs 2 --for 'stale_writes > 0' && says 'always 0 without a `workload`' '0 in every run'
# `value` is that of the first comparison, whichever one decides.
ends_with 1 hunt s.yaml --runs 1 --for 'storms > 5 or elections > 1000 or messages < 1' --json && is nearest.value 0
# For fewer storms, fewer rounds are closer.
ends_with 1 hunt s.yaml --runs 1 --set raft.election_timeout=150ms..300ms --set 'faults=[{every: 1s..2s, for: 0.6s..1s, isolate: leader}]' \
    --vary duration=59s,29s --for 'storms == 0' --json
holds "j ->> '\$.nearest.variant' LIKE '%29s%'"
