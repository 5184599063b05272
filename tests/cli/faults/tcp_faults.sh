#!/usr/bin/env bash
# tcp_faults.sh CONCLAVE: faults apply to the packets and acknowledgements of TCP as they do to datagrams.
source "$(dirname "$0")/../../library"
cd "$work"
printf 'algorithm: raft\ncluster: {nodes: 3}\nduration: 60s\nnetwork: {transport: tcp}\n' >raft.yaml
printf 'system: etcd\ncluster: {nodes: 3}\nduration: 60s\n' >etcd.yaml

passes() { # FILE EXPECTATION FAULTS
    ends_with 0 run "$1" --runs 5 --set "expect=[$2]" --set "faults=[$3]"
}

# Without acknowledgements, the leader cannot keep sending to a follower.
passes raft.yaml 'elections >= 1' '{at: 11s, for: 5s, loss: 100%, from: follower, to: all}'
# Under a partial loss, the next acknowledgement replaces a lost one.
passes raft.yaml 'elections == 0' '{at: 11s, for: 5s, loss: 50%, from: follower, to: all}'

# Held messages cross neither an isolation nor a total loss.
holds='{at: 10s, every: 200ms, until: 15s, for: 199999us, hold: {from: all, to: all}}'
passes etcd.yaml 'elections == 0' "$holds"
passes etcd.yaml 'elections >= 1' "{at: 10s, for: 5s, isolate: leader}, $holds"
passes etcd.yaml 'elections >= 1' "{at: 10s, for: 5s, loss: 100%, of: leader}, $holds"

# Packets that take longer than the keep-alive do not block a connection until they arrive.
echo 'network: {keep_alive: 10s}' >>etcd.yaml
passes etcd.yaml 'downtime.max < 15s' '{at: 11s, for: 5s, latency: 40s}'
# A round trip above the keep-alive closes the connections, although each direction is below it.
ends_with 0 run etcd.yaml --trace - --set 'faults=[{at: 11s, for: 30s, latency: 6s}]'
matches 'lost its connection'
ends_with 0 run etcd.yaml --trace - --set 'faults=[{at: 11s, for: 30s, latency: 4s}]'
omits 'lost its connection'
# Retransmissions save the connections if such a delay ends well within the keep-alive.
for spike in 'for: 3s, latency: 6s' 'for: 1s, latency: 9s'; do
    ends_with 0 run raft.yaml --seed 1 --trace - --set "faults=[{at: 5s, $spike}]"
    omits 'lost its connection'
done
# Packets that count as lost never arrive, so the outage lasts as long as the delay.
passes raft.yaml 'downtime.max >= 40s' '{at: 5s, for: 40s, latency: 11s}'
