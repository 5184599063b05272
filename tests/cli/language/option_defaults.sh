#!/usr/bin/env bash
# option_defaults.sh CONCLAVE: the guard, the transport and `message_delay` are right without a setting.
source "$(dirname "$0")/../../library"
cd "$work"

# passes LINE…: a scenario with these lines meets its expectations, without a warning or a note.
passes() {
    printf '%s\n' "$@" >s.yaml
    ends_with 0 check s.yaml && omits 'warning:' 'note:'
    ends_with 0 run s.yaml --runs 5
}
# same_run A B: both values of --set give s.yaml the same run.
same_run() {
    rm -f runs.db
    ends_with 0,1 run s.yaml --seed 1 --set "$1" --db runs.db
    ends_with 0,1 run s.yaml --seed 1 --set "$2" --db runs.db
    [ "$(sqlite3 runs.db 'SELECT count(*), count(DISTINCT trace_hash) FROM run')" = '2|1' ] || fail "$1 differs from $2"
}

# ---- `message_delay` follows the network ----
crash=('cluster: {nodes: 5}' 'duration: 20s' 'faults: [{at: 10s..12s, crash: leader}]')
for algorithm in bully ring hirschberg_sinclair; do
    passes "algorithm: $algorithm" "${crash[@]}" 'network: {latency: 20ms..40ms}' 'expect: [leader_changes == 1, storms == 0]'
    same_run "$algorithm={}" "$algorithm={message_delay: 40ms}"
done
# A written value stays, and gets the warning. A fast network keeps 10 ms, and a fault does not raise that.
ends_with 1 run s.yaml --set algorithm=bully --set bully.message_delay=10ms
says 'is shorter than the latency'
passes 'algorithm: bully' 'cluster: {nodes: 5}' 'duration: 10s' 'network: {latency: 1ms}' 'faults: [{at: 5s..6s, for: 2s, latency: 50ms}]'
same_run 'bully={}' 'bully={message_delay: 10ms}'

# ---- A workload has the guard of its algorithm ----
isolation=('cluster: {nodes: 3}' 'duration: 25s' 'faults: [{at: 10s..12s, for: 8s, isolate: leader}]')
safe='expect: [split_brain == 0, lost_writes == 0]' unsafe='expect: [split_brain > 0]'
passes 'algorithm: raft' "${isolation[@]}" 'workload: {interval: 100ms}' "$safe"
passes 'algorithm: raft' "${isolation[@]}" 'workload: {interval: 100ms, guard: none}' "$unsafe"
passes 'algorithm: raft' "${isolation[@]}" 'workload: {interval: 100ms, acknowledged_by: resource}' "$unsafe"
passes 'algorithm: bully' "${isolation[@]}" 'workload: {interval: 100ms}' "$unsafe"
# Without a log, no write would reach a quorum.
for guard in '' ', guard: fencing'; do
    passes 'algorithm: raft' 'raft: {replication: false}' "${crash[@]}" "workload: {interval: 100ms$guard}" \
        'expect: [client_availability > 90%]'
done

# ---- Fencing leaves the acknowledgement as it is ----
fenced='workload: {interval: 100ms, guard: fencing}'
passes 'algorithm: raft' "${isolation[@]}" "$fenced" "$safe"
passes 'system: etcd' "${isolation[@]}" "$fenced" "$safe"
ends_with 1 run s.yaml --runs 5 --set workload.acknowledged_by=leader
passes 'system: patroni' 'cluster: {nodes: 3}' 'duration: 3m' 'faults: [{at: 40s..50s, for: 60s, isolate: leader}]' \
    "$fenced" 'expect: [lost_writes > 0]'

# ---- The lease and the lock use TCP; Raft and Bully use datagrams ----
for algorithm in lock lease; do
    passes "algorithm: $algorithm" 'cluster: {nodes: 3}' 'duration: 30m' 'network: {loss: 5%}' 'expect: [leader_changes == 0]'
    same_run 'network={loss: 5%}' 'network={loss: 5%, transport: tcp}'
done
ends_with 1 run s.yaml --runs 5 --set network.transport=datagram
omits 'note:'
for algorithm in raft bully; do
    passes "algorithm: $algorithm" 'cluster: {nodes: 3}' 'duration: 10s'
    same_run 'network={loss: 5%}' 'network={loss: 5%, transport: datagram}'
done
