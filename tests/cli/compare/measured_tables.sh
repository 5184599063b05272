#!/usr/bin/env bash
# measured_tables.sh CONCLAVE: headlines, cells and notes of a comparison say what was measured.
source "$(dirname "$0")/../../library"
export LC_ALL=C.UTF-8
unset COLUMNS
cd "$work"
sweep() { ends_with 0 sweep s.yaml --db "$1.db" --replace --runs "${@:2}"; } # NAME RUNS ARGUMENT…
two=(--vary 'algorithm=raft,bully')

cat >s.yaml <<'YAML'
algorithm: raft
failure_timeout: 1s
cluster: {nodes: 3}
duration: 12s
faults: [{at: 4s..5s, crash: leader}]
YAML

# ---- Algorithms are compared at each timeout, also if they pass expectations ----
sweep timeouts 20 "${two[@]}" --vary failure_timeout=1s,200ms --json
holds "json_type(j, '\$.choice') = 'null'"
ends_with 0 compare timeouts.db
says 'even at 200 ms' && omits 'longest timeout'
sweep timeouts 20 "${two[@]}" --vary failure_timeout=1s,200ms --set 'expect=[split_brain == 0]' --json
holds "json_type(j, '\$.choice') = 'null'"

# ---- Nobody chooses how long the work takes to begin or to end ----
for key in warm_up wind_down; do
    sweep work 10 --vary "workload.$key=100ms,3s" --set workload.guard=none --json
    holds "json_type(j, '\$.choice') = 'null'"
    is no_choice conditions
done

# ---- Nor how the lost time is measured ----
for values in leader_change_cost=0s,10s workload.interval=10ms,1s; do
    sweep measure 10 --vary "$values" --json
    holds "json_type(j, '\$.choice') = 'null'"
done

# ---- Nor the network of one node, or the fault of a step ----
sweep node 10 --vary cluster.overrides.n1.network.latency=1ms,700ms --json
holds "json_type(j, '\$.choice') = 'null'"
sweep steps 10 --set 'faults=[]' --set 'steps=[{wait: 4s}, {pause: all, for: 1s}, {wait: 6s}]' --vary steps.1.for=1s,5s --json
holds "json_type(j, '\$.choice') = 'null'"

# ---- No outage is shorter than any outage ----
cat >spared.yaml <<'YAML'
extends: s.yaml
algorithm: bully
faults: [{at: 4s..5s, crash: n3}]
variants:
  - {name: quick, set: {cluster.priorities: ascending}}
  - {name: slow, set: {cluster.priorities: ascending, failure_timeout: 2s}}
  - {name: spared, set: {cluster.priorities: descending}}
YAML
ends_with 0 sweep spared.yaml --runs 10 --vary network.latency=1ms,5ms --db spared.db
for metric in downtime.max downtime.mean; do
    ends_with 0 compare spared.db --metric $metric
    matches '^Best of those that pass: spared in all cases'
done

ends_with 0 compare spared.db --metric downtime.max --variant 'quick, network.latency=1ms' --variant 'spared, network.latency=1ms'
says 'Choose spared'

# ---- Without a leader or a workload, a missing outage is no absent one ----
sweep never 2 --vary failure_timeout=1s,30s --metric downtime.max
matches '^Choose failure_timeout=1s' && omits 'no outage'
sweep idle 2 --vary workload.interval=0s,100ms --metric write_outage.max
matches '^  0s +-$' && omits 'no outage'
sweep idle 2 "${two[@]}" --each-fault --metric write_outage.max \
    --set 'faults=[{name: crash, at: 4s..5s, crash: leader}, {name: stop, at: 4s..5s, stop: leader}]'
matches '^ +crash +-\* +-$'

# ---- Scripts get each digit of the worst seed ----
seed=9007199254740993
ends_with 0 run s.yaml --seed $seed --db seed.db
ends_with 0 compare seed.db --metric downtime.total --json
holds "json_extract(j, '\$[0].variants[0].worst_seed') = $seed"
ends_with 0 compare seed.db --metric downtime.total --format csv
says ",$seed,"

# ---- An algorithm that keeps its own timeout may gain from it ----
sweep own 2 --vary algorithm=raft,invitation
says 'may be unfair' && omits 'unfair to'

# ---- A late write is a count; how late it came is no time with two leaders ----
unguarded=(--vary 'algorithm=raft,bully,lease' --each-fault --set 'workload={interval: 100ms, duration: 100ms, guard: none}'
    --set duration=20s --set 'faults=[{name: pause, at: 6s, for: 8s, pause: leader}, {name: cut, at: 6s, for: 8s, isolate: leader}, {name: crash, at: 6s, crash: leader}]')
