#!/usr/bin/env bash
# error_messages.sh CONCLAVE: mistakes of the user and failures of the machine. Each must give a clear
# message and the right exit status, leave no incomplete file, and keep all runs that were reported
# as stored.
source "$(dirname "$0")/../../library"
unset CONCLAVE_SCENARIOS
cd "$root"
quick=scenarios/quickstart.yaml
failed=0

# expect STATUS WORDS COMMAND…: checks the exit status, and that standard error contains the words.
expect() {
    local wanted=$1 words=$2 status=0
    shift 2
    timeout 60 "$@" > "$work/out" 2> "$work/err" || status=$?
    if [ "$status" = "$wanted" ] && { [ -z "$words" ] || grep -qF -- "$words" "$work/err"; }; then return; fi
    printf "exit status %s, expected %s and the words '%s': %s\n" "$status" "$wanted" "$words" "$*"
    cat "$work/err"
    failed=1
}

# ---- Wrong use: 2 --------------------------------------------------------------------------------
expect 2 "5..1" "$conclave" sweep $quick --seeds 5..1 --db "$work/a.db"
expect 2 "--shard" "$conclave" sweep $quick --shard 4/4 --db "$work/a.db"
expect 0 "uses the last --variant" "$conclave" why raft-figure-16 --variant 150-150 --variant 150-151
expect 2 "use an array like 0-7, or give --shard I/N" env SLURM_ARRAY_TASK_ID=9 SLURM_ARRAY_TASK_COUNT=4 "$conclave" sweep $quick --db "$work/a.db"
expect 2 'did you mean `elections`?' "$conclave" hunt $quick --for 'electoins > 3'
expect 2 "--for:1:13" "$conclave" hunt $quick --for 'elections > '
expect 2 "--jobs must be from 1 to 1024" "$conclave" sweep $quick --jobs 0 --db "$work/a.db"
for command in why shrink hunt; do
    expect 2 "--jobs must be from 1 to 1024" "$conclave" $command $quick --for 'elections > 1' --jobs 0
