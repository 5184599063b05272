#!/usr/bin/env bash
# encodings.sh CONCLAVE: all files are UTF-8, and any other encoding gets one error with its place.
source "$(dirname "$0")/../../library"
needs iconv gzip gnuplot
cd "$work"
advice='this is not UTF-8 text; save the file as UTF-8'

head=$'algorithm: raft\nduration: 4s\ncluster: {nodes: 3}\n'
printf '%s' "$head" >clean.scenario
printf '2ms\n900µs\n' >clean.samples
printf 'n1,n2\nn2,n3\nn3,n1\n' >clean.graph
printf 'kind,start_unix,length_ms\nbegin,1000.0,0.0\nwake,1001.0,500.0\nend,1003.0,0.0\n' >clean.stalls
printf 'x,y\n3,200\n5,300\n' >clean.points
cp "$root/scenarios/systems/etcd.yaml" clean.system
cp "$root/tests/unit/import/samples/etcd.conf.yml" clean.configuration
gzip -dc "$root/tests/data/logs/etcd.log.gz" >clean.log
echo 'extends: saved.yaml' >child.yaml
cp clean.scenario plain.yaml
printf 'system: ./saved.yaml\nduration: 4s\ncluster: {nodes: 3}\n' >own.yaml
ends_with 0 sweep plain.yaml --vary cluster.nodes=3,5 --runs 2 --db sizes.db

# The kind of file, and a command that reads it under the name saved.yaml.
readers='scenario run saved.yaml --json
scenario run child.yaml --json
system run own.yaml --json
samples run plain.yaml --json --set network.latency=empirical(saved.yaml)
graph run plain.yaml --json --set algorithm=echo --set network.topology=edges(saved.yaml)
stalls run plain.yaml --json --set hiccups=[{"recorded":"saved.yaml","of":"all"}]
points plot sizes.db --metric elections --overlay saved.yaml --csv -
configuration import saved.yaml
log logs saved.yaml --json'

result() { grep -vE '"(saved.yaml|inputs|scenario_text|wall[a-z_]*)"' out; }
while read -ra words; do
    kind=${words[0]} command=("${words[@]:1}")
    cp "clean.$kind" saved.yaml && ends_with 0 "${command[@]}" && result >wanted

    # ---- Byte-order marks and line ends change nothing ----
    { printf '\xef\xbb\xbf' && sed 's/$/\r/' "clean.$kind"; } >saved.yaml
    ends_with 0 "${command[@]}" && { result | diff wanted - || fail "CR LF and a byte-order mark change the $kind"; }
    tr '\n' '\r' <"clean.$kind" >saved.yaml
    ends_with 0 "${command[@]}" && { result | diff wanted - || fail "CR changes the $kind"; }

    # ---- Wide encodings are refused, with and without a byte-order mark ----
    for encoding in UTF-16:1 UTF-16LE:2 UTF-16BE:1 UTF-32LE:2; do
        iconv -f UTF-8 -t "${encoding%:*}" "clean.$kind" >saved.yaml
        refuses "saved.yaml:1:${encoding#*:}: $advice" "${command[@]}"
    done

    # ---- Only logs and configurations may have NULs ----
    { cat "clean.$kind" && printf '# é Z\xfcrich\n' && head -c 5000 /dev/zero; } >saved.yaml
    if [[ $kind == log || $kind == configuration ]]; then
        ends_with 0 "${command[@]}" && { result | diff wanted - || fail "bad bytes change the $kind"; }
    else
        refuses "saved.yaml:$(($(wc -l <"clean.$kind") + 1)):6: $advice" "${command[@]}"
    fi
done <<<"$readers"

iconv -f UTF-8 -t UTF-16 "$root/analysis/program/servers/bully.yaml" >server.yaml
refuses "server.yaml:1:1: $advice" run plain.yaml --program server.yaml

