#!/usr/bin/env bash
# shrink_bounds.sh CONCLAVE: the test of `shrink --as-test` fails a change that trades its problem for another one.
source "$(dirname "$0")/../../library"
cd "$work"

# tests CONDITION LINE…: writes t.yaml for the scenario with these lines.
tests() {
    printf '%s\n' "${@:2}" >s.yaml
    ends_with 0 shrink s.yaml --for "$1" --as-test -o t.yaml --quiet
}
passes_with() { ends_with 0 run t.yaml --quiet "${@/#/--set=}"; }
fails_with() { ends_with 1 run t.yaml --quiet "${@/#/--set=}"; }

# ---- A timeout that only outlasts the partition fails. A fix that costs downtime passes ----
tests 'split_brain > 0' 'algorithm: bully' 'bully: {heartbeat_interval: 500ms, detection_timeout: 2s, message_delay: 50ms}' \
    'cluster: {nodes: 5}' 'duration: 1m' 'faults: [{at: 30s, for: 5s..9s, partition: [[n1, n2, n3], [n4, n5]]}]'
passes_with bully.require_majority=true
fails_with bully.detection_timeout=10s
fails_with bully.detection_timeout=1h

# ---- A longer timeout passes if it prevents split brain. One that more than triples the failover needs --twin ----
tests 'split_brain > 0' 'algorithm: lease' 'lease: {lease_duration: 8s, renew_deadline: 12s, retry_period: 1s}' \
    'cluster: {nodes: 3}' 'duration: 2m' 'faults: [{at: 50s, for: 30s, isolate: leader}]'
passes_with lease.lease_duration=20s
fails_with lease.lease_duration=1h
ends_with 0 shrink s.yaml --for 'split_brain > 0' --as-test -o t.yaml --quiet --twin lease.lease_duration=30s
passes_with lease.lease_duration=30s
fails_with lease.lease_duration=1h

# ---- Split brain must not replace a storm. A slower fix than the recommended one passes ----
tests 'storms > 0' 'algorithm: bully' 'bully: {heartbeat_interval: 200ms, detection_timeout: 350ms, message_delay: 20ms}' \
    'cluster: {nodes: 5}' 'duration: 70s' 'faults: [{at: 20s, for: 45s, latency: 20ms..300ms}]'
passes_with bully.detection_timeout=2s bully.message_delay=300ms
fails_with bully.detection_timeout=2s # with this latency, a failover still causes split brain
fails_with bully.detection_timeout=470ms

# ---- A short timeout hides this storm, but has more elections ----
tests 'storms > 0' 'system: mongodb' 'cluster: {nodes: 3}' 'duration: 1h' 'network: {latency: 1ms..3ms}' \
    'faults: [{every: "exponential(30s)", for: 5s..25s, isolate: random}]'
passes_with mongodb.electionTimeoutMillis=50000
fails_with mongodb.electionTimeoutMillis=1000 mongodb.heartbeatIntervalMillis=250
matches 'FAIL +elections <=' && omits 'FAIL +storms'

# ---- Downtime must not replace a storm ----
tests 'storms > 0' 'algorithm: lease' 'lease: {lease_duration: 3s, renew_deadline: 2s, retry_period: 500ms}' \
    'cluster: {nodes: 3}' 'network: {transport: datagram}' 'duration: 6m' 'faults: [{at: 1m, for: 4m, loss: 20%}]'
passes_with lease.lease_duration=30s lease.renew_deadline=20s lease.request_timeout=500ms
fails_with lease.lease_duration=30s

# ---- Pre-vote keeps the leader, but with this latency no election can succeed ----
tests 'storms > 0' 'algorithm: raft' 'raft: {election_timeout: 150ms..160ms}' 'cluster: {nodes: 5}' 'duration: 45s' \
    'faults: [{at: 20s, for: 20s, latency: 100ms..250ms}]'
passes_with raft.election_timeout=1s..2s
fails_with raft.pre_vote=true
says 'the votes took longer than the timeout' # and not only the crash that the test adds

