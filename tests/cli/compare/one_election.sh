#!/usr/bin/env bash
# one_election.sh CONCLAVE: which metrics run, the tables, the plots and the report show for a study of one election, and for
# other studies without downtime.
source "$(dirname "$0")/../../library"
cd "$work"

cat >manual.yaml <<'YAML'
duration: 3s
cluster: {nodes: 8}
algorithm: bully
network: {latency: 1ms}
campaigns: manual
faults: [{at: 1s, campaign: all}]
YAML
printf 'duration: 1s\ncluster: {nodes: 8}\nalgorithm: ring\nnetwork: {latency: 1ms}\n' >rings.yaml
costs=(election_messages convergence_rounds convergence_time)

# sweeps DB ARGUMENT…: stores five runs of each variant.
sweeps() { ends_with 0 sweep "${@:2}" --runs 5 --db "$1"; }
n_log_n='n log\342\202\202 n'
draws() { ends_with 0 plot "$@" -o - --format gp; }
csv_metrics() { awk -F, 'NR > 1 { print $1 }' "$1" | uniq | xargs; }

# `run` prints the costs in place of zeros, for one seed and for many.
for runs in 1 3; do
    ends_with 0 run manual.yaml --runs $runs
    says "${costs[@]}"
    omits downtime.total
    ends_with 0 run rings.yaml --set network.topology=complete --runs $runs
    says "${costs[@]}"
    ends_with 0 run rings.yaml --runs $runs
    omits "${costs[@]}"
done
ends_with 0 run manual.yaml --runs 3 --json
holds "(SELECT value ->> 'p50' FROM json_each(j, '\$.scenarios[0].distributions') WHERE value ->> 'metric' = 'election_messages') = 70"
failover='faults=[{at: 1ms, campaign: all}, {at: 1s, crash: leader}, {at: 1001ms, campaign: lowest}]'
ends_with 0 run manual.yaml --set "$failover"
says "${costs[@]}" downtime.total

# Each table has its own stars: the ring sends fewer messages, and Bully needs fewer rounds. A `campaign` is no missed fault.
sweeps sizes.db manual.yaml --vary algorithm=bully,ring --vary cluster.nodes=8,32
matches 'bully +70 +1054$' 'ring +23\* +95\*$' 'bully +1\* +1\*$' 'ring +15 +63$' 'ring +15 ms +63 ms$'
omits 'owntime' 'misses' 'Tolerated' 'was tested' 'timeout'
ends_with 0 compare sizes.db --all
says 'convergence_rounds'
omits 'owntime'
ends_with 0 compare sizes.db --format latex
says 'lection messages' 'onvergence rounds'
ends_with 0 compare sizes.db --json
holds "j ->> '\$[0].metric' = 'election_messages' AND j ->> '\$[1].metric' = 'downtime.total' AND j ->> '\$[#-1].metric' = 'convergence_time'"
ends_with 0 plot sizes.db --csv sizes.csv
[ "$(csv_metrics sizes.csv)" = "election_messages convergence_rounds" ] || fail "the CSV has $(csv_metrics sizes.csv)"
draws sizes.db --x cluster.nodes
says 'Election messages' 'Convergence rounds' "$n_log_n"
omits 'Convergence time' 'owntime' 'Unequal timeouts'
draws sizes.db --kind messages
says 'Election messages' "$n_log_n"
if installed gnuplot; then
    ends_with 0 report sizes.db -o -
    says 'class="caption">Election messages' 'class="caption">Convergence rounds'
    omits 'alert rules' 'Downtime of each algorithm'
fi

# Nothing is recommended, unless the user asks for it. The smallest cluster wins nothing.
ends_with 0 sweep manual.yaml --vary algorithm=bully,ring --runs 5 --db list.db --json
is choice algorithm=ring && is metric election_messages
ends_with 0 compare list.db --prefer convergence_time
says 'Choose bully'
sweeps initiators.db manual.yaml --vary faults.0.campaign=lowest,highest --vary cluster.nodes=4,8
matches 'highest +3 +7$'
omits 'smallest' '\*'

