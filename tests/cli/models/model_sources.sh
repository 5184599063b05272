#!/usr/bin/env bash
# model_sources.sh CONCLAVE: corrected models follow their sources, and an option restores each old rule.
source "$(dirname "$0")/../../library"
cd "$work"
write() { printf '%s\n' "${@:2}" >"$1"; }

# ---- A Bully with a majority tolerates lost heartbeats, but resigns before its successor wins ----
write bully.yaml 'algorithm: bully' 'cluster: {nodes: 3}' 'runs: 40' 'duration: 10m' 'network: {latency: 1ms..3ms, loss: 3%}' \
    'bully: {heartbeat_interval: 1s, detection_timeout: 10s, message_delay: 50ms, require_majority: true}' \
    'expect: [elections == 0]'
ends_with 0 run bully.yaml
ends_with 1 run bully.yaml --set bully.quorum_lease=false
ends_with 0 run bully.yaml --set network.loss=0 --set 'faults=[{at: 60s..70s, for: 6s, isolate: leader}]'
for nodes in 3 5; do
    for detection in heartbeat probe; do
        ends_with 0 run bully.yaml --set cluster.nodes=$nodes --set bully.detection=$detection --set network.loss=0 --set duration=2m \
            --set 'faults=[{at: 60s..63s, isolate: leader}, {at: 59s, block: {from: leader, to: n1}}]' \
            --set 'expect=[leader_overlap_time == 0, leader_changes == 1]'
    done
    # Members that restart, or that have missed heartbeats, campaign early.
    ends_with 0 run bully.yaml --set cluster.nodes=$nodes --set network.loss=10% --set 'expect=[leader_overlap_time == 0]' \
        --set 'faults=[{every: 50s..70s, for: 5s..30s, isolate: leader}, {every: 5s..20s, for: 1s, crash: follower}]'
done
ends_with 0 run bully.yaml --set network.loss=0 --set 'faults=[{at: 60s..70s, for: 30s..40s, crash: leader}]' \
    --set 'expect=[leader_changes == 2, downtime.total < 10.5s]' # the takeover waits for no lease
ends_with 0 run bully.yaml --set network.loss=0 --set 'faults=[{at: 60s..70s, for: 1s, crash: all}]' --set 'expect=[downtime.total < 2s]'
ends_with 0 run bully.yaml --set 'faults=[{at: 60s..62s, isolate: leader}, {at: 63s, wipe: [n1, n2]}]' --set 'expect=[split_brain == 0]'

# ---- A Patroni without data releases the key, and leads again only after a copy ----
write patroni.yaml 'system: patroni' 'patroni: {synchronous_mode: true}' 'cluster: {nodes: 3}' 'runs: 10' 'duration: 4m' \
    'workload: {interval: 500ms}' 'faults: [{at: 60s..70s, wipe: leader}]' 'expect: [lost_writes == 0, leader_changes == 1, downtime.max < 5s]'
ends_with 0 run patroni.yaml
ends_with 1 run patroni.yaml --set patroni.check_data_directory=false
ends_with 1 run patroni.yaml --set workload.interval=0s --set patroni.synchronous_mode=false && says SKIP
ends_with 0 run patroni.yaml --set cluster.nodes=2 --set 'faults=[{at: 1m, wipe: leader}, {at: 2m, crash: leader}]' \
    --set 'expect=[lost_writes == 0, leader_changes == 2]'
ends_with 0 run patroni.yaml --set 'faults=[{at: 1m, wipe: [n1, n2, n3]}]' --set settle=3m --set patroni.synchronous_mode=false \
    --set 'expect=[downtime.total > 170s]'
ends_with 1 run patroni.yaml --set 'faults=[{at: 1m, wipe: [n1, n2, n3]}]' --set 'expect=[lost_writes == 0]'

# ---- Kafka repeats BeginQuorumEpoch only since 3.9 ----
write kafka.yaml 'system: kafka 3.7' 'cluster: {nodes: 3}' 'duration: 60s'
answers() {
    ends_with 0 run kafka.yaml --db kafka.db "$@"
    sqlite3 kafka.db "SELECT sent FROM traffic WHERE message = 'BeginQuorumEpochResponse' ORDER BY run_id DESC LIMIT 1"
}
[ "$(answers)" -eq 2 ] || fail "Kafka 3.7 repeats it"
[ "$(answers --set 'system=kafka 3.9')" -gt 100 ] || fail "Kafka 3.9 does not repeat it"
[ "$(answers --set kafka.repeat_begin_epoch=true)" -gt 100 ] || fail "the option does not restore the old rule"
