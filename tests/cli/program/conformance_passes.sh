#!/usr/bin/env bash
# conformance_passes.sh CONCLAVE: the conformance suite passes with correct code; suites of `run` and `check`.
source "$(dirname "$0")/library"
seeds=1..3 program_seeds=1
if is_large_sample; then seeds=1..100 program_seeds=1..100; fi

# ---- The models keep every rule ----
ends_with 0 run stories "$root/tests/data/stories" --seeds $seeds --strict
ends_with 0 check stories "$root/tests/data/stories" --strict
for other in raft:algorithm=hashicorp_raft raft:raft.check_quorum=true bully:algorithm=ring lease:lease.store=replicated; do
    ends_with 0 run "stories/${other%%:*}" --set "${other#*:}" --seeds $seeds
done
for options in 'store: single' 'store: replicated' 'watch: false'; do
    ends_with 0 run stories/lease --set algorithm=lock --set "lock={$options}" --seeds $seeds --json && is outcomes.passed 13
done
"$conclave" check quickstart --set algorithm=etcd_raft --quiet 2>/dev/null && ends_with 0 run stories/raft --set algorithm=etcd_raft --seeds $seeds

# ---- So do the examples, and they run only the tests that are for them ----
examples=('python3 my_raft.py')
if installed node; then examples+=('node my_raft.js'); fi
if installed go; then
    go build my_raft.go
    examples+=(./my_raft)
fi
for example in "${examples[@]}"; do
    ends_with 0 run stories --program "$example" --seeds $program_seeds --json && is outcomes.passed 27
done
ends_with 0 run stories --program 'python3 my_lease.py' --seeds $program_seeds --json && is outcomes.passed 13

# ---- The libraries pass every command on ----
cp "$root/tests/cli/program/commands.yaml" .
ends_with 0 run commands.yaml --program 'python3 commands.py'
if installed node; then ends_with 0 run commands.yaml --program 'node commands.js'; fi
refuses 'cannot hand its leadership over' run stories/raft/transfer --program 'python3 my_raft.py'
printf 'duration: 3s\nalgorithm: raft\ncluster: {nodes: 3}\nfaults: [{at: 2s, stop: leader}]\n' >stop.yaml
in_full 0 run stop.yaml --program 'python3 reference_raft.py' && says 'stopped leading' # it takes commands, but not `stop`

# ---- A precondition that fails is no broken rule ----
ends_with 1 run stories/raft/{first-leader,leader-crash} --program 'python3 idle.py raft'
says 'FAIL A cluster elects' 'SETUP After a crash' 'could not set up: at' '1 file failed, 1 could not set up'
printf 'algorithm: raft\ncluster: {nodes: 3}\nsteps: [given: all.leader == leader, write: follower]\n' >follower.yaml
ends_with 1 run follower.yaml --json && is failed_step.reason no_leader && is failed_step.setup 1

# ---- A program with a log loses no committed entry, and has no split brain if it has a guard ----
raft=(--program 'python3 reference_raft.py')
printf 'duration: 3s\nalgorithm: raft\ncluster: {nodes: 3}\nfaults: [{at: 1s, for: 1s, isolate: leader}]\nexpect: [split_brain == 0]\n' >cut.yaml
ends_with 0 run cut.yaml --program 'python3 my_raft.py'
ends_with 1 run cut.yaml --program 'python3 my_raft.py' --set workload.guard=none
ends_with 0 run cut.yaml "${raft[@]}" --set 'workload={interval: 50ms, guard: quorum}' --set 'expect=[lost_writes == 0, client_availability > 50%]'
ends_with 1 run stories/raft/entry-survives-crash --program 'python3 reference_raft.py vote_ignores_log' && says leader_completeness

# ---- A program takes over the options that it has ----
cat >options.yaml <<END
algorithm: raft
raft: {rules: etcd, pre_vote: true}
cluster: {nodes: 3}
steps: [isolate: n3, given: leaders == 1, {check: n3.term == 0, for: 2 timeouts}]
END
ends_with 0 run options.yaml "${raft[@]}" && says 'ignores `rules` of `raft`' "takes over the scenario's \`pre_vote\`;"
ends_with 1 run options.yaml "${raft[@]}" --set reference.pre_vote=false && omits 'takes over'
ends_with 1 run options.yaml "${raft[@]}" --set cluster.overrides.n3.raft.pre_vote=false
ends_with 1 run options.yaml "${raft[@]}" --set raft.pre_vote=kafka && says '`rules`, `pre_vote`'

# ---- A crash after a wiped disk is excused, and no other crash ----
cat >fragile.py <<END
import conclave
class Fragile(conclave.Node):
    def on_start(self, stored):
        assert self.now == 0
        self.store({})
