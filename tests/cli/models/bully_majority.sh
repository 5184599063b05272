#!/usr/bin/env bash
# bully_majority.sh CONCLAVE: with its quorum lease, Bully has one leader and recovers. Without it, an overlap ends soon.
source "$(dirname "$0")/../../library"
cd "$work"
write() { printf '%s\n' "${@:2}" >"$1"; }

# ---- The lease holds with a cut link, late answers and restarts; a crash loop or a deaf leader blocks no election ----
write long.yaml 'algorithm: bully' 'bully: {require_majority: true}' 'failure_timeout: 5s' 'cluster: {nodes: 3}' 'runs: 40' \
    'duration: 3m' 'network: {latency: 1ms..5ms}' 'expect: [split_brain == 0, storms == 0, downtime.total < 20s]'
survives() { ends_with 0 run long.yaml --set "faults=[$1]"; }
survives '{at: 30s..35s, for: 2m, block: {between: [n2, n3]}}'
survives '{at: 30s, for: 60s, busy: leader, delay: 1500ms}, {at: 50s..55s, for: 30s, isolate: leader}'
survives '{at: 30s..31s, isolate: leader}, {at: 31s, for: 100ms, crash: [n1, n2]}'
survives '{at: 30s..35s, crash: leader}, {at: 30s, every: 4s, for: 100ms, crash: n1}'
survives '{at: 30s..35s, block: {from: [n1, n2], to: n3}}'
ends_with 0 run "$root/tests/properties/mutants/quorum-lease.yaml" --runs 300 --set 'expect=[safety_violations == 0, leader_overlap_time == 0]'

# ---- A fault that names a message also hits the lease's version of it ----
for message in Heartbeat Acknowledge; do
    ends_with 0 run long.yaml --set "faults=[{at: 30s, for: 20s, loss: 100%, only: $message}]" --set 'expect=[elections > 0]'
done

# ---- Short timeouts and phi accrual get the lease only with `always`, which `why` recommends ----
write short.yaml 'algorithm: bully' 'bully: {require_majority: true}' 'cluster: {nodes: 3}' 'duration: 10s' \
    'network: {latency: 1ms}' 'faults: [{at: 2s..3s, for: 3s, isolate: leader}]' 'expect: [split_brain == 0]'
for timeouts in fixed phi_accrual; do
    ends_with 1 run short.yaml --runs 20 --set bully.timeouts=$timeouts
    ends_with 0 run short.yaml --runs 20 --set bully.timeouts=$timeouts --set bully.quorum_lease=always
    omits 'warning:'
done
ends_with 0 why short.yaml --json
is 'changes[0].set' '["bully.quorum_lease=always"]'
for idle in bully.rules=paper bully.require_majority=false; do
    ends_with 0 check short.yaml --set bully.quorum_lease=always --set $idle
    matches 'warning: .quorum_lease. has no effect'
done

# ---- `true` and `false` are booleans, in each spelling and in the schema ----
outage=(--runs 1 --set 'faults=[{at: 30s, for: 2500ms, isolate: leader}]' --set 'expect=[elections == 0]')
for word in true True TRUE '"true"'; do ends_with 0 run long.yaml "${outage[@]}" --set "bully.quorum_lease=$word"; done
for word in false False FALSE '"false"'; do ends_with 1 run long.yaml "${outage[@]}" --set "bully.quorum_lease=$word"; done
ends_with 0 describe schema
is properties.bully.properties.quorum_lease.enum '[true,"always",false]'

# ---- one_leader has its own assumptions, and needs the lease on each member ----
ends_with 0 describe bully --json
is one_leader_assumes '["bounded drift","durable storage"]'
ends_with 0 run short.yaml --set bully.quorum_lease=always --set 'cluster.overrides={n3: {bully.quorum_lease: false}}' \
    --set 'expect=[leader_overlap_time > 0s, safety_violations == 0]'

# ---- Without a lease, neither the probes of a rival nor an interrupted Check keep a coordinator in office ----
ends_with 0 run short.yaml --set bully.detection=probe --set 'faults=[{at: 2s, block: {from: n3, to: [n1, n2]}}]' \
    --set 'expect=[effective_split_brain_time < 300ms]'
write paper.yaml 'algorithm: bully' 'bully: {require_majority: true, rules: paper}' 'cluster: {nodes: 5}' 'duration: 13s' \
    'network: {latency: 3ms}' 'expect: [leader_overlap_time < 300ms]' 'faults:' \
    '  - {at: 1s, for: 3s, partition: [[n1, n4, n5], [n2, n3]]}' '  - {at: 2s, for: 9s, block: {from: n5, to: n3}}' \
    '  - {at: 9s, for: 4s, block: {from: [n1, n4], to: [n3, n5]}}'
ends_with 0 run paper.yaml

# ---- With `failure_timeout`, the handshakes of TCP cause no second coordinator at the start ----
write tcp.yaml 'algorithm: bully' 'failure_timeout: 5s' 'cluster: {nodes: 3}' 'network: {transport: tcp}' 'duration: 10s' \
    'workload: {interval: 1s, wind_down: 5s}' 'expect: [split_brain == 0]'
ends_with 0 run tcp.yaml --runs 100
