#!/usr/bin/env bash
# plot_overview.sh CONCLAVE: `overview` and `distribution` draw the values that SQL finds, and show each failure where it occurs.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cd "$work"

cat >s.yaml <<'YAML'
duration: 10s
cluster: {nodes: 3}
algorithm: raft
network: {latency: 1ms..5ms}
faults: [{at: 2s, for: 2s, isolate: leader}, {at: 6s, crash: leader}]
YAML
draws() { ends_with 0 plot "$@" -o - --format gp; }
has() { [ "$(grep -c -- "$2" out)" = "$1" ] || fail "not $1 lines with $2"; }
equal() { [ -n "$2" ] && [ "$2" = "$3" ] || fail "$1: $2 is not $3"; }
# marks SHAPE COLUMN: of the first row of the panel; see spread.gp
marks() { awk -v shape="$1" -v column="$2" 'NF == 7 && $1 == shape && $4 < 1.5 { printf "%.3f\n", $column }' out; }
# first BLOCK: the values of the first such block of data, in ms
first() { awk -v name="\$$1" '$1 == name { on = 1; next } on && /^END/ { exit } on { printf "%.3f\n", 1000 * $1 }' out; }
of_raft() { sqlite3 s.db "SELECT printf('%.3f', $1) FROM run JOIN $2 AND run_id = id AND algorithm = 'raft' $3"; }
downtime="metric ON name = 'downtime.total'"
failover() { of_raft '(decided_ns - vacant_ns) / 1e6' "election ON election.outcome = 'won' AND vacant_ns > 0" "ORDER BY decided_ns - vacant_ns LIMIT 1 OFFSET $1"; }

# ---- Rows ----
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --seeds 1..8
draws s.db
says '"Choose Raft"' ' s split brain"'
omits storms Messages '"none"' s.yaml 'Runs with'
equal 'the red bar' "$(awk 'NF == 6 && /0x/ && $4 > $1 { printf "%.3f", $4 - $1 }' out)" \
    "$(sqlite3 s.db "SELECT printf('%.3f', sum(end_ns - begin_ns) / 8e9) FROM conclave_split_brain")"
draws s.db --metric downtime.total --variant raft --csv s.csv
equal mean "$(first rows | head -1)" "$(of_raft '1000 * avg(value)' "$downtime" '')"
equal CSV "$(awk -F, 'NR == 2 { printf "%.3f", 1000 * $5 }' s.csv)" "$(first rows | head -1)"
draws s.db --metric failover_time.p50
equal 'the median of all 16 failovers' "$(first rows | head -1)" "$(failover 7)"

draws s.db --metric lost_writes
has 2 '"no value"'
order() { grep -o '"Raft"\|"Bully"' out | paste -sd ' '; }
equal 'the order of --vary' "$(order)" '"Raft" "Bully"'
draws s.db --variant bully --variant raft --metric downtime.total
equal 'the order of --variant' "$(order)" '"Bully" "Raft"'
draws s.db --kind sensitivity --metric availability
says '1 of 2 points had split brain'
omits 'Runs with'

ends_with 1 sweep s.yaml --vary algorithm=raft,bully --seeds 1..8 --set 'objectives=["downtime.total < 320ms"]' --db crossed.db
draws crossed.db
has 2 'nohead back .*objective'
ends_with 1 sweep s.yaml --vary algorithm=raft,bully --seeds 1..8 --set 'objectives=["downtime.total < 250ms"]' --set phases=fixed --db goal.db
draws goal.db
has 2 'nohead back .*objective'
has 1 ' FAIL"'
draws goal.db --kind sensitivity --metric downtime.total
omits 'point pointtype 6 ' # a ring is the choice
says 'the objective fails'
says '"objective: downtime < 250 ms"'
ends_with 1 sweep s.yaml --vary cluster.nodes=3,5 --seeds 1..2 --set 'objectives=["failover_time.p90 < 9s"]' --db few.db
draws few.db --metric failover_time.p90 --x cluster.nodes --size 2000
says 'too few runs to judge' 'with too few values have no interval'
refuses 'have different units; choose panels with --metric' plot s.db --metric downtime.total --metric leader_changes --x-range 10ms..1s --terminal
refuses 'have different units; choose panels with --metric' plot s.db --metric downtime.total --metric leader_changes --x-range 1..60 --terminal

