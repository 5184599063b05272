#!/usr/bin/env bash
# plot_equals_compare.sh CONCLAVE: each kind of comparison plot has the numbers and the choice of `compare --json`.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"

cat >s.yaml <<'YAML'
scenario: Scheduler
duration: 40s
algorithm: raft
raft: {pre_vote: true, check_quorum: true}
cluster: {nodes: 3}
failure_timeout: 2s
hiccups: [{pause: all, every: "exponential(30s)", for: 100ms..1s}]
faults: [{at: 15s..20s, for: 15s, wait_for_leader: true, isolate: leader}]
YAML
both=(--vary 'algorithm=raft,bully' --runs 8 --quiet)

draws() { ends_with 0 plot "$@" --size 2000x1400 -o plot.gp --csv plot.csv; }
title() { sed -n 's/^set label "\([^"]*\)".* 1.15 \* font_size.*/\1/p' plot.gp | paste -sd ' '; }
has_title() { [ "$(title)" = "$1" ] || fail "the title is '$(title)', not '$1'"; }

# judges DB [OPTION…]: the table `judged` of all.db gets a row for each metric and variant of compare's JSON. The
# estimated rate is a metric, too. `place` counts the variants.
judges() {
    ends_with 0 compare "$@" --json
    rm -f all.db
    sqlite3 -bail all.db "
        CREATE TABLE row AS SELECT t.value ->> 'metric' AS metric, t.value ->> 'choice' AS choice, v.key + 1 AS place, v.value AS v
            FROM json_each(CAST(readfile('out') AS TEXT)) t, json_each(t.value, '\$.variants') v;
        CREATE TABLE judged AS
            SELECT metric, place, v ->> 'variant' AS variant, v ->> 'estimate' AS estimate, v ->> 'low' AS low, v ->> 'high' AS high FROM row
            UNION ALL SELECT 'false failovers per day', place, v ->> 'variant', r ->> 'value', r ->> 'low', r ->> 'high'
            FROM (SELECT *, v ->> 'false_failovers_per_day' AS r FROM row) WHERE r IS NOT NULL"
}
sql() { sqlite3 -bail all.db 'DROP TABLE IF EXISTS drawn' '.import --csv plot.csv drawn' "$1"; }

