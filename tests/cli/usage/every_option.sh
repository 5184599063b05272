#!/usr/bin/env bash
# every_option.sh CONCLAVE: each command runs with each option that its help lists, and ends with the right status.
# Other tests check the answers.
source "$(dirname "$0")/../../library"
needs gnuplot python3 "${CC:-cc}"
cd "$work"
export PYTHONDONTWRITEBYTECODE=1

# uses STATUS COMMAND ARGUMENT…: like ends_with. It also notes the command, and each argument behind it, in the file `used`.
uses() {
    local argument
    ends_with "$@"
    echo "$2" >>used
    for argument in "${@:3}"; do echo "$2 $argument"; done >>used
}

# with_own_code STATUS COMMAND ARGUMENT…: the same, with the algorithm `lowest` of a plug-in, and `my_raft` of a program.
with_own_code() { uses "$@" --plugin ./lowest.so --program 'python3 my_raft.py' --program-timeout 1m; }

cp "$root"/analysis/program/examples/{my,plain}_raft.py .
# shellcheck disable=SC2086
${CC:-cc} ${CONSUMER_FLAGS:-} -std=c17 -shared -fPIC -I"$root" -I"$(dirname "$conclave")/generated/headers" \
    "$root/tests/compatibility/plugin/lowest.c" -o lowest.so

cat >small.yaml <<'END'
algorithm: raft
cluster: {nodes: 3}
duration: 6s
faults: [{at: 2s, for: 2s, crash: leader}]
expect: [leader_changes < 9, spurious_elections < 9, leader_overlaps < 9, leader_overlap_time < 5s]
variants: [{name: plain}, {name: lossy, set: {network.loss: 1%}}]
END
small=(small.yaml --variant plain --set network.latency=2ms)
lowest=(small.yaml --variant plain --set algorithm=lowest)
limits=(--max-events 1000000 --max-memory 100M)
# The playground is optional: `./bootstrap playground` builds it.
playground_status=3
[ ! -f "$(dirname "$conclave")/../build-playground/playground.html" ] || playground_status=0

# ---- One run ----
uses 0 init new.yaml
with_own_code 0 check small.yaml --set algorithm=my_raft --strict --junit check.xml --json
uses 0 check new.yaml --quiet
with_own_code 0 run small.yaml --set algorithm=lowest --seed 7 --db own.db --trace run.trace --json
uses 0 run "${small[@]}" --seeds 1..2 --jobs 2 "${limits[@]}" --strict --junit run.xml --quiet
uses 0 run small.yaml --runs 2 --metric leader_changes --all
with_own_code 0 replay own.db --run 1 --trace replay.trace --quiet
with_own_code 0 why own.db --run 1 --outage 1 --no-advice --all
uses 0 why "${small[@]}" --seed 7 --election 2 --twin raft.pre_vote=true --json --jobs 1
uses 0 why small.yaml --for 'downtime.max > 1ms' --no-advice
uses 0 why quorum-count --variant 'count 2' --violation 1 --no-advice
with_own_code 0 timeline own.db --run 1 --from 2s --to 3s --format text
uses 0 timeline "${small[@]}" --seed 7 --election 2 -o election.svg
uses 0 timeline quorum-count --variant 'count 2' --violation 1 -o violation.svg
uses $playground_status playground "${small[@]}" --seed 2 -o playground.html

# ---- Many runs ----
grid=(small.yaml --variant plain --vary 'cluster.nodes=3,5' --vary 'network.loss=0%,5%' --db grid.db)
uses 0 sweep "${grid[@]}" --runs 2 --series cluster.nodes --x network.loss --metric leader_changes --jobs 2 --causes
uses 0 sweep "${grid[@]}" --seeds 1..3 --resume --strict --junit sweep.xml --quiet
with_own_code 0 sweep small.yaml --set algorithm=lowest --seed 3 --fail-fast "${limits[@]}" --db replaced.db --replace --json
uses 0 sweep "${small[@]}" --until 'downtime.p50 ± 20%' --db until.db
uses 0 sweep "${small[@]}" --each-fault --runs 2 --db faults.db
for shard in 0 1; do uses 0 sweep small.yaml --runs 4 --shard $shard/2 --db $shard.db; done
uses 0 merge merged.db 0.db 1.db --quiet

uses 0 compare merged.db --baseline plain --prefer availability --metric spurious_elections --strict --all --format markdown
uses 0 compare grid.db --series cluster.nodes --x network.loss --interval standard
uses 0 compare merged.db --against merged.db --variant plain --tolerance 5% --junit compare.xml --json
uses 0 compare small.yaml --against small.yaml --runs 2 --jobs 1 "${limits[@]}"
with_own_code 1 compare small.yaml --against small.yaml --seeds 1..2 --set algorithm=lowest # two runs cannot tell

printf 'x,y,label\n4,2,a paper\n' >paper.csv
uses 0 plot grid.db --kind sensitivity --metric elections --x cluster.nodes --series network.loss --interval conservative \
    --title T --x-label X --y-label Y --x-range 2..6 --y-range 0..9 --log none --size 12cmx8cm --no-notes --overlay paper.csv \
    -o sensitivity.svg --csv sensitivity.csv
