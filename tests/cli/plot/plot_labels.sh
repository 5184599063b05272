#!/usr/bin/env bash
# plot_labels.sh CONCLAVE: each kind of plot is valid SVG, and shows the user's text as it was written.
source "$(dirname "$0")/../../library"
needs gnuplot python3
cd "$work"

cat >s.yaml <<'YAML'
scenario: Raft's defaults
duration: 3s
algorithm: raft
cluster: {nodes: 3}
faults: [{at: 1s, crash: leader}]
YAML
ends_with 0 sweep s.yaml --runs 3 --vary cluster.nodes=3,5 --vary network.loss=0%,1% --db s.db

shows() { # text, then options of plot
    ends_with 0 plot s.db -o plot.svg "${@:2}"
    python3 -X utf8 -c 'from xml.etree import ElementTree; print(*ElementTree.parse("plot.svg").getroot().itertext())' >text \
        || fail "the plot is not valid XML" plot.svg
    inside text says "$1"
}

title=$'it\'s "1" &2 $30 \'07\' \\1 `x` @a é9 <b>'
ends_with 0 list plots --json
kinds=$(query "SELECT value ->> 'name' FROM answer, json_each(j, '\$.plots')")
[ -n "$kinds" ] || fail "there are no kinds of plots"
for kind in $kinds; do
    case $kind in
        sensitivity) options=(--metric availability --x cluster.nodes) ;;
        heatmap) options=(--metric availability) ;;
        *) options=() ;;
    esac
    shows "$title" --kind "$kind" --title "$title" "${options[@]}"
done
shows "Raft's defaults" --kind downtime
