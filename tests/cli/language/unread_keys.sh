#!/usr/bin/env bash
# unread_keys.sh CONCLAVE: each written key is used by some variant, or is reported.
source "$(dirname "$0")/../../library"
cd "$work"

# scenario FILE LINE…: three Raft nodes, and these lines.
scenario() { printf '%s\n' 'duration: 10s' 'cluster: {nodes: 3}' 'algorithm: raft' "${@:2}" >"$1"; }
scenario calm.yaml

# warns NAME ARGUMENT…: `check --strict` fails with a warning about this name.
warns() {
    ends_with 1 check "${@:2}" --strict --json
    is good 1 && says "\`$1\`"
}

# A near miss of a key is an error, however the algorithm is chosen.
for line in 'netwrok: {loss: 50%}' 'clok: {drift: 9ppm}' 'regions: {eu: [n1]}'; do
    scenario s.yaml "$line"
    refuses "${line%%:*}" sweep s.yaml --vary algorithm=raft,bully --runs 1 --db s.db
    refuses "${line%%:*}" check s.yaml --set system=etcd
    scenario s.yaml "$line" 'draw: {algorithm: [raft, bully]}'
    refuses "${line%%:*}" check s.yaml
done
refuses network check calm.yaml --set algorithm=bully --set netwrok.loss=50%
refuses network check calm.yaml --set algorithm=bully --set cluster.overrides.n1.netwrok.loss=50%

# Another unknown section may be that of a plug-in.
for name in raft2 paxos flock; do
    scenario s.yaml "$name: {timeout: 1s}"
    warns $name s.yaml --set algorithm=bully
    ends_with 0 run s.yaml --set algorithm=bully
done
refuses rfat check calm.yaml --set algorithm=raft --set cluster.overrides.n1.rfat.pre_vote=true
scenario s.yaml 'raft: {pre_vote: true}'
ends_with 0 check s.yaml --set algorithm=bully --strict

# A change must reach one of its runs.
scenario s.yaml 'variants: [{name: a, set: {system: etcd, raft.pre_vote: true}}]'
warns raft.pre_vote s.yaml
warns raft.pre_vote calm.yaml --set system=etcd --set etcd.pre-vote=true --set raft.pre_vote=true
warns raft.pre_vote calm.yaml --set algorithm=bully --set 'cluster.overrides={n1: {raft.pre_vote: true}}'
ends_with 0 sweep calm.yaml --vary algorithm=bully,raft --set raft.pre_vote=true --runs 1 --db used.db
omits warning

# Only a file draws.
scenario s.yaml 'variants: [{name: a, set: {draw: {network.loss: [40%, 50%]}}}]'
refuses draw run s.yaml --variant a
refuses draw run calm.yaml --set 'draw={network.loss: [50%]}'

# A base's draw hides a value, until the file removes the draw.
scenario base.yaml 'draw: {network.loss: [0%, 0.1%]}' 'expect: [elections == 0]'
printf '%s\n' 'extends: base.yaml' 'network: {loss: 50%}' >s.yaml
warns network.loss s.yaml
echo 'draw: {network.loss: null}' >>s.yaml
ends_with 0 check s.yaml --strict
ends_with 1 run s.yaml --runs 5
printf '%s\n' 'extends: calm.yaml' 'draw: {cluster.nodes: [3, 5]}' >s.yaml
ends_with 0 check s.yaml --strict

# No --vary replaces another one.
refuses replaces sweep calm.yaml --vary network.loss=50%,60% --vary network.loss=0%,1% --db s.db
refuses replaces sweep calm.yaml --vary 'network={loss: 50%}' --vary network.loss=0%,1% --db s.db
refuses replaces sweep calm.yaml --vary 'network={latency: 1ms},{loss: 50%}' --vary network.loss=0%,1% --db s.db
refuses replaces sweep calm.yaml --vary algorithm=raft,bully --vary system=etcd,consul --db s.db
ends_with 0 sweep calm.yaml --vary network.loss=0%,1% --vary 'network={latency: 1ms}' --runs 1 --db both.db

# First guesses lead to the right words.
refuses lease_duration check calm.yaml --set algorithm=lease --set lease.ttl=5s
refuses retry_period check calm.yaml --set algorithm=lease --set lease.renew_interval=1s
refuses --strongest hunt calm.yaml --worst
steps='steps: [{wait: leader == n1, within: 10s}]'
refuses "$steps" check calm.yaml --set 'expect=[leader == n3]'
scenario s.yaml "$steps"
ends_with 0 check s.yaml
