#!/usr/bin/env bash
# logs_causes.sh CONCLAVE: `logs` names the mistake of a broken cluster, blames no noise, and `tune` then advises no timeouts.
source "$(dirname "$0")/../../library"
logs=$root/tests/data/logs
cd "$work"

# blames KIND FILE…: the logs get this mistake, and no other. The kind `nothing` means that they get none.
blames() {
    ends_with 0 logs "${@:2}" --json
    holds "json_array_length(j, '\$.mistakes') = $([ "$1" = nothing ] && echo 0 || echo 1)"
    [ "$1" = nothing ] || is 'mistakes[0].kind' "$1"
}

# ---- Real clusters with one mistake -----------------------------------------------------------------
while read -r name kind sentence; do
    blames "$kind" "$logs/broken/$name.log.gz"
    says "$sentence"
    # In these, no line shows that the leader was lost.
    [[ $name == @(patroni-store-password-wrong|patroni-same-name|kubernetes-*) ]] || omits 'only one'
done <<'END'
consul-bootstrap-expect-differs membership If nobody did, that is probably because c1, c2 and c3 found a server with a different bootstrap_expect
consul-same-node-id identity c2 and c3 found a member with the same node ID
etcd-address-changed address because e2 could not listen on an address that the machine does not have
etcd-cert-expired tls reported a certificate that has expired
etcd-disk-full disk because e3 ran out of disk space
consul-name-misspelt name could not resolve the name c1.exmaple.test
etcd-listens-on-loopback unreachable e2 and e3 could not connect to each other
kafka-cluster-ids-differ identity If nobody did, that is probably because k1, k2 and k3 found a controller with a different cluster ID
kafka-tls tls failed the TLS handshake with another controller
kubernetes-cert-wrong-name tls cp2 and cp3 reported a certificate that does not match the host name
mongodb-file-limit limits m2 and m3 ran out of file descriptors
nomad-gossip-key-differs auth could not decrypt another member's gossip
nomad-rpc-port-blocked unreachable could not connect to each other
patroni-same-name identity pg2 found a running member with the same name
redis-masterauth-missing auth redis2 and redis3 had no password for the master
zookeeper-disk-full disk z1 ran out of disk space
kafka-control nothing 1 active controller change
vault-control nothing the process of v1 ended
keepalived-auth-pass-differs auth Two masters from 13:01:51 to 13:02:04, probably because lb1, lb2 and lb3 dropped advertisements with a different auth_pass
keepalived-vrrp-blocked nothing master
mongodb-bind-loopback address because m2 found no local address
mongodb-keyfile-differs auth rejected the key of another member
patroni-store-full disk reported that etcd's storage quota is exceeded
patroni-store-password-wrong auth 2 members exited with an error, probably because pg2 and pg3 used a user or password
redis-protected-mode nothing no replica was eligible
redis-same-myid identity sentinel1, sentinel2 and sentinel3 have the same id
redis-sentinel-port-blocked unreachable got no valid answer from each other
vault-cert-wrong-name tls 2 members take no part in the cluster, probably because v2 and v3 reported a certificate that does not match the host name
vault-cluster-port-blocked unreachable v1, v2 and v3 could not connect to each other
vault-sealed-after-restart nothing stays sealed after a start
zookeeper-election-port-blocked nothing whether there was a leader from 13:03:16 on
zookeeper-name-unresolved name because z1 could not resolve the name z1.cluster.test
zookeeper-same-myid identity from 13:01:59 on. If nobody did, that is probably because z2 and z3 have the same id
END

ends_with 0 logs "$logs/broken/zookeeper-same-myid.log.gz" -o page.md
inside page.md says 'probably because z2 and z3 have the same id'
inside page.md omits "$logs"

# Redis writes no line about protected mode, but the files show it.
configs=()
for member in 2 3; do
    mkdir redis$member
    printf 'protected-mode yes\nport 6379\nreplicaof 10.0.0.1 6379\n' >redis$member/redis.conf
    printf 'port 26379\nsentinel monitor cache 10.0.0.1 6379 2\nsentinel down-after-milliseconds cache 5000\n' >redis$member/sentinel.conf
    configs+=(--config "redis$member/redis.conf" --config "redis$member/sentinel.conf")
