#!/usr/bin/env bash
# tables.sh CONCLAVE: what a scenario and a database take from a file of measurements.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cd "$work"
head=$'algorithm: raft\nduration: 4s\ncluster: {nodes: 3}\n'
printf '%s' "$head" >plain.yaml

# ---- The loss of ping counts, unless the scenario sets its own ----
printf '64 bytes from b: icmp_seq=%s ttl=64 time=12 ms\n' 1 4 >lossy.txt
echo '8 packets transmitted, 2 received, 75% packet loss' >>lossy.txt
printf '64 bytes from b: icmp_seq=%s ttl=64 time=12 ms\n' 1 2 >whole.txt
printf '%s\n' 6ms 6ms >times.txt
hash_with() { # SETTINGS
    printf '%s%s\n' "$head" "$1" >s.yaml
    rm -f s.db
    ends_with 0 run s.yaml --seed 1 --db s.db --quiet
    sqlite3 s.db 'SELECT trace_hash FROM run'
}
while IFS='|' read -r measured written; do
    [ "$(hash_with "$measured")" = "$(hash_with "$written")" ] || fail "$measured is not $written"
done <<'END'
network: {latency: empirical(lossy.txt)}|network: {latency: empirical(times.txt), loss: 50%}
network: {latency: empirical(lossy.txt), loss: 0%}|network: {latency: empirical(times.txt)}
network: {latency: empirical(whole.txt)}|network: {latency: empirical(times.txt)}
disk: {sync: empirical(lossy.txt)}|disk: {sync: empirical(times.txt)}
network: {links: [{from: n1, to: all, latency: empirical(lossy.txt)}]}|network: {links: [{from: n1, to: all, latency: empirical(times.txt), loss: 50%}]}
network: {links: [{from: n1, to: all, latency: empirical(lossy.txt), loss: 1%}]}|network: {links: [{from: n1, to: all, latency: empirical(times.txt), loss: 1%}]}
network: {latency: empirical(lossy.txt), links: [{from: n1, to: all, latency: empirical(whole.txt)}]}|network: {latency: empirical(times.txt), loss: 50%, links: [{from: n1, to: all, latency: empirical(times.txt), loss: 0%}]}
END

# ---- An old database with a file that is now refused ----
printf '%snetwork: {latency: "empirical(times.txt, ms)"}\n' "$head" >s.yaml
ends_with 0 sweep s.yaml --vary cluster.nodes=3,5 --runs 3 --db old.db
printf '%s\n' 1,25 2,10 3,40 >three.txt
sqlite3 old.db "UPDATE recording_text SET digest = substr(digest, 1, 16), text = readfile('three.txt');
    UPDATE run SET version = '0.14.0'"
ends_with 0 compare old.db
ends_with 0 plot old.db -o old.svg
ends_with 0 report old.db -o old.html
ends_with 1 run old.db 1
says 'times.txt, line 1' 'cannot be repeated'
