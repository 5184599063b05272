#!/usr/bin/env bash
# false_alarms.sh CONCLAVE: warnings, alerts and pictures name real dangers, and only those.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { printf '%s\n' 'duration: 30s' 'cluster: {nodes: 3}' "$@" >cluster.yaml; }
call() { in_full 0 "$@"; }

# A disk stall gets a warning only if no write waits for it.
stall='faults: [{at: 10s, for: 5s, disk_stall: leader}]'
scenario 'system: etcd' "$stall"
call check cluster.yaml --strict; matches '4:10: warning: .*nothing writes.*add clients'
call check cluster.yaml --set workload.interval=100ms; omits warning
scenario 'algorithm: vrrp' "$stall"
call check cluster.yaml; matches 'nothing writes.*try .pause'
scenario 'system: kafka' "$stall" # its idle leader writes, too
call check cluster.yaml; omits warning
scenario 'algorithm: raft' 'faults: [{at: 10s, disk_stall: all}, {at: 11s, crash: leader}]' # votes
call check cluster.yaml; omits warning

# Each algorithm gets a warning if the network is slower than its timeouts.
mapfile -t algorithms < <(algorithms_with_failover)
[ "${#algorithms[@]}" -ge 19 ] || fail "algorithms are missing"
for algorithm in "${algorithms[@]}"; do
    latency=8s
    [ "$algorithm" != manual_failover ] || latency=1h
    scenario "algorithm: $algorithm"
    slow=(--set "network.latency=$latency")
    case $algorithm in bully | ring | hirschberg_sinclair) slow+=(--set "$algorithm.message_delay=10ms") ;; esac
    call check cluster.yaml "${slow[@]}"; matches 'warning: .* is shorter than'
    call check cluster.yaml; omits 'is shorter than'
done

# A cut-off leader of Raft cannot write. One of Bully can.
cut='faults: [{at: 10s, for: 5s, isolate: leader}]'
scenario 'algorithm: raft' "$cut"
call run cluster.yaml --db raft.db; says 'none; a stale leader'; omits '^WARN +split_brain'
call plot raft.db --kind leadership --format svg -o -; matches 'stale leader: cannot commit'; omits 'split brain'
call report raft.db -o -; matches 'can commit</td><td><strong>OK'; matches '<strong>NOTE'; matches '>lost time<'
scenario 'algorithm: bully' "$cut"
call run cluster.yaml --db bully.db; matches '^WARN +split_brain +two leaders could commit'; omits 'a stale leader'
call plot bully.db --kind leadership --format svg -o -; matches 'split brain: two leaders'; omits 'cannot commit'
call report bully.db -o -; matches 'can commit</td><td><strong>ALERT'; omits '<strong>NOTE'; matches 'two leaders could commit.* [0-9.]+ s'
