#!/usr/bin/env bash
# lock_clients.sh CONCLAVE: the systems of `lock` behave like their real clients when a machine, the
# network or a server of the store fails.
source "$(dirname "$0")/../../library"
cd "$work"
gives() { # system, settings, faults, expectations, then more arguments
    echo "{system: $1, $1: {$2}, cluster: {nodes: 3}, duration: 4m, faults: [$3], expect: [$4]}" >s.yaml
    ends_with 0 sweep s.yaml --runs 20 --db "$((++sweeps)).db" "${@:5}"
}
sweeps=0
in_order='{at: 0s, for: 10s, kill: n2}, {at: 0s, for: 20s, kill: n3}'

# ---- A lock ends only with its own connection ----
reboot="$in_order, {at: 60s, for: 5s, crash: n1}"
gives postgres_lock '' "$reboot" 'downtime.max > 2h, downtime.max < 132m' --set duration=3h
gives postgres_lock '' "$reboot, {at: 80s, for: 1s, kill: n1}" 'downtime.max > 170s'
gives postgres_lock 'idle_session_timeout: 30000' "$reboot" 'downtime.max > 24s, downtime.max < 31s'
gives postgres_lock '' "$reboot, {at: 80s, for: 1s, kill: store}" 'downtime.max > 20s, downtime.max < 22s'
gives postgres_lock '' '{at: 60s, for: 1ms, kill: leader}' 'downtime.max < 3s' --set network.latency=400ms

# ---- The first waiter gets the lock, unless its connection has closed ----
first_waiter() { echo "$in_order, {at: 50s, $1: n2}, {at: 60s, kill: n1}"; }
gives postgres_lock '' "$(first_waiter crash)" 'downtime.max > 15m, downtime.max < 17m' --set duration=20m
gives postgres_lock '' "$(first_waiter 'for: 30s, crash')" 'downtime.max > 20s, downtime.max < 30s'
gives postgres_lock '' "$(first_waiter 'for: 30s, pause')" 'downtime.max >= 20s, downtime.max < 21s'
gives postgres_lock '' "$(first_waiter kill)" 'downtime.max < 1s'
gives postgres_lock 'queue: false' "$(first_waiter crash)" 'downtime.max < 1s'
gives postgres_lock '' '{every: 2s, for: 1s, kill: leader}' 'downtime.max < 1s' --set cluster.nodes=40

# ---- A waiter that abandons its request closes the connection, so that it cannot keep the lock ----
for fault in 'for: 30s, isolate: n2' 'for: 15s, pause: store' 'for: 11s, block: {from: store, to: n2}'; do
    gives postgres_lock 'steps_down: at_deadline' "$in_order, {at: 39s, $fault}, {at: 40s, for: 1s, kill: n1}" 'downtime.max < 1m'
done

# ---- A client stays with its server ----
for fault in pause crash; do
    gives etcd_lock 'store: replicated' "{at: 60s, $fault: s2}" 'sometimes: elections > 0, sometimes: elections == 0, sometimes: downtime.total > 0s'
done
gives etcd_lock 'store: replicated' '{at: 60s, kill: s2}' 'elections == 0'
gives consul_lock 'store: replicated' "$in_order, {at: 60s, crash: s1}" 'leader_overlap_time > 1m'
gives consul_lock 'store: replicated' '{at: 60s, stop: leader}' 'downtime.max < 200ms'

# ---- A renewal that etcd has forwarded to a frozen leader blocks the later ones ----
on_follower() { # TTL, fault, expectations, then more arguments
    gives etcd_lock "TTL: $1, store: replicated, changes_server: never" "$in_order, {at: 60s..75s, $2: s2}" "$3" \
        --set cluster.overrides.s2.etcd_lock.store_election_timeout=500ms..600ms "${@:4}"
}
on_follower 5 pause 'sometimes: elections > 0, sometimes: elections == 0'
on_follower 10 crash 'sometimes: elections > 0, sometimes: elections == 0'
# That also holds if the holder's server wins the election.
on_follower 5 pause 'sometimes: elections > 0' --set cluster.overrides.s3.etcd_lock.store_election_timeout=5s..6s
on_follower 15 pause 'elections == 0'
on_follower 5 kill 'elections == 0'
on_follower 10 'for: 3s, pause' 'elections == 0'
on_follower 5 pause 'elections == 0' --set etcd_lock.forward_timeout=0s

# ---- Consul's holder watches its key, through its server ----
for store in single replicated; do
    gives consul_lock "store: $store" '{at: 60s, for: 1m, block: {from: leader, to: store}}' 'elections == 1, split_brain == 0'
done
for fault in kill crash; do
    gives consul_lock 'store: replicated' "{at: 60s..75s, $fault: store_leader}" 'elections > 0'
done
gives consul_lock 'store: replicated' '{at: 60s..75s, for: 3s, pause: store_leader}' 'sometimes: elections == 0'

# ---- A failover neither restarts nor shortens Consul's lock delay ----
failover='{at: 60s, kill: leader}, {at: 95s, kill: store_leader}'
gives consul_lock 'store: replicated' "$failover" 'downtime.max > 37.5s, downtime.max < 46s'
gives consul_lock 'store: replicated, failover_restarts_delay: true' "$failover" 'downtime.max > 50s'

# ---- etcd's deadline counts from the answer, but a program's own from the request ----
isolation='{at: 60s..75s, for: 45s, isolate: leader}'
gives etcd_lock 'TTL: 15' "$isolation" 'sometimes: split_brain > 0' --set network.latency=70ms
gives etcd_lock 'TTL: 15, renew_deadline: 15s' "$isolation" 'split_brain == 0' --set network.latency=70ms

# ---- With etcd, too, a deadline of 0s is 90 % of the TTL ----
gives etcd_lock 'TTL: 15, renew_deadline: 0s' "$isolation" 'split_brain == 0' --set network.latency=70ms
