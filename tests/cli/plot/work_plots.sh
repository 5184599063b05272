#!/usr/bin/env bash
# work_plots.sh CONCLAVE: the database and the plots tell a leader's work from its role.
source "$(dirname "$0")/../../library"
cd "$work"
cat >work.yaml <<'END'
duration: 3m
algorithm: raft
failure_timeout: 5s
cluster: {nodes: 3}
raft: {check_quorum: true, pre_vote: true}
workload: {interval: 1s, guard: none, warm_up: 10s, wind_down: 30s, watchdog: 30s}
faults:
  - {at: 30s, for: 50s, isolate: leader}
  - {at: 100s, hang: leader}
  - {when: any campaigns, while_leading: true, busy: it}
END
is_true() { # SQL that may read the table `drawn`
    [ "$(sqlite3 :memory: '.import --csv drawn.csv drawn' "ATTACH 'work.db' AS stored" "SELECT $1")" = 1 ] || fail "not true: $1" drawn.csv
}

ends_with 0 run work.yaml --seed 1 --db work.db
ends_with 0 replay work.db --run 1
ends_with 0 plot work.db --kind leadership --csv drawn.csv -o drawn.gp
is_true "group_concat(round(\"end\" - begin, 3)) = '10.0,10.0,10.0' FROM drawn WHERE part_name = 'warm_up'"
is_true "round(\"end\" - begin, 3) = 30 FROM drawn WHERE part_name = 'wind_down'"
is_true "0 + begin = 100 FROM drawn WHERE part_name = 'hang'"
# The split brain begins only after the successor's warm-up.
is_true "abs(begin - begin_ns / 1e9) + abs(\"end\" - end_ns / 1e9) < 0.001 FROM drawn, conclave_split_brain WHERE part_name = 'split_brain'"
# The hang explains its outage, and the election after the watchdog's kill.
is_true "kind = 'hang' FROM outage o JOIN fault f ON f.number = o.fault WHERE o.cause = 'hang'"
is_true "kind = 'hang' FROM election e JOIN fault f ON f.number = e.fault WHERE e.trigger = 'crash'"
is_true "reason = 'not_leading' FROM conclave_miss"

ends_with 0 plot work.db --kind lanes --x-range 90s..160s --terminal
matches 'no usable leader, ' '==###' '///=='
omits 'no leader' 'wind-down'
ends_with 0 timeline work.yaml --seed 1 --from 20s --to 90s -o timeline.svg
inside timeline.svg says 'warm-up' 'wind-down'
inside timeline.svg omits 'hang:'

# A run that this program does not repeat gets no hatching from another run.
sqlite3 work.db 'UPDATE run SET seed = 2'
ends_with 0 plot work.db --kind lanes --terminal
says 'could not be repeated'
omits '///'

# A warm-up after an ordinary failover is no defect of a variant, but a hang without a watchdog is.
compare_with() { # fault
    ends_with 0 sweep work.yaml --db "$1.db" --runs 5 --vary algorithm=raft,lease --set workload.warm_up=60s --set workload.watchdog=0s \
        --set duration=10m --set "faults=[{at: 80s, for: 5m, $1: leader}]"
    ends_with 0 compare "$1.db"
}
compare_with crash
omits 'highly available' 'far longer than a failover'
compare_with hang
says 'highly available'
