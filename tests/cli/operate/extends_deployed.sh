#!/usr/bin/env bash
# extends_deployed.sh CONCLAVE: a test uses the configuration that is deployed, or fails.
# shellcheck disable=SC2016 # Compose fills the variables in
source "$(dirname "$0")/../../library"
cd "$work"
write() { mkdir -p "$(dirname "$1")" && printf '%s\n' "${@:2}" >"$1"; }
test_of() { write test.yaml "extends: $1" 'duration: 4m' 'faults: [{at: 70s..80s, crash: leader}]' 'expect: [failover_time.max < 25s]' "${@:2}"; }
passes() { ends_with 0 run test.yaml; }
is_slow() {
    ends_with 1 run test.yaml --json
    is untested.configuration ''
}
is_unread() { # TEXT…
    ends_with 1 run test.yaml --json && omits sesame
    json untested.configuration >note
    inside note says "$@"
}
manifest() { write "$1" 'kind: Deployment' 'metadata: {name: op}' 'spec:' '  replicas: 2' "  template: {spec: {containers: [{$2}]}}"; }

# ---- A later list replaces the same list of the same container ----
slow='--leader-elect, --leader-elect-lease-duration=60s'
test_of '[base.yaml, prod.yaml]'
for container in 'name: m, image: op' 'name: m'; do
    manifest base.yaml "name: m, image: op, command: [op], args: [$slow]"
    manifest prod.yaml "$container, args: [--leader-elect]" && passes
    manifest prod.yaml "$container, command: [other]" && is_slow
    manifest prod.yaml "$container, args: []" && ends_with 1,2 run test.yaml --set 'expect=[elections > 0]'
    manifest base.yaml "name: m, image: op, command: [op, $slow], args: [--v=1]"
    manifest prod.yaml "$container, args: [--leader-elect-retry-period=3s]" && is_slow
    manifest prod.yaml "$container, command: [op, --leader-elect]" && passes
done
manifest prod.yaml 'name: sidecar, command: [proxy]' && is_slow

# ---- So does a later list of flags in the values of a chart ----
test_of '[values.yaml, more.yaml]'
for list in extraArgs args; do
    write values.yaml 'replicaCount: 2' "$list: [$slow]"
    write more.yaml "$list: [--leader-elect]" && passes
    write more.yaml "proxy: {$list: [--v=2]}" && is_slow
    for flags in '' --v=2 --leader-elect-retry-period=3s; do write more.yaml "$list: [$flags]" && is_unread values.yaml:2; done
done

# ---- With `read`, later values win, but a replaced flag is gone ----
manifest base.yaml 'name: m, image: op, args: [--leader-elect, --hold=15s]'
test_of '[base.yaml, prod.yaml]' 'configuration: {read: {leaseDuration: --hold}}'
manifest prod.yaml 'name: m, image: op, args: [--leader-elect, --hold=60s]' && is_slow
manifest prod.yaml 'name: m, image: op, args: [--leader-elect]' && refuses base.yaml:5 run test.yaml
write values.yaml 'ha: {pods: 2, lease: 15s}'
write more.yaml 'ha: {lease: 60s}'
reads=('system: kubernetes' 'configuration: {read: {nodes: ha.pods, leaseDuration: ha.lease}}')
test_of '[values.yaml, more.yaml]' "${reads[@]}" && is_slow
test_of '[more.yaml, values.yaml]' "${reads[@]}" && passes
members=a=http://a:2380,b=http://b:2380,c=http://c:2380
write a.yml 'name: a' "initial-cluster: $members" 'wait: 9000'
write b.yml 'name: b' "initial-cluster: $members" 'wait: 1000'
test_of '[a.yml, b.yml]' 'configuration: {read: {election-timeout: wait}}' && refuses a.yml:3 run test.yaml

# ---- Only a harmless kustomization passes, in a folder and beside a file ----
manifest k/op.yaml 'name: m, image: op, args: [--leader-elect]'
for base in k k/op.yaml; do
    test_of $base
    write k/kustomization.yaml 'resources: [op.yaml]' 'namePrefix: x-' 'images: [{name: op, newTag: v2}]' 'patches: []' \
        'configMapGenerator: [{name: new, literals: [A=1]}]'
    passes
    for change in 'replicas: [{name: op, count: 1}]' 'configMapGenerator: [{name: ha, behavior: merge, literals: [A=sesame]}]' 'future: [x]'; do
        write k/kustomization.yaml 'resources: [./op.yaml]' "$change"
        is_unread k/kustomization.yaml:2 'kustomize build k/'
    done
done
test_of k/op.yaml 'configuration: {ignore: [future]}' && passes
cp k/op.yaml k/rendered.yaml
test_of k/rendered.yaml && passes

