#!/usr/bin/env bash
# plot_choice.sh CONCLAVE: the default plot of a sweep over timeouts shows the answer of the screen, and the counts that SQL finds.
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
rings() { has "$1" 'pointtype 6 pointsize 2.3'; }
# row ALGORITHM METRICS: the runs in which one of the metrics is above 0, as a terminal shows them
row() {
    sqlite3 s.db "SELECT count(DISTINCT iif(value > 0, id, NULL)) FROM run JOIN metric ON id = run_id AND name IN ($2)
                  WHERE algorithm = '$1' GROUP BY variant ORDER BY min(id)" | sed 's/^/ +/' | tr -d '\n'
}

# ---- A choice ----
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --vary failure_timeout=250ms,500ms,1s,2s,4s --runs 12
answer=$(head -1 out)
[[ $answer == 'Choose raft with '* ]] || fail "the sweep chooses nothing"
column=$(awk '/^  raft .*\*/ { for (i = 2; i <= NF; i++) if ($i ~ /\*$/) print i - 1 }' out)
downtime=$(sed -n '/^Downtime per run/,$p' out | awk -F '  +' -v at="$column" '$2 == "raft" { print $(at + 2) }')
rates=$(grep -m1 '^  raft ' out | sed -E 's/^  raft//; s/[*~]//g; s/ +/ +/g')
draws s.db
timeout=$(sed -E 's/.*failure_timeout=([0-9]+)(m?s).*/\1 \2/' <<<"$answer")
says "\"Recommended (circled): Raft, failure timeout $timeout\"" "\"${downtime:?}\"" 'set logscale x'
says 'fewer false failovers than 1 a month' 'unsafe at some timeout): Bully.'
rings 1
has 1 'fillstyle empty'
ends_with 0 plot s.db --terminal
matches 'Split brain +runs with two .*, out of 12' 'False failovers +estimated' '\[A\]' \
    "Raft A$rates *\$" "Bully B$(row bully "'split_brain'") *\$"
for format in svg png pdf; do
    ends_with 0 plot s.db --size 8.5cm -o "s.$format"
    [ ! -s err ] || fail "a warning about the $format"
done

# ---- The report begins with both ----
ends_with 0 report s.db -o s.html
sed -n '/<header>/,/<figure>/p' s.html >top
inside top says "<p class=\"lead\">$answer</p>"
sed -n 's/.* src="[^,]*base64,\([^"]*\)".*/\1/p' top | base64 -d >top.svg
inside top.svg says '>False failovers<' ">$downtime<"

# ---- The user's own view has no answer, which would rest on runs that it does not show ----
for view in --variant=bully --metric=leader_changes --x=algorithm; do
    draws s.db "$view"
    omits Recommended
    rings 0
done
draws s.db --title Mine --log none
says 'Recommended (circled): Raft' # in the footer
omits '^set label "Recommended.*font bold' 'set logscale x'
rings 1

# ---- Only the choice has a ring; a failed objective has a cross ----
ends_with 1 sweep s.yaml --vary failure_timeout=250ms,500ms,1s,2s,8s --runs 12 --db rings.db --set 'objectives=[failover_time.mean < 4s]'
draws rings.db
says Recommended '\303\227: the objective fails'
rings 2 # one in each panel

# ---- No choice; equal steps keep a linear axis ----
ends_with 0 sweep s.yaml --vary failure_timeout=200ms,300ms,400ms --runs 4 --db short.db
answer=$(head -1 out)
[[ $answer == 'No choice: '* ]] || fail "the sweep chooses a short timeout"
draws short.db
says ' by failure timeout"'
omits 'set logscale x'
rings 0

# ---- An objective is about all runs together, so its cell has no number ----
ends_with 1 sweep s.yaml --vary failure_timeout=2s,4s,8s --set 'objectives=[downtime.total < 100ms]' --runs 12 --db goal.db
draws goal.db
says '"Goals"'
has 3 'label "FAIL" .* center'
