#!/usr/bin/env bash
# plot_claims.sh CONCLAVE: the words in a plot are true of the runs that they stand beside.
source "$(dirname "$0")/../../library"
cd "$work"

draws() { # options of plot; the gnuplot program is in plot.gp
    ends_with 0 plot "$@" -o plot.gp
}

# ---- Each kind names late writes without an overlap ----
cat >pause.yaml <<'YAML'
algorithm: raft
failure_timeout: 5s
cluster: {nodes: 3}
bully: {require_majority: true}
workload: {interval: 100ms, duration: 100ms, guard: none}
duration: 100s
faults: [{at: 60s, for: 20s, pause: leader}]
YAML
ends_with 0 sweep pause.yaml --vary algorithm=raft,bully --vary cluster.nodes=3,5 --runs 2 --db late.db
for kind in overview sensitivity downtime trade-off heatmap; do
    draws late.db --kind $kind
    inside plot.gp matches '^set label.*late writes'
done
draws late.db --csv late.csv
inside plot.gp says '"+ late writes"'
drawn=$(awk -F, '/^"share of runs with late writes"/ { sum += $5 * $8 } END { print sum }' late.csv)
[ "$drawn" = "$(sqlite3 late.db "SELECT count(*) FROM metric WHERE name = 'split_brain' AND value > 0")" ] || fail "$drawn runs" late.csv

# ---- What a variant cannot measure is not "none" ----
for kind in heatmap distribution; do
    draws late.db --kind $kind --metric lost_writes
    inside plot.gp says 'no value'
    inside plot.gp omits '"none|none in'
done
cat >isolation.yaml <<'YAML'
algorithm: raft
cluster: {nodes: 3}
duration: 200s
faults: [{at: 50s, for: 30s, isolate: leader}]
YAML
ends_with 0 run isolation.yaml --db clients.db
ends_with 0 run isolation.yaml --set workload.interval=100ms --set workload.guard=quorum --db clients.db
draws clients.db --kind distribution --metric write_outage
inside plot.gp says 'no value"'

# ---- A range does not put values of 0 on a logarithmic axis, and 0 is a value ----
ends_with 0 sweep isolation.yaml --vary algorithm=raft,bully --vary failure_timeout=200ms,20s --runs 2 --db zero.db
both=(--kind sensitivity --metric failover_time.p50 --metric effective_split_brain_time)
draws zero.db "${both[@]}" --y-range 10ms..50s --y-range 0s..40s
inside plot.gp omits '^set logscale y'
draws zero.db "${both[@]}" --x-range 100ms..30s --log xy
says 'the logarithmic axis leaves out 2 values of 0'

# ---- A drawn value gets neither the problems nor the verdict of another one ----
cat isolation.yaml - >drawn.yaml <<'YAML'
draw: {algorithm: [raft, bully]}
objectives: ['downtime.total < 1ms']
YAML
ends_with 1 sweep drawn.yaml --runs 20 --db drawn.db
draws drawn.db --kind downtime
inside plot.gp says 'Bully (split brain)' 'Raft: p50'
draws drawn.db
inside plot.gp omits '"0 s FAIL"'

# ---- The note names the seed of the lanes that do not name their own ----
ends_with 0 run isolation.yaml --seed 1 --db seeds.db
ends_with 0 run isolation.yaml --seed 5 --set algorithm=bully --db seeds.db
draws seeds.db --kind lanes --variant bully --variant raft
inside plot.gp says 'Bully (seed 5)' 'one run each, seed 1'

# ---- A heatmap takes systems with different algorithms ----
ends_with 0 sweep isolation.yaml --vary system=etcd,consul --vary cluster.nodes=3,5 --runs 1 --db systems.db
draws systems.db --kind heatmap --csv cells.csv
[ "$(grep -cE '"(etcd|consul)"' cells.csv)" = 4 ] || fail "not each variant has a cell" cells.csv

# ---- No line passes over a point without a value ----
# n1 leads first, then n2, then n3. So the last fault causes an outage, except at 8 s.
cat >gap.yaml <<'YAML'
algorithm: bully
failure_timeout: 200ms
cluster: {nodes: 4, priorities: {n1: 1, n2: 2, n3: 3}}
duration: 15s
faults:
  - {at: 0s, for: 6s, crash: n2}
  - {at: 0s, for: 10s, crash: n3}
  - {at: 4s, for: 1s, pause: [n1, n3]}
YAML
ends_with 0 sweep gap.yaml --vary faults.2.at=4s,8s,12s --runs 2 --db gap.db
draws gap.db --kind sensitivity --metric downtime.max
[ "$(sed -n '/^.curve1 <</,/^END/p' plot.gp | sed -n 3p)" = '' ] || fail "a line passes over the gap" plot.gp
inside plot.gp matches '^4 [0-9.]+ ' '^12 [0-9.]+ '
says 'no value in 2 of 6 runs'
ends_with 0 sweep gap.yaml --vary faults.2.at=3s,4s,8s,12s,13s --vary bully.require_majority=false,true --runs 1 --db lines.db
draws lines.db --kind trade-off --x downtime.max --y messages_per_second
inside plot.gp says 'without a value'
inside plot.gp says 'Point labels: '