sweep late 6 "${unguarded[@]}"
matches '^  Split brain: +raft and bully under "[^"]*"$' '^ +lease under "[^"]*"$' '^  Late writes: +raft, bully and lease under "[^"]*"$'
ends_with 0 compare late.db --format markdown
matches '^\| pause \| [0-9.]+ m?s, [12] late writes?[ ,]' '^\| pause .*split brain [0-9]+ ms, [0-9]+ late writes'
ends_with 0 sweep s.yaml --runs 6 --db pause.db "${two[@]}" --set 'workload={interval: 100ms, duration: 100ms, guard: none}' \
    --set 'faults=[{at: 4s, for: 6s, pause: leader}]' --set phases=fixed --json
omits 'had split brain'
ends_with 0 compare pause.db --format markdown
matches '\| split brain \| late writes \|' '^\| raft .*\| none \| 6/6 \| 6/6 \|$'
omits 'hides outages'

# A lost write does not hide it.
paused=(--set 'workload={interval: 100ms, duration: 100ms, guard: none}' --set 'faults=[{at: 4s, for: 6s, pause: leader}]')
sweep alone 6 "${paused[@]}" --json
holds "json_extract(j, '\$.verdict') LIKE '%late writes%'"
sweep signs 6 "${paused[@]}" "${two[@]}" --vary network.loss=0%,1%
matches '^ +raft +[0-9.]+ m?s!'
ends_with 0 compare signs.db --all
matches '^ +raft +![0-9.]+ m?s +!'
sweep faster 10 "${paused[@]}" --vary failure_timeout=1s,200ms --metric downtime.total
says 'every variant is unsafe' && omits 'hides outages'

# Only Raft can count lost writes.
ends_with 0 compare late.db --format markdown
matches '^\| cut \|[^|]*lost writes[^|]*(\|[^|]*lost writes not measured ){2}\|$'
omits '^\| crash .*not measured' '^\| cut .*late write'

# The algorithms stay side by side, within the width.
COLUMNS=60 ends_with 0 compare late.db
matches '^ +raft +bully +lease$'
omits '^.{61}'

# ---- LaTeX has the marks of the terminal, and the ends of an interval that is not symmetric ----
ends_with 0 compare late.db --format latex
says 'late writes.}' 'writes were lost.}' 'not measured' 'Fay'
sweep rare 10 "${two[@]}" --set 'faults=[{at: 4s, crash: n1}]'
ends_with 0 compare rare.db --format latex --metric downtime.total
matches '^raft & \$[0-9.]+\\ \[[0-9.]+, [0-9.]+\]' '^bully & \$0\\rlap' 'All runs agree'
ends_with 0 compare timeouts.db --format latex --metric downtime.total --interval standard
says Student && omits Fay 'Best of those'

# Columns that would be wider than the page are folded, and a change stays beside its value.
ends_with 0 compare rare.db --format latex --baseline algorithm=raft --metric downtime.total --metric downtime.mean --metric availability --metric messages
[ "$(grep -c '^Variant & .*Mean change' out)" -gt 1 ] || fail "the table is not folded" out
[ "$(grep -o 'Mean change' out | wc -l)" = 4 ] || fail "a column is missing" out

# ---- Without downtime, the table has the messages. A constant has no interval. ----
sweep calm 4 --set 'faults=[]' "${two[@]}" --vary cluster.nodes=3,5
matches '^Messages per election' '^No choice: .* have no outage' && omits ' 0 s'
for form in text markdown latex; do
    ends_with 0 compare timeouts.db --metric leader_changes --format $form
    matches '[Aa]ll runs agree'
done

# ---- The note counts the runs of the column, whatever made the fault miss ----
sweep missed 30 --vary algorithm=raft,lease --set network.loss=30% --set faults.0.at=2s \
    --set faults.0.wait_for_leader=false --metric failover_time.p50
in_column=$(grep -oE '[0-9]+/30$' out | awk -F/ '{ sum += $1 } END { print sum }')
says "no effect in $in_column of 60 runs"

# ---- A change in points also appears as the share to which the tolerance applies ----
sweep old 5
sweep new 5 --set failure_timeout=2s
ends_with 1 compare new.db --against old.db --metric availability --tolerance 1%
matches 'points, unavailability \+[0-9.]+ %$'

# ---- A note does not repeat the headline ----
ends_with 0 sweep three-faults --runs 20 --variant raft --variant 'bully with majority' --db three.db
says 'late writes' && omits Even

# ---- Notes that cannot change the conclusion are only in JSON and --all ----
notes=('`workload.guard` differs' 'No partition was tested')
safe=(--vary 'algorithm=raft,lease')
sweep notes 5 "${safe[@]}" --json
says "${notes[@]}"
ends_with 0 compare notes.db --all
says "${notes[@]}"
for form in text markdown latex; do
    ends_with 0 compare notes.db --format $form
    omits "${notes[@]}"
done
