#!/usr/bin/env bash
# plot_verdicts.sh CONCLAVE: a plot shows what decides, and never favours a variant that `compare` rejects.
source "$(dirname "$0")/../../library"
cd "$work"

cat >crash.yaml <<'YAML'
scenario: Scheduler
duration: 60s
cluster: {nodes: 5, priorities: shuffled}
network: {transport: tcp, latency: 2ms..8ms}
algorithm: raft
failure_timeout: 2s
faults: [{at: 20s..25s, crash: leader}]
YAML
cat >gc.yaml <<'YAML'
extends: crash.yaml
workload: {guard: fencing}
hiccups: [{pause: all, every: "exponential(2m)", for: "lognormal(200ms, 0.6)"}]
YAML
cat >limits.yaml <<'YAML'
extends: gc.yaml
variants:
  - {name: loose, set: {failure_timeout: 1s, objectives: ["false_failovers < 10/day"]}}
  - {name: strict, set: {failure_timeout: 1200ms, objectives: ["false_failovers < 20/day"]}}
YAML
all=(--vary 'algorithm=raft,bully,lease')

# sweeps NAME OPTION…: a failed objective is no error here.
sweeps() { "$conclave" sweep "${@:2}" --runs 10 --db "$1.db" --quiet >out 2>&1 || [ $? = 1 ] || fail "the sweep failed" out; }
draws() { ends_with 0 plot "$@" --size 2000x1400 -o plot.gp --csv plot.csv; }
title() { sed -n 's/^set label "\([^"]*\)".* 1.15 \* font_size.*/\1/p' plot.gp | paste -sd ' '; }
has_title() { [ "$(title)" = "$1" ] || fail "the title is '$(title)', not '$1'"; }

# ---- The axis of a trade-off holds the tied variants, whose rates are below 1/year ----
sweeps tie gc.yaml --vary algorithm=raft,lease --vary failure_timeout=1s,3s
draws tie.db --kind trade-off
end=$(sed -n 's/.*set xrange \[[^:]*:\([0-9.]*\)\].*/\1/p' plot.gp)
awk -F '",' -v end="$end" 'NR > 1 && $2 + 0 > end + 0 { exit 1 }' plot.csv || fail "the axis ends at $end" plot.csv

draws tie.db --metric lost_time
inside plot.gp says 'The comparison rules out Raft with failure timeout 1 s and Lease with failure timeout 1 s'

# ---- A variant without an estimate is not cleared by its count, and a star is no choice ----
sweeps some gc.yaml "${all[@]}" --vary network.loss=0%,2%,5% --set failure_timeout=1s
draws some.db
has_title 'Too many false failovers: Raft and Lease in all cases; no estimate for Bully in all cases'
inside plot.gp says 'No estimate for Bully' '"Bully (terms not unique)"'
draws some.db --kind trade-off
inside plot.gp says '"best: 5%"' '"Point labels: packet loss"'
inside plot.gp omits '"choice'

# ---- Unless the timeout varies, the worst problem or a failed objective comes before the rates ----
sweeps split gc.yaml "${all[@]}" --vary network.loss=0%,5%,20%
draws split.db
inside plot.gp matches '"Runs with split brain"' '^set label "95[^"]*CI"'
sweeps goal gc.yaml "${all[@]}" --set failure_timeout=1s --set 'objectives=[messages_per_second < 30]'
draws goal.db
inside plot.csv says messages_per_second

# ---- Warnings outlast the title ----
sweeps timeouts gc.yaml --vary failure_timeout=1s,2s,5s "${all[@]}"
draws timeouts.db
[[ $(title) == 'Choose Lease with failure timeout 2 s'* ]] || fail "the title is '$(title)'"
for options in '--title Mine' '--metric downtime.total'; do
    # shellcheck disable=SC2086 # several words
    draws timeouts.db --kind heatmap $options
    inside plot.gp matches 'False failovers: .* s has [0-9]+ a month'
