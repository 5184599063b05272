#!/usr/bin/env bash
# anchor_keys.sh CONCLAVE: top-level keys that begin with `x-` or `.` only hold anchors.
source "$(dirname "$0")/../../library"
cd "$work"
base=$'duration: 30s\nalgorithm: raft\ncluster: {nodes: 3}'

# The run is that of the scenario without anchors.
printf '%s\n' "$base" 'faults: [{for: 2s, pause: leader, at: 15s}]' >plain.yaml
ends_with 0 run plain.yaml --seed 1 --json
expected=$(json elections)
is 'elections[1].number' 2
for key in x-pause .pause '".a pause"'; do
    printf '%s\n' "$key: &p {for: 2s, pause: leader}" "$base" 'faults: [{<<: *p, at: 15s}]' >anchor.yaml
    ends_with 0 run anchor.yaml --seed 1 --json
    is elections "$expected"
done

# What such a key holds is checked only where an alias uses it.
printf '%s\n' 'x-unused: {pase: leader}' "$base" >unused.yaml
ends_with 0 check unused.yaml --strict
printf '%s\n' 'x-slow: &slow {latncy: 5ms}' "$base" 'network: *slow' >misspelt.yaml
refuses 'misspelt.yaml:1:16: unknown key `latncy`' check misspelt.yaml

# Elsewhere it is a mistake, also in --set, where it could have no effect.
printf '%s\n' "$base" 'network: {x-slow: 5ms}' >inner.yaml
refuses 'unknown key `x-slow`' check inner.yaml
refuses 'unknown key `x-unused`' check unused.yaml --set x-unused.for=3s

# A file with more such keys than others is still a scenario, for a suite and for its errors.
mkdir suite
printf 'x-%s: 1\n' a b c d e >suite/story.yaml
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'steps: [wait: leaders == 1]' >>suite/story.yaml
ends_with 0 run suite --json
is outcomes.passed 1
echo 'netwrk: {}' >>suite/story.yaml
refuses 'did you mean `network`?' check suite/story.yaml

# Other files with such keys keep their secrets.
echo 'x-password: hunter2' >compose.yaml
ends_with 2 check compose.yaml
omits hunter2

# The section of a system with such a name still counts.
printf '%s\n' 'system: x-store' 'algorithm: raft' 'settings: {beat: {unit: ms, default: 50}}' \
    'options: {heartbeat_interval: "{beat}"}' >x-store.yaml
printf '%s\n' 'duration: 5s' 'cluster: {nodes: 3}' 'system: ./x-store.yaml' 'x-store: {beat: 37}' >own.yaml
ends_with 0 check own.yaml
says 'beat 37 ms'

# The files of systems and of servers can have such keys, too.
printf '%s\n' 'x-beat: &beat {unit: ms, default: 50}' 'system: x-store' 'algorithm: raft' 'settings: {beat: *beat}' \
    'options: {heartbeat_interval: "{beat}"}' >x-store.yaml
ends_with 0 check own.yaml
printf '%s\n' 'x-line: &line I lead' 'name: quitter' 'command: [sleep, "1"]' 'invariants: []' 'needs: nobody' 'logs: [leads: *line]' >quitter.yaml
ends_with 0 describe quitter --program quitter.yaml
