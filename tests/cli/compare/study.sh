#!/usr/bin/env bash
# study.sh CONCLAVE: several factors have the same roles in every format, and the values are those that SQL finds.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
export LC_ALL=C.UTF-8
unset COLUMNS
cd "$work"

echo '{duration: 4s, cluster: {nodes: 3}, algorithm: raft, faults: [{at: 1s, for: 2s, isolate: leader}]}' >s.yaml
equal() { [ -n "$2" ] && [ "$2" = "$3" ] || fail "$1: $2 is not $3"; }
has() { equal "lines with $2" "$(grep -c -- "$2" out)" "$1"; }
draws() { ends_with 0 plot "$@" -o - --format gp; }
downtimes() { echo "(SELECT 1000 * value AS v FROM run JOIN metric ON run_id = id AND name = 'downtime.total' WHERE variant = '$1')"; }

# ---- Roles ----
ends_with 0 sweep s.yaml --runs 4 --vary network.loss=0%,1% --vary algorithm=raft,bully --vary network.latency=9ms,1ms,4ms --vary cluster.nodes=3,5
matches '^  loss +nodes +latency +raft +bully$'
cell=$(downtimes 'network.loss=0%, algorithm=raft, network.latency=1ms, cluster.nodes=5')
mean=$(sqlite3 s.db "SELECT printf('%.0f', avg(v)) FROM $cell")
matches "^ +5 +1ms +$mean ms .* !\$"
ends_with 0 compare s.db --format markdown
says '| loss | nodes | latency | raft | bully |'
verdict=$(head -1 out)
ends_with 0 compare s.db --format markdown --series cluster.nodes --x network.loss --interval standard
says '| algorithm | latency | loss | 3 nodes | 5 nodes |'
equal 'the verdict in another view' "$(head -1 out)" "$verdict"
refuses 'did you mean `cluster.nodes`' compare s.db --series cluster.node
refuses '`algorithm`' plot s.db --series algorithm --x algorithm --terminal
refuses '`wide`' compare s.db --interval wide
refuses '--json' compare s.db --interval standard --json
refuses '`network.loss`' sweep s.yaml --vary network.loss=0%,1% --x network.los --db wrong.db
[ ! -e wrong.db ] || fail "a wrong key has cost runs"

# ---- Student's t is 3.1824 for 3 degrees of freedom ----
variance=$(sqlite3 s.db "SELECT (sum(v * v) - sum(v) * avg(v)) / 3 FROM $cell")
margin=$(awk -v variance="$variance" 'BEGIN { print int(3.1824 * sqrt(variance / 4)) + 1 }')
ends_with 0 compare s.db --format latex --interval standard
says '{lllr}' " & 5 & 1ms & \$$mean \\pm $margin" Student
has 2 '^Packet loss & ' # side by side, the two algorithms would be wider than the page
ends_with 0 compare s.db --format latex --interval standard --metric leader_changes
says '{lllrr}' '& raft & bully'
draws s.db --metric downtime.total --interval standard --csv s.csv
equal 'the bar' "$(awk -F, '/0%.* 5 nodes","Raft",0.001,/ { print int(1000 * ($(NF - 3) - $(NF - 5))) + 1 }' s.csv)" "$margin"

# ---- Panels ----
for kind in overview:8 sensitivity:8 messages:12; do
    draws s.db --kind "${kind%:*}"
    has "${kind#*:}" '^.curve2 <<' # bully has a curve in each facet of both panels
    has 1 '"Bully (split brain)"' # in the key
    has 1 '"Runs with split brain"'
