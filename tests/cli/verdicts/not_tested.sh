#!/usr/bin/env bash
# not_tested.sh CONCLAVE: a test fails for faults without an effect and for expectations that cannot fail, in every command alike.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { # LINE…; it has a goal
    printf '%s\n' 'cluster: {nodes: 3}' "algorithm: ${algorithm:-raft}" "$@" >s.yaml
    [[ $* == *expect:* ]] || echo 'expect: [messages > 0]' >>s.yaml
}
steps() { scenario "steps: [wait: all.leader == leader, $1]" "${@:2}"; } # STEPS [LINE…]
is_tested() { ends_with 0 check s.yaml --strict && ends_with 0 run s.yaml --runs 5; }
is_untested() { # TEXT
    ends_with 1 run s.yaml --junit run.xml && says "$1"
    inside run.xml matches '<failure'
    ends_with 1 run s.yaml --runs 3 && says "$1"
    ends_with 1 sweep s.yaml --runs 3 --jobs 1 --db s.db --replace
    ends_with 1 sweep s.yaml --runs 3 --jobs 1 --db s.db --resume --junit sweep.xml --quiet
    says "$1"
    inside sweep.xml says "$1"
}

# ---- Faults that end in their first instant ----
steps '{isolate: follower, for: 5s}, check: leaders == 1'
is_untested 'The isolation of `steps.1` had no effect'
ends_with 1 check s.yaml --strict && says 'the steps end in the same instant; add a wait'
steps '{isolate: leader, as: first}, end: first, wait: 1s'
ends_with 1 check s.yaml --strict && says '`end` follows in the same instant'
steps '{isolate: leader, as: first}, wait: leaders == 1, end: first, wait: 1s'
is_untested 'Add a wait after it'
sed -i 's/wait: leaders/wait: usable_leaders/' s.yaml
is_tested
for last in 'crash: follower' 'stop: follower' 'transfer: follower' 'pause: follower' 'loss: 50%'; do
    steps "$last, wait: leaders == 1"
    ends_with 1 run s.yaml --json && is 'untested.faults[0].reason' no_time && is metrics.missed_faults 1
done
steps 'isolate: follower' 'settle: 1s'
ends_with 1 run s.yaml && says 'had no effect'
scenario 'steps: [crash: n1, check: leaders == 0]'
ends_with 1 run s.yaml && says 'had no effect'
# An expectation stays decided, because 0s is a usual control case.
scenario 'duration: 2s' 'faults: [{at: 1s, for: 0s, isolate: leader}]' 'expect: [downtime.max < 1s]'
is_untested 'Give it a longer `for`'

# A crash of no length is a restart, and one instant is enough to meet a message.
steps '{crash: follower, as: it}, end: it, check: it.leader == none' && is_tested
steps 'crash: leader' 'settle: 2s' && is_tested
for fault in 'isolate: n1' 'hold: {from: n1, to: all}' 'loss: 100%' 'latency: 20ms' 'slow: n1, by: 2' 'isolate: n1, only: election'; do
    scenario 'campaigns: manual' "steps: [wait: 1ms, {$fault, as: f}, campaign: n1, end: f, wait: 1s]"
    is_tested
done
# A step that fails explains itself.
steps 'isolate: leader, check: leaders == 0'
ends_with 1 run s.yaml --json && is metrics.missed_faults 0

# ---- Other faults without an effect ----
steps '{block: {from: all, to: all, only: PreVote}}, wait: 1s'
is_untested 'no node ever sent a message that its `only` names'
ends_with 0 run s.yaml --set raft.pre_vote=true
steps '{rolling_restart: all, for: 1s, pause_between: 1s}, wait: 3s'
is_untested 'did not reach all nodes'
sed -i 's/wait: 3s/wait: 6s/' s.yaml
is_tested

# ---- Faults with `when`: one run of a variant in which a `chance` fires has tested it ----
reacts() { scenario 'duration: 3s' "faults: [{when: $1, crash: it, for: 100ms}]" 'settle: 2s' "${@:2}"; } # ACTION [LINE…]
for chance in '' ', chance: 50%'; do
    reacts "any sends TimeoutNow$chance"
    is_untested 'the action that its `when` names never occurred'
done
reacts 'any leads, chance: 0.001%'
is_untested 'its `chance` selected none of the actions'
ends_with 1 hunt s.yaml --runs 3 --for 'elections > 0' && says 'Raise `chance`'
ends_with 1 compare s.db --against s.db
for action in 'any leads, chance: 20%' 'n1 leads, chance: 50%'; do
    reacts "$action"
    ends_with 0 run s.yaml --runs 20 --junit run.xml && omits 'did not happen'
    inside run.xml omits '<failure|<skipped'
    ends_with 0 sweep s.yaml --runs 20 --db s.db --replace && omits 'did not happen'
    ends_with 0 sweep s.yaml --runs 20 --db s.db --resume
    ends_with 0 compare s.db --against s.db
    ends_with 0 hunt s.yaml --runs 20 --for 'elections > 0'
