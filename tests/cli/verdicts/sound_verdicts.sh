#!/usr/bin/env bash
# sound_verdicts.sh CONCLAVE: no verdict is green for what the runs did not show, and `--runs auto` runs until it can tell.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' "$@" >s.yaml; }
slow='raft: {election_timeout: 2s..12s, heartbeat_interval: 1s}'
# Finished runs and stored ones get the same verdict.
judges() { # VERDICT RUNS
    rm -f s.db
    ends_with 0,1 run s.yaml --runs "$2" --json --db s.db && is 'scenarios[0].objectives[0].verdict' "$1"
    local objective
    objective=$(json 'scenarios[0].objectives[0]')
    ends_with 0,1 compare s.db --metric elections --json && is '[0].variants[0].objectives[0]' "$objective"
}
rows() { [ "$(sqlite3 "$1" "$2")" = "$3" ] || fail "$2 gives $(sqlite3 "$1" "$2"), not $3"; }

# ---- A failover that was cut off proves nothing ----
scenario "$slow" 'duration: 5m' 'settle: 30s' 'faults: [{every: 30s, for: 4s, isolate: leader}]' 'objectives: [failover_time.p90 < 5s]'
judges not_tested 50
rows s.db 'SELECT DISTINCT outcome, entry FROM conclave_leader_loss ORDER BY 1' $'returned|faults.0\nsuccessor|faults.0'
ends_with 1 compare s.db && says 'slow failovers were cut off by the end of faults.0'
# The leader always returns after these pauses, so they test no failover. A restarted leader does not return.
scenario 'raft: {election_timeout: 1s..2s, heartbeat_interval: 300ms}' 'duration: 30s' 'objectives: [failover_time.p90 < 6s]' \
    'faults: [{at: 10s, for: 10ms, crash: leader}, {at: 20s, for: 100ms, pause: leader}]'
judges passed 50
rows s.db 'SELECT DISTINCT entry, outcome FROM conclave_leader_loss ORDER BY 1' $'faults.0|successor\nfaults.1|returned'
rows s.db "SELECT count(*) FROM conclave_metric WHERE name IN ('leader_changes', 'spurious_elections')" 100

# ---- Runs before 0.9.0 did not record which failovers were cut off ----
judges_old() { # VERDICT STATUS-WITH-STRICT
    rm -f s.db
    ends_with 0,1 sweep s.yaml --runs 60 --db s.db
    sqlite3 s.db "DELETE FROM conclave_leader_loss; UPDATE run SET version = '0.8.0'"
    ends_with 0,1 compare s.db --metric failover_time.p90 --json && is '[0].variants[0].objectives[0].verdict' "$1"
    mv out old.json
    ends_with "$2" compare s.db
}
scenario 'duration: 5s' 'faults: [{at: 2s..3s, for: 180ms, pause: leader}]' 'objectives: [failover_time.p90 < 250ms]'
judges_old not_tested 1 && says 'before 0.9.0' && inside old.json is '[0].variants[0].objectives[0].high' ''
scenario 'duration: 5s' 'faults: [{at: 2s..3s, for: 180ms, pause: leader}]' 'objectives: [failover_time.p90 < 10ms]'
judges_old failed 1
scenario 'duration: 3s' 'faults: [{at: 1s..2990ms, every: 1m, crash: leader}]' 'objectives: [failover_time.p50 < 1s]'
judges_old not_tested 1
# keepalived's paused master keeps its address, so these runs have no outage.
printf '%s\n' 'algorithm: vrrp' 'cluster: {nodes: 2}' 'duration: 30s' 'faults: [{at: 10s..11s, for: 1s..9s, pause: leader}]' \
    'objectives: [failover_time.p50 < 10s]' >s.yaml
judges_old not_tested 1
for fault in 'for: 2s, pause: leader' 'for: 10ms, crash: leader'; do
    scenario 'duration: 8s' "faults: [{at: 2s..3s, $fault}, {at: 1s, for: 50ms, pause: follower}]" 'objectives: [failover_time.p90 < 1s]'
    judges_old passed 0
done

# ---- A small outage in a few runs proves no more than none ----
scenario 'duration: 1m' 'objectives: [downtime.total < 3s/1h]' 'faults: [{every: "exponential(5m)", for: 2s, crash: leader}]'
judges too_few_runs 40 && holds "j ->> '\$[0].variants[0].objectives[0].estimate' > 0"

