#!/usr/bin/env bash
# failure_timeout.sh CONCLAVE: one key sets the times of Raft, Bully and the lease.
source "$(dirname "$0")/../../library"
cd "$work"
cat >plain.yaml <<'YAML'
algorithm: raft
cluster: {nodes: 3}
duration: 1m
faults: [{at: 20s, crash: leader}]
YAML
{ cat plain.yaml && echo 'failure_timeout: 5s'; } >equal.yaml

# means ALGORITHM OPTIONS [ARGUMENT…]: the key gives the same settings and the same run as these options.
means() {
    rm -f runs.db
    ends_with 0 run plain.yaml --set "algorithm=$1" --set "$1={$2}" "${@:3}" --db runs.db
    ends_with 0 run equal.yaml --set "algorithm=$1" "${@:3}" --db runs.db
    [ "$(sqlite3 runs.db 'SELECT count(*), count(DISTINCT settings || trace_hash) FROM run JOIN origin ON run_id = id')" = '2|1' ] \
        || fail "the key does not mean $2"
}
raft='election_timeout: 5s..10s, heartbeat_interval: 1s' bully='detection_timeout: 5s, heartbeat_interval: 1s'
means raft "$raft"
omits warning
means bully "$bully"
omits warning
means lease 'lease_duration: 5s, renew_deadline: 3s, retry_period: 1s, request_timeout: 1s'
omits warning
ends_with 0 replay runs.db --run 2

# Other options are checked against these times, and not against the defaults.
means raft "$raft" --set raft.tick_interval=500ms
# Bully's bound follows the slowest link, also on a node with options of its own.
means bully "$bully, message_delay: 30ms" --set network.latency=10ms..30ms
means bully "$bully, message_delay: 90ms" --set network.latency=10ms..30ms --set network.transport=tcp
means bully "$bully, message_delay: 80ms" --set 'cluster.overrides={n1: {network.latency: 80ms}, n2: {bully.detection_timeout: 4s}}'
means bully "$bully, message_delay: 30ms" --set network.latency=30ms --set 'cluster.overrides={n2: {bully.message_delay: 10ms}}'

# A time of the scenario's own overrides only itself, and only for its algorithm.
means raft 'election_timeout: 5s..10s' --set raft.heartbeat_interval=100ms
omits warning
means bully "$bully" --set raft.heartbeat_interval=100ms
means bully "$bully" --set bully.message_delay=20ms --set network.latency=15ms
refuses 'retry_period' check equal.yaml --set algorithm=lease --set failure_timeout=1s --set lease.retry_period=2s
# The other times derive from a main timeout of its own, unless that one is automatic.
means raft 'heartbeat_interval: 40ms' --set raft.election_timeout=200ms..400ms
omits warning
means lease 'renew_deadline: 1800ms, retry_period: 600ms, request_timeout: 600ms, whole_seconds: false' --set lease.lease_duration=3s
omits warning
means bully 'heartbeat_interval: 1s' --set bully.detection_timeout=0s

# A change of the key gets a warning if a main timeout overrides it in all runs.
{ cat equal.yaml && echo 'raft: {election_timeout: 1s..2s}'; } >own.yaml
{ cat own.yaml && echo 'variants: [{name: slow, set: {failure_timeout: 9s}}]'; } >variant.yaml
ends_with 0 sweep own.yaml --vary failure_timeout=5s,10s --seed 1 --db own.db
says '--vary failure_timeout: warning' raft.election_timeout
ends_with 1 check own.yaml --strict --set failure_timeout=9s
ends_with 1 check variant.yaml --strict
says variant.yaml:7 raft.election_timeout
ends_with 0 check own.yaml --strict
ends_with 0 check equal.yaml --strict --set failure_timeout=9s --set raft.heartbeat_interval=100ms
ends_with 0 check equal.yaml --strict --set failure_timeout=9s --set algorithm=bully --set bully.detection_timeout=0s
ends_with 0 sweep own.yaml --set failure_timeout=9s --vary algorithm=raft,bully --seed 1 --db shared.db
omits 'has no effect'

ends_with 0 sweep plain.yaml --vary failure_timeout=5s,10s --vary algorithm=raft,bully,lease --seed 1 --db varied.db --quiet
[ "$(sqlite3 varied.db 'SELECT count(DISTINCT settings) FROM origin')" = 6 ] || fail "the key cannot be varied"
ends_with 0 check equal.yaml --set algorithm=lease --set failure_timeout=4s --set lease.whole_seconds=true
says 'below 5s'
ends_with 0 check equal.yaml --set network.latency=6s
matches '^equal.yaml:5:18: warning'
ends_with 0 check equal.yaml --set algorithm=lease --set network.latency=600ms
matches '^equal.yaml:5:18: warning: .request_timeout. .1s. is shorter than a round trip'
ends_with 0 check equal.yaml --set algorithm=lease --set network.latency=500ms
says 'is no longer than a round trip'
ends_with 0 check plain.yaml --set algorithm=lease --set network.latency=3s
matches 'request_timeout. .5s. is shorter than a round trip'

# A comparison shows the timeouts only if the key does not make them equal.
ends_with 0 sweep equal.yaml --vary algorithm=raft,bully,lease --seed 1 --db equal.db
omits '^  variant +timeout  '
ends_with 0 sweep equal.yaml --vary algorithm=raft,bully,lease --seed 1 --db unequal.db --set lease.lease_duration=20s
matches '^  variant +timeout  '

refuses 'whole seconds' check equal.yaml --set algorithm=lease --set failure_timeout=5500ms --set lease.whole_seconds=true
says 6s
refuses 'from 1us to 1d' check equal.yaml --set failure_timeout=0s
refuses 'from 1us to 1d' check equal.yaml --set failure_timeout=2d
refuses 'soon' check equal.yaml --set failure_timeout=soon
sed s/timeout/timout/ equal.yaml >typo.yaml
refuses 'did you mean' check typo.yaml --set algorithm=bully
sed 's/algorithm: raft/algorithm: vrrp/' equal.yaml >vrrp.yaml
refuses 'has no rule' check vrrp.yaml
says vrrp.yaml:5:18 vrrp.advert
refuses 'has no rule' check equal.yaml --set algorithm=vrrp --set failure_timeout=5s
# The file's key was not written for what the command line chooses.
for choice in algorithm=vrrp system=etcd; do
    ends_with 0 check equal.yaml --set "$choice" && says 'equal.yaml:5:18: warning'
    omits 'from failure_timeout'
done
ends_with 0,1 sweep equal.yaml --vary algorithm=raft,vrrp --seed 1 --db mixed.db
matches '^  variant +timeout  '
sed 's/algorithm: raft/system: etcd/' equal.yaml >etcd.yaml
refuses 'has no rule' check etcd.yaml
says etcd.election-timeout

# A search varies the key, which stands for all its options.
ends_with 0,1 tune equal.yaml --set 'faults=[{every: 20s, for: 7s, pause: leader}]' --set algorithm=bully --vary failure_timeout=5s..12s --jobs 1
says failure_timeout=
omits 'bully\.[a-z_]+='
ends_with 0 describe raft --all
matches 'election_timeout +1 T to 2 T'
