#!/usr/bin/env bash
# untested_reasons.sh CONCLAVE: the reason why a goal was not tested reaches every run made from a stored one, and every form of the output.
source "$(dirname "$0")/../../library"
cd "$work"

# ---- Runs made from a stored run keep its configuration note ----
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 10s, expect: [split_brain == 0]}' >s.yaml
ends_with 0 sweep s.yaml --runs 3 --db runs.db --quiet
sqlite3 runs.db "UPDATE conclave_summary SET configuration_note = 'Failover is paused.' WHERE run_id = 2"
for options in '' '--seed 9' '--set cluster.nodes=5' '--runs 4'; do
    read -ra words <<<"$options"
    ends_with 1 run runs.db 2 "${words[@]}" && says 'Failover is paused.'
done
for id in 1 3; do ends_with 0 run runs.db $id; done
ends_with 1 run runs.db 2 --json && is untested.configuration 'Failover is paused.'
ends_with 1 run runs.db 2 --runs 4 --db again.db
ends_with 1 compare again.db && says 'Failover is paused.'

# ---- The note is no reason for an empty chart ----
ends_with 1 plot again.db --kind downtime -o empty.svg && says 'no outages' && omits paused

# ---- A scripted sweep has no ranking, and still says what it did not test ----
echo '{algorithm: raft, cluster: {nodes: 3}, faults: [{at: 1ms, wait_for_leader: false, crash: leader}], steps: [wait: leaders == 1]}' >scripted.yaml
ends_with 1 sweep scripted.yaml --runs 2 --db scripted.db && says 'no target'
