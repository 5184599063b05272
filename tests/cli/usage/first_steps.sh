#!/usr/bin/env bash
# first_steps.sh CONCLAVE: `init`, the help, the answers to a newcomer's first guesses, and colour and progress.
# shellcheck disable=SC2016 # the backticks are those of messages
source "$(dirname "$0")/../../library"
cd "$work"

# ---- init writes a scenario that passes without a warning, and replaces nothing ----
ends_with 0 init && says 'conclave run scenario.yaml'
ends_with 0 check scenario.yaml --strict
ends_with 0 run scenario.yaml --runs 100 --strict
ends_with 0 sweep scenario.yaml --vary algorithm=raft,bully,lease --runs 20 --jobs 1 --strict
omits 'note:' 'warning:' 'shorter timeout' 'timeouts'
ends_with 1 sweep scenario.yaml --vary algorithm=raft,lock --set network.latency=2400ms --seed 1 --db notes.db
says '--vary algorithm: warning:' && omits --set:
ends_with 0 run scenario.yaml --set 'expect=[]' && says failover_time.max
ends_with 0 init - && cmp out scenario.yaml
ends_with 0 init 'my own.yaml' && says "conclave run 'my own.yaml'"
echo mine >kept.yaml
refuses 'kept.yaml exists already' init kept.yaml
[ "$(<kept.yaml)" = mine ] || fail "init has replaced a file"
ln -s elsewhere link.yaml
refuses 'exists already' init link.yaml
ends_with 3 init missing/a.yaml && says 'No such file'

# ---- The help ----
ends_with 0 -h && says 'deterministic discrete-event simulator for leader election'
[ "$(wc -l <out)" -lt 24 ] && [ "$(wc -L <out)" -le 80 ] || fail "the help and a prompt do not fit one screen"
first=$(sed -n 's/^  \([a-z]\+\) .*/\1/p' out | xargs)
[ "$first" = 'init run hunt why sweep compare plot check fuzz' ] || fail "the main commands are: $first"
mv out short.txt
ends_with 0 help --all && says 'Exit status'
for command in $("$conclave" completion words -- '' | cut -f1); do
    grep -qw "$command" short.txt || fail "the help does not name $command"
    matches "^  conclave $command "
done
ends_with 0 help run && cp out help.txt
ends_with 0 run -h && cmp out help.txt
refuses 'name a stored run by its id' replay a.db --seed 7
refuses 'no option --jobs; remove it' check scenario.yaml --jobs 2

# ---- A suggestion resembles the word, and ends its sentence ----
ends_with 0 run quickstart --db one.db
for command in 'plot one.db --kind strom' 'compare one.db --metric electons' 'describe rafft' 'describe raft.pre_vot' \
    'list fauls' 'run quickstrat'; do
    read -ra words <<<"$command"
    refuses 'did you mean' "${words[@]}" && omits '\?;'
done
refuses 'conclave list plots' plot one.db --kind histogram && omits storm

# ---- A first guess gets the line to write, and that line works ----
guess() { # WRONG RIGHT HINT
    local base=$'duration: 1m\nalgorithm: raft\ncluster: {nodes: 3}\n'
    echo "$base$1" >guess.yaml && refuses "$3" check guess.yaml
    echo "$base$2" >guess.yaml && ends_with 0 check guess.yaml
}
guess 'name: my test' 'scenario: my test' 'write `scenario: my test`'
guess 'title: "a: b"' 'scenario: "a: b"' 'write `scenario: …`'
guess 'seeds: 1..50' '' '--runs 50 or --seeds 1..50'
guess 'algorithms: [raft, bully]' '' '--vary algorithm=raft,bully'
guess 'network: {packet_loss: 1%}' 'network: {loss: 1%}' 'write `loss: 1%`'
guess 'network: {jitter: 2ms}' 'network: {latency: "normal(5ms, 2ms)"}' '`latency: normal(5ms, 2ms)`'
for key in duration restart_after; do
    guess "faults: [{at: 5s, kill: leader, $key: 15s}]" 'faults: [{at: 5s, kill: leader, for: 15s}]' 'write `for: 15s`'
done
guess 'faults: [{at: 5s, for: 1s, rolling_restart: all, interval: 5s}]' \
    'faults: [{at: 5s, for: 1s, rolling_restart: all, pause_between: 5s}]' 'write `pause_between: 5s`'
guess 'network: {rtt: 2ms..5ms}' 'network: {latency: 1ms..2.5ms}' 'write `latency: 1ms..2.5ms`, which is one way'
refuses 'write `latency: 15ms`, which is one way' check scenario.yaml --set 'network.links=[{between: [n1, n2], rtt: 30ms}]'
omits 'a link needs'
flap='{every: 10s, for: 2s, isolate: n3}'
guess 'faults: [{every: 10s, flap: n3}]' "faults: [$flap]" "$flap"
guess 'expect: [max_downtime < 2s]' 'expect: [downtime.max < 2s]' '`downtime.max`'
guess 'expect: [p99_failover_time < 2s]' 'expect: [failover_time.p99 < 2s]' '`failover_time.p99`'
guess 'expect: [leaders <= 1]' 'expect: [split_brain == 0]' '`split_brain == 0`'

# ---- Colour and progress need a terminal ----
installed script || exit 0
unset NO_COLOR
export TERM=xterm
on_terminal() { script -qc "$(printf '%q ' "$@")" /dev/null </dev/null >out 2>err || true; }
red=$'\033[31m' green=$'\033[32m'
split=(--set algorithm=bully --set bully.require_majority=false --set workload.guard=none)
mkdir suite && cp scenario.yaml suite
for command in 'run scenario.yaml' 'run scenario.yaml --runs 2' 'run suite' 'sweep scenario.yaml --runs 2 --replace'; do
    read -ra words <<<"$command"
    on_terminal "$conclave" "${words[@]}" && says "${green}PASS"
    on_terminal "$conclave" "${words[@]}" "${split[@]}" && says "${red}FAIL"
    says $'\033[33mWARN'
    NO_COLOR=1 on_terminal "$conclave" "${words[@]}" "${split[@]}" && says FAIL && omits $'\033\\[[0-9]*m'
    ends_with 1 "${words[@]}" "${split[@]}" && omits $'\033'
done
for command in survive review; do
    words=("$command" quickstart --set cluster.nodes=1 --set 'faults=[]' --require 'safety_violations > 0')
    on_terminal "$conclave" "${words[@]}" && says "${red}FAIL"
    NO_COLOR=1 on_terminal "$conclave" "${words[@]}" && says FAIL && omits $'\033\\[[0-9]*m'
done
cp scenario.yaml "suite/a${red}b.yaml"
on_terminal "$conclave" run suite "${split[@]}" && says FAIL && omits $'\033\\[[0-9]*m'

script -qfc "echo \$\$ >pid; exec timeout 20 $(printf %q "$conclave") run scenario.yaml --runs 1000000" terminal </dev/null >out &
shows_progress() { grep -sq '/1000000 runs, .* left' terminal; }
for _ in {1..150}; do if shows_progress; then break; fi; sleep 0.1; done
kill "$(<pid)"
wait $!
shows_progress || fail "run --runs shows no progress" terminal
