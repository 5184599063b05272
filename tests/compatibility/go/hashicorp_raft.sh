#!/usr/bin/env bash
# hashicorp_raft.sh CONCLAVE FOLDER: short tests of the programs hashicorp_raft and snapshots in FOLDER.
raft=(--program "$(realpath "$2/hashicorp_raft")")
snapshots=$(realpath "$2/snapshots")
source "$(dirname "$0")/../../cli/program/library"

# ---- hashicorp/raft replaces its leader, and the old leader comes back ----
for fault in crash pause cut; do
    ends_with 0 run real/faults-hashicorp --variant $fault "${raft[@]}" \
        --set 'expect=[safety_violations == 0, elections >= 1, downtime.max > 1s, downtime.max < 5s]'
done

# ---- A server that is far behind gets a snapshot, and keeps it over a crash; a leader hands over ----
cat >behind.yaml <<'END'
duration: 12s
cluster: {nodes: 3}
algorithm: snapshots
network: {latency: 1ms, transport: tcp}
disk: {sync: 1ms}
faults: [{at: 100ms, for: 5s, crash: n3}, {at: 9s, for: 100ms, crash: n3}, {at: 10s, stop: leader}, {at: 11s, stop: n3}]
END
ends_with 0 run behind.yaml --program "$snapshots" --trace -
says InstallSnapshotResponse TimeoutNowResponse 'n3 prints count 10' 'restored from snapshot'

# ---- It has two leaders, but only with its fast path for heartbeats ----
race=(real/hashicorp-two-leaders "${raft[@]}" --seed 1)
ends_with 1 run "${race[@]}" && says 'two leaders in one term'
ends_with 0 run "${race[@]}" --set real_hashicorp_raft.fast_path=false
ends_with 0 why "${race[@]}" --violation 1 && says election_safety 'n2 became leader of term 3'

echo "hashicorp/raft works"
