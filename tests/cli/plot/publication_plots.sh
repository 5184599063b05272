#!/usr/bin/env bash
# publication_plots.sh CONCLAVE: pictures and tables for a paper, from a sweep of algorithms and cluster sizes.
source "$(dirname "$0")/../../library"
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

python=$(python3 -c 'import sys; print(sys.executable)') # a version manager's wrapper starts slowly

# draw ARGUMENT…: the picture must be well-formed. Its texts go to `out`, one on each line.
draw() {
    ends_with 0 plot paper.db -o picture.svg "$@"
    "$python" -S -c 'import xml.etree.ElementTree as x
for text in x.parse("picture.svg").findall(".//{*}text"): print("".join(text.itertext()).strip().replace("\u200b", ""))' >out
}

# ---- The usual picture ----
for kind in heatmap sensitivity trade-off; do
    draw --kind $kind
    gap=' \(no fencing\)'
    [ $kind != heatmap ] || gap=
    matches '^Raft$' "^Bully$gap$" '^Ring' '^Viewstamped Replication$' "^Lease$gap$" '^Lost time per run( \(s\))?$'
    omits cluster.nodes lost_time
done
matches '^Messages per second$' # nobody has needless elections
draw --kind messages
matches '^Messages per re-election$'
draw --kind messages --metric messages_per_election
matches '^Messages per election$' '^Bully \(no fencing\)$' '^Viewstamped Replication$'
# These two curves overlap, so each needs its own colour.
ends_with 0 plot paper.db --kind messages --metric messages_per_election -o - --format gp
[ "$(sed -n 's/^ *.curve[0-9] with lines.* linecolor rgb \([^ ,]*\).*/\1/p' out | sort -u | wc -l)" = 5 ] || fail "two algorithms have one look"
draw --kind sensitivity --metric availability --metric downtime.mean
matches '^Availability including the start$' 'uptime does not' '^100%$' '^Mean outage$' '^0[.][0-9] s$' '^Number of nodes'
omits 110
[ "$(grep -cE '^Lease( \(no fencing\))?$' out)" = 2 ] || fail "not each panel names its curves"
ends_with 0 plot paper.db --kind sensitivity --terminal
says 'Lost time per run' 'Viewstamped Replication'

# ---- The plot is the same with --csv, and a preset equals its options ----
for kind in messages trade-off election-time; do
    ends_with 0 plot paper.db --kind $kind -o alone.gp
    ends_with 0 plot paper.db --kind $kind -o both.gp --csv $kind.csv
    cmp -s alone.gp both.gp || fail "--csv changes the plot $kind"
done
# same KIND OPTION…: the options give the CSV of this kind, but --metric leaves out the problems.
same() {
    ends_with 0 plot paper.db --csv named.csv "${@:2}"
    cmp -s <(grep -vE '^"(share of|mean )' "$1.csv") named.csv || fail "$1 differs from ${*:2}" "$1.csv" named.csv
}
same messages --metric messages_per_reelection --x cluster.nodes --log xy
same trade-off --kind trade-off --y messages_per_second
same election-time --metric reelection_time --style cdf

# ---- An interval that leaves the axis says so ----
ends_with 0 plot paper.db --kind sensitivity -o - --format gp
omits 'continues beyond'
ends_with 0 sweep paper.yaml --set 'faults=[{at: 1s..19s, crash: leader}]' --set raft.election_timeout=1s..9s --set settle=0s \
    --vary algorithm=raft,bully --vary cluster.nodes=3,5 --vary network.loss=0%,1% --seeds 1..2 --db few.db
# Student's t for two unequal runs gives a very long interval.
ends_with 0 sweep paper.yaml --set 'faults=[{at: 1s..19s, crash: leader}]' --set settle=0s --set raft.election_timeout=200ms..3s \
    --vary cluster.nodes=3,5 --vary faults.0.crash=leader,follower --seeds 1..2 --set phases=fixed --db wide.db
ends_with 0 plot wide.db --kind trade-off --interval standard -o - --format gp --no-notes
says 'head filled' 'Arrows: the interval continues beyond the axis.'
ends_with 0 plot wide.db --kind sensitivity -o - --format gp --no-notes
says 'An interval that reaches the edge continues beyond it.'

