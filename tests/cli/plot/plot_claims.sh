#!/usr/bin/env bash
# plot_claims.sh CONCLAVE: the words in a plot are true of the runs that they stand beside.
source "$(dirname "$0")/../../library"
cd "$work"

draws() { # options of plot; the gnuplot program is in plot.gp
    ends_with 0 plot "$@" -o plot.gp
}

# ---- A late write without an overlap is not called split brain ----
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
    inside plot.gp matches '[Ll]ate writes'
    inside plot.gp omits '^set label.*split brain'
done

# ---- What a variant cannot measure is not "none" ----
for kind in heatmap distribution; do
    draws late.db --kind $kind --metric lost_writes
    inside plot.gp says '"no value'
    inside plot.gp omits '"none'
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
inside plot.gp says '"no value"'

# ---- A range does not put values of 0 on a logarithmic axis, and 0 is a value ----
ends_with 0 sweep isolation.yaml --vary algorithm=raft,bully --vary failure_timeout=200ms,20s --runs 2 --db zero.db
both=(--kind sensitivity --metric failover_time.p50 --metric effective_split_brain_time)
draws zero.db "${both[@]}" --y-range 10ms..50s --y-range 0s..40s
inside plot.gp omits '^set logscale y'
draws zero.db "${both[@]}" --x-range 100ms..30s --log xy
inside plot.gp says 'the logarithmic axis leaves out 2 values of 0'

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
inside plot.gp says 'Bully (seed 5)' 'per variant, seed 1.'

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
[ "$(sed -n '/^.line1_0 <</,/^END/p' plot.gp | wc -l)" = 2 ] || fail "a line passes over the gap" plot.gp
inside plot.gp matches '^4 [0-9.]+ ' '^12 [0-9.]+ ' 'no value in 2 of 6 runs'
ends_with 0 sweep gap.yaml --vary faults.2.at=3s,4s,8s,12s,13s --vary bully.require_majority=false,true --runs 1 --db lines.db
draws lines.db --kind trade-off --x downtime.max --y messages_per_second
inside plot.gp says 'Small to large' 'without a value'

# ---- A strip counts each problem of a variant, also the second one ----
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
if installed gnuplot; then
    ends_with 0 plot redis.db --terminal
    matches 'Split brain +runs' 'Lost writes +runs'
    [ "$(grep -cE '^ +0 +0 +7 *$' out)" = 2 ] || fail "not a row for each problem"
    ends_with 0 plot redis.db --metric downtime.total --terminal
    says 'A!' '1 of 3 points had lost writes'
    omits ', out of '
fi

# ---- The limit that a rate gives has the unit of its metric ----
cat isolation.yaml - >rates.yaml <<<'objectives: [downtime.total < 3s/100s, leader_changes < 90/h]'
ends_with 0 sweep rates.yaml --vary network.latency=1ms,2ms,3ms --runs 2 --db rates.db
draws rates.db --metric downtime.total --metric leader_changes
inside plot.gp matches 'equals 6.s per run' 'equals 5 per run'

# ---- Rows count false failovers, and name the faults of designs with and without a store ----
cat >several.yaml <<'YAML'
algorithm: raft
failure_timeout: 1s
duration: 60s
cluster: {nodes: 5, priorities: shuffled}
faults: [{at: 10s..12s, crash: leader, for: 5s}, {at: 25s, pause: random, for: 4s}, {at: 40s, partition: halves, for: 6s}]
YAML
ends_with 0 sweep several.yaml --vary algorithm=raft,lease --runs 10 --db several.db
disturbed=$(sed -n 's|^ *raft .* \([0-9]*\)/10$|\1|p' out) # the table's last column
draws several.db
inside plot.gp says '"False failovers"' "\"$disturbed of 10\"" '"Whole run"' '"A partition separates '
inside plot.gp matches '"Split brain"' '"[2-9] of 10"'

# ---- A worse problem hides no lesser one in a strip ----
ends_with 0 sweep several.yaml --set algorithm=bully --vary network.latency=1ms,2ms,3ms --runs 4 --db hidden.db
draws hidden.db --size 2000
inside plot.gp says '"Split brain"' '"False failovers"'

# ---- Storms do not hide recurring outages ----
ends_with 0 sweep several.yaml --set 'faults=[{at: 20s..25s, crash: leader, for: 10s}]' --vary algorithm=raft,lease --vary network.latency=5ms,100ms,700ms --runs 5 --db slow.db
matches '^  Unstable: +raft' '^  Election storms: +raft'
draws slow.db --csv slow.csv
inside slow.csv says '"share of runs with recurring outages","","Raft",0.7,0.2,'

