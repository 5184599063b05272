#!/usr/bin/env bash
# plot_overview.sh CONCLAVE: `overview` and `distribution` draw the values that SQL finds, and show each failure where it occurs.
source "$(dirname "$0")/../library"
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
of_raft() { sqlite3 s.db "SELECT printf('%.3f', $1) FROM run JOIN $2 AND run_id = id AND algorithm = 'raft' $3"; }
downtime="metric ON name = 'downtime.total'"
failover() { of_raft '(decided_ns - vacant_ns) / 1e6' "election ON election.outcome = 'won' AND vacant_ns > 0" "ORDER BY decided_ns - vacant_ns LIMIT 1 OFFSET $1"; }

# ---- Rows ----
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --seeds 1..8
draws s.db
says '"Median failover time"' '"Split-brain time per run"'
omits Storms
has 1 '"(split brain)"'
draws s.db --metric downtime.total --variant raft --csv s.csv
equal dots "$(marks 0 2)" "$(of_raft '1000 * value' "$downtime" 'ORDER BY value')"
equal mean "$(marks 2 2)" "$(of_raft '1000 * avg(value)' "$downtime" '')"
equal CSV "$(awk -F, 'NR == 2 { printf "%.3f", 1000 * $2 }' s.csv)" "$(marks 2 2)"
draws s.db --metric failover_time.p50
equal 'the median of all 16 failovers' "$(marks 2 2)" "$(failover 7)"

draws s.db --metric lost_writes
has 2 '"no value"'
order() { grep -o '"raft"\|"bully"' out | paste -sd ' '; }
equal 'the order of --vary' "$(order)" '"raft" "bully"'
draws s.db --variant bully --variant raft
equal 'the order of --variant' "$(order)" '"bully" "raft"'
draws s.db --kind sensitivity --metric availability
equal 'the points with split brain' "$(sed -n 's/.* at \([0-9]\), .*split_rgb.*/\1/p' out)" 2

ends_with 1 sweep s.yaml --vary algorithm=raft,bully --seeds 1..8 --set 'objectives=["downtime.total < 250ms"]' --db goal.db
draws goal.db
has 2 '^set arrow from 250, .*objective'
has 1 ' FAIL"'

# ---- Distributions ----
draws s.db --kind distribution --csv all.csv
equal 'minimum, maximum and p25' "$(marks 1 2 | tail -3)" "$(failover 0; failover 15; failover 3)"
equal p75 "$(marks 1 3 | tail -1)" "$(failover 11)"
equal 'rows of the CSV' "$(grep -c raft all.csv)" 16
draws s.db --kind distribution --metric leader_changes --style histogram
equal 'the only bin' "$(marks 1 2) $(marks 1 3)" '1.500 2.500'
for style in cdf:25 tail:75; do
    draws s.db --kind distribution --style "${style%:*}" --variant raft
    equal "$style" "$(awk -v share="${style#*:}" 'NF == 2 && $2 == share { printf "%.3f", $1 }' out)" "$(failover 3)"
done
refuses 'not `violin`' plot s.db --kind distribution --style violin --terminal
refuses 'takes no --style' plot s.db --style box --terminal
refuses 'takes no --run' plot s.db --kind overview --run 1 --terminal

# ---- Curves; Raft elects nobody at 400 ms ----
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --vary cluster.nodes=3,5 --vary network.latency=1ms,9ms,400ms --seeds 1..2 --db grid.db
draws grid.db --metric failover_time.p50
has 2 '^series = 2$'
has 2 '"no leader"'
has 2 'at 400, graph .* linetype 1 '
says '"3 nodes"' '"5 nodes"'
inside out omits 'had no target'
inside err says 'had no target'
draws grid.db --variant 'bully, 5 nodes'
says 'look[1] = 2'
draws grid.db --variant 'raft, 400ms latency, 3 nodes'
says '"no leader"'
ends_with 0 plot grid.db --metric availability --metric storms -o grid.svg
inside grid.svg says '100 %'

# ---- Many runs and variants ----
ends_with 0 sweep s.yaml --set duration=1s --set 'faults=[]' --seeds 1..700 --db many.db
draws many.db --metric startup_time
equal 'the budget of dots' "$(marks 0 2 | wc -l)" 600
says 'A row shows 600 runs'
ends_with 0 sweep s.yaml --vary "network.latency=$(seq -f %gms -s, 61)" --seed 1 --db rows.db
draws rows.db --kind distribution
says 'The first 60 of 61 variants'
