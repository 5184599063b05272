#!/usr/bin/env bash
# plot_frame.sh CONCLAVE: all kinds of plots say what was simulated, in words and in the same look.
source "$(dirname "$0")/../../library"
cd "$work"

cat >s.yaml <<'YAML'
scenario: A pause
algorithm: raft
cluster: {nodes: 3}
failure_timeout: 300ms
network: {latency: 2ms}
duration: 5s
faults: [{at: 2s, for: 1s, pause: leader}]
YAML
draws() { # options of plot; the gnuplot program is in plot.gp, and its texts and its caption are in `texts`
    ends_with 0 plot "$@" -o plot.gp
    sed -n 's/^set label "\([^"]*\)".*/\1/p' plot.gp | cat - err | paste -sd ' ' >texts
}
sweeps() { ends_with 0 sweep s.yaml --runs 2 --quiet --replace --db s.db "$@"; }

# ---- The caption states the experiment ----
sweeps --vary algorithm=raft,lease --set 'hiccups=[{pause: all, every: exponential(2s), for: 10ms..20ms}]'
draws s.db
inside texts says 'TCP (Raft: datagrams)' 'pauses for 10' 'every 2 s on average'
sweeps --vary network.transport=tcp,datagram
draws s.db
inside texts omits ': (TCP|datagrams)\)'
sweeps --vary 'cluster.regions={eu: [n1], us: [n2, n3]},{eu: [n1, n2], us: [n3]}' \
    --set 'network.links=[{between: [eu, us], latency: 40ms}]' --set 'faults=[{at: 2s, for: 1s, partition: [eu, us]}]'
draws s.db
inside texts says 'separates eu from us for 1 s' 'latency 2 ms, 40 ms between regions'

# ---- The caption states what all runs share, and nothing else ----
sweeps --vary cluster.nodes=3,5
for kind in distribution downtime election-time trade-off lanes storm; do
    draws s.db --kind $kind
    inside texts says 'A pause' 'The leader pauses for 1 s. Simulated: Raft, timeout 300 ms (up to 600 ms), datagrams, latency 2 ms'
done
draws s.db --kind leadership
inside texts says 'Raft, 3 nodes, timeout 300 ms (up to 600 ms)'
draws s.db --kind downtime --title ''
inside plot.gp omits 'pauses' 'Raft'
says 'The leader pauses' Raft

# ---- Many faults are listed once each, by their names if they have any ----
sweeps --set 'faults=[{at: 1s, for: 1s, pause: leader}, {at: 2s, for: 2s, pause: leader}, {at: 3s, crash: n1}, {at: 4s, crash: n2, name: power cut}]'
draws s.db --kind lanes
inside texts says '4 faults: the leader pauses; n1 crashes; power cut. '
sweeps --set "faults=[$(printf '{at: 1s, for: 1s, pause: n1, name: f%s},' 1 2 3 4 5 6 7)]"
draws s.db --kind lanes
inside texts says '7 faults: f1; f2; f3; f4; f5; f6; and others. '
sweeps --vary cluster.nodes=3,5

# ---- Variants of one algorithm are shades of its colour ----
draws s.db --kind downtime
inside plot.gp says "set linetype 1 linecolor rgb '#0072B2'" "set linetype 2 linecolor rgb '#003350'"

draws s.db --style box
[ "$(sed -n '/^.marks <</,/^END/s/^1 .* //p' plot.gp | sort -u)" = $((0x0072B2)) ] || fail "the boxes of Raft are not blue" plot.gp

# ---- Systems have their own colours, also if they share an algorithm ----
ends_with 0 sweep four-locks --runs 1 --quiet --db locks.db
draws locks.db --kind downtime
grep -o "^set linetype [0-9]* linecolor rgb '#.*'$" plot.gp >shades
inside shades matches "'#D55E00'" "'#009E73'"

# ---- Packet loss is a fault ----
sweeps --set 'faults=[]' --vary network.loss=0%,5%
draws s.db --kind election-time
inside texts says 'Packet loss is the only fault.'
draws s.db --kind election-time --variant network.loss=0%
inside texts says 'No faults.'

# ---- Pictures show no keys, but the CSV keeps them ----
sweeps --vary faults.0.for=1s,2s --vary raft.pre_vote=false,true
for kind in distribution downtime election-time heatmap trade-off lanes storm terms leadership; do
    draws s.db --kind $kind
    inside texts matches '[Pp]ause length' 'PreVote'
    inside texts omits 'faults[.]0' 'of fault' 'pre_vote' '='
