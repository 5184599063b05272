#!/usr/bin/env bash
# grid_marks.sh CONCLAVE: each form of table shows each failure of its runs, and its stars agree with its intervals.
source "$(dirname "$0")/../../library"
export LC_ALL=C.UTF-8
unset COLUMNS
cd "$work"

# ---- Double grants and stale writes under a lock need no split brain ----
cat >lock.yaml <<'END'
algorithm: raft
cluster: {nodes: 3}
duration: 10m
failure_timeout: 500ms
workload: {kind: lock, clients: 4, interval: 500ms, hold: 1s..9s, lock_lease: 10s, duration: 20ms, guard: none}
faults:
  - {name: pause, every: 20s, for: 5s, pause: leader}
END
ends_with 0 sweep lock.yaml --vary workload.new_leader=waits,grants --runs 4
runs_with() { sqlite3 lock.db "SELECT count(*) FROM metric WHERE name = '$1' AND value > 0"; }
matches ' double +stale +false$' '^  waits .* none +none +[0-9]+/month$' \
    "^  grants .* $(runs_with double_grants)/4 +$(runs_with stale_lock_writes)/4 +4/4\$"
ends_with 0 compare lock.db --format latex
says 'Two clients held the lock at once.' 'Stale writes were accepted.'

ends_with 0 sweep lock.yaml --vary workload.new_leader=waits,grants --vary network.latency=1ms,5ms --runs 4 --db grid.db
matches '^  Split brain: +none$' '^  Double grants: +workload.new_leader=grants in all cases$' '^  Stale writes: ' \
    '^  workload.new_leader=grants .*s!$' '! double grants and stale writes'
omits 'grants .*\*'

# ---- A cell without a leader changes neither the metric nor the stars of other cells ----
cat >crash.yaml <<'END'
algorithm: raft
cluster: {nodes: 5}
duration: 30s
failure_timeout: 1s
faults:
  - {at: 10s..12s, wait_for_leader: true, crash: leader}
END
ends_with 0 sweep crash.yaml --vary algorithm=raft,lease --vary network.latency=10ms,50ms,100ms --runs 100 --set workload.guard=fencing
matches '^Downtime per run \(100 runs each\):$' '^  lease .* no leader x$' '^  Stays down: +lease with 100ms latency$' \
    '^Best of those that pass: raft with 50ms or 100ms latency'
ends_with 0 compare crash.db --all
matches '^  lease .* x no leader$'

# ---- An interval assumes no outage that fills a run ----
calm=(crash.yaml --set 'faults=[]' --vary 'algorithm=raft,bully' --vary 'network.latency=1ms,5ms' --runs 10 --db calm.db)
ends_with 0 sweep "${calm[@]}" --metric availability
matches '^  bully, 1ms latency +[0-9.]+ %\* +all runs agree'
says 'availability including the start'
ends_with 0 compare calm.db --metric downtime.total --format csv
[ "$(awk -F, 'NR > 1 { print $9, $10 }' out | sort -u)" = '0 0' ] || fail "runs without downtime have an interval"
