#!/usr/bin/env bash
# result_provenance.sh CONCLAVE: results with different samples, plug-ins or builds never share a row.
source "$(dirname "$0")/../../library"
cd "$work"
cat >mine.yaml <<'END'
duration: 10s
cluster: {nodes: 5}
algorithm: raft
network: {latency: empirical(latencies)}
faults: [{at: 5s, crash: leader}]
END

# The version number in the database and in JSON has no build. Only --version shows the build.
"$conclave" --version >out 2>err
build=$(sed -n 's/^conclave [0-9.]*+\([0-9a-f]\{8\}\)$/\1/p' out)
[ -n "$build" ] || fail "--version shows no build"
version=$(sed 's/^conclave //; s/+.*//' out)
printf '1ms\n2ms\n' >latencies
"$conclave" run mine.yaml --seed 1 --json --db r.db >out 2>err
grep -q "\"version\": \"$version\"" out || fail "--json shows another version"
[ "$(sqlite3 r.db "SELECT version || build || inputs FROM run JOIN origin ON run_id = id")" \
    = "$version$build{\"latencies\":\"$(sha256sum latencies | cut -c1-16)\"}" ] || fail "the origin of the run is wrong"

# Runs with new samples get their own row, with the right figures.
"$conclave" sweep mine.yaml --seeds 1..3 --db shard.db --quiet >out 2>err
printf '20ms\n40ms\n' >latencies
"$conclave" run mine.yaml --seed 1 --quiet --db r.db >out 2>err
"$conclave" run mine.yaml --seed 1 --quiet --db truth.db >out 2>err
"$conclave" compare r.db --metric election_time.mean --format csv >out 2>err
"$conclave" compare truth.db --metric election_time.mean --format csv >truth 2>err
[ "$(grep -c ',"latencies=[0-9a-f]*",1,' out)" = 2 ] || fail "compare pooled runs with different samples"
[ "$(sed -n 3p out | cut -d, -f3-16)" = "$(sed -n 2p truth | cut -d, -f3-16)" ] || fail "compare shows old figures for new samples"

# A plot has a curve for each set of samples, and no sentence recommends one of them.
"$conclave" plot r.db --kind election-time --csv plot.csv >out 2>err || fail "no plot"
[ "$(cut -d, -f1 plot.csv | sort -u | grep -c '^"latencies=[0-9a-f]*"$')" = 2 ] || fail "a plot pooled runs with different samples"
"$conclave" compare r.db >out 2>err
head -1 out | grep -q '^No choice: the runs used different' || fail "compare chooses between files of samples"

# --resume and merge also notice the new samples. So does replay, unless the database has the old ones.
"$conclave" sweep mine.yaml --seeds 1..6 --db shard.db --resume >out 2>err && fail "--resume mixed different samples"
grep -q 'same samples' err || fail "--resume gives no reason"
ends_with 0 replay shard.db 1
sqlite3 shard.db 'DROP TABLE recording_text' # as before schema 10
"$conclave" replay shard.db 1 >out 2>err && fail "replay did not notice other samples"
grep -q 'other files of samples' out || fail "replay gives no reason"
printf '1ms\n2ms\n' >latencies
"$conclave" sweep mine.yaml --seeds 1..6 --shard 0/2 --db 0.db --quiet >out 2>err
printf '20ms\n40ms\n' >latencies
"$conclave" sweep mine.yaml --seeds 1..6 --shard 1/2 --db 1.db --quiet >out 2>err
"$conclave" merge all.db 0.db 1.db >out 2>err && fail "merge mixed different samples"
grep -q '`latencies` changed' err || fail "merge gives no reason"
[ ! -e all.db ] || fail "merge left a file"

# The same checks for another build of the program.
"$conclave" sweep mine.yaml --seeds 1..6 --shard 0/2 --db 2.db --quiet >out 2>err
sqlite3 2.db "UPDATE origin_text SET build = '00000000'"
"$conclave" merge all.db 1.db 2.db >out 2>err && fail "merge mixed different builds"
"$conclave" sweep mine.yaml --seeds 1..6 --shard 0/2 --db 2.db --resume >out 2>err && fail "--resume mixed different builds"
grep -q "version $version+00000000 of the program, this is $version+$build" err || fail "--resume names no build"

# A run keeps the words that its system's file had, and `why` says which settings the file has changed since.
printf 'system: own\nalgorithm: raft\nterms: {leader: chief}\nsettings: {beat: {unit: ms, default: 100}}\noptions: {heartbeat_interval: "{beat}"}\n' >own.yaml
printf 'duration: 10s\ncluster: {nodes: 3}\nsystem: ./own.yaml\nfaults: [{at: 5s, crash: leader}]\n' >system.yaml
"$conclave" run system.yaml --all --db system.db >out 2>err || fail "a system in a file does not run"
grep -q 'is the chief, term 1$' out || fail "run does not use the words of the system"
sed -i 's/chief/boss/' own.yaml
cp system.db copy.db
sqlite3 system.db 'DROP TABLE recording_text' # as before schema 10
"$conclave" why system.db --run 1 >out 2>err || fail "why does not explain the run"
grep -q 'the chief crashed' out || fail "why does not use the words that the run had"
sed -i 's/default: 100/default: 50/' own.yaml
ends_with 0 replay copy.db 1
ends_with 1 why system.db --run 1
says 'the system `own` has changed (raft.heartbeat_interval was 100ms and is now 50ms'
"$conclave" report system.db -o page.html >out 2>err
grep -q 'without a usable chief' page.html || fail "the report does not use the words that the run had"
echo "samples, systems and builds stay apart"
