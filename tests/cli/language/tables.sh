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

# ---- A database has only what was understood, and repeats its runs without the files ----
mkdir own
printf '%s\n' '# token=CANARY' url,latency /?token=CANARY,12 /?token=CANARY,14.5 /,14.5 >own/requests.csv
printf '%s\n' from,to,label 10,20,CANARY 20,30,CANARY 30,40,CANARY >own/graph.csv
cp lossy.txt own
printf '%s%s\n' "$head" 'network: {latency: "empirical(requests.csv, ms, rtt)"}
disk: {sync: "empirical(requests.csv, us)"}
variants: [{name: table}, {name: ping, set: {network.latency: empirical(lossy.txt)}}]' >own/times.yaml
echo '{duration: 2s, algorithm: echo, network: {topology: edges(graph.csv)}}' >own/graph.yaml
ends_with 0 sweep own/times.yaml --runs 1 --db times.db
ends_with 0 run own/graph.yaml --db graph.db
printf '%s\n' 'Links of CANARY' '# CANARY' '7 3 5' '0 4711 0 # CANARY' '4711 0 1' '0 1 0' >own/matrix.txt
echo '{duration: 2s, algorithm: echo, network: {topology: matrix(matrix.txt)}}' >own/matrix.yaml
ends_with 0 run own/matrix.yaml --db matrix.db
printf '%s\n' '# CANARY' kind,start_unix,length_ms begin,100,0 'wake,101,>=900' '# CANARY' end,103,0 >own/stalls.csv
printf '%s%s\n' "$head" 'hiccups: [{recorded: stalls.csv, of: n1}, {recorded: stalls.csv, of: n2}]' >own/stalls.yaml
ends_with 0 run own/stalls.yaml --db stalls.db
digest=$(sha256sum own/requests.csv | cut -c1-16)
rm -r own
ends_with 0 merge merged.db times.db
if grep -qa 'CANARY\|icmp_seq' times.db graph.db matrix.db stalls.db merged.db; then fail "a database has ignored text"; fi
[ "$(sqlite3 times.db "SELECT inputs ->> '\$.\"requests.csv\"' FROM origin WHERE run_id = 1")" = "$digest" ] \
    || fail "the digest is not that of the file"
for run in 1 2; do ends_with 0 replay merged.db "$run"; done
for name in graph matrix stalls; do ends_with 0 replay "$name.db" 1; done
ends_with 2 run times.db 1 --set 'network.latency=empirical(requests.csv, s)'
says 'read in another way'
sqlite3 times.db "UPDATE recording_text SET text = text || '1 1' || char(10)"
ends_with 1 run times.db 1
says 'are damaged'

# ---- The scenario chooses among several columns, and `check` shows what was read ----
printf '%s\n' gc,duration_ms,pause_ms 1,900,100 2,1500,200 3,9000,600 >gc.csv
pauses() { printf '%shiccups: [{pause: all, every: 1s, for: "empirical(%s)"}]\n' "$head" "$1" >gc.yaml; }
pauses gc.csv && refuses '`duration_ms` and `pause_ms`' check gc.yaml && says 'gc.csv, line 1' 'column=NAME'
pauses 'gc.csv, column=pause_ms' && ends_with 0 check gc.yaml --json
is samples '[{"file":"gc.csv","column":"pause_ms","count":3,"median":0.2,"max":0.6}]'
ends_with 0 check gc.yaml && says 'gc.csv, column `pause_ms`: median 200 ms, max 600 ms'
echo 'variants: [{name: own}, {name: whole, set: {disk.sync: "empirical(gc.csv, column=duration_ms)"}}]' >>gc.yaml
ends_with 0 check gc.yaml --json && is 'samples[1].max' 9
ends_with 0 sweep gc.yaml --runs 1 && rm gc.csv
for run in 1 2; do ends_with 0 replay gc.db "$run"; done
{ echo seq,time_ms,fsync_ms; for i in {1..30}; do echo "$i,$((100 * i + i % 7)),$((i % 3 + 1))"; done; } >clock.csv
pauses clock.csv && ends_with 0 check gc.yaml --json && is 'samples[0].column' fsync_ms
printf '%s\n' 'duration_ms,"pause, total (ms)"' 900,100 >comma.csv
printf '%sdisk: {sync: %s}\n' "$head" "'empirical(comma.csv, column=\"pause, total (ms)\")'" >comma.yaml
ends_with 0 check comma.yaml --json && is 'samples[0].max' 0.1
printf 'duration_ms,"a, b (ms)"\n9,1\n12,4\n' >both.csv
pauses both.csv && refuses '`duration_ms` and `a, b (ms)`' check gc.yaml
ends_with 2 check gc.yaml --set 'disk.sync=empirical(both.csv, column=a, b (ms))' && says 'column="a, b"'
refuses 'open quote' check gc.yaml --set 'disk.sync=empirical(both.csv, column="a, b (ms))'

# ---- A command sees one version of a file ----
printf '%snetwork: {latency: empirical(growing.txt)}\n' "$head" >growing.yaml
echo 1ms >growing.txt
while echo 2ms >>growing.txt; do sleep 0.001; done &
writer=$!
status=0
"$conclave" sweep growing.yaml --vary cluster.nodes=3..40 --runs 1 --db growing.db --quiet >out || status=$?
kill "$writer"
[ "$status" = 0 ] || fail "the sweep has failed"
[ "$(sqlite3 growing.db 'SELECT count(DISTINCT inputs) FROM origin')" = 1 ] || fail "the variants have other samples"

# ---- The mean includes rare samples: 2 * (994 * 1ms + 500.5ms + 4 * 1s) / 999 ----
ends_with 0 check plain.yaml --set 'network.latency=empirical(1ms x995, 1s x5)'
says '11 ms on average'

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
omits 'beside the database'
