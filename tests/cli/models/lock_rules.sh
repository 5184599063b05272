#!/usr/bin/env bash
# lock_rules.sh CONCLAVE: each option of `lock` has its effect, at times that follow from the options.
source "$(dirname "$0")/../../library"
cd "$work"
printf 'algorithm: lock\ncluster: {nodes: 3}\nduration: 100s\nnetwork: {latency: 10ms, transport: tcp, keep_alive: 10m}\n' >lock.yaml
gives() { # options, faults, expectations, then more arguments
    ends_with 0 run lock.yaml --runs 20 --set "lock={$1}" --set "faults=[$2]" --set "expect=[$3]" "${@:4}"
}
fails_over() { gives "$1" "$2" "failover_time.max >= $3, failover_time.max <= $4" "${@:5}"; }
crash='{at: 30s..35s, crash: leader}'

# ---- The time until a successor ----
fails_over '' "$crash" 10s 15.04s
fails_over 'renew_interval: 100ms' "$crash" 14.9s 15.04s
fails_over 'renew_interval: 100ms, lock_delay: 7s' "$crash" 21.9s 22.04s
fails_over 'lock_delay: 7s' '{at: 30s, stop: leader}' 40ms 40ms
fails_over 'stored_as: connection' '{at: 30s, kill: leader}' 20ms 40ms
fails_over 'stored_as: connection' "$crash" 10s 15.04s
gives 'watch: false' '{at: 30s, stop: leader}' 'failover_time.max < 1.53s, sometimes: failover_time.max > 500ms'

# ---- A restart of the store gives a session a new TTL, but not a key ----
restart='{at: 30s, crash: leader}, {at: 38s, for: 1s, kill: store}'
fails_over 'stored_as: session' "$restart" 24s 24.04s
fails_over 'stored_as: key' "$restart" 10s 15.04s
fails_over 'stored_as: volatile_key' "$restart" 9s 10.6s

# ---- Only a key depends on the store's wall clock, and on its disk for a renewal ----
for fault in '{at: 32s, clock_jump: store, by: 1m}' '{at: 30s, for: 20s, disk_stall: store}'; do
    ends_with 0,1 run lock.yaml --runs 20 --set lock.stored_as=session --set "faults=[$fault]" --set 'expect=[elections == 0]' --set disk.sync=1ms --json
    is 'scenarios[0].expectations[0].passed_runs' 20 # the stall meets no write, which gives status 1
    gives 'stored_as: key' "$fault" 'elections > 0' --set disk.sync=1ms
done

# ---- The store applies the options of the client that asks ----
first='{at: 0s, for: 5s, pause: [n2, n3]}'
fails_over '' "$first, {at: 30s, isolate: n1}" 20s 30.04s --set cluster.overrides.n1.lock.ttl=30s
gives 'steps_down: when_refused' "$first, {at: 30s, for: 20s, pause: n1}" 'leader_overlap_time > 40s' \
    --set cluster.overrides.n1.lock.renewal_checks_owner=false

# ---- A waiter that cannot receive does not keep the lock ----
gives '' "$first, {at: 0s, isolate: n1, direction: in}" 'startup_time > 15s, startup_time < 60s' --set network.transport=datagram

# ---- Waiters leave a store leader that has lost quorum ----
fails_over 'store: replicated, watch: false' \
    '{at: 30s, block: {between: [store_leader, store]}}, {at: 40s, stop: leader}' 40ms 1.6s

# ---- A holder that quits at an error has lost contact with the store, not its lock ----
ends_with 0 run lock.yaml --trace - --set lock.steps_down=at_first_error --set 'faults=[{at: 30s, for: 1s, kill: store}]'
says 'stepped down lost_quorum' && omits lease_expired

# ---- An election is the winner's request and its answer; refused polls are none ----
for watch in true false; do
    gives "watch: $watch" "$crash" 'elections == 1, reelection_time.max == 20ms'
done
gives '' "{at: 1s, clock_drift: [n1, n2, n3], to: 50%}, $crash" 'reelection_time.max > 19.9ms, reelection_time.max < 20.1ms'

