#!/usr/bin/env bash
# plot_over_time.sh CONCLAVE: the plots over time show what the database has, for any seed and range.
source "$(dirname "$0")/../../library"
cd "$work"
is_true() { # database, SQL that may read the table `drawn`
    [ "$(sqlite3 :memory: '.import --csv drawn.csv drawn' "ATTACH '$1' AS stored" "SELECT $2")" = 1 ] || fail "not true: $2" drawn.csv
}
has_spans() { # database, kind, the rows of the database
    local drawn="SELECT 0 + run, round(begin, 3), round(\"end\", 3) FROM drawn WHERE kind = '$2'"
    local stored="SELECT run_id, round(begin_ns / 1e9, 3), round(end_ns / 1e9, 3) FROM $3 AND run_id IN (SELECT id FROM run WHERE seed = 2)"
    is_true "$1" "EXISTS ($drawn) AND NOT EXISTS ($drawn EXCEPT $stored) AND NOT EXISTS ($stored EXCEPT $drawn)"
}
boxes() { grep " 0x$(sed -n "s/.*\b$1_rgb = 0x\([0-9A-F]*\).*/\1/p" drawn.gp)$" drawn.gp; } # of a colour

ends_with 0 sweep three-algorithms --runs 2 --db three.db
ends_with 0 plot three.db --kind lanes --seed 2 --csv drawn.csv -o drawn.gp --terminal
matches 'crash leader +isolate leader +pause leader$' '^ Bully .*▒▒▒' '^ Lease .*███'
has_spans three.db outage 'outage WHERE number > 0'
has_spans three.db split_brain 'conclave_split_brain WHERE 1'
has_spans three.db fault 'fault WHERE 1'
is_true three.db "abs($(boxes split | awk '{ sum += 140 * ($2 - $1) } END { print sum }') - sum(value)) < 0.01
    FROM metric JOIN run ON id = run_id WHERE seed = 2 AND name = 'effective_split_brain_time'"
ends_with 0 plot three.db --kind storm --run 1 -o drawn.gp
is_true three.db "$(boxes election | awk 'NR == 1 { print 140e9 * $1 }') > min(begin_ns) FROM fault WHERE run_id = 1"
ends_with 0 plot three.db --kind lanes --variant raft --terminal
omits 'split brain'
refuses 'no run has the seed 9' plot three.db --kind lanes --seed 9 --terminal
refuses 'takes no --seed' plot three.db --kind downtime --seed 1 --terminal
for kind in lanes storm leadership terms; do
    ends_with 0 plot three.db --kind $kind --x-range 45s..70s --terminal
    says 'isolate leader'
    omits 'crash leader' 'pause leader'
done
refuses 'the run ends at 140 s' plot three.db --kind lanes --x-range 3m..4m --terminal

# Labels: adjacent marks share their sum, a leadership has one, and a node's row has its faults.
ends_with 0 plot three.db --kind lanes --variant raft --x-range 0s..1h --terminal
says " $(sqlite3 three.db 'SELECT CAST(round(sum(end_ns - begin_ns) / 1e6) AS INT) FROM outage WHERE run_id = 1 AND number > 0') ms total"
ends_with 0 plot three.db --kind leadership --variant lease -o drawn.gp
[ "$(grep -cE "^set label .(term )?4. " drawn.gp)" = 1 ] || fail 'term 4 has not one label' drawn.gp
inside drawn.gp says 'fault on this node'
ends_with 0 timeline three-algorithms --variant lease --format svg
matches 'these [0-9.]+ ms are magnified'

# A bar is a rate. One that is shorter than a second is a count.
ends_with 0 run latency-storm --db rate.db
ends_with 0 plot rate.db --kind storm --terminal
matches 'rounds per second' '^ +8( |$)'
ends_with 0 plot three.db --kind storm --run 1 --x-range 19s..22s --terminal
matches 'rounds per 100 ms' '^ +2 *$'
ends_with 0 plot three.db --kind storm --y-range 0..40 --terminal
matches '^ +40 *$'
refuses 'bars begin at 0' plot three.db --kind storm --y-range 1..4 --terminal

# A handover is no split brain, in runs of any release.
as_before="DELETE FROM conclave_split_brain; DELETE FROM metric WHERE name = 'split_brain'"
ends_with 0 run three-algorithms --variant bully --set 'faults=[{at: 5s, for: 5s, crash: leader}]' --db handover.db
is_true handover.db "value > 0 FROM metric WHERE name = 'effective_split_brain_time'"
for change in 'SELECT 1' "$as_before"; do
    sqlite3 handover.db "$change" >/dev/null
    ends_with 0 plot handover.db --kind leadership --terminal
    omits 'split brain' overlap 'cannot commit'
done
ends_with 0 timeline handover.db --run 1 --from 9s --to 12s --format svg
omits 'split brain'

