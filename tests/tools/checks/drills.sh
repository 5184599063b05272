#!/usr/bin/env bash
# drills [--record] [SYSTEM…]: follow the steps of `review` on real clusters; takes 10 minutes
# Needs root. Most servers come from PATH, and the drills name those that are missing; see results/drills.
source tests/tools/checks/library

need "${program_packages[@]}" "python3:the drills" "python3-psycopg2:a client of PostgreSQL" "python3-pymongo:a client of MongoDB" \
    "postgresql:Patroni" "keepalived:a cluster" "iputils-arping:keepalived's steps" "netcat-openbsd:ZooKeeper's steps" \
    "default-jdk-headless:programs in Java 25" "maven:the jars of Kafka, ZooKeeper and Curator" "iproute2:the networks" \
    "nftables:cuts" "openssl:a key for Kubernetes"
build_target=conclave build_for_speed build
results/drills/run "$@"