# The plot has the value of `compare --metric`, which includes handover overlaps.
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --set network.latency=20ms --seeds 1..8 --db slow.db
ends_with 0 compare slow.db --metric effective_split_brain_time
figure=$(awk '$1 == "bully" && $2 ~ /^[0-9]/ { sub(/!$/, "", $5); print $4, $5 }' out)
draws slow.db --metric effective_split_brain_time
says "\"${figure:?}\""

# All variants stay down, and so do not differ.
ends_with 0 sweep s.yaml --set 'faults=[{at: 2s, crash: all}]' --vary raft.pre_vote=true,false --seed 1 --db down.db
draws down.db --size 2000
says '"Downtime"' '"Runs with no recovery"' '"1 of 1"' 'a lower bound'
draws down.db --kind distribution --style tail
has 2 '^0 100$'

printf '%s\n' 'system: etcd' 'duration: 5s' 'cluster: {nodes: 3}' >etcd.yaml
ends_with 0 run etcd.yaml --db etcd.db
draws etcd.db --kind overview
says '"etcd"'

# ---- Distributions ----
draws s.db --style box --csv all.csv
equal 'minimum, maximum and p25' "$(marks 1 2 | tail -3)" "$(failover 0; failover 15; failover 3)"
equal p75 "$(marks 1 3 | tail -1)" "$(failover 11)"
equal 'rows of the CSV' "$(grep -c raft all.csv)" 16
draws s.db --kind distribution --metric leader_changes --style histogram
equal 'the only bin' "$(marks 1 2) $(marks 1 3)" '1.500 2.500'
has 1 '"(split brain)"'
draws s.db --kind distribution --style histogram --log none --x-range 0s..200ms
equal 'the width of a bin in a range' "$(paste <(marks 1 2) <(marks 1 3) | awk '{ print $2 - $1 }' | sort -u)" 5
draws s.db --kind distribution --style histogram --log none --x-range 0s..10ms
equal 'the bins of values beyond the range' "$(marks 1 2 | wc -l)" 0
refuses '--kind distribution --style cdf' plot s.db --kind cdf --terminal
ends_with 0 plot s.db --kind downtime --format gp -o wrong.svg
says 'writes gp into `wrong.svg`'
says '16 outages per variant'
for style in cdf:25 tail:75; do
    draws s.db --kind distribution --style "${style%:*}" --variant raft
    equal "$style" "$(awk -v share="${style#*:}" 'NF == 2 && $2 == share { printf "%.3f", $1; exit }' out)" "$(failover 3)"
done
refuses 'not `violin`' plot s.db --kind distribution --style violin --terminal
refuses 'takes no --style' plot s.db --kind overview --style box --terminal
refuses 'takes no --run' plot s.db --kind overview --run 1 --terminal

# ---- Curves; Raft elects nobody at 400 ms ----
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --vary cluster.nodes=3,5 --vary network.latency=1ms,9ms,400ms --seeds 1..2 --db grid.db
draws grid.db --metric failover_time.p50
has 2 '^# failover_time.p50'
has 2 '"Raft never elects a leader"'
has 2 '^set label ".303.227" at first.*#0072B2'
says '"3 nodes"' '"5 nodes"'
omits 'had no target' # the band says it
draws grid.db
has 1 '"Runs with split brain"' # one heading serves both sizes
one=(grid.db --kind sensitivity --x network.latency --metric failover_time.p50 --variant '3 nodes' --log none)
draws "${one[@]}"
range=$(grep yrange out)
printf '%s\n' x,y 9ms,100ms 9ms,110ms >points.csv
draws "${one[@]}" --overlay points.csv
equal 'the axis with an overlay' "$(grep yrange out)" "$range"
draws "${one[@]}" --y-range 0s..760ms
says 'yrange [0:0.76]' 'never elects a leader' # the band lies above the range
looks() { awk '/^look/ { print $3 }' out | paste -sd ' '; }
draws grid.db --kind downtime --variant '1ms latency'
equal 'two shapes in the colour of each algorithm' "$(looks)" '1 9 2 10'
draws grid.db --variant '3 nodes' --y algorithm --metric availability
curves() { sed -n 's/.*curve.* with lines.*colours.\([0-9]\).*/\1/p' out | sort -u | paste -sd ' '; }
equal 'the colours of facets' "$(curves)" '1 2'
omits '"all"'
draws grid.db --kind distribution --style tail
inside err says 'curves become boxes'
ends_with 0 plot grid.db --kind messages --variant '1ms latency' -o guides.svg
inside guides.svg says '>n<' '>n log₂ n<' '>n²<'
draws grid.db --variant 'bully, 5 nodes'
equal 'the colour of bully' "$(curves)" 2
draws grid.db --variant 'raft, 400ms latency, 3 nodes'
says '"never elects a leader"'
ends_with 0 plot grid.db --metric availability --metric storms --variant '3 nodes' -o grid.svg
inside grid.svg says '100%'

# ---- Many runs and variants ----
ends_with 0 sweep s.yaml --set duration=1s --set 'faults=[]' --seeds 1..1300 --db many.db
ends_with 0 sweep s.yaml --vary "network.latency=$(seq -f %gms -s, 61)" --seed 1 --db rows.db
draws rows.db --kind distribution
says 'The first 60 of 61 variants'
refuses 'at most 16 values' plot rows.db --y network.latency --terminal
draws many.db --kind distribution --metric startup_time --style cdf
has 1201 '^[0-9.]\+ [0-9.]\+$'
ends_with 0 sweep s.yaml --vary algorithm=raft,bully,viewstamped_replication --vary cluster.nodes=3,4,5 --vary network.loss=0%,1%,2%,3%,4% --seed 1 --db lines.db
draws lines.db --kind trade-off
says 'series = 6' 'no estimate"' 'Not shown: 15 variants' # Bully cannot win
draws lines.db --kind trade-off --y leader_changes
says 'series = 9' 'Small to large markers: 0% to 4% loss.'
ends_with 0 sweep s.yaml --vary cluster.nodes=3,4,5 --vary network.loss=0%,10%,20% --seed 1 --db steps.db
MALLOC_PERTURB_=65 draws steps.db --kind trade-off # glibc then overwrites freed memory
says 'set label "20%"'
draws lines.db --kind distribution
equal 'the colours of three algorithms' "$(awk 'NF == 7 && $1 == 1 { print $7 }' out | sort -u | wc -l)" 3

# A point of a trade-off can lack the bar of one axis only.
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 10s, faults: [{at: 3s..4s, crash: leader}]}' >crash.yaml
ends_with 0 sweep crash.yaml --vary raft.election_timeout=300ms..600ms,1s..2s --runs 5 --db crash.db
draws crash.db --kind trade-off --metric downtime.total --metric leader_changes
says 'all runs agree'