# ---- With manual campaigns, members only read the lock until they are asked ----
cat >manual.yaml <<END
algorithm: lock
cluster: {nodes: 3}
campaigns: manual
steps:
  - {check: leaders == 0, for: 20s}
  - campaign: n2
  - wait: all.leader == n2
  - campaign: n1
  - wait: 1s
  - crash: n2
  - {check: leaders == 0, for: 40s}
END
ends_with 0 run manual.yaml --runs 5

# ---- Warnings ----
warns() { ends_with 0 check lock.yaml "${@:2}" && says warning: "$1"; }
is_clean() { ends_with 0 check "$@" --strict && omits warning:; }
warns '`network.transport: tcp`' --set lock.stored_as=connection --set network.transport=datagram
warns '(`renew_deadline`)' --set lock.renew_interval=14s
warns '(`ttl`)' --set lock.renew_interval=15s --set lock.steps_down=when_refused
warns 'two leaders' --set lock.renew_deadline=16s
warns 'steps_down=at_deadline' --set 'lock={renew_deadline: 5s, steps_down: never}'
for algorithm in lock lease; do
    warns 'n1 ask for 3' --set "algorithm=$algorithm" --set "cluster.overrides.n1.$algorithm.store=replicated"
done
warns 'n1 and s1 differ' --set algorithm=zookeeper_recipe --set cluster.overrides.n1.zookeeper_recipe.session_timeout=7s
warns 's2 ask for 5' --set lock.store=replicated --set cluster.overrides.s2.lock.store_nodes=5
is_clean lock.yaml --set lock.store=replicated --set cluster.overrides.s2.lock.store_election_timeout=3s..4s
is_clean lock.yaml --set lock.renew_deadline=16s --set lock.lock_delay=2s
is_clean lock.yaml --set 'lock={stored_as: connection, ttl: 0s, steps_down: when_refused, renew_interval: 1m}'
says 'never expires' && omits '15 s'
printf 'system: etcd_lock\ncluster: {nodes: 3}\nduration: 5m\n' >etcd.yaml
is_clean etcd.yaml --set etcd_lock.TTL=15 && says note: 'two holders'
ends_with 0 check etcd.yaml --set etcd_lock.TTL=10 && says warning: 'at least 15' && omits 'documentation of'
ends_with 0 check etcd.yaml --set etcd_lock.renew_deadline=70s && says warning:
refuses 'at least 1ms' check lock.yaml --set lock.ttl=5ns
refuses 'at least 1ms' check lock.yaml --set lock.answer_deadline=0s..1s
refuses 'must be single' check lock.yaml --set 'lock={stored_as: volatile_key, store: replicated}'
refuses 'whole cluster' check lock.yaml --set cluster.overrides.n1.lock.stored_as=connection
printf 'system: redis_lock\nredis_lock: {stored_as: key}\ncluster: {nodes: 3}\nduration: 5m\n' >redis.yaml
ends_with 0 check redis.yaml --set cluster.overrides.n1.redis_lock.timeout=10

# ---- A late deadline is only a note if no setting can correct it ----
cat >mine.yaml <<'END'
system: mine
about: a client with a deadline of its own
algorithm: lock
settings:
  expiry: {unit: s, default: 60, about: time to live}
  deadline: {unit: s, default: 50, about: when the holder stops}
options: {ttl: "{expiry}", renew_deadline: "{deadline}"}
END
is_clean etcd.yaml
ends_with 0 check etcd.yaml --set system=./mine.yaml --set mine.deadline=200 && says warning:

# ---- Consul has limits for its delay ----
printf 'system: consul_lock\ncluster: {nodes: 2}\nduration: 5m\nfaults: [{at: 60s, kill: leader}]\n' >consul.yaml
ends_with 0 run consul.yaml --set consul_lock.LockDelay=120 --set 'expect=[downtime.max > 82s, downtime.max < 91s]'
refuses '15 s' check consul.yaml --set consul_lock.LockDelay=0
