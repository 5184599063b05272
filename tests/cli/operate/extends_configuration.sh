#!/usr/bin/env bash
# extends_configuration.sh CONCLAVE: a scenario builds on a real configuration, and keeps no other text of it.
source "$(dirname "$0")/../../library"
mkdir -p "$work"/repo/{.git,tests}
cd "$work/repo"

write() { printf '%s\n' "${@:2}" >"$1"; }
manifest() { # LEASE-DURATION
    write deployment.yaml 'apiVersion: apps/v1' 'kind: Deployment' 'metadata: {name: widget}' 'spec:' '  replicas: 2' '  template:' \
        '    spec:' '      containers:' '        - name: manager' '          image: example/widget:1.4' \
        "          args: [--leader-elect, --token=sesame, --leader-elect-lease-duration=$1]"
}
write tests/crash.yaml 'extends: ../deployment.yaml' 'runs: 3' 'duration: 3m' 'faults: [{at: 30s..40s, crash: leader}]' \
    'expect: [failover_time.max < 25s]'

# ---- An edit of the real file changes the test ----
manifest 15s
ends_with 0 run tests --db runs.db
sqlite3 runs.db .dump >dump && inside dump omits 'sesame|widget|deployment' && inside dump says 'leader-elect-lease-duration: 15s'
inside runs.db omits sesame # the dump has stored files in hexadecimal
sqlite3 runs.db 'SELECT scenario_text FROM run LIMIT 1' >merged && inside merged omits 'network|settle|assumed|ReleaseOnCancel|kill'
ends_with 0 check tests/crash.yaml && matches 'cluster.nodes +deployment.yaml:5' 'lease-duration +deployment.yaml:11' && omits sesame
manifest 60s
ends_with 1 run tests
ends_with 0 run tests --set kubernetes.leader-elect-lease-duration=15s
ends_with 0 replay runs.db 1
manifest 1s
refuses 'deployment.yaml' run tests && omits sesame

# ---- `system` and `cluster.nodes` stand for --system and --nodes ----
write compose.yaml 'services:' '  etcd:' '    image: quay.io/coreos/etcd:v3.4.27' '    command: etcd --election-timeout 700'
write etcd.yaml 'extends: compose.yaml' 'system: etcd' 'cluster: {nodes: 5}' 'duration: 5s'
ends_with 0 run etcd.yaml --db etcd.db
sqlite3 etcd.db 'SELECT scenario_text FROM run' >merged && inside merged says 'system: etcd 3.4' 'nodes: 5' 'election-timeout: 700'
sed -i 's/system: etcd/system: etdc/' etcd.yaml
refuses 'etcd.yaml:2:9: unknown system' run etcd.yaml
sed -i 's/system: etdc/system: consul/' etcd.yaml
ends_with 2 run etcd.yaml
write alone.yml 'name: a' 'data-dir: /var/lib/etcd' 'election-timeout: 900' 'heartbeat-interval: 90'
write unknown.yaml 'extends: alone.yml' 'duration: 5s'
refuses cluster run unknown.yaml

# ---- A folder ----
mkdir members
for name in a b c; do
    write "members/$name.yml" "name: $name" "election-timeout: $([ $name = c ] && echo 2000 || echo 1000)" \
        'initial-cluster: a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380'
done
write folder.yaml 'extends: members' 'duration: 5s'
ends_with 0 check folder.yaml && matches 'cluster.overrides.n3.* +members/c.yml:2'
ends_with 0 run members folder.yaml --json && is outcomes.passed 1
cp members/a.yml ../outside.yml
ln -s ../../outside.yml members/link.yml
refuses 'must lie in' run folder.yaml

# ---- Another file gives no defaults, and is not quoted ----
write secret.txt 'sesame: [sesame' 'election: sesame'
write plain.txt 'sesame=sesame'
for file in secret.txt plain.txt; do
    write other.yaml "extends: $file" 'system: etcd' 'cluster: {nodes: 3}' 'duration: 5s'
    refuses 'neither a scenario nor a configuration' run other.yaml && omits sesame
done

# ---- A folder as the base hides no test in it ----
mkdir -p site/tests
cp members/?.yml site
write site/tests/good.yaml 'extends: ..' 'duration: 5s' 'expect: [elections == 0]'
write site/tests/second.yaml 'extends: ..' 'duration: 5s'
ends_with 0 run site --json && is outcomes.passed 2
write site/tests/lost.yaml 'extends: missing.yaml' 'duration: 5s' 'expect: [elections == 0]'
write site/tests/typo.yaml 'extends: ..' 'duraton: 5s' 'expect: [elections == 0]'
ends_with 2 run site --json && is outcomes.wrong 2

# ---- A configuration without settings keeps those of an earlier base ----
write slow.yaml 'system: etcd' 'etcd: {election-timeout: 1700}'
write bare.yaml 'services:' '  etcd:' '    image: bitnami/etcd:3.4' '    command: etcd --name a'
write kept.yaml 'extends: [slow.yaml, bare.yaml]' 'cluster: {nodes: 3}' 'duration: 9s'
ends_with 0 run kept.yaml --db kept.db
sqlite3 kept.db 'SELECT scenario_text FROM run' >merged && inside merged says 'election-timeout: 1700'
ends_with 0,1 review kept.yaml --jobs 1 -o review.md && inside review.md says "election-timeout: 1700" && inside review.md omits extends:

# ---- A configuration that was only partly read fails ----
write consul.yaml 'services:' '  consul:' '    image: hashicorp/consul:1.17' \
    '    command: consul agent -server -bootstrap-expect=3 -config-file=/etc/consul/server.hcl'
