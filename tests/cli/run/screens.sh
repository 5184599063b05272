#!/usr/bin/env bash
# screens.sh CONCLAVE: the layout of `run` and `why`.
source "$(dirname "$0")/../../library"
cd "$work"
scenario() { echo "{cluster: {nodes: 3}, $1}" >s.yaml; }

# ---- A screen fits, and --all only appends ----
for command in 'run quickstart' 'run latency-storm' 'run quickstart --runs 3' 'run stories/lease' 'why quickstart' 'why latency-storm --no-advice'; do
    read -ra words <<<"$command"
    COLUMNS=80 ends_with 0 "${words[@]}" && cp out screen
    [ "$(wc -l <screen)" -le 24 ] || fail 'the screen is too long'
    COLUMNS=80 ends_with 0 "${words[@]}" --all
    [[ $(cat out) == "$(cat screen)"?* ]] || fail '--all does not append to the screen'
done

# ---- The first command of a user checks everything ----
for runs in 1 100; do
    ends_with 0 run quickstart --runs $runs && omits SKIP
done

# ---- Folded events keep the fault, the incident and its end. Next has the name, wherever the file is ----
CONCLAVE_SCENARIOS=$root/scenarios ends_with 0 run latency-storm
matches '…  ' ' 60.000 s  all messages take' ' s  election storm' ' 12[0-9.]+ s  n. leads' '^  downtime.max +59' '^Next: conclave why latency-storm --seed 1$'
[ "$(grep -c ^WARN out)" = 3 ] || fail 'not one warning for each problem'
ends_with 0 run latency-storm --json && warns_of 'storms downtime leader_changes'

# ---- Each one-time fault has a line, and recurring ones are counted ----
scenario "algorithm: raft, duration: 2m, faults: [$(printf '{name: crash %s, at: %s0s, for: 2s, crash: leader}, ' 1 1 2 2 3 3 4 4 5 5 6 6 7 7 8 8)
    {every: 3s, for: 10ms, pause: follower}]"
ends_with 0 run s.yaml && matches '…  [0-9]+ faults'
[ "$(grep -c 'crashes for 2 s ("crash [1-8]")' out)" = 8 ] || fail 'a one-time fault is hidden'

# ---- A run says what it has not shown ----
scenario 'algorithm: lease, duration: 2m, lease: {lease_duration: 10s}, faults: [{at: 30s, for: 15s, pause: leader}]'
ends_with 0 run s.yaml && matches '^WARN  split_brain' '^SKIP .*lease_exclusive' '^OK    no storm$'
ends_with 0 run stories/lease/holder-crashes --all && matches 'downtime +not measured'
ends_with 0 why quickstart && says 'the only one tried' 'Next: conclave run quickstart --runs 100'

# ---- A value that the end of the run has cut off is a lower bound, and no other value is ----
scenario 'algorithm: raft, duration: 9s, faults: [{at: 2s, crash: leader}, {at: 5s, crash: leader}], expect: [failover_time.max < 2s, startup_time < 2s]'
ends_with 1 run s.yaml && matches '^FAIL .* is ≥ 4 s$' '^PASS .* is [0-9]+ ms$'
ends_with 1 run s.yaml --runs 2 && matches '^  downtime.total +≥ 4.* ≥ 4'
ends_with 0 why s.yaml --no-advice && says 'it is ≥ 4 s' 'In one of the outages'
ends_with 0 shrink s.yaml && says 'the left side is ≥ ' && matches '^  WARN  stays_down'

scenario 'algorithm: raft, duration: 10s, raft: {election_timeout: 1s..2s}, faults: [{at: 9.5s, every: 1h, crash: leader}]'
ends_with 0 why s.yaml --no-advice && says 'at least 500 ms'

# ---- The median of a maximum is over the runs, and not over their outages ----
scenario 'algorithm: raft, duration: 30s, workload: {interval: 50ms},
    faults: [{at: 4s, for: 1s, crash: leader}, {at: 8s, for: 1s, crash: leader}, {at: 15s, for: 8s, pause: all}]'
ends_with 0 run s.yaml --runs 5 && matches '^  write_outage.max +8'
ends_with 0 sweep s.yaml --runs 5 --db maximum.db && matches '^  write_outage.max +8'

