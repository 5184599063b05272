#!/usr/bin/env bash
# extends_together.sh CONCLAVE: `extends` reads its configurations together, as `import` does.
source "$(dirname "$0")/../../library"
cd "$work"
write() { mkdir -p "$(dirname "$1")" && printf '%s\n' "${@:2}" >"$1"; }
merged() { # BASES [LINE…] : the output is the merged scenario
    write test.yaml "extends: $1" 'duration: 1s' "${@:2}"
    rm -f runs.db && ends_with 0 run test.yaml --db runs.db --quiet
    sqlite3 runs.db 'SELECT scenario_text FROM run' >out && : >err
}

# With the network and the faults of the imported scenario, both must give the same run.
is_like_import() { # FILE…
    local nodes=() hash
    "$conclave" import "$@" >imported.yaml 2>err || { nodes=(--set cluster.nodes=3) && "$conclave" import "$@" --nodes 3 >imported.yaml 2>err; }
    sed -i '/^assumed:/,$d' imported.yaml
    write test.yaml "extends: [$(printf '%s,' "$@")]"
    awk '/^[a-z]/ { is_kept = /^(duration|settle|network|workload|faults):/ } is_kept' imported.yaml >>test.yaml
    ends_with 0,1 run imported.yaml --json && hash=$(json trace_hash)
    ends_with 0,1 run test.yaml --json "${nodes[@]}"
    [ "$(json trace_hash)" = "${hash:?}" ] || fail "another cluster for $*" imported.yaml
}
cp -r "$root/tests/unit/import/samples" .
for sample in samples/*; do is_like_import "$sample"; done

# ---- Each member keeps its settings, unless a later file configures the same member ----
member() { write "$1.yml" "name: $2" "election-timeout: $3" 'initial-cluster: a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380'; }
member a a 9000 && member b b 8000 && member c c 1100 && member newer a 1700
is_like_import a.yml b.yml c.yml
merged '[a.yml, b.yml, c.yml]' && says 9000 8000 1100
merged '[a.yml, b.yml, newer.yml]' && says 1700 8000 && omits 9000
ends_with 0 run test.yaml --set duration=30s
write all.yml 'election-timeout: 2500' 'heartbeat-interval: 125'
merged '[a.yml, b.yml, all.yml]' && says 2500 && omits '9000|8000'
merged '[all.yml, a.yml, b.yml]' && says 9000 8000 125 && omits 2500
write between.yaml 'etcd: {election-timeout: 3300, heartbeat-interval: 330}'
write beat.yml 'name: a' 'heartbeat-interval: 125'
merged '[a.yml, between.yaml, beat.yml]' && says 3300 125

for lease in 120 16; do write $lease.yaml 'kind: KubeSchedulerConfiguration' "leaderElection: {leaseDuration: ${lease}s}"; done
merged '[120.yaml, 16.yaml]' && says 120s 16s

# ---- The files count the members, unless a scenario does ----
for i in 1 2; do write pair/$i.conf 'vrrp_instance web {' 'virtual_router_id 7' "priority 1${i}0" "advert_int $i" '}'; done
write pair/Makefile '.PHONY: up' 'up:' $'\techo up'
is_like_import pair/1.conf pair/2.conf
merged pair && says 'nodes: 2'
write three.yaml 'cluster: {nodes: 3}'
merged '[three.yaml, pair]' && says 'nodes: 3'

# ---- Another file, the scenario or the command line fills a placeholder ----
write zoo.cfg.j2 'tickTime={{ tick }}' initLimit=10 syncLimit=5 server.1=a:2888:3888 server.2=b:2888:3888 server.3=c:2888:3888
write main.yml 'tick: 1234'
merged '[zoo.cfg.j2, main.yml]' && says 'tickTime: 1234'
ends_with 0 check test.yaml && matches 'tickTime +main.yml:1'
merged zoo.cfg.j2 'zookeeper: {tickTime: 3s}' && says 'tickTime: 3s'
write test.yaml 'extends: zoo.cfg.j2' 'duration: 9s'
refuses zoo.cfg.j2:1 run test.yaml
ends_with 0 sweep test.yaml --vary zookeeper.tickTime=1s,2s --runs 1 --db filled.db
ends_with 0 replay filled.db 2

# ---- Sentinel takes lines of its file as flags ----
write compose.yaml 'services:' '  watch:' '    image: redis:7' \
    '    command: redis-server /tmp/s.conf --sentinel monitor shop main 6379 2 --sentinel down-after-milliseconds shop 123000'
merged compose.yaml 'cluster: {nodes: 2}' && says 123000

# ---- A shipped scenario, and a base beside a scenario outside the working folder ----
merged quickstart 'expect: null' 'faults: []' && says raft
write own/base.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 1s'
write own/five.yaml 'extends: base.yaml' 'cluster: {nodes: 5}'
write own/above.yaml 'extends: ../three.yaml'
cd samples
ends_with 0 run ../own/five.yaml
refuses 'must lie in' run ../own/above.yaml
