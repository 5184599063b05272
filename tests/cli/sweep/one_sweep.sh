#!/usr/bin/env bash
# one_sweep.sh CONCLAVE: different runs are never pooled, and no command takes an incomplete sweep for a complete one.
source "$(dirname "$0")/../../library"
cd "$work"
stores() { [ "$(sqlite3 "$1" "$2" | xargs)" = "$3" ] || fail "$2 gives $(sqlite3 "$1" "$2"), not $3"; }
printf '%s\n' 'scenario: Crash' 'duration: 6s' 'algorithm: raft' 'cluster: {nodes: 3}' \
    'faults: [{at: 1s, for: 1s, crash: leader}, {at: 3s, for: 1s, pause: leader}]' >crash.yaml
{ cat crash.yaml; echo 'draw: {cluster.nodes: [3, 5]}'; } >draw.yaml
{ cat crash.yaml; echo 'variants: [{name: a}, {name: "a, b", set: {raft.pre_vote: true}}]'; } >two.yaml

# ---- With `draw`, --set still tells runs apart, also if it fixes a drawn key ----
for setting in algorithm=bully cluster.nodes=3 network.loss=1%; do
    rm -f ./*.db
    ends_with 0 sweep draw.yaml --runs 4
    refuses "$setting" sweep draw.yaml --runs 8 --set $setting --resume
    ends_with 0 sweep draw.yaml --runs 4 --set $setting --replace --resume --json && is replaced_runs 4
    ends_with 0 run draw.yaml --runs 6 --db draw.db
    ends_with 0 compare draw.db --json && is '[0].variants[0].runs' 4 && is '[0].variants[1].runs' 6
done
# Runs of earlier releases do not record their drawn keys.
sqlite3 draw.db 'UPDATE run SET drawn = NULL'
ends_with 0 compare draw.db --json && is '[0].variants[0].runs' 4 && is '[0].variants[1].runs' 6

# ---- --replace finds the runs of --each-fault, and spares a variant with a similar name ----
ends_with 0 sweep two.yaml --each-fault --runs 2
ends_with 0 sweep two.yaml --each-fault --runs 3 --variant a --replace --json && is replaced_runs 4
ends_with 0 sweep two.yaml --runs 1 --variant a --replace --json && is replaced_runs 6
stores two.db 'SELECT count(*) FROM run' 5

# It also finds the runs of --vary with a section, and spares a variant that is named like a --vary.
{ cat crash.yaml; echo 'variants: [{name: a}, {name: "a, settle=1s", set: {settle: 1s}}]'; } >like.yaml
ends_with 0 sweep like.yaml --runs 1
for _ in 1 2; do
    ends_with 0 sweep like.yaml --runs 1 --variant a --vary 'raft={pre_vote: true}' --replace --json && is replaced_runs 1
done
# --resume does not spare the runs that an earlier replacement has kept.
ends_with 0 sweep like.yaml --runs 1 --variant a --variant 'a, settle=1s' --vary 'raft={pre_vote: true}' --replace --resume
stores like.db 'SELECT count(*) FROM run' 2

# ---- merge takes only shards of one sweep ----
merges() { # STATUS SCENARIO RUNS OPTIONS-OF-SHARD-0 OPTIONS-OF-SHARD-1
    local i options all=("${@:4}")
    rm -f 0.db 1.db all.db
    for i in 0 1; do
        read -ra options <<<"${all[i]}"
        ends_with 0 sweep "$2" --runs "$3" "${options[@]}" --shard $i/2 --db $i.db
    done
    ends_with "$1" merge all.db 0.db 1.db
}
for runs in 1 3; do merges 2 crash.yaml $runs '--vary cluster.nodes=3,5' '--vary cluster.nodes=5,3'; done
merges 2 two.yaml 1 '' '--set network.loss=1%'
merges 2 crash.yaml 1 '--vary cluster.nodes=3,5' '--vary cluster.nodes=3,7'
ends_with 1 merge first.db 0.db && omits conclave_
ends_with 2 merge second.db first.db 1.db
ends_with 0 run crash.yaml --set cluster.nodes=5 --db unplanned.db
ends_with 2 merge second.db unplanned.db 1.db
merges 0 crash.yaml 1 '' '' # the second shard has no run
merges 2 draw.yaml 4 '' '--set cluster.nodes=3'
merges 0 draw.yaml 4 '--set settle=1s --set network.loss=1%' '--set network.loss=1% --set settle=1s'
sed 's/6s/7s/' crash.yaml >longer.yaml
printf '%s\n' 'scenario: Bases' 'extends: crash.yaml' >bases.yaml
merges 0 bases.yaml 3 '--vary extends=crash.yaml,longer.yaml' '--vary extends=crash.yaml,longer.yaml'

# A single database is copied, whatever runs it holds.
for file in crash.yaml longer.yaml; do ends_with 0 run $file --db mixed.db; done
ends_with 0 merge copy.db mixed.db
cmp <(sqlite3 mixed.db .dump) <(sqlite3 copy.db .dump) || fail "the copy differs"

# ---- An incomplete sweep stays incomplete ----
ends_with 0 run crash.yaml --db planless.db
ends_with 0 sweep crash.yaml --runs 4 --shard 1/2 --db odd.db
ends_with 1 merge before.db planless.db odd.db
ends_with 1 merge after.db odd.db planless.db
ends_with 1 compare after.db
ends_with 0 sweep two.yaml --runs 4 --db whole.db
ends_with 0 sweep two.yaml --runs 4 --shard 0/2 --db half.db
for pair in half:whole whole:half; do
    ends_with 1 compare ${pair%:*}.db --against ${pair#*:}.db --json
    holds "j ->> 'verdict' LIKE 'The sweep is incomplete%'"
done
ends_with 0 plot half.db -o half.gp && says 'lacks 4 of 8' && inside half.gp says 'The sweep is incomplete'
for stored in 2 4 7; do
    cp whole.db part.db && sqlite3 part.db "DELETE FROM run WHERE id > $stored"
    for how in --replace --resume; do ends_with 2 sweep two.yaml --runs 4 --variant a --db part.db $how; done
done
cp part.db filled.db
for seed in 4 99; do
    ends_with 0 run two.yaml --variant a --seed $seed --db filled.db
    ends_with 1 compare filled.db
done
# --replace must not hide that a shard is missing, or that it has not stored a run yet.
ends_with 2 sweep two.yaml --runs 1 --variant a --shard 0/2 --db half.db --replace
sqlite3 half.db 'DELETE FROM run'
ends_with 2 sweep two.yaml --runs 4 --variant a --shard 0/2 --db half.db --replace
ends_with 0 sweep two.yaml --runs 4 --variant a --variant 'a, b' --shard 0/2 --db half.db --replace
ends_with 0 sweep two.yaml --runs 4 --variant 'a, b' --db part.db --replace
ends_with 0 compare part.db

# So does one with --until, up to its end.
"$conclave" sweep crash.yaml --runs 1000000 --until 'failover_time.p99 ± 0.001%' --jobs 1 --db until.db >out 2>err &
while kill -0 $! && [ "$(sqlite3 -readonly until.db 'SELECT 1 FROM run LIMIT 1' 2>/dev/null)" != 1 ]; do sleep 0.05; done
kill -TERM $!
wait $! && fail "the sweep was not interrupted"
says --replace && omits --resume
ends_with 1 compare until.db && says 'the sweep is incomplete'
ends_with 0 sweep crash.yaml --runs 1000 --until 'failover_time.p50 ± 50%' --db until.db --replace
ends_with 0 compare until.db

# ---- --causes --resume stores the causes of the earlier runs, too ----
sed 's/pause: leader/loss: 90%/' crash.yaml >loss.yaml
ends_with 0 sweep loss.yaml --runs 2
ends_with 0 sweep loss.yaml --runs 4 --causes --resume
ends_with 0 sweep loss.yaml --runs 4 --causes --db causes.db
cmp <(sqlite3 loss.db .dump) <(sqlite3 causes.db .dump) || fail "--resume gives other causes"

refuses 'conclave compare longer.yaml --against crash.yaml' compare crash.yaml longer.yaml

# ---- --resume keeps the failures of drawn steps ----
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'steps: [wait: leaders == 1, check: leaders == 1]' \
    'draw: {steps.1.check: [leaders == 7, leaders == 1]}' >steps.yaml
for first in 1 2 3 4; do
    ends_with 1 sweep steps.yaml --seeds "$first..12" --db "steps$first.db"
    ends_with 1 sweep steps.yaml --seeds "$first..12" --db "steps$first.db" --resume
done
