#!/usr/bin/env bash
# why.sh CONCLAVE: `why` names the true cause in the user's words, and explains broken promises.
source "$(dirname "$0")/../../library"
cd "$work"
ask() { in_full 0,1 "$@"; }
explain() { ask why "$@" --no-advice; }
# why ARGUMENT…: asks for the facts. The JSON also has the steps of the story.
why() { explain "$@" --json; }
# blames CAUSE FAULT EXPERIMENT: the cause of the election, the number of its fault, and what the experiment showed.
blames() { is cause "$1" && is fault "$2" && is experiment "$3"; }
# explains NUMBER FAULT EXPERIMENT: the same for an outage.
explains() { is outage.number "$1" && is outage.fault "$2" && is outage.experiment "$3"; }
scenario() { printf '%s\n' "cluster: {nodes: $1}" "duration: $2" 'network: {latency: 1ms}' "${@:3}" >s.yaml; }

# ---- Causes and experiments --------------------------------------------------------------------------
scenario 3 20s 'system: etcd' 'workload: {interval: 200ms}' 'faults: [{at: 10s, for: 4s, disk_stall: leader}]'
why s.yaml
blames disk 1 confirmed
ask sweep s.yaml --seeds 1..10 --jobs 1 --causes --db causes.db
matches '^  disk_stall +10 '
omits '^  timeout'
COLUMNS=80 explain s.yaml --twin etcd.pre-vote=false
says election-timeout 'Cause the disk of n2 stalls'
omits '.{81}' tick

# A member that was cut off before the first leader returns with a higher term.
scenario 3 1m 'algorithm: raft' 'raft: {election_timeout: 10s..11500ms, heartbeat_interval: 2s}' \
    'faults: [{at: 5s, for: 17s, isolate: n3}]'
why s.yaml --seed 2
blames partition 1 confirmed
matches 'n2, the leader, stepped down because it learned of a higher term from n3'

scenario 3 10s 'algorithm: raft' 'faults: [{at: 5s, isolate: leader}, {at: 5s, crash: leader}]'
why s.yaml
is experiment either
is second_fault 2
why s.yaml --set 'faults=[{at: 5s, isolate: leader}, {at: 5s, isolate: leader}, {at: 5s, crash: leader}]'
is experiment unconfirmed

# A harmless fault is not blamed for a timeout that is too short.
scenario 3 20s 'algorithm: raft' 'raft: {election_timeout: 150ms..300ms, heartbeat_interval: 170ms}' \
    'faults: [{at: 0s, duplicate: 50%}]'
why s.yaml --election 5
blames timeout '' usual

# After a pause, sentinels do nothing for 30 s.
scenario 3 2m 'system: redis_sentinel' 'redis_sentinel: {down-after-milliseconds: 3000}' \
    'faults: [{at: 30s, for: 2500ms, pause: [s1, s2, s3]}, {at: 35s, crash: leader}]'
why s.yaml --outage 1
explains 1 2 confirmed
is outage.second_fault 1
holds "j ->> '\$.outage.second_share_ns' BETWEEN 22.3e9 AND 27.8e9 AND j ->> '\$.harms[0].longest' BETWEEN 27 AND 29"

# Most hiccups are harmless, and have no number.
scenario 3 10m 'system: etcd' 'hiccups: [{pause: all, every: "exponential(10s)", for: "lognormal(500ms, 1)"}]'
explain s.yaml
says 'Cause recurring pause (`hiccups.0`)' 'pauses from'
why s.yaml
blames pause 1 confirmed
is storm.remaining 0
why s.yaml --outage 3
is outage.experiment confirmed
says 'pauses from'

# Over TCP, a leader that hears no answers cannot send either. Its followers still run.
scenario 3 30s 'system: etcd' 'faults: [{at: 20s, for: 9s, isolate: leader, direction: in}]'
explain s.yaml
matches 'the leader n[1-3] could send but not receive' 'waited behind a lost message \(`faults.0`'
omits 'not running|too late'
# A vote that never arrived elected nobody.
scenario 3 1m 'system: consul' 'faults: [{at: 40s, isolate: leader, direction: out}]'
explain s.yaml
matches 'with the votes of n., n.$'

