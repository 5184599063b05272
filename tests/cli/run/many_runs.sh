#!/usr/bin/env bash
# many_runs.sh CONCLAVE: `run --runs` and suites with threads, signals, readers and full disks.
source "$(dirname "$0")/../../library"
cd "$work"
sql() { sqlite3 -cmd '.timeout 20000' "$@"; }
printf '%s\n' 'duration: 1s' 'algorithm: raft' 'cluster: {nodes: 3}' 'expect: [startup_time < 200ms]' >s.yaml

# ---- The number of jobs changes neither the output nor the rows ----
for jobs in 1 3; do
    ends_with 1 run s.yaml --runs 600 --jobs $jobs --db $jobs.db
    sql $jobs.db .dump | cat out - >$jobs.txt
done
cmp 1.txt 3.txt || fail 'the jobs change the result'
ends_with 2 run s.yaml --runs 2 --jobs 0

# ---- Each seed draws its own settings, and runs are added to those of a sweep ----
{ cat s.yaml && echo 'draw: {cluster.nodes: [3, 5, 7]}'; } >drawn.yaml
ends_with 0,1 sweep drawn.yaml --runs 10 --db drawn.db
ends_with 0,1 run drawn.yaml --runs 10 --db drawn.db
[ "$(sql drawn.db 'SELECT count(*), count(DISTINCT trace_hash) FROM run')" = '20|10' ] || fail 'run and sweep differ'

# ---- A reader sees finished runs, and Ctrl-C keeps them ----
env --default-signal=INT "$conclave" run s.yaml --runs 1000000 --jobs 1 --db r.db --junit r.xml >out 2>err &
seen=0 status=0
for _ in {1..600}; do
    [ ! -s r.db ] || seen=$(sql r.db 'SELECT count(*) FROM run' 2>reader || echo 0)
    [ "$seen" = 0 ] || break
    sleep 0.05
done
kill -INT $!
wait $! || status=$?
[ "$seen" -gt 0 ] || fail 'the reader saw no run'
[ $status = 130 ] || fail "the status is $status"
stored=$(sql r.db 'SELECT count(*) FROM run')
says "interrupted: $stored of 1000000 runs are stored in r.db; --seeds $((stored + 1))..1000000"
[ ! -e r.xml ] || fail 'a part of the runs has a JUnit file'

# ---- The result is printed even if a file cannot be written ----
ends_with 3 run s.yaml --junit /dev/full && says 'startup_time < 200ms' /dev/full
ends_with 3 run s.yaml --runs 5 --json --junit /dev/full && is 'scenarios[0].runs' 5
ends_with 3 sweep s.yaml --runs 5 --junit /dev/full && says 'startup_time < 200ms' /dev/full
(
    trap '' XFSZ
    ulimit -f "$(($(stat -c %s 1.db) / 1024 - 1))"
    ends_with 3 run s.yaml --runs 900 --db full.db
    says 'of 900 runs' "stored $(sql full.db 'SELECT count(*) FROM run') run"
    ends_with 3 sweep s.yaml --runs 900 --db swept.db && matches 'FAIL +startup_time' 'finished runs are stored'
    ends_with 3 sweep s.yaml --runs 900 --db json.db --json --junit full.xml
    is passed 0 && is 'expectations[0].outcome' failed && is 'variants[0].metrics.availability' ''
    inside full.xml says startup_time 'Not all runs could be stored'
)

# ---- Suites ----
mkdir -p suite/{a,b}
cp s.yaml suite/a/t.yaml
{ cat s.yaml && echo 'variants: [{name: small}, {name: large, set: {cluster.nodes: 5}}]'; } >suite/b/t.yaml
for folder in suite ./suite "$(pwd -P)/suite"; do
    ends_with 0,1 run "$folder" --junit suite.xml
    inside suite.xml says 'classname="suite/b/t·yaml: '{small,large}'"'
    inside suite.xml says 'classname="suite/'{a,b}'/t·yaml"' '<testsuite name="suite/'{a,b}'/t.yaml"'
done
ends_with 0,1 run suite --set scenario=same --junit suite.xml
inside suite.xml says 'classname="suite/'{a,b}'/t·yaml: same"'
ends_with 0,1 run suite/b --variant large --junit suite.xml && inside suite.xml omits small

# ---- Only runs that met a goal, or had no problem, end with PASS ----
printf '%s\n' 'duration: 20s' 'algorithm: raft' 'cluster: {nodes: 3}' 'faults: [{at: 1s, crash: [n1, n2]}]' >down.yaml
ends_with 0 run down.yaml --runs 3 && says 'Result: NO EXPECTATIONS, but' && omits PASS
ends_with 1 run down.yaml --runs 3 --set 'expect=[split_brain == 0]' && says 'not everything was tested'
ends_with 0 run down.yaml --runs 3 --set 'faults=[]' && matches '^Result: NO EXPECTATIONS$'

# ---- In a suite, a file without expectations is no PASS, and fails only with --strict ----
mkdir bare
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 2s' >bare/none.yaml
ends_with 0 run bare && matches 'none.yaml .* NO EXPECTATIONS$' '^Result: NO EXPECTATIONS' && omits PASS && says 'has no goal'
ends_with 1 run bare --strict
ends_with 0 check bare && omits 'NO EXPECTATIONS'
ends_with 0 run bare --json && is 'scenarios[0].outcome' passed
{ cat bare/none.yaml && echo 'expect: [split_brain == 0]'; } >bare/one.yaml
ends_with 0 run bare && matches '^Result: PASSED; 1 file passed, 1 without expectations'
ends_with 1 run quickstart --runs 2 --set 'objectives=[failover_time.p99 < 2s]' && says 'an objective is undecided'
ends_with 2 run down.yaml --runs atuo && says 'a whole number or `auto`'
