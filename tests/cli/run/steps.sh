#!/usr/bin/env bash
# steps.sh CONCLAVE: the commands work with a scenario that has `steps:`.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"

# Without pre-vote, a follower that was cut off deposes the leader when it returns.
cat >story.yaml <<'END'
cluster: {nodes: 3}
algorithm: raft
raft: {pre_vote: false}
steps:
  - wait: leaders == 1 and all.leader == leader
  - {pick: leader, as: first}
  - {duplicate: 1%, as: noise}
  - {isolate: follower, as: away}
  - wait: 5 timeouts
  - end: noise
  - end: away
  - {check: first.role == leader, for: 1s}
  - check: leaders == 1
END

ends_with 0 run story.yaml --set raft.pre_vote=true
says 'PASS  9 steps'

ends_with 1 run story.yaml --quiet --junit run.xml --db run.db
matches '^ +story.yaml:12: at [0-9.]+ s, .check: first.role == leader, for: 1s. failed: the condition became false' \
    '^ +n1 +[a-z]+ +[0-9]+' '^ +n2 ' '^ +n3 '
inside run.xml says 'tests="10"' 'failures="1"' 'name="step 8: check: first.role == leader, for: 1s"' 'story.yaml:12' '<skipped'
[ "$(sqlite3 run.db "SELECT group_concat(coalesce(passed, '-'), '') FROM expectation")" = 11111110- ] || fail "the rows of the steps"
ends_with 0 replay run.db 1

ends_with 1 run story.yaml --json
is failed_step.line 12
is failed_step.reason false
is 'steps[8].outcome' 'not reached'
holds "json_array_length(j, '\$.failed_step.nodes') = 3"

ends_with 1 sweep story.yaml --seeds 1..5 --vary raft.pre_vote=false,true --db sweep.db --junit sweep.xml
says 'A step failed in 5 of 10 runs'
omits 'Choose' 'FAIL +step 9'
inside sweep.xml says 'tests="20"' 'failures="1"'
ends_with 1 compare sweep.db
omits 'Choose'
ends_with 0 hunt story.yaml --seeds 1..5 --for 'failed_steps > 0'
ends_with 1 hunt story.yaml --seeds 1..5 --for 'failed_steps > 0' --set raft.pre_vote=true

in_full 0 why story.yaml
says 'story.yaml:12' 'step 7: end: away' 'stepped down' 'The step passes without step 4'
omits 'passes without step 3'

ends_with 0 shrink story.yaml --twin raft.pre_vote=true -o small.yaml
inside small.yaml omits 'duplicate' 'check: leaders == 1' '^duration'
inside small.yaml says 'isolate: follower'
ends_with 1 run small.yaml --json
is failed_step.text 'check: first.role == leader, for: 1s'
ends_with 0 run small.yaml --set raft.pre_vote=true

# Without a twin, the steps that make the check a fair one must stay.
ends_with 0 shrink story.yaml -o small.yaml
ends_with 0 run small.yaml --set raft.pre_vote=true

ends_with 0 timeline story.yaml -o story.svg
inside story.svg says 'FAILED 8. check: first.role == leader' '4. isolate: follower'
ends_with 0 timeline story.yaml --format text
says '! step 8 FAILED'
ends_with 0 timeline story.yaml --format perfetto
says 'step 8 FAILED'

# A story that ends without a leader has left nothing untested, also for a reader of its database.
echo '{cluster: {nodes: 3}, algorithm: raft, steps: [isolate: all, {check: leaders == 0, for: 1s}]}' >down.yaml
ends_with 0 sweep down.yaml --seeds 1..2 --db down.db
ends_with 0 sweep down.yaml --seeds 1..2 --db down.db --resume

for command in tune survive review; do
    refuses 'steps' "$command" story.yaml
done