done
draws s.db --kind downtime
inside texts says 'The leader pauses. '
ends_with 0 sweep s.yaml --runs 1 --quiet --db one.db --vary faults.0.for=1s,2s --vary raft.pre_vote=false,true
ends_with 0 timeline one.db --run 1 -o t.svg
inside t.svg says 'PreVote off'
inside t.svg omits 'faults[.]0' 'pre_vote'
draws s.db --kind lanes --csv lanes.csv
inside lanes.csv says 'faults.0.for=1s, raft.pre_vote=false'

# ---- gnuplot has nothing to remark ----
sweeps --vary algorithm=raft,lease --vary cluster.nodes=3,5,7
for kind in overview sensitivity messages distribution downtime heatmap trade-off lanes terms; do
    draws s.db --kind $kind
    gnuplot plot.gp >plot.svg 2>remarks
    inside remarks omits 'warning'
done

# ---- A line keeps its name if a range cuts off its end ----
sweeps --vary algorithm=raft,bully,lease --vary faults.0.for=100ms,1s,2s
draws s.db --kind trade-off --x-range 0s..200ms
inside texts says 'Point labels: pause length' Raft Bully

# ---- In a terminal, each row of a heatmap stands beside its name ----
if installed gnuplot; then
    sweeps --vary cluster.nodes=3,5 --vary network.loss=0%,1%,2%,3%,4%,5%,6%,7%,8%,9%,10%,11%
    ends_with 0 plot s.db --kind heatmap --x cluster.nodes --y network.loss --terminal
    for loss in {0..11}; do
        matches "^ *$loss +[0-9]+[.][0-9]"
    done
fi

# ---- As in a timeline, a fault has its direction and its value ----
sweeps --set 'faults=[{at: 2s, for: 1s, isolate: leader, direction: in}]'
draws s.db --kind lanes
inside texts says 'isolate leader (cannot receive)'
sweeps --set 'faults=[{at: 2s, for: 1s, loss: 30%, of: leader}]'
draws s.db --kind lanes
inside texts says 'loss leader 30%'

# ---- A timeline has the same subtitle ----
ends_with 0 timeline s.yaml -o t.svg
inside t.svg says '>A pause, seed 1<' '>The leader pauses for 1 s.<' '>Simulated: Raft, 3 nodes, timeout 300 ms, datagrams, latency 2 ms.<' '>timer fired<'

# ---- A timeline ends near its last message, and labels the messages ----
printf '%s\n' 'duration: 1s' 'algorithm: echo' 'cluster: {nodes: 6}' 'network: {latency: 1ms, topology: ring}' >echo.yaml
ends_with 0 timeline echo.yaml -o t.svg
inside t.svg says '>10 ms<'
inside t.svg omits '>15 ms<' '>20 ms<' '>timer fired<' '>lost<'
[ "$(grep -o '>n6</text>' t.svg | wc -l)" -gt 6 ] || fail "the waves of n6 have no labels" t.svg
ends_with 0 timeline echo.yaml --to 30ms -o t.svg
inside t.svg says '>30 ms<'
if installed gnuplot; then # the report's caption has the length of that window
    ends_with 0 sweep echo.yaml --runs 1 --quiet --db echo.db
    ends_with 0 report echo.db -o echo.html
    inside echo.html matches 'and shows 1[0-4][.0-9]* ms'
fi

# ---- The markers of an SVG grow as its letters do ----
if installed gnuplot; then
    sweeps --vary cluster.nodes=3,5,7
    ratios=$(for size in 800 1920x1080; do
        "$conclave" plot s.db --size $size -o - --format svg 2>/dev/null \
            | awk -F '"' '/font-size=/ { sub(/.*font-size="/, ""); font = $1 + 0 }
                          /<use.*translate.* scale/ && !ratio { sub(/.*scale./, ""); ratio = $0 / font } END { printf "%.2f\n", ratio }'
    done | paste -sd ' ')
    [[ $ratios =~ ^(0\.[1-9][0-9])\ (0\.[1-9][0-9])$ && ${BASH_REMATCH[1]} = "${BASH_REMATCH[2]}" ]] \
        || fail "the ratios of markers to letters are $ratios"
fi
