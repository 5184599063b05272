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

# ---- The strongest storm is the one with the most rounds ----
ends_with 0 hunt s.yaml --set network.loss=35% --for 'storms > 0' --runs 40 --strongest --limit 40
grep -o '[0-9]* rounds' out >rounds
[ "$(sort -u rounds | wc -l)" -gt 3 ] && sort -c -rn -s rounds || fail "storms are not ranked by their rounds" out
