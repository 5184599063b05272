#!/usr/bin/env bash
# logs_wording.sh CONCLAVE: the patterns know the newest wording of each line, and still the older one.
source "$(dirname "$0")/../../library"
cd "$work"

while read -r system kind line; do
    echo "2026-12-25T03:08:11.733Z $line" >a.log
    ends_with 0 logs a.log --system "$system" --json
    is 'mistakes[0].kind' "$kind"
done <<'END'
consul tls [WARN]  agent.server.rpc: AuthorizeServerConn: a TLS certificate with a CommonName of server.dc1.consul is required: from=10.0.0.2:4100
consul tls [WARN]  agent.server.rpc: AuthorizeServerConn failed certificate validation for certificate with a SAN.DNSName of server.dc1.consul: no verified chains: from=10.0.0.2:4100
keepalived identity (VI_1) received an invalid ip number count 2, expected 1!
keepalived identity (VI_1) expected 1 VIPs but received 2
keepalived auth (VI_1) invalid authentication HMAC from 10.0.0.2
redis_sentinel address 7:S # Error reply to PING from master: '-DENIED Redis is running in protected mode because protected mode is enabled'
redis_sentinel address 7:S # Error reply to PING from primary: '-DENIED Running in protected mode because protected mode is enabled'
kafka_zookeeper identity ERROR The Cluster ID a doesn't match stored clusterId Some(b) in meta.properties.
kafka_zookeeper identity ERROR java.lang.RuntimeException: Invalid cluster.id in: /data/meta.properties. Expected a, but read b
zookeeper tls ERROR Exiting JVM with code 1: java.security.cert.CertificateException: No name matching zk2 found
zookeeper tls ERROR Exiting JVM with code 1: javax.net.ssl.SSLException: Unsupported or unrecognized SSL message
zookeeper tls ERROR Exiting JVM with code 1: javax.net.ssl.SSLException: Unrecognized SSL message, plaintext connection?
etcd limits level=fatal fatal error: runtime: out of memory
etcd limits level=fatal fatal error: out of memory allocating heap arena map
etcd limits level=fatal runtime: failed to create new OS thread (have 9 already; errno=11)
patroni name CRITICAL: socket.gaierror: [Errno -5] No address associated with hostname
END

# Nomad 2.0 has other words for a server that joins. They give the members their names.
for name in nomad nomad-json; do
    ends_with 0 logs "$root/tests/data/logs/$name.log.gz" --json
    want=$(grep -o '"member": *"[^"]*"' out)
    zcat "$root/tests/data/logs/$name.log.gz" | sed -E 's/adding server: /server event: type=member-join /
        s/"adding server"(.*)\}$/"server event"\1,"type":"member-join"}/' >a.log
    ends_with 0 logs a.log --json
    [ "$(grep -o '"member": *"[^"]*"' out)" = "$want" ] || fail "$name has other members in the new wording"
done

for line in 'Election has timed out, backing off for 100ms before becoming a candidate again' \
    'Election was not granted, transitioning to prospective' \
    'Election timed out before receiving sufficient vote responses to become candidate. Current epoch election state: x'; do
    printf '[2026-12-26 17:11:%s,753] INFO [RaftManager id=1] %s\n' \
        40 'Completed transition to CandidateState(localId=1, epoch=2) from UnattachedState(epoch=1)' 42 "$line" 44 "$line" >a.log
    ends_with 0 logs a.log
    says 'too few votes'
done