done
expect 2 "one command can make at most" "$conclave" sweep $quick --seeds 1..18446744073709551615 --vary network.loss=0%,1% --db "$work/a.db"
expect 2 "--vary:1:14: \`2x\` has the wrong unit" "$conclave" sweep $quick --set network.loss=1% --vary network.loss=1%,2x --db "$work/a.db"
expect 2 "--set:1:14: \`1x\` has the wrong unit" "$conclave" sweep $quick --set network.loss=1x --vary network.duplicate=1%,2% --db "$work/a.db"
expect 2 "--vary:1:1: unknown key" "$conclave" threshold $quick --vary networ.loss=1%..9% --for 'elections > 3'
expect 2 "--twin:1:14: \`1x\` has the wrong unit" "$conclave" why $quick --twin network.loss=1x
expect 2 "--vary cannot change the seed" "$conclave" sweep $quick --vary seed=1,2 --db "$work/a.db"
expect 2 "--vary cannot change the seed" "$conclave" threshold $quick --vary seed=1..9 --for 'elections > 3'
expect 2 "--twin cannot change the seed" "$conclave" why $quick --twin seed=3
expect 2 "--vary needs KEY=V1,V2" "$conclave" sweep $quick --vary network.loss --db "$work/a.db"
expect 2 "--vary network.loss has the value 1% twice" "$conclave" sweep $quick --vary network.loss=1%,2%,1% --db "$work/a.db"
expect 2 "twice" "$conclave" sweep scenarios/adaptive-timeouts.yaml --variant randomized --variant randomized --runs 1 --db "$work/a.db"
expect 2 "unknown variant" "$conclave" hunt $quick --variant nobody --for 'elections > 3'
expect 2 "--until" "$conclave" sweep $quick --until "downtime.p99" --db "$work/a.db"
expect 2 "remove --shard and --resume" "$conclave" sweep $quick --until "downtime.p99 ± 5%" --shard 0/2 --db "$work/a.db"
expect 2 '`x` is not a run' "$conclave" replay "$work/a.db" x
expect 2 "No such file" "$conclave" compare "$work/none.db"
expect 2 "No such file" "$conclave" shrink "$work/none.yaml"
expect 2 "bad.jpg: unknown file type; use .svg, .png, .pdf, .txt, .json or .log" "$conclave" timeline $quick -o "$work/bad.jpg"
[ ! -e "$work/bad.jpg" ] || fail "drew SVG into a .jpg"
expect 2 "is a directory" "$conclave" compare "$work"
expect 0 "" "$conclave" run $quick --quiet --set ' network.loss = 1%'
expect 0 "" "$conclave" sweep $quick --quiet --seeds 1..1 --vary 'raft.pre_vote = true, false' --db "$work/blanks.db"
expect 0 "" "$conclave" compare "$work/blanks.db" --baseline raft.pre_vote=false
"$conclave" run $quick --quiet --db "$work/one.db"
"$conclave" run $quick --quiet --seed 2 --db "$work/same.db"
"$conclave" run scenarios/ring.yaml --quiet --set expect=[] --db "$work/other.db"
expect 2 "same.db: has the same run numbers as" "$conclave" merge "$work/both.db" "$work/one.db" "$work/same.db"
expect 2 "other.db: has the same run numbers as" "$conclave" merge "$work/both.db" "$work/one.db" "$work/other.db"
expect 2 "sensitivity needs a parameter with different values, but this database has none" "$conclave" plot "$work/one.db" --kind sensitivity -o "$work/none.svg"
expect 2 "\`trade-off\` takes at most 2 --metric" "$conclave" plot "$work/one.db" --kind trade-off --metric lost_time --metric elections --metric availability -o "$work/none.svg"
expect 2 "\`downtime\` takes no --metric: its metric is fixed" "$conclave" plot "$work/one.db" --kind downtime --metric availability -o "$work/none.svg"
expect 2 "\`storm\` takes no --x" "$conclave" plot "$work/one.db" --kind storm --x network.loss -o "$work/none.svg"
expect 2 "unknown metric \`availabilty\`; did you mean \`availability\`?" "$conclave" compare "$work/one.db" --json --metric elections --metric availabilty
[ ! -s "$work/out" ] || fail "half a comparison" "$work/out"
"$conclave" sweep $quick --quiet --seeds 1..2 --vary raft.pre_vote=true,false --db "$work/two.db"
expect 0 "" "$conclave" compare "$work/two.db" --baseline raft.pre_vote=false --metric downtime.p99 --metric downtime.mean
grep -q "  mean change of each run's p99$" "$work/out" && grep -q "  change$" "$work/out" || fail "a change of what?" "$work/out"
expect 0 "" "$conclave" compare "$work/two.db" --baseline raft.pre_vote=false --metric availability
grep -q " points" "$work/out" || fail "a share changes by points" "$work/out"
expect 2 "no variant is called \`raft.pre_vote=fals\`; did you mean \`raft.pre_vote=false\`?" "$conclave" compare "$work/two.db" --baseline raft.pre_vote=fals
printf '5ms\n9ms\n' > "$work/latencies"
sed 's/uniform(1ms, 5ms)/empirical(latencies)/' $quick > "$work/empirical.yaml"
"$conclave" run "$work/empirical.yaml" --quiet --db "$work/empirical.db"
expect 0 "" "$conclave" replay "$work/empirical.db" 1
rm "$work/latencies"
expect 0 "" "$conclave" replay "$work/empirical.db" 1
sqlite3 "$work/empirical.db" 'DELETE FROM recording_text' # as in a database of an earlier release
expect 1 "cannot read \`latencies\`: No such file" "$conclave" replay "$work/empirical.db" 1
grep -q "run 1 cannot be repeated because of the errors above" "$work/err" || fail "a file that is gone" "$work/err"
expect 2 "but no election 99" "$conclave" why $quick --election 99
expect 2 "needs a range KEY=A..B" "$conclave" threshold $quick --vary network.loss=1% --for 'elections > 3'
[ ! -e "$work/a.db" ] || fail "a mistake left a database"
printf 'no database' > "$work/text.db"
expect 2 "text.db" "$conclave" compare "$work/text.db"
expect 2 "text.db" "$conclave" sweep $quick --seeds 1..2 --db "$work/text.db"
[ "$(cat "$work/text.db")" = "no database" ] || fail "overwrote a stranger's file"

[ $failed -eq 0 ] || exit 1

# A misspelt folder of scenarios is named.
expect 2 "no scenarios in /nowhere, the folder that CONCLAVE_SCENARIOS names" env CONCLAVE_SCENARIOS=/nowhere "$conclave" run quickstart
expect 0 "" env CONCLAVE_SCENARIOS=/nowhere "$conclave" list scenarios
grep -q "no scenarios in /nowhere" "$work/out" || fail "list: no word of the folder" "$work/out"
expect 2 "faults, steps, distributions" "$conclave" list stepz
expect 0 "" "$conclave" help run
grep -q CONCLAVE_SCENARIOS "$work/out" || fail "help run: no word of CONCLAVE_SCENARIOS"

# The files of the guides get no warning.
for file in etcd.conf.yml etcd-test.yaml regions.yaml; do
    awk -v file=$file '/^```/ { on = $2 == file; next } on' analysis/manual/{import,tune}.md > "$work/$file"
done
expect 0 "" env -C "$work" "$conclave" check etcd-test.yaml regions.yaml --strict
[ ! -s "$work/err" ] || fail "the files of the guides" "$work/err"

