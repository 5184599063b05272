#!/usr/bin/env bash
# first_guesses.sh CONCLAVE: a new user's guesses get the command or the key that works.
source "$(dirname "$0")/../../library"
cd "$work"

printf 'algorithm: raft\nduration: 30s\ncluster: {nodes: 5}\n' >s.yaml
refuses 'conclave run s.yaml' s.yaml
refuses '--set algorithm=' run s.yaml --algorithm bully
refuses '--set cluster.nodes=7' run s.yaml --nodes 7
refuses '--set duration=30s' run s.yaml --duration 30s
refuses 'or --vary cluster.nodes=' sweep s.yaml --vary nodes=3,5
ends_with 0 run s.yaml --metric outage && says downtime.p50 downtime.p99
ends_with 0 run s.yaml --metric outage.p99 && says downtime.p99 && omits downtime.p50
refuses '--vary algorithm=' compare s.yaml --algorithms raft,bully
refuses 'expect: [failover_time' run s.yaml --set 'expect={max_failover: 2s}'
refuses 'expect: [failover_time' run s.yaml --set 'expect=[{max_failover: 2s}]'

refuses 'write --vary algorithm=raft,bully' sweep s.yaml --algorithm raft,bully
refuses 'conclave sweep SCENARIO --vary cluster.nodes=3,5' run s.yaml --nodes=3,5
refuses '--set network.loss=1%' run s.yaml --loss 1%
refuses 'conclave plot' sweep s.yaml --plot x.svg
refuses '--jobs' sweep s.yaml --threads 2

# ---- No hint is better than an unrelated one ----
refuses 'unknown option' init --from x && omits timeline
refuses 'unknown option' compare s.yaml --require x && omits review
refuses 'unknown option' compare s.yaml --sort x && omits 'did you mean'

# ---- A range with a step becomes a list ----
lists() { refuses "--vary $1=$3;" sweep s.yaml --vary "$1=$2" --db none.db; } # KEY RANGE LIST
lists network.loss 0%..20%:5% 0%,5%,10%,15%,20%
lists network.latency 10ms..35ms:10ms 10ms,20ms,30ms
lists cluster.nodes 3..9:2 3,5,7,9
lists network.loss 0%..1%:0.5% 0%,1%
lists duration 1s..1m:10s 1s,1m

# ---- Values for pairs of regions lead to links ----
{ cat s.yaml && echo 'network: {latency: {min: 1ms, max: 2ms}}'; } >range.yaml
refuses 'describe network.latency' check range.yaml
for line in 'network: {rtt: {eu-us: 80ms}}' 'network: {latency: [[eu, us, 40ms]]}' 'latency: {eu-us: 40ms}'; do
    { cat s.yaml && echo "$line"; } >pairs.yaml
    refuses 'links: [{between: [eu, us], latency:' check pairs.yaml && omits 'belongs under' 'found a'
done

# ---- describe finds the key that a word belongs to ----
for word in edges adjacency star; do ends_with 0 describe "$word" && says network.topology; done
ends_with 0 describe loss && says network.loss
ends_with 0 describe timeout --json && is name failure_timeout
refuses raft.heartbeat_interval describe heartbeat

# ---- The strongest storm is the one with the most rounds ----
ends_with 0 hunt s.yaml --set network.loss=35% --for 'storms > 0' --runs 40 --strongest --limit 40
grep -o '[0-9]* rounds' out >rounds
[ "$(sort -u rounds | wc -l)" -gt 3 ] && sort -c -rn -s rounds || fail "storms are not ranked by their rounds" out
