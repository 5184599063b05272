#!/usr/bin/env bash
# ordinary_input.sh CONCLAVE: commands take error budgets, aliases, `.median` and lists of metrics, and give hints for the rest.
source "$(dirname "$0")/../../library"
cd "$work"

# ---- An error budget is a share of the simulated time ----
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 3s' 'faults: [{at: 1s, crash: leader}]' >s.yaml
judges() { # VERDICT OBJECTIVE [OPTION…]
    ends_with 0,1 run s.yaml --runs 40 --json --set "objectives=[$2]" "${@:3}" && is 'scenarios[0].objectives[0].verdict' "$1"
}
judges passed 'downtime.total < 1s'
per_run=$(json 'scenarios[0].objectives[0].estimate')
judges failed 'downtime.total < 5m/30d' && is 'scenarios[0].objectives[0].per_seconds' 2592000
holds "abs(j ->> '\$.scenarios[0].objectives[0].estimate' / ($per_run / 3 * 2592000) - 1) < 1e-6"
judges passed 'downtime.total < 20 min per hour'
# 40 runs without an outage show that less than 9 % of all runs have one, which counts as 0.9 s of 3 s.
judges too_few_runs 'downtime.total < 30m/day' --set 'faults=[]'
judges passed 'downtime.total < 1h/day' --set 'faults=[]'
# A cluster that stays down uses up any budget.
judges failed 'downtime.total < 23h/day' --set 'faults=[{at: 1s, crash: [n1, n2]}]' --set duration=4s
ends_with 1 run s.yaml --runs 40 --set 'objectives=[downtime.total < 5m/30d, elections < 1/year, elections < 90/min]'
matches 'FAIL .* is [0-9.]+ (h|days)/30d \(95 % interval [0-9.]+ (h|days)/30d' ' is 10512000/year ' 'PASS .* is 20/min '
ends_with 0 check s.yaml --set 'expect=[downtime.total < 5m/30d]' && says 'divides two times'
ends_with 0,1 hunt s.yaml --runs 1 --for 'downtime.total > 5m/30d' && says 'divides two times'

# ---- Aliases ----
cat >aliases.yaml <<'END'
algorithm: raft
cluster: {nodes: 3}
duration: 3s
faults:
- &crash {at: &when 1s, crash: leader, for: 1s}
variants:
- name: a
  set:
    faults: &both
    - *crash
    - {<<: *crash, at: 2s}
- name: b
  set: {faults: *both, cluster.nodes: 5, settle: *when}
END
cat >plain.yaml <<'END'
algorithm: raft
cluster: {nodes: 5}
duration: 3s
settle: 1s
faults: [{at: 1s, crash: leader, for: 500ms}, {at: 2s, crash: leader, for: 1s}]
END
ends_with 0 run plain.yaml --json
hash=$(json trace_hash)
[ -n "$hash" ] || fail "no trace hash"
ends_with 0 run aliases.yaml --variant b --set faults.0.for=500ms --json && is trace_hash "$hash"
ends_with 0 sweep aliases.yaml --runs 2 --db runs.db
ends_with 0 replay runs.db 3
ends_with 0 shrink aliases.yaml --variant b --for 'elections > 0' -o small.yaml
inside small.yaml omits '[&*](crash|both|when)'
ends_with 0 check small.yaml
# The limit of --vary counts what the aliases repeat.
{ cat s.yaml; printf 'about: &text %s\nvariants:\n' "$(printf 'x%.0s' {1..1000})"; printf -- '- {name: v%d, set: {about: *text}}\n' {1..500}; } >wide.yaml
refuses 'times the size of the scenario' sweep wide.yaml --vary cluster.nodes=3,5 --db wide.db

# ---- Options ----
ends_with 0 run quickstart --set 'expect=[messages_per_second < 2 * 6000/min, messages_per_second > 2 * 60/min]'
ends_with 0 compare runs.db --json --metric 'elections, downtime.median' --metric availability,
is '[0].metric' elections && is '[1].metric' downtime.p50 && is '[2].metric' availability
refuses '`downtime` has the statistics' compare runs.db --metric elections,downtime.p75
refuses '`downtime` has the statistics' describe downtime.p75
refuses 'did you mean `failover_time.p99`?' hunt s.yaml --for 'p99(failover_time) > 1s'
refuses 'write --format markdown' compare runs.db --markdown
refuses 'unknown option' compare runs.db --default
refuses 'list the values' sweep s.yaml --set system=etcd --vary etcd.election-timeout=500..2000 --db none.db
for range in network.loss=0%..30% cluster.nodes=3..103 duration=1s..2s; do
    refuses "list the values: --vary ${range/../,};" sweep s.yaml --vary $range --db none.db
done
