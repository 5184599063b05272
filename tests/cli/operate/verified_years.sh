#!/usr/bin/env bash
# verified_years.sh CONCLAVE: the fixes and the yearly figures of the advice hold in long runs.
# shellcheck source=tests/cli/operate/helpers/verified_fixes
source "$(dirname "$0")/helpers/verified_fixes"

# The yearly figures agree with a sweep of 10 runs of 2 h.
ask tune zookeeper-snapshots.yaml
holds "j -> '\$.cures[0].removes' LIKE '%leader_changes%' AND j -> '\$.cures[0].remains' LIKE '%outage%'"
a_year=$(query "SELECT j ->> '\$.candidates[0].leader_changes_per_year' FROM answer")
ask sweep zookeeper-snapshots.yaml --seeds 201..210 --db "$work/year.db"
holds "(SELECT abs(value ->> 'count' * 12 * 365 / $a_year - 1) < 0.3 FROM json_each(j, '\$.harms')
    WHERE value ->> 'harm' = 'leader_changes')"

# Beside a dead member, more members also help against the elections that the reboots of another one cause.
scenario 'duration: 10m' 'system: mongodb' 'cluster: {nodes: 3}' 'workload: {interval: 1s}' \
    'faults: [{at: 30s, crash: n3}, {every: 180s..220s, for: 40s, crash: n1}]'
ask tune "$work/a.yaml"
is 'cures[0].settings[0].value' 5

# A store on one machine gets more servers.
ask review patroni-one-etcd.yaml
holds "j -> '\$.changes[0].settings' LIKE '%store_nodes%replicated%' AND j ->> '\$.verdicts[0].verdict' = 'change'"
echo "the advice holds in new runs"
