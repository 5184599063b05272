#!/usr/bin/env bash
# shrink_test.sh CONCLAVE: the test of `shrink --as-test` tells a fix from a change that fixes nothing, and a ticket keeps its problem.
source "$(dirname "$0")/../../library"
mkdir -p "$work"/repo/{.git,common,tests}
cd "$work/repo"

write() { printf '%s\n' "${@:2}" >"$1"; }
# with STATUS FILE SETTINGS…: `run` ends with this status for each group of settings.
with() {
    local group setting options
    for group in "${@:3}"; do
        options=()
        for setting in $group; do options+=(--set "$setting"); done
        ends_with "$1" run "$2" --quiet "${options[@]}"
    done
}
# tests CONDITION [OPTION…]: writes t.yaml for s.yaml, which fails as it is.
tests() {
    ends_with 0 shrink s.yaml --for "$1" --as-test -o t.yaml --quiet "${@:2}"
    ends_with 1 run t.yaml --quiet
}
# With a fix, none of 100 seeds of s.yaml has the problem (300 for a rare one). With a non-fix, some have.
fixes() { with 0 t.yaml "$@"; }
non_fixes() { with 1 t.yaml "$@"; }
timeout=raft.election_timeout

# ---- Both causes stay, and so does an idle fault. A limit that the fix misses goes ----
write s.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 30s' 'expect: [elections > 1]' 'faults:' \
    '  - {every: 1s..3s, for: 0.6s..1s, isolate: follower}' '  - {every: 1s..3s, for: 0.4s..1s, pause: leader}' \
    '  - {every: 10s, for: 2s, duplicate: 10%}'
tests 'storms > 0'
inside t.yaml says isolate pause duplicate 'runs: 30' 'settle: 30s' 'up to 9.5 %' && inside t.yaml omits '^  - elections > 1'
fixes "raft.pre_vote=true $timeout=1100ms..2s"
non_fixes raft.pre_vote=true "$timeout=300ms..600ms"
non_fixes "$timeout=40s..50s" # no storm, but no leader before `settle` either

# ---- The test passes with --twin. If that fixes only some seeds, the test has one seed ----
write s.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 5s' 'faults: [{at: 3s, for: 400ms..1s, pause: leader}]'
tests 'elections > 0' --twin "$timeout=1200ms..1500ms"
inside t.yaml says 'runs: 30' && fixes "$timeout=1200ms..1500ms"
ends_with 0 hunt s.yaml --set "$timeout=600ms..900ms" --for 'elections == 0' --limit 1 --json
seed=$(json 'matches[0].seed')
{ cat s.yaml && echo 'runs: 20'; } >common/runs.yaml
write s.yaml 'extends: common/runs.yaml'
tests 'elections > 0' --twin "$timeout=600ms..900ms" --seed "$seed"
inside t.yaml omits '^runs' && inside t.yaml says '# The test is weak' && fixes "$timeout=600ms..900ms"

# ---- If the problem is too little of something, the time stays ----
tests 'messages < 1000'
inside t.yaml omits '^settle'

# ---- `settle` dilutes no share ----
tests 'availability < 95%'
inside t.yaml omits '^settle'

# ---- A test in another folder keeps its base, and names the measurements that it needs ----
write common/times.txt 1ms 2ms 3ms
write common/base.yaml 'algorithm: raft' "raft: {election_timeout: 150ms..300ms}" 'cluster: {nodes: 3}' 'disk: {sync: empirical(times.txt)}'
write s.yaml 'extends: common/base.yaml' 'duration: 5s' 'faults: [{at: 3s, for: 600ms, pause: leader}]'
write goals.yaml 'extends: s.yaml' 'expect: [storms == 0]'
ends_with 0 shrink s.yaml --for 'elections > 0' --as-test -o tests/linked.yaml --quiet
ends_with 1 run tests/linked.yaml --quiet && inside tests/linked.yaml omits 'needs the file'
sed -i 's/150ms..300ms/1s..1500ms/' common/base.yaml
ends_with 0 run tests/linked.yaml --quiet
# A base with goals of its own is merged.
write more.yaml 'extends: goals.yaml'
ends_with 0 shrink more.yaml --set "$timeout=150ms..300ms" --for 'elections > 0' --as-test -o tests/merged.yaml --quiet
[ ! -e tests/times.txt ] || fail 'a copy of the measurements'
inside tests/merged.yaml says 'It needs the file times.txt' && cp common/times.txt tests
mv common away
ends_with 1 run tests/merged.yaml --quiet && inside tests/merged.yaml omits '^extends' && inside tests/merged.yaml matches '^  - storms == 0'
mv away common

