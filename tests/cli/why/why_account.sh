#!/usr/bin/env bash
# why_account.sh CONCLAVE: the account of an outage stands before the causal chain, and is in the JSON once.
source "$(dirname "$0")/../../library"
cd "$work"
printf '%s\n' 'system: kubernetes' 'cluster: {nodes: 2}' 'duration: 2m' 'faults: [{at: 1m, stop: leader}]' >s.yaml
for part in --outage=1 --election=2; do
    ends_with 0,1 why s.yaml --no-advice $part
    sed '/^Causal chain/,$d' out | grep -q 'lease had expired after leader-elect-lease-duration' \
        || fail "$part: no account before the chain"
    ends_with 0,1 why s.yaml --no-advice $part --json
    [ "$(grep -c '"outage_parts"' out)" = 1 ] || fail "$part: not one account"
    [ "$(json 'outage_parts[0].setting')" = leader-elect-lease-duration ] || fail "$part: $(json outage_parts)"
done
ends_with 0,1 why s.yaml --no-advice --json
[ "$(grep -c '"outage_parts"' out)" = 1 ] || fail 'not one account'

# The timeout is not to blame for the rounds that a second fault made fail.
printf '%s\n' 'system: etcd' 'cluster: {nodes: 3}' 'duration: 1m' 'workload: {interval: 200ms}' \
    'faults: [{at: 10s, crash: leader}, {at: 10s, for: 15s, loss: 70%}]' >s.yaml
ends_with 0,1 why s.yaml --no-advice --outage 1
matches '^ +1[0-9.]+ s  no election succeeded while the fault lasted \(`faults.1`\)$'

# A replica waits for the leader key, even if a connection that fails happens to end its race.
printf '%s\n' 'system: patroni' 'patroni: {ttl: 90, synchronous_mode: true, failsafe_mode: true, store: replicated}' \
    'cluster: {nodes: 3}' 'duration: 5m' 'workload: {interval: 500ms}' 'faults: [{at: 80s..100s, crash: leader}]' >s.yaml
for seed in {31..40}; do
    ends_with 0,1 why s.yaml --no-advice --seed "$seed" --outage 1 --json
    is 'outage_parts[0].setting' ttl
done

# A timeout accounts for its own length, and the interval of the polls for the remaining wait.
takes() { # SETTING LEAST MOST, in seconds
    holds "(SELECT total(value ->> 'duration_ns') / 1e9 FROM json_each(j, '\$.outage_parts') WHERE value ->> 'setting' = '$1') BETWEEN $2 AND $3"
}
printf '%s\n' 'algorithm: lock' 'lock: {stored_as: key, ttl: 45s, renew_interval: 15s, retry_interval: 30s, watch: false}' \
    'cluster: {nodes: 2}' 'duration: 5m' 'faults: [{at: 60s..120s, kill: leader}]' >s.yaml
ends_with 0,1 why s.yaml --no-advice --seed 112 --outage 1 --json
takes ttl 44 45
takes retry_interval 29 30
ends_with 0,1 why s.yaml --no-advice --seed 112 --outage 1 --json --set lock.stored_as=session --set lock.lock_delay=20s
takes ttl 44 45
takes lock_delay 19.9 20.1
takes retry_interval 9 10
# Each new leader of the store restarts the TTL, and the setting accounts for its own length only.
ends_with 0,1 why s.yaml --no-advice --seed 1 --outage 1 --json \
    --set 'lock={stored_as: session, ttl: 20s, renew_interval: 5s, retry_interval: 1s, watch: false, store: replicated, store_nodes: 3}' \
    --set 'faults=[{at: 60s, kill: leader}, {at: 74s, for: 5s, crash: store_leader}, {at: 92s, for: 5s, crash: store_leader}]'
takes ttl 19 20.1
ends_with 0,1 why s.yaml --no-advice --seed 112 --outage 1 --json --set 'faults=[{at: 70s, stop: leader}]'
takes ttl 0 0
takes retry_interval 1 30
printf '%s\n' 'algorithm: lease' 'lease: {lease_duration: 15s, renew_deadline: 12s, retry_period: 8s}' \
    'cluster: {nodes: 2}' 'duration: 4m' 'faults: [{at: 60s..90s, crash: leader}]' >s.yaml
ends_with 0,1 why s.yaml --no-advice --seed 71 --outage 1 --json
takes lease_duration 14.9 15.1
takes retry_period 14 15
ends_with 0,1 why s.yaml --no-advice --seed 2 --outage 1 --json --set lease.expiry=wall_clock --set lease.retry_period=2s \
    --set 'faults=[{at: 50s, clock_jump: leader, by: 7s}, {at: 60s, crash: leader}]'
takes retry_period 0 4.4
