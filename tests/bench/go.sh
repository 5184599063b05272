#!/usr/bin/env bash
# go.sh CONCLAVE PROGRAM: events per processor second with the example hashicorp_raft, for Conclave and the program
# together. Fails below 25 000.
program=$(realpath "$2")
source "$(dirname "$0")/../program/library"
TIMEFORMAT='%U %S'
printf 'duration: 60s\ncluster: {nodes: 3}\nalgorithm: real_hashicorp_raft\nfaults: [{every: 20s, for: 3s, crash: leader}]\n' >crashes.yaml

{ time ends_with 0 sweep crashes.yaml --program "$program" --seeds "1..${SEEDS:-100}" --jobs 1 --db runs.db; } 2>took
awk -v events="$(sqlite3 runs.db 'SELECT sum(events) FROM run')" \
    '{ speed = events / ($1 + $2); printf "hashicorp/raft: %d events per processor second\n", speed; exit speed < 25000 }' took
