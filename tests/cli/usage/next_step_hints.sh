#!/usr/bin/env bash
# next_step_hints.sh CONCLAVE: what helps after a first try: a `hunt` without a match, and a `run` of a scenario with
# variants.
source "$(dirname "$0")/../../library"
cd "$work"

cat >s.yaml <<'YAML'
scenario: ours
duration: 4s
cluster: {nodes: 3}
algorithm: raft
faults: [{at: 1s, crash: leader}]
YAML

# The seed with the longest, or the shortest, outage.
seed_of() { sqlite3 all.db "SELECT seed FROM run JOIN metric ON id = run_id WHERE name = 'downtime.max' ORDER BY value $1 LIMIT 1"; }
"$conclave" sweep s.yaml --seeds 1..30 --db all.db --quiet
"$conclave" hunt s.yaml --seeds 1..30 --for 'downtime.max > 1h' >out && fail "hunt has found an outage of an hour"
grep -q "closest value .* ms, with seed $(seed_of DESC)\.$" out || fail "$(cat out)"
"$conclave" hunt s.yaml --seeds 1..30 --for 'downtime.max < 1ms' --quiet 2>out && fail "hunt has found no outage"
grep -q "closest value .* with seed $(seed_of ASC)$" out || fail "$(cat out)"
"$conclave" hunt s.yaml --seeds 1..30 --for 'downtime.max > 1ms' --limit 1 >out
grep -q -- --strongest out || fail "$(cat out)"
"$conclave" hunt s.yaml --seeds 1..30 --for 'downtime.max > 1ms' --limit 1 --strongest --json >out
is 'matches[0].seed' "$(seed_of DESC)"

echo 'variants: [{name: a}, {name: b, set: {algorithm: bully}}]' >>s.yaml
"$conclave" run s.yaml >out
grep -q 'only the base ran' out || fail "$(cat out)"
"$conclave" run s.yaml --variant a >out
! grep -q 'only the base ran' out || fail "$(cat out)"
