#!/usr/bin/env bash
# sweep_replace.sh CONCLAVE: `sweep --replace` loses nothing by surprise.
source "$(dirname "$0")/../../library"
cd "$work"

cat >s.yaml <<'YAML'
# prod
scenario: ours
duration: 1s
cluster: {nodes: 3}
algorithm: raft
variants: [{name: a}, {name: 'a, five', set: {cluster.nodes: 5}}, {name: b, set: {raft.pre_vote: true}}]
YAML
sed 's/prod/stage/' s.yaml >stage.yaml
sql() { sqlite3 -bail -cmd '.timeout 20000' "$@"; }
gives() { [ "$(sql "$1" "$2" | paste -sd ' ')" = "$3" ] || fail "$2 gives $(sql "$1" "$2" | paste -sd ' '), not $3"; }
ids() { gives "$1" 'SELECT variant, min(id), max(id) FROM run GROUP BY 1' "$2"; }
content() { sql "$1" 'SELECT variant, seed, trace_hash, settings, name, value FROM run JOIN origin ON id = origin.run_id JOIN metric ON id = metric.run_id ORDER BY 1, 2, 5'; }
start() { rm -f x.db* && cp old.db x.db; }
is_unchanged() { sql x.db .dump | cmp - old.sql || fail "the database has changed"; }
ends_with 0 sweep s.yaml --seeds 1..4 --db old.db
sql old.db 'CREATE TABLE note (run_id REFERENCES run ON DELETE CASCADE); INSERT INTO note VALUES (1), (12)'
sql old.db .dump >old.sql

# ---- A refusal names what would go ----
start
refuses 'another text: line 1 is `# prod` there, and `# stage` in your file' sweep stage.yaml --db x.db
says '--replace would delete 12 runs of `ours` (seeds 1..4; variants `a`, `a, five`, `b`; version '
refuses '--replace would delete 4 runs of `ours` (seeds 1..4; variant `b`;' sweep s.yaml --variant b --db x.db
refuses 'Without --variant, --replace would delete 12 runs' sweep stage.yaml --variant b --db x.db
refuses 'the other variants cannot stay' sweep stage.yaml --variant b --db x.db --replace
refuses 'another scenario, `ours`' sweep s.yaml --set scenario=theirs --db x.db --replace
ends_with 2 sweep s.yaml --set cluster.nodes=none --db x.db --replace
is_unchanged
sql x.db "UPDATE run SET version = '0.0.1' WHERE id = 12"
refuses 'because they are runs of version 0.0.1+' sweep s.yaml --variant a --db x.db --replace
ends_with 0 sweep s.yaml --variant b --seed 1 --db x.db --replace

# ---- The new runs are those of a new database, with new numbers ----
start
ends_with 0 sweep stage.yaml --seeds 3..4 --db new.db --replace --json
is replaced_runs 0
verdict=$(json verdict)
ends_with 0 sweep stage.yaml --seeds 3..4 --db x.db --replace --json --quiet
says 'replaced 12 runs of `ours`'
is replaced_runs 12 && is database x.db && is verdict "$verdict"
ids x.db 'a|13|14 a, five|15|16 b|17|18'
cmp <(content x.db) <(content new.db)
gives x.db 'SELECT count(*) FROM note; SELECT count(*) FROM metric WHERE run_id <= 12' '2 0'
[ ! -e x.db.new-runs ] || fail "the file of the new runs is left"
ends_with 0 replay x.db 18
sql x.db 'DELETE FROM run'
ends_with 0 sweep s.yaml --seed 1 --db x.db --replace
ids x.db 'a|19|19 a, five|20|20 b|21|21'
cp "$root/tests/data/databases/0.1.0/sweep.db" x.db
ends_with 0 sweep s.yaml --set "scenario='$(sql x.db 'SELECT scenario FROM run LIMIT 1')'" --seed 1 --db x.db --replace
gives x.db 'SELECT count(*), min(id) > 1 FROM run' '3|1'

# ---- With --variant, the other variants stay ----
start
ends_with 0 sweep s.yaml --variant a --vary network.loss=0%,1% --seed 1 --db x.db --replace
says 'replaced 4 runs' 'kept 8 runs of other variants'
inside out omits five
ends_with 0 sweep s.yaml --variant a --seeds 1..2 --db x.db --replace
ids x.db 'a|15|16 a, five|5|8 b|9|12'
refuses 'run 5 (a, five, seed 1) does not belong' sweep s.yaml --seeds 1..2 --db x.db --resume
ends_with 0 sweep s.yaml --variant a --seeds 1..4 --db x.db --resume --json
is runs 4
cmp <(content x.db) <(content old.db)
ends_with 0 merge copy.db x.db
omits conclave_
ids copy.db 'a|15|18 a, five|5|8 b|9|12'

# A plot keeps its order, too.
drawn() { "$conclave" plot "$1" --kind downtime --terminal --csv drawn.csv >/dev/null 2>&1 && cut -d'"' -f2 drawn.csv | uniq; }
sed '$a faults: [{at: 500ms, crash: leader}]' s.yaml >crash.yaml
ends_with 0 sweep crash.yaml --runs 2 --db crash.db
drawn crash.db >first-plot
ends_with 0 sweep crash.yaml --runs 2 --db crash.db --replace --variant a
drawn crash.db | cmp - first-plot || fail "the replaced variant moves in a plot"