done
blames address "$logs/broken/redis-protected-mode.log.gz" "${configs[@]}"
says 'No master from 13:02:56 on' 'protected-mode'
blames nothing "$logs/drills/redis-control-wrong-client-password.log.gz" "${configs[@]}"
says 'The logs do not show its effect, but the configuration has an error'

# ---- Noise --------------------------------------------------------------------------------------------
# line MEMBER SECOND TEXT: prints a line of etcd.
line() { printf '2026-03-01 10:%02d:%02d.000000 W | %s\n' $(($2 / 60)) $(($2 % 60)) "$3" >>"$1.log"; }
# Three members elect a. At 100 s, b and c lose it; both run on, but elect nobody.
outage() {
    local member second
    rm -f ./?.log
    line a 1 'raft: aa became leader at term 2'
    for member in b c; do
        line $member 1 "raft: raft.node: $member$member elected leader aa at term 2"
        for second in $(seq "$1" 5 95); do line $member "$second" "$2"; done
        for second in $(seq 100 5 140); do
            line $member "$second" "raft: $member$member is starting a new election at term 2"
            line $member "$second" "$2"
        done
    done
}
rejected='embed: rejected connection from "192.0.2.9:4000" (error "remote error: tls: bad certificate", ServerName "")'
outage 100 "$rejected"
blames tls ./?.log
outage 10 "$rejected" # it also went on while all was well
blames nothing ./?.log
says 'had a certificate or a TLS handshake rejected'
outage 100 'embed: rejected connection on client endpoint: remote error: tls: bad certificate'
blames nothing ./?.log

# A name that no longer resolves, or a refused connection, tells only who was away.
outage 100 'rafthttp: health check for peer aa could not connect: dial tcp: lookup a.example: no such host'
blames nothing ./?.log
says 'could not resolve the name a.example'

# An unknown warning is quoted, but not blamed.
outage 100 'etcdserver: something new is wrong'
blames nothing ./?.log
ends_with 0 logs ./?.log
says 'something new is wrong'

# One line is enough if its writer exits with it, but not if the member takes part again.
rm ./?.log
line a 1 'raft: aa became leader at term 2'
line b 1 'raft: raft.node: bb elected leader aa at term 2'
echo '2026-03-01 10:00:20.000000 C | etcdserver: raft save state and entries error: write wal: no space left on device' >>b.log
blames disk ./?.log
is 'mistakes[0].evidence[0]' ./b.log:2
line b 50 'raft: raft.node: bb elected leader aa at term 2'
blames nothing ./?.log

# Two exports of one log are no members with the same id.
zcat "$logs/broken/zookeeper-election-port-blocked.log.gz" | awk '/^==> / { name = $2; next } NF { print > name }'
tail -n 30 z1.log >z1-end.txt
blames nothing z?.log z1-end.txt

# ---- Excerpts -----------------------------------------------------------------------------------------
excerpts=$logs/excerpts
blames identity "$excerpts/zk-same-id.log"
says 'zk1_1, zk2_1 and zk3_1 have the same id' 'show no election'
blames tls "$excerpts/etcd-peer-tls.log"
blames auth "$excerpts/kube-vip-forbidden.log"
blames nothing "$excerpts/k3s-slow-fdatasync.log" --time-zone +01:00
says 'etcd, whose lines' '7.51 s' 'Look at the disk first'
blames nothing "$excerpts/sentinel-same-myid.log"
says 'did not hear from 192.0.2.1:6379' 'SENTINEL CKQUORUM'
blames nothing "$excerpts/sentinel-dns-tilt.log"
says 'did not resolve' 'tilt mode entered'
blames nothing "$excerpts/nomad-two-regions.log"
says 'knew no other member' 'bootstrap_expect'
blames nothing "$excerpts/keepalived-deaf-after-boot.log"
says 'have no date and time' 'became master'

