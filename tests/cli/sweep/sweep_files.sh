#!/usr/bin/env bash
# sweep_files.sh CONCLAVE: a sweep of several files is a sweep like any other.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"

write() { printf '%s\n' 'algorithm: raft' 'duration: 1s' 'cluster: {nodes: 3}' "${@:2}" >"$1"; }
rows() { sqlite3 "$1" "SELECT ${2:-variant, seed, trace_hash} FROM run WHERE ${3:-1} ORDER BY variant, seed"; }
same_runs() { cmp <(rows "$1") <(rows "$2") || fail "$1 and $2 have other runs"; }
has_variants() { [ "$(rows "$1" 'DISTINCT variant' | paste -sd '|')" = "$2" ] || fail "$1 lacks exactly $2"; }

# ---- Shards merge, even if two files of samples have one name ----
mkdir before after
for folder in before after; do write $folder/site.yaml 'network: {latency: empirical(lat.csv)}'; done
printf '1ms\n2ms\n' >before/lat.csv
printf '5ms\n9ms\n' >after/lat.csv
sites=(sweep before/site.yaml after/site.yaml --runs 4)
ends_with 0 "${sites[@]}" --db whole.db
for shard in 0 1; do ends_with 0 "${sites[@]}" --shard $shard/2 --db part$shard.db; done
ends_with 0 merge all.db part0.db part1.db
same_runs all.db whole.db
for run in 1 8; do ends_with 0 replay all.db $run; done
echo 7ms >>after/lat.csv
ends_with 0 "${sites[@]}" --shard 1/2 --db changed.db
refuses '`lat.csv` changed' merge mixed.db part0.db changed.db

# With one variant in each shard, only the other variant shows a change.
for shard in 0 1; do
    ends_with 0 sweep after/site.yaml --vary cluster.nodes=3,5 --runs 1 --shard $shard/2 --db lone$shard.db
    echo 8ms >>after/lat.csv
done
refuses '`lat.csv` changed' merge mixed.db lone0.db lone1.db

# ---- An interrupted extension can end with fewer seeds ----
write a.yaml
write b.yaml 'network: {loss: 3%}'
both=(sweep a.yaml b.yaml)
# stops_after RUNS: a.db has 3 seeds, and so many runs of an extension to 20.
stops_after() {
    cp extended.db a.db
    sqlite3 a.db "DELETE FROM run WHERE id > 6 + $1"
}
# ends_at SEEDS DB: --resume gives the result of one sweep with these seeds.
ends_at() {
    ends_with 0 "${both[@]}" --runs "$1" --db "$2" --resume --causes
    ends_with 0 compare "$2"
    rm -f once.db copy.db
    ends_with 0 "${both[@]}" --runs "$1" --db once.db
    same_runs "$2" once.db
    ends_with 0 merge copy.db "$2"
}
ends_with 0 "${both[@]}" --runs 3 --db extended.db
ends_with 0 "${both[@]}" --runs 20 --db extended.db --resume
stops_after 2
ends_with 0,1 compare a.db && says 'lacks 32 of 40 planned runs'
ends_with 0,1,2,3 merge unfinished.db a.db && says '32 of 40 runs'
refuses 'at least --runs 5' "${both[@]}" --runs 4 --resume
refuses 'at least --runs 5' "${both[@]}" --runs 2 --resume
ends_at 5 a.db
ends_at 8 a.db
ends_at 7 unfinished.db
stops_after 0
ends_at 3 a.db
ends_at 4 a.db
stops_after 18 # the first variant has all seeds
refuses 'at least --runs 20' "${both[@]}" --runs 10 --resume
ends_at 20 a.db