# The variants of several files keep their names and places, also after a second replacement.
for name in raft bully lease; do echo "{duration: 1s, cluster: {nodes: 3}, algorithm: $name}" >$name.yaml; done
files=(sweep raft.yaml bully.yaml lease.yaml --runs 2 --db files.db)
names() { "$conclave" compare "${1:-files.db}" --metric elections --json | grep -o '"variant": "[^"]*"' | uniq; }
ends_with 0 "${files[@]}"
names >first-names
for name in raft bully; do
    ends_with 0 "${files[@]}" --replace --variant $name
    names | cmp - first-names || fail "replacing $name renames or moves the variants"
done
ends_with 0 merge moved.db files.db
names moved.db | cmp - first-names || fail "a copy moves the variants"
ends_with 0 "${files[@]}" --replace --variant bully --vary network.latency=1ms,2ms
[ "$(names | cut -d'"' -f4 | cut -d, -f1 | head -4 | xargs)" = 'raft bully bully lease' ] || fail "the values of --vary do not take the place of their variant"
ends_with 0 sweep lease.yaml bully.yaml raft.yaml --runs 2 --db files.db --replace
[ "$(names | head -1)" = '"variant": "lease"' ] || fail "a whole replacement keeps the old order"
# A run of another scenario is no part of that sweep.
ends_with 0 run s.yaml --variant b --db files.db
ends_with 0,1 compare files.db --metric elections --json
says '"ours, b"'

# ---- A sweep that ends early deletes nothing, and others see the old runs meanwhile ----
for signal in TERM KILL; do
    start
    "$conclave" sweep s.yaml --variant a --seeds 1..1000000 --jobs 1 --db x.db --replace 2>log &
    until [ -s x.db.new-runs ] && [ "$(sql x.db.new-runs 'SELECT count(*) > 0 FROM run' 2>err)" = 1 ]; do sleep 0.02; done
    kill -STOP $!
    is_unchanged
    refuses 'another Conclave command is writing' run s.yaml --db x.db
    kill -$signal $!
    kill -CONT $! 2>err || true
    wait $! 2>err && fail "the sweep has ended by itself"
    [ $signal = KILL ] || inside log says 'x.db is unchanged; the new runs wait in x.db.new-runs for --resume'
    is_unchanged
done
refuses 'still holds its old runs' merge early.db x.db
refuses 'is from an unfinished `sweep --replace`' sweep s.yaml --variant b --db x.db --replace --resume
refuses 'is from an unfinished `sweep --replace`' sweep s.yaml --seeds 1..1000000 --db x.db --resume
sql x.db.new-runs 'DELETE FROM run WHERE id > 1'
cp x.db.new-runs waiting
for words in '--replace --resume' --resume --replace; do
    start
    cp waiting x.db.new-runs
    read -r -a more <<<"$words"
    ends_with 0 sweep s.yaml --variant a --seeds 1..4 --db x.db "${more[@]}"
    if [ "$words" = --replace ]; then matches '^4 runs in'; else matches '^3 runs in'; fi
    ids x.db 'a|13|16 a, five|5|8 b|9|12'
    cmp <(content x.db) <(content old.db)
done

# A job that starts again may always say --replace --resume.
ends_with 0 sweep s.yaml --variant a --seeds 1..4 --db x.db --replace --resume
matches '^0 runs in'
ends_with 0 sweep s.yaml --seeds 1..4 --db x.db --replace --resume --json
is runs 12 && is replaced_runs 12

start
ends_with 1 sweep s.yaml --set 'raft.quorum=1' --set 'faults=[{at: 500ms, isolate: leader}]' --set raft.election_timeout=150ms \
    --set 'cluster.nodes=3' --seeds 1..50 --fail-fast --db x.db --replace
says 'nothing was replaced'
is_unchanged

# The disk has room for the new runs, but not for both. Then the last step fails, and --resume repeats only that.
start
sql x.db 'CREATE TABLE ballast AS SELECT zeroblob(1000000)'
sql x.db .dump >old.sql
(trap '' XFSZ && ulimit -f $(($(stat -c %s x.db) / 1024)) && ends_with 3 sweep s.yaml --seeds 1..20 --db x.db --replace)
says 'x.db is unchanged'
is_unchanged
ends_with 0 sweep s.yaml --seeds 1..20 --db x.db --replace --resume
matches '^0 runs in'
ids x.db 'a|13|32 a, five|33|52 b|53|72'

# A file that only has the name of ours stays.
echo 'my own notes about the new runs' >x.db.new-runs
ends_with 2 sweep s.yaml --db x.db --replace
[ -s x.db.new-runs ] || fail "the user's file is gone"

# ---- Shards get the numbers of an undivided sweep ----
shard() { ends_with 0 sweep s.yaml --shard "$1/2" --db "part$1.db" "${@:2}"; }
merged() { rm -f all.db && ends_with "$1" merge all.db "${@:2}"; }
for i in 0 1; do
    shard $i --seeds 1..3
    shard $i --seeds 1..4 --replace
done
merged 0 part0.db part1.db
omits warning
ids all.db 'a|10|13 a, five|14|17 b|18|21'
merged 1 part0.db
says '6 of 12 runs of the sweep are missing' 'shard 1/2: 6 runs, from seed 2 of variant 1'
for i in 0 1; do shard $i --seeds 1..4 --variant b --replace; done
merged 0 part0.db part1.db
cmp <(content all.db) <(content old.db)
shard 0 --seeds 1..4 --variant a --replace
merged 2 part0.db part1.db
says 'part1.db: has missed'
rm part1.db
for i in 0 1; do shard $i --seeds 1..4 --replace; done
merged 0 part0.db part1.db
says 'warning: part1.db has missed'
cmp <(content all.db) <(content old.db)
