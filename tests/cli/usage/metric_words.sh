#!/usr/bin/env bash
# metric_words.sh CONCLAVE: users can type the summary's words, and get a note on names that mislead.
source "$(dirname "$0")/../../library"
cd "$work"
cat >pause.yaml <<'END'
algorithm: raft
cluster: {nodes: 3}
duration: 5s
workload: {interval: 50ms, timeout: 100ms, guard: quorum}
faults: [{at: 2s, for: 1s, pause: leader}]
END

# ---- The short list has only names that work ----
ends_with 0 list metrics
omits 'leader_overlap' 'needless' 'failover_time\.p99'
mapfile -t names < <(sed -nE 's/\.\* /.p99 /; s/^  ([a-z_.0-9]+)  .*/\1/p' out)
[ ${#names[@]} -ge 12 ] || fail "too few metrics"
for name in "${names[@]}"; do ends_with 0 describe "$name"; done
ends_with 0 list metrics --all
says leader_overlap_time spurious_elections failover_time.p99

# ---- A metric has one name. An old name is an error that gives the new one ----
ends_with 0 run pause.yaml --set 'expect=[leader_changes == 1, spurious_elections == 0]'
ends_with 0 sweep pause.yaml --seeds 1..3 --vary raft.election_timeout=150ms..300ms,1500ms..1600ms --db pause.db
for pair in leader_moves:leader_changes needless_elections:spurious_elections split_brain_events:leader_overlaps \
    split_brain_time:leader_overlap_time hiccup_elections:false_failovers elections_without_crash:false_failovers; do
    old=${pair%:*} name=${pair#*:}
    refuses "\`$name\`" check pause.yaml --set "expect=[$old >= 0]"
    refuses "\`$name\`" check pause.yaml --set "objectives=[$old < 1]"
    refuses "\`$name\`" hunt pause.yaml --for "$old > 0"
    refuses "\`$name\`" run pause.yaml --metric "$old"
    refuses "\`$name\`" compare pause.db --prefer "$old"
    refuses "\`$name\`" describe "$old"
    ends_with 0,1 run pause.yaml --set "expect=[$name >= 0]" --metric "$name" && says "$name"
    ends_with 0 compare pause.db --json --metric "$name" && is '[0].metric' "$name"
    ends_with 0 compare pause.db --format csv --metric "$name" && says "$name"
    for table in metric conclave_metric; do
        [ "$(sqlite3 pause.db "SELECT count(*) FROM $table WHERE name IN ('$name', '$old')")" = 6 ] || fail "$table lacks $name"
    done
done
refuses spurious_elections check pause.yaml --set 'expect=[spurious_election == 0]'
refuses .p99 check pause.yaml --set 'expect=[downtime.p98 < 1s]'

# ---- The bare word `downtime` is the total ----
for command in 'run pause.yaml --metric' 'run pause.yaml --runs 3 --json --metric' 'compare pause.db --json --metric' \
    'compare pause.db --json --prefer' 'plot pause.db --csv - --metric' 'plot pause.db --kind distribution --csv - --metric' describe; do
    read -ra words <<<"$command"
    ends_with 0 "${words[@]}" downtime.total && mv out total
    ends_with 0 "${words[@]}" downtime
    cmp -s out total || fail "$command shows something else for downtime"
done
pauses='faults=[{at: 1s, for: 100ms, pause: leader}, {at: 3s, for: 100ms, pause: leader}]'
ends_with 0 run pause.yaml --set "$pauses" --set 'expect=[downtime > 150ms, downtime.max < 150ms]'

# ---- A distribution without a statistic means its median and p99 ----
for command in 'run pause.yaml' 'run pause.yaml --runs 3 --json' 'compare pause.db --json' \
    'compare pause.yaml --against pause.yaml --runs 3 --json'; do
    read -ra words <<<"$command"
    ends_with 0 "${words[@]}" --metric failover_time.p50,failover_time.p99 && mv out both
    ends_with 0 "${words[@]}" --metric failover_time
    cmp -s out both || fail "$command shows something else for a distribution"
done
ends_with 0 plot pause.db --csv - --metric failover_time.p50 && mv out median # one --metric is one panel
ends_with 0 plot pause.db --csv - --metric failover_time && { cmp -s out median || fail "the plot should have only the median"; }
ends_with 0 sweep pause.yaml --runs 3 --vary cluster.nodes=3,5 --db family.db --metric failover_time && says p50 p99
ends_with 0 run pause.yaml --runs 3 --metric failover_time
[ "$(grep -c 'p50 .*p99' out)" = 1 ] || fail "the distribution should have one line"
refuses 'unknown metric' run pause.yaml --metric failover_tim

# ---- --until names its samples ----
ends_with 0,1 sweep pause.yaml --seeds 1..40 --until 'write_outage.p50 ± 50%' --db until.db
matches 'of [0-9]+ write outages'

# ---- A percentile of write outages is that of all outages ----
twice=(pause.yaml --seeds 1..10 --set 'faults=[{at: 1s, for: 1s, pause: leader}, {at: 3s, for: 1s, pause: all}]')
ends_with 0,1 sweep "${twice[@]}" --until 'write_outage.p50 ± 1%' --db twice.db --json
pooled=$(json 'until.variants[0].value')
ends_with 0 compare twice.db --metric write_outage.p50 --json
is '[0].variants[0].estimate' "$pooled" && is '[0].variants[0].samples' 20

# ---- It has no value if a run lacks the rows, as those of earlier releases do ----
sqlite3 pause.db 'DELETE FROM conclave_write_outage WHERE run_id = 1'
ends_with 0 compare pause.db --metric write_outage.p50 --metric write_outage.max --json
is '[0].variants[0].estimate' '' && is '[1].variants[0].samples' 3
ends_with 0 compare pause.db --prefer write_outage.p50 && says 'n/a'
cp pause.db earlier.db
ends_with 1 compare pause.db --against earlier.db --metric write_outage.p50 && says 'lack the samples'

# ---- A note is no warning ----
for metric in 'election_time.max < 1s' 'failover_time.p99 < 1s'; do
    ends_with 0 check pause.yaml --strict --set "expect=[$metric]"
    matches "note: .*\`${metric%%[. ]*}"
done
ends_with 0 check pause.yaml --set 'expect=[effective_split_brain_time < 1s, reelection_time.max < 1s, leader_overlaps < 9]'
omits note:
ends_with 0 compare pause.db --metric election_time.p50 --metric election_time.p99
[ "$(grep -c note: err)" = 1 ] || fail "the note should come once"
ends_with 0 check keepalived-two-masters
omits note:

# ---- A run in which all writes fail has no write outage, but fails each objective on them ----
ends_with 1 run pause.yaml --seeds 1..9 --set 'faults=[{when: n1 leads, loss: 100%}]' \
    --set 'objectives=[write_outage.total < 1h, write_outage.p50 < 1h]' --db mute.db
says 'of 9 runs had no successful write'
ends_with 1 compare mute.db --json
is '[0].variants[0].objectives[0].verdict' failed && is '[0].variants[0].objectives[1].verdict' failed
