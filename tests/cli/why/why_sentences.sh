#!/usr/bin/env bash
# why_sentences.sh CONCLAVE: `why` says nothing that the run contradicts.
source "$(dirname "$0")/../../library"
cd "$work"
ask() { ends_with 0,1 why s.yaml --no-advice "$@"; }
scenario() { printf '%s\n' "$@" >s.yaml; }

# Heartbeats leave every 75 ms, and the timeout is at least 150 ms. So only late ones cause elections.
scenario 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' 'network: {latency: "lognormal(20ms, 1.5)"}'
for election in 2 3 4; do
    ask --election $election
    says 'arrived too late'
    omits 'sent no message' 'the timeout is shorter'
done
# A heartbeat can also be under way if the timeout is too short.
scenario 'algorithm: raft' 'raft: {election_timeout: 150ms..300ms, heartbeat_interval: 200ms}' \
    'cluster: {nodes: 3}' 'duration: 20s' 'network: {latency: 45ms}' 'workload: {interval: 0s}' 'phases: fixed'
ask --election 2
says 'the timeout is shorter than the usual time between messages'
omits 'sent no message'

scenario 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 20s' 'workload: {interval: 100ms, guard: auto}' \
    'faults: [{at: 5s, for: 5s, isolate: follower}]'
for seed in 1 2 3 4 5 6 7; do
    ask --election 2 --seed $seed
    says 'raised its term while it was isolated, and deposed the leader when it returned.'
    says 'the leader, stepped down because it learned of a higher term'
done

scenario 'algorithm: bully' 'cluster: {nodes: 3}' 'duration: 30s' 'faults: [{at: 20s, crash: n3}, {at: 25s, wipe: n3}]'
ask --election 3
says 'the candidate had just started'
omits 'crashed'

scenario 'system: etcd' 'etcd: {strict-reconfig-check: false}' 'cluster: {nodes: 3, spares: 1}' 'duration: 1m' \
    'faults: [{at: 10s, crash: n3}, {at: 30s, add_member: n4}, {at: 30s, isolate: n4}]'
ask --outage 1
says 'n3 is dead, but was never removed. n4 is isolated. A quorum needs 3.'
omits 'the leader crashed'

# The streams of a leader that has restarted do not reset the timers of its followers.
scenario 'system: etcd' 'etcd: {initial-election-tick-advance: true}' 'cluster: {nodes: 3}' 'duration: 20s' \
    'faults: [{at: 10s, for: 600ms, kill: leader}]'
for seed in 1 2 3 4; do
    ask --election 2 --seed $seed
    omits 'Stream from' 'had last arrived [0-8][0-9]{0,2} ms'
done
