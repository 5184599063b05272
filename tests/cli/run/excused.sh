#!/usr/bin/env bash
# excused.sh CONCLAVE: every result says that invariants were excused, and no status changes for that.
source "$(dirname "$0")/../../library"
cd "$work"

# The wiped majority elects a second leader of term 1 if the isolated one is n2.
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 4s' 'expect: [leader_changes < 9]' \
    'faults: [{at: 2s, isolate: leader}, {at: 2001ms, wipe: [n1, n3]}]' >wipe.yaml
row() { query "SELECT value ->> '\$.$1' FROM answer, json_tree(j) WHERE type = 'object' AND value ->> 'topic' = 'invariants'"; } # PATH
has() { [ "$(row "excused.$1")" = "$2" ] || fail "excused.$1 is '$(row "excused.$1")', not '$2'"; }                               # PATH VALUE

ends_with 0 run wipe.yaml --seed 1 --json --junit one.xml
has runs 1 && has violated_runs 1 && has 'violated[0]' election_safety && has assumptions '["durable storage"]'
line=$(row text | tail -1)
inside one.xml says "$line"
ends_with 0 run wipe.yaml --seed 1 --quiet && says "$line"

# The excuse lifts only the automatic failure.
ends_with 1 run wipe.yaml --seed 1 --json --set 'expect=[safety_violations == 0]'
holds "j ->> '\$.metrics.safety_violations' > 0"
ends_with 0 run wipe.yaml --seed 1 --set 'expect=[safety_violations == 0]' --set 'faults=[{at: 2s, crash: n1}]'

# ---- Many runs, also when they are read back ----
ends_with 0 run wipe.yaml --runs 5 --json
has runs 5 && has first_seed 1
line=$(row text | tail -1) numbers=$(row excused)
tells() { # STATUS ARGUMENT…
    in_full "$@" --junit tests.xml
    says "$line"
    omits 'none violated' 'no invariant violation'
    inside tests.xml says "$line"
}
cp wipe.yaml again.yaml
tells 0 run wipe.yaml --runs 5
tells 0 run wipe.yaml --runs 5 --quiet
tells 0 run wipe.yaml again.yaml --runs 5
tells 1 run wipe.yaml --runs 5 --set 'expect=[elections == 0]'
tells 1 sweep wipe.yaml --runs 5 --db failed.db --set 'expect=[elections == 0]'
tells 0 sweep wipe.yaml --runs 5 --db quiet.db --quiet --set 'expect=[]'
tells 0 sweep wipe.yaml --runs 5 --db s.db
tells 0 sweep wipe.yaml --runs 5 --db s.db --resume --quiet
ends_with 0 merge merged.db s.db
tells 0 compare merged.db
ends_with 0 sweep wipe.yaml --runs 5 --db s.db --resume --json
[ "$(row excused)" = "$numbers" ] || fail 'the stored runs give other numbers'
ends_with 0 compare merged.db --json
holds "j ->> '\$[0].variants[0].excused' = '$numbers'"
ends_with 0 sweep wipe.yaml --runs 5 --db two.db --vary raft.pre_vote=false,true && says '10 of 10 runs broke an assumption'
ends_with 0 sweep wipe.yaml --runs 5 --db steps.db --set 'steps=[wait: 3s]' && says '5 of 5 runs broke an assumption'

# ---- Excused is not violated, and unknown is not 0 ----
ends_with 0 run wipe.yaml --runs 5 --json --set 'algorithm=lease' --set lease.lease_duration=30s --set clock.drift=300ppm
has runs 5 && has invariants '["lease_exclusive"]' && has violated_runs 0 && has first_seed ''
ends_with 0 run wipe.yaml --runs 5 --json --set 'faults=[]' && has runs 0
sqlite3 s.db 'UPDATE conclave_summary SET invariants_excused = NULL'
ends_with 0 sweep wipe.yaml --runs 5 --db s.db --resume --json && has runs ''
ends_with 0 compare s.db --json
holds "j ->> '\$[0].variants[0].excused' IS NULL"
