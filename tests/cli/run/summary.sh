#!/usr/bin/env bash
# summary.sh CONCLAVE: run, sweep and report show one summary, which marks only real problems.
source "$(dirname "$0")/../../library"
export CONCLAVE_SCENARIOS=$root/scenarios
cp "$root"/tests/data/summary/*.yaml "$work"
cd "$work"
marks() { # TOPICS ARGUMENT…: exactly these rows are problems, and they come first
    ends_with 0,1 run "${@:2}" --json
    warns_of "$1"
    [ -z "$1" ] || is 'summary[0].topic' "${1%% *}"
}
calm=(quickstart --set 'expect=[]')

# ---- What is marked ----
marks '' quickstart
marks '' rolling-restart
marks 'storms downtime leader_changes' storm.yaml --seed 5
marks split_brain split.yaml
is metrics.split_brain 1 && is 'summary[0].missing_expectation' 'split_brain == 0'
marks downtime "${calm[@]}" --set 'faults=[{at: 2s, for: 10s, crash: majority}]'
marks downtime "${calm[@]}" --set 'faults=[{at: 2s, for: 10s, disk_stall: all}]'
marks downtime "${calm[@]}" --set 'faults=[{at: 0s, crash: majority}]' && says 'the start took 27.1 s'
marks leader_changes "${calm[@]}" --set 'faults=[]' --set raft.pre_vote=true --set 'hiccups=[{pause: leader, every: 9s, for: 1s}]'
marks '' "${calm[@]}" --set 'faults=[{at: 9s, for: 1s, pause: leader}]'
ends_with 1 run quorum-count --variant 'count 2' --set 'expect=[]' && matches '^FAIL  invariants +[0-9]+ violations, the first at'
# Raft's stale leader cannot commit.
in_full 0 run quickstart --set 'expect=[split_brain == 0, leader_overlaps > 0]'
says 'a stale leader acted for'

# ---- Lost writes have a row only where they can be measured ----
rows_of_lost_writes="(SELECT count(*) FROM json_each(j, '\$.summary') WHERE value ->> 'topic' = 'lost_writes')"
ends_with 0 run rare.yaml --json && holds "$rows_of_lost_writes = 0"
ends_with 0 run quickstart --json && holds "$rows_of_lost_writes = 1"
lossy=(split.yaml --set workload.interval=1s)
ends_with 0 run "${lossy[@]}" && matches '^WARN  lost_writes' && says 'add `lost_writes == 0`' 'add `split_brain == 0`'
ends_with 1 run "${lossy[@]}" --set 'expect=[lost_writes == 0, split_brain == 0]' --json
is 'summary[0].missing_expectation' '' && is 'summary[1].missing_expectation' ''

# ---- Many runs ----
ends_with 0 run split.yaml --runs 20
says 'seeds 1..20' 'add `split_brain == 0`'
matches '^WARN  split_brain +in 20 of 20 runs; longest 100 s \(seed 15\)'
ends_with 0 run rare.yaml --seeds 100 && says ', seed 100' '--runs 100'
ends_with 1 run rare.yaml --runs 100 && says 'downtime.max < 300ms  violated in 2 of 100 runs (seed 22: 386 ms)'
ends_with 1 run rare.yaml --runs 22 --set 'expect=[elections == 0, downtime.max < 300ms]'
matches 'elections == 0 +violated in 22 of 22 runs' 'downtime.max < 300ms +violated in 1 of 22 runs'
refuses 'either --runs or --seeds' run rare.yaml --runs 2 --seeds 1..2
refuses 'either --runs or --seed' sweep rare.yaml --runs 2 --seed 1
refuses 'above 0' hunt rare.yaml --runs 0 --for 'elections > 0'

# A suite shows the marked rows only.
ends_with 0 run split.yaml quickstart --runs 2
matches '^ +WARN  split_brain +in 2 of 2 runs' && omits 'invariant|downtime'

# A sweep reads its summary from the database, and so does the report.
for scenario in storm split x3-samewins; do
    ends_with 0 run $scenario.yaml --runs 3 --set workload.interval=1s --json
    rows=$(json 'scenarios[0].summary')
    ends_with 0 sweep $scenario.yaml --runs 3 --set workload.interval=1s --db $scenario.db --json
    is 'variants[0].summary' "$rows"
done

# A sweep of one variant prints the heading, the metrics and the warnings of `run`.
ends_with 0 run split.yaml --runs 3 && sed '/^Result/,$d' out >screen
ends_with 0 sweep split.yaml --runs 3 --db text.db && matches '^WARN  split_brain +in 3 of 3 runs'
[[ $(cat out) == "$(cat screen)"* ]] || fail 'the sweep has another screen' out screen
needs gnuplot
ends_with 0 report storm.db -o storm.html
inside storm.html matches 'data-topic="storms" class="problem".*in 3 of 3 runs'
ends_with 0 report "$root/tests/data/databases/0.6.0/sweep.db" -o old.html
inside old.html says 'not measured'

# ---- The screen has the step-down of a stale leader, but not that of a handover or a split brain ----
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 10s' 'faults: [{at: 2s, for: 5s, isolate: leader}]' >stale.yaml
ends_with 0 run stale.yaml && matches 'stopped leading .*, stale for 4\.[0-9]+ s$'
ends_with 0 run stale.yaml --set 'faults=[{at: 2s, campaign: follower}]' && omits 'stopped leading.*stale'
ends_with 0 run stale.yaml --set algorithm=bully && says 'split brain of' && omits 'stale for'
ends_with 0 run quickstart && says isolate pause && omits 'other event'