# ---- The panels that the data choose ----
panels() { sed -n 's/^# \([a-z_.]*\): \(x\|value\), .*/\1/p' out | sort -u | paste -sd ' '; }
three=(--vary 'algorithm=raft,bully,lease' --set failure_timeout=300ms --runs 6)
ends_with 0 sweep crash.yaml "${three[@]}" --vary cluster.nodes=3,5,15 --db sizes.db
draws sizes.db
equal 'a study of sizes' "$(panels)" 'downtime.total messages_per_reelection'
says "Student" 'No run had split brain'
draws sizes.db --interval conservative
omits Student
widths() { sed -n 's/^set lmargin at screen \([0-9.]*\);.*/\1/p' out | sort -u | wc -l; }
draws sizes.db --size 17cm
equal 'columns of a wide plot' "$(widths)" 2
for narrow in 599 8.5cm; do
    draws sizes.db --size $narrow
    equal "columns at $narrow" "$(widths)" 1
done

# The end of a run cuts off a few of the recurring outages, which is no failure.
ends_with 0 sweep crash.yaml "${three[@]}" --set duration=60s --set 'faults=[{every: 2s..3s, for: 1s, crash: leader}]' --db recurring.db
draws recurring.db
matches '^# downtime.total'
omits 'no recovery' '342.211.245' # no lower bound
ends_with 0 compare recurring.db --metric downtime.total --json
holds "(SELECT sum(value ->> 'at_least') FROM json_each(j, '\$[0].variants')) = 0"

