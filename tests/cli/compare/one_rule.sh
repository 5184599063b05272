#!/usr/bin/env bash
# one_rule.sh CONCLAVE: one rule chooses, whether the variants come from --vary, names or files, and whether or not a timeout varies.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"
sweep() { ends_with "${status:-0}" sweep "$1.yaml" --db "$1.db" --replace --json --runs "${@:2}"; } # NAME RUNS ARGUMENT…
estimates() { sqlite3 "$1.db" 'SELECT count(*) FROM conclave_rate'; }

cat >stalls.yaml <<'YAML'
algorithm: raft
raft: {pre_vote: true, check_quorum: true}
failure_timeout: 1s
duration: 1m
cluster: {nodes: 3}
hiccups: [{pause: all, every: "exponential(1h)", for: 100ms..1.5s}]
faults: [{at: 30s..35s, for: 20s, crash: leader}]
YAML

# ---- A rate under the limit outweighs less downtime, although no timeout varies ----
returning=(--set 'hiccups=[{isolate: follower, every: exponential(4h), for: 3s}]' --set network.latency=60ms)
sweep stalls 40 "${returning[@]}" --vary raft.pre_vote=false,true
is choice raft.pre_vote=true
sweep stalls 40 "${returning[@]}" --vary raft.pre_vote=false,true --vary cluster.nodes=3,5
holds "(SELECT count(*) FROM json_each(j, '\$.variants') WHERE value ->> 'star' AND value ->> 'variant' LIKE '%pre_vote=true%') = 2"

# Only a variant that can win gets an estimate.
sweep stalls 20 --set failure_timeout=2s --set 'faults=[{at: 30s, for: 20s, isolate: leader}]' --vary algorithm=raft,bully
is choice algorithm=raft
[ "$(estimates stalls)" = 1 ] || fail "an unsafe variant has an estimate"

# ---- Names and files are timeouts of one variant, so the shortest one that passes wins ----
outlasted='faults: [{at: 30s, for: 3s, isolate: leader}]' # the longest timeout has the least downtime
echo "{extends: stalls.yaml, $outlasted, variants: [{name: slow, set: {failure_timeout: 8s}},
    {name: fast, set: {failure_timeout: 1s}}, {name: usual, set: {failure_timeout: 2s}}]}" >named.yaml
sweep named 10 --set 'faults=[{at: 30s, for: 12s, isolate: follower}]' --set raft.pre_vote=false
is choice usual
# A repeated timeout, another heartbeat and a written default change nothing.
outlasting=(--set 'faults=[{at: 30s, for: 7s, isolate: follower}]' --set raft.pre_vote=false)
for extra in '{name: same}' '{name: beats, set: {raft.heartbeat_interval: 50ms}}' '{name: long, set: {failure_timeout: 9s, raft.stop_transfers: false}}'; do
    sed "s/}}\]}\$/}}, $extra]}/" named.yaml >more.yaml
    sweep more 10 "${outlasting[@]}"
    is choice usual
done
status=1 sweep named 10 --set 'objectives=[false_failovers < 1/month]' --set 'faults=[]'
is choice usual
sweep named 10 --set 'faults=[]' --set 'hiccups=[]'
is no_choice undisturbed
for timeout in 1s 2s 4s; do
    echo "{scenario: $timeout, extends: stalls.yaml, failure_timeout: $timeout}" >"$timeout.yaml"
    ends_with 0 run "$timeout.yaml" --runs 5 --db files.db
done
ends_with 0 compare files.db --json
holds "j ->> '\$[0].choice' LIKE '%2s%'"

# The times of a system that must fit together are one timeout.
cat >leases.yaml <<'YAML'
system: kubernetes
cluster: {nodes: 2}
duration: 3m
workload: {interval: 5s, guard: fencing}
hiccups: [{pause: all, every: "exponential(1d)", for: 10s..20s}]
variants:
  - {name: short}
  - {name: long, set: {kubernetes.leader-elect-lease-duration: 60s, kubernetes.leader-elect-renew-deadline: 40s}}
  - {name: longer, set: {kubernetes.leader-elect-lease-duration: 137s, kubernetes.leader-elect-renew-deadline: 107s}}