# ---- The crash must not hide the problem: this timeout leaves a storm in 29 of 100 runs ----
ends_with 0 shrink latency-storm --seed 5 --for 'storms > 0' --as-test -o t.yaml --quiet
passes_with raft.pre_vote=true raft.election_timeout=400ms..800ms
fails_with raft.election_timeout=1s..2s
fails_with raft.pre_vote=true

# ---- A condition on a share of the time keeps the duration, and still gets its crash ----
for case in '90% drawn' '95% fixed'; do
    tests "availability < ${case% *}" 'algorithm: raft' 'raft: {election_timeout: 150ms..160ms}' 'cluster: {nodes: 5}' \
        'duration: 2m' "phases: ${case#* }" 'faults: [{at: 20s, for: 95s, latency: 100ms..250ms}]'
    inside t.yaml says 'duration: 2m'
    fails_with raft.pre_vote=true
done

# ---- A crash would fail this condition with any fix ----
tests 'elections > 0' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 15s' 'faults: [{at: 12s, for: 600ms, pause: leader}]'
inside t.yaml omits 'crash: leader'
passes_with raft.election_timeout=1s..2s

# ---- Without a verified fix, the test allows the longest sensible timeout ----
tests 'downtime.total > 40s' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 70s' 'faults: [{at: 15s, for: 45s, crash: all}]'
inside t.yaml says '# No fix was verified'
passes_with faults.0.for=1s raft.election_timeout=5s..10s

# ---- The fix of `why` passes, although a smaller one would meet the condition ----
tests 'storms > 0' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 1m' 'faults: [{every: 3s..5s, for: 1s, isolate: random}]'
ends_with 0 why s.yaml --json
mapfile -t fix < <(query "SELECT value FROM answer, json_each(j, '\$.changes[0].set')")
passes_with "${fix[@]}"

# ---- The limits come from the recommended fix, and --twin admits a slower one ----
tests 'storms > 0' 'algorithm: lease' 'lease: {lease_duration: 4s, renew_deadline: 3s, retry_period: 1s}' 'cluster: {nodes: 3}' \
    'duration: 10m' 'faults: [{every: 20s..40s, for: 3s..5s, pause: store}, {at: 5m, for: 30s, crash: follower}]'
passes_with lease.lease_duration=15s lease.renew_deadline=10s
passes_with lease.lease_duration=30s lease.renew_deadline=20s
fails_with lease.lease_duration=8m lease.renew_deadline=5m lease.retry_period=2s
slow=(lease.lease_duration=2m lease.renew_deadline=80s)
fails_with "${slow[@]}"
ends_with 0 shrink s.yaml --for 'storms > 0' --as-test -o t.yaml --quiet "${slow[@]/#/--twin=}"
passes_with "${slow[@]}"

# ---- The added crash does not rescue a cluster whose leader hangs ----
hang=('cluster: {nodes: 3}' 'duration: 20m' 'faults: [{at: 10m, hang: leader}]'
    'workload: {interval: 1s, guard: fencing, warm_up: 28s..45s, watchdog: 30s}')
needs_watchdog() {
    for time in 60s 2m; do passes_with workload.watchdog=$time; done
    for time in 0s 10m 1h; do fails_with workload.watchdog=$time; done
}
tests 'storms > 0' 'algorithm: lease' "${hang[@]}"
needs_watchdog

# ---- A trade gives the limits, too ----
# These pauses do not recur, so no rate makes the longer timeout a fix.
tests 'storms > 0' 'algorithm: raft' 'raft: {pre_vote: true}' 'cluster: {nodes: 3}' 'duration: 1m' \
    'faults:' "$(printf '  - {at: %ss, for: 1s..1500ms, pause: leader}\n' {10..50..4})"
ends_with 0 why s.yaml --json && is 'changes[0].verdict' trade_off
mapfile -t trade < <(query "SELECT value FROM answer, json_each(j, '\$.changes[0].set')")
passes_with "${trade[@]}"
inside t.yaml omits 'No fix'

