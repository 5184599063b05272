#!/usr/bin/env bash
# import_keeps.sh CONCLAVE: `import` keeps what a file shows, and names what it leaves out.
source "$(dirname "$0")/../../library"
cp "$root"/tests/unit/import/kept/* "$work"
cd "$work"

take() { ends_with 0 import "$@" -o s.yaml; }
has() { for line; do inside s.yaml matches "^ *$line( |\$)"; done; }
lacks() { inside s.yaml omits "^ *$1"; }

# ---- The store, and shared machines -----------------------------------------------------------------
take store-of-three.yaml
has 'store: replicated' 'store_nodes: 3'
lacks kafka_zookeeper.store_nodes
sed 's/ZOO_MY_ID: 1,/& ZOO_MAX_SESSION_TIMEOUT: 90000,/' store-of-three.yaml | take -
has left_out.maxSessionTimeout:
sed 's/"kv1.example:2379"/&, "b:2379", "c:2379", "d:2379"/' patroni-sync.yml | take - --nodes 2
has 'store_nodes: 4' 'patroni.store_nodes: 4'
take patroni-sync.yml --nodes 2
has 'synchronous_mode: true' 'synchronous_mode_strict: true'
lacks 'store'
take chart-sentinel-values.yaml
has 'm1: \[n1, s1\]' 'm3: \[n3, s3\]'
take - <<'END'
kind: StatefulSet
apiVersion: apps/v1
metadata: {name: cache}
spec:
  replicas: 3
  template:
    spec:
      containers:
        - {name: data, image: "redis:7.2", command: [redis-server]}
        - {name: watch, image: "redis:7.2", command: [redis-sentinel]}
END
has 'm3: \[n3, s3\]'

# ---- A program's own defaults and names -------------------------------------------------------------
take kube-scheduler.yaml --nodes 3
has 'LeaderElectionReleaseOnCancel: true'
take flux-controller.yaml
has 'leader-elect-lease-duration: 35' 'leader-elect-renew-deadline: 30' 'leader-elect-retry-period: 5' 'LeaderElectionReleaseOnCancel: true'
take kube-vip.yaml --nodes 3
has 'leader-elect-lease-duration: 5' 'leader-elect-renew-deadline: 3' 'leader-elect-retry-period: 1'
take openbao-20.yaml
has 'system: vault 1.17'
sed s/2.0.3/2.1.0/ openbao-20.yaml | take -
has 'system: vault 2.0'
take kafka-own-image.yaml --system kafka
has 'nodes: 3' 'cluster.nodes: 3'

# ---- Settings that change other settings ------------------------------------------------------------
for address in 2001:db8 fd00; do
    sed "s/2001:db8/$address/" ka-ipv6.conf | take - --nodes 2
    has 'version: 3' 'advert_int: 0.2'
done
take ka-master-no-priority.conf ka-backup-150.conf
has 'n1: 150' 'n2: 255'
take ka-strict-delay.conf --nodes 2
has 'preempt_delay: 0'
take ka-strict-delay.conf --nodes 2 --set preempt_delay=9
has 'preempt_delay: 9'
sed 's/state BACKUP/strict_mode off/' ka-strict-delay.conf | take - --nodes 2
has 'preempt_delay: 60'
take sentinel-max-lag-0.conf --nodes 3
has 'min-replicas-to-write: 0'
take sentinel-max-lag-0.conf --nodes 3 --set min-replicas-max-lag=5
has 'min-replicas-to-write: 1'
take etcd-35-max-learners.yml --system 'etcd 3.5'
has 'max-learners: 1'
take etcd-35-max-learners.yml
has 'max-learners: 3'
take keepalived-weight-?.conf
says 'causes no failover'

# ---- What has no model is named in the summary, and in later answers --------------------------------
take ka-reverse.conf --nodes 2
has left_out.reverse: 'track_script: false'
take patroni-zookeeper.yml --nodes 3
has left_out.zookeeper:
sed 's/synchronous_mode: true/synchronous_mode: quorum/' patroni-sync.yml | take - --nodes 3
has left_out.synchronous_mode: 'synchronous_mode: true'
echo 'primary_start_timeout: 300' | cat patroni-with-prompt.txt - | take - --nodes 3
lacks left_out
echo 'primary_start_timeout: 0' | cat patroni-with-prompt.txt - | take - --nodes 3
has left_out.primary_start_timeout:
take ka-sync-group.conf --nodes 2
matches 'vrrp_sync_group +left out +ka-sync-group.conf:'
ends_with 0,1 survive s.yaml --json
holds "'left_out.vrrp_sync_group' IN (SELECT value ->> 'key' FROM json_each(j, '\$.assumptions'))"
ends_with 0,1 tune s.yaml
says 'Left out: '

# ---- Only what the real system refuses is refused ---------------------------------------------------
take sentinel-min-replicas.yaml
says 'can never accept a write'
has left_out.min-replicas-to-write:
take etcd-33-twice.yaml
has 'election-timeout: 5000'
sed s/v3.3.27/v3.4.0/ etcd-33-twice.yaml | refuses 'does not start' import - -o s.yaml
refuses 'at most 7' import mongo-nine-voters.js -o s.yaml
take kafka-same-address.properties
says 'no quorum can form'
has 'loss: 100%'
sed 's/3@127.0.0.1:9093/3@127.0.0.1:9094/' kafka-same-address.properties | take -
has left_out.same_address:
take mongodb-psa.js
lacks left_out
sed 's/w: 1/w: "majority"/' mongodb-psa.js | take -
has left_out.getLastErrorDefaults:

# ---- Other spellings --------------------------------------------------------------------------------
take zk-observer-upper.cfg
has 'nodes: 3'
{ printf '%s\n' 'patronictl show-config' '/lib/psycopg2/__init__.py:144: UserWarning: renamed' '  """)'; tail -n +2 patroni-with-prompt.txt; } | take - --nodes 3
has 'ttl: 30'
for prompt in '[admin@pg-a ~]$' 'root@pg-a:/#' '$'; do
    { echo "$prompt patronictl show-config"; tail -n +2 patroni-with-prompt.txt; echo "$prompt"; } | take - --nodes 3
    has 'ttl: 30'
done
take etcd-three.yml --metrics prom-blanks.txt
grep -q '1000 syncs' s.yaml || fail 'blanks between tokens'
refuses 'native histogram' import etcd-three.yml --metrics prom-native.json -o s.yaml
printf 'note;kind;start_unix;length_ms\r\n"a;b";fsync;1798168091,5228;115,7\r\n' >semicolons.csv
tr , '\t' <stalls-quoted.csv >tabs.csv
for stalls in stalls-quoted semicolons tabs; do
    take etcd-three.yml --stalls $stalls.csv
    printf 'kind,start_unix,length_ms\nfsync,1798168091.5228,115.7\n' | diff - s-stalls.csv
done

# A gate that changes the election is named.
echo 'args: [--leader-elect=true, --feature-gates=LeaderElectionRecovery=true]' >gate.yaml
take gate.yaml --nodes 3
matches 'LeaderElectionRecovery +left out'

# The file of one member stands for those of the others, which have the same name.
cd "$work"
mkdir first
echo 'replication: {replSetName: shop}' >first/mongod.conf
{ echo services: && printf '  %s: {image: mongo, volumes: ["./%s/mongod.conf:/etc/mongod.conf"]}\n' a first b second c third; } >one-file.yml
ends_with 0 import one-file.yml first/mongod.conf
says 'mongodb with 3 members'
echo 'import keeps what the files show'