# ---- `settle` dilutes no rate, and inflates none ----
scenario 'duration: 10s' 'settle: 10s' 'faults: [{at: 3s, for: 3s, pause: leader}]' 'objectives: [elections < 300/h]'
judges failed 40 && is '[0].variants[0].objectives[0].estimate' 360
scenario 'duration: 10s' 'settle: 10s' 'network: {latency: "lognormal(20ms, 1.5)"}' 'objectives: [elections < 1800/h]'
judges passed 60
scenario 'duration: 6s' 'settle: 6s' 'faults: [{at: 2s, for: 1s, pause: majority}]' 'objectives: [availability > 85%]'
judges not_tested 50

# The outage that was not drawn lasts three timeouts, or 36 s, however small the budget is.
scenario "$slow" 'duration: 1m' 'objectives: [downtime.total < 1m/1h]'
judges too_few_runs 120
judges passed 140
# If the leader nearly always returns, the few failovers that ended are the fastest ones.
scenario "$slow" 'duration: 5m' 'settle: 20s' 'faults: [{every: 20s, for: 1500ms, isolate: leader}]' 'objectives: [failover_time.mean < 3s]'
judges not_tested 100

# ---- Faults that meet no write ----
goal=(--set 'expect=[messages > 0]')
scenario 'duration: 10s' 'faults: [{at: 3s, for: 3s, disk_stall: leader}]'
ends_with 0 run s.yaml && ends_with 1 sweep s.yaml --runs 3 --db idle.db "${goal[@]}" && says 'met no write'
matches '^FAIL  not everything was tested' '^Result: FAILED'
ends_with 0 sweep s.yaml --runs 3 --each-fault --vary algorithm=raft,bully --db cells.db \
    --set 'faults=[{at: 3s, for: 3s, disk_stall: leader}, {at: 3s, crash: leader}]'
says 'fault had no effect'
ends_with 0 sweep s.yaml --runs 20 --each-fault --vary algorithm=raft,bully --db stars.db --set duration=20s \
    --set 'workload={interval: 100ms, guard: auto}' --set 'faults=[{at: 3s, for: 8s, disk_stall: leader}, {at: 7s..8s, crash: leader}]'
matches 'disk_stall leader .* none, fault had no effect'
# Beside a crash, neither a rare stall nor an idle fault hides the winner.
beside=(s.yaml --runs 20 --vary 'algorithm=raft,lease' --vary 'cluster.nodes=3,5' --vary 'network.loss=0%,1%' --set duration=30s)
ends_with 0 sweep "${beside[@]}" --db rare.db --set 'faults=[{at: 10s..12s, crash: leader}]' --set 'hiccups=[{pause: all, every: "exponential(30d)", for: 1s}]'
matches '^Best of those that pass: raft with 0% loss' && omits 'had no effect'
ends_with 0 sweep "${beside[@]}" --db beside.db --set 'faults=[{at: 3s, for: 3s, disk_stall: leader}, {at: 10s..12s, crash: leader}]'
matches '^Best of those that pass: raft with 0% loss'
ends_with 0 run s.yaml "${goal[@]}" --set workload.interval=100ms
scenario 'duration: 20s' 'workload: {interval: 5s, guard: auto}' 'faults: [{at: 11s, for: 1s, isolate: leader}]'
ends_with 0 run s.yaml "${goal[@]}"
ends_with 1 run s.yaml --set 'expect=[lost_writes == 0]' && says 'met no write'
ends_with 1 run s.yaml --set 'expect=[write_outage.max < 1s]' --set 'faults=[]'
ends_with 0 run s.yaml --set 'expect=[write_outage.max < 6s]' --set 'faults=[]'
# A write that meets one fault says nothing about another one.
for kind in pause disk_stall; do
    scenario 'duration: 9s' 'workload: {interval: 1s, guard: auto}' 'expect: [lost_writes == 0]' \
        "faults: [{at: 1500ms, for: 1s, $kind: all}, {at: 4300ms, for: 50ms, $kind: all}]"
    ends_with 1 run s.yaml --json && is 'untested.faults[0].entry' faults.1
    ends_with 0 run s.yaml --set faults.1.for=1s
