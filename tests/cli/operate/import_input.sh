#!/usr/bin/env bash
# import_input.sh CONCLAVE: `import` reads ordinary input rightly: folders with backups, templates, and zoo.cfg.
source "$(dirname "$0")/../../library"
cd "$work"

# member FILE NAME TIMEOUT: writes the configuration of one member of etcd.
member() {
    mkdir -p "$(dirname "$1")"
    printf '%s\n' "name: $2" "election-timeout: $3" 'initial-cluster: a=http://a:2380,b=http://b:2380,c=http://c:2380' >"$1"
}

# ---- A backup is no member -----------------------------------------------------------------------------
for copy in etcd.yml.20260301 etcd.yml-2026-03-01 etcd.yml.2026-03-01T12:00:00Z etcd.20260301-1200.yml etcd.yml.01.03.2026 \
    etcd.yml.1772323200 etcd.yml.disabled etcd.yml.OLD etcd.yml.old2 etcd.yml_bak etcd-old.yml 'etcd - Copy.yml' \
    old/etcd.yml old/other.yml _old/deep/other.yml backup/etcd.yml backups/2026-03-01/etcd.yml 20260301/etcd.yml; do
    rm -rf etcd
    member etcd/etcd.yml a 1250
    member "etcd/$copy" a 5000
    ends_with 0 import etcd -o scenario.yaml
    says "Conclave skips $copy;"
    inside scenario.yaml says 'election-timeout: 1250'
    inside scenario.yaml omits 5000 mistakes
done
ends_with 0 import etcd/20260301/etcd.yml -o scenario.yaml
inside scenario.yaml says 'election-timeout: 5000'

# ---- Members whose names only resemble those of backups are read ---------------------------------------
while read -r first second; do
    rm -rf etcd
    member "etcd/$first" a 1250
    member "etcd/$second" b 5000
    ends_with 0 import etcd/ -o scenario.yaml
    omits skips
    inside scenario.yaml says 1250 5000
done <<'END'
etcd.yml etcd.yml.2
etcd.yml etcd-22379.yml
etcd.yml etcd-10.0.1.20.yml
etcd.yml etcd-gold.yml
main/etcd.yml backup/etcd.yml
main.yml archive.yml
new-dc/etcd.yml old-dc/etcd.yml
20260301/a.yml 20260301/b.yml
old/a.yml old/b.yml
END

# VRRP calls a live member a backup.
mkdir pair
for side in keepalived:MASTER:100 keepalived-backup:BACKUP:90; do
    IFS=: read -r name state priority <<<"$side"
    printf 'vrrp_instance V {\n state %s\n virtual_router_id 7\n priority %s\n virtual_ipaddress { 10.9.0.100 }\n}\n' \
        "$state" "$priority" >"pair/$name.conf"
done
ends_with 0 import pair -o scenario.yaml
omits skips
inside scenario.yaml says 'nodes: 2'

# Another file with the same member's name is a copy or a misconfiguration, and `review` begins with that.
rm -rf etcd
member etcd/etcd.yml a 1250
member etcd/second.yml a 5000
ends_with 0 review etcd --budget 1h
head -n 5 "$work/out" >first-lines
inside first-lines says 'an unused copy' misconfiguration second.yml:1
# With a file for each member, it is no copy.
member etcd/third.yml c 1250
ends_with 0 import etcd -o scenario.yaml
inside scenario.yaml says 'kind: identity'

# ---- One error names all placeholders ------------------------------------------------------------------
cat >patroni.yml.tpl <<'END'
scope: demo
etcd3: {hosts: "192.0.2.1:2379"}
bootstrap:
  dcs:
    ttl: ${ttl}
    loop_wait: ${wait}
    retry_timeout: ${retry}
    maximum_lag_on_failover: ${lag}
END
refuses 'patroni.yml.tpl:5: 4 settings' review patroni.yml.tpl --nodes 3
says '`ttl` (line 5)' '`loop_wait` (line 6)' '`retry_timeout` (line 7)' '`maximum_lag_on_failover` (line 8)'
refuses '2 settings' import patroni.yml.tpl --nodes 3 --set ttl=40 --set loop_wait=5
omits '`ttl`' loop_wait
ends_with 0 import patroni.yml.tpl --nodes 3 --set ttl=40 --set loop_wait=5 --set retry_timeout=5 --set maximum_lag_on_failover=0

# Also those in the files of different members.
member a.yml a 1000
echo 'heartbeat-interval: ${BEAT}' >>a.yml
member b.yml b '${TIMEOUT}'
refuses '2 settings' import a.yml b.yml
says '--set heartbeat-interval=VALUE' '--set election-timeout=VALUE'
matches '\((a.yml:4|b.yml:2)\)'

# ---- ZooKeeper's cnxTimeout reaches the model ----------------------------------------------------------
# ZooKeeper takes 0 for no limit of its own, but the option takes it for no election connections.
while read -r line same_as; do
    printf '%s\n' tickTime=2000 initLimit=10 syncLimit=5 "$line" server.{1,2,3}=zk:2888:3888 | sed -E 's/\.(.)=zk/&\1/' >zoo.cfg
    ends_with 0 import zoo.cfg -o scenario.yaml
    inside scenario.yaml omits left_out
    inside scenario.yaml says "cnxTimeout: ${line#*=}"
    printf '%s\n' 'duration: 3m' 'cluster: {nodes: 3}' 'system: zookeeper' \
        'faults: [{at: 10s, for: 42s, isolate: all}, {at: 11s, for: 1s, kill: all}]' >cut.yaml
    ends_with 0 run cut.yaml --seed 1 --json --set "zookeeper.$line"
    events=$(json events)
    ends_with 0 run cut.yaml --seed 1 --json --set "zookeeper.election_connect_timeout=$same_as"
    is events "$events"
    ends_with 0 run cut.yaml --seed 1 --json
    [ "$(json events)" != "$events" ] || fail "$line changes nothing"
done <<'END'
cnxTimeout=1000 1s
cnxTimeout=0 127s
END

# ZooKeeper adds `zookeeper.` to the keys of its file, but not to a property of the JVM.
sed -i 's/^cnxTimeout=.*/zookeeper.cnxTimeout=500/' zoo.cfg
ends_with 0 import zoo.cfg && omits 'cnxTimeout: 500\b' && matches 'zoo.cfg:4.*ignores'
