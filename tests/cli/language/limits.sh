#!/usr/bin/env bash
# limits.sh CONCLAVE: exceeds each limit of `describe limits`. The command must end with status 2 and
# the sentence of that list.
source "$(dirname "$0")/../../library"
cd "$work"
"$conclave" describe limits | sed -n '/^  /p' >limits
base=$'duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\n'
: >tried

# beyond NAME COMMAND…: checks that the command reports this limit.
beyond() {
    local name=$1 status=0 sentence
    shift
    sentence=$(sed -n "s/^  $name   *//p" limits)
    [ -n "$sentence" ] || fail "no limit has the name '$name'"
    # The limit only ends a command that does the refused work. Sanitizers on a slow machine need some seconds.
    (ulimit -t 30; exec "$conclave" "$@") >out 2>err || status=$?
    if [ $status != 2 ] || ! grep -qF -- "$sentence" err; then
        printf "status %s, wanted 2 and '%s':\n" $status "$sentence"; head -c 500 err; exit 1
    fi
    echo "$name" >>tried
}
many() { head -n "$1" < <(yes "$2") | tr -d '\n'; }   # COUNT TEXT
numbered() { for ((i = 1; i <= $1; i++)); do printf "$2" $i; done; } # COUNT FORMAT

{ printf '%s# ' "$base"; many 200000 'comment '; } | beyond 'file size' check -
{ printf 'a: &a '; many 2000 x; printf '\nb: ['; many 600 '*a, '; echo ']'; } | beyond aliases check -
truncate -s 17M samples
printf '%snetwork: {latency: empirical(samples)}' "$base" >sampled.yaml
beyond samples check sampled.yaml
many 65 '[' | beyond nesting check -
printf '%s' "$base" >base.yaml
beyond nodes check base.yaml --set cluster.nodes=100001
beyond 'fifo links' check base.yaml --set cluster.nodes=8193 --set network.order=fifo
beyond 'burst links' check base.yaml --set cluster.nodes=8193 --set 'network.loss=burst(1%, 30%, 80%, 0%)'
beyond 'topology nodes' check base.yaml --set algorithm=echo --set cluster.nodes=4097 --set network.topology=grid
beyond 'topology edges' check base.yaml --set algorithm=echo --set cluster.nodes=2000 --set 'network.topology=random(1001)'
beyond regions check base.yaml --set "cluster.regions={$(numbered 1001 'r%d: [], ')}"
beyond machines check base.yaml --set "cluster.machines={$(numbered 1001 'm%d: [], ')}"
beyond processes check base.yaml --set "cluster.machines={a: [$(many 17 'n1, ')]}"
beyond hiccups check base.yaml --set cluster.nodes=1000 --set "hiccups=[$(many 301 '{}, ')]"
beyond 'hiccups in a run' check base.yaml --set cluster.nodes=2000 --set 'hiccups=[{pause: all, every: 1us, for: 1ns}]'
beyond clients check base.yaml --set 'workload={kind: lock, interval: 1s, clients: 10001}'
beyond 'changing members' check base.yaml --set cluster.spares=33
beyond 'random faults' check base.yaml --set chaos.faults=1000001
beyond repetitions check base.yaml --set 'faults=[{every: 1ns, crash: n1}]'
{ printf '%sdraw:\n' "$base"; numbered 1001 '  raft.k%d: [1]\n'; } | beyond draws check -
printf '%sdraw: {cluster.nodes: {3: 1001, 5: 1}}' "$base" | beyond weight check -
{ printf '%svariants:\n' "$base"; numbered 1001 '  - {name: v%d}\n'; } | beyond variants check -
{ printf '%sexpect:\n' "$base"; numbered 1001 '  - elections > %d\n'; } | beyond expectations check -
beyond 'initial states' check base.yaml --set "cluster.initial={$(numbered 101 'n%d: {}, ')}"
beyond 'initial log' check base.yaml --set "cluster.initial={n1: {log: [$(many 21 '1, ')]}}"
beyond steps check base.yaml --set "steps=[$(many 1001 'wait: 1s, ')]"
beyond 'names of steps' check base.yaml --set "steps=[$(numbered 65 '{pick: n1, as: a%d}, ')]"
beyond 'nodes with steps' check base.yaml --set cluster.nodes=1001 --set 'steps=[wait: 1s]'
beyond expression hunt base.yaml --for "elections > $(many 1000 '1 + ')1"
beyond parentheses hunt base.yaml --for "$(many 65 '(')elections > 1$(many 65 ')')"
values=$(seq -s , 400)
beyond --vary sweep base.yaml --vary "raft.k=$values" --vary "raft.l=$values" --db runs.db
grep -q '100000 variants, not 160000$' err
{ printf '%s# ' "$base"; many 90000 'comment '; } >long.yaml
beyond '--vary and file size' sweep long.yaml --vary "raft.k=$values" --db runs.db
beyond runs sweep base.yaml --seeds 1..2000000000000 --db runs.db
beyond --jobs sweep base.yaml --jobs 1025 --db runs.db
beyond --jobs threshold base.yaml --jobs 4294967297 --vary network.loss=1%..9% --for 'elections > 3'
beyond 'fault name' check base.yaml --set "faults=[{at: 1ms, crash: n1, name: $(many 61 x)}]"
beyond --each-fault sweep base.yaml --each-fault --set "faults=[$(many 201 '{at: 1ms, crash: n1}, ')]" --db runs.db
[ ! -e runs.db ] || fail "a refused sweep left a database"
seq -f '2026-01-01 10:00:00 a%g became leader at term 1' 30001 | beyond 'log names' logs
# Three of four lines jump back. More would look like a log with its newest line first.
seq 0 40010 | awk '{ print 1700000000 + (4 - $1 % 4) % 4 * 10, "a became leader at term 1" }' | beyond 'log jumps' logs
seq -f '%.0f successfully acquired lease a' 1700000000 1700001002 | beyond 'log scenario' logs -o many.yaml
# A long line is no mistake, and a million events take more than a second.
printf 'log %s\n' line events >>tried

# These limits are not tried here: millions of messages take more than a second, and the test
# `plugin` builds plug-ins.
printf '%s\n' messages plug-ins 'message size' >>tried
# The test `program_mistakes` tries the limits of programs, except for the gigabyte of data.
printf 'program %s\n' names line data instant processes >>tried
# A server needs several seconds to send a quarter of a gigabyte.
echo 'server packets' >>tried
sed 's/^  \(.*[^ ]\)   *.*/\1/; s/   *.*//' limits | sort -u >names
sort -u tried | comm -3 names - >untried
[ ! -s untried ] || fail "limits that nothing tries:" untried
echo "each limit is named"