# A study of one election has curves over the size, also with named variants.
ends_with 0 sweep count-bully --vary algorithm=bully,ring --vary cluster.nodes=4,8,16 --runs 1 --db count.db
draws count.db
matches '^# election_messages: x' '^set logscale x' '^set logscale y'

# `--vary algorithm` gives named variants the same runs.
cat s.yaml - >named.yaml <<'YAML'
variants: [{name: plain}, {name: same, set: {algorithm: bully}}, {name: raft with pre-vote, set: {raft.pre_vote: true}}]
YAML
ends_with 0 sweep named.yaml --vary algorithm=raft,bully --runs 2 --db named.db
draws named.db
equal 'two rows of raft, and one of bully' "$(first rows | wc -l)" 3
has 1 ' s split brain"'
says '"Raft with pre-vote"' 'drawn once'

ends_with 0 sweep crash.yaml --set duration=4s --vary "network.latency=$(seq -f 1ms..%gms -s, 2 122)" --seed 1 --db long.db
draws long.db
equal 'the limit of rows' "$(first rows | wc -l)" 120
says 'Only the first 120 of 121 rows'
omits 'No run had split brain'

# ---- No statement is false, and no verdict is missing ----
cat s.yaml - >part.yaml <<'YAML'
variants: [{name: r3, set: {cluster.nodes: 3}}, {name: r5, set: {cluster.nodes: 5}}, {name: b, set: {algorithm: bully}}]
YAML
ends_with 0 sweep part.yaml --runs 2 --db part.db
draws part.db --x cluster.nodes --size 2000
says 'Left out: 2 runs' 'split brain occurred there'
omits 'No run had split brain' 'without cluster.nodes'

# One of these runs has a stale write that is not late. As in the table, only that one counts.
cat >stale.yaml <<'YAML'
duration: 50s
cluster: {nodes: 3, priorities: shuffled}
network: {transport: tcp, latency: 1ms..5ms}
algorithm: bully
failure_timeout: 2s
workload: {interval: 100ms, guard: none, acknowledged_by: resource}
faults:
  - {name: crash, at: 10s..12s, for: 8s, wait_for_leader: true, crash: leader}
  - {name: isolation, at: 32s..34s, for: 8s, wait_for_leader: true, isolate: leader}
YAML
ends_with 0 sweep stale.yaml --each-fault --runs 8 --db stale.db
draws stale.db
says '"+ stale writes"'
ends_with 0 plot stale.db --terminal
matches '#+ [0-9.]+ s \+ [0-9.]+ s split brain'

cat s.yaml - >goals.yaml <<'YAML'
objectives: [uptime > 99.9%, failover_time.p99 < 10s]
YAML
ends_with 1 sweep goals.yaml --runs 8 --db goals.db
draws goals.db --metric failover_time.p99 --size 2000
matches 'uptime > 99.9%.* fails' 's \?"'

ends_with 0 sweep s.yaml --vary algorithm=raft,bully --vary cluster.nodes=3,5,7 --vary network.latency=1ms,2ms --runs 8 --db shares.db
draws shares.db
has 6 '^[357] 1 0[.]6[0-9]* 1$' # each variant of bully has split brain in all 8 runs

draws part.db
says 'Simulated: datagrams, latency 1'

cat s.yaml - >drawn.yaml <<<'draw: {network.loss: [0%, 1%, 2%]}'
ends_with 0 sweep drawn.yaml --vary algorithm=raft,bully --runs 12 --db drawn.db
draws drawn.db --x network.loss
says 'runs per point'
omits 'per variant'

