#!/usr/bin/env bash
# log_variants.sh CONCLAVE: the same lines tell the same story, whatever a tool, a language or a
# setting has done to them. log_forms.sh tests the formats of exports.
source "$(dirname "$0")/../library"
logs=$root/tests/logs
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
    refuses 'cannot read the field with the time' logs time.csv
done

echo 'each variant of a log tells the same story'