sweeps jitter.db manual.yaml --vary algorithm=bully,ring --set network.latency=1ms..2ms
says 'convergence time'
omits rounds

# Split brain stays visible, in the first sentence, in the table and in the plot.
parted='faults=[{at: 0s, for: 250ms, partition: [[n1, n2]]}, {at: 1ms, campaign: all}]'
sweeps parted.db manual.yaml --vary algorithm=bully,ring --set "$parted"
matches 'has split brain' 'bully .* 301 +301 ms +5/5$'
draws parted.db
says 'Election messages' ' split brain"'

# A lost leader, and runs without these metrics, keep the usual table.
sweeps failover.db manual.yaml --vary algorithm=bully,ring --set "$failover"
says downtime
omits convergence
ends_with 0 compare failover.db --json && omits convergence
sqlite3 list.db "DELETE FROM metric WHERE name LIKE 'convergence%' OR name = 'election_messages'"
ends_with 0 compare list.db
says downtime
omits convergence

# Without downtime, the plot shows the messages, as the table does.
sweeps rings.db rings.yaml --vary algorithm=ring,hirschberg_sinclair --vary cluster.priorities=ascending,descending \
    --vary cluster.nodes=4,16,128
says 'Messages per election'
ends_with 0 plot rings.db --csv rings.csv
[ "$(csv_metrics rings.csv)" = "messages_per_election messages_per_second" ] || fail "the CSV has $(csv_metrics rings.csv)"
draws rings.db
says 'Messages per election' 'No run had any downtime'
omits '"Downtime"'

# Exact counts have no bars, and counts that vary have some.
bars() { awk '/^\$curve/ { on = 1; next } /^END_OF_DATA/ { on = 0 } on && NF == 4 && $4 != "NaN" && $4 > $3' out | wc -l; }
draws rings.db --kind messages
[ "$(bars)" = 0 ] || fail "counts on which all runs agree have bars"
sweeps shuffled.db rings.yaml --set cluster.priorities=shuffled --vary cluster.nodes=16,32
draws shuffled.db --kind messages
[ "$(bars)" = 2 ] || fail "counts that vary have $(bars) bars"

# A count of messages over the size has the guides, also for a small range of sizes, and beside an overlay.
sweeps small.db rings.yaml --vary cluster.nodes=4,8,16
draws small.db && says "$n_log_n"
printf 'x,y\n4,11\n16,47\n' >formula.csv
draws sizes.db --metric election_messages --overlay formula.csv && says "$n_log_n"

# The campaign that begins the election is no fault, so `why` can blame the crash.
ends_with 0 why count-echo --set 'faults=[{at: 1ms, campaign: n1}, {at: 3ms, crash: n7}]' --no-advice --json
is 'attributions[0].kind' one && is 'causes[0].kind' crash

# Failed elections are cheap, so a variant that often elects nobody does not win.
ends_with 0 sweep manual.yaml --set cluster.nodes=5 --set 'network={loss: 30%}' --set faults.0.campaign=n1 \
    --vary algorithm=raft,bully --runs 20 --db lossy.db
says 'No choice: every safe variant stays down'
ends_with 0 sweep manual.yaml --set algorithm=raft --set 'network={loss: 30%}' --set faults.0.campaign=n1 \
    --vary raft.pre_vote=true,false --vary cluster.nodes=5,7 --runs 40 --db lossy-grid.db
omits '^(Least|Lowest|Fewest) '

# An isolated leader of Bully causes no downtime, but its writes stop. That is a failover, also on a named graph.
echo '{algorithm: bully, cluster: {nodes: 3}, network: {topology: complete}, duration: 10s,
  workload: {interval: 100ms, guard: fencing}, faults: [{at: 3s..4s, for: 5s, isolate: leader}]}' >isolated.yaml
sweeps isolated.db isolated.yaml --vary failure_timeout=200ms,3s
omits election_messages
