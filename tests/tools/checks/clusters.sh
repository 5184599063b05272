#!/usr/bin/env bash
# clusters [SYSTEM…]: measure how fast real clusters replace a leader; takes two hours
# Compares the measurements with predictions; see results/clusters. `locks` stands for the locks of four stores, and takes eight minutes.
# MongoDB, Consul, Vault and Kubernetes come from PATH; conda-forge has them. Kafka and Curator come from Maven Central.
source tests/tools/checks/library

systems=() clusters=false locks=false
[ $# -gt 0 ] || clusters=true locks=true
for word in "$@"; do
    if [ "$word" = locks ]; then locks=true; else systems+=("$word") clusters=true; fi
done

need "${program_packages[@]}" "python3:the measurement" "etcd-server:a cluster" "redis-tools:a cluster" "postgresql:Patroni and locks"
if $clusters; then
    need "libzookeeper-java:a cluster" "default-jdk-headless:programs in Java 25" "keepalived:a cluster" \
        "iproute2:keepalived's network" "patroni:a cluster" "iputils-ping:the latency" "python3-pymongo:a client of MongoDB" \
        "nftables:packet loss" "openssl:a key for Kubernetes" "maven:the jars of Kafka and Curator"
    results/clusters/measure "${systems[@]}"
fi
if $locks; then
    need "etcd-client:locks" "python3-redis:locks" "python3-psycopg2:locks" "iproute2:locks" "nftables:locks"
    results/clusters/locks/measure
    results/clusters/locks/measure-cases
    results/clusters/locks/measure-frozen-leader
fi
build_for_speed build
if $clusters; then results/clusters/make; fi
if $locks; then results/clusters/locks/make; fi
