#!/usr/bin/env bash
# json_keys.sh CONCLAVE: compares the keys that commands print with --json with the list of
# `conclave describe json`.
source "$(dirname "$0")/../../library"
cd "$work"
export CONCLAVE_SCENARIOS=$root/scenarios LC_ALL=C.UTF-8

# printed COMMAND ARGUMENT…: adds the keys that the command prints to printed.txt, as the table writes them.
printed() {
    "$conclave" "$@" --json >out.json 2>err || [ -s out.json ] || { cat err; exit 1; }
    sqlite3 :memory: "SELECT fullkey FROM json_tree(readfile('out.json')) WHERE atom IS NOT NULL OR type = 'null'" |
        sed -E 's/^\$\.?//; s/"//g; s/\[[0-9]+\]/[]/g; s/metrics\..*/metrics.METRIC/; s/parameters\..*/parameters.KEY/
            s/causes\..*/causes.CAUSE/' | sed "s/^/$1 /" |
        sed -E 's/^(run (scenarios\[\]\.)?variants\[\])(.*)/\1\nrun scenarios[]\3/' >>printed.txt
}

missed=(--set faults.0.at=1ms --set faults.0.wait_for_leader=false) # a fault without a target
printed run quickstart --set runs=2 --trace /dev/null
printed run quickstart --set network.loss=1% --set 'objectives=[availability > 50%]'
printed run quickstart "${missed[@]}"
printed run quickstart "${missed[@]}" --runs 2
printed run quickstart --set 'faults=[{at: 1s, wipe: n1}]'
printed run quickstart --set 'faults=[{at: 1s, wipe: n1}]' --runs 2
printed sweep quickstart --set 'faults=[{at: 1s, wipe: n1}]' --runs 2 --db wiped.db
printed compare wiped.db
printed sweep quickstart --set 'faults=[{at: 2s, for: 1s, pause: leader}]' --vary failure_timeout=100ms,200ms --runs 2 --db rates.db
printed compare rates.db
printed run fixed-timeouts --set duration=20s
printed run bully-partition --runs 2
printed sweep quickstart --runs 2 --set 'expect=[elections == 0]' --db failed.db
printed why quickstart "${missed[@]}"
# Two plug-ins: one makes a forbidden call, which breaks a promise, and one ends its own process.
for start in 'node_set_timer(self, BEAT, -1)' 'node_exit(self)'; do
    ${CC:-cc} -std=c17 -shared -fPIC -I"$root" -I"$(dirname "$conclave")/generated/headers" -DWRONG='(void) 0' -DSTART="$start" \
        "$root/tests/compatibility/plugin/wrong.c" -o wrong.so
    printed run quickstart --plugin ./wrong.so --set algorithm=lowest
done
printed sweep quickstart --seeds 1..3 --causes --set 'objectives=[availability > 50%]' --db runs.db
printed run runs.db 1
printed why runs.db 1 --election 1
printed compare runs.db
printed compare runs.db --against runs.db
printed sweep quickstart --seeds 1..2 "${missed[@]}" --db missed.db
printed compare missed.db --against missed.db
printed compare quickstart --against quickstart --runs 2 --set network.loss=1%
mkdir new old && cp "$root/scenarios/quickstart.yaml" new/kept.yaml && cp new/kept.yaml old/kept.yaml && cp new/kept.yaml old/removed.yaml
printed compare new --against old --runs 2
printed why quickstart --twin raft.pre_vote=true
printed why quickstart --set network.loss=40%
printed why quickstart --outage 1
printed why quickstart --no-advice --set 'faults=[{every: 5s, for: 1s, crash: leader}]' --for 'downtime.total > 0s'
echo '{cluster: {nodes: 3}, algorithm: raft, steps: [isolate: all, wait: leaders == 1]}' >story.yaml
printed run story.yaml
printed why story.yaml
printed why four-locks --variant Consul --no-advice
printed why "$root/tests/data/transcripts/scenarios/keepalived-preempt.yaml"
printed why bully-partition --variant textbook
${CC:-cc} -std=c17 -shared -fPIC -I"$root" -I"$(dirname "$conclave")/generated/headers" "$root/tests/compatibility/plugin/votes.c" -o votes.so
printed why contested-elections --plugin ./votes.so --set algorithm=votes --set votes.mistake=never_writes --set duration=1m --violation 1
printed fuzz --plugin ./votes.so --runs 4
printed fuzz --set algorithm=vrrp --runs 1
printed fuzz --plugin ./votes.so --set votes.mistake=never_writes
printed hunt quickstart --seeds 1..20 --for 'elections > 1'
printed hunt quickstart --seeds 1..3 --for 'elections > 100'
printed hunt quickstart --seeds 1..3 --for 'elections > 0' "${missed[@]}"
printed threshold quickstart --seeds 1..4 --vary network.loss=1%..60% --for 'elections > 4' "${missed[@]}"
printed threshold lease-fast-clock --variant 'slow holder' --seeds 1..20 --vary faults.0.to=-400000ppm..0ppm \
    --level any --for 'leader_overlaps > 0'
