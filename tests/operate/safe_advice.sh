#!/usr/bin/env bash
# safe_advice.sh CONCLAVE: the advice hides no safety problem behind a timeout, and what it prints holds with other seeds.
# shellcheck source=tests/operate/helpers/verified_fixes
source "$(dirname "$0")/helpers/verified_fixes"

# passes_with PATH FILE OPTION…: 50 new seeds pass with all settings below this path of the answer.
passes_with() {
    local sets
    mapfile -t sets < <(query "SELECT '--set' || char(10) || (value ->> 'key') || '=' || (value ->> 'value')
        FROM answer, json_tree(j, '\$.$1') WHERE path LIKE '%settings' AND type = 'object'")
    [ ${#sets[@]} -gt 0 ] || fail "$1 has no settings"
    ends_with 0 run "${@:2}" "${sets[@]}" --seeds 7001..7050 --quiet
}

# A lease that outlasts these pauses would allow split brain after a longer one.
ask tune lease-pause.yaml
is ruling choose
passes_with 'cures[0]' lease-pause.yaml --set 'faults=[{every: 3m, for: 100s, pause: leader}]'

# With fencing, a longer lease may meet another goal.
ask tune lease-pause.yaml --for 'leader_changes > 0'
is found 1
holds "j -> 'set' LIKE '%guard=fencing%' AND j -> 'set' LIKE '%lease_duration%'"

# Sentinel loses no write if it never fails over, but that is no fix.
ask tune sentinel-lost.yaml
is 'cures[0].settings[0].key' redis_sentinel.min-replicas-to-write
is 'goals[0].met' 0
holds "j -> 'set' NOT LIKE '%down-after-milliseconds%'"

# `check` warns of a renew deadline that is as long as the lease.
ask why unsafe-fix.yaml
holds "json_array_length(j, '\$.changes') > 0 AND j -> 'changes' NOT LIKE '%\"set\":[\"lease.renew_deadline=10s\"]%'"

# A shorter timeout would bring back the split brain that the quorum removes.
ask review bully-partition.yaml
passes_with changes bully-partition.yaml

# Rarer heartbeats would use up the margin of the longer timeout.
ask tune raft-gc.yaml
holds "j -> '\$.cures[0].settings' NOT LIKE '%heartbeat_interval%'"
passes_with 'cures[0]' raft-gc.yaml --set 'faults=[{every: 20s..40s, for: 450ms..1350ms, pause: leader}]' --set 'expect=[elections == 0]'
