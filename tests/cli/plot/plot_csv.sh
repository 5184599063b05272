#!/usr/bin/env bash
# plot_csv.sh CONCLAVE: each row of a plot's CSV equals what the plot draws, and `trade-off` marks the choice.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"

cat >s.yaml <<'YAML'
duration: 20s
cluster: {nodes: 3}
algorithm: raft
network: {latency: 1ms..5ms}
faults: [{at: 3s, for: 4s, isolate: leader}, {at: 12s, crash: leader}]
YAML
draws() { ends_with 0 plot "$@" -o - --format gp --csv drawn.csv; }
query() { sqlite3 -separator ' ' :memory: '.import --csv drawn.csv drawn' "$1"; }
# block NAME COLUMNS: these columns of all such blocks of data, each after the metric of its panel
block() {
    awk -v name="^[$]$1[0-9]* <<" '/^# [a-z_.0-9 ]*: (x|value), / { metric = $2; is_metric = sub(":", "", metric); seen = 1 }
        $0 ~ name { on = 1; next } /^END/ { on = 0 } on && NF && (is_metric || !seen) { print metric, $0 }' out | cut -d' ' -f"$2"
}
same() { [ -n "$2" ] && [ "$(sort <<<"$2")" = "$(sort <<<"$3")" ] || fail "$1: the CSV has $2, but the plot $3"; }
of_metrics="FROM drawn WHERE metric NOT LIKE '% %' AND estimate <> ''"

# ---- Curves: each point, with the ends of its band ----
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --vary cluster.nodes=3,5,7 --vary network.latency=1ms,2ms --runs 8 --db grid.db
for options in '' '--kind sensitivity' '--kind messages' '--metric downtime.total --metric messages_per_second --interval standard' \
    '--metric downtime.total --interval conservative --y-range 0s..1m'; do
    read -ra words <<<"$options"
    draws grid.db "${words[@]}"
    same "curves with '$options'" "$(query "SELECT metric, x, estimate, low, high $of_metrics")" "$(block curve 1-5)"
done
draws grid.db
same 'the names of a point' "$(query "SELECT printf('%.6f', estimate), runs $of_metrics AND metric = 'downtime.total'
        AND facet LIKE '%2%' AND series = 'Raft' AND x = '5'")" \
    "$(sqlite3 -separator ' ' grid.db "SELECT printf('%.6f', avg(value)), count(*) FROM run JOIN metric ON run_id = id
        WHERE name = 'downtime.total' AND variant = 'algorithm=raft, cluster.nodes=5, network.latency=2ms'")"
same 'the problem' "$(query "SELECT series, estimate, count(*) FROM drawn WHERE metric = 'share of runs with split brain' AND 0 + estimate > 0 GROUP BY 1, 2")" 'Bully 1 6'

# ---- Rows: each value, with its interval ----
ends_with 0 sweep s.yaml --vary algorithm=raft,bully,lease --runs 4 --db rows.db
draws rows.db
same rows "$(query "SELECT metric, estimate $of_metrics")" "$(block rows 1-2)"
same 'the failure' "$(query "SELECT estimate FROM drawn WHERE metric = 'share of runs with split brain' AND series = 'Bully'")" 1
same 'its mean time' "$(query "SELECT printf('%.6f', estimate) FROM drawn WHERE metric LIKE 'mean time of split brain %' AND series = 'Bully'")" \
    "$(sqlite3 rows.db "SELECT printf('%.6f', avg(value)) FROM run JOIN metric ON run_id = id
        WHERE name = 'effective_split_brain_time' AND algorithm = 'bully'")"
draws rows.db --metric downtime.total --interval standard
same intervals "$(query "SELECT count(*) $of_metrics AND 0 + low < 0 + estimate AND 0 + estimate < 0 + high")" 3

# ---- A distribution: each step of its curves ----
draws rows.db --kind downtime --log none
same steps "$(query "SELECT DISTINCT printf('%.4f', value) FROM drawn")" "$(block curves 2 | xargs printf '%.4f\n' | sort -u)"

# ---- A trade-off: each point with its bars, its label, and the choice ----
cat >stalls.yaml <<'YAML'
duration: 90s
algorithm: raft
raft: {pre_vote: true, check_quorum: true}
cluster: {nodes: 3}
hiccups: [{pause: all, every: "exponential(30s)", for: 100ms..1s}]
faults: [{at: 40s..50s, for: 20s, wait_for_leader: true, isolate: leader}]
YAML
ends_with 0 sweep stalls.yaml --vary algorithm=raft,bully --vary failure_timeout=250ms,500ms,1s,2s,4s --runs 12 --db timeouts.db
draws timeouts.db --kind trade-off --x failover_time.p50 --y messages_per_second --log none --interval standard
same points "$(query 'SELECT x, x_low, x_high, y, y_low, y_high FROM drawn')" "$(block points 2-7)"
says '"250 ms"' '"4 s"' '"choice: 2 s"'
same 'the choice' "$(query 'SELECT label FROM drawn WHERE chosen')" 'raft, failure_timeout=2s'
ends_with 0 compare timeouts.db --json
same 'the verdict' "$(sqlite3 :memory: "SELECT CAST(readfile('out') AS TEXT) ->> '\$[0].choice'")" 'algorithm=raft, failure_timeout=2s'
draws timeouts.db --kind trade-off --variant raft
omits choice

# One large value, or a 0 beside it, does not flatten the others.
sqlite3 timeouts.db "UPDATE metric SET value = (SELECT CASE variant WHEN 'algorithm=bully, failure_timeout=1s' THEN 30
    WHEN 'algorithm=raft, failure_timeout=2s' THEN 0 ELSE 2 END FROM run WHERE id = run_id) WHERE name = 'elections'"
draws timeouts.db --kind trade-off --y elections
matches '^set logscale y'
same 'all points' "$(query 'SELECT count(*) FROM drawn')" "$(block points 5 | grep -vc NaN)"
draws timeouts.db --kind trade-off --y elections --log none
omits '^set logscale y'