printed survive "$root/tests/data/transcripts/scenarios/operator-slow-api.yaml"
printf '%s\n' 'initial-cluster: a=http://a:2380,b=http://b:2380' 'listen-peer-urls: http://127.0.0.1:2380' >loopback.yml
printed review loopback.yml
printed review "$root/tests/cli/operate/recovery/cluster.yaml"
printed logs "$root/tests/data/logs/members/etcd-port-blocked.log.gz" -o blocked.yaml
printed why blocked.yaml
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 2m, network: {latency: 70ms..110ms, loss: 0.5%}}' >slow-links.yaml
printed why slow-links.yaml --seed 3
printed why slow-links.yaml --no-advice --set duration=10s --set network.latency=20ms..25ms --set raft.election_timeout=150ms..155ms
printed logs "$root/tests/data/logs/patroni-store.log.gz" -o night.yaml
printed logs "$root"/tests/data/logs/reports/stalled-followers/*.log
grep -v 'LEADER ELECTION TOOK - [0-9]\{4\} MS\|10:00:3\(8\.\(79\|[89]\)\|9\)' "$root/tests/data/logs/rules/stalled_followers.log" >stalled.log
printed logs stalled.log
printed logs "$root/tests/data/logs/broken/etcd-disk-full.log.gz" -o broken.yaml
# Some keys of the advice appear only for special clusters.
printed tune quickstart --vary raft.election_timeout=100ms..200ms --budget 1h --failures 12/year \
    --set 'objectives=[availability > 50%]' --require 'failover_time.max < 1m'
echo '{algorithm: raft, failure_timeout: 8s, duration: 2m, cluster: {nodes: 3}, faults: [{every: 1m, for: 4s, pause: leader}]}' >stall.yaml
printed tune stall.yaml
printed tune "$root/tests/cli/operate/broken/guessed-pause.yaml"
printed tune "$root/tests/cli/operate/broken/mongodb-day.yaml"
printed survive "$root/tests/cli/operate/broken/mongodb-day.yaml"
printed survive layouts --variant 2+1
printed survive "$root/tests/data/transcripts/scenarios/mongodb-psa.yaml" --set workload.acknowledged_by=majority
echo 'initial-cluster: a=http://a:2380,b=http://b:2380,c=http://c:2380' >etcd.yml
printed review etcd.yml --system 'etcd 3.5' --ride-out 1s
printed review --system patroni --nodes 2
printed review "$root/tests/data/transcripts/scenarios/operator-slow-api.yaml"
printed tune broken.yaml
printed check quickstart
printed check stories/bully
echo 1ms >times.txt && printed check quickstart --set 'network.latency=empirical(times.txt)'
printed run stories/bully --set 'objectives=[availability > 50%]'
printed run quickstart --runs 2 --set 'expect=[elections == 0]'
sed 's/^duration:.*/duration: 3/' "$root/scenarios/quickstart.yaml" >wrong.yaml
printed check wrong.yaml
printed check wrong.yaml quickstart

"$conclave" describe json | awk '
    /^conclave / { command = $2 }
    /^  / && command != "" { print command " " $1 }' | LC_ALL=C sort -u >described.sorted
# `review` also prints the keys of `survive`, and the list has them only once.
sed -n 's/^survive /review /p' described.sorted >shared.txt
grep -vxFf shared.txt printed.txt | LC_ALL=C sort -u >printed.sorted
sed -i '/untested\.servers\[\]$/d; /unused_patterns/d' described.sorted # these need a real server: tests/compatibility/native/mishaps.sh
diff described.sorted printed.sorted || fail "< described but not printed, > printed but not described"
echo "$(wc -l <described.sorted) JSON keys"

# Every page of `describe` is valid JSON, too.
for page in $("$conclave" describe | sed -n '/^Topics/,$s/^  \([a-z_]\{1,\}\) .*/\1/p') raft etcd crash run schema; do
    "$conclave" describe "$page" --json >out.json
    [ "$(sqlite3 :memory: "SELECT json_valid(readfile('out.json'))")" = 1 ] || fail "describe $page --json is no JSON"
done
