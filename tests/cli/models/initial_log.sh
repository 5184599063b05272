#!/usr/bin/env bash
# initial_log.sh CONCLAVE: Raft's `initial_log` and ZooKeeper's `initial_zxid` are on the disks of
# the first members until a wipe.
source "$(dirname "$0")/../../library"
cd "$work"
printf 'algorithm: raft\nraft: {initial_log: [9]}\ncluster: {nodes: 3, spares: 1}\ncampaigns: manual\ndisk: {sync: 5ms}\n' >s.yaml
gives() { ends_with 0 run s.yaml --set "steps=[$1]"; }

gives '{wait: 1ms}, {crash: n1, for: 1ms}, {wait: 10ms}, {check: n1.last_index == 9}'
gives '{wait: 20ms}, {wipe: n1}, {wait: 10s}, {check: n1.last_index == 0}'
gives '{wait: 20ms}, {add_member: n4}, {wait: 1s}, {check: n4.last_index == 0}'

printf 'algorithm: fast_leader_election\nfast_leader_election: {initial_zxid: [9]}\ncluster: {nodes: 3}\ndisk: {sync: 5ms}\n' >s.yaml
gives '{wait: 1ms}, {crash: n1, for: 1ms}, {wait: 10ms}, {check: n1.last_index == 9}'
gives '{isolate: n1}, {wait: 20ms}, {wipe: n1}, {wait: 10s}, {check: n1.last_index == 0}'