write part.yaml 'extends: consul.yaml' 'duration: 30s' 'expect: [split_brain == 0]'
for command in run 'run --quiet' 'run --runs 2' 'run --runs 2 --quiet' 'run kept.yaml --quiet' 'sweep --runs 2' 'sweep --runs 2 --quiet'; do
    # shellcheck disable=SC2086
    rm -f part.db && ends_with 1 $command part.yaml --junit r.xml && says consul.yaml:4
    inside r.xml matches '<failure message=.*consul.yaml:4'
done
manifest 15s
ends_with 0 run tests --quiet && omits 'note|NOTE'

# ---- A cluster that may not form or fail over fails ----
write paused.yml 'scope: main' 'name: a' 'etcd3: {hosts: "e1:2379"}' 'bootstrap:' '  dcs:' '    ttl: 30' '    pause: true'
write forced.yml 'name: a' 'election-timeout: 900' 'force-new-cluster: true'
write zoo.cfg 'tickTime=2000' 'initLimit=10' 'syncLimit=5' 'electionAlg=0'
for place in paused.yml:7 forced.yml:3 zoo.cfg:4; do
    write open.yaml "extends: ${place%:*}" 'cluster: {nodes: 3}' 'duration: 1m' 'expect: [split_brain == 0]'
    for command in run 'run --runs 2 --quiet' 'run kept.yaml --quiet' 'sweep --runs 2 --quiet' 'compare --against open.yaml --runs 5'; do
        # shellcheck disable=SC2086
        rm -f open.db && ends_with 1 $command open.yaml --junit r.xml && inside r.xml matches "<failure message=.*$place"
    done
    # The database keeps the question, also through `merge`.
    rm -f open.db merged.db && ends_with 1 sweep open.yaml --runs 2 --quiet && ends_with 0 merge merged.db open.db
    for command in compare 'compare --against open.db' 'report -o r.html'; do
        # shellcheck disable=SC2086
        ends_with 1 $command merged.db && says "$place"
    done
    ends_with 1 run kept.yaml open.yaml && says "$place"
    ends_with 1 run open.yaml --json && says '"configuration": "The'
    ends_with 1 run open.yaml --junit r.xml && inside r.xml matches "<failure message=.*$place"
    # The answer also covers later questions, so these stay visible.
    echo 'observed: {question: ""}' >>open.yaml
    ends_with 0 run open.yaml --quiet && matches "(note:|NOTE) +$place: .*\?"
done
write open.yaml 'extends: case.yml' 'cluster: {nodes: 3}' 'duration: 1m' 'expect: [stale_writes == 0]'
for change in 'false true' 'true false'; do
    sed "s/true/${change% *}/" paused.yml >case.yml && rm -f open.db && ends_with 1 sweep open.yaml --runs 2 --quiet
    sed "s/true/${change#* }/" paused.yml >case.yml && ends_with 2 sweep open.yaml --runs 2 --resume
done
cp paused.yml case.yml && ends_with 1 run open.yaml --runs 3 --quiet && says case.yml:7 && says 'SKIP  stale_writes'
for start in a ab; do # a long question is cut between two characters, and leaves room for the remedy
    ends_with 1 run open.yaml --json --set "observed.question=$start$(printf 'é%.0s' {1..1200})"
    says 'é… Correct this' 'ignore: [pause]'
done
ends_with 0 import paused.yml --nodes 3 -o imported.yaml
ends_with 0 run imported.yaml --quiet && matches '(note:|NOTE) +.*paused.yml:7'
ends_with 0 review forced.yml --nodes 3 --json && is 'verdicts[0].verdict' cannot_tell
write open.yaml 'extends: case.yml' 'cluster: {nodes: 3}' 'duration: 1m' 'expect: [split_brain == 0]'
for word in True yes On; do
    sed "s/true/$word/" paused.yml >case.yml && ends_with 1 run open.yaml && says case.yml:7
done
for word in False no 0; do
    sed "s/true/$word/" forced.yml >case.yml && ends_with 0 run open.yaml --quiet && omits 'note|NOTE'
done
mkdir redis
write redis/replica.conf 'port 6379' 'protected-mode no' 'replicaof 10.0.0.1 6379' 'replica-priority 0'
write redis/sentinel.conf 'port 26379' 'sentinel monitor m 10.0.0.1 6379 2'
ends_with 1 run open.yaml --set extends=redis && says replica.conf:4
write local.yml 'name: a' 'initial-cluster: a=http://127.0.0.1:1380,b=http://127.0.0.1:2380,c=http://127.0.0.1:3380'
ends_with 0 run open.yaml --set extends=local.yml --quiet && matches '(note:|NOTE) +local.yml:2: .*loopback'
rm members/link.yml
for name in a b c; do echo "initial-cluster-token: $name" >>"members/$name.yml"; done
ends_with 0 run folder.yaml
ends_with 1 run folder.yaml --set 'expect=[elections < 99]' --junit r.xml && inside r.xml matches '<failure message=.*initial-cluster-token.*c.yml.*Check'
ends_with 0 run folder.yaml --set 'expect=[elections < 99]' --set 'observed.mistakes=[]'

# ---- A setting without a model is a caveat ----
write unsafe.yml 'name: a' 'election-timeout: 900' 'unsafe-no-fsync: true'
write unsafe.yaml 'extends: unsafe.yml' 'cluster: {nodes: 3}' 'duration: 9s' 'expect: [split_brain == 0]'
ends_with 0 run unsafe.yaml --quiet --junit r.xml && matches 'unsafe.yml:3: .*unsafe-no-fsync' && inside r.xml says unsafe-no-fsync
