#!/usr/bin/env bash
# why_lock.sh CONCLAVE: `why` names the true reason for a lost lock, and corrects the client's bug first.
source "$(dirname "$0")/../../library"
cd "$work"
# scenario OPTIONS FAULTS
scenario() {
    printf '%s\n' 'algorithm: lock' "lock: {$1}" 'cluster: {nodes: 3}' 'network: {transport: tcp}' 'duration: 3m' \
        'workload: {interval: 1s}' "faults: [$2]" >s.yaml
}
advise() { ends_with 0,1 why s.yaml --json "$@"; }
ask() { advise --no-advice "$@"; }
bugs_are() { holds "(SELECT coalesce(group_concat(value ->> 'kind'), '') FROM json_each(j, '\$.client_bugs')) = '$1'"; }
waits_for() { holds "EXISTS (SELECT 1 FROM json_each(j, '\$.outage_parts') WHERE value ->> 'setting' = '$1')"; }
polled='stored_as: key, watch: false, retry_interval: 1s'

# A deadline alone would hide an unchecked renewal.
scenario "$polled, ttl: 6s, steps_down: when_refused, renewal_checks_owner: false" '{at: 60s..70s, for: 10s, pause: leader}'
advise
is 'client_bugs[0].kind' unchecked_renewal
is 'changes[0].set[0]' lock.renewal_checks_owner=true
says 'renewed the lock of'

# The same option is no cause if the holder crashes.
ask --set 'faults=[{at: 60s, crash: leader}]'
bugs_are ''
waits_for ttl

# An unchecked release deletes the successor's lock, which has not expired.
scenario "$polled, steps_down: when_refused, release_checks_owner: false" '{at: 60s..70s, for: 20s, isolate: leader}'
advise
bugs_are unchecked_release,no_deadline
is 'changes[0].set[0]' lock.release_checks_owner=true
ends_with 0 why s.yaml --election 3
says 'deleted the lock of'
omits expired 'in time'

# The kind of store is a fact. Its restart is not that of a candidate.
scenario 'stored_as: connection, ttl: 0s, steps_down: never' '{at: 60s..70s, for: 2s, kill: store}'
advise
bugs_are ignored_loss
is 'changes[0].set' '["lock.steps_down=when_refused","lock.lock_delay=6s"]'
says 'store lost the lock'
ask --election 2
is cause crash

# To give up at the first error is right if the lock has ended with it.
ask --set lock.steps_down=at_first_error --set 'faults=[{at: 60s, kill: store}]'
bugs_are ''
ends_with 0 why s.yaml --election 2 --set 'faults=[{at: 60s, kill: leader}]'
says 'connection closed'

# A session outlasts the error.
scenario 'steps_down: at_first_error, store: replicated, lock_delay: 5s' '{at: 60s..70s, for: 5s, kill: store_leader}'
ask
bugs_are first_error
waits_for store_election_timeout
waits_for ttl
waits_for lock_delay
omits 'in time'
in_full 0 run s.yaml
omits 'lease expired'
ask --set 'faults=[{at: 60s, kill: store}]'
omits 'in time'

# A key expires early if the store's clock jumps.
scenario 'stored_as: key' '{at: 60s, clock_jump: store, by: 1m}'
ends_with 0 why s.yaml --election 2
says 'had jumped' refused

# It expires late if the clock jumps back. An earlier jump has no effect.
ends_with 0 why s.yaml --election 2 --set 'faults=[{at: 60s, crash: leader}, {at: 61s, clock_jump: store, by: -1m}]'
says 'had jumped'
ends_with 0 why s.yaml --election 2 --set 'faults=[{at: 60s, crash: leader}, {at: 40s, clock_jump: store, by: -5s}]'
omits 'had jumped'

# After a long pause, the store first grants a request that nobody waits for.
ends_with 0 why s.yaml --election 2 --set 'faults=[{at: 60s, for: 40s, pause: store}]'
says abandoned
ends_with 0 why s.yaml --election 2 --set 'faults=[{at: 60s, for: 40s, pause: store}]' --set lock.steps_down=when_refused
omits abandoned 'found the lock free'

# The holder's options decide whether its lock expires, and not those of the waiters.
scenario '' '{at: 0s, for: 5s, pause: [n2, n3]}, {at: 60s, crash: n1}'
ask --set cluster.overrides.n1.lock.ttl=0s
says 'never expires'
scenario 'ttl: 0s' '{at: 0s, for: 5s, pause: [n2, n3]}, {at: 60s, crash: n1}, {at: 100s, for: 1s, kill: store}'
ask --set duration=5m --set 'cluster.overrides.n1.lock={ttl: 90s, retry_interval: 1s}'
says 'until it expires'

# Of two abandoned requests, one gets the lock. A TTL frees it.
scenario "$polled, ttl: 0s" '{at: 60s, stop: leader}, {at: 60s, for: 20s, busy: store, only: Acquire}'
advise
bugs_are leaked_lock
is 'client_bugs[0].count' 1
is 'changes[0].set' '["lock.ttl=15s"]'
says 'never expires'

# Tokens that restart make fencing the cause of an outage.
scenario 'stored_as: volatile_key' '{at: 10s, stop: leader}, {at: 20s, for: 1s, kill: store}'
ask --set workload.guard=fencing
says 'fencing rejected'

# So only a durable key gets fencing as its fix.
scenario 'stored_as: key' '{at: 60s, stop: leader}'
advise --set workload.wind_down=5s
says workload.guard=fencing
advise --set workload.wind_down=5s --set lock.stored_as=volatile_key
omits '[Ff]encing'

# ---- A lease that its busy holder has released does not expire ----
printf '%s\n' 'algorithm: lease' 'lease: {load_aware: true}' 'cluster: {nodes: 3}' 'duration: 90s' \
    'faults: [{at: 30s, load: leader, to: 95%}]' >"$work/released.yaml"
ends_with 0 why "$work/released.yaml" --no-advice --outage 1 --json
holds "j ->> '\$.outage_parts[0].setting' = 'retry_period'"
