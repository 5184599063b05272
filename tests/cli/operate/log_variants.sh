#!/usr/bin/env bash
# log_variants.sh CONCLAVE: the same lines tell the same story, whatever a tool, a language or a
# setting has done to them. log_forms.sh tests the formats of exports.
source "$(dirname "$0")/../../library"
logs=$root/tests/data/logs
cd "$work"

# Prints the leaders of the logs, without the numbers of lines.
story() {
    ends_with 0 logs --json --year 2026 "$@"
    query "SELECT value ->> 'member', value ->> 'term', value ->> 'at', value ->> 'cause',
        value ->> 'outage_min', value ->> 'outage_max', json_array_length(value, '\$.evidence') FROM answer, json_each(j, '\$.leaders')"
}
same() { story "${@:2}" | diff wanted - || fail "another story: $1"; } # NAME FILE…

# Puts the files of a recording into the folder `plain`, and their story into `wanted`.
load() {
    rm -rf plain
    mkdir plain
    if [ -d "$logs/$1" ]; then
        cp "$logs/$1"/*.log plain
    else
        gzip -dc "$logs/$1.log.gz" | awk '/^==> .* <==$/ { file = $2; next } { print >("plain/" file) }'
    fi
    story plain >wanted
}

# filtered COMMAND…: passes each file of `plain` through the command, which can use $member.
filtered() {
    rm -rf changed
    mkdir changed
    for file in plain/*.log; do
        member=$(basename "$file" .log)
        "$@" <"$file" >"changed/$member.log"
    done
}
same_after() { filtered "$@"; same "$*" changed; }

# ---- Fields of exports ------------------------------------------------------------------------------
lease='I0302 10:00:00.000000 1 leaderelection.go:271] successfully acquired lease apps/demo'
echo 'pod-a||2026-03-02T10:00:00.000000Z|unknown|||1' >wanted
printf '%s\n' '@timestamp,@message,@logStream,@log' "2026-03-02 10:00:00.000,$lease,pod-a,1:/demo" >insights.csv
sed 's/[^,]*/"&"/g' insights.csv >quoted.csv
printf '[{"@log":"1:/demo","@timestamp":"2026-03-02 10:00:00.000","@message":"%s","@logStream":"pod-a"}]' "$lease" >insights.json
printf '{"results":[[%s,%s,%s]]}' '{"field":"@log","value":"1:/demo"}' '{"field":"@logStream","value":"pod-a"}' \
    "{\"field\":\"@message\",\"value\":\"$lease\"}" >results.json
for file in insights.csv quoted.csv insights.json results.json; do same "the log group in $file" $file; done

at_time() { printf '%s\n' 'time,pod,message' "2026-03-02 $1,pod-a,${lease#*] }" >time.csv; }
for time in '05:00:00-05:00[America/New_York]' '11:00:00+01:00 Europe/Amsterdam' '10:00:00 GMT (Greenwich Mean Time)'; do
    at_time "$time"
    same "$time" time.csv
done
for time in '10:00:00 PM' '10:00:00pm' '10:00:00 p. m.' '10:00:00 AM +01:00' $'10:00:00\xe2\x80\xafPM'; do
    at_time "$time"
    ends_with 0 logs time.csv
    says 'have no date and time' 'cannot read the field with the time'
done

# ---- Prefixes ---------------------------------------------------------------------------------------
load keepalived
console() { sed -E 's/^[^)]*([0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?)[^(]*: \(/2026-12-25T\1Z Fri Dec 25 \1 2026: (/;t;d'; }
filtered console
mv changed stamped
filtered console
sed -i 's/^[^ ]* //' changed/*.log
story changed >wanted
same 'a weekday behind a time' stamped
for file in stamped/*.log; do sed "s/^/$(basename "$file" .log) vrrp /" "$file"; done >stern.log
same 'stern -t' stern.log

journal() { printf '%s 02 10:0%s:00 lb%s Keepalived_vrrp[8]: %s(WEB) Entering MASTER STATE\n' "$1" 0 1 "${2:-}" "$1" 3 2 "${2:-}" >journal.log; }
for months in 'Dec Dez déc. dic des. gru Ara дек 12月 12월' 'Mar Mär mars mrt мар 3月' 'Aug août ago' 'Jul juil. lug'; do
    journal "${months%% *}"
    story journal.log >wanted
    for month in ${months#* }; do
        journal "$month"
        same "the month $month" journal.log
    done
done
journal Joulukuu 'Thu Jul  2 10:00:00 2026: '
story journal.log | cut -d '|' -f 1 | xargs | grep -qx 'lb1 lb2' || fail 'an unknown month hides the host'

aws_tail() {
    awk -v stream="ecs/$member" 'match($0, /[0-9][0-9]:[0-9][0-9]:[0-9][0-9]/) { at = substr($0, RSTART, RLENGTH) }
        { print "2026-12-25T" (at == "" ? "02:00:00" : at) ".000000+00:00", stream, $0 }'
}
recordings=(consul nomad zookeeper kafka)
for recording in "${recordings[@]}"; do
    load $recording
    filtered aws_tail
    cat changed/*.log >aws.log
    same "$recording from aws logs tail" aws.log
    sed -i 's/ ecs[^ ]* /&    /' aws.log
    same "$recording, indented, from aws logs tail" aws.log
done

# ---- Numbered lines, and empty lines ----------------------------------------------------------------
with_context() { awk '{ print NR (NR % 2 ? ":" : "-") $0 }'; }
with_name() { with_context | sed -E "s/^[0-9]+([:-])/$member.log\1&/"; }
recordings=(nomad nomad-json kafka zookeeper etcd incidents/sentinel-killed)
for recording in "${recordings[@]}"; do
    load $recording
    same_after cat -n
    same_after with_context
    same_after sed G
    filtered with_name
    cat changed/*.log >grep.txt
    same "$recording from grep -n -A 1" grep.txt
done
load keepalived
(cd plain && for file in *.log; do sed "s/^/${file//[^0-9]/}-vrrp.log:/" "$file"; done) >grep.txt
story grep.txt | cut -d '|' -f 2- | diff - <(cut -d '|' -f 2- wanted) || fail 'the name of a file begins with a number'

# ---- Valkey's settings for its log ------------------------------------------------------------------
load redis_sentinel
# valkey FORMAT TIME: the values of log-format and log-timestamp-format
valkey() {
    awk -v format="$1" -v time="$2" -v midnight="$midnight" 'BEGIN {
        roles["M"] = "primary"; roles["S"] = "replica"; roles["X"] = "sentinel"; roles["C"] = "RDB/AOF"
    } /^[0-9]+:[MSXC] / {
        split($1, process, ":"); split($5, clock, /[:.]/)
        at = $2 " " $3 " " $4 " " $5; level = $6 == "#" ? "warning" : "notice"; text = substr($0, index($0, $5) + 15)
        if (time == "milliseconds") at = sprintf("%d%s", midnight + clock[1] * 3600 + clock[2] * 60 + clock[3], clock[4])
        if (format == "legacy") print $1, at, $6, text
        else printf format == "json" ? "{\"pid\":%s,\"role\":\"%s\",\"timestamp\":\"%s\",\"level\":\"%s\",\"message\":\"%s\"}\n" \
            : "pid=%s role=%s timestamp=\"%s\" level=%s message=\"%s\"\n", process[1], roles[process[2]], at, level, text
    }'
}
midnight=$(date -u +%s -d "$(awk '/^[0-9]+:[MS] / { print $2, $3, $4; exit }' plain/r1.log)")
same_after valkey json legacy
for format in legacy logfmt json; do same_after valkey $format milliseconds; done

# The first master does not win again in these lines, so only a sentinel's command shows its address.
sed -i -n '/ 02:3[0-8]:/p' plain/*.log
story plain >wanted
redacted() { sed -E 's/ name=sentinel-.*/ name=*redacted* user=*redacted* lib-name= lib-ver='"')/"; }
same_after redacted
# An operator's commands on two machines have the same local address, which names no member.
for member in r2 r3; do
    tail -n 1 plain/$member.log | sed -E "s/ [*#] .*/ * REPLICAOF 10.0.0.9:6379 enabled (user request from \
'id=9 addr=127.0.0.1:50000 laddr=127.0.0.1:6380 fd=9 name=*redacted* user=*redacted*')/" >>changed/$member.log
done
story changed | cut -d '|' -f 1-3 | diff - <(cut -d '|' -f 1-3 wanted) || fail 'commands of an operator'

# ---- Archives and copies ----------------------------------------------------------------------------
load kubernetes
for format in gnu ustar pax; do
    tar --format=$format -czf logs.tar.gz plain
    # shellcheck disable=SC2016
    refuses 'unpack it with `tar -x -f`' logs logs.tar.gz
done

cp plain/c1.log 'plain/c1 (1).log'
same 'a second download' plain
says 'c1 (1).log'
gzip -c plain/c2.log >plain/again.gz
head -c 5000 plain/c2.log >plain/c.log
same 'a compressed copy, and an earlier download' plain
same 'each file twice' plain plain/c1.log plain
same 'a pipe beside the files' plain <(echo)

# Members can begin with the same lines, as long as these are few.
rm plain/*
echo 'Mon Mar  2 10:00:00 2026: (WEB) Entering MASTER STATE' | tee plain/lb1.log >plain/lb2.log
echo 'Mon Mar  2 10:05:00 2026: (WEB) Entering BACKUP STATE' >>plain/lb2.log
story plain | cut -d '|' -f 1 | sort | xargs | grep -qx 'lb1 lb2' || fail 'two members with one beginning'

echo 'each variant of a log gives the same timeline'
