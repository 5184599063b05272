#!/usr/bin/env bash
# examples.sh CONCLAVE [NAME…]: these shipped servers fail over after a crash, and their clients find all writes.
# With $SEEDS, so many seeds of each one must instead fail over, and give the same runs with one job and with two.
# $KAFKA_LIBS is the folder with the jars of Kafka.
names=("${@:2}")
source "$(dirname "$0")/library"

# The time of the crash, the duration, `settle`, and options of the server: each run is as short as its program allows.
declare -A plans=(
    [bully]='3s 10s 0s'
    [etcd]='3s 8s 6s'
    [syncobj]='3s 7s 0s'
    [sentinel]='13s 21s 0s down_after=1s failover_timeout=1s'
    [sentinel-writes]='13s 40s 6s down_after=1s'
    [redis-cluster]='10s 15s 0s node_timeout=1s'
    [zookeeper]='1s 3s 0s tick_time=100ms'
    [zookeeper-writes]='2s 5s 6s tick_time=200ms'
    [consul]='5s 10s 6s raft_multiplier=1'
    [kubernetes]='8s 16s 0s lease_duration=4s renew_deadline=3s retry_period=1s'
    [mongodb]='6s 12s 8s election_timeout=3s'
    [patroni]='15s 40s 10s ttl=20 loop_wait=2 retry_timeout=5'
    [kafka]='4s 12s 0s'
    # With a short session, a new controller fences all brokers. If the crashed one is last, it returns as leader, without its writes.
    [kafka-writes]='6s 20s 10s'
    [rabbitmq]='35s 50s 10s'
    [opensearch]='5s 10s 8s check_timeout=1s check_retries=1'
)

fails_over() { # NAME SEEDS JOBS [OPTION…]
    local crash duration settings setting options=() db=$1$3.db
    read -r crash duration _ settings <<<"${plans[$1]}"
    for setting in $settings; do options+=(--set "$(sed -n 's/^name: //p' "$1.yaml").$setting"); done
    needs_example "$1"
    rm -f "$db"
    ends_with 0 sweep crash.yaml --program "$1.yaml" --program-timeout 300s --set "faults=[{at: $crash, crash: leader}]" \
        --set "duration=$duration" "${options[@]}" --seeds "1..$2" --jobs "$3" --db "$db" "${@:4}"
    sqlite3 "$db" "SELECT seed FROM run WHERE id NOT IN (SELECT run_id FROM leadership old JOIN leadership new USING (run_id)
                   WHERE old.end_reason = 'crash' AND new.begin_ns > old.end_ns AND new.node != old.node)" >out
    [ ! -s out ] || fail "$1 does not fail over with these seeds"
    sqlite3 "$db" 'SELECT seed, trace_hash FROM run ORDER BY seed' >"$3.txt"
}

# Conclave runs the first seed twice, so one seed checks determinism, too.
works() { # NAME
    local settle expect='' writes=''
    read -r _ _ settle _ <<<"${plans[$1]}"
    if grep -q '^client:' "$1.yaml"; then
        expect='acknowledged_writes > 0, lost_writes == 0, unread_writes == 0' writes=', and its client finds all writes'
    fi
    fails_over "$1" 1 1 --set "settle=$settle" --set "expect=[$expect]"
    echo "$1 fails over and repeats$writes"
}

repeats() { # NAME SEEDS
    fails_over "$1" "$2" 1 --set settle=0s
    fails_over "$1" "$2" 2 --set settle=0s
    [ "$(cut -d'|' -f2 1.txt | sort -u | wc -l)" = "$2" ] || fail "$1 has not made $2 different runs"
    diff 1.txt 2.txt >out || fail "$1: the same seed gives another run"
    echo "$1: all $2 seeds fail over, and repeat"
}

# A node cannot see the real /tmp, in which the jars may be.
[ -z "${KAFKA_LIBS:-}" ] || cp -r "$KAFKA_LIBS" libs
if [ ${#names[@]} = 0 ]; then
    names=(bully etcd sentinel)
fi
for name in "${names[@]}"; do
    if [ -n "${SEEDS:-}" ]; then repeats "$name" "$SEEDS"; else works "$name"; fi
done
