#!/usr/bin/env bash
# stalled_writes.sh CONCLAVE: `why` names the wait that stalls writes under a usable leader, and a scenario with steps
# is marked if its cluster stays down.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { printf '%s\n' "system: $1" 'cluster: {nodes: 3}' 'duration: 100s' 'workload: {interval: 100ms}' "${@:2}"; }

# The leader backs off from the follower that has returned, and the other one fails.
for fault in crash stop; do
    scenario nomad "faults: [{at: 20s, for: 25s, stop: n3}, {at: 46s, $fault: n1}]" >backoff.yaml
    ends_with 0 why backoff.yaml --outage 1
    says 'although enough others were up' 'n2 backed off from a follower' 'failure_wait (10 ms)'
    omits 'usable leader, but'
done

# A leader that sends each write at once does not back off, although its timer repairs the losses.
scenario nomad 'network: {transport: datagram}' 'nomad: {raft_multiplier: 10}' 'faults: [{at: 40s, for: 3s, loss: 90%}]' >loss.yaml
ends_with 0 why loss.yaml --outage 1
says 'usable leader, but no write succeeded'
omits 'backed off'

# Nor does a leader whose disk stalls, although it sends only heartbeats meanwhile.
for length in 3s 17s; do
    scenario consul "faults: [{at: 60s, for: $length, disk_stall: leader}]" >disk.yaml
    ends_with 0 why disk.yaml --outage 1
    says 'usable leader, but no write succeeded (`faults.0`)'
    omits 'backed off'
done

# A secondary replicates from another one, which freezes.
scenario mongodb 'faults: [{at: 15s, transfer: n1}, {at: 20s, for: 25s, partition: {bridge: n3}}, {at: 72s, pause: n3}]' >chain.yaml
ends_with 0 why chain.yaml --outage 4
says 'n2 waited for its sync source' 'chainingAllowed'
ends_with 0 why chain.yaml --no-advice
says 'waited for its sync source'

# The sync source is the dead primary, so chaining has no part.
scenario mongodb 'faults: [{at: 60s, crash: leader}]' >dead.yaml
ends_with 0 why dead.yaml --no-advice
says 'waited for its sync source'
omits chainingAllowed

steps() {
    scenario nomad 'steps:' '- wait: leaders == 1 and all.leader == leader' '- wait: 5s' "- {$1: follower, as: rebooted}" \
        "- wait: $2" '- end: rebooted' '- wait: 2s' '- {crash: follower, as: dead}' "${@:3}"
}
steps stop 25s >reboot.yaml
ends_with 0 why reboot.yaml --no-advice
says 'also needed a second fault' 'step 3: n3 shuts down'

# Autopilot has removed the first follower, so the quorum is lost for good.
steps crash 45s >down.yaml
ends_with 0 run down.yaml
says 'stays down'
ends_with 0 run down.yaml --runs 2
says 'stays down' 'NO EXPECTATIONS'
steps crash 45s '- wait: leaders == 0' >meant.yaml
ends_with 0 run meant.yaml --runs 2
says 'Result: PASSED'
# Waiting helps if the last fault ends.
steps crash 45s | sed 's/as: dead/for: 2m/' >returns.yaml
ends_with 0 run returns.yaml --json && recovers
