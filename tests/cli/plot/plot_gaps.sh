#!/usr/bin/env bash
# plot_gaps.sh CONCLAVE: plots and the report mark runs that did not test something, and rank an outage that did not end
# as at least that long.
source "$(dirname "$0")/../../library"
cd "$work"

cat >s.yaml <<'YAML'
duration: 12s
cluster: {nodes: 3}
algorithm: raft
faults: [{at: 5s, wait_for_leader: false, crash: leader}]
YAML
draws() { ends_with 0 plot "$@" -o - --format gp; }
at_least='\342\211\245'

# The first timeout is tested, the second one elects its first leader after the crash, and the third one never does.
ends_with 0 sweep s.yaml --vary raft.election_timeout=1s..2s,6s..9s,20s..40s --vary cluster.nodes=3,5 --seeds 1..4 --db late.db
draws late.db --kind heatmap --csv cells.csv
says 'The crash at 5 s had no target in 16 of 24 runs,' 'because no leader existed yet.' 'no leader in any run'
[ "$(grep -c '"no leader" "" "" 1$' out)" = 2 ] && [ "$(grep -c '†" "†" "" 0$' out)" = 2 ] || fail "the cells lack their marks"
inside cells.csv matches 'at_least,untested_runs$' '"1s..2s",0,0$' '"6s..9s",0,4$'
draws late.db --kind sensitivity --x cluster.nodes
says ': not fully tested' '"never elects a leader"' 'no target in 16 of 24 runs'
[ "$(grep -c '^set label ".*342.200.240"' out)" = 2 ] || fail "the points lack their marks"
draws late.db --kind downtime
says '(not fully tested): none in' 'no target in 16 of 24 runs'
draws late.db --kind trade-off --csv points.csv
[ "$(sqlite3 :memory: '.import --csv points.csv p' 'SELECT sum(chosen) FROM p WHERE untested_runs > 0')" = 0 ] \
    || fail "a variant that tested nothing is the choice" points.csv
draws late.db --kind downtime --variant 'raft.election_timeout=1s..2s, cluster.nodes=3'
omits 'had no target' 'not fully tested'
ends_with 1 plot late.db --kind downtime --variant 'raft.election_timeout=6s..9s, cluster.nodes=3' --csv none.csv
says 'nothing to draw' 'had no target in 4 of 4 runs'

# Two nodes have no majority after the crash.
ends_with 0 sweep s.yaml --vary cluster.nodes=2,3 --seeds 1..4 --db down.db
draws down.db --kind downtime
says 'p50 ≥ 7 s'
draws down.db --kind sensitivity --metric downtime.max --csv longest.csv
says "set label \"$at_least\"" 'a lower bound'
inside longest.csv matches '"",2,7,.*,1,0$' '"",3,.*,0,0$'

needs gnuplot
ends_with 0 plot late.db --kind sensitivity --x cluster.nodes --terminal
says 'never elects a leader'
ends_with 0 report down.db -o down.html
sed -n 's/.*alt="Outage durations[^>]*base64,\([^"]*\)".*/\1/p' down.html | base64 -d >outages.svg
inside outages.svg says '≥ 7 s'
inside down.html says 'p50 ≥ 7 s'
ends_with 0 report late.db -o late.html
{ sed '/<figure>/,$d' late.html; grep -A1 '<ul class="note">' late.html; } >first
inside first says 'did not test everything' 'The crash at 5 s had no target'
[ "$(grep -ci 'The crash at 5 s had no target' late.html)" = 1 ] || fail "the report repeats itself"
inside late.html says '4 not fully tested'
! grep '6s..9s' late.html | grep -q '<i>best' || fail "a variant whose crash had no target is the best" late.html
