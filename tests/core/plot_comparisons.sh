#!/usr/bin/env bash
# plot_comparisons.sh CONCLAVE: a plot of several algorithms says what was measured.
source "$(dirname "$0")/../library"
cd "$work"

cat >crash.yaml <<'YAML'
algorithm: raft
cluster: {nodes: 3}
duration: 100s
faults: [{at: 50s, crash: leader}]
YAML
all=(--vary 'algorithm=raft,bully,lease' --runs 2 --quiet)

draws() { # options of plot; the gnuplot program is in plot.gp
    ends_with 0 plot "$@" -o plot.gp
}

# ---- Two durations have the same scale, unless the user chooses ----
ends_with 0 sweep crash.yaml "${all[@]}" --vary failure_timeout=1s,2s,20s --db timeouts.db
draws timeouts.db --kind sensitivity
inside plot.gp matches '^set logscale x' '^set logscale y'
draws timeouts.db --kind sensitivity --x-range 0s..30s
inside plot.gp omits '^set logscale'
draws timeouts.db --kind sensitivity --log y
inside plot.gp matches '^unset logscale x' '^set logscale y'

# ---- An outage keeps its length if split brain follows it at once ----
cat >three.yaml <<'YAML'
algorithm: raft
failure_timeout: 5s
raft: {pre_vote: true, check_quorum: true}
cluster: {nodes: 5}
workload: {interval: 100ms, guard: none}
duration: 100s
faults: [{name: cut, at: 40s, for: 25s, isolate: leader}]
variants:
  - {name: raft with a long name, set: {algorithm: raft}}
  - {name: lease, set: {algorithm: lease}}
YAML
ends_with 0 sweep three.yaml --seeds 12..12 --quiet --db three.db
draws three.db --kind lanes --size 830 --csv lanes.csv
inside lanes.csv says '"raft with a long name","split_brain"'
[ "$(grep -c '^set label "[0-9.]* m\?s"' plot.gp)" = "$(grep -cE '"(outage|split_brain)"' lanes.csv)" ] \
    || fail "not each problem has its length" lanes.csv plot.gp

# ---- Bold text in an SVG has the fonts of the other text ----
ends_with 0 sweep crash.yaml "${all[@]}" --each-fault --db table.db --set failure_timeout=5s \
    --set 'faults=[{at: 50s, crash: leader}, {at: 70s, for: 20s, isolate: leader}]'
if installed gnuplot; then
    ends_with 0 plot table.db -o table.svg
    inside table.svg matches 'font-family="DejaVu Sans(,|&#44;)sans-serif"[^>]* font-weight="bold"'
    inside table.svg omits 'font-family="[^"]*Bold'
fi
