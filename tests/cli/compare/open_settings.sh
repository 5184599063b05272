#!/usr/bin/env bash
# open_settings.sh CONCLAVE: no variant wins by what its file leaves open, or without a spare node.
source "$(dirname "$0")/../../library"
cd "$work"

answers() { # CHOICE_OR_REASON ARGUMENT…: the sweep and its database give this answer
    ends_with 0,1 sweep s.yaml --runs 20 --replace --json "${@:2}"
    holds "coalesce(j ->> 'choice', j ->> 'no_choice') = '$1'"
    ends_with 0,1 compare s.db --json
    holds "coalesce(j ->> '\$[0].choice', j ->> '\$[0].no_choice') = '$1'"
}
cat >s.yaml <<'YAML'
algorithm: raft
failure_timeout: 1s
cluster: {nodes: 3}
workload: {guard: fencing, acknowledged_by: resource}
duration: 30s
faults: [{at: 5s..6s, for: 15s, crash: leader}]
YAML
both=(--vary 'algorithm=raft,lease')

# ---- If a fault hits a region, the store needs one. Raft, which loses its quorum, does not win instead. ----
regions=(--set 'cluster.regions={east: [n1, n2], west: [n3]}' "${both[@]}")
answers untested "${regions[@]}" --set faults.0.crash=east
answers untested "${regions[@]}" --set faults.0.crash=east --set 'expect=[split_brain == 0]'
answers algorithm=lease "${regions[@]}" --set 'faults.0.crash=[n1, n2]'
answers algorithm=lease "${both[@]}" --set faults.0.crash=east --set 'cluster.regions={east: [n1, n2], west: [n3], cloud: [store]}'

# ---- If packets are lost, the variants need one transport. The lease is ahead because Raft loses its quorum. ----
ahead=("${both[@]}" --set 'faults.0.crash=[n1, n2]')
answers untested "${ahead[@]}" --set network.loss=2%
answers untested "${ahead[@]}" --set 'add_faults=[{at: 22s, for: 5s, loss: 2%}]'
answers untested "${ahead[@]}" --set 'chaos={faults: 1, kinds: [loss], for: 10ms..20ms}'
answers algorithm=lease "${ahead[@]}" --set network.loss=0.2% --set failure_timeout=2s --set network.transport=tcp
answers algorithm=raft "${ahead[@]}" --set network.loss=2% --set network.transport=tcp # the lease has far more false failovers
answers algorithm=lease "${ahead[@]}" --set network.loss=0.1% --set failure_timeout=2s # at 1 s, its rate is near the limit
answers algorithm=lease "${ahead[@]}" --set network.loss=0.1% --set phases=fixed_writes

# ---- A variant that tolerates no failure is out, if the runs have a failure ----
answers stays_down --set cluster.nodes=2 --vary raft.pre_vote=true,false
answers algorithm=bully --set cluster.nodes=2 --vary algorithm=raft,bully
answers algorithm=lease --set cluster.nodes=2 "${both[@]}" --set network.loss=2%
answers tie --set cluster.nodes=2 --vary raft.pre_vote=true,false --set 'faults=[]'
# A cluster that grows first does tolerate one.
answers tie --vary raft.pre_vote=true,false --set 'cluster={nodes: 2, spares: 1}' \
    --set 'faults=[{at: 4s, add_member: n3}, {at: 10s, for: 15s, crash: leader}]'
