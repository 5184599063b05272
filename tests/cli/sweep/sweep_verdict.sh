#!/usr/bin/env bash
# sweep_verdict.sh CONCLAVE: the result that a sweep prints at its end. Jobs and interruptions must not
# change it, and every failure comes with a command that repeats it.
source "$(dirname "$0")/../../library"
cd "$root"

# sweep NAME ARGUMENT…: runs a sweep, and writes $work/NAME.db, .out, .err and .xml. The exit status
# can be 1. go_on continues the database of another sweep with --resume.
sweep() { # NAME ARGUMENT…
    local name=$1
    shift
    (cd "$work" && "$conclave" sweep "$@" --db runs.db --junit "$name.xml" >"$name.out" 2>"$name.err") || [ $? = 1 ]
    mv "$work/runs.db" "$work/$name.db"
}
go_on() { # FROM NAME ARGUMENT…
    cp "$work/$1.db" "$work/runs.db"
    local name=$2
    shift 2
    sweep "$name" "$@" --resume
}

cut_at() { # FROM TO RUN: makes a database as after an interruption behind this run
    cp "$work/$1.db" "$work/$2.db"
    sqlite3 "$work/$2.db" "DELETE FROM run WHERE id > $3"
}
dump() { sqlite3 "$work/$1.db" .dump | sha256sum; }

# ---- Going on forgets nothing ----------------------------------------------------------------------
# shellcheck disable=SC2054 # the commas are part of the values
broken=("$root/scenarios/quickstart.yaml" --set 'chaos={faults: 20}' --set 'expect=[messages > 0]'
    --vary raft.quorum=2,3 --seeds 1..30)
sweep whole "${broken[@]}"
grep -q '<testsuite .* failures="1"' "$work/whole.xml" || fail "whole: not one failure" "$work/whole.xml"
cut_at whole part 35
without_times() { sed 's/ time="[0-9.]*"//' "$work/$1.xml"; }
for from in whole part; do
    go_on $from resumed "${broken[@]}"
    cmp <(without_times whole) <(without_times resumed) || fail "resume: another JUnit after $from" "$work/resumed.xml"
    cmp "$work/whole.out" "$work/resumed.out" || fail "resume: another verdict after $from" "$work/resumed.out"
done
echo "going on forgets nothing"

# A list can have the same expectation twice, once with `sometimes`. Each keeps its own count.
twice=("$root/scenarios/quickstart.yaml" --seeds 1..8 --set 'expect=[elections > 1, {sometimes: elections > 1}]')
sweep whole "${twice[@]}"
go_on whole resumed "${twice[@]}"
cmp "$work/whole.out" "$work/resumed.out" || fail "twice: another verdict" "$work/whole.out" "$work/resumed.out"

# With --resume, root causes also include the runs that were stored before. The same holds for
# shards.
causes=("$root/scenarios/quickstart.yaml" --causes --set 'expect=[elections >= 0]' --set 'chaos={faults: 5}')
for shard in 0/1 1/2; do
    sweep part "${causes[@]}" --shard $shard --seeds 1..20
    go_on part resumed "${causes[@]}" --shard $shard --seeds 1..25
    sweep whole "${causes[@]}" --shard $shard --seeds 1..25 --jobs 1
    cmp "$work/whole.out" "$work/resumed.out" || fail "causes: of the new runs only" "$work/whole.out" "$work/resumed.out"
done

# --resume refuses a database that holds runs of another sweep.
refused() { # WORDS ARGUMENT…: with --resume, on a copy of a sweep of 2 variants and 8 seeds
    cp "$work/own.db" "$work/runs.db"
    refuses "$1" sweep "$root/scenarios/quickstart.yaml" "${@:2}" --resume --db "$work/runs.db"
    [ "$(dump own)" = "$(dump runs)" ] || fail "resume: wrote to it: $*"
    rm "$work/runs.db"
}
sweep own "$root/scenarios/quickstart.yaml" --seeds 1..8 --vary raft.pre_vote=false,true
refused "run 8 (raft.pre_vote=false, seed 8) does not belong to this sweep" --seeds 1..7 --vary raft.pre_vote=false,true
refused "run 1 (raft.pre_vote=false, seed 1) does not belong" --seeds 2..9 --vary raft.pre_vote=false,true
refused "run 1 (raft.pre_vote=false, seed 1)" --seeds 1..8 --vary raft.pre_vote=true,false
refused "run 1 has the settings" --seeds 1..8 --vary raft.pre_vote=false,true --set network.loss=1%
refused "run 1 (raft.pre_vote=false, seed 1)" --seeds 1..8 --vary raft.pre_vote=false,true --shard 1/2

