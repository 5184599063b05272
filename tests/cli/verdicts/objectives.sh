#!/usr/bin/env bash
# objectives.sh CONCLAVE: `objectives:` judges all runs together, and every command gives the same verdicts.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { # OBJECTIVES
    printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 3s' 'faults: [{at: 1s, crash: leader}]' "objectives: [$1]" >s.yaml
}

# ---- What no interval can decide belongs under `expect:` ----
for wrong in 'split_brain < 1' 'downtime.max < 1s' 'availability == 100%' 'elections <= 0/d' 'elections < 1/d or storms < 1' \
    'downtime.p99 < 2 * downtime.p50'; do
    scenario "$wrong"
    refuses "s.yaml:5:14: \`$wrong\` cannot be an objective" check s.yaml && says '`expect:`'
done
scenario 'messages_per_election < 30, elections < 1/d, 2/s > leader_changes'
ends_with 0 check s.yaml --strict
refuses 'has no rate' check s.yaml --set 'objectives.0=messages_per_election < 1/h'
refuses 'only `objectives:`' check s.yaml --set 'expect=[elections < 1/d]'

# ---- Verdicts ----
judges() { # VERDICT OBJECTIVE RUNS [OPTION…]
    local status=0
    [ "$1" = passed ] || status=1
    scenario "$2"
    ends_with $status run s.yaml --runs "${@:3}" --json && is 'scenarios[0].objectives[0].verdict' "$1"
}
judges too_few_runs 'failover_time.p99 < 1.9s' 365
in_full 1 run s.yaml --runs 365 --junit r.xml && says '365 samples; needs up to 366 runs: use --runs auto' '--seeds 1..365'
inside r.xml says 'objective: failover_time.p99 &lt; 1.9s' '<failure'
judges passed 'failover_time.p99 < 1.9s' 366
judges failed 'failover_time.p50 < 100ms' 30 && is 'scenarios[0].failed_runs' 0
ends_with 1 run s.yaml quickstart --runs 30 --quiet && matches 'FAIL +failover_time.p50'
judges passed 'not (100ms > failover_time.p50 or availability < 50%)' 30
judges failed 'availability > 50% and downtime.total < 10ms' 30 && is 'scenarios[0].objectives[0].metric' downtime.total

# A rate is a count in the simulated time. A count of 0 has an upper bound, too.
judges failed 'elections < 1000/h' 30 && is 'scenarios[0].objectives[0].estimate' 1200
judges too_few_runs 'spurious_elections < 100/h' 40
judges passed 'spurious_elections < 2400/d' 50
judges passed 'elections_per_hour < 100 and downtime.total < 70ms' 50 --set 'faults=[]'
# After 50 runs without an outage, 7 % of all runs may still be down for three timeouts, or 900 ms.
judges too_few_runs 'downtime.total < 60ms' 50 --set 'faults=[]'

# What cannot fail is not tested.
judges not_tested 'availability >= 0%' 5
judges not_tested 'stale_writes < 1/s' 5 --db constant.db
ends_with 1 compare constant.db && says 'is always 0 without a `workload`'
judges passed 'stale_writes < 1/s' 5 --set workload.interval=100ms --db writes.db
ends_with 0 compare writes.db

# An open failover counts only beyond the limit, or if the cluster stays down.
stays_down=(--set cluster.nodes=2)
judges failed 'failover_time.p50 < 1s' 30 "${stays_down[@]}"
judges not_tested 'failover_time.p50 < 5s' 30 "${stays_down[@]}" --set faults.0.for=3s
second=(--set 'faults=[{at: 1s, crash: leader}, {at: 2800ms, crash: leader}]')
for figure in p90 mean; do
    judges failed "failover_time.$figure < 5s" 30 "${second[@]}" --db $figure.db
    ends_with 1 compare $figure.db
    ends_with 1 run s.yaml --runs 30 "${second[@]}" --quiet && says '30 did not recover'
done
ends_with 1 run s.yaml "${second[@]}" --quiet
judges failed 'failover_time.mean < 1s' 30 --set 'faults=[{at: 1s, crash: leader}, {at: 1s, crash: n1}]'
judges passed 'failover_time.mean < 300ms' 400 --set faults.0.at=2s..3s
for objective in 'failover_time.p50 < 1s' 'uptime > 10%' 'availability > 10%' 'spurious_elections < 1/s'; do
    judges failed "$objective" 3 --set network.loss=100%
