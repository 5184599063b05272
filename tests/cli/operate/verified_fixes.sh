#!/usr/bin/env bash
# verified_fixes.sh CONCLAVE: the advice runs each cure before it prints it, and plain runs agree with its figures.
# shellcheck source=tests/cli/operate/helpers/verified_fixes
source "$(dirname "$0")/helpers/verified_fixes"

# A heavier weight cures the death of n1's service, which is the worst trial, but not that of n2's.
ask review nopreempt/a.conf nopreempt/b.conf
is 'changes[0].settings[0].value' 0
is 'changes[0].tried' 1
holds "j -> '\$.changes[0].remains' NOT LIKE '%stays_down%'"

# Nothing cures the two masters. The outage has a cure, and the answer says what remains with it.
scenario 'duration: 5m' 'system: keepalived' 'cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}' 'workload: {interval: 500ms}' \
    'faults: [{at: 30s, for: 30s, block: {from: n1, to: n2}}, {at: 2m, for: 2m, unhealthy: n1}]'
ask tune "$work/a.yaml"
is ruling no_cure
is 'cures[0].settings[0].key' keepalived.track_script
is 'cures[0].remains[0]' two_writers

# New members pause as often as the old ones.
ask tune kafka-pauses.yaml
holds "j -> 'cures' NOT LIKE '%cluster.nodes%' AND j ->> 'notes' NOT LIKE '%More members%'"

# One of 80 runs has two masters. That is too few to show a cure, but a year of these hiccups does.
# A longer wait that brings their rate under the limit is the fix.
scenario 'duration: 10m' 'system: keepalived' 'cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}' \
    'hiccups: [{isolate: n1, every: 4m, for: "lognormal(500ms, 0.7)"}]'
ask tune "$work/a.yaml"
holds "j ->> 'ruling' = 'choose' AND j -> '\$.cures[0].settings' LIKE '%advert%'"

# With two voters away, only a longer wait before the crash would let Consul survive; its timeout does not matter.
scenario 'duration: 1m' 'system: consul' 'consul: {raft_multiplier: 1}' 'cluster: {nodes: 4}'
ends_with 0 survive "$work/a.yaml"
says cluster.nodes=5
omits 'raft_multiplier[ =]5'

# A short fault discredits a longer timeout only if it has a part in the problem. The loss outlasts any of these timeouts.
loss='{at: 30s, for: 60s, loss: 35%}'
tune_with() {
    scenario 'duration: 150s' 'system: keepalived' 'cluster: {nodes: 3}' 'workload: {interval: 200ms}' "faults: [$1]"
    ask tune "$work/a.yaml"
}
tune_with "{at: 15s, for: 2s, pause: follower}, $loss"
is ruling choose
holds "j -> '\$.cures[0].settings' LIKE '%down_timer_adverts%'"
# The short fault is the only cause, and then one of two.
tune_with '{at: 15s, for: 5s, isolate: leader}, {at: 30s, for: 60s, loss: 1%}'
is ruling no_cure
tune_with "{at: 15s, for: 4s, isolate: leader}, $loss"
is ruling no_cure