# ---- The worst problem has the panel, and the caption and the CSV also have the second one ----
cat >redis.yaml <<'YAML'
duration: 70s
system: redis_sentinel
cluster: {nodes: 3}
workload: {interval: 100ms}
faults: [{at: 10s..12s, isolate: leader, for: 35s}]
YAML
ends_with 0 sweep redis.yaml --vary faults.0.for=1s,20s,35s --runs 7 --db redis.db
runs_with() { # METRIC: for each length of the fault
    sqlite3 redis.db "SELECT sum(value > 0) FROM run JOIN metric ON id = run_id AND name = '$1' GROUP BY variant ORDER BY min(id)" | paste -sd ' '
}
[ "$(runs_with split_brain), $(runs_with lost_writes)" = '0 0 7, 0 0 7' ] || fail "other runs: $(runs_with split_brain), $(runs_with lost_writes)"
draws redis.db --csv redis.csv
inside plot.gp says '"Runs with split brain"'
inside plot.gp omits 'lost writes'
says '1 of 3 points had lost writes'
[ "$(awk -F, '/^"share of runs with lost writes"/ { print $5 * $8 }' redis.csv | paste -sd ' ')" = '0 0 7' ] || fail "other shares" redis.csv
draws redis.db --metric downtime.total
inside plot.gp says '"split brain"'
inside plot.gp omits 'Runs with'

# ---- The limit that a rate gives has the unit of its metric ----
cat isolation.yaml - >rates.yaml <<<'objectives: [downtime.total < 3s/100s, leader_changes < 90/h]'
ends_with 0 sweep rates.yaml --vary network.latency=1ms,2ms,3ms --runs 2 --db rates.db
draws rates.db --metric downtime.total --metric leader_changes
matches 'equals 6.s per run' 'equals 5 per run'

# ---- Rows count false failovers ----
cat >several.yaml <<'YAML'
algorithm: raft
failure_timeout: 1s
duration: 60s
cluster: {nodes: 5, priorities: shuffled}
faults: [{at: 10s..12s, crash: leader, for: 5s}, {at: 25s, pause: random, for: 4s}, {at: 40s, partition: halves, for: 6s}]
YAML
ends_with 0 sweep several.yaml --vary algorithm=raft,lease --runs 10 --db several.db
disturbed=$(sed -n 's|^ *raft .* \([0-9]*\)/10$|\1|p' out) # the table's last column
draws several.db --variant raft
inside plot.gp says '"Runs with false failovers"' "\"$disturbed of 10\""

# ---- Storms do not hide recurring outages ----
ends_with 0 sweep several.yaml --set 'faults=[{at: 20s..25s, crash: leader, for: 10s}]' --vary algorithm=raft,lease --vary network.latency=5ms,100ms,700ms --runs 5 --db slow.db
matches '^  Unstable: +raft' '^  Election storms: +raft'
draws slow.db --csv slow.csv
inside slow.csv says '"share of runs with recurring outages","","Raft",0.7,0.2,'

# ---- A region keeps its case, and unequal timeouts begin at the setting ----
ends_with 0 sweep several.yaml --set 'cluster.regions={asia: [n1, n2], us: [n3, n4, n5]}' --set 'faults=[{at: 20s, crash: asia}]' --vary algorithm=raft,vrrp --runs 2 --db regions.db
draws regions.db --size 2000
inside plot.gp says '"asia ' 'Raft 1 s to 2 s'

# ---- Hiccups of all nodes differ from those of some ----
stalls() { # NODES DATABASE
    ends_with 0 sweep isolation.yaml --set "hiccups=[{pause: $1, every: 30s, for: 10ms}]" --vary algorithm=raft,lease --runs 1 --db "$2"
    draws "$2" --size 2000
}
stalls all all.db
says 'each node pauses'
stalls '[n1, n2]' some.db
says 'as do others'

# ---- Hiccups are not one of the failures of --each-fault ----
ends_with 0 sweep four-failures --each-fault --set 'hiccups=[{pause: all, every: 30s, for: 10ms}]' --runs 1 --db lone.db
draws lone.db --size 4000
[ "$(grep -o 'each node pauses' err | wc -l)" = 1 ] || fail "the caption does not name the hiccups once"

# ---- Unequal timeouts are named, also if blocks differ in them ----
cat >two.yaml <<'YAML'
algorithm: raft
cluster: {nodes: 3}
duration: 60s
faults: [{at: 40s, crash: leader}]
variants:
  - {name: fast, set: {raft.election_timeout: 150ms..300ms, lease.lease_duration: 15s}}
  - {name: slow, set: {raft.election_timeout: 2s..4s, lease.lease_duration: 30s}}
YAML
ends_with 0 sweep two.yaml --vary algorithm=raft,lease --runs 2 --db two.db
draws two.db
inside plot.gp says 'Unequal timeouts'

# ---- The caption states no single latency if the variants differ in their links ----
ends_with 0 sweep several.yaml --runs 1 --db links.db \
    --vary 'network.links=[{between: [n1, n2], latency: 20ms}],[{between: [n1, n2], latency: 40ms}]'
draws links.db --size 2000
says 'other latencies'