scenario 2 2m 'system: kubernetes' 'faults: [{at: 40s, for: 30s, crash: s1}]'
explain s.yaml --election 2
matches 'because the store crashed' '^n. stepped down because .* leader-elect-renew-deadline' 'the store was unavailable'
explain s.yaml --set 'faults=[{at: 40s, for: 25s, disk_stall: s1}]'
omits 'did not arrive'
explain s.yaml --set 'faults=[{at: 30s, clock_drift: follower, to: 90%}, {at: 60s, for: 9s, pause: leader}]' --election 2
matches 'the holder was paused' 'a clock whose rate had changed \(`faults.0`'
scenario 3 4m 'system: curator' 'faults: [{at: 40s, for: 80s, pause: s1}]'
explain s.yaml
omits 's1, the candidate'

# ---- Runs without a failover -------------------------------------------------------------------------
scenario 3 30s 'system: etcd' 'faults: [{at: 9s, clock_jump: leader, by: 1h}]'
why s.yaml
blames startup '' ''
is harms '[]'
why s.yaml --set network.latency=3s
explains 0 '' ''
is outage.end_ns 30000000000
says 'A round trip takes up to 6 s'
why s.yaml --set 'faults=[{at: 0s, for: 20s, crash: [n1, n2]}]'
explains 0 1 confirmed
never=(s.yaml --set 'faults=[{at: 0s, crash: n1}, {at: 0s, isolate: n2}]')
in_full 0 why "${never[@]}"
matches '`faults.0`: n. crashes' 'n. is isolated .*`faults.1`' 'there was no quorum: 1 of 3 members was up' 'No node became a candidate'
ends_with 0 why "${never[@]}" --json
holds "json_type(j, '\$.election') = 'null'"
is outage.number 0
ends_with 0 why "${never[@]}" --json --no-advice --twin 'faults=[]'
holds "json_type(j, '\$.election') = 'null' AND j ->> '\$.twin[0].twin_election' = 1"
ends_with 0 why "${never[@]}" --no-advice --twin 'faults=[]'
refuses 'but no election 1' why "${never[@]}" --election 1
ask sweep "${never[@]}" --seeds 1..2 --jobs 1 --causes --db never.db
matches '2 runs never had a usable leader'

# ---- Settings, counts and words ----------------------------------------------------------------------
scenario 3 3m 'system: patroni' 'faults: [{at: 1m, kill: leader}]'
explain s.yaml
matches 'The leader key expired after ttl \(30 s\)\.'
omits 'leases|term'
explain s.yaml --set 'faults=[{at: 1m, stop: leader}]'
matches 'n. gave up the leader key'
omits 'expired|a timer'

scenario 2 1m 'system: redis_sentinel' 'redis_sentinel: {sentinels: 2, quorum: 1}' 'faults: [{at: 9s, crash: [n1, s1]}]'
explain s.yaml
matches 'only 1 of 2 sentinels was up and connected: no majority'
omits startup
scenario 3 2m 'system: redis_sentinel' 'faults: [{at: 0s, crash: n1}]'
why s.yaml
blames crash 1 confirmed
explain s.yaml
matches 'became master of epoch 2 because the sentinel s. promoted it'
omits candidate
explain s.yaml --set redis_sentinel.quorum=3 --set 'faults=[{at: 9s, crash: [n1, s1]}]'
matches 'only 2 of 3 sentinels were up and connected: quorum of 3 not reached'
omits 'no majority'
scenario 3 20s 'system: etcd' 'faults: [{at: 9s, crash: [n1, n2]}]'
explain s.yaml --outage 1
matches 'there was no quorum: 1 of 3 members was up'

scenario 3 4m 'system: mongodb' 'mongodb: {arbiters: 1}' 'workload: {interval: 1s, acknowledged_by: majority}' \
    'faults: [{at: 60s, for: 2m, kill: leader}]'
explain s.yaml --outage 2
matches 'Writes resumed when n. returned at 180'
omits 'ended when n. won'
# An outage that is far longer than a failover matters more than the election within it.
explain s.yaml
matches '^ +Write outage \(--outage 2\): '
why s.yaml
explains 2 1 confirmed
is outage.kind writes
is election 2
ask run s.yaml --json
holds "j ->> '\$.harms[0].harm' IN ('stays_down', 'outage') AND j ->> '\$.harms[0].seconds' BETWEEN 120 AND 129"
ask run s.yaml --set workload.acknowledged_by=leader
omits 'no write succeeded'

