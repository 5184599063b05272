#!/usr/bin/env bash
# why_coincidence.sh CONCLAVE: `why` and stored causes do not blame what merely happened nearby.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { printf '%s\n' "$@" >s.yaml; }
ask() { ends_with 0 why s.yaml --no-advice "$@"; }
tally() { ends_with 0 sweep s.yaml --runs 1 --causes --replace --json; }
# blames KINDS: the kinds of the faults that are stored as the cause of an outage.
blames() {
    holds "(SELECT coalesce(group_concat(json_extract(j, path || '.fault')), '') FROM json_tree(j)
            WHERE path LIKE '%caused_by%' AND key = 'outages' AND value > 0) = '$1'"
}
raft=('algorithm: raft' 'raft: {pre_vote: true}' 'duration: 6s' 'cluster: {nodes: 5}')

# ---- Of two faults at one instant, the one that hits the leader is the cause --------------------------
for harmless in pause isolate; do
    scenario "${raft[@]}" "faults: [{at: 3s, for: 1s, $harmless: follower}, {at: 3s, crash: leader}]"
    tally
    blames crash
    ask --election 2
    omits 'faults.0'
done
scenario "${raft[@]}" 'faults: [{at: 3s, for: 1s, isolate: follower}, {at: 3s, for: 1s, isolate: leader}]'
ask --election 2
omits 'faults.0'

# ---- A crash is not the cause of all that a deaf candidate does later ---------------------------------
scenario 'algorithm: raft' 'duration: 12s' 'cluster: {nodes: 5}' \
    'faults: [{at: 10s, crash: leader}, {at: 10.095s, isolate: n5, direction: in}]'
tally
holds "(SELECT value FROM json_tree(j) WHERE path LIKE '%causes' AND key = 'crash') = 1"

# ---- Raft has no health check that could fail ---------------------------------------------------------
scenario 'algorithm: raft' 'duration: 6s' 'cluster: {nodes: 5}' 'network: {loss: 40%}' 'faults: [{at: 1s, unhealthy: all}]'
tally
blames ''

# ---- A clock whose drift has ended measures the timeout correctly -------------------------------------
scenario "${raft[@]}" 'faults: [{at: 1s, clock_drift: all, to: 5%}, {at: 2s, clock_drift: all, to: 0%}, {at: 3s, crash: leader}]'
ask --election 2
omits 'to drift'
ask --election 2 --set faults.1.to=-5%
says 'to drift by -5 %'

# ---- Four groups are not one link ---------------------------------------------------------------------
scenario 'algorithm: raft' 'duration: 20s' 'cluster: {nodes: 5}' \
    'faults: [{every: 2s, for: 1s, partition: [[n1], [n2], [n3], [n4, n5]]}]'
ask --json
omits 'the link from'

# ---- A node resumes only when its last pause ends -----------------------------------------------------
scenario 'algorithm: raft' 'duration: 20s' 'cluster: {nodes: 5}' 'workload: {interval: 100ms, guard: none}' 'phases: fixed' \
    'faults: [{at: 10s, for: 2s, pause: n2}, {at: 11s, for: 4s, pause: n2}]'
ask
says '`faults.0` ended.' '`faults.1` ended, and n2 resumed'

# ---- A stopped leader has no role, even if a third node prolongs the split brain ----------------------
scenario 'algorithm: vrrp' 'duration: 20s' 'cluster: {nodes: 3}' 'workload: {interval: 100ms, wind_down: 5s}' \
    'faults: [{at: 10s, stop: leader}]'
ask
says 'n3 still worked' 'n1 stopped working'

# ---- The holder's options decide when its lock or lease expires ---------------------------------------
# holder ALGORITHM OPTIONS OPTIONS_OF_THE_HOLDER
holder() {
    scenario "algorithm: $1" "$1: {$2}" 'duration: 2m' "cluster: {nodes: 3, overrides: {n1: {$1: {$3}}}}" \
        'faults: [{at: 0s, for: 5s, pause: [n2, n3]}, {at: 60s, crash: n1}]'
    ask --outage 1
    omits '[a-z]{2} \(15 s\)' '\(0 ms\)' # the defaults, after an option's name; the outage itself may last 15 s
}
holder lock '' 'ttl: 40s, lock_delay: 20s'
says 'had to expire after ttl (40 s)' 'during lock_delay (20 s)' 'freed the lock after lock_delay (20 s)'
holder lock 'watch: false, retry_interval: 1s' 'ttl: 18s'
says 'had expired after ttl (18 s)'
holder lease '' 'lease_duration: 20s'
says 'lease expired after lease_duration (20 s)' 'had expired after lease_duration (20 s)'

# ---- A key does not expire at the restart of its store ------------------------------------------------
for fault in kill pause; do
    scenario 'algorithm: lock' 'lock: {stored_as: key, steps_down: never}' 'cluster: {nodes: 2}' 'duration: 2m' \
        'workload: {interval: 1s}' "faults: [{at: 60s, for: 40s, $fault: store}, {at: 60s, isolate: leader}]"
    ask
    says 'before the store returned at 100'
done
ask --set 'faults=[{at: 60s, isolate: leader}]'
says 'expired after ttl (15 s) at'

# ---- The timer that a store sets at its start is not the candidate's ----------------------------------
scenario 'algorithm: lock' 'duration: 3m' 'cluster: {nodes: 3}' 'faults: [{at: 60s, crash: leader}, {at: 61s, for: 50s, crash: s1}]'
ask --election 2
says 's1 had set the timer'
