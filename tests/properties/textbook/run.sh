#!/usr/bin/env bash
# run.sh BUILD [--all] [--only ALGORITHM]: builds the plug-ins of algorithms/textbook, and compares each with its model.
source "$(dirname "$0")/../../library"
needs python3
headers=$(realpath "$1")/generated/headers
cd "$work"

for name in raft bully lease; do
    # shellcheck disable=SC2086 # several flags
    "${CC:-cc}" ${CONSUMER_FLAGS:-} -std=c17 -O2 -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Werror -shared -fPIC \
        -I"$root" -I"$headers" "$root/algorithms/textbook/$name.c" -o $name.so
    ends_with 0 fuzz --plugin ./$name.so --set algorithm=textbook_$name --runs 50
done

# With these periods, simulated time would not advance.
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 1s}' > calm.yaml
for option in raft.election_timeout raft.heartbeat_interval bully.heartbeat_interval lease.retry_period; do
    ends_with 2 check calm.yaml --plugin "./${option%.*}.so" --set "algorithm=textbook_${option%.*}" --set "textbook_$option=0s"
    says "must be positive"
done

# The leader crashes at 20 s. With their default times, Raft and Bully would be faster, and the lease slower.
for name in raft bully lease; do
    ends_with 0 run calm.yaml --plugin ./$name.so --set algorithm=textbook_$name --set failure_timeout=5s --set duration=1m \
        --set 'faults=[{at: 20s, crash: leader}]' --set 'expect=[failover_time.max > 3s, failover_time.max < 11s]'
done

# The scenario chooses who begins. The lowest node needs n² - n - 1 messages, and the highest one that runs n - 1.
manual=(calm.yaml --plugin ./bully.so --set algorithm=textbook_bully --set campaigns=manual --set network.latency=1ms)
for n in 3 8 20; do
    for case in "lowest $((n * n - n - 1))" "highest $((n - 1))"; do
        ends_with 0 run "${manual[@]}" --set cluster.nodes=$n --set "expect=[election_messages == ${case#* }]" \
            --set "faults=[{at: 0s, crash: highest}, {at: 1ms, campaign: ${case% *}}]"
    done
done
# Neither a restart nor a timeout begins an election, and a node without a coordinator follows the next heartbeat.
echo '{algorithm: raft, cluster: {nodes: 3}, steps: [{campaign: n3}, {given: all.leader == n3}, {crash: n1}, {restart: n1},
    {wait: n1.leader == n3}, {crash: n3}, {wait: 1s}, {check: leaders == 0}, {campaign: n1}, {wait: all.leader == n2}]}' > steps.yaml
ends_with 0 run steps.yaml "${manual[@]:1}"

# n5 leads alone from 15 to 20 s, and never announces itself again. n4 leads before and after that.
ends_with 1 run quickstart --plugin ./bully.so --set algorithm=textbook_bully --db bully.db --all
says 'saw another leader'
periods=$(sqlite3 bully.db "SELECT printf('%.1f-%.1f', begin_ns / 1e9, end_ns / 1e9) FROM conclave_split_brain ORDER BY begin_ns" | xargs)
[ "$periods" = '12.1-15.1 20.1-22.0' ] || fail "wrong periods of split brain: $periods"

python3 -B -m doctest "$root/tests/properties/textbook/samples.py"
python3 -B "$root/tests/properties/textbook/compare.py" "$conclave" "${@:2}"
