#!/usr/bin/env bash
# sweep.sh CONCLAVE: the database of a sweep does not depend on jobs, shards and interruptions.
source "$(dirname "$0")/../../library"
cd "$root"
sweep=("$conclave" sweep scenarios/quickstart.yaml --seeds 1..60 --vary "raft.pre_vote=false,true" --quiet)
digest() { sqlite3 "$1" .dump | sha256sum; }
same() { # NAME: checks that this database equals the first one
    [ "$(digest "$work/$1.db")" = "$expected" ] || fail "differs: $1"
    echo "same: $1"
}

"${sweep[@]}" --jobs 1 --db "$work/one.db" 2> "$work/log"
expected=$(digest "$work/one.db")
"${sweep[@]}" --jobs 3 --db "$work/three.db" 2> "$work/log"
same three

# Showing progress on a terminal, and making tables and pictures, must not change the database.
script -qefc "${sweep[*]/--quiet/} --db $work/watched.db" "$work/terminal" < /dev/null > "$work/log"
grep -q " runs" "$work/terminal"
"$conclave" compare "$work/watched.db" > "$work/log"
"$conclave" timeline "$work/watched.db" --run 1 -o "$work/watched.svg" > "$work/log" 2>&1
same watched

for i in 0 1 2 3; do
    "${sweep[@]}" --shard "$i/4" --db "$work/shard$i.db" 2> "$work/log"
done
"$conclave" merge "$work/merged.db" "$work"/shard{2,0,3,1}.db --quiet
"${sweep[@]}" --db "$work/merged.db" --resume 2> "$work/log" # stores the rates, which a shard lacks
same merged

if command -v parallel > "$work/log"; then
    parallel --jobs 2 "$conclave" sweep scenarios/quickstart.yaml --seeds 1..60 --vary raft.pre_vote=false,true --quiet \
        --jobs 1 --shard {}/4 --db "$work/gnu{}.db" ::: 0 1 2 3 2> "$work/log"
    "$conclave" merge "$work/gnu.db" "$work"/gnu{0,1,2,3}.db --quiet
    "${sweep[@]}" --db "$work/gnu.db" --resume 2> "$work/log"
    same gnu
else
    echo "GNU parallel is not here: its one-liner was not tried"
fi

SLURM_ARRAY_TASK_ID=1 SLURM_ARRAY_TASK_COUNT=4 "${sweep[@]}" --db "$work/slurm.db" 2> "$work/log"
[ "$(digest "$work/slurm.db")" = "$(digest "$work/shard1.db")" ] || fail "differs: Slurm"

for signal in KILL TERM; do
    "${sweep[@]}" --jobs 1 --db "$work/$signal.db" 2> "$work/log" &
    sleep 0.02
    kill -$signal $! 2> "$work/log" || true
    wait $! 2> "$work/log" || true
    "${sweep[@]}" --db "$work/$signal.db" --resume 2> "$work/log"
    same $signal
done

# --resume counts earlier runs, too. Of these seeds, only seed 15 has three split votes.
sometimes=("$conclave" sweep scenarios/quickstart.yaml --set 'expect=[{sometimes: split_votes >= 3}]' --set phases=fixed --db "$work/some.db")
"${sometimes[@]}" --seeds 15..15 > "$work/log" 2>&1
"${sometimes[@]}" --seeds 15..30 --resume > "$work/one" 2> "$work/log" || fail "resume: forgot what was shown" "$work/one"
grep -q "PASS  sometimes: split_votes >= 3  *true in 1 of 16 runs" "$work/one" || { cat "$work/one"; exit 1; }

if "$conclave" merge "$work/twice.db" "$work"/shard{0,0}.db 2> "$work/log"; then fail "merged a run twice"; fi
[ ! -e "$work/twice.db" ] || fail "left a half-merged file"
if "${sweep[@]}" --db "$work/one.db" 2> "$work/log"; then fail "overwrote a sweep"; fi

# A fault without a node, for example because there is no leader yet, has an empty target.
"$conclave" run scenarios/quickstart.yaml --quiet --db "$work/nobody.db" --set 'expect=[]' \
    --set 'faults=[{at: 1ms, wait_for_leader: false, for: 1s, block: {from: leader, to: leader}}]'