uses 0 plot grid.db --kind heatmap --metric elections --x cluster.nodes --y network.loss --format svg -o heatmap
uses 0 plot merged.db --kind distribution --metric failover_time --style box --label plain=Plain -o box.svg
uses 0 plot "${small[@]}" --seed 2 --kind terms --terminal
with_own_code 0 plot own.db --kind leadership --run 1 -o leadership.svg
with_own_code 0 report grid.db --series cluster.nodes --x network.loss --interval standard --strict -o report.html
uses $playground_status report merged.db --playground -o playground-report.html

# ---- Searches ----
uses 0 hunt "${small[@]}" --vary network.loss=0%,5% --seeds 1..4 --for 'elections > 0' --limit 2 --jobs 2 "${limits[@]}" --json
with_own_code 0 hunt "${lowest[@]}" --runs 4 --shard 0/2 --for 'elections > 0' --strongest --strict --quiet
slow=(--for 'downtime.max > 600ms')
uses 0 threshold "${small[@]}" --vary raft.election_timeout=150ms..900ms "${slow[@]}" --seeds 1..4 --level any --jobs 2 \
    --max-events 1000000 --json
with_own_code 0 threshold "${lowest[@]}" --vary lowest.timeout=450ms..1s "${slow[@]}" --runs 4 --strict --quiet
uses 0 shrink "${small[@]}" --seed 3 --for 'elections > 0' --twin 'faults=[]' --steps -o shrunk.yaml --jobs 1
with_own_code 0 shrink "${lowest[@]}" --for 'elections > 0' --as-test --extend -o test.yaml --quiet
uses 0 fuzz "${small[@]}" --runs 4 --seed 2 --jobs 1 -o bug.yaml --strict --junit fuzz.xml --json
# Shard 1 of 2 does not have the one random run, which takes seconds with real processes.
with_own_code 0 fuzz small.yaml --set algorithm=my_raft --runs 1 --shard 1/2 --quiet
uses 0 fuzz --node 'python3 plain_raft.py {1..3}' --leads 'became leader' --steps-down 'became follower' \
    --server-file plain.yaml --runs 1 --shard 1/2

# ---- A real cluster ----
printf 'name: a\nelection-timeout: 2000\n' >etcd.yml
printf 'vrrp_instance %s {\n virtual_router_id %s\n priority 100\n}\n' one 1 two 2 >keepalived.conf
printf '64 bytes from 10.0.0.2: icmp_seq=1 ttl=64 time=0.8 ms\n' >ping.txt
printf 'etcd_disk_wal_fsync_duration_seconds_bucket{le="%s"} %s\n' 0.001 500 0.002 900 0.004 1000 +Inf 1000 >a.metrics
echo 'I0101 10:00:00.0 successfully acquired lease a/b' >lease.log
echo '2026-01-01 10:00:00 a1 became leader at term 2' >etcd.log
uses 0 probe --duration 100ms --dir . -o stalls.csv --quiet
measured=(etcd.yml --system etcd --nodes 3 --set heartbeat-interval=200 --ping ping.txt --metrics a.metrics --stalls n1=stalls.csv)
uses 0 import "${measured[@]}" -o imported.yaml --quiet
uses 0 import keepalived.conf --name two --nodes 2
uses 0 logs lease.log --name a/b --year 2026 --time-zone +02:00 --db logs.db --all --json
uses 0 logs etcd.log --system etcd --config etcd.yml --nodes 3 -o incident.yaml --quiet

safe=(--require 'safety_violations == 0' --budget 1h --jobs 2)
with_own_code 1 survive "${lowest[@]}" --vary cluster.nodes=1,2 "${safe[@]}" --json
uses 0 survive "${small[@]}" --set cluster.nodes=1 --budget 1h --strict --all --format markdown -o survive.svg --quiet
with_own_code 0 tune "${small[@]}" --set algorithm=raft --vary raft.election_timeout=500ms..2s "${safe[@]}" \
    --failures 12/year --db tune.db --json
uses 0 tune "${small[@]}" --for 'downtime.max > 1m' --budget 1h --strict
uses 0 tune "${small[@]}" --vary raft.election_timeout=500ms..2s --ride-out 300ms --prefer availability --budget 1h -o tuned.yaml --quiet
uses 0 review "${measured[@]}" --budget 1h --strict --alerts alerts.yml -o review.md --quiet
uses 0 review keepalived.conf --name two --nodes 2 --ride-out 1s --budget 1h
with_own_code 1 review "${lowest[@]}" --vary cluster.nodes=1,2 "${safe[@]}" --json

# ---- Reference ----
with_own_code 0 list algorithms --all --json
with_own_code 0 describe my_raft --all --json
uses 0 completion bash
uses 0 version
uses 0 help --format man
uses 0 help --all
mapfile -t commands < <(sed -n 's/^  conclave \([a-z]*\) .*/\1/p' out)
[[ " ${commands[*]} " == *' run '* ]] || fail "cannot read the commands from the help"

# ---- Nothing is left out ----
for command in "${commands[@]}"; do
    grep -qx "$command" used || fail "no line of this test runs \`$command\`"
    uses 0 "$command" --help
    grep -oP '^  \K--?[a-z-]+' out | sed "s/^/$command /" >>listed
done
! grep -vxFf used listed >unused || fail "no line of this test uses these options" unused