# ---- --variant selects a file ----
rm a.db
ends_with 0 "${both[@]}" --runs 3
rows a.db 'id, trace_hash' "variant = 'a'" >kept
write b.yaml 'network: {loss: 9%}'
refuses 'in your file b.yaml' "${both[@]}" --runs 3 --resume
refuses 'cannot stay' "${both[@]}" --runs 3 --variant a --replace
says 'in your file b.yaml'
refuses '--replace would delete 3 runs' "${both[@]}" --runs 3 --variant b
ends_with 0 "${both[@]}" --runs 3 --variant b --replace
rows a.db 'id, trace_hash' "variant = 'a'" | cmp - kept || fail "the other file's runs have changed"
ends_with 0 "${both[@]}" --runs 3 --db edited.db
same_runs a.db edited.db
ends_with 0 compare a.db
ends_with 0 "${both[@]}" --runs 5 --variant b --resume
refuses 'did you mean `b`' "${both[@]}" --variant b.yaml
refuses 'such as `a`' "${both[@]}" --variant nothing

# A file that is left out does not choose the number of runs.
write two.yaml 'runs: 2'
ends_with 0 sweep a.yaml two.yaml --variant two --db two.db
[ "$(rows two.db | wc -l)" = 2 ] || fail "not the file's own runs"

# Nor must it have the algorithm whose options change, or faults to divide. Its runs stay.
write raft.yaml 'faults: [{at: 500ms, crash: leader}]'
printf '%s\n' 'algorithm: bully' 'duration: 1s' 'cluster: {nodes: 3}' >bully.yaml
mixed=(sweep raft.yaml bully.yaml --runs 2)
ends_with 0 "${mixed[@]}"
for change in --set=raft.pre_vote=true --vary=raft.pre_vote=true,false --each-fault; do
    ends_with 0 "${mixed[@]}" --variant raft --replace "$change"
    [ "$(rows raft.db seed "variant = 'bully'" | wc -l)" = 2 ] || fail "$change has cost the other file's runs"
done
refuses 'options of `raft`' "${mixed[@]}" --variant bully --replace --set raft.pre_vote=true
# It still gets the other changes, which can give it another title.
ends_with 0 "${mixed[@]}" --set scenario=Both --db titled.db
ends_with 0 "${mixed[@]}" --set scenario=Both --db titled.db --variant raft --replace

# Files can have variants of their own.
write c.yaml 'variants: [{name: x}, {name: y, set: {duration: 2s}}]'
write d.yaml 'variants: [{name: x}, {name: z, set: {duration: 2s}}]'
selects() {
    rm -f some.db
    ends_with 0 sweep c.yaml d.yaml --runs 1 --db some.db "${@:2}"
    has_variants some.db "$1"
}
selects 'c, x|d, x' --variant x
selects 'd, x|d, z' --variant d
selects 'c, y|d, x|d, z' --variant d --variant 'c, y'
refuses 'did you mean `d, z`' sweep c.yaml d.yaml --variant z
selects 'c, x|c, y|d, x|d, z'
ends_with 0 sweep c.yaml d.yaml --runs 1 --db some.db --variant 'd, z' --vary cluster.nodes=5 --replace
has_variants some.db 'c, x|c, y|d, x|d, z, cluster.nodes=5'
write d.yaml 'variants: [{name: w}]'
ends_with 0 sweep c.yaml d.yaml --runs 1 --db some.db --variant d --replace
has_variants some.db 'c, x|c, y|d, w'

# ---- A merge that is killed, or that reaches the limit of a file's size ----
ends_with 0 "${both[@]}" --runs 1500 --db large.db --quiet
for _ in {1..20}; do # a merge can end before the signal
    rm -f killed.db killed.db.*part
    "$conclave" merge killed.db large.db >/dev/null &
    while [ ! -s killed.db.part ] && [ ! -e killed.db ]; do :; done
    { kill -KILL $! && wait $!; } 2>/dev/null || true
    [ -e killed.db ] || break
done
[ -s killed.db.part ] || fail "no merge was killed"
cp a.db killed.db.1.part
ends_with 0 merge killed.db large.db
[ "$(echo killed.db*)" = 'killed.db killed.db.1.part' ] || fail "not only the unfinished file is gone"
ends_with 0 compare killed.db

for blocks in 20 400; do
    (
        ulimit -f $blocks
        ends_with 3 merge limited.db large.db && says 'File too large'
        ends_with 3 "${both[@]}" --runs 1500 --db limited$blocks.db && says 'File too large'
    )
done