# agrees METRIC COUNT SELECT: the query gives a value `v` for each of so many variants, in their order. They equal those
# in the column $column of `judged`.
agrees() {
    local equal
    equal=$(sql "SELECT count(*) FROM (SELECT row_number() OVER () AS place, v FROM ($3)) JOIN judged USING (place)
                 WHERE metric = '$1' AND v <> '' AND abs(v - ${column:-estimate}) <= 1e-7 * ${column:-estimate}")
    [ "$equal" = "$2" ] || fail "only $equal of $2 values of $1 equal the ${column:-estimate} of compare" plot.csv
}
board_agrees() { agrees "$1" "$2" "SELECT ${column:-estimate} AS v FROM drawn WHERE metric = '$1'"; }
rate='false failovers per day'

# ---- A choice among timeouts ----
ends_with 0 sweep s.yaml "${both[@]}" --vary failure_timeout=500ms,1s,2s,4s --db timeouts.db
judges timeouts.db --prefer downtime.total --metric={failover_time.p50,lost_time,downtime.mean,reelection_time.mean}
choice=$(json '[0].choice')
[[ $choice =~ ^algorithm=raft,\ failure_timeout=([0-9]+)s$ ]] || fail "compare chooses '$choice'"
seconds=${BASH_REMATCH[1]}
answer="Choose Raft with failure timeout $seconds s"

draws timeouts.db
has_title "$answer"
inside plot.gp matches '^set label "Scheduler '
board_agrees downtime.total 8
board_agrees failover_time.p50 8
board_agrees "$rate" 8
column=high board_agrees "$rate" 4 # the others have no upper end
[ "$(grep -c "^set label \"\" at $seconds, .*pointtype 6" plot.gp)" -ge 1 ] || fail "no ring is at $seconds s" plot.gp
# Each point of a curve is a row of the CSV, so none is shifted, and a rate of 0 has none.
points=$(sed -n "/^# $rate:/,/^plot/p" plot.gp | awk '/^[0-9]/ { print $1, $2 }')
[ "$points" = "$(sql "SELECT x || ' ' || estimate FROM drawn WHERE metric = '$rate' AND estimate + 0 > 0")" ] \
    || fail "the rates are drawn at other places: $points" plot.csv
[ "$(wc -l <<<"$points")" -lt 8 ] || fail "no rate is 0"
inside plot.gp says '"1/month"' '"4 s"' 'A curve ends where no false failover was found'
inside plot.gp omits 'set logscale x' '1 a (year|month)'

draws timeouts.db --kind sensitivity
has_title "$answer"
board_agrees lost_time 8

draws timeouts.db --kind trade-off
has_title "$answer"
agrees lost_time 8 'SELECT x AS v FROM drawn'
column=high agrees lost_time 8 'SELECT x_high AS v FROM drawn'
agrees "$rate" 8 "SELECT y AS v FROM drawn WHERE y_metric = '$rate'"
[ "$(sql 'SELECT variant FROM drawn JOIN judged ON place = drawn.rowid WHERE chosen = 1 GROUP BY 1')" = "$choice" ] \
    || fail "the trade-off marks another choice" plot.csv
inside plot.gp says '"too many"' '"1/month"'
inside plot.gp omits '"False failovers: '

draws timeouts.db --kind heatmap
has_title "$answer"
agrees lost_time 8 'SELECT estimate AS v FROM drawn ORDER BY x_value DESC, y'
inside plot.gp matches '"False failovers: .* s has [0-9]+ a month' # a shorter timeout loses less time

means='SELECT avg(value) AS v FROM drawn GROUP BY label ORDER BY min(rowid)'
draws timeouts.db --kind downtime
has_title "$answer"
agrees downtime.mean 8 "$means"
draws timeouts.db --kind election-time
has_title "$answer"
agrees reelection_time.mean 8 "$means"
draws timeouts.db --kind distribution
has_title "$answer"
judges timeouts.db --metric failover_time.mean
agrees failover_time.mean 8 "$means"

# ---- The metric `false_failovers` is the rate, too ----
judges timeouts.db
for kind in overview sensitivity; do
    draws timeouts.db --kind $kind --metric false_failovers
    has_title Scheduler
    board_agrees "$rate" 8
    inside plot.gp says '"Raft"' '"Bully (split brain)"'
done
refuses 'begin above 0' plot timeouts.db --metric false_failovers --y-range 0..5 -o plot.gp
omits linear
draws timeouts.db --kind heatmap --metric false_failovers
agrees "$rate" 8 'SELECT estimate AS v FROM drawn ORDER BY x_value DESC, y'
inside plot.gp matches '"[0-9]+/month"' '"none found"'
draws timeouts.db --kind trade-off --x false_failovers --y downtime.total
agrees "$rate" 8 'SELECT x AS v FROM drawn'

# So is the panel of its objective, where no timeout varies.
ends_with 1 sweep s.yaml --set failure_timeout=500ms --vary raft.pre_vote=false,true --runs 4 --db goal.db --quiet \
    --set 'objectives=[false_failovers < 1/day]'
ends_with 1 compare goal.db --json
rates=$(query "SELECT printf('%.6g', value ->> '\$.false_failovers_per_day.value') FROM answer, json_each(j, '\$[0].variants')")
draws goal.db
[ "$(sql "SELECT printf('%.6g', estimate) FROM drawn WHERE metric = '$rate'")" = "$rates" ] || fail "not the rates $rates" plot.csv
inside plot.gp matches '"[0-9]+/day FAIL"'

# If only the variants that can win have an estimate, the others have no count in its place.
ends_with 0 sweep s.yaml --set failure_timeout=500ms "${both[@]}" --db some.db
judges some.db
draws some.db
has_title "$("$conclave" compare some.db | sed -n '1{s/raft/Raft/; s/[.]$//; p}')"
board_agrees "$rate" 1
inside plot.csv matches "^\"$rate\",\"\",\"Bully\",,,,,0,"

# ---- Without a choice, the title has the reason ----
ends_with 0 sweep s.yaml --set hiccups=[] --set 'faults=[{at: 15s, crash: leader}]' --vary algorithm=bully,lease --runs 8 \
    --db untested.db
reason=$(head -1 out)
judges untested.db
is '[0].no_choice' untested
for kind in overview trade-off distribution downtime election-time; do
    draws untested.db --kind $kind
    [ "$(title | tr '[:upper:]' '[:lower:]')." = "${reason,,}" ] || fail "the title is '$(title)', but compare says '$reason'"
done

# A choice that is not the shortest bar says why.
ends_with 0 sweep s.yaml --set hiccups=[] --set 'faults=[{at: 15s, crash: leader}]' "${both[@]}" --db crash.db
judges crash.db --prefer downtime.total --metric downtime.total
is '[0].choice' algorithm=raft
draws crash.db --interval conservative
has_title 'Choose Raft; Bully is not safe by design'
for column in estimate low high; do board_agrees downtime.total 2; done
unset column

# ---- Over conditions, the title names the problems ----
ends_with 0 sweep s.yaml --set hiccups=[] "${both[@]}" --vary cluster.nodes=3,5,7 --db sizes.db
ends_with 0 compare sizes.db
matches '^  Split brain: +bully in all cases$'
judges sizes.db --prefer downtime.total --metric messages_per_reelection
is '[0].no_choice' conditions
draws sizes.db
has_title 'Split brain: Bully in all cases'
board_agrees downtime.total 6
draws sizes.db --kind messages
has_title 'Split brain: Bully in all cases'
board_agrees messages_per_reelection 6

# ---- The words of the tables ----
for options in '' '--kind heatmap' '--kind trade-off' '--kind distribution'; do
    # shellcheck disable=SC2086 # several words
    draws sizes.db --metric availability $options
    inside plot.gp says '"Availability including the start'
done
for options in '' --all '--format latex' '--format markdown'; do
    # shellcheck disable=SC2086
    ends_with 0 compare crash.db --metric availability $options
    says 'including the start'
done
draws crash.db --metric failover_time.p99
inside plot.gp says 'With fewer than 100 samples, p99 is the longest one.'
draws crash.db --metric failover_time.p50
inside plot.gp omits 'longest one'
ends_with 0 sweep s.yaml --set hiccups=[] --vary failure_timeout=200ms,2s --runs 4 --db units.db --quiet
draws units.db --metric failover_time.p50
inside plot.gp matches '^set label "[0-9]{3} ms"' '^set label "[0-9.]+ s"'