scenario 3 3m 'system: kafka 3.6' 'faults: [{every: 15s, for: 6s, isolate: follower}]'
ask why s.yaml --json
is storm.remaining 0
is storm.upgrade 4.0
ask why s.yaml
says '11 times'
matches "^Fix +--set '?system='?kafka 4.0'"
omits pre_vote

scenario 2 1m 'system: keepalived' 'faults: [{at: 20s, for: 9s, isolate: leader}]'
explain s.yaml
matches 'advert_int \(1 s\)' ' 29\..* stepped down .* ended the split brain'
omits 'term|vote|nobody'
explain s.yaml --election 3
matches 'n. stayed master, too.* split brain lasted until 29' '^split brain: two masters'
why s.yaml
is 'harms[0].harm' two_writers
is story.harm two_writers
is election 3
holds "json_array_length(j, '\$.backwards') > 0"
ask run s.yaml --all
omits 'term|vote'

scenario 2 1m 'system: keepalived' 'keepalived: {track_script: true, vrrp_script.weight: -20}' \
    'faults: [{at: 20s, for: 20s, unhealthy: leader}]'
why s.yaml
blames unhealthy 1 confirmed

scenario 2 1m 'system: kubernetes' 'kubernetes: {on_loss: exit}' 'faults: [{at: 20s, for: 15s, slow: leader, by: 10000x}]'
explain s.yaml --election 2
matches 'ended its own process'
omits 'shut down'

# The holder of a lease sends renewals.
scenario 2 10m 'system: kubernetes' 'faults: [{every: 1m, for: 25s, latency: 8s}]'
explain s.yaml
matches 'renewals .* arrived too late' '^Cause +all messages .*take 8 s'
omits heartbeat
ask sweep s.yaml --seeds 1..2 --causes
matches ' delay .* renewals '
omits heartbeat

# The advice has the system's words, too.
scenario 2 2m 'system: keepalived' 'faults: [{at: 20s, for: 5s, isolate: leader}]'
ask why s.yaml
matches '^Problem .* two masters' '^No fix ' && omits leader
# A longer interval only outlasts this fault: a longer one still causes split brain.
ask why s.yaml --json
is changes_tried.outcome judged
holds "j ->> '\$.changes' NOT LIKE '%advert_int%' AND j ->> '\$.changes' NOT LIKE '%\"fix\"%'"

# Only a cluster to which waiting does not help stays down. No open outage has a length.
scenario 4 1m 'system: etcd' 'faults: [{at: 20s, crash: [n1, n2]}]'
why s.yaml
is 'harms[0].harm' stays_down
is 'harms[0].remaining' 40
explain s.yaml
omits '\(40 s'
why s.yaml --set faults.0.for=1h
is 'harms[0].harm' outage
is 'harms[0].remaining' 40
explain s.yaml --set faults.0.for=1h
omits 'stays down|\(40 s'

# A failed candidacy comes first, but the deposal matters.
scenario 3 5m 'system: etcd 3.4' 'faults: [{every: 60s, for: 4s, isolate: follower}]'
ask why s.yaml --json
is 'cures[0].settings[0].key' etcd.pre-vote
is 'cures[0].settings[0].value' true
explain s.yaml
matches 'the leader, stepped down because it learned of a higher term'
omits 'without a new leader'

# One search finds the cure. The keys of the storm say what that cure does to this run.
scenario 3 4m 'system: etcd 3.4' 'faults: [{every: 30s, for: 4s, isolate: follower}]'
ask why s.yaml --json
is storm.technique pre-vote
is storm.key etcd.pre-vote
is storm.value true
holds "j ->> '\$.storm.prevented' = j ->> '\$.storm.elections'"
ask why s.yaml
matches '^Fix +--set etcd.pre-vote=true$'
explain s.yaml
matches '^Cause ' && omits '^Fix '

# ---- The cause that an operator would name -----------------------------------------------------------
scenario 3 3m 'system: vault' 'faults: [{at: 1m, for: 1m, disk_stall: leader}]'
explain s.yaml
says 'has no writes, so it cannot show' '--set workload.interval=1s'
explain s.yaml --set workload.interval=1s
says 'no write succeeded'
omits 'cannot show'
scenario 3 1m 'algorithm: raft' 'faults: [{at: 20s, for: 20s, disk_stall: leader}]'
explain s.yaml
says '--set workload.interval=1s --set workload.guard=quorum'

