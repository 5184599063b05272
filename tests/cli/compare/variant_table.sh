#!/usr/bin/env bash
# variant_table.sh CONCLAVE: sweep, compare and report judge all variants in one table.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cd "$work"
unset COLUMNS
echo '{duration: 20s, cluster: {nodes: 3}, algorithm: raft, phases: fixed, faults: [{at: 10s, crash: leader}]}' >s.yaml
four=(s.yaml --runs 20 --vary 'raft.election_timeout=2s..3s,300ms..400ms,700ms..1s,150ms..300ms')
median=(--set 'objectives=[failover_time.p50 < 600ms]')
rows_are() { [ "$(awk '/^  [0-9]+m?s/ { print $1 }' out | paste -sd ' ')" = "$1" ] || fail "the rows are not: $1"; }
failures_are() { [ "$(grep -c '<failure' "$1")" = "$2" ] || fail "not $2 failures" "$1"; }

# ---- Variants that pass come first, in the order of --vary ----
ends_with 1 sweep "${four[@]}" "${median[@]}" --junit sweep.xml
matches '^  2 of 4 variants meet all objectives' '^  raft.election_timeout +failover_time.p50 < 600ms +downtime$' \
    '^  300ms..400ms +3[0-9]+ ms +PASS ' '^  700ms..1s +[78][0-9]+ ms +FAIL .* x$'
rows_are '300ms..400ms 150ms..300ms 2s..3s 700ms..1s'
failures_are sweep.xml 2
head -n -3 out >of_sweep
ends_with 1 sweep "${four[@]}" "${median[@]}" --resume --quiet && says FAIL && omits PASS
ends_with 1 sweep "${four[@]}" "${median[@]}" --resume --json && is passed 0
of_sweep=$(json 'variants[0].objectives')
ends_with 1 compare s.db --json --metric failover_time.p50 && is '[0].variants[0].objectives' "$of_sweep"
is '[0].variants[0].objectives[0].estimate' "$(json '[0].variants[0].estimate')"
ends_with 0 compare s.db --variant raft.election_timeout=300ms..400ms
ends_with 1 report s.db -o page.html
inside page.html matches '>2 of 4 variants meet all objectives' '>700ms..1s</th>.* ms FAIL</mark>'

# ---- Merged shards get the same answer ----
for shard in 0 1; do ends_with 0 sweep "${four[@]}" "${median[@]}" --shard $shard/2 --quiet; done
ends_with 0 merge merged.db s.shard0.db s.shard1.db
ends_with 1 compare merged.db --junit merged.xml && failures_are merged.xml 2
cmp -s out of_sweep || fail "sweep has another answer" out of_sweep

# ---- Too few runs fail a sweep, but not a shard ----
few=(s.yaml --runs 6 --set 'objectives=[failover_time.p99 < 2s]')
ends_with 1 sweep "${few[@]}" --db few.db && says 'too few runs'
ends_with 1 sweep "${few[@]}" --db few.db --resume --quiet --junit few.xml && says 'too few runs'
failures_are few.xml 1
ends_with 0 sweep "${few[@]}" --db shard.db --shard 0/2 --junit few.xml && failures_are few.xml 0
ends_with 1 compare few.db && says 'The runs cannot tell whether the cluster meets all objectives.'
ends_with 1 report few.db -o page.html

# ---- A variant that fails is never the best ----
slow=("${four[@]}" --set 'expect=[startup_time > 500ms]' --db slow.db)
ends_with 1 sweep "${slow[@]}" && matches '^  150ms..300ms +FAIL [0-9]+/20 '
eval "ends_with 1 $(sed -n 's/^Worst failed run: conclave //p' out)"
ends_with 1 sweep "${slow[@]}" --resume --json && is choice raft.election_timeout=700ms..1s
ends_with 1 compare slow.db --metric downtime.total && says 'Choose raft.election_timeout=700ms..1s'
ends_with 1 compare slow.db --prefer downtime.total && says 'Choose raft.election_timeout=700ms..1s'
ends_with 1 sweep "${four[@]}" --set 'expect=[elections == 0]' --db none.db --json && is choice ''
ends_with 1 compare slow.db --junit slow.xml && failures_are slow.xml 2