# ---- What failed, and the command that shows it ------------------------------------------------------
cat > "$work/two, of=a kind.yaml" <<'YAML'
duration: 20s
cluster: {nodes: 3}
algorithm: raft
faults: [{at: 5s, crash: leader}]
variants:
  - {name: "plain, old", set: {expect: [split_votes == 0, elections < 9]}}
  - {name: "pre=vote", set: {raft.pre_vote: true, expect: [split_votes == 0, sometimes: elections > 99]}}
YAML
sweep failed "two, of=a kind.yaml" --quiet --seeds 1..40 --set raft.election_timeout=150ms..180ms \
    --vary "network.latency=1ms,uniform(5ms, 20ms)" --vary "network.loss=0%,10%"
grep -A4 'FAIL  split_votes == 0 ' "$work/failed.out" > "$work/lines"
[ "$(grep -c ': failed in [0-9]* of 40, worst: conclave run' "$work/lines")" = 4 ] || fail "failed: not 4 variants that failed" "$work/failed.out"
# Each printed command must fail the same expectation.
while IFS= read -r line; do
    command=${line##*worst: conclave } status=0
    (cd "$work" && eval "'$conclave' $command") > "$work/out" 2>&1 || status=$?
    { [ $status = 1 ] && grep -q 'FAIL  *split_votes == 0 ' "$work/out"; } || fail "failed: $line shows it not" "$work/out"
done < <(grep ': failed in ' "$work/failed.out")
grep -A1 'FAIL  sometimes: elections > 99 ' "$work/failed.out" | grep -q 'failed in' && fail "sometimes: one run that failed" "$work/failed.out"
grep -q 'failed in 0 of' "$work/failed.out" && fail "passed: a run that failed" "$work/failed.out"
# The worst seed has the greatest value in the database.
worst=$(sqlite3 "$work/failed.db" "SELECT seed FROM run JOIN expectation ON run_id = id WHERE passed = 0 AND text = 'split_votes == 0'
    AND variant = 'plain, old, network.latency=1ms, network.loss=0%' ORDER BY value DESC, seed LIMIT 1")
grep -q "        plain, old, network.latency=1ms, network.loss=0%: failed in [0-9]* of 40, worst: .* --seed $worst --variant 'plain, old' .*--set network.latency=1ms --set network.loss=0%\$" \
    "$work/failed.out" || fail "failed: not the worst seed, $worst" "$work/failed.out"
# A broken promise has its own line in the result.
sweep whole "${broken[@]}" --quiet
grep -A1 '^FAIL  invariants  ' "$work/whole.out" | grep -q '  raft.quorum=2: violated in [0-9]* of 30, worst: conclave run' \
    || fail "broken: no line of it" "$work/whole.out"
[ "$(grep -c 'FAIL  invariants' "$work/resumed.out")" = 0 ] || fail "kept promises are told" "$work/resumed.out"
echo "what failed comes with its command"

# ---- Figures, for people and for machines --------------------------------------------------------------
figures=("$root/scenarios/mongodb-micro-partitions.yaml" --seeds 1..6 --set duration=30m --set expect=[])
sweep whole "${figures[@]}" --jobs 1
sweep three "${figures[@]}" --jobs 3
cmp "$work/whole.out" "$work/three.out" || fail "figures: by jobs" "$work/three.out"
cut_at whole part 7
go_on part resumed "${figures[@]}"
cmp "$work/whole.out" "$work/resumed.out" || fail "figures: by --resume" "$work/resumed.out"
[ "$(grep -A1 '  downtime  ' "$work/whole.out" | awk 'NR == 2 { print $1 }')" = plain ] \
    || fail "figures: no row of the first variant" "$work/whole.out"
variants=$(sqlite3 "$work/whole.db" 'SELECT count(DISTINCT variant) FROM run')
[ "$(grep -c '^  .* [0-9.]* s[*~ ]*  .* none' "$work/whole.out")" = "$variants" ] || fail "figures: not a row a variant" "$work/whole.out"
[ "$(tail -1 "$work/whole.out")" = "Next: conclave plot runs.db -o runs.svg" ] || fail "figures: no next step" "$work/whole.out"
# These figures equal those of `compare`.
outputs=("$work/json.out") # for `is` and `json`
sweep json "${figures[@]}" --json
for figure in downtime.mean:estimate downtime.mean:p50 downtime.mean:p99 elections_per_hour:estimate availability:estimate \
    leader_overlap_time:estimate; do
    metric=${figure%:*} of=${figure#*:} name=${figure%:*}
    [ "$of" = estimate ] || name=downtime.$of
    "$conclave" compare "$work/whole.db" --metric "$metric" --json > "$work/compared"
    same=$(sqlite3 :memory: "SELECT count(*) FROM json_each(readfile('$work/json.out'), '$.variants') AS s
        JOIN json_each(readfile('$work/compared'), '\$[0].variants') AS c ON s.key = c.key
        WHERE s.value->>'variant' = c.value->>'variant' AND s.value->>'runs' = 6 AND c.value->>'runs' = 6
        AND s.value->>'$.metrics.\"$name\"' IS c.value->>'$of'")
    [ "$same" = "$variants" ] || fail "json: $name is not that of compare" "$work/json.out" "$work/compared"
done
sweep quiet "${figures[@]}" --quiet
[ ! -s "$work/quiet.out" ] || fail "quiet: says something" "$work/quiet.out"

# The same failures as JSON. Jobs and interruptions must not change them, either.
sweep json "${broken[@]}" --json
cut_at json part 35
go_on part resumed "${broken[@]}" --json
cmp "$work/json.out" "$work/resumed.out" || fail "json: another after --resume" "$work/resumed.out"
is passed 0
is runs 60
is 'variants[0].first_broken_seed' "$(sqlite3 "$work/json.db" 'SELECT min(seed) FROM run JOIN violation ON run_id = id')"
is 'variants[1].broken_runs' 0
is 'variants[1].first_broken_seed' ""
command=$(json 'variants[0].broken_command')
eval "'$conclave' ${command#conclave }" > "$work/out" && fail "json: the command breaks nothing" "$work/out"
sweep json "two, of=a kind.yaml" --seeds 1..40 --set raft.election_timeout=150ms..180ms --json
is 'variants[0].expectations[0].outcome' failed
is 'variants[0].expectations[1]' '{"text":"elections < 9","sometimes":false,"outcome":"passed","passed_runs":40,"runs":40,"undecided_runs":0,"unmeasured_runs":0,"first_failed_seed":null,"command":null}'
is 'variants[1].expectations[1]' '{"text":"elections > 99","sometimes":true,"outcome":"failed","passed_runs":0,"runs":40,"undecided_runs":0,"unmeasured_runs":0,"first_failed_seed":null,"command":null}'
is 'expectations[0].runs' 80
is 'expectations[0].outcome' failed
is 'expectations[1]' '{"text":"elections < 9","sometimes":false,"outcome":"passed","passed_runs":40,"runs":40,"undecided_runs":0,"unmeasured_runs":0}'
command=$(json 'variants[0].expectations[0].command')
(cd "$work" && eval "'$conclave' ${command#conclave }") > "$work/out" && fail "json: the command fails nothing" "$work/out"
sweep json "two, of=a kind.yaml" --seeds 1..9 --json --shard 1/2
is 'variants[1].expectations[1].outcome' open
is shards 2
sweep json "two, of=a kind.yaml" --seeds 1..9 --json --causes
is 'variants[0].causes.crash' 9
sweep json "two, of=a kind.yaml" --set expect=[] --json --until 'downtime.p50 ± 20%'
is until.metric downtime.p50
is until.reached 1
"$conclave" sweep "$root/scenarios/quickstart.yaml" --json --junit - --db "$work/none.db" 2> "$work/err" && fail "json and junit in one" "$work/err"
grep -q "use only one of them" "$work/err" || fail "json and junit: no word" "$work/err"
echo "figures are those of compare"

# ---- The database is named after the scenario ---------------------------------------------------------
cd "$work"
rm -f ./*.db
cp "$root/scenarios/quickstart.yaml" mine.yaml
plain() { ends_with "$1" sweep "${@:3}" --seeds 1..2 && inside err says "$2"; } # STATUS WORDS ARGUMENT…
plain 0 "stored in mine.db" mine.yaml
plain 2 "mine.db: already holds 2 runs of this scenario; continue with --resume, or choose another file with --db. --replace would delete 2 runs" mine.yaml
plain 0 "0 runs in" mine.yaml --resume
plain 2 "mine.db: holds runs of another scenario, \`Quick start" "$root/scenarios/raft-figure-16.yaml" --db mine.db
plain 2 "mine.db: holds runs of another scenario, \`Quick start" "$root/scenarios/raft-figure-16.yaml" --db mine.db --resume
sed -i 's/^duration: .*/duration: 31s/' mine.yaml
plain 2 "mine.db: holds runs of a scenario with the same title but another text" mine.yaml
plain 2 "mine.db: holds runs of a scenario with the same title but another text" mine.yaml --resume
cp "$root/scenarios/quickstart.yaml" mine.yaml
sqlite3 mine.db "UPDATE run SET version = '0.0.1'"
plain 2 "mine.db: holds runs of version 0.0.1+" mine.yaml
plain 0 "stored in results.db" - < mine.yaml
plain 0 "stored in quickstart.db" quickstart
plain 0 "stored in alerts.db" pattern/alerts
plain 0 "stored in quickstart.shard1.db" quickstart --shard 1/2
grep -q "^Next: conclave merge .* the 2 shards" out || fail "shard: no next step" out
mkdir -p deep
cp mine.yaml deep/.yaml
plain 0 "stored in results.db" deep/.yaml --resume
echo "the database is named after the scenario"
