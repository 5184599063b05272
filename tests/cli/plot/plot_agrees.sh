#!/usr/bin/env bash
# plot_agrees.sh CONCLAVE: a plot shows the failures that `compare` reports, and under the same names.
source "$(dirname "$0")/../../library"
cd "$work"

draws() { # options of plot; the gnuplot program is in plot.gp
    ends_with 0 plot "$@" -o plot.gp
}

# ---- Rows that differ in their timeout have the rates of `compare` ----
cat >stalls.yaml <<'YAML'
duration: 60s
algorithm: raft
raft: {pre_vote: true, check_quorum: true}
cluster: {nodes: 3}
hiccups: [{pause: all, every: "exponential(1m)", for: "lognormal(300ms, 0.6)"}]
faults: [{at: 30s, for: 20s, wait_for_leader: true, crash: leader}]
YAML
ends_with 0 sweep stalls.yaml --vary failure_timeout=200ms,2s --runs 10 --db rates.db
says 'No choice' '~ too many false failovers'
ends_with 0 compare rates.db --json
judged=$(query "SELECT printf('%.4g', value ->> '\$.false_failovers_per_day.value') FROM answer, json_each(j, '\$[0].variants')")
draws rates.db --csv rates.csv
drawn=$(awk -F, '/^"false failovers per day"/ { printf "%.4g\n", $5 }' rates.csv)
[ "$drawn" = "$judged" ] || fail "the plot has the rates '$drawn', but compare has '$judged'" rates.csv
says '2 of 2 rows had too many false failovers'
inside plot.gp says '"False failovers"'
inside plot.gp omits 'Only' 'Runs with'
draws rates.db --metric downtime.total
says '2 of 2 rows had too many false failovers'

# ---- A very low rate has the words of the table, and no point ----
ends_with 0 sweep stalls.yaml --vary failure_timeout=200ms,8s --vary network.loss=0%,1% --runs 4 --db none.db
draws none.db --series failure_timeout
inside plot.gp says '"limit: 1/month"' '"<1/year"'
inside plot.gp omits '^0 0 '

# ---- Late writes without an overlap are not drawn as split brain ----
cat >pause.yaml <<'YAML'
algorithm: raft
failure_timeout: 5s
cluster: {nodes: 3}
workload: {interval: 100ms, duration: 100ms, guard: none}
duration: 100s
faults: [{at: 60s, for: 20s, pause: leader}]
YAML
ends_with 0 sweep pause.yaml --vary workload.guard=none,fencing --vary network.latency=1ms,2ms,3ms --runs 2 --db late.db
matches '^  Split brain: +none' '^  Late writes: +workload.guard=none'
draws late.db --csv late.csv
inside plot.gp says '"Runs with late writes"' '(late writes)"'
inside plot.gp omits 'label.*split brain'
inside late.csv omits 'split brain'
says '3 of 6 points had late writes'
omits 'had split brain' # nor that no run had any: the metric `split_brain` counts late writes

# ---- A red bar is the time of split brain, also beside a violated invariant ----
ends_with 0 sweep quorum-count --runs 2 --db quorum.db
draws quorum.db --size 8.5cm
inside plot.gp matches '"Downtime \+ split brain"' '"\+ [0-9.]+ s \+ invariant violated"'
omits 'font is reduced'

# ---- The caption names only the percentiles that have a mark ----
draws rates.db --kind distribution --style cdf
says 'Marks: p50.'
ends_with 0 sweep quickstart --runs 60 --db many.db
draws many.db --kind distribution --style cdf
says 'Marks: p50 and p90.'

# ---- A failed objective is in the picture, also if its metric has no panel ----
ends_with 1 sweep stalls.yaml --vary failure_timeout=200ms,1s,2s --runs 10 --db slow.db \
    --set 'objectives=[failover_time.p50 < 700ms]'
draws slow.db --size 2000
inside plot.gp says '"False failovers"' 'FAIL in 2 of 3 variants'
draws slow.db --size 2000 --metric failover_time.p50
inside plot.gp omits 'FAIL in' # the panel has the marks
ends_with 1 sweep stalls.yaml --vary failure_timeout=200ms,300ms,400ms --runs 10 --db often.db \
    --set 'objectives=[false_failovers < 1/month]'
draws often.db --size 2000
inside plot.gp says '"too many"'
inside plot.gp omits 'FAIL in' # the panel has its limit

# ---- So is a failed expectation, also if no single run is to blame ----
expects() { # STATUS EXPECTATIONS
    rm -f expect.db
    ends_with "$1" sweep stalls.yaml --set failure_timeout=5s --vary cluster.nodes=3,5,7 --runs 2 --db expect.db --set "expect=$2"
    draws expect.db --size 2000
}
expects 1 '[{sometimes: elections > 50}]'
says 'sometimes: elections > 50” fails in 3 of 3 variants'
inside plot.gp says 'sometimes: elections > 50' 'FAIL in 3 of 3 variants'
expects 1 '[{sometimes: elections > 50}, {sometimes: elections > 60}]'
says 'elections > 60'
inside plot.gp says '(and 1 more goal)'
inside plot.gp omits 'elections > 60'
expects 0 '[{sometimes: elections > 0}]'
omits 'fails in'
inside plot.gp omits 'FAIL'
rm expect.db
ends_with 0 sweep stalls.yaml --set failure_timeout=5s --vary faults.0.at=10s,30s --runs 2 --db expect.db \
    --set 'expect=[{sometimes: leader_changes > 0}]' --vary faults.0.crash=leader,follower
draws expect.db --size 2000 --variant faults.0.crash=follower # the other variants have shown it
inside plot.gp omits 'FAIL'
ends_with 0 compare expect.db --variant 'faults.0.at=10s, faults.0.crash=follower'
expects 1 '[elections > 50]'
inside plot.gp says '"Runs with a missed goal"'
inside plot.gp omits 'FAIL in'
draws expect.db --size 2000 --metric downtime.total
inside plot.gp says 'FAIL in 3 of 3 variants'

# ---- The CSV alone has the caption, with the warnings that a picture would have ----
echo '{duration: 4s, cluster: {nodes: 3}, algorithm: raft, faults: [{at: 1s, for: 2s, isolate: leader}]}' >short.yaml
ends_with 0 sweep short.yaml --set network.latency=50ms --set bully.message_delay=10ms --vary algorithm=raft,bully \
    --runs 1 --db unfair.db
says 'may be unfair to bully'
ends_with 0 plot unfair.db --csv unfair.csv
says 'may be unfair to' 'is shorter than the latency'

# ---- A plot that omits variants counts each unsafe one, also without split brain ----
echo '{duration: 1s, cluster: {nodes: 3}, algorithm: raft}' >calm.yaml
ends_with 1 sweep calm.yaml --runs 1 --db omits.db --vary raft.pre_vote=false,true --vary network.loss=0%,1%,2% \
    --vary network.latency=1ms,2ms,3ms,4ms,5ms --vary cluster.nodes=3,4,5 --vary raft.quorum=majority,1
draws omits.db --series raft.pre_vote --x network.loss --size 2000
unsafe=$(sqlite3 omits.db 'SELECT count(DISTINCT run_id) FROM violation')
inside plot.gp says "Not shown: $unsafe unsafe variants"
