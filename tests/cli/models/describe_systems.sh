#!/usr/bin/env bash
# describe_systems.sh CONCLAVE: `describe` shows what `system:` uses, and where its model is known to be wrong.
source "$(dirname "$0")/../../library"

# Also a system that has the name of its algorithm.
for system in $(system_names); do
    ends_with 0 describe "$system"
    says "(system: $system)" 'Leaves out:'
    omits '\(algorithm: '
done
ends_with 0 describe patroni
says 'Cost of a leader change: 30 s' 'describe patroni --all'
ends_with 0 describe kafka
says 'The p50 is uncertain'
ends_with 0 describe zookeeper
says 'election_connect_timeout: 5s'

# It knows the names that --set accepts.
ends_with 0 describe nomad.failure_wait
says 'back-off' 'default: 10ms'
ends_with 0 describe zookeeper.election_connect_timeout --json
is default 5s
ends_with 0 describe kafka.controller.quorum.fetch.timeout.ms
says 'default: 2000 ms'
refuses 'did you mean `nomad.failure_wait`?' describe nomad.failure_wai
for pair in transprot:transport network.transprot:network.transport heartbeat_intervall:heartbeat_interval transfre:transfer; do
    refuses "did you mean \`${pair#*:}\`?" describe "${pair%:*}"
done

ends_with 0 describe fast_leader_election.election_connect_timeout
says 'default: 0s' 'with `system: zookeeper`: 5s'