# ---- Words ----
ends_with 0 sweep crash.yaml --set workload.interval=100ms --vary workload.guard=none,fencing --vary raft.pre_vote=false,true --vary raft.check_quorum=false,true --runs 2 --db words.db
draws words.db
says '"Guard: none,' 'PreVote off"' '"CheckQuorum on"'
ends_with 0 sweep s.yaml --vary algorithm=raft,bully,ring,hirschberg_sinclair --vary network.latency=1ms,2ms --runs 2 --db titles.db
ends_with 0 plot titles.db -o titles.svg --metric downtime.total
inside titles.svg says '>Hirschberg–Sinclair<' '>1 ms latency<'
says 'quorum for Raft; none for the others'
inside titles.svg omits hirschberg_sinclair
draws goals.db
omits 'objective: failover_time'

# A fault without a target needs its note, unless the picture says that nobody was elected.
ends_with 0 sweep crash.yaml --set 'faults=[{at: 1ms, wait_for_leader: false, crash: leader}]' --vary network.latency=1ms,400ms --runs 2 --db missed.db
draws missed.db --size 2000
says 'never elects a leader' 'had no target'

# ---- Whiskers, order and length of rows ----
whiskers() { awk 'NF == 6 && /0x/ && $2 < $1 && $1 < $3' out | wc -l; }
draws recurring.db --metric downtime.total
equal whiskers "$(whiskers)" 3
says Whiskers Student

sed 's/}$/, draw: {network.latency: [20ms, 500us, 3ms]}}/' crash.yaml >random.yaml
ends_with 0 sweep random.yaml --runs 12 --db random.db
draws random.db --metric downtime.total
equal 'the order of drawn rows' "$(grep -o '"[0-9]* [mu]s latency' out | cut -c2- | cut -d' ' -f1 | paste -sd ' ')" '500 3 20'

ends_with 0 sweep crash.yaml --vary 'network.latency=uniform(1ms,5ms),exponential(20ms)' --vary raft.heartbeat_interval=20ms,50ms --runs 2 --db corner.db
ends_with 0 plot corner.db --terminal
matches '^ Network latency +Downtime'

# ---- Curves that lie close together ----
ends_with 1 sweep crash.yaml --vary raft.pre_vote=false,true --vary raft.check_quorum=false,true --vary network.loss=0%,1%,2% --set 'objectives=["failover_time.p99 < 9s"]' --runs 2 --db four.db
draws four.db --metric failover_time.p99
equal 'four variants of one algorithm' "$(curves)" '1 2 3 4'
equal 'places of the signs' "$(grep -o '^set label "?" at first [-0-9.e]*, first [0-9.]* offset [^l]* left' out | sort -u | wc -l)" 12

# A pause after the end of the election changes nothing, so the curves coincide.
ends_with 0 sweep crash.yaml --set 'faults=[{at: 1s, crash: leader}, {at: 5s, for: 1ms, pause: follower}]' --vary faults.1.for=1ms,2ms --vary cluster.nodes=3,5,7 --seed 1 --db same.db
draws same.db --metric downtime.total
equal 'two variants of one algorithm' "$(curves)" '1 2'

# ---- False results ----
draws s.db --metric downtime.total
equal 'the rows with a mean, also that with split brain' "$(first rows | wc -l)" 2
cat >lost.yaml <<'YAML'
duration: 90s
cluster: {nodes: 3}
system: patroni
workload: {interval: 500ms}
faults: [{at: 30s, isolate: leader}]
YAML
ends_with 0 sweep lost.yaml --vary system=etcd,patroni --runs 2 --db lost.db
draws lost.db --metric write_outage.total
says '1 of 2 rows had lost writes' 'Lost writes count as successful'
draws lost.db --metric downtime.total
omits 'count as successful'
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --vary cluster.nodes=3,5,7 --runs 2 --db ends.db
draws ends.db
says '"Runs with split brain"'

