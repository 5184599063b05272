#!/usr/bin/env bash
# each_fault.sh CONCLAVE: faults have names, and `sweep --each-fault` compares variants failure by failure, as a table and as a picture.
source "$(dirname "$0")/../../library"
export LC_ALL=C.UTF-8
unset COLUMNS
cd "$work"

cat >base.yaml <<'END'
algorithm: raft
failure_timeout: 1s
cluster: {nodes: 3}
duration: 20s
END
# with NAME LINE…: writes NAME.yaml, which has these entries of `faults`.
with() { { cat base.yaml && echo faults: && printf '  - %s\n' "${@:2}"; } >"$1.yaml"; }
variants_of() { sqlite3 "$1" 'SELECT variant FROM run GROUP BY variant ORDER BY min(id)' | paste -sd '|'; }
hash_of() { ends_with 0 run "$@" --json && json trace_hash; }

with three '{name: leader crashes, at: 4s..5s, for: 3s, crash: leader}' '{name: leader cut off, at: 9s, for: 5s, isolate: leader}' \
    '{name: n1 down, at: 15s, crash: n1}' '{at: 18s, restart: n1}'

# ---- Names ----
sed 's/name: [a-z0-9 ]*, //' three.yaml >unnamed.yaml
[ "$(hash_of three.yaml)" = "$(hash_of unnamed.yaml)" ] || fail "a name changes the trace hash"
ends_with 0 check three.yaml
says '"leader cut off"'
in_full 0 run three.yaml --db one.db
says 'fault "leader crashes"'
ends_with 0 plot one.db --kind lanes --terminal
says 'leader crashes' 'n1 down'
ends_with 0 timeline one.db 1 --from 0s --to 20s -o one.svg
inside one.svg says '>n1 down<'
ends_with 0,1 why three.yaml --election 2
says '"leader crashes"'
ends_with 0 run three.yaml --set faults.0.at=1ms --set faults.0.wait_for_leader=false
says 'The crash at 1 ms ("leader crashes") had no target'
ends_with 0,1 shrink three.yaml --set algorithm=bully --for 'split_brain > 0' -o small.yaml
inside small.yaml says '{name: leader cut off, at: '
refuses 'one line of text' check three.yaml --set 'faults.0.name="a\nb"'
refuses 'at most 60 bytes' check three.yaml --set "faults.0.name=$(printf 'x%.0s' {1..61})"
refuses 'a step has no `name`' check base.yaml --set 'steps=[{name: a, crash: n1}]'

# Without names, lanes tell two crashes apart by their entries, although they hit other nodes in each variant.
ends_with 0 sweep base.yaml --set 'faults=[{at: 4s, for: 2s, crash: leader}, {at: 12s, for: 2s, crash: follower}]' --vary algorithm=raft,bully --seed 2 --db two.db
ends_with 0 plot two.db --kind lanes --terminal
says 'crash follower'
omits '2 times'

