#!/usr/bin/env bash
# why_costs.sh CONCLAVE: `why` begins with the worst problem of `run`, and ranks faults by cost. `shrink` names the same cause.
source "$(dirname "$0")/../../library"
cd "$work"
ask() { in_full 0,1 "$@"; }
scenario() { printf '%s\n' "cluster: {nodes: $1}" "duration: $2" "${@:3}" >s.yaml; }
begins() { [[ $(sed -n '1s/^Problem *//p' out) =~ $1 ]] || fail "the first problem does not match: $1"; }
# attributes MEASURE KIND CAUSES
attributes() {
    holds "(SELECT value ->> 'kind' = '$2' AND value -> 'causes' = '$3' FROM json_each(j, '\$.attributions') WHERE value ->> 'of' = '$1')"
}
# agrees_with_run TOPIC ARGUMENT…: both commands have this worst problem, and the same storms. Leaves the JSON of `why`.
agrees_with_run() {
    local storms
    ask run s.yaml "${@:2}" --json
    is 'summary[0].topic' "$1"
    is 'summary[0].problem_runs' 1
    storms=$(json storms)
    ask why s.yaml --no-advice "${@:2}" --json
    is problem "$1"
    is storms "$storms"
}

# ---- A storm without a winner, beside a fault that causes most of the won elections -------------------
scenario 5 100s 'algorithm: raft' 'raft: {election_timeout: 150ms..160ms, heartbeat_interval: 50ms}' 'network: {latency: 5ms..10ms}' \
    'seed: 2' 'faults: [{every: 10s, for: 1s, isolate: n3}, {at: 45s, for: 14s, latency: 100ms..250ms}]'
agrees_with_run storms
is 'causes[0].entry' faults.1
is 'causes[1].entry' faults.0
holds "j ->> '\$.causes[0].downtime_ns' > 13e9 AND j ->> '\$.causes[1].elections' > j ->> '\$.causes[0].elections'"
attributes downtime one '[0]'
attributes storms one '[0]'
is cause delay
is 'storm.groups[0].cause' partition
rounds=$(json 'storms[1].rounds')
ask why s.yaml --no-advice
begins "^2 election storms, the largest for .*, from 4[0-9.]* s: $rounds rounds"
matches '^Cause +all messages take .*`faults.1`.* a round trip takes up to 500 ms' '^ +Also: n3 is isolated \(9 times, `faults.0`\), which adds .* elections' \
    '^ +Outage .*`faults.1`'
ask why s.yaml --no-advice --election 2
matches '^([0-9]+ )?election storm'

for condition in 'downtime.max > 10s' 'storms > 0'; do
    ends_with 0 shrink s.yaml --for "$condition" -o small.yaml
    matches '^Cause in the original run: all messages take' '^Cause in the small scenario: all messages take'
    inside small.yaml omits '^ .*isolate'
    ends_with 0 run small.yaml --json
    is 'summary[0].topic' storms
    holds "j ->> '\$.storms[0].rounds' >= 10"
done

# ---- Many elections are no storm, and a re-election is no leader change -------------------------------
scenario 3 3m 'algorithm: raft' 'faults: [{every: 20s, for: 1s, isolate: follower}]'
agrees_with_run leader_changes
is storms '[]'
holds "j ->> '\$.storm.elections' >= 5"
ask why s.yaml --no-advice
omits '[Ss]torm'
scenario 3 1m 'algorithm: raft' 'workload: {interval: 20ms, guard: quorum}' 'faults: [{every: 5s, for: 2s, isolate: follower}]'
ask run s.yaml --json
moves=$(json metrics.leader_changes) elections=$(json metrics.elections)
ask why s.yaml --no-advice
matches " leader changes +$moves; re-elections of the same leader: $((elections - moves))$"
ask why s.yaml --json
is storm.elections "$elections"
is storm.prevented "$elections"

# ---- The storm and the downtime have different causes -------------------------------------------------
scenario 3 100s 'algorithm: raft' 'faults: [{at: 10s, for: 5s, latency: 400ms..500ms}, {at: 50s, for: 30s, crash: [n1, n2]}]'
agrees_with_run storms
attributes downtime one '[0]'
attributes storms one '[1]'
ask why s.yaml --no-advice
matches '^ +What caused the downtime: [^(]* crash' '^Cause +of the storm: all messages take'

# ---- Two faults ---------------------------------------------------------------------------------------
scenario 3 1m 'algorithm: raft' 'faults: [{at: 10s, for: 30s, crash: n1}, {at: 15s, for: 30s, crash: n2}, {at: 2s, for: 1s, duplicate: 9%}]'
agrees_with_run downtime
attributes downtime together '[0,1]'
is 'causes[2].kind' duplicate
ask why s.yaml --no-advice
matches '^Cause +a combination of 2 faults: n. crashes.*, and n. crashes'
omits 'duplicate|far apart'
# A member stays removed, and each of two crashes causes its own election. So neither cause is in doubt.
scenario 3 2m 'system: etcd' 'faults: [{at: 10s, remove_member: leader}, {at: 60s, crash: follower}]'
ask why s.yaml --no-advice
says 'a combination of 2 faults' && omits 'far apart'
scenario 3 2m 'algorithm: raft' 'faults: [{at: 10s, for: 1s, crash: leader}, {at: 60s, for: 1s, crash: leader}]' 'expect: [elections < 2]'
ask why s.yaml --no-advice
says 'a combination of 2 faults' && omits 'far apart'
# ZooKeeper limits a session, so both the headline and the account name the tick.
scenario 3 2m 'system: curator' 'faults: [{at: 30s, crash: leader}]'
ask why s.yaml --no-advice
says 'expired after 40 s (limited by tickTime)' && omits sessionTimeoutMs

