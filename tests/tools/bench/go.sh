#!/usr/bin/env bash
# go.sh CONCLAVE PROGRAM: events per processor second, for Conclave and the program together. PROGRAM is the example
# hashicorp_raft, which fails below 25 000, or the server file of etcd, which fails below 70 times real time.
# The file `library` scales both bounds to the machine.
program=$(realpath "$2")
source "$(dirname "$0")/../../cli/program/library"
source "$root/tests/tools/bench/library"
TIMEFORMAT='%U %S'
name=hashicorp/raft least=25000 factor=0
[[ $program != *.yaml ]] || name=etcd least=0 factor=70
printf 'duration: 60s\ncluster: {nodes: 3}\nalgorithm: raft\nfaults: [{every: 20s, for: 3s, crash: leader}]\n' >crashes.yaml

{ time ends_with 0 sweep crashes.yaml --program "$program" --seeds "1..${SEEDS:-100}" --jobs 1 --db runs.db; } 2>took
awk -v events="$(sqlite3 runs.db 'SELECT sum(events) FROM run')" -v seconds=$((60 * ${SEEDS:-100})) -v name=$name -v least=$least -v factor=$factor \
    -v machine="$(machine_speed)" '{
    speed = events / ($1 + $2)
    printf "%s: %d events per processor second, %d times real time; the machine has the speed %s\n", name, speed, seconds / ($1 + $2), machine
    exit speed < least * machine || seconds / ($1 + $2) < factor * machine }' took
