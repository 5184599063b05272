#!/usr/bin/env bash
# verdicts.sh CONCLAVE: `fuzz` passes a correct server, whatever its habits, and tells different failures apart.
# shellcheck disable=SC2016
source "$(dirname "$0")/library"
${CC:-cc} "$root/tests/compatibility/native/elector.c" -o elector
all='logs: [leads: "leader {term}", stands: "candidate {term}", steps_down: "follower {term}"]'
# fuzzes STATUS QUIRKS LINE…
fuzzes() {
    printf '%s\n' 'name: trial' 'command: ./elector ${index} '"$2" 'invariants: []' 'options: {timeout: 2s}' 'patience: timeout' "${@:3}" >trial.yaml
    rm -f trial-bug*
    ends_with "$1" fuzz --program trial.yaml --set cluster.nodes=3 --runs 2 --program-timeout 120s --junit junit.xml
}

fuzzes 0 '' 'logs: [leads: "leader {term}"]' && says 'no test checks agreement' && omits 'Wall clocks'
fuzzes 0 seeds-seconds "$all" && says 'Wall clocks differ'
fuzzes 1 'exits-deposed exits-restarted' "$all" && says 'is deposed' 'has restarted' trial-bug-2.yaml && omits trial-bug-3.yaml
fuzzes 1 'retires waits' "$all" 'expected_exits: [retires]' && matches 'start +FAIL .*no usable leader'
says 'fails before its fault' && inside trial-bug.yaml omits all.leader
follows="${all%]}, follows: 'following {peer}']"
fuzzes 1 names-itself "$follows" && says inconclusive '`id: ${index}`' && omits 'No bug found'
fuzzes 0 names-itself "$follows" 'id: ${index}' && omits inconclusive
