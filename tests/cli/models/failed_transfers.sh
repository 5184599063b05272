#!/usr/bin/env bash
# failed_transfers.sh CONCLAVE: a transfer that fails neither hides later elections nor blocks writes for long.
source "$(dirname "$0")/../../library"
cd "$work"
write() { printf '%s\n' "${@:2}" >"$1"; }

# ---- A follower that deposes the leader much later causes a spurious election ----
write failed.yaml 'algorithm: raft' 'cluster: {nodes: 5}' 'duration: 60s' 'expect: [spurious_elections == 1]' \
    'faults: [{at: 4s, for: 3s, crash: n5}, {at: 5s, transfer: n5}, {at: 40s, for: 2s, isolate: n1}]'
ends_with 1 run failed.yaml && says 'PASS  spurious_elections == 1' 'transfer at 5 s had no target'

# ---- A busy leader passes over the least busy follower if that cannot take over ----
for fault in 'crash: n1' 'pause: n1' 'disk_stall: n1'; do
    for at in 10s 19990ms; do
        write busy.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 30s' 'runs: 10' 'raft: {load_aware: true}' \
            'workload: {interval: 100ms, guard: auto}' 'expect: [write_outage.max < 2s]' \
            "faults: [{at: 5s, transfer: n3}, {at: 6s, load: n2, to: 10%}, {at: $at, $fault}, {at: 20s, load: leader, to: 90%}]"
        ends_with 0 run busy.yaml
    done
done
