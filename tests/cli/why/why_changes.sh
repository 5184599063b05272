#!/usr/bin/env bash
# why_changes.sh CONCLAVE: the advice that ends `why`, and a sample of `./bootstrap changes`.
source "$(dirname "$0")/../../library"
cd "$root/tests/properties/changes/cases"

why() { ends_with 0 why "$@" --json; }
verdict() { is 'changes[0].verdict' "$1"; }
# sets TEXT, keeps TEXT: whether one KEY=VALUE of the change begins with the text.
sets() { holds "instr(j ->> '\$.changes[0].set', '\"$1') > 0"; }
keeps() { holds "instr(j ->> '\$.changes[0].set', '\"$1') = 0"; }
no_rows() { is changes_tried.outcome "$1" && is changes '[]' && is cures '[]'; }
# passes EXPECTATION FILE [OPTION…]: with the change and new seeds, the file meets this and gets no warning.
passes() {
    local options
    mapfile -t options < <(query "SELECT '--set=' || value FROM answer, json_each(j, '\$.changes[0].set')")
    ends_with 0 run "${@:2}" "${options[@]}" --set "expect=[$1]" --seeds 5001..5020
    omits 'warning:'
}

# A switch removes what it can before a timeout grows, and the change holds with new seeds.
why raft-two-faults.yaml
sets raft.pre_vote=true
is 'cures[0].tried' 1
passes 'spurious_elections == 0' raft-two-faults.yaml
in_full 0 run "$root/scenarios/latency-storm.yaml" --seeds 1..5
matches 'election storms .*; 1.6 per run$'

# Timeouts grow from the user's values, in the user's words, and the answer has the slower failover.
why raft-paused-leaders.yaml
sets raft.election_timeout= && keeps raft.rules=
is 'changes[0].figures[1].probe' crash
holds "j ->> '\$.changes[0].figures[1].mean' > j ->> '\$.changes_tried.as_written[1].mean'"
why raft-busy.yaml
verdict trade_off && sets raft.election_timeout=
why raft-busy.yaml --set 'raft={}' --set failure_timeout=1s
verdict trade_off && sets failure_timeout=

# Neither fencing nor the loss of a protection is a fix for a storm.
why bully-loss.yaml
keeps workload.guard= && keeps bully.require_majority=
passes 'storms == 0' bully-loss.yaml

is_large_sample || exit 0

# Five nodes keep their quorum, whichever two crash.
why bully-no-quorum.yaml
sets cluster.nodes=5 && keeps bully.require_majority=
passes 'downtime.max < 1s' bully-no-quorum.yaml

# No change brings a warning: a renew deadline grows much only together with the lease.
why unsafe-fix.yaml
is 'changes[0].set' '["lease.renew_deadline=7s"]'
passes 'split_brain == 0' unsafe-fix.yaml
why unsafe-fix.yaml --for 'leader_changes > 0'
verdict fix && sets lease.lease_duration=
passes 'leader_changes == 0, split_brain == 0' unsafe-fix.yaml

# A standard failure finds a split brain that the scenario does not exercise.
why curator-store.yaml --for 'elections > 0' # a crash causes them, so they are no false failovers
sets curator.on_disconnect=act && sets workload.guard=fencing
omits 'arrived too late' # a message of the start is no part of the chain

# With five nodes, `crash: n3` only hits a follower. The answer names the problem that the advice is about.
why bully-takeover.yaml
verdict fix && is 'changes[0].set' '["bully.takeover=false"]'
in_full 0 why bully-takeover.yaml
matches ' leader changes +18'

# One lucky seed does not show that nothing helps.
close=(raft-two-faults.yaml --set 'faults=[{at: 10s, crash: leader}]' --set raft.election_timeout=150ms..158ms)
why "${close[@]}" --seed 12
no_rows not_tried
ends_with 0 tune "${close[@]}" --json
holds "instr(j ->> '\$.set', '\"raft.election_timeout=150ms..300ms') > 0"

# A change that keeps the leader is a fix, and the answer says that the pause itself remains as downtime.
incidents=$root/tests/data/transcripts/scenarios
why "$incidents/operator-slow-api.yaml"
verdict fix && sets kubernetes.leader-elect-lease-duration=
is 'cures[0].remains' '["outage"]'
why kafka-pauses.yaml
verdict fix && sets kafka.controller.quorum.fetch.timeout.ms=

# Each fault gets its change, also after a cluster stayed down or had split brain.
why etcd-two-faults.yaml
sets etcd.pre-vote=true
why "$incidents/etcd-two-of-four.yaml"
verdict fix && sets cluster.nodes=5
isolated=(bully-takeover.yaml --set duration=20s --set 'workload={interval: 200ms}' --set 'faults=[{at: 5s, for: 5s, isolate: leader}]')
why "${isolated[@]}"
verdict fix
passes 'split_brain == 0' "${isolated[@]}"

# A timeout that delays the first leader until after its crash has fixed nothing.
why raft-two-faults.yaml --set duration=5s --set 'faults=[{at: 1s, crash: leader}]' --for 'elections > 0'
is changes_tried.outcome judged && is cures '[]'

# Any change avoids a rare problem.
rare=(raft-two-faults.yaml --set duration=5s --set 'faults=[{when: any leads, chance: 0.5%, for: 2s, isolate: n1}]')
ends_with 0,1 run "${rare[@]}" --runs 600 --json
seed=$(json 'scenarios[0].summary[0].worst_seed')
why "${rare[@]}" --seed "$seed"
no_rows rare
in_full 0 why "${rare[@]}" --seed "$seed"
matches '^Unsure +[0-9] of 200 runs' && omits '^(Fix|Keep)'

# The verdict on a frequent problem is none on the rare split brain of this run.
why patroni-rare-split-brain.yaml --seed 1630
is 'harms[0].harm' two_writers
no_rows rare

# The guards.
why raft-two-faults.yaml --set 'observed={changes: 2, two_leaders: 20s}'
no_rows other_incident
why raft-paused-leaders.yaml --set 'assumed={raft.election_timeout: 3s..6s}'
no_rows guessed
why "$(find "$root/scenarios" -name quorum-count.yaml)" --variant 'count 2'
sets raft.quorum=majority && keeps raft.election_timeout=

# `tune` and `review` have the same switches, and scale the user's timeouts.
tune() { ends_with 0 tune "$@" --json; }
tune bully-takeover.yaml
is set '["bully.takeover=false"]'
tune raft-paused-leaders.yaml
says '"raft.election_timeout='
# Beyond the sensible range, the table still has a row.
tune raft-paused-leaders.yaml --set raft.election_timeout=1s..2s --set raft.heartbeat_interval=200ms --set faults.0.for=5s
is 'cures[0].settings[0].key' raft.election_timeout
# A storm does not hide the change against another problem.
for asked in tune review; do
    ends_with 0,1 $asked raft-storm-and-crashes.yaml
    matches '^(Option)? +use --set cluster.nodes=5' '^Fix .*--set raft.election_timeout='
done
ends_with 1 tune raft-two-faults.yaml --set 'faults=[]' --set duration=2s --set 'objectives=[elections < 1/d]' --json
is ruling cannot_tell
omits Keep

# With the seed 132102536, the fix removes each false failover, but the crashes still cause a third of all.
# With the last one, a longer timeout has no storm, although its rounds would be one by the present timeout.
if installed python3; then python3 -B ../changes.py "$conclave" 9..12 132102536..132102536 529044272..529044272; fi