scenario 3 1m 'algorithm: raft' 'faults: [{at: 10s, for: 30s, pause: all}, {at: 10s, for: 30s, isolate: all}]'
ask why s.yaml --no-advice --json
attributes downtime either '[0,1]'
ask why s.yaml --no-advice
says 'Removing only one of them is not enough. Without both, there is no outage.'

scenario 3 1m 'algorithm: raft' 'faults: [{at: 5s, for: 9s, pause: all}, {at: 20s, for: 11s, pause: all}, {at: 40s, for: 9s, pause: all}]'
ask why s.yaml --no-advice --json
is 'causes[0].entry' faults.1
attributes downtime several '[0]'

# ---- No fault is blamed for what the settings do ------------------------------------------------------
scenario 3 20s 'algorithm: raft' 'raft: {election_timeout: 150ms..300ms, heartbeat_interval: 200ms}' 'faults: [{at: 0s, duplicate: 50%}]'
ask why s.yaml --no-advice --json
attributes elections no_fault '[]'
ask why s.yaml --no-advice
matches '^Cause +`raft.heartbeat_interval: 200ms`' '^ +Root causes of the [0-9]+ elections' ' timeout '

# ---- Limits, and the order of the summary -------------------------------------------------------------
scenario 3 1m 'algorithm: raft' 'chaos: {faults: 40}'
ask why s.yaml --no-advice --json
holds "json_array_length(j, '\$.causes') = 20 AND j ->> '\$.untested_causes' > 0"

scenario 2 2m 'system: keepalived' 'faults: [{at: 20s, for: 20s, isolate: leader}, {at: 1m, crash: all}]'
agrees_with_run split_brain
ask why s.yaml --no-advice
begins '^split brain: '
matches 'stays down' '^ +What caused the downtime: [^(]* crash'

# ---- A dead member leaves a lossy cluster no spare vote -----------------------------------------------
scenario 3 20m 'system: mongodb' 'faults: [{at: 1m, crash: n3}, {at: 2m, for: 15m, loss: 55%}]'
ask why s.yaml --no-advice
says 'n3 crashes at 60 s' 'n3 was down, so a quorum needed every running member'

# ---- Progress -----------------------------------------------------------------------------------------
# It shows only after a second, so the scenario arrives late.
if installed script; then
    scenario 3 20s 'algorithm: raft' 'faults: [{at: 5s, crash: leader}]'
    NO_COLOR=1 TERM=xterm script --quiet --return --command "(sleep 1.2; cat s.yaml) | $(printf %q "$conclave") why -" terminal >out
    inside terminal matches $'counterfactual run 1\r\033\\[K'
    inside terminal omits $'\033\\[[0-9;]*m'
fi

# ---- A fault long before a storm changes who leads in it, so most of its cost may be chance ------------
scenario 5 4m 'algorithm: raft' 'raft: {election_timeout: 300ms..400ms, heartbeat_interval: 100ms}' \
    'network: {latency: 10ms..30ms, loss: 0.5%}' \
    'faults: [{at: 90s, for: 45s, loss: 60%}, {every: 40s, for: 200ms, pause: leader}, {at: 30s, for: 10s, crash: n2}]'
crash="(SELECT value FROM json_each(j, '\$.causes') WHERE value ->> 'entry' = 'faults.2')"
ask why s.yaml --no-advice --json --seed 12
holds "$crash ->> 'downtime_ns' > 2e9 AND $crash ->> 'near_downtime_ns' < 1e9"
ask why s.yaml --no-advice --json --seed 6
holds "$crash ->> 'elections' > 0"
ask why s.yaml --no-advice --seed 6
omits 'Also: n2 crashes'
for seed in 1 12; do
    ask why s.yaml --no-advice --seed $seed
    matches 'Also: n2 crashes.* of downtime\. .*only [0-9]+ ms.* random variation'
done

# ---- A crash of minutes before a false failover is named only with a caveat ---------------------------
scenario 3 10m 'system: etcd' 'faults: [{at: 30s, for: 10s, crash: leader}, {every: 2m, for: 2500ms, pause: random}]'
ask why s.yaml --no-advice --json
attributes false_failovers together '[0,1]'
ask why s.yaml --no-advice
matches 'far apart' 'because the leader was paused'
scenario 3 5m 'algorithm: raft' 'network: {latency: 1ms..85ms}' 'faults: [{at: 30s, for: 10s, crash: leader}]' 'expect: [false_failovers == 0]'
ask why s.yaml --no-advice --json --seed 13
is 'contributors[0].settings[0].key' network.latency
ask why s.yaml --no-advice --seed 13
matches '^Cause +the network.s latency' 'With this seed: n. crashes.* may be indirect'
ask why s.yaml --election 3 --json --seed 13
is cause delay
is experiment indirect