conclave.run(Fragile, name="fragile", invariants=["one_leader"])
END
printf 'duration: 2s\nalgorithm: raft\ncluster: {nodes: 3}\n' >fragile.yaml
ends_with 0 run fragile.yaml --program 'python3 fragile.py' --set 'faults=[{at: 1s, wipe: n1}]' && says 'after a broken assumption'
ends_with 1 run fragile.yaml --program 'python3 fragile.py' --set 'faults=[{at: 1s, wipe: n1}]' --set 'expect=[safety_violations == 0]' --json
is metrics.safety_violations 1 && is violations '[]'
ends_with 1 run fragile.yaml --program 'python3 fragile.py' --set 'faults=[{at: 1s, for: 1ms, crash: n1}]' && says legal_calls

# ---- A shrunk test is still a fair test ----
cat >premises.yaml <<END
algorithm: raft
requires: [vote_once]
cluster: {nodes: 3, initial: {all: {term: 2}}}
campaigns: manual
steps: [campaign: n1, wait: all.leader == n1, wait: 1ms, check: leaders == 0]
END
ends_with 0 shrink premises.yaml && says 'campaigns: manual' 'vote_once' 'all: {term: 2}' && omits 'wait: 1ms'
cat >deaf.yaml <<END
algorithm: raft
cluster: {nodes: 3, initial: {all: {term: 2}}}
steps:
  - wait: all.leader == leader
  - {pick: leader, as: boss}
  - {isolate: follower, only: heartbeats, as: away}
  - wait: 2s
  - end: away
  - {check: boss.role == leader, for: 1s}
END
ends_with 0 shrink deaf.yaml --seed 2 && says 'only: heartbeats' && omits 'hold:'

# ---- A newcomer finds the way ----
ends_with 0 list scenarios --all && says 'The conformance suite' 'stories/raft/old-vote A vote of an earlier term'
refuses 'failed_steps > 0' hunt deaf.yaml
sed 's/isolate: follower/block: {from: n1, to: n2}/' deaf.yaml >beside.yaml
refuses 'belongs inside the braces of' check beside.yaml
printf 'algorithm: raft\ncluster: {nodes: 3, spares: 1}\nsteps: [wait: leaders == 1, {add_member: n4, as: learner}, wait: 1s, promote_member: learner, wait: 1s]\n' >learner.yaml
ends_with 0 run learner.yaml

# ---- Without campaigns, a cluster is no subject for advice ----
printf 'duration: 3s\nalgorithm: raft\ncluster: {nodes: 3}\ncampaigns: manual\n' >manual.yaml
refuses 'nobody would campaign' survive manual.yaml
ends_with 0 run manual.yaml --json && recovers

# ---- A suite ----
mkdir -p suite/deep suite/.hidden empty
story() { printf 'scenario: %s\nalgorithm: raft\ncluster: {nodes: 3}\n%s\nsteps: [%s]\n' "$1" "${3:-}" "$2"; }
story passes 'wait: leaders == 1' >suite/a.yaml
story 'is skipped' 'wait: leaders == 1' 'requires: [store]' >suite/deep/b.yml
story 'fails <here>' 'check: leaders == 1' >fails.yaml
echo wrong >suite/.hidden/c.yaml
ln -s .. suite/deep/loop
ends_with 0 run suite --db suite.db && says '1 file passed, 1 skipped' 'needs no store'
[ "$(sqlite3 suite.db 'SELECT count(*) FROM run')" = 1 ] || fail 'the run is not stored'
ends_with 1 run suite --strict
ends_with 1 check suite --strict
ends_with 1 run suite/deep && says 'nothing was tested'
ends_with 1 run suite fails.yaml --seeds 4..5 --junit all.xml && says 'step 1 in 2 of 2 runs' 'conclave why fails.yaml --seed 4'
inside all.xml says 'name="passes" tests="2" failures="0"' 'name="is skipped" tests="1"' 'skipped="1"' 'name="step 1: wait: leaders == 1"'
inside all.xml says 'name="fails &lt;here&gt;" tests="2" failures="1"' 'fails.yaml:5' 'fails.yaml --seed 4'
story 'needs luck' 'wait: leaders == 1, check: leader != n1, wait: 1ms' >luck.yaml
ends_with 1 run luck.yaml --seeds 1..20 --junit luck.xml && matches '^FAIL +step 2 in 1?[0-9] of 20 runs'
inside luck.xml says 'tests="4" failures="1"' 'skipped="0"'
ends_with 2 run suite/.hidden/c.yaml missing.yaml suite --json && is outcomes.wrong 2 && is outcomes.passed 1
ends_with 1 run suite --max-events 2 && says 'a.yaml --seed 1 --max-events 2'
refuses 'has no scenario' run empty
refuses 'needs a single run' run suite --trace -
cp suite/a.yaml before
ends_with 2 run suite --junit suite/a.yaml
cmp before suite/a.yaml || fail 'a suite has replaced its own scenario'
echo "stories work"