YAML
sweep leases 3
is choice long

# ---- The shortest timeout wins if it has withstood stalls ----
sweep stalls 5 --vary failure_timeout=2s,4s
is choice failure_timeout=2s
sweep stalls 5 --vary failure_timeout=2s,4s --set 'hiccups=[]'
is no_choice undisturbed

# ---- Between ranges with the same lower end, the downtime decides ----
echo '{algorithm: raft, cluster: {nodes: 5}, duration: 8s, network: {latency: 5ms..10ms}, faults: [{at: 3s..4s, crash: leader}]}' >ranges.yaml
sweep ranges 200 --vary raft.election_timeout=150ms..155ms,150ms..170ms,150ms..300ms
is choice raft.election_timeout=150ms..300ms

# ---- keepalived gets a timeout, unless its split brain has another cause than stalls and loss ----
cat >vip.yaml <<'YAML'
system: keepalived
cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}
duration: 5m
hiccups: [{pause: all, every: "exponential(2m)", for: 1s..3.9s}]
YAML
adverts=(--vary 'keepalived.advert_int=1,3,10')
sweep vip 10 "${adverts[@]}"
is choice keepalived.advert_int=3
sweep vip 10 "${adverts[@]}" --set 'faults=[{at: 1m, for: 1m, crash: leader}]'
is choice keepalived.advert_int=3
for partition in 'faults=[{at: 1m, for: 20s, partition: [[n1], [n2]]}]' 'faults=[{every: 2m, for: 25s, isolate: n1}]'; do
    sweep vip 10 "${adverts[@]}" --set "$partition"
    is no_choice unsafe && omits fencing
done
ends_with 0 compare vip.db
matches '^ *10 .*!'
eval "ends_with 0 $(sed -n 's/^Ask why: conclave //p' out)"
says 'split brain'

sweep vip 3 "${adverts[@]}" --set network.loss=100%
is no_choice unsafe

# A lost advertisement at the start is such a split brain.
sweep vip 30 --set 'hiccups=[]' --set network.loss=20% --vary keepalived.down_timer_adverts=3,8,12
is choice keepalived.down_timer_adverts=12
[ "$(sqlite3 vip.db "SELECT count(*) > 0 FROM metric JOIN run ON run.id = run_id WHERE name = 'split_brain' AND value > 0 AND variant LIKE '%=12'")" = 1 ] ||
    fail "the choice has no split brain to set aside"

# Fencing removes that of a lease, so it still counts. The hint works as printed.
lease=(--set algorithm=lease --set workload.interval=1s --set 'hiccups.0.every=exponential(20s)' --vary 'failure_timeout=1s,4s')
ends_with 0 sweep stalls.yaml --runs 10 --db lease.db --json "${lease[@]}"
is no_choice unsafe
read -ra hint < <(json verdict | grep -o -e '--set workload.guard[^ ]* --[a-z]*')
ends_with 0 sweep stalls.yaml --runs 10 --db lease.db --json "${lease[@]}" "${hint[@]}"
is choice failure_timeout=4s

# ---- The example shows a stall that the choice survives ----
sweep stalls 3 --set 'hiccups=[{pause: all, every: exponential(6h), for: "lognormal(1500ms, 0.5)"}]' --vary failure_timeout=3s,5s
is choice failure_timeout=5s
eval "example=($(json 'variants[0].false_failovers_per_day.repeat'))"
# shellcheck disable=SC2154
ends_with 0 run stalls.yaml --set failure_timeout=5s --set 'hiccups=[]' --set duration=2m --set "${example[5]}" --set 'expect=[elections == 0]' --runs 50
