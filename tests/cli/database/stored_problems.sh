#!/usr/bin/env bash
# stored_problems.sh CONCLAVE: a sweep and its database see the harms of the runs.
source "$(dirname "$0")/../../library"
cd "$work"
same() { [ "$2" = "$3" ] || fail "$1: '$2', not '$3'"; }
sweep() { rm -f runs.db; ends_with "${status:-0}" sweep "$@" --db runs.db --json --quiet; }

cat >down.yaml <<'END'
duration: 60s
system: etcd
cluster: {nodes: 3}
faults: [{at: 20s, crash: [n1, n2]}]
END
sweep down.yaml --seeds 1..4 --vary cluster.nodes=5,3
is 'harms[0].harm' stays_down
is 'harms[0].variant' cluster.nodes=3
is 'harms[0].longest' ''
is 'harms[0].remaining' 40
is choice '' && is no_choice conditions
same "its rows" "$(sqlite3 runs.db "SELECT count(*) FROM harm WHERE kind = 'stays_down' AND detail = 'no_leader'")" 4
same "runs without a row" "$(sqlite3 runs.db 'SELECT count(*) FROM run WHERE id NOT IN (SELECT run_id FROM harm)')" 0
ends_with 0 compare runs.db
says 'stays down'

# Without the rows, as in a database of 0.3.0, nothing shows that waiting does not help.
sqlite3 runs.db 'DELETE FROM harm'
ends_with 0 compare runs.db
omits 'stays down'
says 'in the remaining 40 s'

sweep down.yaml --seeds 1..4 --set 'faults=[{at: 59.9s, crash: leader}]'
is 'harms[0].harm' outage # a run that ends during a failover

cat >named.yaml <<'END'
duration: 20s
algorithm: raft
cluster: {nodes: 3}
variants:
  - {name: new, set: {network: {loss: 0%, latency: 5ms}}}
  - {name: old, set: {network.latency: 5ms, network.loss: 40%}}
  - {name: rare, set: {network.latency: 5ms, network.loss: 0%, raft.heartbeat_interval: 400ms}}
END
sweep named.yaml --seeds 1..10 --variant new --variant old
is choice "" # conditions with names
sweep named.yaml --seeds 1..10 --variant new --variant rare
is choice new # the same conditions in two spellings
sweep named.yaml --seeds 1..10
is choice "" # a grid

echo '{duration: 5s, algorithm: raft, cluster: {nodes: 3}, draw: {cluster.nodes: [3, 5]}}' >flow.yaml
sweep flow.yaml --seeds 1..10
ends_with 0 compare runs.db
omits cluster.nodes # drawn settings make no variants
printf '%s\n' 'duration: 5s' 'algorithm: raft' 'cluster: {nodes: 3}' 'expect: [elections > 9] # not sometimes: elections > 9' >comment.yaml
status=1 sweep comment.yaml --seeds 1..2
ends_with 1 compare runs.db
says 'FAIL 2/2' # a comment excuses no expectation
echo "the harms are stored"
