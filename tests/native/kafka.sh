#!/usr/bin/env bash
# kafka.sh CONCLAVE LIBS: the server file of Kafka's controllers fails over after a crash. LIBS is the folder with the jars.
# Conclave repeats the run, so this checks determinism, too.
libs=$(realpath "$2")
source "$(dirname "$0")/library"

cp -r "$libs" libs
ends_with 0 run crash.yaml --program kafka.yaml --program-timeout 300s --set 'faults=[{at: 4s, crash: leader}]' \
    --set duration=12s --set settle=0s
matches '4.000 s  n. stopped leading \(crash\)' '^ +([5-9]|1[01])\.[0-9]+ s  n. leads, term'
echo 'Kafka fails over'