# ---- A ticket fails when its problem is gone, and its expectation is no goal of `why` ----
write s.yaml 'algorithm: raft' 'raft: {pre_vote: true}' 'cluster: {nodes: 3}' 'duration: 8s' \
    'faults: [{at: 1s, for: 5s, isolate: leader, direction: in}]'
ends_with 0 shrink s.yaml --for 'downtime.max > 3s' -o ticket.yaml --quiet
ends_with 0 run ticket.yaml --quiet
ends_with 1 run ticket.yaml --quiet --set 'faults=[]'
if is_large_sample; then
    ends_with 0 why s.yaml --set 'expect=[downtime.max > 3s]' --json && is 'changes[0].set[0]' raft.check_quorum=true
    ends_with 0 why ticket.yaml --for 'downtime.max > 2s' --json && is 'changes[0].verdict' fix
    # The other part of such an expectation stays a goal, and the fix above would break it.
    ends_with 0 why s.yaml --set 'expect=[downtime.max > 3s and elections == 0]' --json && is 'changes[0].set[0]' ''
fi

# ---- Ctrl-C leaves the best file so far, also if the signal comes twice, as from timeout(1) ----
write long.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 10m' 'faults: [{every: 2s..4s, for: 1s, isolate: leader}]'
interrupt_shrink() { # OPTION…
    local status=0
    rm "$work/err"
    set -m # else a job in the background ignores SIGINT
    "$conclave" shrink long.yaml --for 'elections > 150' --steps -o best.yaml "$@" 2>"$work/err" &
    until [ -s "$work/err" ]; do sleep 0.02; done
    kill -INT $! $!
    wait $! 2>/dev/null || status=$?
    set +m
    [ $status = 130 ] || fail "the status is $status"
    says 'best.yaml has the best scenario so far'
}
interrupt_shrink
ends_with 0 run best.yaml --quiet

is_large_sample || exit 0

interrupt_shrink --as-test
inside best.yaml says '# The test is unchecked'

# ---- A run without a value passes ----
write s.yaml 'system: mongodb' 'mongodb: {electionTimeoutMillis: 2000, heartbeatIntervalMillis: 500}' 'cluster: {nodes: 3}' \
    'duration: 1m' 'faults: [{at: 30s, for: 3.5s, isolate: leader}]'
for condition in 'false_failovers > 0' 'failover_time.max > 1s'; do
    tests "$condition"
    fixes mongodb.electionTimeoutMillis=10000
    non_fixes mongodb.electionTimeoutMillis=2500
done

tests 'failover_time.max > 1s or downtime.max > 1s' # a run without an election still has the outage
non_fixes mongodb.electionTimeoutMillis=10000
ends_with 0 shrink s.yaml --for 'failover_time.max > 1s' -o ticket.yaml --quiet
ends_with 1 run ticket.yaml --quiet --set mongodb.electionTimeoutMillis=60000
ends_with 1 shrink s.yaml --for 'elections == 0' --as-test && says 'names the problem'