# ---- A failed expectation shows the value of the comparison that fails ----
scenario 'algorithm: raft, duration: 9s, faults: [{at: 2s, crash: leader}], expect: [failover_time.max < 2s and elections == 0]'
ends_with 1 run s.yaml && matches '^FAIL .* elections is 1$'

# ---- `why` repeats --for as typed, and counts the rounds of an outage that took several timeouts ----
scenario 'algorithm: raft, phases: fixed, duration: 30s, network: {latency: 1ms..5ms, loss: 2%}, faults: [{at: 10s, for: 5s, crash: leader}]'
ends_with 0 why s.yaml --seed 941 --no-advice --for 'failover_time.max > 600ms'
matches '^Problem  failover_time.max > 600ms holds' '^How +2 rounds failed' && omits 'In one of the outages'

# ---- Without --for, `shrink` keeps the worst warning ----
scenario 'algorithm: lease, duration: 2m, lease: {lease_duration: 10s}, faults: [{at: 30s, for: 15s, pause: leader}]'
ends_with 0 shrink s.yaml -o small.yaml && ends_with 0 run small.yaml --json && is metrics.split_brain 1

# ---- Stale writes get a warning without split brain, too ----
scenario 'algorithm: raft, duration: 9s, raft: {leader_lease: true}, faults: [{at: 5s..6s, for: 3s, isolate: leader}],
    workload: {interval: 20ms, duration: 100ms, acknowledged_by: resource}'
ends_with 0 run s.yaml --runs 20 && matches '^WARN  stale_writes' '^OK .*split brain'
ends_with 0 sweep s.yaml --runs 20 --db stale.db && matches '^WARN  stale_writes'

# ---- A sweep of one variant has the checks of `run` ----
same_marks() { # STATUS OPTION…
    ends_with "$1" run s.yaml --runs 5 "${@:2}" && grep -oE '^(FAIL|UNDECIDED|WARN|NOTE|PASS|OK|Result:) +[^ ]+' out >marks
    ends_with "$1" sweep s.yaml --runs 5 --db marks.db --replace "${@:2}"
    grep -oE '^(FAIL|UNDECIDED|WARN|NOTE|PASS|OK|Result:) +[^ ]+' out | cmp -s marks || fail 'the checks differ' marks out
}
scenario 'algorithm: raft, duration: 30s'
same_marks 0 --set 'faults=[{at: 29990ms, crash: leader}]'
same_marks 0 --set 'faults=[{at: 0s, for: 3s, crash: all}, {at: 5s, for: 20s, crash: all}]'
same_marks 1 --set 'faults=[{at: 5s, crash: leader}]' --set 'expect=[elections == 0]'
same_marks 1 --max-events 700 && matches '^Next: conclave run s.yaml --seed'
ends_with 0 sweep s.yaml --runs 6 --shard 1/3 --db shard.db && says 'seeds 2..5, of which shard 1/3 has 2'

# ---- --quiet is silent about a pass, but not about an undecided objective ----
scenario 'algorithm: raft, duration: 3s, faults: [{at: 1s..2s, crash: leader}], objectives: [failover_time.p99 < 2s]'
ends_with 0 run s.yaml --seed 1 --quiet && matches ^UNDECIDED
ends_with 1 sweep s.yaml --runs 2 --quiet && matches ^UNDECIDED
ends_with 0 run s.yaml --quiet --set 'objectives=[]' && omits .

# ---- A hint leads to a key that does what was meant ----
hints() { scenario "duration: 9s, $2" && refuses "$1" run s.yaml; }
hints '`failure_timeout: 500ms`' 'algorithm: bully, timeout: 500ms'
hints '`detection_timeout`' 'algorithm: bully, bully: {timeout: 1s}'
hints '`retry_period`' 'algorithm: lease, lease: {renew: 3s}'
hints '`expect: ' 'algorithm: raft, thresholds: [storms == 0]'
hints 'faults: [' 'algorithm: raft, clock_drift: 1%'
hints 'one more group' 'algorithm: raft, faults: [{at: 1s, partition: [[n1], rest]}]'
refuses '`--runs`' run quickstart -n 3
refuses '`--json`' run quickstart --export-json
