#!/usr/bin/env bash
# sweep_grows.sh CONCLAVE: `sweep --resume` adds seeds, and `sweep A B` compares files.
source "$(dirname "$0")/../../library"
cd "$work"

printf 'algorithm: raft\nduration: 3s\ncluster: {nodes: 3}\nnetwork: {loss: 5%%}\nfaults: [{at: 1s, crash: leader}]\n' >before.yaml
{ cat before.yaml; echo 'raft: {election_timeout: 300ms..600ms}'; } >after.yaml
rows() { sqlite3 "$1" "SELECT ${2:-variant, seed, trace_hash} FROM run WHERE ${3:-1} ORDER BY variant, seed"; }
causes() { sqlite3 "$1" 'SELECT variant, seed, number, cause FROM run JOIN election ON id = run_id ORDER BY 1, 2, 3'; }

# ---- More seeds give the result of one larger sweep, and stored runs keep their ids ----
sweep=(sweep before.yaml --vary 'algorithm=raft,bully,lease' --set 'expect=[split_votes == 0]' --db s.db)
ends_with 0,1 "${sweep[@]}" --runs 9 --causes && cp out whole.out && mv s.db whole.db
ends_with 0,1 "${sweep[@]}" --runs 3
rows s.db 'id, trace_hash' >first
refuses --resume "${sweep[@]}" --runs 6
ends_with 0,1 "${sweep[@]}" --runs 6 --resume
sqlite3 s.db 'DELETE FROM run WHERE id > 13' # as if it was interrupted
ends_with 0,1 compare s.db && says incomplete
for _ in adds repeats; do
    ends_with 0,1 "${sweep[@]}" --runs 9 --resume --causes
    cmp out whole.out || fail "another result than that of one sweep" out whole.out
done
cmp <(rows s.db) <(rows whole.db) && cmp <(causes s.db) <(causes whole.db) || fail "other runs"
rows s.db 'id, trace_hash' 'seed <= 3' | cmp - first || fail "stored runs have other ids"
ends_with 0,1 compare whole.db && cp out whole.out
ends_with 0,1 compare s.db && { cmp out whole.out || fail "another comparison" out whole.out; }
ends_with 0 merge merged.db s.db

# ---- A refusal offers only remedies that work ----
for other in --runs=5 --seeds=2..9 --set=network.loss=1%; do
    ends_with 2 "${sweep[@]}" "$other" && omits --resume
    ends_with 2 "${sweep[@]}" "$other" --resume && says --replace && omits 'delete its row'
done
ends_with 0,1 "${sweep[@]}" --seeds 5..6 --replace
refuses 'lacks runs before seed 5' "${sweep[@]}" --runs 6 --resume

refuses '--seeds 5..8 --resume' "${sweep[@]}" --seeds 7..8 --resume
ends_with 0,1 "${sweep[@]}" --seeds 5..8 --resume
{ cat before.yaml; echo 'variants: [{name: p}, {name: q, set: {duration: 2s}}]'; } >pq.yaml
ends_with 0 sweep pq.yaml --runs 3
ends_with 0 sweep pq.yaml --runs 5 --resume
refuses '--runs 7 --resume' sweep pq.yaml --seeds 6..7 --resume
ends_with 0 sweep pq.yaml --runs 5 --replace --variant p
refuses 'kept it from an earlier sweep' sweep pq.yaml --runs 7 --resume
ends_with 0 sweep pq.yaml --runs 7 --resume --variant p

# ---- The largest number of runs counts for all files, the default included ----
{ cat before.yaml; echo 'runs: 5'; } >five.yaml
ends_with 0 sweep before.yaml five.yaml --db most.db && says 'differ in `runs`'
[ "$(rows most.db | wc -l)" = 200 ] || fail "a file has fewer runs than alone"
ends_with 0 sweep five.yaml && omits 'differ in `runs`'
[ "$(rows five.db | wc -l)" = 5 ] || fail "the default overrides the file"

# ---- Each file has the runs that it has alone, in any order ----
ends_with 0 sweep before.yaml after.yaml --runs 2
ends_with 0 sweep before.yaml after.yaml --runs 4 --resume
ends_with 0 sweep after.yaml before.yaml --runs 4
cmp <(rows before.db) <(rows after.db) || fail "the order of the files matters"
for name in before after; do
    ends_with 0 sweep $name.yaml --runs 4 --db $name-alone.db
    cmp <(rows before.db trace_hash "variant = '$name'") <(rows $name-alone.db trace_hash) || fail "$name has other runs"
done
ends_with 0 replay before.db 8
ends_with 0 run before.db 8
ends_with 0 compare before.db && matches '^  after  '
if installed gnuplot; then ends_with 0 plot before.db -o p.svg; fi
ends_with 0 sweep after.yaml before.yaml --runs 1 --db before.db --replace
for shard in 0 1; do ends_with 0 sweep before.yaml after.yaml --runs 4 --shard $shard/2; done
ends_with 0 merge shards.db before.shard{0,1}.db
cmp <(rows shards.db) <(rows after.db) || fail "shards give other runs"
echo '# edited' >>after.yaml
refuses 'line 7 is missing there, and `# edited` in your file' sweep before.yaml after.yaml --db after.db
says '8 runs of `after.yaml` and `before.yaml`'
ends_with 0 sweep before.yaml after.yaml --runs 4 --shard 1/2 --db edited.db
ends_with 2 merge mixed.db before.shard0.db edited.db
refuses twice sweep before.yaml before.yaml
mkdir new && cp after.yaml new/before.yaml
ends_with 0 sweep before.yaml new/before.yaml --runs 1 --db stems.db
[ "$(rows stems.db variant | paste -sd ' ')" = 'before.yaml new/before.yaml' ] || fail "equal stems give equal names"
for file in before.yaml after.yaml; do echo 'scenario: one title' >>$file; done
ends_with 0 sweep before.yaml after.yaml --runs 1 --db titles.db && matches '^  after  '

# ---- A file's own key can hide the difference of its bases ----
ends_with 0 sweep after.yaml --vary extends=before.yaml,new/before.yaml --runs 1 --db hidden.db && says '`raft.election_timeout`'
ends_with 0 sweep before.yaml --vary extends=after.yaml,new/before.yaml --runs 1 --db shown.db && omits overrides
