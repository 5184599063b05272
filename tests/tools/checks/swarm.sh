#!/usr/bin/env bash
# swarm [RUNS]: check all invariants and liveness under random scenarios and faults, by default in 3000 runs, and a tenth as many each of systems and members, and a third of locks
source tests/tools/checks/library

need_program
runs=${1:-3000}
databases=()

swarm() { # name, runs, then the scenario and options
    local db=build/$1.db negative
    rm -f "$db"
    databases+=("$db")
    build/conclave sweep "${@:3}" --seeds "1..$2" --db "$db"
    negative=$(sqlite3 "$db" "SELECT algorithm, seed FROM run WHERE id IN (SELECT run_id FROM metric WHERE value < 0
        UNION SELECT run_id FROM election WHERE decided_ns < started_ns OR decided_ns < vacant_ns OR recognized_ns < decided_ns
        UNION SELECT run_id FROM outage WHERE end_ns < begin_ns UNION SELECT run_id FROM leadership WHERE end_ns < begin_ns)")
    [ -z "$negative" ] || die "these runs of $1 have a negative duration: $negative"
}
# The mix must reach calm and wild runs. The scenario does not ask for that, because users also run it with one algorithm.
# A goal that needs downtime also permits the runs that stay down.
mix='disturbances > 0, sometimes: liveness_checks > 1, sometimes: leader_overlaps > 0, sometimes: split_votes > 10'
swarm swarm "$runs" swarm --set "expect=[$mix, sometimes: availability < 20%, sometimes: availability > 99%]"
swarm swarm-systems $(((runs + 9) / 10)) swarm-systems --set 'expect=[sometimes: liveness_checks > 0, sometimes: downtime.total > 0s]'
swarm swarm-members $(((runs + 9) / 10)) swarm-members
swarm swarm-locks $(((runs + 2) / 3)) swarm-locks
swarm swarm-lock-systems $(((runs + 99) / 100)) swarm-systems --vary system=consul_lock,etcd_lock,postgres_lock,redis_lock --quiet

# Those runs often excuse an invariant. The mild ones make up for that, so their number is fixed.
mild=(tests/tools/checks/swarm-mild.yaml --quiet)
swarm swarm-mild-main 300 "${mild[@]}" --vary algorithm=raft,bully,lease,lock
others=$(build/conclave list algorithms --json | python3 -c 'import json, sys
print(*sorted({a["name"] for a in json.load(sys.stdin)["algorithms"]} - {"raft", "bully", "lease", "lock"}), sep=",")')
swarm swarm-mild-others 20 "${mild[@]}" --vary "algorithm=$others"
python3 tests/tools/checks/in_force.py build/conclave "${databases[@]}"