# ---- A fix that `shrink` names passes the test ----
write s.yaml 'system: etcd 3.4' 'cluster: {nodes: 3}' 'duration: 3m' 'faults: [{every: 10s..20s, for: 3s..6s, isolate: follower}]'
ends_with 0 shrink s.yaml --for 'spurious_elections >= 3' --as-test -o t.yaml
says '--set etcd.pre-vote=true' 'the test passes (30 runs)'
fixes etcd.pre-vote=true
non_fixes etcd.election-timeout=3000 etcd.heartbeat-interval=50
tests 'spurious_elections >= 3' --twin etcd.election-timeout=7000 # its failover is seven times as long
fixes etcd.pre-vote=true etcd.election-timeout=7000

# ---- A ticket names the cause of the storms as `why` does, and says that it kept recurring entries ----
write s.yaml 'system: etcd 3.4' 'etcd: {heartbeat-interval: 50, election-timeout: 250, pre-vote: false}' 'cluster: {nodes: 3}' \
    'duration: 5m' 'network: {latency: 1ms..3ms}' 'workload: {interval: 100ms}' 'faults:' \
    '  - {name: disk stalls, every: 10s..30s, for: 200ms..900ms, disk_stall: leader}' \
    '  - {name: flaky link, every: 10s..30s, for: 500ms..4s, isolate: follower}'
ends_with 0 shrink s.yaml --seed 2 --for 'storms > 0' -o ticket.yaml
says 'storms: a combination of 2 faults' '2 entries of `faults` as written'

# ---- A network that loses messages by itself gets no `settle`, which would add elections ----
write s.yaml 'algorithm: raft' 'raft: {election_timeout: 300ms..500ms, heartbeat_interval: 120ms}' 'cluster: {nodes: 3}' \
    'network: {latency: 2ms..6ms, loss: 20%}' 'duration: 2m'
tests 'elections > 3'
inside t.yaml omits '^settle'
fixes "$timeout=1s..2s" raft.heartbeat_interval=30ms
non_fixes "$timeout=370ms..500ms" raft.check_quorum=true

# ---- Rare problems: split votes, and split brain ----
write s.yaml 'algorithm: raft' 'raft: {election_timeout: 150ms..200ms}' 'cluster: {nodes: 5}' 'network: {latency: 15ms..25ms}' \
    'duration: 20s' 'faults: [{at: 8s..12s, for: 5s, crash: leader}]'
ends_with 0 hunt s.yaml --for 'downtime.max > 1200ms' --limit 1 --json
tests 'downtime.max > 1200ms' --seed "$(json 'matches[0].seed')"
fixes "$timeout=150ms..400ms"
non_fixes raft.check_quorum=true "$timeout=200ms..250ms"
write s.yaml 'system: keepalived' 'cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}' 'duration: 10m' \
    'faults: [{every: 2m..4m, for: 20s, loss: 8%}]'
ends_with 0 hunt s.yaml --for 'split_brain > 0' --limit 1 --json
tests 'split_brain > 0' --seed "$(json 'matches[0].seed')"
fixes keepalived.down_timer_adverts=6
non_fixes keepalived.nopreempt=true keepalived.advert_int=0.5

# ---- A long test is halved, but not to the edge of its condition ----
write s.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 2h' 'faults: [{every: 1m..3m, for: 200ms..2s, pause: leader}]'
tests 'elections > 0'
inside t.yaml omits ': 2h'
tests 'elections > 20'
inside t.yaml says 'until: 2h'
non_fixes "$timeout=700ms..1s"
tests 'messages < 1000000'
inside t.yaml says 'duration: 2h'

# ---- A system in a file of the user stays a system ----
cp "$root/scenarios/systems/etcd.yaml" own.yaml
write s.yaml 'system: ./own.yaml' 'etcd: {heartbeat-interval: 50}' 'cluster: {nodes: 3}' 'duration: 30s' 'faults: [{at: 15s, for: 3s, pause: leader}]'
ends_with 0 shrink s.yaml --for 'elections > 0' --as-test -o tests/system.yaml --quiet
inside tests/system.yaml says 'heartbeat-interval: 50' 'It needs the file' && cp own.yaml tests
with 1 tests/system.yaml etcd.election-timeout=1200
with 0 tests/system.yaml etcd.election-timeout=4000
