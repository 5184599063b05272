#!/usr/bin/env bash
# printed_commands.sh CONCLAVE: a shell can run each command that Conclave prints, also with awkward names of files.
source "$(dirname "$0")/../../library"
needs sqlite3 gnuplot
cd "$work"
mkdir bin
ln -s "$conclave" bin/conclave
export PATH=$work/bin:$PATH CONCLAVE_SCENARIOS=$root/scenarios
unset COLUMNS

cat >"./-a b's.yaml" <<'YAML'
scenario: ours
duration: 10s
cluster: {nodes: 3}
algorithm: raft
raft: {election_timeout: 150ms..300ms}
network: {latency: 1ms..5ms, loss: 40%}
faults: [{at: 3s, for: 1s, crash: leader}]
expect: [downtime.max < 1ms]
variants: [{name: -x y, set: {network.loss: 45%}}]
YAML
file="-a b's.yaml" db="-b c's.db"

# A command is the rest of a line, or stands in <code>, in JSON or in JUnit. A name in backticks is a mention.
commands_in() {
    sed -E 's/<code>(conclave [^<]*)<\/code>/\n\1\n/g; s/"(conclave [^"]*)"/\n\1\n/g; s/<\/failure>//; s/\\n/\n/g' "$@" \
        | sed -E "s/&(#39|#x27|apos);/'/g; s/&lt;/</g; s/&gt;/>/g; s/\\\\\\\\/\\\\/g" \
        | sed -nE 's/^(.*: +| *|.*  )(conclave [a-z]+ .*)/\2/p' | grep -vE ' (DB|FILE|NAME|OUT|SCENARIO)\b' || true
}

# prints ARGUMENT…: the command prints at least one other command, to its outputs or into the file `written`.
prints() {
    : >written
    ends_with 0,1 "$@"
    commands_in out err written | tee -a waiting | grep . >/dev/null || fail "it prints no command"
}

prints init -- '-new one.yaml'
prints run -- "$file"
prints run --variant '-x y' --runs 2 --set 'faults.0.at=900 ms' --junit written -- "$file"
prints run --json -- "$file" "$file"
cp "./$file" "./${db%.db}.yaml"
prints sweep --runs 2 "./${db%.db}.yaml"
prints sweep --runs 1 --vary algorithm=raft,bully,lease --vary cluster.nodes=3..7 --vary network.latency=1ms,2ms,3ms,4ms \
    --vary network.loss=0%,1%,2%,3% --set 'expect=[]' --db='-many rows.db' quickstart
prints hunt --runs 2 --for 'elections > 0' -- "$file"
prints shrink --for 'messages > 0' -o '-small one.yaml' -- "$file"
# `why` prints its fix as options, and `run` takes them for the same scenario or stored run.
takes_fix() {
    ends_with 0 why --set 'expect=[]' -- "$@"
    matches '^(Fix|Trade|Option +only helps:) +--set '
    echo "conclave run $(sed -nE 's/^(Fix|Trade|Option +only helps:) +//p' out) -- ${*@Q}" >>waiting
}
takes_fix "$file"
takes_fix "$db" 1
prints run -- "$db" 2
prints run --runs 2 --set network.loss=2% -- "$db" 1
rm written
prints report -o written -- "$db"
ends_with 0,1 sweep --runs 2 --set network.latency=200ms --db=-slow.db -- "$file"
prints compare --against "./$db" --junit written -- -slow.db
sqlite3 ./-slow.db 'UPDATE leadership SET term = 99; UPDATE election SET rounds = 99'
prints timeline -o t.svg -- -slow.db 1

# The commands that these print in turn are run, too. Status 1 is a verdict on the scenario.
declare -A has_run=()
while IFS= read -r command; do
    [ -z "${has_run[$command]:-}" ] || continue
    has_run[$command]=1
    status=0
    bash -c "$command" >out 2>err </dev/null || status=$?
    [ $status -le 1 ] || fail "status $status: $command"
    [ ${#has_run[@]} -ge 40 ] || commands_in out err >>waiting
done <waiting
for verb in run why compare plot replay timeline; do
    grep -q "^conclave $verb " waiting || fail "no command prints \`$verb\`" waiting
done
