#!/usr/bin/env bash
# tune_rate.sh CONCLAVE: the advice takes its timeout from the rate of false failovers.
# shellcheck source=tests/cli/operate/helpers/tune_advice
source "$(dirname "$0")/helpers/tune_advice"

raft='algorithm: raft, raft: {pre_vote: true, check_quorum: true}'
rate="'\$.false_failovers_per_day.value'"

# The shortest round timeout that passes wins, and the command of the example shows a false failover.
tune "$raft, failure_timeout: 2s, hiccups: [{pause: all, every: exponential(1h), for: 1s..3.7s}]"
holds "j ->> '\$.cures[0].settings' ->> '\$[0].value' = '5s'"
holds "j ->> '\$.candidates[2].settings[0].value' = '4s' AND j -> '\$.candidates[2]' ->> $rate > 1.0 / 30"
example=$(json 'candidates[0].false_failovers_per_day.repeat')
eval "ends_with 0 ${example#conclave } --json"
ends_with 0 tune a.yaml && says 'each about every' # the members do not pause together

# An objective replaces the limit, and the estimate tests it.
again --set 'objectives=[false_failovers < 4/day]'
holds "j ->> '\$.cures[0].settings' ->> '\$[0].value' = '3s' AND j ->> '\$.objectives[0].verdict' = 'passed'"

# With stalls, a long timeout is no problem, and the shortest one that passes is an option.
again --set failure_timeout=20s
rules keep
is 'faster[0]' failure_timeout=5s

# No goal shortens the timeout to one that fails, and `survive`, which has no stalls, shortens none.
again --set failure_timeout=20s --require 'write_outage.max < 4s' --vary failure_timeout=2s..20s
holds "NOT j ->> 'found' AND j -> 'cures' NOT GLOB '*\"[234]s\"*'"
ends_with 0 survive a.yaml --set failure_timeout=20s
omits '^(Fix|Trade|Option +only helps:) '

# A timeout whose first few runs have as much downtime as the present one still wins, if the shorter one fails its rate.
ends_with 0 tune "$root/tests/properties/exam/jobs/j16.yaml" --json
is set '["consul.raft_multiplier=4"]'

# The rate also decides below the vendors' range, which begins at 5 s for a lock.
tune "algorithm: lock, failure_timeout: 1s, workload: {guard: fencing}, hiccups: [{pause: all, every: exponential(5m), for: 1s..1.5s}]"
holds "$(chosen failure_timeout) < 5"

# A single stall has no rate, but `why` offers the timeout that outlasts it, even beyond the usual range.
echo "{duration: 2m, cluster: {nodes: 3}, $raft, failure_timeout: 3s, faults: [{at: 30s, for: 7s, pause: leader}]}" >a.yaml
ends_with 0 why a.yaml --seed 1 --json
is 'changes[0].set[0]' failure_timeout=8s
ends_with 0 why a.yaml --seed 1
matches '^Trade .*failure_timeout=8s' && omits 'a month'

# The estimate omits fast clocks, with which these pauses depose the leader. So its rate is no reason to keep the timeout.
tune "$raft, failure_timeout: 2s, hiccups: [{pause: all, every: 20s..40s, for: 1s..1.4s}], faults: [{at: 1s, clock_drift: all, to: 50%}]"
is ruling cannot_tell
holds "j -> '\$.candidates[0]' ->> $rate = 0"

# With lost datagrams, a longer timeout keeps the heartbeat.
tune "algorithm: raft, failure_timeout: 2s" --set network.loss=15% --vary failure_timeout=2s..5s
holds "j -> '\$.cures[0].settings' LIKE '%raft.heartbeat_interval\",%\"400ms\"%'"

# A rough estimate that happens to see nothing blames no fault: neither the crash nor the loss causes this low rate.
tune "system: etcd, etcd: {election-timeout: 3000}, faults: [{at: 20s, for: 20s, crash: leader}],
    hiccups: [{pause: all, every: exponential(2m), for: 'lognormal(250ms, 0.7)'}]" --set network.loss=0.05% --set network.latency=1ms..2ms
holds "j ->> '\$.findings[0].trouble' LIKE '%pause%' AND j ->> '\$.findings[0].trouble' NOT LIKE '% and %'"

# A timeout that meets the limit is a fix, and its downtime is its cost, even if the stalls are outages by themselves.
tune "system: kafka, faults: [{every: 32s..50s, for: 1500ms..3s, pause: leader}]" --set duration=3m
is ruling choose && is 'set[0]' kafka.controller.quorum.fetch.timeout.ms=4000
holds "j ->> '\$.cures[0].cost' <> ''"
ends_with 0 why a.yaml --set duration=3m --seed 1 --json
is 'changes[0].verdict' fix && is 'changes[0].set[0]' kafka.controller.quorum.fetch.timeout.ms=4000
ends_with 0 why a.yaml --set duration=3m --seed 1
[ "$(grep -c '^Problem' out)" = 1 ] || fail "not one line Problem"

# The split brain of stalls and loss vetoes no timeout of keepalived, but that of a partition does.
vip='system: keepalived'
two=(--set 'cluster={nodes: 2, priorities: {n1: 150, n2: 100}}')
tune "$vip, hiccups: [{pause: all, every: exponential(6h), for: 1s..3.5s}]" "${two[@]}"
is ruling choose && is 'set[0]' keepalived.advert_int=2
again "${two[@]}" --set 'faults=[{at: 20s, for: 30s, partition: [[n1], [n2]]}]'
is ruling no_cure
again "${two[@]}" --set 'expect=[split_brain == 0]' --set hiccups.0.every=2m
is ruling choose && is 'set[0]' keepalived.advert_int=2
tune "$vip" "${two[@]}" --set network.loss=100%
is ruling no_cure
again "${two[@]}" --set network.loss=30%
is ruling choose && is 'set[0]' keepalived.down_timer_adverts=15 # 0.3¹⁰ a second is 15 a month
again "${two[@]}" --set network.loss=30% --set keepalived.down_timer_adverts=15
holds "j ->> 'ruling' <> 'no_cure' AND j -> 'set' NOT LIKE '%advert%'"
echo "the rate chooses the timeout"