done
# One occurrence without a target does not excuse the others.
for kind in pause disk_stall; do
    scenario 'duration: 4s' 'phases: fixed' 'workload: {interval: 1s, guard: auto}' 'expect: [lost_writes == 0]' \
        "faults: [{every: 130ms, for: 1ms, $kind: leader}]"
    ends_with 1 run s.yaml --json && is 'untested.faults[0].reason' no_write
    ends_with 0 run s.yaml --set workload.interval=10ms
done
# Neither do the runs in which `chance` left the fault out.
scenario 'duration: 4s' 'workload: {interval: 1s, guard: auto}' 'expect: [lost_writes == 0]' \
    'faults: [{when: any leads, chance: 50%, for: 1ms, pause: it}]'
ends_with 1 run s.yaml --runs 10 && says 'met no write'
ends_with 0 run s.yaml --runs 10 --set faults.0.for=50ms --set workload.interval=10ms
# Nor do the runs that have drawn other faults.
crash='{at: 2s, crash: leader}' stall='{at: 2s, for: 50ms, disk_stall: leader}'
for draw in "faults: [[$stall], [$crash]]" "faults: [[$stall], []]" "faults: [[$stall], [$crash, $stall]]" \
    'faults: [[{when: any leads, chance: 0.001%, crash: it}], []]' 'hiccups: [[{pause: all, every: 100h, for: 1s}], []]'; do
    scenario 'duration: 4s' "draw: {$draw}"
    rm -f s.db
    ends_with 1 run s.yaml "${goal[@]}" --runs 10 --db s.db
    ends_with 1 compare s.db
done
scenario 'duration: 4s' 'network: {transport: tcp}' 'draw: {chaos: [{faults: 3, kinds: [duplicate]}, {faults: 0}]}'
ends_with 1 run s.yaml "${goal[@]}" --runs 10 --db chaos.db
ends_with 1 compare chaos.db
scenario 'duration: 4s' "draw: {faults: [[$stall], [$crash]]}"
ends_with 0 sweep s.yaml --runs 10 --db drawn.db
ends_with 0 compare drawn.db --metric elections && says 6/10
rows drawn.db "SELECT count(*) FROM conclave_summary WHERE drawn_faults = 'faults.0=disk_stall'" 6
# One run in which a drawn fault meets a write has tested it.
scenario 'duration: 4s' 'workload: {interval: 100ms}' "draw: {faults: [[${stall/2s/1s..2s}], [$crash]]}"
ends_with 0 sweep s.yaml "${goal[@]}" --runs 20 --db met.db
rows met.db "SELECT count(*) > 0 FROM conclave_miss WHERE reason = 'no_write'" 1
ends_with 0 compare met.db
# A stall has met a write, even if the run or the process ends before the stall does.
scenario 'duration: 4s' 'workload: {interval: 100ms}' 'faults: [{at: 2s, disk_stall: follower}]'
ends_with 0 run s.yaml "${goal[@]}"
ends_with 0 run s.yaml "${goal[@]}" --set 'faults=[{at: 2s, for: 1s, disk_stall: n1}, {at: 2500ms, for: 1s, crash: n1}]'
ends_with 1 run s.yaml "${goal[@]}" --set workload.interval=3s --set faults.0.at=3500ms --set phases=fixed_writes
ends_with 1 run s.yaml "${goal[@]}" --json --set 'faults=[{at: 1s, disk_stall: n1}, {at: 2050ms, for: 1ms, disk_stall: n2}]' &&
    is 'untested.faults[0].entry' faults.1

# ---- --runs auto ----
scenario 'duration: 2s' 'phases: fixed' 'faults: [{at: 1s, crash: leader}]' 'objectives: [failover_time.p50 < 200ms]'
ends_with 0 run s.yaml --runs auto --jobs 1 --json --db auto.db && is 'scenarios[0].objectives[0].verdict' passed
holds "j ->> '\$.scenarios[0].runs' IN (256, 512, 1024)"
mv out one.json
ends_with 0 run s.yaml --runs auto --jobs 3 --json && cmp out one.json
objective=$(json 'scenarios[0].objectives[0]')
ends_with 0 compare auto.db --metric elections --json && is '[0].variants[0].objectives[0]' "$objective"
for wrong in '--shard 0/2' '--seeds 1..9' '--until lost_time±5%'; do
    # shellcheck disable=SC2086
    refuses '--runs' sweep s.yaml --runs auto $wrong