scenario 3 3m 'system: redis_sentinel' 'redis_sentinel: {min-replicas-to-write: 2}' \
    'faults: [{at: 30s, for: 20s, crash: n3}]'
explain s.yaml
says 'The master refused writes because it had fewer replicas than min-replicas-to-write (2)'
omits 'stepped down|won election|election began'

scenario 3 3m 'system: consul' 'consul: {raft_multiplier: 1}' \
    'faults: [{at: 60s, for: 40s, stop: n1}, {at: 80s, for: 40s, stop: n2}, {at: 100s, for: 40s, stop: n3}]'
explain s.yaml
says 'of 2 voters' 'Autopilot had removed n1 at'

# The paused leader steps down only when it wakes up. Until then, the dead member took the majority away.
scenario 3 1m 'system: nomad' 'faults: [{at: 10s, crash: n3}, {at: 30s, for: 12s, pause: leader}]'
explain s.yaml --election 2
says 'n3 is dead'

scenario 3 2m 'system: etcd' 'workload: {interval: 100ms}' \
    'faults: [{at: 20s, transfer: n1}, {at: 1m, for: 3s, disk_stall: n1}]'
why s.yaml
blames disk 2 confirmed
explain s.yaml
says 'a combination of 2 faults' 'They are far apart'

scenario 5 20s 'algorithm: raft' 'disk: {sync: 200ms..400ms}'
explain s.yaml
says 'Cause: slow disks' 'disk.sync: 200ms..400ms'
omits 'conclave check'

ask describe verdict
says 'which variant is best' 'whether a change is worth its cost'

ask why bully-partition --election 3
matches '^Election 3 happened because .*(partition|isolated)'
omits nobody

ask timeline quickstart -o -
matches 'these [0-9.]+ ms are magnified'

# ---- Violations: the two commands of algorithms/README.md find and explain each bug ------------------
ends_with 2 why quickstart --violation 1
matches 'the run has no violation'
ends_with 2 why quickstart --violation 1 --outage 1
cc -std=c17 -shared -fPIC -I"$root" -I"$(dirname "$conclave")/generated/headers" "$root/tests/compatibility/plugin/votes.c" -o votes.so
"$conclave" run quickstart --plugin ./votes.so 2>&1 >/dev/null | grep -q 'votes.so.*no run uses it' || fail 'an unused plug-in gets no warning'
mine=(contested-elections --plugin ./votes.so --set algorithm=votes)
"$conclave" sweep "${mine[@]}" --seeds 1..20 --jobs 1 --db none.db >out 2>err || fail "correct votes break a promise"
found=0
while IFS='`' read -r _ mistake _ promise _ words _; do
    ask sweep "${mine[@]}" --set "votes.mistake=$mistake" --seeds 1..20 --jobs 1 --db "$mistake.db"
    seed=$(sed -n '/ violated: /{s/.*--seed \([0-9]*\).*/\1/p;q}' out err)
    run=("${mine[@]}" --set "votes.mistake=$mistake" --seed "$seed")
    ask why "${run[@]}"
    matches "^Problem  Violation 1 of .* $promise " "$words"
    [ "$(cat err out | sed '/^$/q' | wc -l)" -le 14 ] || fail "the explanation is too long"
    found=$((found + 1))
done < <(grep -E '^\| `[a-z_]+`.*\| `(vote_once|leader_has_quorum)` \|' "$root/algorithms/README.md")
[ "$found" = 5 ] || fail "algorithms/README.md lists $found mistakes"

why "${run[@]}"
is violation.property vote_once
holds "json_array_length(j, '\$.backwards') > 0"
ends_with 2 why "${run[@]}" --violation 999
for format in svg text perfetto; do
    ask timeline "${run[@]}" --format $format -o -
    matches vote_once
done
ask run "${run[@]}" --trace trace.txt
grep -q 'VIOLATION vote_once' trace.txt || fail "the trace does not mark the violation"

# Of two masters, the earlier one crashes.
ends_with 0 why - --election 3 <<<'{duration: 2m, system: keepalived, cluster: {nodes: 3, priorities: {n1: 130, n2: 120}},
    faults: [{at: 20s, isolate: n3}, {at: 60s, crash: n1}]}'
says 'because the master crashed (`faults.1`' 'without `faults.1`, this election does not happen'
