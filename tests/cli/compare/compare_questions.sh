#!/usr/bin/env bash
# compare_questions.sh CONCLAVE: `compare` answers the question that was asked, and says what it cannot tell.
source "$(dirname "$0")/../../library"
cd "$work"
sweep() { ends_with 0 sweep crash.yaml --db "$1.db" --jobs 1 --seeds "${@:2}"; } # NAME SEEDS ARGUMENT…
begins() { [[ $(tr '\n' ' ' <out) == "$1"* ]] || fail "the answer does not begin with: $1"; }

cat >crash.yaml <<'YAML'
duration: 4s
cluster: {nodes: 5}
algorithm: raft
faults: [{at: 2s..2.5s, crash: leader}]
YAML

# Unequal timeouts decide the downtime, but not the messages of an election.
sweep two 1..20 --vary algorithm=raft,bully
begins 'Choose raft' # it is safe by design
sweep two 1..20 --vary algorithm=raft,bully --replace --set workload.guard=none
begins 'No choice: bully has the least downtime, but also a shorter timeout'
sweep two 1..20 --vary algorithm=raft,bully --replace --set workload.guard=fencing --set bully.require_majority=true
ends_with 0 compare two.db --metric messages_per_election --json
is '[0].choice' algorithm=raft
ends_with 0 compare two.db --metric invariant_violations; says 'invariant violations'; omits safety_violations
ends_with 0 compare two.db --metric recovery_time --json; is '[0].no_choice' incomparable

# The usual tables leave the start out, and tell leader changes from elections.
ends_with 0 compare two.db --all; matches '^reelection_time.mean' '^messages_per_reelection' '^leader_changes'; omits '^election_time'
sweep same 1..2 --set cluster.nodes=3 --set raft.election_timeout=2s..3s --set 'cluster.overrides={n1: {raft.election_timeout: 200ms}}' --set faults.0.for=100ms
matches '^  leader_changes +0 +0$'
ends_with 0 report same.db -o - && says 'none; re-elections of the same leader: 1 per run'
cp "$root/tests/data/databases/0.5.0/sweep.db" old.db
ends_with 0 compare old.db --all; matches '^election_time.mean' '^elections_per_hour'
ends_with 0 compare old.db --metric leader_changes; begins 'No choice: the version that made these runs did not measure leader_changes'

# Two writers follow at once, and writes that nobody counted are not 0.
sweep cut 1..10 --vary algorithm=raft,bully --set 'workload={interval: 50ms, guard: none}' --set 'faults=[{at: 1s, for: 2s, isolate: leader}]'
matches '^  bully .* n/a$'; says 'lost writes need a replicated log'
ends_with 0 compare cut.db --metric availability
begins 'No choice: every variant is unsafe'; matches '^  bully .*! .* 10/10 '
ends_with 0 compare cut.db --prefer lost_writes --json; is '[0].no_choice' unsafe

# No answer quotes the downtime of a variant without its split brain, whatever the files have in common.
for file in 'raft crash' 'raft isolate' 'bully isolate'; do
    read -r algorithm fault <<<"$file"
    printf '%s\n' "algorithm: $algorithm" 'cluster: {nodes: 3}' 'duration: 5s' "faults: [{at: 1s..2s, for: 2s, $fault: leader}]" >"${file/ /_}.yaml"
done
sed -i 's/isolate: leader/isolate: all/' bully_isolate.yaml # without a majority, each leader is usable
ends_with 0 sweep raft_crash.yaml raft_isolate.yaml bully_isolate.yaml --runs 10 --db files.db --json
holds "j ->> '\$.verdict' LIKE '%Split brain: under _bully_isolate%'"
ends_with 0 compare files.db --metric downtime.p50; matches '^  bully_isolate .* -! '
ends_with 0 sweep bully_isolate.yaml --runs 10 --db alone.db
ends_with 0 compare alone.db --metric downtime.total; says 'has split brain'
ends_with 0 sweep bully_isolate.yaml --vary cluster.nodes=3,5 --runs 10 --db sizes.db --json
holds "j ->> '\$.verdict' LIKE '%split brain%'"

# Total loss and a huge delay are partitions, too. Long outages are named, even if all variants have them.
for fault in 'loss: 100%' 'latency: 40s' 'slow: all, by: 1000x'; do
    sweep deaf 1..5 --replace --vary raft.check_quorum=false,true --set duration=40s --set "faults=[{at: 1s, for: 30s, $fault}]"
    says 'has outages of up to' '2 such variants' 'No crash was tested'
done

# Too few runs show no tie.
sweep few 1..2 --vary raft.election_timeout=150ms..300ms --vary raft.pre_vote=false,true --set network.latency=5ms..30ms; says 'Add --runs auto.'
sweep many 1..30 --vary raft.check_quorum=false,true; says 'Take any'

# What the names share stands once. Scripts still get whole names.
sweep long 1..10 --vary raft.election_timeout=150ms..300ms,600ms..900ms --vary cluster.nodes=5
matches '^  5 nodes, ' '^  raft.election_timeout +downtime' '^  600ms..900ms +[0-9.]+ ms '
ends_with 0 compare long.db --format csv --metric elections; matches '^elections,"raft.election_timeout=600ms..900ms, cluster.nodes=5"'

# Curves are compared at each value.
sweep grid 1..10 --vary algorithm=raft,bully --vary cluster.nodes=5,9
ends_with 0 compare grid.db --metric messages_per_election; matches '^Best of those that pass: raft in all cases'

# The shortest timeout is no choice if nothing disturbed it.
sweep timeouts 1..20 --vary algorithm=raft,bully --vary failure_timeout=200ms,600ms --set cluster.nodes=3 --json
is no_choice undisturbed

# The answer names split brain also if each seed draws its own cluster.
cat >drawn.yaml <<'YAML'
algorithm: raft
failure_timeout: 1s
duration: 60s
cluster: {nodes: 5}
network: {latency: 2ms..10ms}
workload: {interval: 200ms, guard: auto}
faults: [{at: 20s..25s, for: 10s, wait_for_leader: true, crash: leader}]
draw: {cluster.nodes: [3, 5, 7], network.loss: [0%, 5%, 25%]}
YAML
ends_with 0 sweep drawn.yaml --vary algorithm=raft,bully,vrrp --runs 30 --db drawn.db --json
holds "j ->> '\$.verdict' LIKE 'Choose raft%bully and vrrp have split brain%'"
