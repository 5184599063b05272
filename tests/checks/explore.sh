#!/usr/bin/env bash
# explore [MINUTES] [KIND…]: run the randomised checks with fresh seeds, by default for 30 minutes
# All gates have fixed seeds; this command looks for new cases. It prints each failure as a command, and ends with status 0.
# The kinds take turns. The last turn can end after the time. The output of a failure stays in build-explore.
source tests/checks/library

# kind, the seeds of one turn, and the command, in which SEEDS stands for FIRST..LAST, and FIRST for the first seed
kinds=(
    'swarm      1000  build/conclave run swarm --seeds SEEDS --quiet'
    'systems    200   build/conclave run swarm-systems --seeds SEEDS --quiet'
    'members    200   build/conclave run swarm-members --seeds SEEDS --quiet'
    'outages    20    python3 -B tests/witnesses/outages.py build/conclave SEEDS'
    'rows       3     python3 -B tests/witnesses/rows.py build/conclave SEEDS'
    'agreement  10    ./bootstrap agreement SEEDS'
    'planted    2     ./bootstrap planted SEEDS'
    'changes    100   ./bootstrap changes SEEDS'
    'etcd       2     ./bootstrap incidents etcd SEEDS'
    'sentinel   2     ./bootstrap incidents sentinel SEEDS'
    'zookeeper  1     ./bootstrap incidents zookeeper SEEDS'
    'parsers    1     ./bootstrap fuzz --seed FIRST'
)

minutes=30
if [[ ${1:-} =~ ^[0-9]+$ ]]; then minutes=$((10#$1)) && shift; fi
chosen=()
for name; do
    row=$(printf '%s\n' "${kinds[@]}" | awk -v name="$name" '$1 == name')
    [ -n "$row" ] || { say "unknown kind \`$name'; the kinds are: ${kinds[*]%% *}"; exit 2; }
    chosen+=("$row")
done
[ $# -gt 0 ] || chosen=("${kinds[@]}")

need_program
mkdir -p build-explore
trap 'exit 130' INT # else a turn that handles Ctrl-C would count as a failure
end=$((SECONDS + minutes * 60)) turns=0 failures=()
while [ $turns -eq 0 ] || [ $SECONDS -lt $end ]; do
    read -r name count command <<<"${chosen[turns++ % ${#chosen[@]}]}"
    first=$((1000000 + (RANDOM << 15 | RANDOM))) # beyond the seeds of the gates
    command=${command/SEEDS/$first..$((first + count - 1))} log=build-explore/$name-$first.log
    command=${command/FIRST/$first}
    if bash -c "$command" >"$log" 2>&1 </dev/null; then
        say "passed: $command"
        rm "$log"
    else
        say "FAILED: $command"
        failures+=("$command  # $log")
    fi
done
echo "${#failures[@]} of $turns turns failed.${failures[*]:+ Fix each failure, and add its seed or input to a test:}"
[ ${#failures[@]} -eq 0 ] || printf '%s\n' "${failures[@]}"