# ---- A timeout of a few seconds must not hide split brain either ----
tests 'split_brain > 0' 'algorithm: bully' 'bully: {heartbeat_interval: 100ms, detection_timeout: 400ms, message_delay: 20ms}' \
    'cluster: {nodes: 3}' 'duration: 20s' 'faults: [{at: 12s, for: 3s, isolate: leader}]'
passes_with bully.require_majority=true
fails_with bully.detection_timeout=4s

# ---- A test does not outgrow a limit above zero. With a limit of zero, it gets its crash ----
lossy=('algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' 'network: {loss: 20%}')
tests 'spurious_elections >= 4' "${lossy[@]}"
passes_with raft.election_timeout=270ms..540ms
fails_with raft.election_timeout=15s..18s
tests 'spurious_elections >= 1' "${lossy[@]}"
inside t.yaml says 'crash: leader'

# ---- If a repeated fault would outgrow the limit, the leader crashes during the fault itself ----
tests 'downtime.total > 10s' 'algorithm: raft' 'raft: {election_timeout: 150ms..160ms}' 'cluster: {nodes: 5}' 'duration: 55s' \
    'faults: [{at: 20s, for: 30s, latency: 100ms..250ms}]'
passes_with raft.election_timeout=1s..2s
fails_with raft.pre_vote=true

# ---- No crash can follow `chaos`, and the test says so ----
tests 'spurious_elections > 0' 'algorithm: raft' 'cluster: {nodes: 5}' 'duration: 3m' 'chaos: {faults: 6, kinds: [isolate], for: 1s..2s}'
inside t.yaml says 'crash: leader' '# `chaos`'

# ---- Limits that fail for one cause explain it once ----
fails_with raft.election_timeout=1h..2h runs=2
[ "$(grep -c 'Outage 0' err)" = 1 ] || fail 'not one explanation'

is_large_sample || exit 0

# ---- A cluster that has a leader, but accepts no write, fails ----
tests 'spurious_elections > 0' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 6s' 'workload: {interval: 500ms, guard: quorum}' \
    'faults: [{at: 2s, for: 1s, isolate: follower}]'
passes_with raft.pre_vote=true
fails_with raft.pre_vote=true workload.timeout=1ms

# ---- The crash waits for the hang to exceed the limit, also if the timeouts are far shorter ----
printf '%s\n' 'algorithm: raft' 'raft: {election_timeout: 3s..5s, heartbeat_interval: 1s}' "${hang[@]}" >s.yaml
ends_with 0 shrink s.yaml --for 'storms > 0' --as-test -o t.yaml --quiet --twin workload.watchdog=80s
inside t.yaml says 'crash: leader'
needs_watchdog

# ---- A fault without an end gets one, so that the crash finds a leader ----
tests 'storms > 0' 'system: kubernetes' 'cluster: {nodes: 2}' 'duration: 12m' 'faults: [{at: 1m, loss: 45%}]'
passes_with kubernetes.leader-elect-lease-duration=137s kubernetes.leader-elect-renew-deadline=107s
fails_with kubernetes.leader-elect-lease-duration=1h kubernetes.leader-elect-renew-deadline=50m

# ---- The return of the crashed leader is no failover ----
tests 'storms > 0' 'system: kafka' 'cluster: {nodes: 3}' 'duration: 5m' 'network: {latency: 1ms..4ms}' \
    'faults: [{at: 60s, for: 150s, loss: 45%}]'
passes_with kafka.controller.quorum.fetch.timeout.ms=14000 kafka.controller.quorum.election.timeout.ms=2000
fails_with kafka.controller.quorum.fetch.timeout.ms=3600000
# With more loss, this cluster is down instead of having a storm. The advice must not show that as a margin.
ends_with 0 why s.yaml
matches 'times as severe +long outages +long outages'

# ---- If some runs never have a leader, and no fix is known, a cluster without a leader still fails ----
tests 'storms > 0' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' 'network: {loss: 90%}'
passes_with network.loss=0%
fails_with raft.election_timeout=1h..2h
