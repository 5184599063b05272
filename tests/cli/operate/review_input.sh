#!/usr/bin/env bash
# review_input.sh CONCLAVE: `review` and `import` read folders, and `review` names the right machines and causes.
source "$(dirname "$0")/../../library"
samples=$root/tests/unit/import/samples
cd "$work"

# ---- A folder stands for its configurations ------------------------------------------------------------
mkdir -p etcd/data empty rest
cat >etcd/compose.yaml <<'END'
services:
  a:
    image: quay.io/coreos/etcd:v3.5.16
    command: etcd --election-timeout ${TIMEOUT} --initial-cluster a=http://a:2380,b=http://b:2380,c=http://c:2380
END
echo TIMEOUT=1700 >etcd/.env
for other in compose.yaml.bak compose.yaml~ README.md etcd.log.1; do cp "$samples/etcd.conf.yml" "etcd/$other"; done
printf 'wal\0' >etcd/data/0.wal
: >etcd/data/lock
for _ in first 'beside its own output'; do
    ends_with 0 import etcd -o etcd/scenario.yaml
    inside etcd/scenario.yaml says 'election-timeout: 1700'
    says 'Conclave skips README.md, compose.yaml.bak, compose.yaml~, data/0.wal, data/lock, etcd.log.1;'
    omits 'etcd\.conf' 'several elections'
done
cp etcd/compose.yaml before.yaml
ends_with 2 import etcd -o etcd/compose.yaml
cmp before.yaml etcd/compose.yaml

cp etcd/README.md rest
refuses 'empty: this folder has no files' review empty
refuses 'rest: this folder has no configuration' review rest

# ---- Each split brain has its own cause ----------------------------------------------------------------
mkdir -p pair/{left,right}
for side in left:100 right:90; do
    printf 'vrrp_instance V {\n interface eth0\n virtual_router_id 7\n priority %s\n virtual_ipaddress { 10.9.0.100 }\n}\n' \
        "${side#*:}" >"pair/${side%:*}/keepalived.conf"
done
ends_with 0 review pair --budget 1h
says 'keepalived with 2 servers'
matches 'SIGKILL.*split brain.*machine keeps the address' 'isolation.*split brain.*needs no quorum'
omits 'SIGKILL.*quorum'
while read -r fault cause; do
    echo "{duration: 30s, system: keepalived, cluster: {nodes: 2}, faults: [{at: 10s, for: 9s, $fault: leader}]}" >"$fault.yaml"
    ends_with 0,1 run "$fault.yaml" --db "$fault.db"
    matches "by design: .*$cause"
    ends_with 0 report "$fault.db" -o "$fault.html"
    inside "$fault.html" matches "because .*$cause"
done <<'END'
kill machine keeps the address
pause machine keeps the address
isolate needs no quorum
END

# ---- Members with one host do not survive its loss -----------------------------------------------------
cat >one-host.sh <<'END'
ip="10.9.0.5"
etcd --name a --initial-cluster a=http://${ip}:2380,b=http://${ip}:2480,c=http://${ip}:2580
END
ends_with 0 review one-host.sh --budget 1h
says 'does not survive the loss of machine m1'
omits 'survives the loss of any one machine'
