#!/usr/bin/env bash
# examples.sh CONCLAVE [NAME…]: the examples fail over after a crash. With names, $SEEDS seeds of each of these examples must do
# that, and must give the same runs with one job and with two.
names=("${@:2}")
source "$(dirname "$0")/library"

# The time of the crash, the duration, and more options: each run is as short as its program allows.
declare -A plans=(
    [bully]='3s 10s'
    [etcd]='3s 8s'
    [syncobj]='3s 7s'
    [sentinel]='13s 21s --set real_sentinel.down_after=1s --set real_sentinel.failover_timeout=1s'
    [redis-cluster]='10s 15s --set real_redis_cluster.node_timeout=1s'
    [zookeeper]='1s 3s --set real_zookeeper.tick_time=100ms'
    [consul]='5s 10s --set real_consul.raft_multiplier=1'
    [kubernetes]='8s 16s --set real_kubernetes.lease_duration=4s --set real_kubernetes.renew_deadline=3s --set real_kubernetes.retry_period=1s'
    [mongodb]='6s 12s --set real_mongodb.election_timeout=2s'
    [patroni]='15s 40s --set real_patroni.ttl=20 --set real_patroni.loop_wait=2 --set real_patroni.retry_timeout=5'
)

# Conclave runs the first seed twice, so one seed checks determinism, too.
fails_over() { # NAME SEEDS JOBS
    local plan
    read -ra plan <<<"${plans[$1]}"
    needs_example "$1"
    ends_with 0 sweep crash.yaml --program "$1.yaml" --program-timeout 300s --set "faults=[{at: ${plan[0]}, crash: leader}]" \
        --set "duration=${plan[1]}" --set settle=0s "${plan[@]:2}" --seeds "1..$2" --jobs "$3" --db "$1$3.db"
    sqlite3 "$1$3.db" "SELECT seed FROM run WHERE id NOT IN (SELECT run_id FROM leadership old JOIN leadership new USING (run_id)
                       WHERE old.end_reason = 'crash' AND new.begin_ns > old.end_ns)" >out
    [ ! -s out ] || fail "$1 does not fail over with these seeds"
    sqlite3 "$1$3.db" 'SELECT seed, trace_hash FROM run ORDER BY seed' >"$3.txt"
}

repeats() { # NAME SEEDS
    fails_over "$1" "$2" 1
    fails_over "$1" "$2" 2
    [ "$(cut -d'|' -f2 1.txt | sort -u | wc -l)" = "$2" ] || fail "$1 has not made $2 different runs"
    diff 1.txt 2.txt >out || fail "$1: the same seed gives another run"
    echo "$1: all $2 seeds fail over, and repeat"
}

for name in "${names[@]}"; do repeats "$name" "${SEEDS:-100}"; done
[ ${#names[@]} = 0 ] || exit 0
fails_over bully 1 1
if in_ci; then fails_over sentinel 1 1; fi
echo 'the examples fail over'