echo 'rafthttp: request cluster ID mismatch (got 1a want 2b) token=hunter2' >untimed.log
blames identity untimed.log
is system etcd
omits hunter2
refuses 'no line with a timestamp' logs untimed.log -o page.html
echo 'panic: open /data/db: read-only file system' >unknown.log
blames disk unknown.log
is system ''
refuses 'no line with a timestamp' logs unknown.log -o unknown.yaml
echo '2026/03/01 10:00:00 [ERR] memberlist: Error accepting TCP connection: too many open files' >library.log
blames limits library.log
says 'fit several systems (consul, nomad, vault)'
echo '2026-03-01 10:00:00 INFO served 12 pages' >nothing.log
refuses 'no line is about elections' logs nothing.log

# ---- No advice about another incident -----------------------------------------------------------------
# advises_nothing RULING TEXT FILE…: the answer of `tune` has the text for the scenario of these logs.
advises_nothing() {
    ends_with 0 logs "${@:3}" -o night.yaml
    says 'does not reproduce the incident'
    ends_with "$([ "$1" = cannot_tell ] && echo 1 || echo 0)" tune night.yaml --json
    is ruling "$1"
    holds "j ->> 'answer' LIKE '%$2%' AND json_array_length(j, '\$.cures') = 0 AND json_array_length(j, '\$.candidates') = 1"
}
advises_nothing no_cure 'No timeout fixes a misconfiguration: e3 ran out of disk space' "$logs/broken/etcd-disk-full.log.gz"
is 'mistakes[0].kind' disk
ends_with 0,1 review night.yaml
says 'ran out of disk space'
omits Survives
# Every other command that simulates the scenario says that its runs lack the mistake.
for command in 'survive --budget 1h' run why 'sweep --seeds 1..2 --db night.db' 'hunt --seeds 1..2 --for elections>0' \
    'shrink --for elections>0' 'threshold --vary cluster.nodes=3..5 --seeds 1..2 --for elections>99' check; do
    read -ra words <<<"$command"
    ends_with 0,1 "${words[0]}" night.yaml "${words[@]:1}"
    says 'Your cluster is misconfigured: e3 ran out of disk space' 'only for the corrected cluster'
done
ends_with 1 check night.yaml --strict

# ---- A user's own system ------------------------------------------------------------------------------
sed 's/^system: etcd/system: mine/' "$root/scenarios/systems/etcd.yaml" >mine.yaml
echo '2026-03-01T10:00:00Z I am the boss now' >mine.log
echo '2026-03-01T10:00:05Z level=fatal the secret handshake failed' >>mine.log
refuses 'write its patterns into mine.logs.yaml' logs mine.log --system ./mine.yaml
printf '%s\n' 'logs:' "  - leads: 'I am the boss'" "  - {error: 'secret handshake', kind: auht, says: was not let in}" >mine.logs.yaml
refuses 'mine.logs.yaml:3:39: unknown kind of misconfiguration' logs mine.log --system ./mine.yaml
sed -i s/auht/auth/ mine.logs.yaml
blames auth mine.log --system ./mine.yaml
is 'leaders[0].member' mine
says 'the member in mine.log was not let in'

advises_nothing no_cure 'No timeout fixes a misconfiguration: the member in untimed.log reported a cluster ID mismatch with a peer' untimed.log
advises_nothing cannot_tell 'This scenario does not reproduce your logs: their failovers failed for a reason' "$excerpts/consul-all-left.log"
advises_nothing cannot_tell 'This scenario does not reproduce your logs: they end without a known leader' \
    "$logs/broken/zookeeper-election-port-blocked.log.gz"

ends_with 0 logs "$excerpts/k3s-slow-fdatasync.log" --time-zone +01:00 -o k3s.yaml
says 'It assumes an outage of the API server'
ends_with 1 tune k3s.yaml
says 'recommends no value' 'raise the timeouts'

# If only the counts differ, it advises with a caveat.
stalls='system: etcd, cluster: {nodes: 3}, duration: 2m, faults: [{every: 30s, for: 2500ms, pause: leader}]'
ends_with 0 tune - --json <<<"{$stalls, observed: {changes: 30}}"
holds "j ->> 'ruling' IN ('choose', 'trade')"
holds "j ->> 'notes' LIKE '%same kind of problem as your logs, but other counts%'"
ends_with 0 tune - --json <<<"{$stalls, observed: {changes: 3, ends_without_leader: true, stalls: 2}}"
is ruling cannot_tell
