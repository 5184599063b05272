#!/usr/bin/env bash
# missed_faults.sh CONCLAVE: a run knows which of its faults had no target, says so first, and stores it.
source "$(dirname "$0")/../../library"
cd "$work"

goal=(--set 'expect=[messages > 0]')
scenario() { # ALGORITHM FAULTS [LINE…]
    printf '%s\n' 'duration: 60s' 'cluster: {nodes: 5}' "algorithm: $1" "faults: [$2]" "${@:3}" >s.yaml
}
misses() { # REASON FAULTS [ALGORITHM]
    scenario "${3:-raft}" "$2"
    ends_with 1 run s.yaml "${goal[@]}" --json
    [ "$(query "SELECT j ->> '\$.untested.faults[0].reason', j ->> '\$.metrics.missed_faults' >= ${least:-1} FROM answer")" = "$1|1" ] ||
        fail "$2 does not miss with $1"
}
hits() { # FAULTS [ALGORITHM]
    scenario "${2:-raft}" "$1"
    ends_with 0 run s.yaml "${goal[@]}" --json
    holds "j ->> '\$.metrics.missed_faults' = 0"
}

for fault in 'crash: leader' 'for: 1s, block: {from: all, to: leader}' 'for: 1s, loss: 50%, of: leader' 'transfer: n2' \
    'for: 1s, partition: [[leader]]' 'for: 1s, partition: {bridge: leader}' 'for: 1s, rolling_restart: leader'; do
    misses no_leader_yet "{at: 1ms, wait_for_leader: false, $fault}"
    hits "{at: 2s, $fault}"
done
misses no_leader '{at: 2s, crash: leader}, {at: 2001ms, wait_for_leader: false, crash: leader}'
misses starting '{at: 1ms, for: 1s, pause: leader}' invitation # each node begins as a leader
hits '{at: 20s, for: 1s, pause: leader}' invitation
misses nobody '{at: 2s, crash: learner}'
misses down '{at: 1s, crash: n5}, {at: 2s, for: 1s, pause: n5}'
misses no_link '{at: 2s, for: 1s, block: {from: leader, to: leader}}'
misses no_link '{at: 2s, for: 1s, partition: [[n1, n2, n3, n4, n5]]}'
misses leads '{at: 2s, transfer: leader}'
misses leads '{at: 2s, forget_leader: leader}'
misses ignored '{at: 20s, transfer: follower}' bully
misses ignored '{at: 20s, forget_leader: follower}' lease
misses ignored '{at: 2s, load: leader, to: 99%}'
misses ignored '{at: 2s, for: 1s, unhealthy: leader}'
least=0 misses too_late '{every: 2m, for: 1s, crash: leader}'
hits '{at: 2s, restart: crashed}'
hits '{at: 2s, forget_leader: follower}'
hits '{at: 2s, transfer: n1}, {at: 4s, transfer: n1}'
hits '{at: 1s, crash: n5}, {at: 2s, for: 1s, crash: [n4, n5]}'

# The miss is on the screen. Only a goal makes it a failure.
scenario raft '{at: 1ms, wait_for_leader: false, crash: leader}'
sentence='The crash at 1 ms had no target, because no leader existed yet. Crash it later, or set `wait_for_leader: true`.'
for command in run why; do
    ends_with 0 $command s.yaml
    says "$sentence"
done
ends_with 1 run s.yaml "${goal[@]}" --quiet
says "$sentence"

# A recurring fault misses now and then. That is counted, but not mentioned.
scenario raft '{every: 70ms, for: 1ms, pause: leader}' 'settle: 1s'
ends_with 0 run s.yaml "${goal[@]}" --json --db x.db
holds "j ->> '\$.metrics.missed_faults' > 0 AND j ->> '\$.untested.faults' = '[]'"
gives() { [ "$(sqlite3 x.db "$1")" = "$2" ] || fail "$1: does not give $2"; }
gives "SELECT missed = (SELECT count(*) FROM fault WHERE NOT hit), hit = (SELECT sum(hit) FROM fault) FROM conclave_miss" '1|1'

# A fault that the run does not reach has missed, but has no row in `fault`.
scenario raft '{at: 1s, crash: majority}, {at: 50s, crash: all}'
ends_with 1 run s.yaml --max-events 300 --db x.db
gives 'SELECT number, entry, hit FROM fault WHERE run_id = 2' '1|faults.0|1'
gives 'SELECT entry, reason, at_ns FROM conclave_miss WHERE run_id = 2' 'faults.1|too_late|50000000000'

# An outage that lasts to the end is a lower bound.
scenario raft '{at: 1s, crash: majority}'
ends_with 0 run s.yaml --db x.db
gives "SELECT open FROM outage WHERE run_id = 3; SELECT at_least FROM metric WHERE run_id = 3 AND name = 'downtime.max'" $'0\n1\n1'
ends_with 1 run s.yaml "${goal[@]}"
says 'only a lower bound'

# ---- An unhealthy leader that keeps its address accepts no write ----
printf '%s\n' 'system: keepalived' 'duration: 1m' 'cluster: {nodes: 2}' 'workload: {interval: 100ms}' \
    'faults: [{at: 20s, for: 20s, unhealthy: leader}]' 'expect: [write_outage.max > 19s, write_outage.max < 21s]' >unhealthy.yaml
ends_with 0 run unhealthy.yaml