# ---- Right, and yet not meant so: a warning, and 0 --------------------------------------------------
expect 0 "warning: with a heartbeat every 150ms, a follower that waits only 150ms" "$conclave" check $quick --set raft.heartbeat_interval=150ms
grep -q "No errors" "$work/out" || fail "a warning is no mistake"
expect 0 "needs raft.timeouts=phi_accrual" "$conclave" run $quick --set raft.phi_threshold=9 --set expect=[]
expect 0 "needs raft.timeouts=phi_accrual" "$conclave" sweep $quick --set raft.phi_threshold=9 --set expect=[] --seeds 1..2 --vary network.loss=0%,1% --db "$work/told.db"
[ "$(grep -c warning "$work/err")" = 1 ] || fail "told more than once" "$work/err"
expect 0 "" "$conclave" sweep $quick --set raft.phi_threshold=9 --set expect=[] --seeds 1..2 --vary raft.timeouts=randomized,phi_accrual --db "$work/used.db"
! grep -q warning "$work/err" || fail "told though a variant uses it"
expect 0 "" "$conclave" check $quick --set raft.phi_threshold=9 --quiet
[ ! -s "$work/err" ] || fail "--quiet warns"
expect 0 "is only seed 100; --runs 100" "$conclave" sweep $quick --seeds 100 --db "$work/hundred.db"
expect 1 "means 100%" "$conclave" check $quick --set network.loss=1 --strict
expect 1 "" "$conclave" check $quick --set network.loss=1 --strict --quiet
expect 0 "means 100%" "$conclave" check $quick --set network.loss=1
expect 0 "" "$conclave" check $quick --strict
# The program accepts each shipped scenario. It may warn only if a comment in the line above explains why.
for scenario in scenarios/*.yaml scenarios/*/*.yaml; do
    "$conclave" check "$scenario" > "$work/out" 2> "$work/err" || [[ $scenario == scenarios/systems/* ]] \
        || matches 'built without|plug-in'
    sed -n 's/^[^:]*:\([0-9]*\):[0-9]*: warning: .*/\1/p' "$work/err" > "$work/lines"
    while read -r line; do
        sed -n "$((line - 1))p" "$scenario" | grep -q '`check` warns of it' || fail "$scenario:$line warns"
    done < "$work/lines"
done

# ---- Nothing found, or undecided: 1 ---------------------------------------------------------------
expect 1 "" "$conclave" hunt $quick --seeds 1..10 --for 'elections > 100'
expect 1 "does not hold" "$conclave" shrink $quick --for 'elections > 100'
expect 1 "failed no expectation" "$conclave" shrink $quick

# ---- The machine fails: 3 -------------------------------------------------------------------------
expect 2 "/nowhere/a.db: cannot make this file" "$conclave" sweep $quick --seeds 1..2 --db /nowhere/a.db
expect 3 "/nowhere/a.yaml" "$conclave" shrink $quick --for 'elections > 1' -o /nowhere/a.yaml
expect 3 "standard output" bash -c "'$conclave' describe raft > /dev/full"

# A sweep of a billion seeds starts at once, and an interruption stops it. The message must give the
# right number of stored runs.
"$conclave" sweep $quick --seeds 1..1000000000 --jobs 2 --db "$work/many.db" > "$work/out" 2> "$work/err" &
stored() { { [ -s "$work/many.db" ] && sqlite3 "$work/many.db" 'SELECT count(*) FROM run' 2> "$work/log"; } || echo 0; }
for _ in {1..600}; do if [ "$(stored)" -gt 0 ]; then break; fi; sleep 0.1; done
kill -TERM $!
wait $! && status=0 || status=$?
[ "$status" = 143 ] || fail "interrupted: status $status" "$work/err"
said=$(sed -n 's/^interrupted: \([0-9]*\) of 1000000000 runs are stored.*/\1/p' "$work/err")
[ "${said:-0}" -gt 0 ] && [ "$said" = "$(stored)" ] \
    || fail "interrupted: said '$said'" "$work/err"

# A file with a limited size acts as a full disk. Earlier runs must still be in the database.
status=0
(trap '' XFSZ; ulimit -f 1500; exec "$conclave" sweep $quick --seeds 1..100000 --jobs 2 --db "$work/full.db") \
    > "$work/out" 2> "$work/err" || status=$?
[ "$status" = 3 ] || fail "full disk: status $status" "$work/err"
grep -q "full.db" "$work/err" || fail "full disk: no word of the file" "$work/err"
[ "$(sqlite3 "$work/full.db" 'PRAGMA integrity_check')" = ok ] || fail "full disk: a torn database"

# Another process holds the database: there must be a message, and the database must stay as it was.
"$conclave" run $quick --db "$work/held.db" --quiet
before=$(sqlite3 "$work/held.db" .dump | sha256sum)
mkfifo "$work/pipe"
sqlite3 "$work/held.db" < "$work/pipe" > "$work/sqlite" 2>&1 &
exec 9> "$work/pipe"
printf 'BEGIN EXCLUSIVE; SELECT 1;\n' >&9
for _ in $(seq 100); do if [ -s "$work/sqlite" ]; then break; fi; sleep 0.05; done
expect 3 "locked" "$conclave" run $quick --db "$work/held.db" --quiet
printf 'ROLLBACK;\n' >&9
exec 9>&-
wait
[ "$(sqlite3 "$work/held.db" .dump | sha256sum)" = "$before" ] || fail "held: changed"
[ $failed -eq 0 ] && echo "every mistake is told"
