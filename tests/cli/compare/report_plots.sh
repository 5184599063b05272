#!/usr/bin/env bash
# report_plots.sh CONCLAVE: one process of gnuplot draws all plots of a report, and each looks as if it had its own.
source "$(dirname "$0")/../../library"
needs gnuplot
cd "$work"

# with_gnuplot SCRIPT CHECK…: $real is gnuplot itself.
mkdir bin
with_gnuplot() {
    printf '#!/bin/sh\nreal=%s\n%s\n' "$(command -v gnuplot)" "$1" >bin/gnuplot
    chmod +x bin/gnuplot
    PATH=$work/bin:$PATH "${@:2}"
}
# gnuplot begins an SVG with an empty group, which has the last colour of the picture before.
without_empty_groups() { sed -z 's|<g [^>]*>\n</g>\n||g'; }

# The name is the line with which gnuplot marks the end of a picture.
cat >a.yaml <<'END'
{duration: 20s, cluster: {nodes: 3}, algorithm: raft, faults: [{at: 5s, for: 5s, isolate: leader}],
 variants: [{name: "<end of picture>"}, {name: bully, set: {algorithm: bully}}]}
END
ends_with 0 sweep a.yaml --runs 3 --vary network.latency=1ms,9ms --vary cluster.nodes=3,5 --quiet --db a.db
# shellcheck disable=SC2016 # the script expands them
with_gnuplot 'echo started >>starts; tee programs | "$real" "$@"' ends_with 0 report a.db -o a.html
[ "$(wc -l <starts)" = 1 ] || fail "gnuplot started $(wc -l <starts) times"

awk '/^# A .* plot by Conclave/ { file = sprintf("%02d.gp", ++count) } /^unset output$/ { file = "" } file != "" { print >file }' programs
mapfile -t pictures < <(grep '<picture>' a.html | grep -o 'base64,[^"]*' | cut -d, -f2)
programs=(*.gp)
((${#pictures[@]} >= 10 && ${#pictures[@]} == ${#programs[@]})) || fail "${#pictures[@]} pictures of ${#programs[@]} programs"
for i in "${!programs[@]}"; do
    # `plot` gives each picture the same last touches as the report does.
    with_gnuplot "cat >/dev/null; exec \"\$real\" -d ${programs[i]}" ends_with 0 plot a.db --format svg
    cmp <(without_empty_groups <out) <(base64 -d <<<"${pictures[i]}" | without_empty_groups) || fail "picture $i depends on an earlier one"
done

# An error in one program, or an early end of gnuplot, leaves no report.
# shellcheck disable=SC2016
with_gnuplot '{ echo "plot nonsense"; cat; } | "$real" "$@"' ends_with 3 report a.db -o broken.html
says 'undefined variable: nonsense'
# shellcheck disable=SC2016
with_gnuplot 'sed -u "/^print .<end/q" | "$real" "$@"' ends_with 3 report a.db -o broken.html
says 'gnuplot ended without a plot'
[ ! -e broken.html ] || fail "a report with a broken picture"
