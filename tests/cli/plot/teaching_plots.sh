#!/usr/bin/env bash
# teaching_plots.sh CONCLAVE: figures for a course or a paper: orders of a ring, ranges, labels, a paper's points, and timelines.
source "$(dirname "$0")/../../library"
cd "$work"

printf 'duration: 1s\ncluster: {nodes: 4}\nalgorithm: ring\nnetwork: {latency: 2ms}\n' >ring.yaml
refuses 'the name in Conclave is `ring`' check ring.yaml --set algorithm=LCR
refuses 'did you mean `shuffled`?' check ring.yaml --set cluster.priorities=shufled
ends_with 0 sweep ring.yaml --vary algorithm=ring,hirschberg_sinclair --vary cluster.nodes=4,8 --seeds 1..4 \
    --vary cluster.priorities=ascending,descending,shuffled --vary network.latency=1ms,2ms --db ring.db
shuffled="FROM run WHERE variant = 'algorithm=ring, cluster.nodes=8, cluster.priorities=shuffled, network.latency=2ms'"
[ "$(sqlite3 ring.db "SELECT count(DISTINCT winner) > 1 FROM election WHERE run_id IN (SELECT id $shuffled)")" = 1 ] \
    || fail "all seeds have the same order"
ends_with 0 replay ring.db "$(sqlite3 ring.db "SELECT max(id) $shuffled")"

plot=(plot ring.db --kind messages -o - --format gp)
printf '\xef\xbb\xbflabel, x,y\r\n"Chang, ""Roberts""",4,12.3\r\n\r\nother,32,500\r\n' >paper.csv
ends_with 0 "${plot[@]}" --overlay paper.csv --label hirschberg_sinclair=H=S --y-range 10..1000
says '$curve12 ' 'H=S, ' 'Chang, \042Roberts' 'set yrange [10:1000]'
overlaid() { grep -c 'point linecolor rgb black' out; } # the legend has two samples
[ "$(overlaid)" = 4 ] || fail "not both points of the overlay"
omits 'label "hirschberg'
ends_with 0 "${plot[@]}" --overlay paper.csv --x-range 2..16
[ "$(overlaid)" = 3 ] || fail "a point lies outside the range"

# Each form of a file gives the same plot.
printf 'x,y,label\n4,12.5,A\n8,30,B\n' >plain.csv
ends_with 0 "${plot[@]}" --overlay plain.csv
mv out plain.gp
while read -r text; do
    printf '%b' "$text" >form.csv
    ends_with 0 "${plot[@]}" --overlay form.csv
    cmp -s out plain.gp || fail "another plot for $text"
done <<'END'
x;y;label\n4;12,5;A\n8;30;B\n
x\tnote\ty\tlabel\n4\t\t12.5\tA\n8\ta, b\t30\tB
X,Y,Label\r4,12.5,A\r8,30,B\r
,x,y,label,page\n0,4,12.5,A,7\n1,8,30,B,9\n
x,y,label,\n4,12.5,A,\n,,,\n8,30,B,\n,,,\n
Table 3\n\n"x","y","label"\n4,"12,5",A,\n8,30,B\n
END
times=(plot ring.db --kind sensitivity --x network.latency --metric startup_time -o - --format gp)
ends_with 0 "${times[@]}" --x-range 0..3ms --y-range 5ms..0.1s
says 'set xrange [0:3]' 'set yrange [0.005:0.1]'

refuses 'a time with its unit' "${times[@]}" --y-range 0..500
refuses 'paper.csv:2:22: expected a time' "${times[@]}" --overlay paper.csv
refuses 'logarithmic' "${plot[@]}" --y-range 0..9
refuses 'the lower one' "${plot[@]}" --x-range 9..3
refuses 'names no variant' "${plot[@]}" --label bully=B
refuses 'takes no --y-range' plot ring.db --kind lanes --y-range 1..2 --csv storm.csv
while IFS='|' read -r text message; do
    printf '%b' "$text" >bad.csv
    refuses "$message" "${plot[@]}" --overlay bad.csv
done <<'END'
|must name the columns
x,y (ms)\n4,12|bad.csv:1:3: the heading `y (ms)` has a unit
x,y\n|has no points
x,y,lable\n|bad.csv:1:5: unknown column `lable`; did you mean `label`?
x,y\n1\n|bad.csv:2:1: this line has 1 cell, but the heading has 2
x,y\n1,nan\n|bad.csv:2:3: expected a number
x,y\n"1,2\n|does not end with a quote
x,y\n1,2,3,4,5|bad.csv:2:1: this line has 5 cells, but the heading has 2
x,y,\n4,12,5|has 3 cells
x,y,Y\n1,2,3|bad.csv:1:5: repeated column `Y`
x;y\r4;1,500|bad.csv:2:3: expected a number
x,y,metric\n1,2,elections|a metric of the plot
END

ends_with 0 timeline ring.yaml --format svg -o -
says '>n4</text>'
ends_with 0 timeline ring.yaml --set algorithm=raft --set 'cluster.overrides={n1: {raft.election_timeout: 100ms}, n2: {raft.election_timeout: 101ms}}' -o -
says '>granted</text>' '>refused</text>'
needs gnuplot
ends_with 0 timeline ring.yaml --set 'scenario="`touch bad` \" @x"' -o ring.png
ends_with 0 timeline ring.yaml -o ring.pdf
ends_with 0 plot ring.db --kind messages --overlay paper.csv -o messages.svg
[ "$(head -c 4 ring.png | tail -c 3)$(head -c 4 ring.pdf)" = 'PNG%PDF' ] && [ ! -e bad ] || fail "no PNG and PDF"
grep -qF 7048597300002e2300002e2301 <(od -An -tx1 -N 100 ring.png | tr -d ' \n') || fail "the PNG does not state its 300 dpi"
