#!/usr/bin/env bash
# why_work.sh CONCLAVE: `run` and `why` tell warm-ups, hangs, watchdogs and busy nodes from crashes and timers.
source "$(dirname "$0")/../../library"
cd "$work"
ask() { ends_with 0,1 why s.yaml --no-advice --json "$@"; }
# scenario WORKLOAD FAULTS
scenario() {
    printf '%s\n' "algorithm: $model" 'failure_timeout: 5s' 'cluster: {nodes: 3}' 'duration: 3m' \
        "workload: {interval: 1s, guard: auto, $1}" "faults: [$2]" >s.yaml
}
# part SETTING: SQL for the nanoseconds that the account books for this setting.
part() { echo "(SELECT sum(value ->> 'duration_ns') FROM json_each(j, '\$.outage_parts') WHERE value ->> 'setting' = '$1')"; }
stays_down="EXISTS (SELECT 1 FROM json_tree(j) WHERE key = 'harm' AND value = 'stays_down')"

for model in raft bully lease; do
    # The account has the whole warm-up, and the fault is confirmed even if it hits the first one.
    for at in 15s 60s; do
        scenario 'warm_up: 20s' "{at: $at, crash: leader}"
        ask --outage 1
        holds "$(part workload.warm_up) = 20e9"
        is outage.experiment confirmed
    done

    # A kill is no crash, and the hang is the fault behind it.
    scenario 'watchdog: 20s' '{at: 60s, hang: leader}'
    ask --election 2
    is cause watchdog
    is fault 1
    omits crashed

    # If no warm-up can finish, the watchdog takes most of the outage, and the cluster stays down.
    scenario 'watchdog: 20s, warm_up: 30s' ''
    ask --outage 1
    holds "$(part workload.watchdog) >= 80e9"
    omits crashed
    ends_with 0 run s.yaml --json
    holds "$stays_down"
    ends_with 0 run s.yaml --all
    omits '[( ]crash[) ]'
done

# A warm-up or a watchdog that outlasts the run does not keep the cluster down.
model=lease
for load in 'warm_up: 1h' 'watchdog: 1h'; do
    scenario "$load" "$([[ $load == warm* ]] || echo '{at: 60s, hang: leader}')"
    ends_with 0 run s.yaml --json
    holds "NOT $stays_down"
done

# One failover with its warm-up is no problem.
scenario 'warm_up: 40s' '{at: 60s, crash: leader}'
ends_with 0 run s.yaml --json
is 'summary[0].problem_runs' 0

# A renewal that waits at the store is late, not lost.
scenario 'warm_up: 0s' '{at: 30s, for: 20s, busy: store, only: UpdateLease}'
ask --election 2
is cause delay
omits 'did not arrive'

# The steps to a split brain name the wind-down.
scenario 'wind_down: 9s' '{at: 30s, stop: leader}'
ask --set workload.guard=none
says workload.wind_down