done
ends_with 0 sweep s.yaml --runs 100 --shard 1/2 --db part.db --set 'objectives.0=failover_time.p50 < 1ms' && says 'a shard judges no objective'

# A variant that has failed gets no more seeds, and --resume reaches the same result.
auto=(sweep s.yaml --runs auto --vary 'raft.election_timeout=300ms..600ms,150ms..300ms' --set 'objectives.0=failover_time.p50 < 195ms')
ends_with 1 "${auto[@]}" --db two.db --json && is 'variants[0].runs' 256 && holds "j ->> '\$.variants[1].runs' > 256"
mv out whole.json
sqlite3 two.db 'DELETE FROM run WHERE seed > 300; UPDATE sweep SET shards = -1'
ends_with 1 compare two.db && says '--resume'
refuses 'with --runs auto' sweep s.yaml --runs 65536 "${auto[@]:4}" --db two.db --resume
ends_with 1 "${auto[@]}" --db two.db --json --resume --jobs 1 && cmp out whole.json

# ---- The winner never has more split brain ----
printf '%s\n' 'duration: 100s' 'algorithm: lease' 'cluster: {nodes: 2}' 'network: {transport: datagram}' 'settle: 40s' \
    'faults: [{at: 20s..30s, for: "lognormal(6s, 0.9)", pause: leader}]' >lease.yaml
ends_with 0 sweep lease.yaml --runs 400 --vary lease.lease_duration=30s,15s && says 'No choice: every variant is unsafe'

# ---- A regression test is one command ----
scenario 'duration: 5s' 'faults: [{at: 2s..3s, for: "lognormal(200ms, 0.6)", pause: leader}]'
{ echo 'scenario: renamed'; cat s.yaml; } >new.yaml
mkdir temporary
export TMPDIR=$work/temporary
ends_with 0 compare new.yaml --against s.yaml && says 'No regression found' '4096 old, 4096 new'
# Failovers become rarer, but each takes twice as long.
ends_with 1 compare new.yaml --against s.yaml --set raft.election_timeout=300ms..600ms --metric failover_time.mean --junit r.xml
matches 'WORSE +failover_time.mean' && inside r.xml says 'conclave run new.yaml --seed'
ends_with 1 compare new.yaml --against s.yaml --runs 20 --set 'expect=[elections > 5]' && says 'fails the check `elections > 5`'
{ cat s.yaml; echo 'expect: [elections > 5]'; } >failing.yaml
ends_with 1 compare failing.yaml --against failing.yaml --runs 20 && matches '^A check fails'
# Equal runs are not worse, although only the new ones have this objective.
ends_with 1 compare new.yaml --against s.yaml --runs 50 --set 'objectives=[downtime.total < 1ms]' && omits 'WORSE|Regression'
{ cat s.yaml; echo 'objectives: [downtime.total < 1s]'; } >limited.yaml
ends_with 0 compare new.yaml --against limited.yaml --runs 50 && says 'Only the old runs have the objective'
ends_with 1 compare limited.yaml --against limited.yaml --runs 50 --tolerance 10000% --set 'faults.0={at: 2s, crash: all}'
matches 'WORSE +objective'
# Five runs show a large regression; fewer do not.
scenario 'duration: 30s' 'faults: [{at: 15s..16s, crash: leader}]'
ends_with 1 compare s.yaml --against s.yaml --set raft.election_timeout=3s..6s --runs 5 && matches 'WORSE +downtime.max'
ends_with 1 compare s.yaml --against s.yaml --set raft.election_timeout=3s..6s --runs 4 && matches '^Cannot tell'
# An objective gets the runs that it needs, also after a regression. An undecided one has not failed.
scenario 'duration: 3s' 'faults: [{at: 1s, crash: leader}]' 'objectives: [failover_time.p99 < 2s]'
ends_with 1 compare s.yaml --against s.yaml --set raft.election_timeout=200ms..400ms --json
is 'variants[0].new_runs' 1024 && omits 'failover_time.p99'
ends_with 1 compare s.yaml --against s.yaml --runs 20 && matches '^A check is undecided' && omits 'fails'
refuses 'two scenarios or two databases' compare new.yaml --against auto.db
refuses 'needs two scenarios' compare auto.db --against auto.db --runs 5
refuses missing.yaml compare new.yaml --against missing.yaml
rmdir temporary
