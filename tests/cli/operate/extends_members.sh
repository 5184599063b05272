#!/usr/bin/env bash
# extends_members.sh CONCLAVE: each member runs with its own file, in whatever order `extends` lists the files.
source "$(dirname "$0")/../../library"
cd "$work"
write() { mkdir -p "$(dirname "$1")" && printf '%s\n' "${@:2}" >"$1"; }
test_of() { # BASES LONGEST-FAILOVER [LINE…]
    write test.yaml "extends: [$1]" 'duration: 4m' 'faults: [{at: 1m, crash: leader}]' "expect: [failover_time.max < $2]" "${@:3}"
}
passes() { test_of "$@" && ends_with 0 run test.yaml; }
fails() { test_of "$@" && ends_with 1 run test.yaml --runs 2; }
asks() { # BASES NAME-FOR-IGNORE
    test_of "$1" 2m && ends_with 1 run test.yaml
    passes "$1" 2m "configuration: {ignore: [$2]}"
}
run_alike() { # BASES…
    local bases first=
    for bases; do
        test_of "$bases" 2m && ends_with 0 run test.yaml --seed 1 --json
        first=${first:-$(json trace_hash)}
        [ "$(json trace_hash)" = "${first:?}" ] || fail "$bases is another cluster than $1"
    done
}

# ---- Files that name no member ----
zoo() { write "$1" "tickTime=$2" initLimit=10 syncLimit=5 server.1=west:2888:3888 server.2=north:2888:3888 server.3=east:2888:3888; }
zoo a.cfg 2000 && zoo b.cfg 9000 && zoo c.cfg 9000
fails a.cfg,b.cfg,c.cfg 30s
passes a.cfg,b.cfg,c.cfg 30s 'network: {keep_alive: 10s}'
zoo a2.cfg 2000 && passes c.cfg,a.cfg,a2.cfg 12s # the slow leader delays neither follower
zoo west/zoo.cfg 2000 && zoo north/zoo.cfg 9000 && zoo east/zoo.cfg 9000
cp -r west z && cp -r north y && cp -r east x && write z/myid 1 && write y/myid 2 && write x/myid 3
run_alike a.cfg,b.cfg,c.cfg b.cfg,a.cfg,c.cfg c.cfg,b.cfg,a.cfg east,west,north x,y,z west,north north,west

# ---- They are layers unless each member has one, and the test asks if that matters ----
fails a.cfg,b.cfg 30s
passes b.cfg,a.cfg 30s 'configuration: {ignore: [layered_files]}'
asks a.cfg,b.cfg layered_files
passes b.cfg,c.cfg 2m
passes west,north 2m

# ---- A later file of a member wins, also if it moves the cluster ----
etcd() { write "$1" "name: $2" "election-timeout: $3" "initial-cluster: a=http://$4.1:2380,b=http://$4.2:2380,c=http://$4.3:2380"; }
etcd old.yml a 1000 10.0.0 && etcd new.yml a 20000 10.1.0 && etcd second.yml b 9000 10.1.0
fails old.yml,new.yml 5s
passes new.yml,old.yml 5s
passes old.yml,new.yml 5s 'configuration: {ignore: [election/new.yml]}'
asks old.yml,second.yml election/second.yml
run_alike new.yml,second.yml second.yml,new.yml old.yml,new.yml,second.yml

# ---- Members with different versions ----
for member in a:3.4.27 b:3.5.9 c:3.5.9; do
    name=${member%:*}
    write "$name.sh" "docker run quay.io/coreos/etcd:v${member#*:} etcd --name $name --initial-cluster a=http://a:2380,b=http://b:2380,c=http://c:2380"
done
run_alike a.sh,b.sh,c.sh c.sh,b.sh,a.sh

# ---- A failure names the line of the member that waited ----
consul() { write "$1.hcl" "node_name = \"$1\"" 'server = true' 'bootstrap_expect = 3' "${2:+performance { raft_multiplier = $2 \}}"; }
consul c1 1 && consul c2 10 && consul c3 10
fails c1.hcl,c2.hcl,c3.hcl 2s && matches 'c[23].hcl:4' && omits c1.hcl:4
consul c1 ''
fails c1.hcl,c2.hcl,c3.hcl 2s && matches 'c[23].hcl:4'

# ---- A wildcard address names no member ----
consul w1 10 && consul w2 10 && consul w3 1 && sed -i 's/node_name.*/bind_addr = "0.0.0.0"/' w?.hcl
fails w1.hcl,w2.hcl,w3.hcl 8s
asks w1.hcl,w3.hcl layered_files
sed -i /bootstrap_expect/d w3.hcl && passes w1.hcl,w3.hcl 8s

# ---- An object in a shell session or a script is read once ----
object=('  _id: "rs0",' '  members: [{_id: 0, host: "a:1"}, {_id: 1, host: "b:1"}, {_id: 2, host: "c:1"}],' '  settings: {'
    '    electionTimeoutMillis: 3000,' '    chainingAllowed: true' '  }')
write shell.txt 'rs0 [direct: primary] test> rs.conf()' '{' "${object[@]}" '}'
write init.js 'rs.initiate({' "${object[@]}" '})'
cp "$root/tests/unit/import/samples/rs-conf-mongosh.txt" .
passes shell.txt 8s && passes init.js 8s && passes rs-conf-mongosh.txt 1m
echo 'electionTimeoutMillis: 7000,' >>shell.txt
asks shell.txt electionTimeoutMillis

# ---- Sentinel takes a line of its file in one argument ----
write sentinel.conf 'sentinel monitor shop main 6379 2' 'sentinel down-after-milliseconds shop 5000'
write compose.yaml 'services:' '  main: {image: "redis:7"}' '  copy: {image: "redis:7", command: redis-server --replicaof main 6379}' \
    '  watch:' '    image: redis:7' '    deploy: {replicas: 3}' '    volumes: ["./sentinel.conf:/s/sentinel.conf"]' \
    '    command: [redis-sentinel, /s/sentinel.conf, "--sentinel down-after-milliseconds shop 50000"]'
fails compose.yaml,sentinel.conf 45s
passes compose.yaml,sentinel.conf 2m

# ---- Patroni's synchronous mode ----
patroni() { # COMMIT-IN-THE-DCS OWN-PARAMETERS TAGS-OF-EACH-MEMBER…
    local i=0 tags
    rm -rf pg
    for tags in "${@:3}"; do
        i=$((i + 1))
        write pg/$i.yml 'scope: shop' "name: pg$i" "tags: {$tags}" "postgresql: {parameters: {$2}}" \
            "bootstrap: {dcs: {synchronous_mode: true, postgresql: {parameters: {synchronous_commit: $1}}}}"
    done
}
for value in LOCAL oFF; do patroni $value '' '' '' && asks pg synchronous_commit; done
for value in remote_apply Remote_Write; do patroni local "synchronous_commit: $value" '' '' && passes pg 2m; done
patroni remote_apply 'synchronous_commit: Local' '' '' && asks pg synchronous_commit
for tag in 'nofailover: true' 'failover_priority: 0'; do patroni on '' '' 'nosync: true' "$tag" && asks pg nosync; done
patroni on '' '' '' 'nosync: true, nofailover: true' && passes pg 2m
patroni on '' '' 'sync_priority: 0' && asks pg nosync
patroni on '' '' 'nosync: false, sync_priority: 0' && passes pg 2m
