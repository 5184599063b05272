#!/usr/bin/env bash
# etcd_raft.sh CONCLAVE: Go's runtime in the process must not change results or signals. Every
# process gives the same run for a seed, other algorithms run without this runtime, and signals end
# the program as usual. Skipped if etcd's Raft library is not built in.
source "$(dirname "$0")/../../library"
cd "$root"
if "$conclave" list algorithms | grep '^ *etcd_raft  *not built in'; then
    skip "etcd's Raft library is not installed"
fi

# Many processes run the same seed.
processes=20
for _ in $(seq $processes); do
    "$conclave" run scenarios/swarm.yaml --set algorithm=etcd_raft --seed 5 --trace - --quiet 2>"$work/log" |
        sha256sum
done | sort -u >"$work/hashes"
[ "$(wc -l <"$work/hashes")" = 1 ] || fail "one seed gave $(wc -l <"$work/hashes") different traces"

. tests/cli/machine/computes

# Starts a long run and ends it by a signal. Records the number of threads and the exit status. A
# shell lets background commands ignore SIGINT, so perl sets the default again.
long() { # algorithm, signal
    local status=0
    perl -e '$SIG{INT} = $SIG{HUP} = "DEFAULT"; alarm 60; exec @ARGV' "$conclave" run quickstart --set algorithm="$1" \
        --set duration=1000h --set expect=[] --set faults=[] >"$work/out" 2>&1 &
    local process=$!
    computes $process
    grep -c libconclave_etcd "/proc/$process/maps" >"$work/loaded" || true
    awk '/^Threads/ { print $2 }' "/proc/$process/status" >"$work/threads"
    kill -"$2" $process
    wait $process 2>>"$work/log" || status=$?
    echo $status >"$work/status"
}

long raft TERM
[ "$(cat "$work/loaded")" = 0 ] || fail "raft runs with Go's runtime in its process"
[ "$(cat "$work/threads")" = 1 ] || fail "raft runs with $(cat "$work/threads") threads"
signals=(TERM INT HUP)
for signal in "${signals[@]}"; do
    long raft $signal
    expected=$(cat "$work/status")
    long etcd_raft $signal
    [ "$(cat "$work/loaded")" -gt 0 ] || fail "etcd_raft runs without its library"
    [ "$(cat "$work/status")" = "$expected" ] || fail "SIG$signal: status $(cat "$work/status"), not $expected"
done

# If the reader of a pipe leaves, the program ends as with any other algorithm.
for algorithm in raft etcd_raft; do
    { "$conclave" run scenarios/swarm.yaml --set algorithm=$algorithm --trace - --quiet 2>"$work/$algorithm" || echo $? >"$work/$algorithm.status"; } |
        head -1 >"$work/out"
done
cmp "$work/raft" "$work/etcd_raft"
cmp "$work/raft.status" "$work/etcd_raft.status"
echo "$processes processes run alike; signals end it as they end others"
