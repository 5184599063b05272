#!/usr/bin/env bash
# regressions.sh CONCLAVE: `compare --against` fails if something got worse, and only then.
source "$(dirname "$0")/../../library"
released=$root/tests/data/databases
cd "$work"
sweep() { ends_with 0,1 sweep cluster.yaml --db "$1.db" --seeds "${@:2}" --quiet; } # NAME SEEDS ARGUMENT…
compare() { ends_with "$1" compare "$2.db" --against "$3.db" "${@:4}"; } # STATUS NEW OLD ARGUMENT…

cat >cluster.yaml <<'YAML'
scenario: "a <b> | `c` [d](e)"
duration: 10s
cluster: {nodes: 3}
algorithm: raft
faults: [{at: 4s..5s, for: 3s, crash: leader}]
YAML
slow=(--set raft.election_timeout=300ms..600ms)
sweep old 1..50
sweep slow 1..50 "${slow[@]}"

# Longer outages fail, unless the tolerance or the choice of metrics allows them.
compare 0 old old --tolerance 0%; matches '^No regression found'
compare 1 slow old --junit result.xml; matches 'WORSE +downtime.max'
[ "$(grep -c '<failure' result.xml)" = "$(grep -c WORSE out)" ] || fail "JUnit has other failures"
read -ra repeat < <(sed -n 's/repeat it with: conclave \(.*\)<.*/\1/p' result.xml)
"$conclave" "${repeat[@]}" >out || fail "the command in the JUnit file fails"
compare 0 old slow; matches 'better +downtime.max'
compare 0 slow old --tolerance 300%
compare 0 slow old --metric elections; matches 'same +elections'
compare 1 slow old --json; is passed 0
# The availability falls by less than 10 %, but the time without a leader doubles.
compare 1 slow old --metric availability

# Other seeds are no regression, even without a tolerance: about 1 comparison in 40 may fail.
alarms=0
for block in {1..20}; do
    sweep "a$block" "${block}00..${block}29"
    sweep "b$block" "${block}50..${block}79"
    "$conclave" compare "a$block.db" --against "b$block.db" --tolerance 0% >out 2>err || [ $? = 1 ] || fail "compare has failed"
    ! grep -q WORSE out || alarms=$((alarms + 1))
done
[ "$alarms" -le 2 ] || fail "$alarms false alarms in 20 comparisons"

# One run shows nothing, and the answer says so.
sweep one 1
sweep one-slow 1 "${slow[@]}"
compare 1 one-slow one --junit result.xml; matches '^Cannot tell'; says '--runs auto'
grep -q '<failure' result.xml || fail "JUnit takes an unclear figure for a pass"

# Outages are worse than none.
sweep calm 1..50 --set 'faults=[]'
compare 1 old calm --metric downtime.p99

# A dead cluster and a run that a limit stops have few outages and elections, but are not better.
sweep dead 1..50 --set network.loss=100%
compare 1 dead old; matches 'no run has a usable leader'; omits '^  better'
compare 1 dead old --metric elections; omits '^  better'
compare 0 old dead; matches 'better +runs_without_leader'
sweep stopped 1..50 --max-events 100
compare 1 stopped old --metric elections; matches 'runs end early'; omits '^  better'

# The repair of a cluster that stays down excuses more elections, but not more lost writes.
lossy() { sweep "$1" 1..10 --set 'workload={interval: 100ms, guard: none}' --set "faults=[{at: 1s, for: $2, isolate: leader}, {at: 7s, crash: all$3}]"; }
lossy down 2s ''; lossy repaired 2s ', for: 1s'; lossy lossier 4s ', for: 1s'
compare 0 repaired down --metric lost_writes --metric elections
compare 1 lossier down --metric lost_writes; matches 'WORSE +lost_writes'

# One broken promise in 50 runs fails, whatever the options are.
cp old.db broken.db
sqlite3 broken.db "UPDATE metric SET value = 1 WHERE run_id = 7 AND name = 'safety_violations'"
compare 1 broken old --metric elections --tolerance 1000%; matches 'an invariant is violated'
compare 0 broken broken

# Variants match by name, in any order. None may be missing, or be there twice.
sweep two 1..10 --vary cluster.nodes=3,5
sweep three 1..10 --vary cluster.nodes=7,5,3
compare 0 three two --tolerance 0% --metric messages_per_second; matches '0 got better'; matches '=7\] \(runs: 0 old'
compare 2 two three; matches 'cluster.nodes=7.* is missing in two.db'
compare 0 two three --variant cluster.nodes=5
cp old.db both.db
"$conclave" run cluster.yaml "${slow[@]}" --db both.db --quiet
compare 2 both old; matches 'several different sweeps'
compare 0 both both

# Users' text stays text.
compare 1 slow old --format markdown; matches 'a &lt;b> \\\| \\.c\\. \\\[d\\\]'
"$conclave" run quickstart --db both.db --quiet
ends_with 0 compare both.db --format markdown; matches '&lt;b>'; omits '<b>'; matches '^\*\*lost_time'

# Databases of earlier versions lack some metrics.
quickstart=(sweep quickstart --vary 'raft.pre_vote=false,true' --vary 'network.loss=0%,5%' --seeds 1..3 --quiet --set phases=fixed)
ends_with 0,1 "${quickstart[@]}" --db now.db
ends_with 0,1 "${quickstart[@]}" --db now-slow.db --set raft.election_timeout=2s..2.1s
for version in 0.1.0 0.2.0; do
    cp "$released/$version/sweep.db" "$version.db"
    compare 0 now "$version"; matches 'Different versions'
    compare 1 now-slow "$version" --metric downtime.max; matches 'cannot tell .* 182 ms'
    compare 2 now "$version" --metric lost_time; matches 'did not measure'
    ends_with 0 compare "$version.db" --all; omits '^lost_time'
done

# Mistakes.
for tolerance in 10 -1% ten nan% ''; do compare 2 old old --tolerance "$tolerance"; done
compare 2 old old --metric electons; matches 'did you mean'
compare 2 old old --baseline x
compare 2 old old --format csv
compare 2 slow old --junit ./old.db
compare 2 old nowhere
