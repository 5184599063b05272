#!/usr/bin/env bash
# one_judge.sh CONCLAVE: all commands give one verdict on steps, `sometimes` and drawn goals, and JSON has its numbers.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { rm -f s.db; printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' "$@" >s.yaml; }
all_have_failures() { # STATUS COUNT
    for command in 'run s.yaml --runs 20' 'sweep s.yaml --runs 20' 'sweep s.yaml --runs 20 --resume' 'compare s.db'; do
        read -ra words <<<"$command"
        ends_with "$1" "${words[@]}" --junit r.xml
        inside r.xml says "failures=\"$2\""
    done
}

# ---- The steps after a failed one do not fail ----
scenario 'steps: [wait: leaders == 1, check: n1.role == leader, wait: 100ms, check: leaders == 1]'
all_have_failures 1 1

# ---- The expectation of one variant does not show the `sometimes` of another ----
scenario 'duration: 5s' 'variants:' '  - {name: quiet, set: {expect: [{sometimes: elections > 0}]}}' \
    '  - {name: crash, set: {faults: [{at: 2s, crash: leader}], expect: [elections > 0]}}'
ends_with 1 sweep s.yaml --runs 5
ends_with 1 compare s.db && says 'fails the check'

# ---- Seeds draw steps and expectations ----
scenario 'draw: {steps: [[wait: leaders == 1], [wait: leaders == 1, wait: 1s, check: leaders == 1]]}'
all_have_failures 0 0
scenario 'draw: {steps: [[wait: leaders == 1], [wait: leaders == 1, wait: 1s, check: leaders == 7]]}'
all_have_failures 1 1
scenario 'duration: 2s' 'expect: [elections < 5]' 'draw: {expect.0: [elections < 5, elections == 7]}'
all_have_failures 1 1
ends_with 1 run s.yaml --runs 20 --json && is 'scenarios[0].failed_goals[0].text' 'elections == 7'
holds "j ->> '\$.scenarios[0].expectations[0].runs' + j ->> '\$.scenarios[0].expectations[1].runs' = 20"

# ---- An undecided objective is no pass ----
scenario 'duration: 3s' 'runs: 10' 'faults: [{at: 1s..1200ms, crash: leader}]' 'expect: [split_brain == 0]' \
    'objectives: [failover_time.p99 < 5s]'
ends_with 1 run . && says UNDECIDED && omits PASS
ends_with 1 run . --quiet && says UNDECIDED
ends_with 1 run . --json && is 'scenarios[0].outcome' failed && is 'scenarios[0].undecided' 1
ends_with 0 run . --json --set 'objectives=[uptime > 1%]' && is 'scenarios[0].undecided' 0
ends_with 1 sweep s.yaml && says UNDECIDED
ends_with 1 sweep s.yaml --resume --json && is passed 0 && is undecided 1

# ---- The distributions are those of `compare` ----
for metric in failover_time.p50 messages; do
    ends_with 1 compare s.db --metric $metric --json
    estimate=$(query "SELECT j ->> '\$[0].variants[0].estimate' FROM answer")
    ends_with 1 run s.yaml --metric messages --json
    holds "(SELECT abs(value ->> 'estimate' - $estimate) < 1e-9 FROM json_each(j, '\$.scenarios[0].distributions')
        WHERE value ->> 'metric' = '$metric')"
done

# ---- A `sometimes` has one verdict, whether its runs are fresh or stored ----
scenario 'duration: 6s' 'faults: [{at: 5.95s, crash: leader}]' 'expect: [failover_time.max < 2s, sometimes: failover_time.max < 2s]'
ends_with 0 run s.yaml --runs 5
ends_with 0 sweep s.yaml --runs 5
ends_with 0 sweep s.yaml --runs 5 --resume

# ---- The failed step is the reason, and not the expectation that it leaves undecided ----
scenario 'steps: [{wait: leaders == 1}, {crash: all}, {wait: leaders == 1}]' 'expect: [downtime.max < 500s]'
ends_with 1 sweep s.yaml --runs 3 --vary cluster.nodes=3,5 && omits '500s` did not hold'

# ---- A test that fails just after its end bounds no failure rate ----
scenario 'duration: 10s' 'faults: [{at: 9.99s, every: 1h, isolate: leader}]' 'expect: [split_brain == 0]'
ends_with 1 run s.yaml --set algorithm=bully --runs 20 --json && holds "j ->> '\$.scenarios[0].failure_bound' IS NULL"
ends_with 0 run s.yaml --set algorithm=bully --set 'faults=[]' --runs 20 --json && holds "j ->> '\$.scenarios[0].failure_bound' > 0"
