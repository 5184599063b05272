#!/usr/bin/env bash
# logs_damage.sh CONCLAVE: damaged logs make the story of `conclave logs` vaguer, but never false.
source "$(dirname "$0")/../library"
needs python3
cd "$work"
damages=100 recordings=() # none: all
thorough || damages=2
in_ci || recordings=(etcd-3.4 patroni consul kafka zookeeper mongodb drills/redis-two-masters drills/keepalived-partition)
python3 -B "$root/tests/damage/damage.py" "$conclave" $damages "${recordings[@]}"
