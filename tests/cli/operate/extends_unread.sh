#!/usr/bin/env bash
# extends_unread.sh CONCLAVE: what was not read of a configuration fails the test, until `configuration:` settles it.
source "$(dirname "$0")/../../library"
cd "$work"
write() { mkdir -p "$(dirname "$1")" && printf '%s\n' "${@:2}" >"$1"; }
test_of() { write test.yaml "extends: $1" 'duration: 4m' 'faults: [{at: 50s..60s, crash: leader}]' 'expect: [failover_time.max < 45s]' "${@:2}"; }
manifest() { # FILE REPLICAS ARGUMENTS [LINE…]
    write "$1" 'apiVersion: apps/v1' 'kind: Deployment' "metadata: {name: $(basename "$1" .yaml)}" 'spec:' "  replicas: $2" '  template:' \
        '    spec:' '      containers:' '        - name: manager' "          args: [--token=sesame, $3]" "${@:4}"
}
is_unread() { # PLACE
    ends_with 1 run test.yaml --quiet && says "$1"
    ends_with 1 run test.yaml --json && omits sesame
    json untested.configuration >note && inside note says "$1"
}
paste_line() { sed -i '/^configuration:/d' test.yaml && tail -1 note >>test.yaml; }
is_settled() { is_unread "$1" && paste_line && ends_with 0 run test.yaml; }

# ---- The printed line reads a program's own names, also beside a known flag ----
manifest k/op.yaml 2 '--leader-elect, --leader-elect-retry-period=3s, --lease-duration=20s' '          env: [{name: RENEW_DEADLINE_MS, value: "12000"}]'
test_of k 'observed: {question: ""}'
is_settled op.yaml:10
ends_with 0 run test.yaml --db runs.db && sqlite3 runs.db .dump >dump
inside dump says 'renew-deadline: 12000ms' && inside dump omits 'sesame|RENEW_'
sed -i s/20s/120s/ k/op.yaml
ends_with 1 run test.yaml --runs 2 && says k/op.yaml:10
{ cat test.yaml && echo 'kubernetes: {leader-elect-lease-duration: 15s}'; } >hidden.yaml
ends_with 1 run hidden.yaml && says k/op.yaml:10 hidden.yaml:7
sed -i s/--lease-duration=120s/--lease-durations=20s/ k/op.yaml
refuses 'did you mean `--lease-durations`' run test.yaml && says test.yaml:6:
sed -i 's/--lease-durations=20s/--lease-duration=20s, --lease-duration=30s/' k/op.yaml
refuses 'different values' run test.yaml
sed -i 's/--lease-duration=30s/--leader-elect-lease-duration=99s/' k/op.yaml
is_settled op.yaml:10

# ---- Each entry of `ignore` settles one thing ----
manifest k/op.yaml 1 --leader-elect-lease-duration=15s
test_of k 'cluster: {nodes: 2}' 'configuration: {ignore: [election_off]}'
is_settled op.yaml:5
test_of k 'cluster: {nodes: 2}' 'configuration: {ignore: [single_member]}'
is_settled op.yaml:9
manifest k/op.yaml 3 '--leader-elect, --metrics-port=80'
test_of k 'cluster: {nodes: 2}'
ends_with 0 run test.yaml && says op.yaml:5

# ---- Neither an earlier file nor an unmounted ConfigMap turns the election on ----
manifest later/op.yaml 2 --leader-elect-lease-duration=15s
test_of '[k, later]' && is_unread election_off
manifest later/op.yaml 2 --leader-elect=false --- 'kind: ConfigMap' 'metadata: {name: unused}' 'data:' '  config.yaml: |' \
    '    leaderElection:' '      leaderElect: true'
test_of later 'cluster: {nodes: 2}' && is_unread election_off

# ---- A second election, and a patch ----
manifest k/samples/slow.yaml 2 '--leader-elect, --leader-elect-lease-duration=90s'
test_of k && is_settled slow.yaml:
test_of k 'configuration: {ignore: [election/op]}' && ends_with 1 run test.yaml
for entry in samples/slow.yaml samples/; do
    test_of k "configuration: {ignore: [$entry]}" && ends_with 0 run test.yaml
done
write k/kustomization.yaml 'resources: [op.yaml]'
ends_with 0 run test.yaml
echo 'replicas: [{name: op, count: 1}]' >>k/kustomization.yaml
is_unread kustomization.yaml:2 && inside note says 'kustomize build'

