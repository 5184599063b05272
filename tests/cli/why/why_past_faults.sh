#!/usr/bin/env bash
# why_past_faults.sh CONCLAVE: `why` names a fault that acts long after its end, and says that the effect may be indirect.
source "$(dirname "$0")/../../library"
cd "$work"
ask() { in_full 0,1 why s.yaml --no-advice "$@"; }
# scenario FAULTS LINE…: n3 is badly connected, which matters only if it leads.
scenario() {
    printf '%s\n' 'system: etcd' 'cluster: {nodes: 3}' 'duration: 10m' "faults: [$1]" "${@:2}" \
        'network: {links: [{between: [n3, [n1, n2]], latency: "lognormal(150ms, 1)"}]}' >s.yaml
}
blames_first_entry() {
    holds "(SELECT value ->> 'kind' = 'one' AND j ->> ('\$.causes[' || (value ->> '\$.causes[0]') || '].entry') = 'faults.0'
            FROM json_each(j, '\$.attributions') WHERE value ->> 'of' = 'false_failovers')"
    is 'contributors[0].settings[0].key' network.links.0.latency
    holds "j ->> '\$.contributors[0].with_faults'"
}

# ---- A transfer moves the leader to that node, whatever other faults the run has ----------------------
transfer='{at: 30s, transfer: n3}'
for other in '' ', {at: 20s, clock_jump: n1, by: 1s}' ', {at: 400s, for: 10s, crash: follower}' ', {every: 20s, for: 50ms, pause: n1}'; do
    scenario "$transfer$other"
    ask --json
    blames_first_entry
done
scenario "$transfer" 'expect: [false_failovers == 0]'
ask --json
blames_first_entry
ask --outage 1 --json
is outage.fault 1
is outage.experiment indirect

# ---- So does a crash, but the later election is not one after a crash ---------------------------------
scenario '{at: 30s, for: 10s, crash: leader}'
for seed in 1 3; do
    ask --seed $seed --json
    blames_first_entry
done
ask --seed 3
matches 'may be indirect'
ask --seed 3 --election 4 --json
holds "j ->> '\$.cause' <> 'crash'"
is fault 1
is experiment indirect
ask --seed 3 --outage 3 --json
is outage.fault 1
is outage.experiment indirect
for topic in --election=4 --outage=3; do
    ask --seed 3 $topic
    omits 'leader crashed' 'confirms the cause' '(by itself|answered it) \(`faults'
    says 'may be indirect' '(`faults.0`: n1 crashes at 30 s for 10 s)'
done

# ---- The cost of a fault includes a later outage: the sentinels wait before their next failover -------
printf '%s\n' 'system: redis_sentinel' 'redis_sentinel: {down-after-milliseconds: 1000}' 'cluster: {nodes: 3}' 'duration: 20m' \
    'faults: [{at: 40s, for: 5s, kill: [n1, n2, n3]}, {at: 100s, kill: leader}, {at: 600s, for: 9m, kill: all}]' \
    'expect: [downtime.total < 1m]' >s.yaml
ask --json
holds "(SELECT value ->> 'downtime_ns' > 300e9 AND value ->> 'near_downtime_ns' < 6e9
        FROM json_each(j, '\$.causes') WHERE value ->> 'entry' = 'faults.0')"
ask
matches 'adds 5\.[0-9]+ min of downtime and 2 elections' 'only 5 s'
