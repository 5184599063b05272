#!/usr/bin/env bash
# hiccups [SYSTEM…]: test on real clusters that the leader survives the stalls that `survive` states; takes 15 minutes
# Needs root. Does the trials that results/hiccups/trials.csv lacks; see results/hiccups.
source tests/tools/checks/library

need "${program_packages[@]}" "python3:the measurement" "python3-yaml:the settings" "etcd-server:a cluster" \
    "redis-tools:a cluster" "libzookeeper-java:a cluster" "default-jre-headless:ZooKeeper" "keepalived:a cluster" \
    "patroni:a cluster" "postgresql:Patroni" "python3-psycopg2:a client of PostgreSQL" "iproute2:the networks" \
    "nftables:cuts" "e2fsprogs:disks that stall" "mount:disks that stall"
if [ ! -e results/hiccups/trials.csv ]; then # the limits come first, and stay while their trials exist
    build_for_speed build
    results/hiccups/make limits
fi
results/hiccups/measure "$@"
results/hiccups/make