# ---- --variant takes the names that a plot uses ----
heatmap=(plot few.db --kind heatmap --x cluster.nodes --y network.loss --csv -)
refuses 'there are several (`raft`, `bully`' "${heatmap[@]}"
ends_with 0 "${heatmap[@]}" --variant raft
[ "$(wc -l <out)" = 5 ] || fail "not four cells"
ends_with 0 plot few.db --kind trade-off --variant 'bully, cluster.nodes=5' --csv -
[ "$(grep -c 'bully.*nodes=5' out) $(wc -l <out)" = '2 3' ] || fail "not the two variants with both parts"
refuses 'no variant is called `raf`' "${heatmap[@]}" --variant raf

# ---- Options ----
# shellcheck disable=SC2016 # the signs are the point
odd='$1 `touch owned` @a "b" &#x <i> ]]> 5%d x_1^{2} \n'
draw --kind sensitivity --variant raft --title "$odd" --x-label "x $odd" --y-label '`touch owned`' --size 1000x500
for text in "$odd" "x $odd" '`touch owned`'; do grep -qxF -- "$text" out || fail "not as typed: $text"; done
[ ! -e owned ] || fail "a label became a command"
grep -q 'width="1000" height="500"' picture.svg || fail "another size" picture.svg
draw --kind sensitivity --title '' --no-notes
inside out omits Failover confidence
inside err says 'caption: The leader crashes.' '3 runs of 20 s per variant'
ends_with 0 plot paper.db --kind sensitivity --size 3.5inx2in -o picture.pdf
grep -q 'MediaBox \[ 0 0 25[12] 14[34] \]' picture.pdf || fail "the PDF does not have 3.5 by 2 inches"
grep -qF '/CreationDate (D:20000101000000' picture.pdf || fail "the PDF has the time at which it was drawn"
for axes in x y xy none; do
    ends_with 0 plot paper.db --kind sensitivity --log $axes -o picture.gp
    [ "$(sed -n 's/^set logscale //p' picture.gp | sort -u | tr -d '\n')" = "${axes/none/}" ] || fail "--log $axes" picture.gp
done
ends_with 0 plot paper.db --kind downtime --size 8.5cmx4cm -o picture.svg
says 'warning: the font is reduced to'
refuses '--log takes x, y, xy or none, not `z`' plot paper.db --kind sensitivity --log z -o wrong.svg
refuses '`storm` has no logarithmic y axis' plot paper.db --kind storm --log y -o wrong.svg
refuses 'or have a unit: cm or in' plot paper.db --kind storm --size 8x6 -o wrong.svg
refuses 'one --y-label for each --metric' plot paper.db --kind sensitivity --metric elections --metric lost_time --y-label a -o wrong.svg
[ ! -e wrong.svg ] || fail "a refused command wrote a picture"

# ---- A grid gets curves ----
ends_with 0 sweep paper.yaml --vary algorithm=raft,ring,viewstamped_replication --vary network.loss=20%,0%,5% --seeds 1..10 --db loss.db \
    --set leader_change_cost=1s
matches '^  raft +[0-9]+ ms ' '^  viewstamped_replication +[0-9]+ ms +[0-9]+ ms~ '
says 'No choice' # the timeouts differ
omits 'algorithm=' unfair
ends_with 0 compare loss.db --metric lost_time --all
matches '^  Packet loss +0% +5% +20%$' '^  raft +[0-9.]+ s( +~[0-9.]+ s){2}$'
ends_with 0 compare paper.db --all
matches '^  ring, 25 nodes .* [0-9]+/[0-9]+$'
ends_with 0 compare paper.db --prefer lost_time
says 'Lost time per run'
ends_with 0 report loss.db -o page.html
sed '/<\/header>/q' page.html >top.html
inside top.html matches '<figure>' 'class="caption">Downtime per run' '>raft</th>.*data-label="5%"'
[ "$(sed '/<details class="folded">/q' page.html | grep -c 'Which election rounds')" = 0 ] || fail "a variant's strip is not folded away"

# ---- The CSV of `sensitivity` has a series for each algorithm, unless that is on the x axis ----
ends_with 0 plot paper.db --kind sensitivity --csv -
matches '^metric,facet,series,x,estimate,low,high,runs,at_least,untested_runs$' '^"lost_time","","Raft",9,.*,3,0,0$'
ends_with 0 plot paper.db --kind sensitivity --x algorithm --csv -
matches '^metric,facet,series,x,estimate,low,high,runs,at_least,untested_runs$' '^"lost_time",.*9.*,"Raft",.*,3,0,0$'

