#!/usr/bin/env bash
# why_rounds.sh CONCLAVE: `why` says why rounds failed, or what happened instead, and says each thing once.
source "$(dirname "$0")/../../library"
cd "$work"
ask() { in_full 0,1 why s.yaml --no-advice "$@"; }
scenario() { printf '%s\n' "$@" >s.yaml; }

# ---- Each reason in each model. Nodes campaign only on command, so the answer is known. ----
# fails REASON FAULTS [OPTION…]: n1 leads from 1 s until it crashes at 20 s. Then all rounds fail for this reason.
fails() {
    scenario "$model" 'cluster: {nodes: 3}' 'duration: 2m' 'campaigns: manual' 'network: {latency: 5ms}' \
        "faults: [{at: 1s, campaign: n1}, {at: 20s, crash: n1}, $2]"
    ask --json "${@:3}"
    [ "$(json 'failed_rounds[0].reason') $(json 'failed_rounds[1].reason')" = "$1 " ] \
        || fail "$model: not $1, but $(json failed_rounds)"
}
tries='{at: 60s, campaign: n2}, {at: 80s, campaign: n2}, {at: 100s, campaign: n2}'
takeover='{at: 70s, restart: n1}, {at: 90s, campaign: n3}'
absent='{at: 18s, for: 41999ms, crash: n2}'
for model in 'algorithm: raft' 'system: etcd' 'system: consul' 'system: kafka' 'system: mongodb'; do
    fails no_quorum "{at: 50s, crash: n3}, $tries"
    fails no_quorum "{at: 50s, isolate: n3}, $tries"
    fails lost "{at: 59s, loss: 99.9%}, $tries"
    fails late "{at: 59s, latency: 40s}, $tries"
    fails late "{at: 59s, for: 1h, disk_stall: n3}, $tries"
    fails older_log "$absent, $tries" --set workload.interval=500ms
    fails split_vote '{at: 60s, campaign: [n2, n3]}, {at: 80s, campaign: n2}' --set disk.sync=50ms
    fails candidate_down "{at: 59s, for: 3s, disk_stall: n3}, {at: 60s, campaign: n2}, {at: 60100ms, crash: n2}, $takeover"
    case $model in
        *raft) protects=(--set raft.pre_vote=true) ;;
        *mongodb) protects=(--set mongodb.arbiters=1) ;; # other members vote against a healthy primary
        *) protects=() ;;
    esac
    fails has_leader '{at: 20010ms, campaign: n2}, {at: 80s, campaign: n2}' "${protects[@]}"
    # Heartbeats would end MongoDB's dry run before it is refused.
    [[ $model != *mongodb ]] || model=$'algorithm: mongodb\nmongodb: {dry_run: false}'
    fails older_term "$absent, {at: 18100ms, transfer: n3}, {at: 19s, transfer: n1}, {at: 60s, campaign: n2}, {at: 80s, campaign: n3}"
done

# A model that does not mark its votes gets no guess.
scenario 'system: zookeeper' 'cluster: {nodes: 3}' 'duration: 1m' 'faults: [{at: 20s, crash: [n2, n3]}]'
ask --json
is failed_rounds '[]'

# ---- No round fails ----
scenario 'system: patroni' 'cluster: {nodes: 2}' 'workload: {interval: 200ms}' 'duration: 3m' \
    'faults: [{at: 55s, for: 25s, block: {from: leader, to: follower}}, {at: 60s, for: 100s, block: {from: leader, to: store}}]'
ask
says 'could not become leader: another member still answers, and its WAL position is ahead'
omits 'failed:'
scenario 'system: kafka 3.3' 'cluster: {nodes: 3}' 'duration: 3m' 'faults: [{at: 30s, for: 2m, isolate: leader}]'
ask
matches '^ +Stale active controller for 1.. s: n. could not reach a majority .* did not resign'
ask --set 'system=kafka 3.7'
omits 'did not resign'
ask --set 'faults=[{at: 30s, for: 2m, pause: leader}]'
omits 'did not resign'

# ---- The storm of the README ----
cp "$root/scenarios/latency-storm.yaml" s.yaml
for seed in 1 4 5; do
    COLUMNS=100 ask --seed $seed
    [ "$(sed '/^Details$/q' out | wc -l)" -le 22 ] || fail 'the explanation has more than 22 lines'
    matches '^ +5[0-9.]+ s  no election succeeded while the fault lasted \(`faults.0`\)$'
    omits '.{101}' '[Ff]ault [0-9]' '[0-9]\.[0-9]{4,} s'
    if [ $seed = 5 ]; then # it has a second storm, whose rounds count, too
        matches '^ +404 of 407 rounds in storms failed: the votes took longer than the timeout \(3[0-9]{2}\), other'
        continue
    fi
    read -r rounds won < <(sed -nE 's/^Problem *election storm .*: ([0-9]+) rounds, ([0-9]+) won.*/\1 \2/p' out)
    matches "^ +$((rounds - won)) of $rounds rounds failed: the votes took longer than the timeout \(3[0-9]{2}\).*\.$"
done

# ---- Harmless faults do not hide the election from the summary of `run` ----
scenario 'system: mongodb' 'cluster: {nodes: 3}' 'duration: 30m' 'faults: [{every: 1m, for: 1s, isolate: follower}, {at: 1500s, crash: leader}]'
ends_with 0 run s.yaml
matches '…  2. faults' '1500.000 s  n. crashes' '15[0-9.]+ s  n. is the primary'

# ---- A plug-in that reports no votes: its double voter is found, and no voter is blamed for a miscount ----
sed '/node_vote(/d; s/\.promises = .*/.promises = ELECTION_SAFETY,/' "$root/tests/compatibility/plugin/votes.c" >silent.c
cc -std=c17 -shared -fPIC -I"$root" -I"$(dirname "$conclave")/generated/headers" silent.c -o silent.so
cp "$root/scenarios/contested-elections.yaml" s.yaml
silent=(--plugin ./silent.so --set algorithm=votes --violation 1)
ask "${silent[@]}" --set votes.mistake=never_writes --set cluster.nodes=3 --set duration=10s --seed 20
matches '^Cause: n. .* both candidates won term 2\. In between, it restarted'
ask "${silent[@]}" --set votes.mistake=counts_twice --seed 13
omits 'voted twice'
