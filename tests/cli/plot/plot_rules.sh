#!/usr/bin/env bash
# plot_rules.sh CONCLAVE: a default plot says one thing, fits one column of a paper, and stays true if its script is edited.
source "$(dirname "$0")/../../library"
needs gnuplot python3
cd "$work"

cat >s.yaml <<'YAML'
duration: 20s
algorithm: raft
failure_timeout: 500ms
cluster: {nodes: 3}
network: {latency: 2ms..8ms}
faults:
  - {name: crash, at: 4s..5s, for: 3s, crash: leader}
  - {name: isolation, at: 10s..11s, for: 3s, isolate: leader}
  - {name: loss burst, at: 15s, for: 2s, loss: 40%}
YAML
three=(--vary 'algorithm=raft,bully,lease' --runs 5)
ends_with 0 sweep s.yaml "${three[@]}" --vary network.loss=0%,5%,20% --db curves.db
ends_with 0 sweep s.yaml "${three[@]}" --each-fault --db rows.db

draws() { ends_with 0 plot "$@" -o plot.gp; }
equal() { [ "$2" = "$3" ] || fail "$1: $2 is not $3" plot.gp; }
panels() { grep -cE '^# [a-z_. ]+: (x|value), ' plot.gp; }
# texts SVG: each text with its height
texts() {
    python3 -S -c 'import sys, xml.etree.ElementTree as x
for g in x.parse(sys.argv[1]).findall(".//{*}text/.."): print(g.get("transform"), "".join(g.itertext()).strip())' "$1"
}

# ---- At most two metrics, and few words; the caption has the rest ----
for case in curves:2:70 rows:1:80; do
    IFS=: read -r name count budget <<<"$case"
    draws "$name.db"
    equal "panels of $name" "$(panels)" "$count"
    says 'caption: ' 'had false failovers' 'Guard against stale leaders' "Student's t"
    inside plot.gp omits 'Guard against' Student 's\.yaml' 's!"'
    gnuplot plot.gp >plot.svg
    words=$(texts plot.svg | cut -d' ' -f2- | grep -oE '[A-Za-z]{2,}' | grep -vcx ms)
    ((words > 20 && words <= budget)) || fail "$name have $words words" plot.svg
done

# ---- Only an unsafe curve is dotted, and its name says why ----
draws curves.db --variant raft --variant bully --metric downtime.total
equal 'dotted curves' "$(sed -n 's/^ *.\(curve[0-9]\) with lines.*dashtype (.*/\1/p' plot.gp)" curve2
inside plot.gp says '"Raft"' '"Bully (split brain)"'
draws curves.db --variant 'raft, 0% loss' --variant 'bully, 0% loss' --kind distribution
equal 'dotted distributions' "$(sed -n 's/^set linetype \([0-9]*\) dashtype (.*/\1/p' plot.gp)" 2

# ---- The name of the design has the sign, wherever it stands ----
ends_with 0 sweep s.yaml --vary algorithm=raft,bully --vary network.loss=0%,5% --vary cluster.nodes=3,4,5 --runs 1 --db grid.db
for view in 'curves.db --x=algorithm' 'grid.db --y=algorithm --x=cluster.nodes'; do
    read -ra options <<<"$view"
    draws "${options[@]}" --series network.loss --metric downtime.total
    inside plot.gp says 'Bully (split brain)"'
    inside plot.gp omits 'loss (split brain)' '% (split brain)' 'had split brain' # that sentence belongs in the caption
done

# ---- The line of setup tells the order of the faults ----
sed '/loss burst/d; s/name: [a-z]*, //' s.yaml >two.yaml
echo 'hiccups: [{pause: all, every: 10s, for: 10ms}]' >>two.yaml
ends_with 0 sweep two.yaml --vary algorithm=raft,bully --runs 1 --db two.db
draws two.db
inside plot.gp says '"The leader crashes, then is isolated, with stalls; '

# ---- No title is a file's name, and --no-notes omits only the line of setup ----
for kind in overview distribution heatmap trade-off lanes leadership storm terms; do
    draws curves.db --kind $kind
    inside plot.gp omits 's\.yaml'
    with=$(grep -c '^set label' plot.gp)
    draws curves.db --kind $kind --no-notes
    equal "texts of $kind" "$(grep -c '^set label' plot.gp)" $((with - 1))
    says 'caption: '
done