# ---- A patch passes only if its kind has neither settings nor replicas ----
manifest p/op.yaml 'name: m, image: op, args: [--leader-elect]'
write p/port.yaml 'kind: Service' 'metadata: {name: op}'
write p/both.yaml 'kind: Service' --- 'kind: ConfigMap'
patched() { write p/kustomization.yaml 'resources: [op.yaml]' "$1"; }
for base in p p/op.yaml; do
    test_of $base
    for change in {patches,patchesJson6902}': [{target: {kind: Service, name: op}, path: x.json}]' \
        'patches: [{path: ./port.yaml}, {patch: "kind: Ingress"}]' 'patchesStrategicMerge: [port.yaml, "kind: Role"]'; do
        patched "$change" && passes
    done
    for patch in 'path: port.yaml, target: {kind: '{Deployment,ConfigMap,EtcdCluster,'"Service|Deployment"'}'}' \
        'path: port.yaml, target: {name: op}' 'path: '{both,missing}.yaml 'patch: "kind: Deployment"' 'patch: "["' \
        'target: {kind: Service}, options: {allowKindChange: true}'; do
        patched "patches: [{path: port.yaml}, {$patch}]" && is_unread p/kustomization.yaml:2
    done
done

# ---- Compose loads .env and an override by itself ----
service() { echo "  $1: {image: 'etcd:\${TAG:-v3.5.9}', command: 'etcd --name=$2 --initial-cluster=$members --token=\${TOKEN} $3'}"; }
services() { write "$1" services: "$(for name in a b c; do service $name $name "$2"; done)" '  web: {image: nginx}'; }
services c/compose.yaml '--election-timeout=${WAIT:-1000}'
test_of c/compose.yaml
write c/.env TOKEN=sesame TAG=v3.5.17 WAITING=1 '# WAIT=1' && passes
write c/.env TOKEN=sesame WAIT=30000 && is_unread .env 'docker compose config'
test_of '[c/compose.yaml, c/.env]' && is_slow
test_of c/compose.yaml
write c/.env WAIT=1000 && passes
write c/.env WAIT=100 && is_unread .env
services c/slow.yaml --election-timeout=30000
write c/.env COMPOSE_FILE=compose.yaml && passes
write c/.env COMPOSE_FILE=compose.yaml:slow.yaml && is_unread slow.yaml
test_of '[c/compose.yaml, c/.env]' && is_unread slow.yaml
test_of '[c/compose.yaml, c/slow.yaml]' && is_slow
services c/bare.yaml '' && sed -i 's/command:/environment: [TOKEN, ETCD_ELECTION_TIMEOUT], &/' c/bare.yaml
test_of c/bare.yaml
write c/.env ETCD_ELECTION_TIMEOUT=30000 && is_unread .env
rm c/.env
test_of c/compose.yaml
for override in {,docker-}compose.override.{yml,yaml}; do
    write "c/$override" 'services: {a: {ports: [2379]}, web: {command: serve}}' && passes
    write "c/$override" 'services: {a: {environment: {ETCD_ELECTION_TIMEOUT: 30000}}}' && is_unread "$override" 'docker compose config'
    rm "c/$override"
done

# ---- An override may add a service, but none that can be a member ----
added() { write c/compose.override.yaml services: '  grafana: {image: grafana/grafana}' "  $1"; }
added 'd: {image: "prom/prometheus:${TAG}", command: --name=x, volumes: ["./p.yml:/p.yml"]}' && passes
for change in 'image: '{etcd,own/etcd-ha,'"${IMAGE}"','"${IMAGE:-own/web}"'} 'command: serve' \
    'image: own, '{'command: etcd','command: sh -c "sleep 1; etcd"','environment: [ETCD_NAME=d]','build: .','extends: a','env_file: d.env'}; do
    added "d: {$change}" && is_unread compose.override.yaml
done
added 'a: {image: own}' && is_unread compose.override.yaml
sed -i "s/image: 'etcd/image: 'own/" c/compose.yaml
added 'd: {image: other}' && passes
added 'd: {image: own}' && is_unread compose.override.yaml
rm c/compose.override.yaml
services c/compose.yaml ''

# ---- The first member may list only itself if all others join it, as with kubeadm ----
pod() { # name, state, members
    write "pods/$1.yaml" 'kind: Pod' 'metadata: {name: etcd}' \
        "spec: {containers: [{name: etcd, image: etcd, command: [etcd, --name=$1, ${2:+--initial-cluster-state=$2,} '--initial-cluster=$3']}]}"
}
joined() { pod a '' "${members%%,*}" && pod b existing "${members%,*}" && pod c existing "$members"; }
is_lone() { ends_with 1,2 run test.yaml && says a.yaml:3; }
for base in pods '[pods/c.yaml, pods/b.yaml, pods/a.yaml]'; do
    test_of "$base"
    joined && passes
