#!/usr/bin/env bash
# import_command.sh CONCLAVE: `conclave import` as a user calls it, from the configuration to the first run.
source "$(dirname "$0")/../../library"
samples=$root/tests/unit/import/samples
measured=$root/tests/cli/operate/stalls
cd "$work"

# Every sample becomes a scenario that runs and meets its expectation.
for file in "$samples"/*; do
    ends_with 0 import "$file" --nodes 3 -o mine.yaml
    [ ! -s out ] || fail "$file: -o leaves nothing for standard output"
    [ "${file##*/}" != sentinel.conf ] || continue # 5 ms make its sentinels restless
    ends_with 0 run mine.yaml --quiet
done

# A system of the user's own, beside the scenario.
cat >own.yaml <<'END'
system: own
algorithm: raft
settings: {TICK: {unit: ms, default: 500, about: length of a tick}}
options: {heartbeat_interval: "{TICK}", election_timeout: "{5 * TICK}..{10 * TICK}"}
import: {members: {join: address}, outage: 20 * TICK}
END
printf '[Service]\nEnvironment=TICK=200\nExecStart=/usr/bin/own --join=h1,h2,h3\n' >own.service
ends_with 0 import own.service --system ./own.yaml -o mine.yaml
grep -q 'TICK: 200  .*# own.service:2' mine.yaml || fail "a system of one's own"
ends_with 0 run mine.yaml --quiet

# Standard input and output.
"$conclave" import - <"$samples/etcd-pod.yaml" >mine.yaml 2>err || fail "standard input"
grep -q '# standard input:13: control-1' mine.yaml || fail "standard input has no name"
rm mine.yaml

# A mistake leaves no file behind, and an older one unchanged.
echo old >kept.yaml
head -c 100 "$samples/consul.json" >half.json
ends_with 2 import half.json -o new.yaml
[ ! -e new.yaml ] || fail "a refused file leaves a scenario"
ends_with 2 import half.json -o kept.yaml
grep -qx old kept.yaml || fail "a refused file changes an older scenario"
ends_with 2 import "$samples/zoo.cfg" --system etcd
grep -q "this is a configuration of zookeeper, not of etcd" err || fail "another system's file"
ends_with 2 import missing.yml
ends_with 2 import "$work"
: >empty
ends_with 2 import "$samples/etcd.conf.yml" --ping empty
grep -q "^empty: " err || fail "an empty file of measurements"

# Other commands name the system of a file that is no scenario.
for command in run check tune; do
    ends_with 2 $command "$samples/zoo.cfg"
    grep -q "this is a configuration of zookeeper, not a scenario" err || fail "$command: no system"
    grep -q "conclave import .*zoo.cfg" err || fail "$command: no command"
done

# Real etcd with these stalls lost 1 leader with 100/1000 ms, 2 with 50/500 and 10 with 15/150. Its m1 was made leader every 65 s.
echo 'initial-cluster: m1=http://a:1,m2=http://b:1,m3=http://c:1' >etcd.yml
echo '[1.5s][info][gc] GC(1) Pause Young 9M->3M(20M) 40.000ms' >gc.log
refuses "gc.log:1: this line belongs to a JVM's GC log" import etcd.yml --stalls gc.log
says pauses.txt
ends_with 2 import etcd.yml --stalls "$measured/m1-stalls.csv"
grep -q 'add `-o FILE.yaml`' err || fail "standard output names a file that the scenario cannot read"
ends_with 2 import etcd.yml --stalls "m4=$measured/m1-stalls.csv" -o mine.yaml
grep -q 'one of m1, m2, m3' err || fail "an unknown member"
mkdir first
ends_with 0 import etcd.yml --stalls "$measured/m3-stalls.csv" --stalls "$measured/m1-stalls.csv" --stalls "b=$measured/m2-stalls.csv" \
    --set heartbeat-interval=15 --set election-timeout=150 -o first/mine.yaml
mv first moved
{ sed '/^faults:/,/^$/d' moved/mine.yaml; echo faults:; printf '  - {at: %ss, transfer: n1}\n' 10 $(seq 53 65 573); } >moved/again.yaml
deposed() { ends_with 0 sweep moved/again.yaml --seeds 1..4 --set etcd.heartbeat-interval=$1 --set etcd.election-timeout=$2 --db "$1.db" --quiet
    [ "$(sqlite3 "$1.db" "SELECT avg(value) BETWEEN $3 FROM metric WHERE name = 'false_failovers'")" = 1 ] || fail "$1/$2 ms: not $3"; }
deposed 100 1000 '0.2 AND 1.5'
deposed 50 500 '1.5 AND 4'
deposed 15 150 '6 AND 13'
ends_with 0 tune moved/mine.yaml --vary etcd.election-timeout=1500..2400 --budget 1h --set workload.interval=1s --json
is 'candidates[0].rides_out_recording' 0
holds "(SELECT value ->> 'rides_out_recording' FROM json_each(j, '\$.candidates') WHERE value ->> 'recommended')"
ends_with 0 import etcd.yml --metrics "$measured/m1-before.metrics" --metrics "$measured/m1.metrics" -o mine.yaml
grep -q 'disk.sync: .*, 1.8s)"  # m1-before.metrics to m1.metrics: 3018 syncs' mine.yaml || fail "the longest sync is missing"
echo "all samples run"
