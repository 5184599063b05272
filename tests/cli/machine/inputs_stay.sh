#!/usr/bin/env bash
# inputs_stay.sh CONCLAVE: no output replaces an input or another output of the same command.
source "$(dirname "$0")/../../library"
mkdir "$work/files"
cd "$work/files"
export CONCLAVE_SCENARIOS=$work/files/shipped LC_ALL=C.UTF-8
unset COLUMNS

state() { find . -type f -exec cksum {} + | sort; }

# refused COMMAND ARGUMENT…: the status is 2, the message names the clash, and no file changes.
refused() {
    local before status=0
    before=$(state)
    "$conclave" "$@" >../out 2>../err || status=$?
    [ $status = 2 ] || fail "status $status: $*"
    grep -q "${message:-is an input\|both write}" ../err || fail "another message: $*"
    [ "$(state)" = "$before" ] || fail "a file has changed: $*"
}
works() { "$conclave" "$@" >../out 2>../err || fail "status $?: $*"; }

mkdir shipped folder
echo '{duration: 2s, algorithm: raft, cluster: {nodes: 3}}' | tee s.yaml >shipped/quickstart.yaml
printf 'name: a\nheartbeat-interval: 100\nelection-timeout: 1000\n' >etcd.yaml
gzip -dc "$root/tests/data/logs/patroni-store.log.gz" >p.log
echo data | tee in.yaml in.md >in.svg
works run s.yaml --db r.db

# ---- Every option that writes -------------------------------------------------------------------
# COMMAND, the option, the input, and the rest of a command line that reads the input.
while read -r command option input rest; do
    read -ra words <<<"$rest"
    ln -s "$input" "soft.${input#*.}"
    ln "$input" "hard.${input#*.}"
    for output in "$input" "$PWD/folder/../$input" soft.* hard.*; do
        refused "$command" "${words[@]}" "$option" "$output"
    done
    rm soft.* hard.*
    echo "$command $option" >>../covered
done <<'END'
run --db s.yaml s.yaml
run --junit s.yaml s.yaml
check --junit s.yaml s.yaml
run --trace s.yaml s.yaml
timeline -o r.db r.db 1 --format text
playground -o s.yaml s.yaml
import -o etcd.yaml etcd.yaml
logs -o p.log p.log
logs --db p.log p.log
review -o in.md in.md
review --alerts etcd.yaml etcd.yaml
survive -o in.svg in.svg
tune -o s.yaml s.yaml
tune --db s.yaml s.yaml
sweep --db s.yaml s.yaml
sweep --junit s.yaml s.yaml
compare --junit r.db r.db --against r.db
plot -o r.db r.db --kind downtime --format svg
plot --csv r.db r.db --kind downtime
report -o r.db r.db
fuzz -o s.yaml s.yaml
fuzz --junit s.yaml s.yaml
shrink -o s.yaml s.yaml
replay --trace r.db r.db 1
END
echo 'probe -o' >>../covered # it reads no file
refused merge r.db ./r.db

# ---- Every option that reads --------------------------------------------------------------------
reads() {
    refused "$@" in.yaml
    echo "$1 $2" >>../covered
}
reads import --ping in.yaml etcd.yaml -o
reads import --metrics n1=in.yaml etcd.yaml -o
reads import --stalls n1=in.yaml etcd.yaml -o
reads review --ping in.yaml etcd.yaml --alerts
reads review --metrics n1=in.yaml etcd.yaml --alerts
reads review --stalls n1=in.yaml etcd.yaml --alerts
reads logs --config in.yaml p.log -o
reads plot --overlay in.yaml r.db --kind downtime --csv
reads compare --against in.yaml r.db --junit
reads fuzz --server-file in.yaml --node 'true {1..3}' -o
refused run --plugin in.yaml s.yaml --trace in.yaml
refused run --program 'cat "in.yaml"' s.yaml --trace in.yaml

for command in $("$conclave" completion words -- '' | cut -f1); do
    "$conclave" help "$command" | awk -v command="$command" '
        /^Options:/ { options = 1 }
        options && $1 ~ /^-/ && $1 != "--plugin" && $2 ~ /FILE|DB/ { print command, $1 }'
done | sort >../declared
sort ../covered | diff ../declared - || fail "< names a file, but this test does not try it"

# ---- Inputs that the command line does not name -------------------------------------------------
# shellcheck disable=SC2094 # the very mistake that the program must notice
{
    refused run - --junit s.yaml <s.yaml
    refused import - -o etcd.yaml <etcd.yaml
    refused logs -o in.yaml <in.yaml
}
refused run quickstart --trace shipped/quickstart.yaml
refused playground -o shipped/quickstart.yaml

printf '1ms\n2ms\n' >folder/times
works probe --duration 1ms -o folder/stalls.csv
echo '{duration: 2s, algorithm: raft, cluster: {nodes: 3}, network: {latency: "empirical(times)"}}' >folder/e.yaml
echo '{duration: 2s, algorithm: raft, cluster: {nodes: 3}, hiccups: [{recorded: stalls.csv, of: all}]}' >folder/h.yaml
echo '{duration: 2s, algorithm: raft, cluster: {nodes: 3}, variants: [{name: a},
    {name: b, set: {network.latency: "empirical(times)"}}]}' >folder/v.yaml
refused run folder/e.yaml --db folder/times
# These are no outputs of that kind, which shows before the scenario is read.
message='would replace' refused run folder/e.yaml --trace folder/times
message='would replace' refused sweep folder/h.yaml --junit folder/stalls.csv
if "$conclave" playground s.yaml >../out 2>../err; then # not every build has the page
    message='would replace' refused playground folder/v.yaml --variant a -o folder/times
fi

cp s.yaml x.db-journal
refused run x.db-journal --db x.db

# ---- Outputs that the command line does not name ------------------------------------------------
cp s.yaml t.part
works run t.part --trace t
cmp s.yaml t.part
works run s.yaml --trace u --junit u.part
grep -q '<testsuite' u.part || fail "the temporary file of one output is another output"

works logs p.log -o night.yaml
works logs p.log -o night.yaml # its own recording is no input
recording=$(echo night-*-stalls.csv)
cp p.log "$recording"
refused logs "$recording" -o night.yaml

works import etcd.yaml --nodes 3 --stalls "$PWD/folder/stalls.csv" -o shipped/mine.yaml
works import etcd.yaml --nodes 3 --stalls "$PWD/folder/stalls.csv" -o shipped/mine.yaml
cp etcd.yaml shipped/mine-stalls.csv
refused import shipped/mine-stalls.csv --nodes 3 --stalls folder/stalls.csv -o shipped/mine.yaml

# ---- Two outputs --------------------------------------------------------------------------------
refused run s.yaml --trace new --junit folder/../new
refused run s.yaml --db r.db --junit r.db
refused run s.yaml --trace - --json
refused sweep s.yaml --junit s.db # the default of --db
refused plot r.db --kind downtime -o new.svg --csv new.svg
works run s.yaml --trace /dev/null --junit /dev/null
works run s.yaml --seed 2 --db r.db # adding runs replaces nothing
