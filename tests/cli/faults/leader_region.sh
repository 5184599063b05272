#!/usr/bin/env bash
# leader_region.sh CONCLAVE: the selector takes the nodes of the leader's region.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { printf 'algorithm: bully\nduration: 9s\ncluster: {nodes: 5, regions: {%s}}\nfaults: [{at: %s}]\n' "$@" >s.yaml; }
# is_like REGIONS FAULT NODES: the fault with `leader_region` gives the same run as with these nodes. n5 leads.
is_like() {
    scenario "$1" "3s, $2" && ends_with 0,1 run s.yaml --json
    local metrics
    metrics=$(json metrics)
    scenario "$1" "3s, ${2/leader_region/$3}" && ends_with 0,1 run s.yaml --json && is metrics "$metrics"
}
is_like 'eu: [n1, n2, n3], us: [n4, n5]' 'crash: leader_region' us
is_like 'eu: [n1, n5], us: [n2, n3, n4]' 'partition: [leader_region]' eu
is_like 'eu: [n1, n2, n3], us: [n4, n5]' 'partition: [leader, leader_region]' n4
is_like 'eu: [n1, n2, n3], us: [n4, n5]' 'partition: [leader_region, leader]' n4
is_like 'eu: [n1, n2]' 'crash: leader_region' n5
is_like 'leader_region: [n1, n2], us: [n3, n4, n5]' 'crash: leader_region' '[n1, n2]'

scenario 'eu: [n1, n2, n3], us: [n4, n5]' '1ms, wait_for_leader: false, crash: leader_region'
ends_with 0 run s.yaml --set algorithm=raft --json && holds "j ->> '\$.metrics.missed_faults' = 1"
for guess in 'action: isolate, region: leader' 'isolate: {region: leader}' 'partition: [{region: leader}]'; do
    scenario 'eu: [n1, n2, n3], us: [n4, n5]' "3s, $guess" && refuses leader_region check s.yaml
done
scenario 'eu: [n1, n2, n3], us: [n4, n5]' '3s, action: partition, region: leader'
refuses 'partition: [[leader_region]]' check s.yaml
is_like 'eu: [n1, n2, n3], us: [n4, n5]' 'partition: [[leader_region]]' us
refuses 'needs regions' run quickstart --set 'faults=[{at: 1s, crash: leader_region}]'