done
draws s.db
# The first row is that of 0% loss, and the second column that of 5 nodes.
equal 'the first point of the second facet' "$(awk '/^.curve1 <</ && ++facet == 2 { getline; printf "%.0f", 1000 * $2 }' out)" "$mean"
draws s.db --metric leader_changes --metric elections --y-range 0..7 --y-range 0..9
equal 'the ranges of the facets' "$(sed -n 's/^set yrange .0:\(.\).$/\1/p' out | paste -sd ' ')" '7 7 7 7 9 9 9 9'
draws s.db --series network.latency --x cluster.nodes
has 8 '^.curve3 <<' # one in each facet of both panels
ends_with 0 report s.db -o s.html
equal 'the beginning of the report' "$(grep -o '<figure>\|<table class="[a-z]*"' s.html | sed -n 1,2p | paste -sd ' ')" '<figure> <table class="blocks"'

# ---- Too many panels ----
ends_with 0 sweep s.yaml --runs 1 --vary algorithm=raft,bully --vary network.latency=1ms,2ms,3ms,4ms,5ms,6ms \
    --vary network.loss=0%,1%,2%,3%,4%,5% --vary cluster.nodes=4,3,5 --db many.db
[ "$(wc -l <out)" -le 50 ] || fail "more than 50 lines"
matches '4 nodes.*--all' 'not shown: [0-9]+ '
ends_with 0 compare many.db --all --metric downtime.total
has 18 '^  *6ms '
draws many.db
has 6 '^# downtime.total'
matches 'Only for 4 nodes.*--variant' '72'
draws many.db --y cluster.nodes
says '"3 nodes"' '"4 nodes"' '"5 nodes"'

# ---- Failures: the mean of all runs, and a column for each combination of switches ----
ends_with 0 sweep s.yaml --runs 12 --each-fault --vary raft.pre_vote=false,true --vary raft.check_quorum=false,true --db faults.db \
    --set 'faults=[{name: one, at: 1s, crash: n1}, {name: all, at: 1s, crash: leader}]'
matches '^  raft.pre_vote +false +false +true +true$' '^  raft.check_quorum +false +true +false +true$'
cell=$(downtimes 'one, raft.pre_vote=false, raft.check_quorum=false')
equal 'only some runs have downtime' "$(sqlite3 faults.db "SELECT min(v) = 0 AND max(v) > 0 FROM $cell")" 1
matches "^  one +$(sqlite3 faults.db "SELECT printf('%.3g', avg(v)) FROM $cell") ms"

# ---- The headline counts the cells with split brain, and these get no star ----
crash=(s.yaml --set 'faults=[{at: 1s..2s, crash: leader}]' --set failure_timeout=200ms --vary 'algorithm=raft,bully')
ends_with 0 sweep "${crash[@]}" --runs 40 --vary network.loss=0%,50% --vary cluster.nodes=3,5 --metric downtime.total --db lucky.db
matches '^  3 +0% .* ms( !)?$' '^  Split brain: +bully with 50% loss$'
omits '\*!' 'bully does best'
two=(s.yaml --runs 3 --each-fault --vary 'algorithm=raft,bully' --set duration=9s
    --set 'faults=[{at: 4s, for: 500ms, isolate: leader}, {at: 4s, crash: leader}]')
ends_with 0 sweep "${two[@]}" --vary failure_timeout=200ms,300ms --db short.db
matches '^  Split brain: +bully under "[^"]*"$'
ends_with 0 sweep "${two[@]}" --vary failure_timeout=200ms,1s --db long.db
matches '^  Split brain: +bully under "[^"]*" with failure_timeout=200ms$'
ends_with 0 compare short.db --interval standard
matches '± [0-9.]+ ms' 'split brain [0-9.]+ ms'
draws short.db --x variant

# ---- Runs without a leader have no downtime, and must not vanish ----
ends_with 0 sweep s.yaml --runs 8 --set 'faults=[]' --vary network.loss=0%,1%,2% --vary cluster.nodes=3,5 \
    --vary raft.election_timeout=3s..8s,6s..9s --db late.db
matches '^  3s..8s +0% +0 s, no leader in [1-7] run' '^  6s..9s +0% +no leader +no leader'
draws late.db
says 'never elects a leader"' '"Runs with no recovery"'
