#!/usr/bin/env bash
# rate_estimate.sh CONCLAVE: the estimate of false failovers sees each cause, and holds wherever the leader lands.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"

estimate() { # KEYS [OPTION…]
    echo "{duration: 1m, runs: 1, objectives: [false_failovers < 1/month], $1}" >s.yaml
    ends_with 0,1 sweep s.yaml --replace --json "${@:2}"
}
rate="j ->> '\$.variants[0].false_failovers_per_day.value'"
has() { # FALSE_FAILOVERS_A_DAY KEYS [OPTION…]
    estimate "${@:2}"
    holds "$rate BETWEEN $1 / 2.0 AND $1 * 2.0"
}
verdict() { is 'variants[0].objectives[0].verdict' "$1"; }

three='cluster: {nodes: 3}'
raft="algorithm: raft, $three"
pre_vote="$raft, raft: {pre_vote: true, check_quorum: true}"
vip='system: keepalived, cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}'

# ---- Rates that follow from arithmetic ----
has 0.0864 "$vip, network: {loss: 1%}" # three advertisements in a row: 0.01³ × 86 400
has 0.000864 "$vip, network: {loss: 1%}" --set keepalived.down_timer_adverts=4
verdict passed
has 0.0627 "system: keepalived, $three, network: {loss: 'burst(0.1%, 70%, 90%, 0%)'}" --set keepalived.down_timer_adverts=7

# The false failover comes only with the end of these stalls.
has 1 "algorithm: lease, $three, failure_timeout: 1s, hiccups: [{pause: store, every: exponential(1d), for: 6s..9s}]"
has 1 "$raft, failure_timeout: 1s, hiccups: [{isolate: follower, every: exponential(1d), for: 30s..60s}]"

# In a histogram, most draws are equal, and the long ones are rare: 1440 pauses a day × 0.0001.
has 0.144 "algorithm: lease, $three, failure_timeout: 2s,
    hiccups: [{pause: all, every: exponential(1m), for: 'empirical(20ms x9990, 300ms x9, 5s)'}]"

# Two of these partitions in a row would depose the leader, but they are at least 40 s apart.
estimate "$pre_vote, failure_timeout: 2s, faults: [{every: 40s..80s, for: 100ms..1.5s, isolate: leader}]"
holds "$rate = 0 AND j -> '\$.variants[0].false_failovers_per_day.high' = 'null'"
verdict passed

# ---- Rates that were counted in long plain runs ----
has 5.4 "$raft, failure_timeout: 1s, network: {transport: tcp, latency: 5ms..10ms, loss: 3%}"
has 5.5 "$raft, failure_timeout: 400ms, raft: {heartbeat_interval: 100ms}, network: {latency: 'lognormal(30ms, 1.2)'}"
has 18 "system: etcd, $three, workload: {interval: 500ms}, disk: {sync: 'lognormal(5ms, 1.5)'}"
has 0.4 "system: etcd, etcd: {election-timeout: 7000}, $three, network: {latency: 1ms}, workload: {interval: 1s},
    disk: {sync: 'empirical(5ms x9989, 1s x5, 4s x5, 8s)'}"
has 5 "$pre_vote, failure_timeout: 1s, faults: [{every: exponential(6h), for: 1m..2m, loss: 40%}]"
has 0.2 "$pre_vote, failure_timeout: 3s, hiccups: [{pause: all, every: exponential(2m), for: 'gamma(500ms, 0.5)'}]"
# Only a leader whose timers earlier stalls have shifted loses its quorum check.
has 0.19 "$pre_vote, failure_timeout: 2s, network: {latency: 1ms..2ms},
    hiccups: [{pause: all, together: true, every: exponential(10m), for: 'lognormal(300ms, 0.9)'}]"

# The successor is half way to its own stall, so the leader has almost twice as many as any machine.
estimate "$pre_vote, failure_timeout: 1s, hiccups: [{pause: all, every: 14m..16m, for: 5s..8s}]"
holds "$rate BETWEEN 130 AND 260"
# Neither degradation matters without the other one.
has 660 "algorithm: lease, $three, failure_timeout: 2s, faults: [{every: exponential(4h), for: 1h, latency: exponential(30ms)},
    {every: exponential(4h), for: 1h, slow: all, by: 5x}]"
# The cluster has no spare member during most of a long stall.
has 9.2 "$pre_vote, failure_timeout: 1s, network: {loss: 10%}, faults: [{every: 3m, for: 90s, isolate: follower}]"
# The leader moves once, and the rest of the degradation has no effect.
has 1.1 "$pre_vote, failure_timeout: 500ms, faults: [{every: 1d, for: 2h, loss: 50%, of: leader}]"

# ---- A recording is replayed whole, and an algorithm with memory of its own needs no copies ----
printf '%s\n' kind,start_unix,length_ms begin,1800000000,0 wake,1800001000,5000 end,1800007200,0 >stalls.csv
has 12 "$pre_vote, failure_timeout: 1s, hiccups: [{recorded: stalls.csv, of: all}]"
printf '%s\n' kind,start_unix,length_ms begin,1800000000,0 wake,1800010000,9000 end,1800086400,0 >day.csv
for timeout in 1s 1500ms 2s 3s; do # whoever leads meets the one stall of the day
    has 1 "$pre_vote, failure_timeout: $timeout, hiccups: [{recorded: day.csv, of: all}]"
done
if "$conclave" describe libraft >/dev/null 2>&1; then
    has 24 "algorithm: libraft, $three, hiccups: [{pause: leader, every: exponential(1h), for: 5s}]"
fi