# If the longest outage has no room for its label, no shorter one gets one.
sqlite3 handover.db 'UPDATE outage SET begin_ns = 10e9, end_ns = 10.9e9 WHERE number = 1; DELETE FROM outage WHERE number > 1;
    INSERT INTO outage (run_id, number, begin_ns, end_ns) VALUES (1, 2, 15e9, 15.011e9)'
ends_with 0 plot handover.db --kind lanes --x-range 0s..100s -o drawn.gp
inside drawn.gp says '"900 ms"' # at its left
sqlite3 handover.db 'UPDATE outage SET begin_ns = begin_ns - 9e9, end_ns = end_ns - 9e9'
ends_with 0 plot handover.db --kind lanes -o drawn.gp
inside drawn.gp omits '900 ms' '"11 ms'

# Earlier releases stored no periods of split brain, and their runs may not repeat.
sqlite3 three.db "$as_before; UPDATE run SET events = events + 1"
ends_with 0 plot three.db --kind lanes --csv drawn.csv
is_true three.db "group_concat(DISTINCT label) = 'bully,lease' FROM drawn WHERE kind IN ('split_brain', 'overlap')"
sqlite3 three.db 'UPDATE leadership SET term = term + 1'
ends_with 1 plot three.db --kind terms --terminal
says 'differs from the stored run'
sqlite3 three.db "UPDATE run SET scenario_text = 'unknown: key'"
ends_with 1 plot three.db --kind terms --terminal
says 'cannot repeat the run'

ends_with 0 run latency-storm --db storm.db
ends_with 0 plot storm.db --kind terms --csv drawn.csv
is_true storm.db "count(*) > 300 AND max(ifnull(abs(time - begin_ns / 1e9), 1)) < 1e-5
    FROM conclave_candidacy LEFT JOIN (SELECT node, 0 + term AS term, min(time) AS time FROM drawn GROUP BY 1, 2) USING (node, term)"
is_true storm.db 'count(*) = 5 FROM drawn WHERE 0 + term = (SELECT max(term) FROM leadership)'
ends_with 0 plot storm.db --kind storm --x-range 70s..90s --csv drawn.csv
is_true storm.db 'sum(failed_rounds) = (SELECT count(*) FROM conclave_round WHERE started_ns BETWEEN 70e9 AND 90e9) FROM drawn'
ends_with 0 plot storm.db --kind leadership -o drawn.gp
is_true storm.db "count(*) = $(boxes storm | wc -l) FROM conclave_storm"
inside drawn.gp says 'latency 100..250 ms'
ends_with 0 plot storm.db --kind terms --x-range 50s..130s -o drawn.gp
inside drawn.gp says "$(sqlite3 storm.db 'SELECT rounds FROM conclave_storm') disruptive rounds"
[ "$(awk 'NF == 2 && $1 == "1.00000"' drawn.gp | sort -u | wc -l)" = 1 ] || fail 'equal terms are drawn apart'

ends_with 1 run latency-storm --set duration=5s --set 'faults=[]' --set network.loss=100% --db none.db
ends_with 0 plot none.db --kind lanes --terminal
says 'no leader, ≥ 5 s'

# Beyond the budget of marks, a lane has a summary.
ends_with 0 run latency-storm --set duration=20m --set cluster.nodes=3 --set 'faults=[{every: 1s, for: 400ms, crash: leader}]' --db many.db
ends_with 0 plot many.db --kind lanes -o drawn.gp --terminal
says ' outages, ' 'too short to draw to scale'
is_true many.db "count(*) > 600 AND $(boxes outage | wc -l) <= 600 FROM outage"

ends_with 0 run quickstart --set algorithm=bully --set workload.guard=none --set 'expect=[]' --db stale.db
ends_with 0 plot stale.db --kind leadership --terminal
matches '^ +n5 .*www'

# A crash without `for` lasts until each target starts again, or until `settle` or the end of the run.
cat >down.yaml <<'YAML'
duration: 60s
algorithm: raft
cluster: {nodes: 7}
faults: [{at: 5s, crash: [n1, n2]}, {at: 10s, restart: n1}, {at: 20s, restart: n2}, {at: 30s, kill: n3}]
YAML
ends_with 0 plot down.yaml --kind lanes --csv drawn.csv
inside drawn.csv says '"fault",5,20,"crash"' '"fault",10,10,"restart"' '"fault",30,60,"kill"'
ends_with 0 plot down.yaml --set settle=20s --kind lanes --csv drawn.csv
inside drawn.csv says '"fault",30,60,"kill"'
ends_with 0 plot down.yaml --kind leadership -o drawn.gp
ends=$(boxes target | awk '{ printf "%.0f-%.0f\n", 60 * $1, 60 * $2 }' | paste -sd ' ')
[[ $ends == '5-10 10-10 5-20 20-20 30-60' ]] || fail "the faults and restarts of n1, n2 and n3 last $ends" drawn.gp
