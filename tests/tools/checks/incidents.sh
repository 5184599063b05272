#!/usr/bin/env bash
# incidents etcd|sentinel|zookeeper FIRST..LAST: run a real server under random faults, and check what `logs` reads from its output
# Each seed draws one incident. Its logs stay in build/drawn; one that fails belongs into tests/data/logs/drawn.
source tests/tools/checks/library
source tests/compatibility/go/library

[[ ${2:-} =~ ^[0-9]+\.\.[0-9]+$ ]] || die "incidents needs a server and the seeds, such as: etcd 1..40"
need "python3:the judgement of the timelines"
server=$PWD/analysis/program/servers/$1.yaml
case $1 in
    etcd) use_go && build_server etcd "$PWD/build-go" && server=$PWD/build-go/etcd.yaml ;;
    sentinel) need "redis-server:Redis" "redis-sentinel:Redis" ;;
    zookeeper) need "zookeeper:ZooKeeper" ;;
    *) die "incidents knows only the servers etcd, sentinel and zookeeper" ;;
esac
need_program

conclave=$PWD/build/conclave damage=$PWD/tests/properties/damage folder=build/drawn/$1-$2
rm -rf "$folder"
mkdir -p "$folder"
(cd "$folder" && python3 -B "$damage/draw.py" "$conclave" "$server" "$2")
python3 -B "$damage/drawn.py" "$conclave" "$folder"/*.log.gz
