#!/usr/bin/env bash
# figures.sh CONCLAVE: pictures and tables for a paper, from a sweep of algorithms and cluster sizes.
source "$(dirname "$0")/../library"
needs gnuplot python3 sqlite3
cd "$work"

cat >paper.yaml <<'END'
scenario: Failover by size
duration: 20s
settle: 10s
cluster: {nodes: 5}
algorithm: raft
network: {latency: 1ms..5ms}
faults: [{at: 3s..5s, crash: leader}]
END
ends_with 0 sweep paper.yaml --vary algorithm=raft,bully,ring,viewstamped_replication,lease \
    --vary cluster.nodes=3,5,9,15,25 --seeds 1..3

# draw ARGUMENT…: the picture must be well-formed. Its texts go to `out`, one on each line.
draw() {
    ends_with 0 plot paper.db -o picture.svg "$@"
    python3 -c 'import xml.etree.ElementTree as x
for text in x.parse("picture.svg").findall(".//{*}text"): print("".join(text.itertext()).strip().replace("\u200b", ""))' >out
}

# ---- The usual picture ----
for kind in heatmap sensitivity trade-off; do
    draw --kind $kind
    matches '^raft$' '^bully$' '^ring' '^viewstamped_replication$' '^lease$' '^Lost time per run \(s\)$'
    omits cluster.nodes lost_time
done
matches '^Messages per second$' # nobody has needless elections
draw --kind messages
says 'The curves of bully and viewstamped_replication partly overlap.'
draw --kind sensitivity --metric availability --metric downtime.mean
matches '^Availability \(%\)$' '^100$' '^Mean outage \(s\)$' '^0.1$' '^Number of nodes$'
omits 110
[ "$(grep -c '^lease$' out)" = 1 ] || fail "not one legend"
ends_with 0 plot paper.db --kind sensitivity --terminal
says 'Lost time per run (s)' viewstamped_replication

# ---- Options ----
# shellcheck disable=SC2016 # the signs are the point
odd='$1 `touch owned` @a "b" &#x <i> ]]> 5%d x_1^{2} \n'
draw --kind sensitivity --title "$odd" --x-label "x $odd" --y-label '`touch owned`' --size 1000x500
for text in "$odd" "x $odd" '`touch owned`'; do grep -qxF -- "$text" out || fail "not as typed: $text"; done
[ ! -e owned ] || fail "a label became a command"
grep -q 'width="1000" height="500"' picture.svg || fail "another size" picture.svg
draw --kind sensitivity --title '' --no-notes
inside out omits Failover confidence
inside err says 'for your caption: 3 runs per point.'
ends_with 0 plot paper.db --kind sensitivity --size 3.5inx2in -o picture.pdf
grep -aq 'MediaBox \[ 0 0 25[12] 14[34] \]' picture.pdf || fail "the PDF does not have 3.5 by 2 inches"
for axes in x y xy none; do
    ends_with 0 plot paper.db --kind sensitivity --log $axes -o picture.gp
    [ "$(sed -n 's/^set logscale //p' picture.gp | tr -d '\n')" = "${axes/none/}" ] || fail "--log $axes" picture.gp
done
ends_with 0 plot paper.db --kind downtime --size 8.5cmx5cm -o picture.svg
says 'warning: the letters have only'
refuses '--log takes x, y, xy or none, not `z`' plot paper.db --kind sensitivity --log z -o wrong.svg
refuses '`storm` has no logarithmic y axis' plot paper.db --kind storm --log y -o wrong.svg
refuses 'or have a unit: cm or in' plot paper.db --kind storm --size 8x6 -o wrong.svg
refuses 'one --y-label for each --metric' plot paper.db --kind sensitivity --metric elections --metric lost_time --y-label a -o wrong.svg
[ ! -e wrong.svg ] || fail "a refused command wrote a picture"
