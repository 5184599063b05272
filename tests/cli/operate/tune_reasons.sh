#!/usr/bin/env bash
# tune_reasons.sh CONCLAVE: `conclave tune` continues from a comparison, and says why it keeps the settings.
# shellcheck source=tests/cli/operate/helpers/tune_advice
source "$(dirname "$0")/helpers/tune_advice"

# shorter CONDITION: `s` is the alternative with the faster failover.
shorter() {
    finds "(SELECT $1 FROM (SELECT value AS s FROM json_each(j, '\$.candidates')
        WHERE value ->> 'crash_outage_p50' < now ->> 'crash_outage_p50'))"
}

# With shuffled priorities, a pause of n1 hits Bully's leader in a third of the runs. In one order, it hits all or none.
tune "algorithm: bully, failure_timeout: 1s, faults: [{every: 10s, for: 1200ms, pause: n1}]" \
    --set duration=40s --set cluster.priorities=shuffled
holds "(SELECT substr(value ->> 'finding', instr(value ->> 'finding', ': ') + 2) + 0 FROM json_each(j, '\$.findings')
    WHERE value ->> 'finding' GLOB 'Long outages: * of 200 runs.') BETWEEN 45 AND 90"
rules choose '*bully.takeover=false*'
finds "now ->> 'crash_outage_p50' BETWEEN 0.8 AND 1.2"
echo '{extends: a.yaml, draw: {network.loss: [0%, 1%]}}' >drawn.yaml
refuses 'draw:' tune drawn.yaml --set cluster.priorities=shuffled

# A shorter timeout has less downtime, but the pauses depose its leader.
pauses='hiccups: [{pause: all, every: 40s..50s, for: 700ms..800ms}], faults: [{at: 30s, for: 10s, crash: leader}]'
tune "algorithm: raft, raft: {pre_vote: true}, failure_timeout: 1s, $pauses" --set duration=3m
rules keep
shorter "s ->> 'rejected' = 'trial' AND s ->> 'preferred' IS NULL"
holds "(SELECT count(value ->> 'rejected') FROM json_each(j, '\$.candidates')) = 1"
# Without the pauses, nothing speaks against it, and nothing asks for it.
again --set duration=3m --set 'hiccups=[]'
shorter "s ->> 'rejected' = 'unasked'"

# A shorter lease fails --ride-out at rare moments only. The table must not claim that it tolerates the stall.
cat >a.yaml <<END
duration: 2m
algorithm: lease
cluster: {nodes: 5, regions: {east: [n1, n2], west: [n3, n4], eu: [n5]}}
network:
  transport: tcp
  latency: 250us..1ms
  loss: 1%
  links:
    - {between: [east, west], latency: 31ms..35ms}
    - {between: [east, eu], latency: 36ms..40ms}
    - {between: [west, eu], latency: 66ms..70ms}
faults: [{at: 40s..50s, for: 30s, crash: leader}]
END
again --ride-out 2100ms --prefer failover_time.p99
rules keep
shorter "s ->> 'rejected' = 'trial' AND s ->> 'rides_out' BETWEEN 1 AND 1.99 AND s ->> 'preferred' < now ->> 'preferred'"