# ---- The table ----
ends_with 0 sweep three.yaml --vary algorithm=raft,bully --each-fault --runs 8
matches '^  Split brain: +bully under "leader cut off"$' '^ +raft +bully$' '^  leader cut off .* [0-9.]+ m?s, split brain [0-9.]+ s$' 'quorum for raft; none for bully'
# n1 leads only in some runs. The cell has the mean of all runs.
read -r hurt mean < <(sqlite3 -separator ' ' three.db "SELECT sum(value > 0), avg(value) FROM run JOIN metric ON id = run_id
    WHERE variant = 'n1 down, algorithm=raft' AND name = 'downtime.total'")
((hurt > 0 && hurt < 8)) || fail "n1 leads in $hurt runs"
read -r value unit < <(sed -nE "s/^  n1 down +([0-9.]+) (m?s)[*]? .*/\1 \2/p" out) || fail "the cell has no value"
awk -v shown="$value" -v unit="$unit" -v mean="$mean" 'BEGIN { ratio = shown / (unit == "ms" ? 1000 : 1) / mean; exit ratio < 0.99 || ratio > 1.01 }' \
    || fail "the cell does not have the mean $mean"

# A cell is an ordinary variant: the restart stays with its crash, and a hand-written file gives the same run.
with alone '{at: 15s, crash: n1}' '{at: 18s, restart: n1}'
id=$(sqlite3 three.db "SELECT min(id) FROM run WHERE variant = 'n1 down, algorithm=raft'")
[ "$(hash_of three.db "$id")" = "$(hash_of alone.yaml --seed 1)" ] || fail "the failure does not run alone"

ends_with 0 compare three.db --format markdown
matches '^\| condition \| raft \| bully \|$' '^\| leader cut off \|.*split brain'
ends_with 0 compare three.db --metric leader_changes
matches '^Leader changes per run \([0-9]+ runs each\):$' '^  leader crashes +1'
ends_with 1 sweep three.yaml --vary algorithm=raft,vrrp --each-fault --runs 2 --db goals.db --metric failover_time.max \
    --set 'expect=[split_brain == 0]' --set 'faults.0.crash=[n1, n2]' --set faults.0.for=1h
matches '^  leader crashes +≥ ' 'still down at the end' 'fails split_brain == 0'
omits 'a fixed time'
ends_with 0 sweep base.yaml --vary algorithm=raft,bully --each-fault --runs 1 --db down.db \
    --set 'faults=[{at: 5s, crash: [n1, n2]}, {at: 5s, crash: n3}]'
matches '^  crash \[n1, n2\] +≥ 15 s, stays down +none'

# Runs that never had a leader have no downtime, and the cell says so. Wins do not hide split brain.
with late '{name: late quorum, at: 0s, for: 18700ms, crash: [n1, n2]}' '{name: no quorum, at: 0s, crash: [n1, n2]}' '{name: cut, at: 5s, isolate: leader}'
ends_with 0 sweep late.yaml --vary algorithm=raft,bully --each-fault --runs 10
matches '^  late quorum +none, no leader in [1-9] runs? ' '^  no quorum +no leader, stays down '
matches '^  Split brain: +bully under "[^"]*"$' '^  Stays down: +raft under "[^"]*"$'

ends_with 0 sweep three.yaml --set algorithm=bully --each-fault --runs 2 --db single.db
matches '^  Split brain: +under "leader cut off"$' '^ +bully$' '^  leader cut off +[0-9.]+ m?s, split brain'

# Named variants that differ in conditions give the same table.
{ cat base.yaml && echo 'variants: [{name: calm}, {name: lossy, set: {network.loss: 5%}}]'; } >named.yaml
ends_with 0 sweep named.yaml --vary algorithm=raft,bully --runs 2
matches '^ +raft +bully$' '^  calm +none\*? +none' '^  lossy '

# ---- Which entries go together ----
with pairs '{at: 4s, for: 1s, pause: leader}' '{at: 8s, for: 3s, pause: leader}' '{at: 9s, for: 3s, pause: leader}' \
    '{name: both, at: 12s, crash: n1}' '{at: 13s, for: 1s, loss: 5%}' '{name: both, at: 14s, crash: n2}'
ends_with 0 sweep pairs.yaml --each-fault --runs 1
[ "$(variants_of pairs.db)" = 'pause leader for 1s|pause leader for 3s (faults.1)|pause leader for 3s (faults.2)|both|loss 5%' ] || fail "$(variants_of pairs.db)"
with unclear '{at: 4s, crash: n1}' '{at: 6s, crash: n2}' '{at: 8s, restart: crashed}'
refuses 'unclear.yaml:8:5' sweep unclear.yaml --each-fault
says 'the same `name`'
refuses 'needs entries under `faults`' sweep base.yaml --each-fault
{ cat three.yaml && echo 'draw: {faults.0.for: [1s, 2s]}'; } >drawn.yaml
refuses '`draw` sets `faults.0.for`' sweep drawn.yaml --each-fault

# A change of an entry reaches its failure, also after a variant has replaced the list.
{ cat base.yaml && echo 'variants: [{name: v, set: {faults: [{at: 4s, crash: n1}, {at: 5s, for: 1s, pause: leader}]}}]'; } >changed.yaml
ends_with 0 sweep changed.yaml --set faults.1.for=4s --each-fault --runs 1
for id in 1 2; do ends_with 0 replay changed.db "$id"; done
[ "$(sqlite3 changed.db "SELECT end_ns - begin_ns FROM fault WHERE kind = 'pause'")" = 4000000000 ] || fail "the change is lost"

# ---- Names are text ----
name='<b>a|"b", (`touch x`) %s\'
with text "{name: '$name', at: 4s, for: 5s, isolate: leader}" '{name: =1+1, at: 12s, crash: leader}' '{name: loss=high, at: 15s, for: 1s, loss: 9%}'
ends_with 0 sweep text.yaml --vary algorithm=raft,bully --each-fault --runs 2
says "  $name  " '  loss=high  '
matches '^ +raft +bully$'
ends_with 0 replay text.db 1
ends_with 0 compare text.db --format markdown
says '| &lt;b>a\|"b", (\`touch x\`) %s\\ |'
ends_with 0 plot text.db --csv text.csv --terminal
says "${name% x*}" "x${name#* x}" # on two lines
inside text.csv omits '^"?=1'
ends_with 0 timeline text.db 1 --from 0s --to 20s -o run.svg
inside run.svg omits '<b>'
ends_with 0,1 shrink text.yaml --set algorithm=bully --for 'split_brain > 0' -o small-text.yaml
ends_with 0 run small-text.yaml
says "$name"

# ---- The picture and the report ----
needs gnuplot
ends_with 0 plot three.db -o three.svg --label raft=Raft
inside three.svg says '>leader cut off<' '>Raft<' ' s split brain<' 'Each run has one failure; '
says 'the leader is isolated for ' '8 runs of' 'quorum for Raft'
ends_with 0 sweep three.yaml --each-fault --runs 2 --set 'hiccups=[{pause: all, every: 5s, for: 100ms}]' --db stalls.db
ends_with 0 plot stalls.db -o stalls.svg
inside stalls.svg says 'Each run has one failure, with stalls'
ends_with 0 plot three.db -o panels.svg --metric downtime.total --metric leader_changes
inside panels.svg says '>Leader changes' ' s split brain<'
ends_with 0 plot text.db -o text.svg
inside text.svg omits '<b>'
ends_with 0 report text.db -o text.html
inside text.html matches '<th scope="row">&lt;b&gt;a' 'data-label="bully">[0-9.]+[^<]*s<br><mark>split brain'
inside text.html omits '<b>a\|'
[ ! -e x ] || fail "a name ran as a command"

# ---- A table without split brain says if it could not see it ----
with paused '{name: pause, at: 5s, for: 10s, pause: leader}' '{name: crash, at: 5s, crash: leader}'
sed -i /failure_timeout/d paused.yaml
recipe=(sweep paused.yaml --vary 'algorithm=raft,zookeeper_recipe' --each-fault --runs 3 --replace)
ends_with 0 "${recipe[@]}"
says 'late writes of a paused leader are not measured'
ends_with 0 "${recipe[@]}" --set 'workload={interval: 100ms, guard: auto}'
matches '[12] late write' && omits 'not measured'