done
joined && pod b new "$members" && pod c '' "$members" && is_lone
joined && pod c new "$members" && is_lone
joined && pod b existing "${members#*,}" && is_lone
joined && pod b existing a=http://other:2380,b=http://b:2380 && is_lone
joined && pod a existing "${members%%,*}" && is_lone
joined && pod a '' '' && is_lone

# ---- An override can remove members and flags ----
test_of '[c/compose.yaml, c/prod.yaml]'
for change in '{deploy: {replicas: 0}}' '{scale: 0}' '{profiles: [never]}' '!reset null' '{environment: !override {A: 1}}'; do
    write c/prod.yaml services: "  b: $change" && is_unread c/prod.yaml:2
done
write c/prod.yaml services: '  b: {ports: !reset []}' && passes
services c/compose.yaml --election-timeout=30000 && is_slow
services c/prod.yaml '' && passes
sed -i "s/image: '[^']*', //" c/prod.yaml && passes

# ---- A member must not leave the cluster unseen ----
write z/compose.yaml services: "$(for i in 1 2 3; do
    echo "  z$i: {image: zookeeper, environment: {ZOO_MY_ID: $i, ZOO_SERVERS: '$(echo server.{1=z1,2=z2,3=z3}:2888:3888)'}}"
done)"
override() { write z/prod.yaml services: "  z3: {environment: {$1}}"; }
test_of '[z/compose.yaml, z/prod.yaml]'
for list in '' server.3=z3:2888:3888; do override "ZOO_SERVERS: '$list'" && ends_with 1,2 run test.yaml && says prod.yaml:2; done
override 'ZOO_MY_ID: 2' && ends_with 1,2 run test.yaml && says prod.yaml:2
override 'ZOO_MY_ID: 3' && passes
sed -i '/z3: /s/{image/{profiles: [ha], image/' z/compose.yaml && is_unread z/compose.yaml:4
sed -i 's/{image/{profiles: [ha], image/' z/compose.yaml && passes
rm k/rendered.yaml
write k/kustomization.yaml 'resources: []'
test_of k && is_unread op.yaml 'kustomize build k/'
sed -i 's/replicas: 2/replicas: 0/' k/op.yaml
test_of k/op.yaml && refuses op.yaml:4 run test.yaml

# ---- Only a second crash shows the timeout of the member that leads first ----
override 'ZOO_SYNC_LIMIT: 60'
test_of '[z/compose.yaml, z/prod.yaml]' && passes
write test.yaml 'extends: [z/compose.yaml, z/prod.yaml]' 'duration: 10m' 'expect: [failover_time.max < 25s]' \
    'faults: [{at: 1m..2m, for: 1m, crash: leader}, {at: 5m..6m, crash: leader}]'
is_slow
override 'ZOO_SYNC_LIMIT: 2' && passes

# ---- The same service on three machines is three members ----
for name in a b c; do write $name.yaml services: "$(service etcd $name --election-timeout=30000)"; done
test_of '[a.yaml, b.yaml, c.yaml]' && is_slow
for name in a b c; do
    write hosts/$name/compose.yaml services: "$(service etcd $name '--election-timeout=${WAIT}')"
    write hosts/$name/.env WAIT=30000
done
write hosts/c/.env WAIT=1000
test_of hosts && is_slow
for member in a:30000 b:30000 c:1000; do
    name=${member%:*}
    write "sites/$name/compose.yaml" services: "$(service etcd "$name" '')"
    write "sites/$name/compose.override.yaml" services: "$(service etcd "$name" "--election-timeout=${member#*:}")"
done
test_of sites && is_slow

# ---- A note says that `wind_down` follows the release ----
ends_with 0 check early-release --strict && says controller-runtime
for setting in workload.wind_down=0s kubernetes.LeaderElectionReleaseOnCancel=false; do
    ends_with 0 check early-release --set $setting && omits 'note:.*controller-runtime'
done

# ---- keepalived's script: `check` guards its weight, and `unhealthy` that it is tracked ----
for i in 1 2; do
    write lb/$i.conf 'vrrp_script alive {' 'script /opt/alive' 'weight -15' '}' \
        'vrrp_instance web {' 'virtual_router_id 7' "priority 1${i}0" 'track_script { alive }' '}'
done
ends_with 0 import lb -o imported.yaml && inside imported.yaml says 'unhealthy: leader'
ends_with 0 run imported.yaml
write tests/script.yaml 'extends: ../lb' 'duration: 2m' 'faults: [{at: 50s..60s, unhealthy: leader}]' 'expect: [downtime.max < 10s]'
ends_with 0 run tests/
ends_with 0 check tests/ --strict
sed -i 's/priority 120/priority 160/' lb/2.conf && ends_with 1 check tests/ --strict
sed -i 's/priority 160/priority 120/; /track_script/d' lb/*.conf && ends_with 1 run tests/
ends_with 0 import lb && omits unhealthy