done
sweeps untested crash.yaml --vary algorithm=bully,lease
draws untested.db --title ''
inside plot.gp says 'no run isolated or paused its leader' '"Bully (no fencing)"'
ends_with 0 report untested.db -o page.html
grep -m1 '<picture>' page.html | grep -o 'base64,[^"]*' | tail -1 | cut -d, -f2 | base64 -d >first.svg
inside first.svg says 'Bully does best'

# ---- A variant that is not safe by design says why, in every view ----
sweeps sizes crash.yaml "${all[@]}" --vary cluster.nodes=3,5,9
draws sizes.db
inside plot.gp says '"Lease (no fencing)"' 'Number of nodes, log'
sweeps design crash.yaml "${all[@]}"
for options in '' '--kind trade-off' '--kind downtime' '--style box' '--metric availability'; do
    # shellcheck disable=SC2086
    draws design.db $options
    inside plot.gp says 'Bully (no fencing)' 'Lease (no fencing)' 'Bully and Lease are not safe by design'
    inside plot.gp omits 'Raft \(no'
done
draws design.db --kind downtime
inside plot.gp matches 'set xrange \[1' 'Cumulative share'

# ---- A title names its cases ----
sweeps grid gc.yaml --vary failure_timeout=1s,2s,4s --vary network.loss=0%,5%
draws grid.db
[[ $(title) == 'Too many false failovers: in all cases, except with '*'4 s'* ]] || fail "the title is '$(title)'"

# ---- Different limits have no common line ----
sweeps limits limits.yaml
draws limits.db --kind trade-off
inside plot.gp says 'False failovers (estimated)'
inside plot.gp omits '"too many"'
sweeps curves limits.yaml --vary network.loss=0%,1%,2%
draws curves.db --metric false_failovers
inside plot.gp omits '"too many"'

# ---- A star keeps its doubt ----
ends_with 0 sweep crash.yaml --vary algorithm=raft,bully --vary cluster.nodes=3,5 --set workload.acknowledged_by=resource \
    --set failure_timeout=5s --runs 40 --db stars.db
says 'Best of those that pass: bully' 'bully may be unsafe'
for options in '' '--title Mine' '--metric downtime.total'; do
    # shellcheck disable=SC2086 # several words
    draws stars.db $options
    inside plot.gp says 'Bully may be unsafe: it has no guard'
done

# ---- A warning about false failovers needs no title to say whose they are ----
draws timeouts.db --metric downtime.total --kind heatmap
inside plot.gp matches 'False failovers: [A-Z][a-z]+ with failure timeout 1 s has [0-9]+ a month'

# ---- A winner below the axis of the rates is named once, at its own value of x ----
cat >rare.yaml <<'YAML'
extends: gc.yaml
variants: [{name: short, set: {failure_timeout: 1s}}, {name: long, set: {failure_timeout: 4s}}]
YAML
sweeps rare rare.yaml
draws rare.db --kind trade-off
inside plot.gp says '"choice: long, <1/year"'
inside plot.gp omits '"long: <1/year"'
begin_of_words() { # X_RANGE
    draws rare.db --kind trade-off --x-range "$1" >/dev/null
    sed -n 's/^set label "choice: long.*at screen 0\.\([0-9]*\),.*/\1/p' plot.gp
}
# Words that stood beside the value would jump to its other side near the end of the axis.
places=$(for end in 7 8 9 10 11 12; do begin_of_words "0s..${end}s"; done)
[ "$places" = "$(sort -r <<<"$places")" ] || fail "the words do not move with their value: $places"
sed -i 's/name: long/name: "the proposal from the review of the last incident"/' rare.yaml
sweeps named rare.yaml
draws named.db --kind trade-off
inside plot.gp says '"choice: <1/year"' 'last incident: <1/year"'

# ---- Without a legend, its heading says what it is about ----
sweeps labels crash.yaml --vary failure_timeout=1s,3s --vary cluster.nodes=3,5
draws labels.db --kind trade-off
inside plot.gp says '"1 s, 3 nodes"' '"Point labels: Failure timeout"'
