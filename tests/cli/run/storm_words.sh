#!/usr/bin/env bash
# storm_words.sh CONCLAVE: a storm is called a storm, and a cut in one direction says so.
source "$(dirname "$0")/../../library"
cd "$work"

# says PATTERN ARGUMENT…: the command's output has the pattern.
says() {
    in_full 0,1,2 "${@:2}"
    cat err >>out
    grep -qE -- "$1" out || fail "conclave ${*:2} does not say '$1': $(cat out)"
}
lacks() { ! grep -qE -- "$1" out || fail "the output says '$1': $(cat out)"; }

cat >deaf.yaml <<'YAML'
duration: 20s
seed: 6
cluster: {nodes: 3}
algorithm: raft
raft: {election_timeout: 300ms..600ms, heartbeat_interval: 100ms}
network: {latency: 5ms}
faults: [{at: 1s, isolate: n3, direction: in}]
YAML
says '^WARN  storms' run deaf.yaml
lacks 'stays down|remaining|higher_term'
says 'n3 is isolated \(incoming messages are dropped' run deaf.yaml
says '"restless_runs": ?1' run deaf.yaml --json
says 'happened because n3 could send but not receive' why deaf.yaml --no-advice
lacks 'stays down'
says 'n3 is isolated \(outgoing messages are dropped' run deaf.yaml --set faults.0.direction=out
"$conclave" timeline deaf.yaml -o deaf.svg >out
grep -qF '>isolate n3 (cannot receive)</text>' deaf.svg || fail 'the label in the timeline lacks the direction'
says 'from n1 to n2 n3 are dropped \(one way\)' run deaf.yaml --set 'faults=[{at: 1s, block: {from: n1, to: [n2, n3]}}]'
says 'from n1 n2 to n1 n2 are dropped for' run deaf.yaml --set 'faults=[{at: 1s, block: {from: [n1, n2], to: [n1, n2]}}]'

# The first leader change has another cause than the storm.
says '^ +Election [0-9]+ happened because n3 could send but not receive \(`faults.1`' why deaf.yaml --no-advice \
    --set 'faults=[{at: 1s, for: 2s, crash: leader}, {at: 5s, for: 10s, isolate: n3, direction: in}]'

# All links are equally slow, so no node is to blame.
printf 'duration: 60s\ncluster: {nodes: 3}\nsystem: consul\nconsul: {raft_multiplier: 1}\nnetwork: {latency: 400ms}\n' >far.yaml
says '13  delay +heartbeats arrived too late' why far.yaml --no-advice
lacks 'stays down'

cat >lossy.yaml <<'YAML'
duration: 60s
settle: 30s
seed: 3
cluster: {nodes: 5}
algorithm: lease
network: {transport: datagram, latency: 1ms..5ms, loss: 20%}
faults: [{at: 20s..25s, crash: leader, wait_for_leader: false}]
YAML
says 'the run ended during an outage' run lossy.yaml
lacks 'stays down|keep returning|keeps changing'
says 'In a longer run without new faults, this outage ends after [0-9.]+ s, but the cluster fails again' why lossy.yaml --no-advice

says 'the cluster stays down' run deaf.yaml --set 'faults=[{at: 1s, crash: [n1, n2]}]'
