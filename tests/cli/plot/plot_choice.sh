#!/usr/bin/env bash
# plot_choice.sh CONCLAVE: the default plot of a sweep over timeouts shows the answer of the screen.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cd "$work"

cat >s.yaml <<'YAML'
duration: 90s
algorithm: raft
raft: {pre_vote: true, check_quorum: true}
cluster: {nodes: 3}
hiccups: [{pause: all, every: "exponential(30s)", for: 100ms..1s}]
faults: [{at: 40s..50s, for: 20s, wait_for_leader: true, isolate: leader}]
YAML
draws() { ends_with 0 plot "$@" -o - --format gp; }
has() { [ "$(grep -c -- "$2" out)" = "$1" ] || fail "not $1 lines with $2"; }
rings() { has "$1" 'pointtype 6 pointsize 2 '; }

# ---- A choice ----
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --vary failure_timeout=250ms,500ms,1s,2s,4s --runs 12
answer=$(head -1 out)
[[ $answer == 'Choose raft with '* ]] || fail "the sweep chooses nothing"
failover=$(sed -E 's/.*takes ([0-9.]+ m?s) .*/\1/' <<<"$answer")
draws s.db --csv s.csv
timeout=$(sed -E 's/.*failure_timeout=([0-9]+)(m?s).*/\1 \2/' <<<"$answer")
says "\"Choose Raft with failure timeout $timeout\"" "\"$failover\""
says 'false failovers below 1 a month' '"Bully (split brain)"' '"1/year"' '"too many"'
rings 1 # the rate of the choice has no point
says '"none found"'
says '3 nodes, 12 runs each"' # the line of setup
inside s.csv matches '^"downtime.total","","Raft",4,[0-9]'
caption=$("$conclave" plot s.db -o s.gp 2>&1 | tr -s ' ')
ends_with 0 compare s.db
warnings=$(sed '/^$/,$d' out | grep -vE '^  [A-Z][a-z ]*:  ' | paste -sd ' ' | tr -s ' ')
[[ $caption == *"$warnings"* ]] || fail "the caption lacks the answer of compare: $caption"
drawn=$(awk -F, '/^"false failovers per day","","Raft"/ { printf "%.4g\n", $5 }' s.csv | paste -sd ' ')
ends_with 0 compare s.db --json
judged=$(query "SELECT printf('%.4g', value ->> '\$.false_failovers_per_day.value') FROM answer, json_each(j, '\$[0].variants') LIMIT 5" | paste -sd ' ')
[ "$drawn" = "$judged" ] || fail "the plot has the rates $drawn, but compare has $judged"
ends_with 0 plot s.db --terminal
matches 'False failovers +estimated' '\[\*\]'
for format in svg png pdf; do
    ends_with 0 plot s.db --size 8.5cm -o "s.$format"
    omits warning
done

# ---- The report begins with both ----
ends_with 0 report s.db -o s.html
sed -n '/<header>/,/<figure>/p' s.html >top
inside top says "<p class=\"lead\">$answer</p>"
sed -n 's/.* src="[^,]*base64,\([^"]*\)".*/\1/p' top | base64 -d >top.svg
inside top.svg says '>False failovers<' ">$failover<"
inside s.html matches '<figcaption>[^<]*Simulated: 3 nodes[^<]*A ring marks the choice'

# ---- The user's own view has no answer, which would rest on runs that it does not show ----
for view in --variant=bully --metric=leader_changes --x=algorithm; do
    draws s.db "$view"
    omits Choose
    rings 0
done
draws s.db --title Mine --log none
says 'Choose raft' # in the caption
omits '^set label "Choose' 'set logscale x'
rings 1

# ---- The rate decides before an objective, which the caption has ----
ends_with 1 sweep s.yaml --vary failure_timeout=250ms,500ms,1s,2s,8s --runs 12 --db rings.db --set 'objectives=[failover_time.mean < 4s]'
draws rings.db
says Choose '"False failovers"' 'fails in 1 of 5 variants'

# ---- No choice; equal steps keep a linear axis ----
ends_with 0 sweep s.yaml --vary failure_timeout=200ms,300ms,400ms --runs 4 --db short.db
answer=$(head -1 out)
[[ $answer == 'No choice: '* ]] || fail "the sweep chooses a short timeout"
draws short.db
says '"No choice: Raft still has '
omits 'set logscale x'
rings 0
