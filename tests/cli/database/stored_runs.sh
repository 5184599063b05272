#!/usr/bin/env bash
# stored_runs.sh CONCLAVE: every command that repeats a stored run stops if it gets another run, and says why.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cd "$work"
cat >s.yaml <<'YAML'
duration: 3s
cluster: {nodes: 3}
algorithm: raft
faults: [{at: 1s, crash: leader}]
variants: [{name: lossy, set: {network.loss: 2%}}]
YAML
first_line() { head -1 "$1" >first && inside first says "${@:2}"; }
hash_of() { ends_with 0 run "$@" --json && json trace_hash; }

# ---- `run DB N` is the stored run; with changes, it is a new run of its scenario and settings ----

ends_with 0 run s.yaml --variant lossy --seed 7 --db r.db --quiet
ends_with 0 run r.db 1 --json
is trace_hash "$(sqlite3 r.db 'SELECT trace_hash FROM run')"
is scenario s.yaml
is variant lossy
is stored_run.id 1
for change in '--seed 8' '--seed 7 --set network.loss=30%'; do
    read -ra words <<<"$change"
    expected=$(hash_of s.yaml --variant lossy "${words[@]}")
    ends_with 0 run r.db 1 "${words[@]}" --json
    is trace_hash "$expected"
    is stored_run ''
done
ends_with 0 run s.yaml --variant lossy --runs 3 --set raft.pre_vote=true --db file.db
ends_with 0 run r.db 1 --runs 3 --set raft.pre_vote=true --db stored.db
rows='SELECT scenario, variant, seed, parameters, trace_hash FROM run'
[ "$(sqlite3 stored.db "$rows")" = "$(sqlite3 file.db "$rows")" ] || fail "other runs than those of the file"

# A run that ended at its limit ends there again.
ends_with 0,1 run s.yaml --max-events 50 --db limited.db
ends_with 0,1 run limited.db 1 --json
is events 50
is stored_run.id 1

refuses 'has no run 9' run r.db 9
refuses 'has no run 9' run r.db 9 --runs 2
refuses 'conclave run DB N' run r.db
refuses 'remove --variant' run r.db 1 --variant lossy
refuses 'use --seed' run r.db 1 --set seed=3
refuses 'pre_vote' run r.db 1 --set raft.pre_vot=true
cp s.yaml 1
ends_with 0 run s.yaml 1
says '2 files'
rm 1

# ---- The same run gets no warning, also from another version ----

cat "$root/tests/data/databases/0.7.0/runs.db" >released.db
for command in 'run r.db 1' 'why r.db 1 --election 1' 'timeline r.db 1 -o t.svg' 'report r.db -o r.html' \
    'plot r.db 1 --kind terms --csv t.csv' 'timeline released.db 3 -o t.svg'; do
    read -ra words <<<"$command"
    ends_with 0 "${words[@]}"
    omits 'differs'
done

# ---- A run that an earlier version simulated by other rules ----

ends_with 1 why released.db 6 --election 1
first_line err 'run 6 differs from the stored run: version 0.7.0 stored it'
says 'use Conclave 0.7.0'
ends_with 1 replay released.db 6
says 'use Conclave 0.7.0'

cp r.db old.db
sqlite3 old.db "UPDATE run SET version = '0.7.0'; UPDATE leadership SET term = term + 1"
reason='version 0.7.0 stored it'
warning="run 1 differs from the stored run: $reason"
ends_with 1 replay old.db 1
first_line out "run 1 differs: $reason"
for command in run 'run --json' 'run --db new.db --junit new.xml --trace new.txt' why 'why --json' 'why --outage 1' timeline \
    'plot --kind terms --csv new.csv' 'run --seed 8' 'run --runs 2' 'run --max-events 9' 'why --seed 8' 'why --set network.loss=30%'; do
    read -ra words <<<"$command"
    ends_with 1 "${words[0]}" old.db 1 "${words[@]:1}"
    first_line err "$warning"
    [ ! -s out ] || fail "$command shows another run"
done
[ -z "$(compgen -G 'new.*')" ] || fail 'a refused command has left a file'
ends_with 0 report old.db -o r.html
inside r.html says "$warning" 'Its messages cannot be shown'

# ---- A default has changed: the message names it, and --set brings the run back ----

echo '{algorithm: bully, cluster: {nodes: 5}, network: {latency: 20ms..40ms}, duration: 5s}' >bully.yaml
ends_with 0 run bully.yaml --set bully.message_delay=1ms --db default.db
sqlite3 default.db "UPDATE run SET version = '0.14.0', parameters = '{}'"
ends_with 1 why default.db 1
says 'bully.message_delay was 1ms and is now' 'version 0.14.0 stored it' '--set with the old value' changes.md
ends_with 1 run default.db 1 --set bully.message_delay=2ms
says 'bully.message_delay was 1ms and is now 2ms'
cp default.db rule.db
sqlite3 rule.db 'UPDATE leadership SET term = term + 1'
ends_with 1 why rule.db 1 --set bully.message_delay=1ms
first_line err 'differs from the stored run: version 0.14.0 stored it'
ends_with 0 run default.db 1 --set bully.message_delay=1ms --json
is trace_hash "$(sqlite3 default.db 'SELECT trace_hash FROM run')"
ends_with 0 run default.db 1 --set bully.message_delay=1ms --seeds 8..9

# ---- Other reasons ----

printf '1ms\n2ms\n' >latencies
ends_with 0 run s.yaml --set 'network.latency=empirical(latencies)' --db samples.db
printf '20ms\n40ms\n' >latencies
sqlite3 samples.db 'DROP TABLE recording_text' # as before schema 10
ends_with 1 why samples.db 1 --election 1
first_line err 'a file that the scenario uses has changed'

sqlite3 r.db "UPDATE run SET trace_hash = '0000000000000000'"
ends_with 1 run r.db 1 --trace new.txt
first_line err 'cannot tell why'
[ ! -e new.txt ] || fail 'the trace of another run was kept'