# ---- The worst region that is likely to lead counts ----
far="algorithm: lease, failure_timeout: 2s, cluster: {nodes: 3, regions: {fra: [n1, store], iad: [n2], sfo: [n3]}},
    network: {transport: tcp, latency: 300us..900us, links: [{between: [fra, iad], latency: 44ms..50ms, loss: 0.5%},
        {between: [fra, sfo], latency: 72ms..78ms, loss: 0.5%}, {between: [iad, sfo], latency: 30ms..35ms, loss: 0.5%}]}"
has 28 "$far" # n1 wins at the start, and has far less than one a year
is 'variants[0].false_failovers_per_day.worst_leader' sfo
ends_with 1 run s.yaml
says 'if sfo leads'

has 24 "algorithm: lease, failure_timeout: 1s, $three, hiccups: [{pause: n2, every: exponential(1h), for: 3s}]"
is 'variants[0].false_failovers_per_day.worst_leader' n2

# A member that wins often enough counts even if it is deposed at once.
estimate "algorithm: lease, failure_timeout: 4s, cluster: {nodes: 3, regions: {a: [n1, store], b: [n2], c: [n3]}},
    network: {transport: tcp, latency: 1ms, links: [{between: [a, b], latency: 'lognormal(40ms, 0.5)', loss: 1%},
        {between: [c, [a, b]], latency: 'lognormal(120ms, 1)', loss: 3%}]}"
verdict failed
is 'variants[0].false_failovers_per_day.worst_leader' c

# A member with a poor link hardly ever wins in Raft, and the lowest one of Bully never does.
estimate "algorithm: raft, raft: {pre_vote: true, check_quorum: true}, failure_timeout: 1s, cluster: {nodes: 5},
    network: {latency: 1ms..2ms, links: [{between: [n3, all], latency: 80ms..120ms, loss: 30%}]}"
verdict passed
estimate "algorithm: bully, failure_timeout: 1s, $three, hiccups: [{pause: n1, every: exponential(1h), for: 900ms}]"
verdict passed

# ---- A failed check leaves an objective undecided ----
estimate "$pre_vote, failure_timeout: 1s, faults: [{every: 1d, for: 10m, isolate: follower}]"
verdict not_tested
estimate "$pre_vote, failure_timeout: 1s, faults: [{every: 1000d, for: 10m, isolate: follower}]"
verdict passed
estimate "$pre_vote, failure_timeout: 1s, faults: [{every: 1d, for: 1m, isolate: follower}]"
verdict passed
estimate "$pre_vote, failure_timeout: 5s, faults: [{every: 1h, for: 1m, busy: leader, delay: 'lognormal(10ms, 1)'}]"
verdict not_tested
estimate "$pre_vote, failure_timeout: 5s, faults: [{every: 1h, for: 1m, busy: leader, delay: 1ms..10ms}]"
verdict passed
# Plain runs have about 15 a month here, each as an episode ends and three followers lack heartbeats. No bias finds these.
jitter='algorithm: raft, raft: {pre_vote: true}, cluster: {nodes: 5}, network: {latency: 4ms..9ms},
    faults: [{every: 30s, for: 8s, latency: 90ms..260ms}]'
estimate "$jitter"
verdict not_tested
estimate "$jitter" --set 'objectives=[]' --set runs=20 --vary failure_timeout=150ms,600ms
is no_choice too_little_covered
estimate "$jitter, failure_timeout: 600ms"
verdict passed
estimate "$jitter" --set faults.0.latency=5ms..60ms
verdict passed
estimate "$jitter, failure_timeout: 400ms" --set faults.0.latency=20ms..240ms # no heartbeat comes late enough
verdict passed
echo "{duration: 40s, $jitter}" >jitter.yaml
ends_with 0 tune jitter.yaml --set raft.pre_vote=false --set 'objectives=[false_failovers < 1/month]' --json
holds "j -> 'set' LIKE '%election_timeout%'"
ends_with 0 tune jitter.yaml --set raft.pre_vote=false --json
is set '["raft.pre_vote=true"]' && holds "j ->> 'notes' LIKE '%not proven%'"
estimate "$pre_vote, failure_timeout: 1s, network: {latency: 'lognormal(80ms, 0.3)'}"
verdict passed

# ---- Scenarios share an estimate only if their everyday conditions are equal ----
mkdir suite
stalls="$pre_vote, failure_timeout: 1s, duration: 1m, runs: 1, objectives: [false_failovers < 1/year]"
pause() { echo "{every: exponential($1), for: 3s, pause: leader}"; }
echo "{$stalls, faults: [$(pause 1h)]}" >suite/a.yaml
echo "{$stalls, faults: [{at: 10s, crash: leader}, $(pause 1h)]}" >suite/b.yaml
echo "{$stalls, faults: [$(pause 10h)]}" >suite/c.yaml
for name in a b c; do
    ends_with 1 run "suite/$name.yaml" --json
    json 'scenarios[0].objectives[0].estimate'
done >alone
ends_with 1 run suite --json
query "SELECT value ->> '\$.objectives[0].estimate' FROM answer, json_each(j, '\$.scenarios')" | diff alone - >changed ||
    fail "a test has another rate in its suite" changed
[ "$(sort -u alone | wc -l)" = 2 ] || fail "only a crash must leave the rate as it is" alone

# ---- Rates of 0.16.0 stay as they were stored ----
cat "$root/tests/data/databases/0.16.0/rates.db" >old.db
ends_with 0,1 compare old.db --json
holds "abs(j ->> '\$[0].variants[0].false_failovers_per_day.value'
    / $(sqlite3 old.db 'SELECT per_day FROM conclave_rate ORDER BY run_id LIMIT 1') - 1) < 1e-5"
is '[0].variants[0].false_failovers_per_day.version' 0.16.0
ends_with 0,1 compare old.db
says 'Conclave 0.16.0 made these rates'
echo "the estimate sees each cause"
