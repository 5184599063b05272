#!/usr/bin/env bash
# echo_warnings.sh CONCLAVE: `check` warns of what `echo` cannot survive, and of too many initiators.
source "$(dirname "$0")/../../library"
cd "$work"

# check_with NODES LINE…: the lines begin at line 4 of the scenario.
check_with() {
    printf '%s\n' 'algorithm: echo' 'duration: 1s' "cluster: {nodes: $1}" "${@:2}" >s.yaml
    ends_with 0 check s.yaml --json
}
warns_at() { check_with "${@:2}" && is 'diagnostics[0].severity' warning && is 'diagnostics[0].line' "$1" && is 'diagnostics[1]' ''; }
is_silent() { check_with "$@" && is diagnostics '[]'; }

# ---- Crashes and losses ----
for fault in 'crash: n1' 'stop: n1' 'isolate: n1' 'loss: 10%'; do
    warns_at 5 5 'faults:' "  - {at: 1ms, for: 9ms, $fault}"
done
warns_at 4 5 'network: {loss: 1%}'
warns_at 4 5 'chaos: {faults: 3}'
warns_at 4 5 'chaos: {faults: 3, kinds: [loss]}'
warns_at 5 5 'network: {transport: tcp}' 'faults: [{at: 1ms, crash: n1}]'
is_silent 5 'network: {loss: 1%, transport: tcp}'
is_silent 5 'network: {duplicate: 10%}'
is_silent 5 'faults: [{at: 1ms, for: 9ms, pause: n1}]'
is_silent 5 'chaos: {faults: 3, kinds: [pause, latency]}'

# The warning recommends TCP against losses.
check_with 9 'network: {topology: grid, loss: 10%, transport: tcp}' 'expect: [convergence_time < 50s]'
ends_with 0 run s.yaml --set duration=1m --runs 20 --strict

# ---- Initiators ----
warns_at 3 201
warns_at 3 201 'campaigns: manual' 'faults: [{at: 1ms, campaign: all}]'
warns_at 3 4000 'campaigns: manual' 'faults: [{at: 1ms, campaign: n1}]'
is_silent 200
is_silent 1000 'campaigns: manual' 'faults: [{at: 1ms, campaign: lowest}]'
is_silent 1000 'network: {topology: grid}'

# It has no failover, so `fuzz` does not ask for its timeout.
ends_with 0 fuzz count-echo --runs 20