# ---- Measured times may have bad bytes, but not in a time or a name that counts -------------------------
measured=(check plain.yaml --set 'network.latency=empirical(ping.txt)')
imported=(import --system etcd --nodes 3 --ping ping.txt)
for text in "Ort;RTT (ms)\n$(printf 'K\\xf6ln;40\\n%.0s' {1..9})" \
    'Ping wird ausgef\x81hrt f\x81r 10.0.0.1 mit 32 Bytes Daten:\nAntwort von 10.0.0.1: Bytes=32 Zeit=40ms TTL=64\n'; do
    printf '%b' "$text" >ping.txt
    ends_with 0 "${measured[@]}" && says '40 ms'
    ends_with 0 "${imported[@]}" && says 'latency: 20ms'
done
# A lost µ must not turn microseconds into seconds.
printf 'RTT [\xb5s]\n200\n300\n' >ping.txt
refuses 'line 1: this line has a byte that is not UTF-8' "${measured[@]}"
for text in 'RTT [\xb5s]\n200\n' 'Times in \xb5s\nrtt\n200\n' 'n1,K\xf6ln,20\nn1,n2,20\n' 'PING k\xf6ln\nseq=1 time=2 ms\n'; do
    printf '%b' "$text" >ping.txt
    refuses 'ping.txt:1: this line has a byte that is not UTF-8' "${imported[@]}"
done
iconv -f UTF-8 -t UTF-16 clean.samples >ping.txt
refuses "ping.txt:1:1: $advice" "${imported[@]}"

# ---- A log is read after a rotation by truncation, and with binary data in it ---------------------------
ends_with 0 logs clean.log --json
changes=$(json changes)
ends_with 0 logs - --json < <(head -c 3000000 /dev/zero && cat clean.log) && is changes "$changes"
ends_with 0 logs - --json < <(cat clean.log "$root/tests/data/logs/consul.log.gz") && is changes "$changes"

# ---- A folder does not skip a file for its encoding -----------------------------------------------------
mkdir members suite
iconv -f UTF-8 -t UTF-16LE clean.configuration >members/etcd.yml
refuses "members/etcd.yml:1:2: $advice" import members
{ cat clean.configuration && head -c 100 /dev/zero; } >members/etcd.yml
ends_with 0 import members && says 'election-timeout: 1250'
cp plain.yaml suite/a.yaml
iconv -f UTF-8 -t UTF-16 plain.yaml >suite/b.yaml
refuses "suite/b.yaml:1:1: $advice" run suite

# ---- A configuration in another encoding is not overwritten ---------------------------------------------
iconv -f UTF-8 -t UTF-16 clean.configuration | tee etcd.yml >before
refuses 'would replace etcd.yml' import clean.configuration -o etcd.yml
cmp before etcd.yml

# ---- Columns line up with wide characters ---------------------------------------------------------------
# The first name has seven characters, and takes as many columns as the second one.
for name in 東京リージョン tokyo-region-1; do
    printf '%svariants: [{name: %s}, {name: frankfurt, set: {network.loss: 1%%}}]\n' "$head" $name >names.yaml
    echo "faults: [{name: $name, at: 1s, for: 1s, crash: leader}, {name: second, at: 3s, crash: leader}]" >>names.yaml
    rm -f names.db
    for view in 'sweep names.yaml --runs 3' 'plot names.db --terminal' 'plot names.db --terminal --kind lanes'; do
        read -ra command <<<"$view"
        ends_with 0 "${command[@]}" && sed "s/$name/tokyo-region-1/g; s/ *$//" out >>$name.txt
    done
done
diff 東京リージョン.txt tokyo-region-1.txt || fail 'wide characters shift a column'
printf '%svariants: [{name: 東京, sett: {}}]\n' "$head" >names.yaml
refuses 'names.yaml:4:23:' check names.yaml && matches '^ {28}\^$'

# ---- Stored files in UTF-16 and Latin-1 keep their runs, also in a new database -------------------------
cp "$root/tests/data/databases/0.14.0/spellings.db" old.db
chmod u+w old.db
ends_with 0 merge merged.db old.db
for run in 8 9 10 14 15; do
    ends_with 0 run old.db $run --db "new-$run.db"
    for stored in "old.db $run" "merged.db $run" "new-$run.db 1"; do
        ends_with 0 replay "${stored% *}" "${stored#* }" && says agree
    done
done