[ "$(sqlite3 "$work/nobody.db" 'SELECT count(*) FROM fault')" = 1 ] || fail "lost a fault"

# Tables of the sweep, and repetitions of its runs.
"$conclave" compare "$work/one.db" --metric downtime.mean --baseline raft.pre_vote=false --format csv > "$work/csv"
[ "$(grep -c '^downtime.mean,"raft' "$work/csv")" = 2 ] || fail "compare: not a row a variant"
# Columns stand below their headings, even if a variant's name is long. No quantile appears twice.
"$conclave" compare "$work/one.db" --metric downtime.p99 --all | sed -n '/^downtime.p99 (/,$p' > "$work/text"
[ "$(grep -o 'p99 (95' "$work/text" | wc -l)" = 1 ] || fail "compare: not p99 once"
[ "$(sed -n '/ runs  /,$p' "$work/text" | awk '{ print index($0, "p99 (95 %") + match($0, /[0-9.]+ m?s \(/) }' | sort -u | wc -l)" = 1 ] \
    || fail "compare: cells do not stand below their heading"
# Each algorithm has its own row, even without variants. A run that is stored twice counts once.
for algorithm in raft bully raft; do
    "$conclave" run scenarios/quickstart.yaml --set algorithm=$algorithm --set 'expect=[]' --quiet --db "$work/several.db" > "$work/log"
done
"$conclave" compare "$work/several.db" --metric availability --format csv > "$work/csv" 2> "$work/log"
[ "$(cut -d, -f1-3 "$work/csv")" = $'metric,variant,runs\navailability,"raft",1\navailability,"bully",1' ] || fail "compare: pooled two algorithms"
grep -q "ignored 1 run that the database holds twice" "$work/log" || fail "compare: left out a run in silence"
"$conclave" compare "$work/several.db" --variant bully --metric availability --format csv 2> "$work/log" | grep -q bully
if "$conclave" compare "$work/several.db" --variant buly 2> "$work/log"; then fail "compare: took an unknown variant"; fi
grep -q 'did you mean `bully`' "$work/log"
"$conclave" replay "$work/one.db" 61 --quiet
# A variant can contain a list over several lines. Its runs can be repeated, too.
"$conclave" run scenarios/circuit-breaker.yaml --variant "crash after a storm" --quiet --db "$work/lines.db" > "$work/log"
"$conclave" sweep scenarios/raft-figure-16.yaml --variant 150-151 --variant 150-150 --seeds 1..1 --db "$work/chosen.db" --quiet
[ "$(sqlite3 "$work/chosen.db" 'SELECT group_concat(variant) FROM (SELECT variant FROM run ORDER BY id)')" = 150-151,150-150 ] \
    || fail "sweep: not the variants of --variant"
"$conclave" replay "$work/lines.db" 1 --quiet
sqlite3 "$work/one.db" "UPDATE election SET winner = 'n9' WHERE run_id = 8 AND number = 2"
if "$conclave" replay "$work/one.db" 8 > "$work/log"; then fail "replay: did not see another winner"; fi
grep -q "stored, version .* election 2 won: winner n9" "$work/log" || fail "replay: not the first difference"
grep -q "now   , version .* election 2 won: winner n[1-5]" "$work/log" || fail "replay: not what is now"
sqlite3 "$work/one.db" "UPDATE run SET trace_hash = '0000000000000000' WHERE id = 7"
if "$conclave" replay "$work/one.db" 7 --quiet > "$work/log"; then fail "replay: did not see the difference"; fi
# For runs of another version, replay compares events and metrics, but not the trace hash.
sqlite3 "$work/one.db" "UPDATE run SET version = '0.99.0'"
"$conclave" replay "$work/one.db" 7 > "$work/log" || fail "replay: compared the hashes of two versions" "$work/log"
if "$conclave" replay "$work/one.db" 8 > "$work/log"; then fail "replay: did not see another winner of version 0.99.0"; fi
grep -q "stored, version 0.99.0: .* election 2 won: winner n9" "$work/log" || fail "replay: not the first difference"
"$conclave" hunt scenarios/quickstart.yaml --seeds 1..200 --jobs 1 --for 'split_votes > 0' > "$work/one"
"$conclave" hunt scenarios/quickstart.yaml --seeds 1..200 --jobs 3 --for 'split_votes > 0' > "$work/three"
cmp "$work/one" "$work/three"

# Two leaders act only if the holder's clock loses at least a fifth of the time (15 s / 12 s). The
# number of jobs makes no difference.
threshold=("$conclave" threshold scenarios/lease-fast-clock.yaml --variant "slow holder" --level any --seeds 1..100
    --vary faults.0.to=-400000ppm..0ppm --for "leader_overlaps > 0")
"${threshold[@]}" --jobs 1 > "$work/one"
"${threshold[@]}" --jobs 3 > "$work/three"
cmp "$work/one" "$work/three"
first=$("${threshold[@]}" --json | sed -n 's/^  "low": "\(-[0-9]*\)ppm",$/\1/p')
[ "$first" -le -200000 ] && [ "$first" -ge -300000 ] || fail "threshold: split brain at $first ppm"
# A range keeps its shape: 150ms..300ms becomes A..2A. Otherwise all members would wait equally
# long.
ranged=$("$conclave" threshold scenarios/quickstart.yaml --seeds 1..20 --vary raft.election_timeout=150ms..3s \
    --for 'elections >= 1 and downtime.max > 1s' --json | sed -n 's/^  "high": "\(.*\)",$/\1/p')
[ -n "$ranged" ] || fail "threshold: none for a range"
# The text shows whole ranges, which can be copied.
"$conclave" threshold scenarios/quickstart.yaml --seeds 1..20 --vary raft.election_timeout=150ms..3s \
    --for 'elections >= 1 and downtime.max > 1s' > "$work/one"
grep -q '^  150ms\.\.300ms  ' "$work/one" && grep -q '^  3s\.\.6s  ' "$work/one" \
    || fail "threshold: no whole ranges" "$work/one"
if "${threshold[@]:0:6}" --vary network.loss=0%..1% --for "elections > 1000" > "$work/log" 2>&1; then fail "threshold: crossed nothing"; fi

# The number of jobs does not change the counts of root causes.
"${sweep[@]}" --causes --jobs 1 --db "$work/causes1.db" > "$work/one" 2> "$work/log"
"${sweep[@]}" --causes --jobs 3 --db "$work/causes3.db" > "$work/three" 2> "$work/log"
cmp "$work/one" "$work/three"
grep -q "crash .* the leader crashed" "$work/one" || fail "causes: no crash"

# The number of jobs does not change when --until stops the sweep.
for jobs in 1 3; do
    "$conclave" sweep scenarios/quickstart.yaml --vary "raft.pre_vote=true,false" --until "downtime.p50 ± 5%" \
        --quiet --jobs "$jobs" --db "$work/until$jobs.db" 2> "$work/log" > "$work/until$jobs"
done
cmp "$work/until1" "$work/until3"
[ "$(digest "$work/until1.db")" = "$(digest "$work/until3.db")" ] || fail "differs: until"

# JUnit has a test case for each expectation of each variant, with the command that repeats a
# failure.
"$conclave" sweep scenarios/quickstart.yaml --seeds 1..20 --vary network.loss=0%,30% --set 'expect=[split_votes == 0, {sometimes: elections > 3}]' \
    --quiet --db "$work/junit.db" --junit "$work/junit.xml" 2> "$work/log" > "$work/log" && fail "junit: nothing failed"
[ "$(grep -c '<testcase' "$work/junit.xml")" = 6 ] || { cat "$work/junit.xml"; exit 1; }
grep -q 'repeat it with: conclave run scenarios/quickstart.yaml --seed [0-9]* .*--set network.loss=30%' "$work/junit.xml" \
    || { cat "$work/junit.xml"; exit 1; }

# If variants have their own expectations, only the runs of these variants count.
cat > "$work/own.yaml" <<'END'
duration: 5s
cluster: {nodes: 3}
algorithm: raft
variants:
  - {name: a, set: {expect: [elections < 5]}}
  - {name: b, set: {expect: [elections < 5, availability > 10%, split_votes < 0]}}
END
"$conclave" sweep "$work/own.yaml" --seeds 1..7 --db "$work/own.db" > "$work/out" 2> "$work/log" && fail "own: passed"
matches '^  a +PASS +0 s\* ' '^  b +PASS +PASS +FAIL 7/7 '

# If the CSV file cannot be written, the picture is not kept.
if "$conclave" plot "$work/one.db" --kind downtime -o "$work/p.SVG" --csv /nowhere/p.csv 2> "$work/log"; then exit 1; fi
[ ! -e "$work/p.SVG" ] || fail "plot: left a picture"

ends_with 0 run swarm --runs 3 && says "in the first of the seeds 1..3"

# The drawn settings depend only on the seed, and not on jobs, replay or shrink.
drawn=("$conclave" sweep swarm --seeds 1..60 --quiet)
"${drawn[@]}" --jobs 1 --db "$work/drawn1.db" > "$work/log" 2>&1
"${drawn[@]}" --jobs 3 --db "$work/drawn3.db" > "$work/log" 2>&1
[ "$(digest "$work/drawn1.db")" = "$(digest "$work/drawn3.db")" ] || fail "drawn: differs by jobs"
[ "$(sqlite3 "$work/drawn1.db" 'SELECT count(DISTINCT algorithm) > 5, count(DISTINCT nodes) > 5 FROM run')" = "1|1" ] \
    || fail "drawn: all the same"
for id in 7 23 41; do
    "$conclave" replay "$work/drawn1.db" "$id" > "$work/log" 2>&1 || fail "drawn: no replay" "$work/log"
    hash=$(sqlite3 "$work/drawn1.db" "SELECT trace_hash FROM run WHERE id = $id")
    "$conclave" run swarm --seed "$id" > "$work/log" 2>&1 || true
    grep -q "$hash" "$work/log" || fail "drawn: seed $id is another run"
done

seed=$(sqlite3 "$work/drawn1.db" "SELECT min(seed) FROM run JOIN metric ON run_id = id WHERE name = 'leader_overlaps' AND value > 0")
"$conclave" shrink swarm --seed "$seed" --for 'leader_overlaps > 0' -o "$work/small.yaml" > "$work/log" 2>&1 || { cat "$work/log"; exit 1; }
"$conclave" run "$work/small.yaml" --quiet || fail "drawn: what was shrunk does not show it"

# For a broken promise, the sweep prints a command that repeats it.
"$conclave" sweep quickstart --seeds 1..30 --set raft.quorum=2 --set 'chaos={faults: 20}' --db "$work/two.db" > "$work/log" 2>&1 || true
command=$(sed -n 's/^[a-z_]* violated: conclave //p' "$work/log" | head -1)
[ -n "$command" ] || fail "no command for a broken promise" "$work/log"
if eval "'$conclave' $command" > "$work/log" 2>&1; then fail "the command breaks nothing"; fi
grep -q "^FAIL  invariants" "$work/log" || { cat "$work/log"; exit 1; }
echo "drawn runs are their seeds' own"

# A new sweep takes its summary from the records, and a resumed one from the database. Both give the same answer.
printf '%s\n' 'duration: 4s' 'algorithm: raft' 'cluster: {nodes: 3}' 'network: {loss: 10%}' \
    'faults: [{at: 1s..3900ms, crash: leader}]' >"$work/summary.yaml"
for options in '' '--max-events 250' '--vary raft.pre_vote=false,true' '--metric downtime.max' '--shard 1/2'; do
    rm -f "$work/summary.db"
    read -ra words <<<"$options"
    ends_with 0,1 sweep "$work/summary.yaml" --runs 120 --db "$work/summary.db" "${words[@]}"
    matches 'downtime|longest outage'
    mv "$work/out" "$work/from-records"
    ends_with 0,1 sweep "$work/summary.yaml" --runs 120 --db "$work/summary.db" "${words[@]}" --resume
    diff "$work/from-records" "$work/out" || fail "the summary differs with '$options'"
done
