#!/usr/bin/env bash
# plot_comparisons.sh CONCLAVE: a plot of several algorithms says what was measured.
source "$(dirname "$0")/../../library"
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

# ---- A logarithmic y axis takes x along, unless the user chooses ----
ends_with 0 sweep crash.yaml "${all[@]}" --vary failure_timeout=500ms,2s,30s --db timeouts.db
draws timeouts.db --kind sensitivity
inside plot.gp matches '^set logscale x' '^set logscale y'
draws timeouts.db --kind sensitivity --x-range 0s..30s --y-range 0s..40s
inside plot.gp omits '^set logscale'
draws timeouts.db --kind sensitivity --log y
inside plot.gp matches '^set logscale y'
inside plot.gp omits '^set logscale x'

# ---- Unequal timeouts are named; those that one `failure_timeout` sets are equal ----
inside plot.gp omits 'Unequal timeouts'
ends_with 0 sweep crash.yaml "${all[@]}" --db defaults.db
for kind in overview lanes distribution downtime; do
    draws defaults.db --kind $kind --size 830
    inside plot.gp says 'Unequal timeouts: Raft 150 ms to 300 ms, ' '15 s'
done
ends_with 0 plot defaults.db --kind lanes --terminal
says 'Unequal timeouts' 'One simulated run per variant'
draws defaults.db --variant raft
inside plot.gp omits 'Unequal timeouts'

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
ends_with 0 sweep three.yaml --seeds 11..11 --quiet --db three.db
draws three.db --kind lanes --size 830 --csv lanes.csv
inside lanes.csv says '"raft with a long name","split_brain"'
[ "$(grep -c '^set label "[0-9.]* m\?s"' plot.gp)" = "$(grep -cE '"(outage|split_brain)"' lanes.csv)" ] \
    || fail "not each problem has its length" lanes.csv plot.gp

# ---- Raft alone is not unsafe if the others cannot measure lost writes ----
cat >writes.yaml <<'YAML'
algorithm: raft
failure_timeout: 5s
cluster: {nodes: 3}
bully: {require_majority: true}
workload: {interval: 100ms, duration: 100ms, guard: fencing, acknowledged_by: leader}
duration: 100s
faults:
  - {name: isolation, at: 20s, for: 20s, isolate: leader}
  - {name: pause, at: 60s, for: 20s, pause: leader}
YAML
ends_with 0 sweep writes.yaml "${all[@]}" --each-fault --db fenced.db
draws fenced.db --size 830
inside plot.gp says '"+ lost writes"' 'not measured in all variants'
draws fenced.db --metric write_outage.total
inside plot.gp says 'Lost writes were not measured in all variants'
ends_with 0 sweep writes.yaml "${all[@]}" --vary cluster.nodes=3,5 --db sizes.db
draws sizes.db --kind sensitivity
inside plot.gp says '(lost writes)"' 'Lost writes were not measured in all variants'
draws sizes.db --kind sensitivity --variant raft
inside plot.gp says '"Runs with lost writes"'
inside plot.gp omits 'not measured'
draws sizes.db --variant cluster.nodes=3
inside plot.gp says 'not measured'

# ---- A late write without an overlap has no length ----
ends_with 0 sweep writes.yaml "${all[@]}" --each-fault --set workload.guard=none --db late.db
draws late.db --size 1200 --variant raft --variant lease
inside plot.gp matches '". late writes".*#A81C0C' # the paused Raft leader

# ---- Bold text in an SVG has the fonts of the other text ----
if installed gnuplot; then
    ends_with 0 plot late.db -o table.svg
    inside table.svg matches 'font-family="DejaVu Sans(,|&#44;)sans-serif"[^>]* font-weight="bold"'
    inside table.svg omits 'font-family="[^"]*Bold'
fi

# ---- A terminal shows a split brain that is shorter than a character ----
ends_with 0 sweep three-faults --variant raft --seeds 1 --db short.db --quiet
ends_with 0 plot short.db --kind lanes --terminal && matches '█▒─'