# ---- A follower's crash can begin an outage, and a bound of a part is one of the whole ----
ends_with 0 sweep several.yaml --set 'faults=[{at: 20s, crash: leader}, {at: 40s, crash: follower}]' --set cluster.nodes=3 --runs 2 --db quorum.db
ends_with 0 compare quorum.db --metric downtime.total --json
holds "j ->> '\$[0].variants[0].at_least' = 1"
draws quorum.db --csv quorum.csv
inside plot.gp says 'follower crashes"'
inside plot.gp omits '"none"'
inside plot.gp omits '"no outage"'
inside quorum.csv matches '^"downtime.total","Whole run",.*,2,1,[0-9]+$'

# ---- A region keeps its case, and unequal timeouts begin at the setting ----
ends_with 0 sweep several.yaml --set 'cluster.regions={asia: [n1, n2], us: [n3, n4, n5]}' --set 'faults=[{at: 20s, crash: asia}]' --vary algorithm=raft,vrrp --runs 2 --db regions.db
draws regions.db --size 2000
inside plot.gp says '"asia ' '"timeout 1 s to 2 s"'

# ---- Hiccups of all nodes differ from those of some ----
stalls() { # NODES DATABASE
    ends_with 0 sweep isolation.yaml --set "hiccups=[{pause: $1, every: 30s, for: 10ms}]" --vary algorithm=raft,lease --runs 1 --db "$2"
    draws "$2" --size 2000
}
stalls all all.db
inside plot.gp says 'each node pauses'
stalls '[n1, n2]' some.db
inside plot.gp says 'as do others'

# ---- A problem's panel that wraps repeats only the rows that had the problem ----
ends_with 0 sweep four-failures --vary algorithm=raft,bully --each-fault --runs 10 --db four.db
disturbed="run_id = (SELECT min(id) FROM run WHERE variant = 'most nodes crash, algorithm=raft')"
sqlite3 four.db "UPDATE metric SET value = 1 WHERE name = 'false_failovers' AND $disturbed;
    UPDATE conclave_summary SET bad_elections = 1, bad_false_failovers = 1 WHERE $disturbed"
draws four.db --size 500
[ "$(grep -c '"Most nodes crash"' plot.gp)" = 2 ] || fail "no second block for the false failovers"
[ "$(grep -c '"Bully"' plot.gp)" = 4 ] || fail "a row without a problem is repeated"

# ---- Hiccups are not one of the failures of --each-fault ----
ends_with 0 sweep four-failures --each-fault --set 'hiccups=[{pause: all, every: 30s, for: 10ms}]' --runs 1 --db lone.db
draws lone.db --size 4000
[ "$(grep -o 'each node pauses' plot.gp | wc -l)" = 1 ] || fail "the subtitle does not name the hiccups once"

# ---- The blocks add up to the whole run, also with stalls that depose no leader ----
ends_with 0 sweep several.yaml --set 'faults=[{at: 10s, crash: leader, for: 5s}, {at: 30s, crash: all, for: 9s}]' \
    --set 'hiccups=[{pause: all, every: 2s, for: 100ms}]' --runs 4 --db sum.db
draws sum.db --csv sum.csv
awk -F'",' '/^"downtime.total"/ { split($NF, n, ","); sum += ($2 ~ /Whole/ ? -1 : 1) * n[2] * n[5]; blocks++ }
    END { exit blocks != 4 || sum * sum > 1e-8 }' sum.csv || fail "the blocks miss a part of the downtime" sum.csv

# ---- A row states no timeout that only another block has ----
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
inside plot.gp omits '"timeout 150 ms to 4 s"'
inside plot.gp says 'Unequal timeouts'

# ---- An election at the end of a fault has a block, although it is a small part of the downtime ----
ends_with 0 sweep several.yaml --runs 4 --db return.db \
    --set 'faults=[{at: 5s, isolate: follower, for: 5s}, {at: 20s, crash: all, for: 30s}]'
draws return.db --csv return.csv
inside return.csv matches '^"downtime.total","The other outages, as when a fault ends",.*,4,0,0$'

# ---- The subtitle states no single latency if the variants differ in their links ----
ends_with 0 sweep several.yaml --runs 1 --db links.db \
    --vary 'network.links=[{between: [n1, n2], latency: 20ms}],[{between: [n1, n2], latency: 40ms}]'
draws links.db --size 2000
inside plot.gp says 'other latencies'