# ---- Split brain and outages have one colour each, in rows and over time ----
draws rows.db
split=$(sed -n 's/.*split_rgb = \(0x[0-9A-F]*\).*/\1/p' plot.gp) outage=$(sed -n 's/.*outage_rgb = \(0x[0-9A-F]*\).*/\1/p' plot.gp)
inside plot.gp matches " $outage\$" 'fillcolor rgb split_colour$|fillcolor rgb split_colour,'
draws rows.db --seed 1
inside plot.gp matches " $outage\$" " $split\$"

# ---- With another range, ticks, names and points move together ----
draws curves.db --metric downtime.total --log none --y-range 0s..100s
inside plot.gp omits '^set label "" at screen' '^set label "[0-9]+ s" at screen'
sed -i 's/^set yrange .*/set yrange [0:200]/' plot.gp
gnuplot plot.gp >edited.svg
rm plot.gp
draws curves.db --metric downtime.total --log none --y-range 0s..200s
gnuplot plot.gp >asked.svg
places() { grep -o "<use xlink:href='#gpPt[0-9]*' transform='[^']*'" "$1"; texts "$1" | grep ' 100 s$'; }
[ "$(places asked.svg | wc -l)" = 10 ] && [ "$(places edited.svg)" = "$(places asked.svg)" ] || fail "the edited script is false" edited.svg

# edited SED: the texts of plot.gp with that change; all of them must lie in the picture
edited() {
    sed -E "$1" plot.gp | gnuplot >edited.svg
    texts edited.svg >out
    omits 'translate\(-' ',-[0-9]'
}
draws curves.db --metric downtime.total --log none
edited 's/^set yrange .*/set yrange [0:0.06]/'
matches ' 0.04 s$' ' Bully \(split brain\)$'
draws rows.db
edited 's/^set xrange .*/set xrange [0:0.06]/'
matches ' 0.04 s$' 'split brain$'
width=$(grep -o 'viewBox="[0-9 ]*"' edited.svg | cut -d' ' -f3)
awk -F'[(,]' -v width="$width" '$2 > width { exit 1 }' out || fail "a text has left the picture"

# ---- A name stands at the last point of a range, also if the rate's rounding exceeds it ----
draws curves.db --variant lease --variant raft --metric downtime.total --log none --x-range 0%..5%
name=$(grep '^set label "Lease (no fencing)"' plot.gp | grep -o 'first [0-9.]*')
draws curves.db --variant lease --variant raft --metric downtime.total --log none --x-range 0%..6%
equal 'the height of a name' "$name" "$(grep '^set label "Lease (no fencing)"' plot.gp | grep -o 'first [0-9.]*')"

# ---- A band that leaves its panel has short edges, because gnuplot clips long ones wrongly ----
draws curves.db --metric downtime.total --log none --y-range 0s..1s
awk '/^set object polygon/ && gsub(/ to /, "") > 12 { found = 1 } END { exit !found }' plot.gp || fail "long edges" plot.gp

# ---- A logarithmic axis holds the lower ends of the intervals ----
for metric in downtime.total leader_changes; do
    draws curves.db --metric $metric --log y --size 8.5cm --csv log.csv
    from=$(sed -n 's/^set yrange \[\([^:]*\):.*/\1/p' plot.gp)
    awk -F, -v from="$from" 'NR > 1 && $6 > $5 / 3 && $6 < from { exit 1 }' log.csv || fail "$from cuts an interval" log.csv
done

# ---- A heading above short names breaks only between words ----
ends_with 0 sweep s.yaml --vary algorithm=raft,lease --runs 2 --db names.db
ends_with 0 plot names.db --y-label implementation --metric downtime.total -o heading.svg
grep -q '>implementation<' heading.svg || fail "a word of the heading is broken"

# ---- One column of a paper ----
fits_column() { # NAME KIND
    ends_with 0 plot "$1.db" --kind "$2" --size 8.5cm --title '' -o column.svg
    omits warning
    read -r width height < <(grep -o 'viewBox="[0-9 ]*"' column.svg | tr -dc '0-9 ' | cut -d' ' -f3,4 && echo)
    ((height <= width)) || fail "the $2 of $1 is $width by $height"
}
for name in curves rows; do
    fits_column $name overview
    fits_column $name distribution
done
ends_with 0,1 sweep "$root/scenarios/four-locks.yaml" --each-fault --runs 1 --db 24-rows.db
fits_column 24-rows overview