# ---- Members that the files do not show as they run ----
etcd() { printf '  %s:\n    image: quay.io/coreos/etcd:v3.5.9\n    command: etcd --name=%s --listen-peer-urls=http://0.0.0.0:2380 --initial-advertise-peer-urls=http://%s:2380 --initial-cluster=a=http://a:2380,b=http://b:2380,c=http://c:2380\n' "$1" "$1" "$1"; }
write compose.yaml services: "$(etcd a)" "$(etcd b)"
test_of compose.yaml 'observed: {question: ""}' && is_settled compose.yaml:4
ends_with 0 import compose.yaml && matches '^  question: .*compose.yaml:4'
etcd c >>compose.yaml
test_of compose.yaml && ends_with 0 run test.yaml
write compose.override.yaml 'services: {a: {environment: {ETCD_ELECTION_TIMEOUT: 50000}}}'
is_settled compose.override.yaml
sed -i '$s/--initial-cluster=/--initial-clusters=/' compose.yaml && is_unread compose.yaml:10
for name in a b c; do write etcd/$name.yml "name: $name" 'initial-cluster: a=http://a:2380,b=http://b:2380,c=http://c:2380'; done
echo 'x: [' >>etcd/b.yml
test_of etcd && ends_with 1,2 run test.yaml && says b.yml:
for i in 1 2; do write lb/$i.conf 'vrrp_instance web {' 'virtual_router_id 7' "priority 1${i}0" 'virtual_ipaddress {' 192.0.2.$i '}' '}'; done
test_of lb && is_settled 2.conf:5
watcher='{image: "redis:7", command: redis-server --sentinel monitor shop main 6379 3}'
write redis.yaml services: "  one: $watcher" "  two: $watcher"
test_of redis.yaml 'cluster: {nodes: 2}' && is_unread missing_members
write patroni.yml.j2 'scope: shop' 'name: {{ inventory_hostname }}' 'bootstrap: {dcs: {ttl: 30}}' 'tags: {nofailover: true}'
test_of patroni.yml.j2 'cluster: {nodes: 3}' && is_settled patroni.yml.j2:4
write zk/zoo.cfg tickTime=2000 initLimit=10 syncLimit=5 server.1=a:2888:3888 server.2=b:2888:3888 server.3=c:2888:3888
write zk/zookeeper.service '[Service]' EnvironmentFile=/etc/default/{one,two} 'ExecStart=/opt/zookeeper/bin/zkServer.sh start-foreground'
test_of zk 'configuration: {ignore: [/etc/default/one]}' && is_settled zookeeper.service:3

# ---- Edits that defeat Patroni's synchronous mode ----
patroni() { # MODE COMMIT NOSYNC-OF-EACH-MEMBER…
    local i=0 tag
    for tag in "${@:3}"; do
        i=$((i + 1))
        write pg$i.yml 'scope: shop' "name: pg$i" "restapi: {connect_address: '10.0.0.$i:8008'}" "tags: {nosync: $tag}" \
            'bootstrap:' '  dcs:' "    synchronous_mode: $1" "    postgresql: {parameters: {synchronous_commit: $2}}"
    done
    test_of '[pg1.yml, pg2.yml, pg3.yml]'
}
patroni true on false false true && ends_with 0 run test.yaml
patroni false off true true true && ends_with 0 run test.yaml
patroni true on false true true && is_settled pg2.yml:4
patroni true on false true true && sed -i '/^bootstrap:/,$d' pg2.yml pg3.yml && is_settled pg2.yml:4
for value in off '"off"' false local; do
    patroni true "$value" false false false && is_settled pg1.yml:8
done
patroni quorum local false false false && is_settled pg1.yml:8
patroni true off false false false
for i in 1 2 3; do echo 'postgresql: {parameters: {synchronous_commit: on}}' >>pg$i.yml; done
ends_with 0 run test.yaml

# ---- A copied file that keeps the name of another member ----
patroni true on false false false
write more.yml 'scope: shop' 'name: pg1' "postgresql: {connect_address: '10.0.0.1:5432'}"
test_of '[pg1.yml, pg2.yml, pg3.yml, more.yml]' && ends_with 0 run test.yaml
sed -i 's/name: pg3/name: pg2/' pg3.yml && is_settled pg3.yml:2

# ---- With `system` and `read`, any file is a base ----
write values.yaml 'ha:' '  pods: 2' '  hold: 90' '  password: sesame'
write values.json '{"ha": {' '"pods": 2,' '"hold": 90,' '"password": "sesame"}}'
write values.properties '# ours' ha.pods=2 ha.hold=90 ha.password=sesame
reads() { test_of "$1" 'system: kubernetes' "configuration: {read: {nodes: ha.pods, $2}}"; }
for file in values.{yaml,json,properties}; do
    reads "$file" 'leader-elect-lease-duration: {from: ha.hold, unit: s}'
    ends_with 1 run test.yaml --runs 2 && says "$file:3"
    sed -i s/90/20/ "$file" && ends_with 0 run test.yaml
    reads "$file" 'leaseDuration: ha.password' && refuses "$file:4" run test.yaml && omits sesame
done
reads values.yaml 'leader-elect-lease-duraton: ha.hold' && refuses 'did you mean `leader-elect-lease-duration`' run test.yaml
reads values.yaml 'leaseDuration: {from: ha.hold, unit: sec}' && refuses 'unknown unit' run test.yaml
reads values.yaml 'leaseDuration: {unit: s}' && refuses '`from`' run test.yaml
test_of quickstart 'configuration: {ignore: [a]}' && refuses 'no effect' run test.yaml
