#!/usr/bin/env bash
# second_try.sh CONCLAVE: what helps after a first try: `sweep --replace`, a `hunt` without a match, and a `run` of a
# scenario with variants.
source "$(dirname "$0")/../library"
cd "$work"

cat >s.yaml <<'YAML'
scenario: ours
duration: 5s
cluster: {nodes: 3}
algorithm: raft
faults: [{at: 1s, crash: leader}]
YAML
"$conclave" sweep s.yaml --seeds 1..9 --set raft.pre_vote=true --db again.db --quiet
sqlite3 again.db 'CREATE TABLE notes (text); INSERT INTO notes VALUES (7)'
sed -i 's/5s/4s/' s.yaml
"$conclave" sweep s.yaml --seeds 3..5 --db again.db --quiet 2>err && fail "a second sweep needs --replace"
grep -q -- --replace err || fail "the message does not name --replace: $(cat err)"
"$conclave" sweep s.yaml --seeds 3..5 --db again.db --replace --quiet
"$conclave" sweep s.yaml --seeds 3..5 --db new.db --replace --quiet
[ "$(sqlite3 again.db 'SELECT text FROM notes; DROP TABLE notes')" = 7 ] || fail "the user's table is gone"
sqlite3 new.db .dump >new.sql
sqlite3 again.db .dump | cmp - new.sql

# A mistake deletes nothing.
for words in '--set scenario=theirs' --resume '--set cluster.nodes=none'; do
    read -r -a more <<<"$words"
    "$conclave" sweep s.yaml --db again.db --replace "${more[@]}" --quiet 2>err && fail "--replace $words passed"
    sqlite3 again.db .dump | cmp - new.sql
done

# The seed with the longest, or the shortest, outage.
seed_of() { sqlite3 all.db "SELECT seed FROM run JOIN metric ON id = run_id WHERE name = 'downtime.max' ORDER BY value $1 LIMIT 1"; }
"$conclave" sweep s.yaml --seeds 1..30 --db all.db --quiet
"$conclave" hunt s.yaml --seeds 1..30 --for 'downtime.max > 1h' >out && fail "hunt has found an outage of an hour"
grep -q "highest value .* ms, with seed $(seed_of DESC)\.$" out || fail "$(cat out)"
"$conclave" hunt s.yaml --seeds 1..30 --for 'downtime.max < 1ms' --quiet 2>out && fail "hunt has found no outage"
grep -q "lowest value .* with seed $(seed_of ASC)$" out || fail "$(cat out)"
"$conclave" hunt s.yaml --seeds 1..30 --for 'downtime.max > 1ms' --limit 1 >out
grep -q -- --strongest out || fail "$(cat out)"
"$conclave" hunt s.yaml --seeds 1..30 --for 'downtime.max > 1ms' --limit 1 --strongest >out
[ "$(awk '$1 == "seed" { print $2 }' out)" = "$(seed_of DESC)" ] || fail "$(cat out)"

echo 'variants: [{name: a}, {name: b, set: {algorithm: bully}}]' >>s.yaml
"$conclave" run s.yaml >out
grep -q 'none of the 2 variants' out || fail "$(cat out)"
"$conclave" run s.yaml --variant a >out
! grep -q variants out || fail "$(cat out)"
