#!/usr/bin/env bash
# listed_guesses.sh CONCLAVE: `import` and `logs` list their guesses, and `check` warns only where it should.
source "$(dirname "$0")/../../library"
logs=$root/tests/data/logs
cd "$work"

# guesses FILE KEY…: `assumed:` has exactly these keys.
guesses() {
    local found
    found=$(sed -n '/^assumed:/,/^$/s/^  \([a-z][^:]*\):.*/\1/p' "$1" | xargs)
    [ "$found" = "${*:2}" ] || fail "$1 assumes: $found"
}

# ---- import -----------------------------------------------------------------------------------------
"$conclave" import --system etcd --set election-timeout=2000 --quiet -o bare.yaml
guesses bare.yaml cluster.nodes etcd.heartbeat-interval etcd.pre-vote network.latency workload.interval faults
printf 'name: a\ninitial-cluster: a=http://a:2380,b=http://b:2380\n' >etcd.yml
"$conclave" import etcd.yml -o two.yaml 2>err
guesses two.yaml network.latency workload.interval faults
inside err says 'two.yaml:8:9: warning: the documentation of etcd advises'
"$conclave" import etcd.yml --quiet -o two.yaml 2>err
[ ! -s err ] || fail 'import --quiet warns'
printf 'replication: {replSetName: rs0}\n' >mongod.conf
"$conclave" import mongod.conf --nodes 3 --quiet -o mongo.yaml
inside mongo.yaml says '  mongodb.electionTimeoutMillis: 10000'
"$conclave" import --system curator --quiet -o curator.yaml
"$conclave" check curator.yaml --strict >out || fail 'a guessed default gives a warning'
"$conclave" import --system redis_sentinel --quiet -o sentinel.yaml
"$conclave" shrink sentinel.yaml --for 'elections > 0' --quiet -o small.yaml || fail 'the guesses stop shrink'

# ---- logs -------------------------------------------------------------------------------------------
"$conclave" logs "$logs/redis_sentinel.log.gz" --json -o night.yaml >out 2>err
inside night.yaml says '  redis_sentinel.down-after-milliseconds: 5000'
inside night.yaml says '  hiccups.0: {recorded: night-leader-stalls.csv, of: leader}'
inside night.yaml says "observed: {changes: $(json 'changes'), no_leader: "
is 'harms[#-1].harm' leader_changes
is 'harms[#-1].count' 3
is 'harms[1].harm' outage
printf 'sentinel monitor mymaster 127.0.0.1 1 2\nsentinel down-after-milliseconds mymaster 5000\n' >sentinel.conf
"$conclave" logs "$logs/redis_sentinel.log.gz" --config sentinel.conf --quiet -o known.yaml 2>err
! grep -F redis_sentinel.down-after known.yaml || fail 'a configured timeout is no guess'

# ---- check ------------------------------------------------------------------------------------------
refuses 'is not from 0 to 1000' check - <<<'{system: mongodb, duration: 1m, cluster: {nodes: 3, priorities: {n2: -1}}}'
printf 'system: etcd\ncluster: {nodes: 3}\nduration: 1s\nobserved: {mistakes: [{kind: tsl, says: x}, {kind: tls}]}\n' >mistaken.yaml
refuses 'mistaken.yaml:4:30: unknown kind of misconfiguration' check mistaken.yaml
says "did you mean \`tls\`?" "missing key \`says\`"
printf 'duration: 1s\ncluster: {nodes: 3}\nvariants:\n- {name: a, set: {algorithm: raft}}\n' >open.yaml
"$conclave" check open.yaml >out || fail 'check refuses a scenario that its variants complete'
"$conclave" describe open.yaml >out || fail 'describe refuses a scenario that its variants complete'
inside out says 'conclave sweep open.yaml'
echo '- {name: b, set: {network.loss: 1%}}' >>open.yaml
! "$conclave" check open.yaml 2>err || fail 'check accepts a variant without an algorithm'
inside err says 'missing key'

printf 'duration: 5m\nsystem: etcd 3.4\ncluster: {nodes: 3}\nfaults: [{every: 30s, for: 5s, isolate: follower}]\n' >flap.yaml
"$conclave" check flap.yaml >out 2>err
inside err says 'a returning follower deposes the leader; turn on pre-vote'
inside err says etcd.pre-vote=true
"$conclave" check flap.yaml --strict --set etcd.pre-vote=true >out || fail 'pre-vote is no cure'
