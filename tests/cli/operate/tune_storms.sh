#!/usr/bin/env bash
# tune_storms.sh CONCLAVE: a storm gets the smallest change that ends it, and a healthy cluster keeps its settings.
source "$(dirname "$0")/../../library"
cd "$work"

echo '{algorithm: raft, cluster: {nodes: 5}, duration: 2m, faults: [{every: 3s..11s, for: 1s, isolate: random}]}' >s.yaml
ends_with 0 why s.yaml --seed 2 --json
is 'changes[0].set' '["raft.pre_vote=true"]'
is 'changes[0].verdict' fix

# The next step avoids the other elections. Its downtime is a cost, whatever the price of a leader change is.
for price in 1s 30s; do
    ends_with 0 tune s.yaml --set raft.pre_vote=true --set leader_change_cost=$price --json
    is ruling choose
    holds "j -> '\$.cures[0].settings' LIKE '%election_timeout%' AND j ->> 'notes' LIKE 'Cost: %downtime%'"
done

# A crash of the leader is no reason for more machines.
echo '{system: etcd 3.4, cluster: {nodes: 3}, duration: 3m,
  faults: [{every: 10s..15s, for: 4s..6s, isolate: n2}, {at: 90s, for: 8s, crash: leader}]}' >s.yaml
ends_with 0 tune s.yaml --json
is set '["etcd.pre-vote=true"]'

# Recovery comes first.
echo '{algorithm: raft, failure_timeout: 1s, cluster: {nodes: 5}, duration: 2m,
  faults: [{every: 5s..7s, for: 3s, isolate: follower, until: 90s}, {at: 100s, isolate: leader, direction: in}]}' >s.yaml
ends_with 0 tune s.yaml --json
holds "j -> 'set' LIKE '%check_quorum%' AND j -> 'set' LIKE '%pre_vote%' AND json_array_length(j, '\$.set') = 2"

# To wait out the pauses ends the storm and the false failovers. The pauses remain as outages.
echo '{system: etcd, cluster: {nodes: 3}, duration: 5m, faults: [{every: 8s..20s, for: 500ms..2500ms, pause: leader}]}' >s.yaml
ends_with 0 tune s.yaml --json
is ruling choose
holds "j -> 'cures' LIKE '%election-timeout%' AND j -> '\$.cures[0].remains' LIKE '%outage%'"

# Runs decide how short the timeout may be, but a longer one is no reason for a change.
echo '{algorithm: raft, cluster: {nodes: 5}, duration: 30s, network: {latency: "lognormal(110ms, 0.4)"}}' >s.yaml
ends_with 0 tune s.yaml --set raft.election_timeout=1s..2s --json
is ruling keep
ends_with 0 why s.yaml --set 'network.latency=lognormal(130ms, 0.4)' --json
is 'changes[0].set' '["raft.election_timeout=500ms..1s"]' # 400 ms still has storms at 1.5 times the latency
ends_with 0 why s.yaml --set phases=fixed --json
is 'changes[0].set' '["raft.election_timeout=500ms..1s"]'

# The latency lasts, so the lease must also pass beyond the end of the run, also beside a fault that occurs once.
echo '{algorithm: lease, cluster: {nodes: 3}, duration: 2m, network: {latency: "lognormal(300ms, 1.5)"},
  faults: [{at: 5s, for: 100ms, pause: n3}]}' >s.yaml
ends_with 0 tune s.yaml --for 'elections > 0' --json
is 'cures[0].settings[0].value' 1m # 50 s passes all runs as written

# With more loss, the runs end during an outage. That is no sign of a stable service.
echo '{algorithm: lease, cluster: {nodes: 5}, duration: 2m, network: {transport: datagram, loss: 30%}}' >s.yaml
ends_with 0 why s.yaml
matches 'times as severe +long outages +0 of'
