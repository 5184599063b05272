#!/usr/bin/env bash
# log_forms.sh CONCLAVE: the form of an export does not change the story, and a form that
# Conclave understands only in part gets a message.
source "$(dirname "$0")/../../library"
logs=$root/tests/data/logs
cd "$work"

tell() { ends_with 0 logs "$@"; }
leaders() {
    tell --json --year 2026 "$@"
    query "SELECT value ->> 'member', value ->> 'term', value ->> 'at', value ->> 'cause'
        FROM answer, json_each(j, '\$.leaders')"
}
same() { # NAME ARGUMENT…: without arguments, standard input
    if [ $# = 1 ]; then cat >input; else : >input; fi
    leaders "${@:2}" <input | diff wanted - || fail "another story: $1"
    ! grep -E '"stdin:[0-9]+( and [0-9]+ more)?: ' out err || fail "a doubt about $1"
}

# Makes the table `line` of the recording NAME, and the story that its plain files tell. A line
# without a time gets that of the line before it.
load() {
    rm -rf plain lines.db
    mkdir plain
    gzip -dc "$logs/$1.log.gz" | awk '/^==> .* <==$/ { file = $2; next } { print >("plain/" file) }'
    (cd plain && awk -v OFS='\037' '{
        if (match($0, /[0-9][0-9]:[0-9][0-9]:[0-9][0-9][.,][0-9][0-9][0-9]/)) at = substr($0, RSTART, RLENGTH)
        sub(/,/, ".", at); who = FILENAME; sub(/\.log/, "", who); printf "%s\036", who OFS at OFS $0 }' ./*.log) |
        sed 's,\./\([a-z][0-9]\x1f\),\1,g' >lines
    sqlite3 lines.db 'CREATE TABLE raw (who, at, text)' '.import --ascii lines raw' "
        CREATE TABLE line AS SELECT who, text, '2026-12-25T' || at || 'Z' AS iso,
            unixepoch('2026-12-25 ' || at) * 1000 + substr(at, 10) AS ms, at FROM raw ORDER BY at, rowid"
    (cd plain && leaders ./*.log | sed 's,^\./,,') >wanted
}
rows() { sqlite3 lines.db "SELECT $1 FROM line ORDER BY ${2:-rowid}"; }
table() { sqlite3 -csv -header "${@:3}" lines.db "SELECT $1 FROM line ORDER BY ${2:-rowid}"; }
array() { sqlite3 lines.db "SELECT json_group_array($1) FROM (SELECT * FROM line ORDER BY ${2:-rowid})"; }
indent() { sed 's/^\[/[\n/; s/},{/\n  },\n  {\n    /g; s/","\([a-z@]*\)":/",\n    "\1": /g'; }
newest='rowid DESC'

# ---- Platforms. The lines of Kubernetes do not name their writer, so the field must be read. --------
load kubernetes
[ "$(wc -l <wanted)" = 30 ] || fail 'the recording has 30 holders'
kibana="'Dec 25, 2026 @ ' || at AS '@timestamp', 'node' AS 'host.name', who AS 'kubernetes.pod.name', text AS message"
table "$kibana" "$newest" | same 'Kibana CSV'
table "$kibana" '(rowid * 7919) % 101' | same 'shuffled CSV'
{ printf '\xef\xbb\xbfMy search\r\n\r\n'; table "$kibana" rowid -separator ';'; } | same 'spreadsheet'
{ table "$kibana" 'who LIMIT 40'; table "$kibana" 'who LIMIT -1 OFFSET 40' -separator $'\t'; } | same 'two tables'
table "iso AS Time, text AS Line, ms || '000000' AS tsNs, json_object('job', 'a', 'pod', who) AS labels" | same 'Grafana CSV'
table "iso AS Date, who AS Host, 'scheduler' AS Service, text AS Content" "$newest" | same 'Datadog CSV'
table "ms AS timestamp, json_object('log', text, 'kubernetes', json_object('pod_name', who)) || '' AS message,
    'all' AS logStreamName" | same 'CloudWatch CSV'
array "json_object('line', text, 'timestamp', ms || '000000', 'fields', json_object('pod', who))" | same 'Grafana JSON'
array "json_object('line', text, 'timestamp', iso, 'pod', who)" "$newest" | indent | same 'indented JSON'
echo "{\"took\":3,\"hits\":{\"hits\":$(array "json_object('_source', json_object('@timestamp', iso, 'log',
    json_object('level', 'info'), 'message', text, 'host', json_object('name', who)), 'sort', json_array(ms))" "$newest")}}" |
    same Elasticsearch
rows "json_object('fields', json_object('@timestamp', json_array(iso), 'message', json_array(text), 'host.name', json_array(who)))" |
    same 'Kibana fields'
sqlite3 lines.db "SELECT json_object('data', json_object('result', json_group_array(json(stream)))) FROM (
    SELECT json_object('stream', json_object('level', 'info', 'pod', who), 'values', json_group_array(json_array(ms || '000000', text))) AS stream
    FROM (SELECT * FROM line ORDER BY who, $newest) GROUP BY who)" | same Loki
rows "json_object('labels', json_object('pod', who), 'line', text, 'timestamp', iso)" "$newest" | same 'logcli JSON'
rows "substr(iso, 1, 19) || 'Z {app=\"a\", pod=\"' || who || '\"}  ' || text" "$newest" | same logcli
echo "{\"data\":$(array "json_object('attributes', json_object('message', text, 'host', 'node', 'timestamp', iso,
    'tags', json_array('env:a', 'pod_name:' || who)))")}" | same 'Datadog JSON'
echo "{\"events\":$(array "json_object('logStreamName', who, 'timestamp', ms, 'message', text)")}" | same 'CloudWatch JSON'
echo "{\"results\":$(array "json_array(json_object('field', '@timestamp', 'value', iso),
    json_object('field', '@message', 'value', text), json_object('field', '@logStream', 'value', who))" "$newest")}" | same Insights
array "json_object('@timestamp', iso, '@message', json_object('log', text, 'kubernetes', json_object('pod_name', who)))" |
    same 'Insights console'
rows "iso || ' ' || who || ' ' || text" | same 'aws logs tail'
rows "who || ' scheduler ' || text" | same stern
rows "'kube-system ' || who || ' scheduler ' || iso || ' ' || text" | same 'stern in all namespaces'
rows "printf('time=\"%s\" level=info msg=%s pod=%s', datetime(iso), json_quote(text), who)" | same 'klog in logfmt'

# ---- The outputs of journalctl ----------------------------------------------------------------------
short() { rows "$2 || ' ' || who || ' scheduler[7]: ' || text" "${3:-rowid}" | same "$1"; }
short short "'Dec 25 ' || substr(at, 1, 8)"
short reverse "'Dec 25 ' || at" "$newest"
short short-iso "substr(iso, 1, 19) || '+0000'"
short short-full "'Fri 2026-12-25 ' || substr(at, 1, 8) || ' UTC'"
short 'short-full in a zone' "'Fri ' || datetime(iso, '+1 hour') || ' CET'"
short short-unix "printf('%.6f', ms / 1000.0)"
short short-monotonic "printf('[%12.6f]', ms % 10000000 / 1000.0)"
short short-delta "printf('[%12.6f <    0.000123 >]', ms % 10000000 / 1000.0)"
entry="json_object('PRIORITY', '6', 'MESSAGE', text, '_HOSTNAME', who, '__REALTIME_TIMESTAMP', ms || '000')"
rows "$entry" | same json
rows "char(30) || $entry" | same json-seq
rows "'data: ' || $entry || char(10)" | same json-sse
rows "$entry" | sed 's/^{/{\n\t/; s/","\([A-Z_]*\)":/",\n\t"\1" : /g; s/}$/\n}/' | same json-pretty
rows "printf('__CURSOR=s=1%s__REALTIME_TIMESTAMP=%d000%sMESSAGE=%s%s_HOSTNAME=%s%s', char(10), ms, char(10), text, char(10), who, char(10))" |
    same export
rows "printf('Fri 2026-12-25 %s UTC [s=1;i=2]%s    MESSAGE=%s%s    _HOSTNAME=%s', at, char(10), text, char(10), who)" "$newest" |
    same verbose

# ---- Folders and line ends --------------------------------------------------------------------------
mkdir -p plain/old plain/.hidden empty
gzip plain/c2.log
mv plain/c2.log.gz plain/old
cp plain/c1.log plain/.hidden/c3.log
ln -s .. plain/old/loop
leaders plain | cut -d '|' -f 2- | diff - <(cut -d '|' -f 2- wanted) || fail 'a folder'
echo precious >plain/old/page.html
refuses 'would replace' logs plain -o plain/old/page.html
refuses 'is an input' logs plain/ --db plain/c1.log
grep -q precious plain/old/page.html || fail 'an input was replaced'
refuses 'has no files' logs empty
rows "who || ' | ' || text" | tr '\n' '\r' | same 'carriage returns'

# ---- What is understood only in part ----------------------------------------------------------------
doubts() { tell --year 2026; says "$1"; }
table "$kibana" | head -c -9 | doubts 'truncated or malformed'
array "json_object('pod', who, 'line', text)" | head -c -9 | doubts 'truncated or malformed'
table "$kibana" | tail -n +2 | doubts 'no heading names its columns'
table 'iso AS time, text AS words' | doubts 'as the message'
rows "json_object('time', iso, 'words', text)" | doubts 'as the message'
table 'iso AS time, who AS box, text AS message' | doubts 'no field names the member'
table "'1.79817E+12' AS time, who AS pod, text AS message" | doubts 'cannot read the field with the time'
table "iso AS time, who AS pod, substr(text, instr(text, ']') + 2) AS message" | doubts 'export the original line'
{ cat plain/c1.log; echo 'Dec 25 03:30:00 c1 scheduler[7]: [88B blob data]'; } | doubts 'run it with --all'
printf 'time,words\n2026-12-25T02:00:00Z,hello\n' | refuses 'stdin:1: no field' logs

# ---- Messages that are JSON, that have several lines, or whose order matters ------------------------
load etcd
table "'Dec 25, 2026 @ ' || at AS '@timestamp', who AS 'host.name', text AS message" "$newest" | same 'etcd in CSV'
array "json_set(text, '\$.kubernetes.pod_name', who)" "$newest" | same 'etcd as fields'
tac plain/m1.log >m1.log
same 'newest line first' m1.log plain/m2.log plain/m3.log
logfmt="printf('time=\"%s\" level=info msg=%s component=etcd', datetime(iso), json_quote(text))"
rows "$logfmt || ' host=' || who" | same 'etcd in logfmt'
rows "'Dec 25 ' || substr(at, 1, 8) || ' ' || who || ' k0s[7]: ' || $logfmt" | same 'etcd in logfmt in syslog'
rows "json_object('MESSAGE', $logfmt, '_HOSTNAME', who)" | same 'etcd in logfmt in JSON'
rows "json_object('level', 'info', 'msg', text, 'host', who, 'time', datetime(iso))" | same 'etcd in JSON'
rows "who || ' | ' || json_object('log', text || char(10), 'time', iso)" | same 'etcd in JSON behind a label'
# JSON that is only a detail, or an id that looks like a time, leaves the line as it is.
while read -r detail; do
    echo "time=\"2026-03-02 10:00:00\" level=info $detail" >detail.log
    tell detail.log --system etcd --json
    is 'leaders[0].at' 2026-03-02T10:00:00.000000Z
done <<'END'
msg="aa became leader at term 2" body="{\"a\":1}"
msg="aa became leader at term 2" state="{\"a\":1}"
msg="3562159200abcdef became leader at term 2"
aa became leader at term 2 msg="{\"a\":1}"
END
load mongodb
table 'ms AS timestamp, who AS host, text AS message' | same 'MongoDB in CSV'
load zookeeper
rows "who || ' app ' || text" | same 'ZooKeeper from stern'
load patroni
rows "substr(iso, 1, 19) || 'Z {pod=\"' || who || '\"} ' || text" | same 'Patroni from logcli'
table "min(iso) AS time, who AS pod, group_concat(text, char(10)) AS message FROM line GROUP BY who, (rowid - 1) / 3
    ORDER BY min(rowid) DESC --" | same 'several lines in a cell'

tell "$logs/forms/journal-short-host.log"
says 'v1 crashed or was killed'
leaders "$logs"/forms/valkey-logfmt-?.log | cut -d '|' -f 4 | xargs | grep -q ' crash stop$' || fail logfmt
for form in swarm-service journal-bytes; do
    leaders "$logs/forms/$form.log" | tr '\n' ' ' | grep -qE '^[^ ]*gw1\|[^ ]* [^ ]*gw2\|[^ ]*unhealthy $' || fail $form
done

# ---- Zones ------------------------------------------------------------------------------------------
sed -i -E 's/^(2026-12-25) 02(:..:..,)/\1 03\2/' plain/*.log # Patroni's lines, but not PostgreSQL's
refuses 'give --time-zone +01:00' logs plain
refuses 'give --time-zone +01:00' logs plain --time-zone -05:00
same 'two zones' plain --time-zone +01:00

cp "$logs"/forms/autumn-c?.log .
refuses 'summer time ends' logs autumn-c?.log --year 2026
tell autumn-c?.log --year 2026 --time-zone UTC
if [ -e "${TZDIR:-/usr/share/zoneinfo}/Europe/Berlin" ]; then
    printf '%s\n' 'autumn-c1||2026-10-25T00:50:00.100000Z|startup' 'autumn-c2||2026-10-25T01:00:05.000000Z|lease' >wanted
    same autumn autumn-c?.log --time-zone Europe/Berlin
    says 'this time occurs twice'
    sed -i '1s/attempting.*/a line that matches no pattern/' autumn-c2.log
    leaders autumn-c?.log --time-zone Europe/Berlin | grep -qF 'autumn-c2||2026-10-25T01:00:05' || fail 'any line shows the step'
fi

# ---- An offset counts, also after GMT or UTC ----
for zone in GMT=10:00 GMT+02:00=08:00 UTC-0330=13:30 GMT+2=08:00 UTC+5:30=04:30 +02:00=08:00; do
    echo "2026-03-01 10:00:00.100 ${zone%=*} raft INFO: 8e9e05c52164694d became leader at term 2" >zone.log
    tell zone.log --system etcd --json
    is 'leaders[0].at' "2026-03-01T${zone#*=}:00.100000Z"
done
echo 'the form of logs does not change their timeline'
