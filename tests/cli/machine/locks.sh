#!/usr/bin/env bash
# locks.sh CONCLAVE: databases that others read, hold, or stopped writing to; and names that are no files.
source "$(dirname "$0")/../../library"
export CONCLAVE_SCENARIOS=$root/scenarios
cd "$work"
runs_of() { sqlite3 -cmd '.timeout 20000' "$1" 'SELECT count(*) FROM run'; }

# Reading works while a sweep writes.
"$conclave" sweep quickstart --seeds 1..1000000 --jobs 1 --db busy.db --quiet >sweep.out 2>sweep.log &
sweep=$!
until [ -s busy.db ] && [ "$(runs_of busy.db 2>err || echo 0)" -gt 0 ]; do sleep 0.1; done
for ((i = 0; i < 10; i++)); do
    ends_with 1 compare busy.db --metric downtime.p50 && says 'the sweep is incomplete' 'outage p50'
done

# The sweep goes on while a reader holds a lock for longer than SQLite waits by default. Only the large sample
# waits that long.
seconds=12
is_large_sample || seconds=1
sqlite3 -cmd '.timeout 20000' busy.db 'BEGIN' 'SELECT count(*) FROM run' ".shell sleep $seconds" >held 2>err &
reader=$!
wait $reader || fail "the reader failed"
kill -TERM $sweep
status=0
wait $sweep || status=$?
[ $status = 143 ] || fail "the sweep ended with status $status while a reader held the database" sweep.log
stored=$(sed -n 's/^interrupted: \([0-9]*\) of 1000000 runs are stored.*/\1/p' sweep.log)
[ -z "$stored" ] || [ "$stored" = "$(runs_of busy.db)" ] || fail "the sweep said $stored runs, but $(runs_of busy.db) are stored"
[ "$(sqlite3 busy.db 'SELECT count(*) = max(id) FROM run')" = 1 ] || fail "runs were lost while a reader held the database"

# Finished runs are stored while the next run takes long.
"$conclave" sweep quickstart --seeds 1..10 --vary duration=20s,9000d --set expect=[] --max-events 1000000000000 --jobs 1 \
    --db long.db --quiet >out 2>err &
for _ in {1..600}; do
    if [ -s long.db ] && [ "$(runs_of long.db 2>>err)" = 10 ]; then break; fi
    sleep 0.1
done
kill -KILL $!
wait $! 2>>err || true
[ "$(runs_of long.db)" = 10 ] || fail "only $(runs_of long.db) of 10 finished runs are stored after a kill"

# A writer was killed in the middle of a transaction: the next command restores the database.
"$conclave" sweep quickstart --seeds 1..300 --db killed.db --quiet >out 2>err
"$conclave" compare killed.db >before 2>err
{ sqlite3 killed.db 'PRAGMA cache_size = 1' 'BEGIN' 'UPDATE run SET seed = 7, nodes = 9' \
    "UPDATE metric SET value = 5" '.shell kill -9 $PPID' >out 2>err; } 2>>err || true
[ -s killed.db-journal ] || fail "the killed writer left no journal, so this test tests nothing"
"$conclave" compare killed.db >out 2>err || fail "could not read after a writer was killed"
cmp before out || fail "the database was not restored"
: >empty.db
"$conclave" compare empty.db >out 2>err && fail "compared nothing"
grep -q 'empty.db: is empty' err || fail "does not say that the database is empty"

# No value of --db loses results.
for name in :memory: 'file:x.db?mode=memory' ':'; do
    "$conclave" run quickstart --quiet --db "$name" >out 2>err || fail "run --db $name failed"
    "$conclave" sweep quickstart --seeds 1..3 --db "$name.sweep" --quiet >out 2>err || fail "sweep --db $name.sweep failed"
    "$conclave" compare "$name" >out 2>err || fail "--db $name lost the run"
done
for name in '' /dev/null "$work" no/folder/x.db x.db-journal; do
    status=0
    "$conclave" run quickstart --quiet --db "$name" >out 2>err || status=$?
    [ $status = 2 ] || fail "run --db '$name' ended with status $status"
    status=0
    "$conclave" sweep quickstart --seeds 1..3 --db "$name" >out 2>err || status=$?
    [ $status = 2 ] || fail "sweep --db '$name' ended with status $status"
done
echo "no lock, kill or name loses results"
