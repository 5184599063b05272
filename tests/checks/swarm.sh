#!/usr/bin/env bash
# swarm [RUNS]: check all invariants and liveness under random scenarios and faults, by default in 3000 runs, and a tenth as many each of systems and members
source tests/checks/library

need_program
runs=${1:-3000}

swarm() { # scenario, runs, then options
    local db=build/$1.db negative
    rm -f "$db"
    build/conclave sweep "$1" --seeds "1..$2" --db "$db" "${@:3}"
    negative=$(sqlite3 "$db" "SELECT algorithm, seed FROM run WHERE id IN (SELECT run_id FROM metric WHERE value < 0
        UNION SELECT run_id FROM election WHERE decided_ns < started_ns OR decided_ns < vacant_ns OR recognized_ns < decided_ns
        UNION SELECT run_id FROM outage WHERE end_ns < begin_ns UNION SELECT run_id FROM leadership WHERE end_ns < begin_ns)")
    [ -z "$negative" ] || die "these runs of $1 have a negative duration: $negative"
}
# The mix must reach calm and wild runs. The scenario does not ask for that, because users also run it with one algorithm.
mix='disturbances > 0, sometimes: liveness_checks > 1, sometimes: split_brain_events > 0, sometimes: split_votes > 10'
swarm swarm "$runs" --set "expect=[safety_violations == 0, $mix, sometimes: availability < 20%, sometimes: availability > 99%]"
swarm swarm-systems $(((runs + 9) / 10)) --set 'expect=[safety_violations == 0, sometimes: liveness_checks > 0]'
swarm swarm-members $(((runs + 9) / 10))