done
ends_with 1 sweep s.yaml --runs 20 --vary faults.0.chance=50%,0.001% --db two.db && says 'in 20 of 20 runs'
ends_with 0 hunt s.yaml --runs 20 --vary faults.0.chance=0.001%,50% --for 'elections > 0' --strongest
says 'in 20 of 20 runs'
reacts 'n1 leads'
ends_with 1 run s.yaml --runs 20 && says 'never occurred'
scenario 'duration: 1s' 'faults:' '- {when: any leads, chance: '{2{0..8},0.001}'%, latency: 1ms, for: 100ms}'
ends_with 1 run s.yaml --runs 40 && says '`faults.9` did not happen in 40 of 40 runs'

# ---- A rare stall that did not happen is named, with advice that leaves its rate alone ----
scenario 'duration: 5s' 'hiccups: [{pause: all, every: exponential(6h), for: 1s}]'
ends_with 1 run s.yaml && says '`hiccups.0` did not happen' 'longer runs' && omits sooner

# ---- Expectations that cannot fail ----
cannot_fail() { # EXPECTATION TEXT
    algorithm=bully scenario 'duration: 30s' 'faults: [{at: 15s, for: 5s, isolate: leader}]' "expect: [$1]"
    is_untested "$2"
    ends_with 1 check s.yaml --strict && says "$2, so this tests nothing"
}
scenario 'duration: 2s' 'expect: [startup_time < 10s, elections < 1000, availability > 0%, messages > 0]' && is_tested
cannot_fail 'elections >= 0' 'the condition is true for every value'
cannot_fail 'availability <= 100% or elections < 2' 'the condition is true for every value'
cannot_fail 'stale_writes == 0' 'is always 0 without a `workload`'
ends_with 1 run s.yaml --set workload.interval=100ms && matches 'FAIL +stale_writes'

scenario 'duration: 2s' 'expect: [sometimes: elections > 3]'
ends_with 0 run s.yaml --seed 2 && says 'SKIP  sometimes: elections > 3'
ends_with 1 run s.yaml --runs 3
# No run shows both of these, but each is shown.
scenario 'duration: 2s' 'expect: [sometimes: startup_time < 190ms, sometimes: startup_time > 190ms]'
ends_with 0 run s.yaml --runs 20 --json && is 'scenarios[0].detail' ''

# ---- Liveness that was not checked is no failure, but the summary says why ----
scenario 'duration: 1s'
unchecked() { # TEXT OPTION…
    ends_with 0 run s.yaml "${@:2}" && says "not checked: liveness ($1"
    ends_with 0 sweep s.yaml --runs 2 --jobs 1 --db s.db --replace "${@:2}" && says "not checked: liveness ($1"
}
unchecked 'it needs `settle: 8s`' --set settle=5s
unchecked 'latency plus disk sync is too long' --set settle=30s --set 'disk.sync=exponential(5ms)'
unchecked 'the network loses' --set settle=30s --set network.loss=5%
ends_with 0 run swarm-members --seed 58 && says 'not checked: liveness (the faults broke an assumption' # no `settle` is enough
ends_with 0 run s.yaml --set settle=8s --set 'expect=[liveness_checks > 0]' && omits 'not checked'
in_full 0 run s.yaml && says 'none violated' && omits liveness
# Without `settle`, the remark matters only if the run ends without a usable leader.
needs_settle='no safety invariant declared; liveness not checked: it needs `settle`'
ends_with 0 run s.yaml --set algorithm=bully && omits liveness
ends_with 0 run s.yaml --set algorithm=bully --all && says "$needs_settle"
ends_with 0 run s.yaml --set algorithm=bully --json && says "$needs_settle"
in_full 0 run s.yaml --set algorithm=bully --set 'faults=[{at: 990ms, crash: leader}]' && says "$needs_settle"

# ---- Steps without `duration` are the same test, whatever the timeouts ----
steps '{isolate: leader, as: first}, {wait: leader != first, within: 10s}'
ends_with 0 sweep s.yaml --runs 60 --jobs 1 --db old.db
ends_with 0 sweep s.yaml --runs 60 --jobs 1 --db new.db --set raft.election_timeout=120ms..240ms
ends_with 0 compare new.db --against old.db && omits 'differ in'
