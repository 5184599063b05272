#!/usr/bin/env bash
# Right inputs pass, although they resemble wrong ones, which still fail.
# shellcheck source=tests/library
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { printf '%s\n' 'algorithm: raft' 'duration: 60s' 'cluster: {nodes: 5}' "$@" >s.yaml; }
crash='{at: 5s..6s, for: 3s, crash: leader}'

# ---- Rates that the author has converted ----
# The run has 60 elections per hour, each with an outage of about 0.2 s.
while read -r status expectation; do
    scenario "faults: [$crash]" "expect: ['$expectation']"
    ends_with "$status" run s.yaml
    [ "$status" = 2 ] || { ends_with 0 check s.yaml --strict && says 'computed as written'; }
done <<'END'
1 elections_per_hour * downtime.mean / 3600 < 0.1%
0 elections_per_hour * downtime.mean / 3600 < 1%
0 elections / 60s * 3600 < 100/h
1 elections * 3600 / 60s < 50/h
0 elections / 60s < 100/h / 3600
0 elections_per_hour * downtime.mean < 36
1 elections_per_hour * downtime.mean < 3.6
1 elections_per_hour * downtime.mean / 60 / 60 < 0.1%
1 elections_per_hour / 3600 < 0.01/s
0 elections_per_hour / 3600 < 0.02/s
0 messages_per_second * 3600 < 1000000/h
1 messages_per_second * 3600 < 1000/h
0 messages_per_second < 1000000/h / 3600
2 elections_per_hour * 1h > 100
2 availability >= 1 - elections_per_hour * downtime.mean
END

# ---- A stored run keeps the forms that its release accepted ----
stored_with() { # LINE: old.db has a run whose text ends with the line
    scenario "faults: [$crash]"
    rm -f old.db
    ends_with 0 run s.yaml --db old.db
    echo "$1" >>s.yaml
    sqlite3 old.db "UPDATE run SET scenario_text = CAST(readfile('s.yaml') AS TEXT)"
}
for line in 'expect: [elections_per_hour * 1h > 100]' 'expect: [elections / 60s < elections_per_hour]'; do
    stored_with "$line"
    ends_with 2 run s.yaml
    ends_with 0 run old.db 1 --seed 2 # a new run, because the rows belong to another text
done
for line in $'expect: [elections < 5]\ndraw: {expect.0: [elections < 5, elections < 6]}' \
    'draw: {steps: [[{wait: 9s}], [{wait: 9s}, {wait: 1s}]]}'; do
    stored_with "$line"
    ends_with 0 run old.db 1 --seed 2 # a new run, because the rows belong to another text
done
stored_with 'workload: {kind: lock, interval: 1s, clients: 20000}'
ends_with 1 run old.db 1 && says 'cannot be repeated'

# ---- A fault needs a write only if it could delay one ----
while read -r status target; do
    scenario 'workload: {interval: 1s, guard: quorum}' 'phases: fixed_writes' 'expect: [write_outage.max < 5s]' \
        "faults: [{at: 5s..6s, for: 5s, isolate: leader}, {at: 20.2s, for: 100ms, pause: $target}]"
    ends_with "$status" run s.yaml --runs 10
done <<'END'
0 follower
0 [follower, follower]
1 [follower, follower, follower]
1 leader
END

# ---- Sizes ----
scenario 'workload: {interval: 100ms, clients: 20000}'
refuses clients run s.yaml
scenario
ends_with 0 check s.yaml --strict --set algorithm=bully --set cluster.nodes=300 && says '90000 messages'