# ---- Each panel adds something ----
cat >rounds.yaml <<'YAML'
duration: 1s
cluster: {nodes: 4}
network: {latency: 2ms}
algorithm: ring
campaigns: manual
faults: [{at: 1ms, campaign: all}]
YAML
ends_with 0 sweep rounds.yaml --vary cluster.nodes=4,8,16 --runs 1 --db rounds.db
draws rounds.db --size 2000
equal 'a study of one election' "$(panels)" 'convergence_rounds election_messages'
says 'of the whole run'
ends_with 0 sweep crash.yaml --set 'faults=[{at: 3s, for: 1s, pause: leader}]' --set failure_timeout=200ms --vary faults.0.for=10ms,1s --runs 3 --db stall.db
draws stall.db --interval standard --size 2000
omits 'too few values'
draws recurring.db --metric failover_time.mean --csv bounds.csv
ends_with 0 compare recurring.db --metric failover_time.mean --json
holds "(SELECT sum(value ->> 'at_least') FROM json_each(j, '\$[0].variants')) = $(awk -F, '{ n += $9 == 1 } END { print n }' bounds.csv)"

# ---- A failover that the end of its run cuts off after 10 ms sets no axis ----
ends_with 0 sweep crash.yaml --set 'faults=[{every: 1500ms, until: 8s, for: 1s, crash: leader}, {at: 9990ms, crash: leader}]' --runs 2 --db cut.db
draws cut.db --metric failover_time.mean
omits 'log scale'
draws cut.db --style box
says 'did'
equal 'whiskers that begin below 100 ms' "$(marks 1 2 | awk '$1 < 100' | wc -l)" 0

# ---- Ticks enclose the data, and every kind names split brain ----
ends_with 0 sweep crash.yaml --set duration=700s --set 'faults=[{at: 3s, for: 1s, crash: leader}, {at: 9s, for: 10m, crash: all}]' --runs 2 --db wait.db
draws wait.db
says '"800 s"' # one small row needs no logarithmic axis
draws wait.db --log x
says '"1000 s"'
draws shares.db --kind heatmap --x algorithm --y cluster.nodes --variant '1ms latency'
says '"split brain"' 'fillcolor rgb split_colour'
draws s.db --kind trade-off
says 'Bully (split brain)'

# ---- Objectives ----
ends_with 1 sweep crash.yaml --vary network.loss=0%,10%,20% --set 'objectives=["elections < 36000/h", "failover_time.p90 < 9s"]' --runs 4 --db rate.db
draws rate.db --metric elections
says 'equals 100 per run'
draws rate.db --metric elections --interval conservative
bands=$(grep '^[0-9. ]*$' out)
draws rate.db --metric elections
equal 'the bands of an objective' "$(grep '^[0-9. ]*$' out)" "$bands"

# A variant that never elects a leader fails without a value, and so without a mark.
ends_with 1 sweep crash.yaml --vary network.loss=0%,100% --set 'objectives=["uptime > 50%"]' --runs 20 --db verdicts.db
draws verdicts.db --size 2000
has 1 ' PASS"'
matches 'fails in 1 of 2'
equal 'objectives need no further panels' "$(panels)" 'downtime.total uptime'

# ---- Blocks and grids ----
ends_with 0 sweep lost.yaml --vary patroni.failsafe_mode=false,true --vary patroni.synchronous_mode=false,true --seed 1 --db switches.db
draws switches.db
omits 'label "off"' 'label "on"'
matches 'ynchronous.* off"'
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --vary cluster.nodes=3,4,5,6 --vary network.loss=0%,1%,2%,3%,4% --seed 1 --db columns.db
draws columns.db
equal 'columns of a grid' "$(widths)" 4
draws columns.db --size 8.5cm
equal 'columns of a narrow grid' "$(widths)" 2

# ---- The CSV has each metric of the picture, and a store does not cost the caption its faults ----
ends_with 0 sweep s.yaml --vary algorithm=raft,lease --set 'faults=[{at: 2s..3s, for: 2s, partition: [leader]}, {at: 6s..7s, crash: leader}]' \
    --set failure_timeout=500ms --set workload.guard=fencing --runs 5 --db store.db
draws store.db --csv store.csv
says 'Downtime' 'A partition'
equal 'rows of the downtime' "$(grep -c '^"downtime.total",' store.csv)" 2