# ---- Numbers in SQL ----
numbers() { sqlite3 "$1" "SELECT DISTINCT $2 FROM parameter_value WHERE key = '$3' ORDER BY $2" | paste -sd ' '; }
[ "$(numbers loss.db value network.loss)" = '0.0 0.05 0.2' ] || fail "rates are no numbers"
[ "$(numbers paper.db value cluster.nodes)" = '3.0 5.0 9.0 15.0 25.0' ] || fail "counts are no numbers"
ends_with 0 sweep paper.yaml --vary 'network.latency=2ms,500us..0.01s,uniform(1ms, 5ms),1s1ms' --set duration=6s --seed 1 --db latency.db
[ "$(numbers latency.db 'low, high, value' network.latency)" = '|| 0.0005|0.01| 0.002|0.002|0.002' ] || fail "durations are no numbers"
cp "$root/tests/data/databases/0.4.0/sweep.db" old.db
ends_with 0 merge merged.db old.db
omits parameter_value
[ "$(sqlite3 merged.db 'SELECT count(DISTINCT run_id) = (SELECT count(*) FROM run) FROM parameter_value')" = 1 ] || fail "old runs lack numbers"

# ---- Warnings that make a comparison unfair; users' text in LaTeX ----
cat >homework.yaml <<'END'
duration: 30s
cluster: {nodes: 5}
algorithm: raft
network: {latency: 10ms..50ms}
faults: [{at: 5s, partition: [[n1, n2], [n3, n4, n5]], for: 20s}]
variants:
  - {name: raft}
  - {name: "[1] \\input{x} 5% & $_#^~\n\\end{tabular}", set: {algorithm: bully, bully.message_delay: 10ms}}
  - {name: lease, set: {algorithm: lease}}
  - {name: ring, set: {algorithm: ring, ring.message_delay: 10ms}} # the second warning
END
ends_with 0 sweep homework.yaml --seeds 1..5
says 'The comparison may be unfair to' 'is shorter than the latency'
ends_with 0 compare homework.db
inside out says 'The comparison may be unfair to' 'is shorter than the latency' '(and 1 more warning)'
ends_with 0 report homework.db -o page.html
inside page.html says '<p class="doubt">The comparison may be unfair' 'data-topic="split_brain" class="problem"' 'without a leader or writes, plus the assumed cost of'
inside page.html omits 'data-label="availability"[^/]*/b> <i>best'
sed '/name: lease/d; /name: ring/d; s/, bully.message_delay: 10ms//; s/partition: .*\]\]/isolate: leader/' homework.yaml >pair.yaml
ends_with 0 sweep pair.yaml --seeds 1..10 --set failure_timeout=1s --db pair.db
ends_with 0 report pair.db -o page.html
inside page.html says '<p class="lead">Choose raft.'
ends_with 0 compare homework.db --format latex
says '{[}1] \textbackslash{}input\{x\} 5\% \& \$\_\#\textasciicircum{}\textasciitilde{} \textbackslash{}end\{tabular\} & $'
matches '^% .*unfair' '^raft & \$1\\rlap[^&]*\\\\$'
[ "$(grep -cE '^raft & \$[0-9.]+\\ \[[0-9.]+, [0-9.]+\](\\rlap[^ ]*)?\$ ' out)" = 3 ] || fail "the long name does not fold the table" out
[ "$(grep -v '^%' out | grep -cE '\\(end|input)\{')" = 1 ] || fail "a name became a command"
ends_with 0 compare loss.db --format latex --metric downtime.mean
says 'Packet loss & 0\% & 5\% \\' 'Packet loss & 20\% \\' '{Mean outage (ms)}' 'viewstamped\_replication & $'
refuses 'with --against, --format takes text or markdown' compare loss.db --against loss.db --format latex

# ---- A storm serves between its elections, so it does not stay down ----
ends_with 0 sweep homework.yaml --set network.loss=15% --set duration=60s --seeds 1..20 --db storm.db \
    --set 'faults=[{at: 10s, partition: [[n1, n2], [n3, n4, n5]], for: 20s}, {at: 40s, crash: leader, for: 10s}]'
matches ' 20/20 +20/20'
omits 'stays down'

# ---- Nodes that all win at the start, because their messages are slow, have had no failover ----
printf '%s\n' 'algorithm: bully' 'cluster: {nodes: 5}' 'duration: 5s' 'network: {latency: 200ms}' \
    'faults: [{at: 2s, crash: leader}]' 'expect: [failover_time.p50 == downtime.max]' >slow-start.yaml
ends_with 0 run slow-start.yaml