done
judges not_tested 'failover_time.p50 < 1s' 3 --set 'faults=[]'
ends_with 0,1 run s.yaml --runs 30 --max-events 150 && matches 'not tested: .* ended early'

# ---- A single run ----
ends_with 0 run s.yaml --seed 1 --junit r.xml && matches '^UNDECIDED +failover_time.p50' 'too few runs' && inside r.xml says '<skipped'
ends_with 0 run s.yaml --seed 1 --json && is passed 1 && is 'objectives[0].samples' 1
ends_with 1 run s.yaml --seed 1 --set network.loss=100% --quiet && says '1 of 1 run never had a leader'
echo 'no database' >junk.db
refuses junk.db run s.yaml --db junk.db --trace - && inside out omits .

# ---- What only all runs together leave untested is no failure of the last one ----
scenario ''
ends_with 1 run s.yaml --runs 20 --set 'expect=[sometimes: storms > 0]' --json
says '"outcome": "failed"' && is 'scenarios[0].failed_runs' 0
ends_with 1 run s.yaml --runs 5 --set 'faults=[{when: any votes, chance: 0.01%, crash: it}]' --set 'expect=[messages > 0]' --json && is 'scenarios[0].failed_runs' 0

# ---- `compare --against` has the percentiles of `compare` ----
ends_with 0 sweep s.yaml --runs 1000 --db old.db --set raft.election_timeout=200ms..400ms
ends_with 0 sweep s.yaml --runs 1000 --db new.db --set raft.election_timeout=150ms..170ms
ends_with 0 sweep s.yaml --runs 50 --db few.db
ends_with 0 compare new.db --metric failover_time.p99 --json
p99=$(json '[0].variants[0].estimate')
ends_with 1 compare new.db --against old.db --metric failover_time.p99 --json
is 'variants[0].figures[#-1].result' worse && is 'variants[0].figures[#-1].new' "$p99"
ends_with 0 compare old.db --against old.db --metric failover_time.p99 && matches '^  same'
ends_with 0 compare few.db --against few.db --metric failover_time.p99 && matches '^  same'
ends_with 1 compare few.db --against old.db --metric failover_time.p99 && matches '^  cannot tell'

# ---- `tune` leaves settings that fail an objective ----
scenario 'failover_time.p50 < 150ms'
ends_with 0 tune s.yaml --budget 1h --require 'failover_time.max < 5s' --json
is ruling choose && is 'objectives[0].verdict' passed && is 'requirements[0].verdict' passed
# With a long timeout, the crash finds no leader, and there is no failover to measure.
scenario 'failover_time.p50 < 10ms'
ends_with 1 tune s.yaml --budget 1h --json && is ruling no_cure && is 'objectives[0].verdict' failed
verdicts() { query "SELECT value FROM answer, json_tree(j) WHERE key = 'objectives' AND type = 'array' LIMIT 1"; }

# ---- The same runs get the same verdicts and intervals everywhere, also if they end in an outage ----
scenario 'availability > 1%, failover_time.p90 < 300ms, failover_time.mean < 1s, detection_time.p50 < 50ms, downtime.p95 < 1s,
  election_time.p99 < 1s, reelection_time.mean < 1s, downtime.total < 2s, write_outage.p50 < 1s, leader_changes < 1/d, split_brain < 1/d'
sed -i 's/^faults:.*/chaos: {faults: 6}\nworkload: {interval: 50ms, guard: quorum}/' s.yaml
sed -i '$a faults: [{at: 2s..3s, crash: leader}]' s.yaml
same=(s.yaml --runs 60 --set 'objectives.0=availability > 20%')
ends_with 1 run "${same[@]}" --db run.db --json
expected=$(verdicts)
says '"verdict": "passed"' '"verdict": "failed"' '"verdict": "too_few_runs"' 'availability > 20%'
agrees() { ends_with 1 "$@" --json && { [ "$(verdicts)" = "$expected" ] || fail "run has: $expected"; }; } # ARGUMENT…
agrees compare run.db
agrees sweep "${same[@]}" --db all.db
agrees sweep "${same[@]}" --db all.db --resume
for shard in 0 1; do ends_with 0,1 sweep "${same[@]}" --shard $shard/2 --db $shard.db; done
ends_with 0 merge merged.db 1.db 0.db
agrees compare merged.db
ends_with 1 report merged.db -o page.html
inside page.html says 'availability &gt; 20%'
