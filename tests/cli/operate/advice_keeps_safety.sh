#!/usr/bin/env bash
# advice_keeps_safety.sh CONCLAVE: no fix removes a protection against split brain to survive the loss of the store.
source "$(dirname "$0")/../../library"
cd "$work"

echo '{system: postgres_lock, duration: 1m, cluster: {nodes: 2},
  postgres_lock: {idle_session_timeout: 15s, steps_down: at_deadline}}' >s.yaml
ends_with 0 review s.yaml --json
is 'verdicts[0].ruling' keep
holds "j -> 'changes' NOT LIKE '%steps_down%'"

# The same holds if the store runs on a member's machine, or if the scenario itself loses it.
ends_with 0 tune s.yaml --set 'cluster.machines={a: [n1, s1], b: [n2]}' --json
holds "j -> 'cures' NOT LIKE '%steps_down%'"
ends_with 0 tune s.yaml --set 'faults=[{at: 20s..30s, crash: store}]' --json
holds "j -> 'cures' NOT LIKE '%steps_down%'"

# The option that adds the protection says what it costs, and the next review keeps it.
echo '{system: redis_lock, duration: 1m, cluster: {nodes: 2}}' >s.yaml
ends_with 0 review s.yaml --json
holds "EXISTS (SELECT 1 FROM json_each(j, '\$.changes')
    WHERE value -> 'settings' LIKE '%at_deadline%' AND value ->> 'reason' LIKE '%the loss of the store%')"
ends_with 0 review s.yaml --set redis_lock.steps_down=at_deadline --json
is 'verdicts[0].ruling' keep
holds "j -> 'changes' NOT LIKE '%steps_down%'"