# ---- Stored runs fail for the same reasons as their sweep ----
strictly() { # FAILURES OPTION…
    local status=$(($1 > 0))
    rm -f strict.db
    ends_with $status sweep s.yaml --runs 3 --db strict.db --junit strict.xml --set 'objectives=[availability > 1%]' "${@:2}"
    failures_are strict.xml "$1"
    ends_with $status compare strict.db --json --junit strict.xml && failures_are strict.xml "$1"
    ends_with $status compare strict.db
}
strictly 0 --set 'expect=[elections > 0]'
strictly 1 --set 'expect=[elections == 0]'
strictly 1 --set 'expect=[stale_writes == 0]'
strictly 1 --set 'expect=[sometimes: elections > 99]'
strictly 1 --set faults.0.at=1ms --set faults.0.wait_for_leader=false
ends_with 1 report strict.db -o page.html && says 'had no target'

# ---- An incomplete sweep has no winner ----
ends_with 0 sweep "${four[@]}" --db cut.db && says 'No choice: nothing disturbed' && omits 'includ(es|ing) the start'
ends_with 0 compare cut.db --format markdown --metric availability && says '| availability including the start |'
ends_with 0 compare cut.db --format markdown --metric downtime.total && omits 'includ(es|ing) the start'
sqlite3 cut.db 'UPDATE sweep SET variants = 5'
ends_with 1 compare cut.db && says 'No choice: the sweep is incomplete' 'lacks 20 of 100' && omits 'clearly best'
ends_with 1 compare cut.db --format csv && says 'The sweep is incomplete'
ends_with 1 report cut.db -o page.html && inside page.html says '<p class="lead">No choice: the sweep is incomplete'

# ---- Any number of metrics fits ----
ends_with 1 compare slow.db --metric={failover_time,downtime,election_time}.{mean,p50,p99} --metric leader_changes
says 'leader' 'Choose raft.election_timeout=700ms..1s'

# ---- A variant that failed is best in nothing ----
ends_with 1 sweep s.yaml --runs 10 --vary raft.election_timeout=150ms..300ms,2s..3s --set 'expect=[downtime.max > 1s]' --db failed.db
ends_with 1 report failed.db -o failed.html
inside failed.html omits '<i>worst'
inside failed.html omits '>150ms..300ms</th>.*<i>best'

# ---- A run that ended early has no values ----
ends_with 1 sweep s.yaml --runs 2 --vary raft.heartbeat_interval=2ms,50ms --vary cluster.nodes=3,5 --max-events 8000 --db early.db
matches '^  2ms, 3 nodes( +-)+ +2/2$' '^  50ms, 3 nodes +[0-9.]+ ms '
says 'No values from 4 runs that ended early, the first at 3.' 'of its messages were AppendEntries'
ends_with 1 compare early.db --metric availability --format csv && matches '=2ms.*",2,2,,,,' '=50ms.*",2,0,,2,0\.9'
ends_with 1 sweep s.yaml --seeds 1..2 --vary raft.heartbeat_interval=2ms,50ms --max-events 8000 --until 'availability ± 1%' --db json.db --json
is 'variants[0].metrics.availability' '' && is 'until.variants[0].value' '' && matches '"availability": 0\.9'
ends_with 0 plot early.db --kind heatmap --metric availability --csv - && matches '^[12],[12],,,,0,.*"2ms"'
ends_with 0 plot early.db --kind sensitivity --csv - && matches ',0.002,,,,0,' ',0.05,[0-9]'
ends_with 0 plot early.db --kind messages --csv - && matches '2 ms.*,,,,0,' '50 ms.*,2,0,0$'
for kind in trade-off downtime election-time; do
    ends_with 0 plot early.db --kind "$kind" --csv - && says 50ms && omits 2ms
done
ends_with 0 plot early.db --kind downtime -o downtime.gp && inside downtime.gp says ': ended early'
for kind in storm leadership; do
    ends_with 0 plot early.db --kind "$kind" -o "$kind.gp" && inside "$kind.gp" says 'early, at 3.'
done
ends_with 1 report early.db -o page.html
inside page.html omits '>2ms, 3 nodes</th>.*data-label="(availability|downtime)" data-value="[0-9]'
