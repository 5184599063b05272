#!/usr/bin/env bash
# fuzz_command.sh CONCLAVE: `fuzz` finds planted bugs and writes a test for them, and raises no false alarm.
source "$(dirname "$0")/../../library"
cd "$work"
export CONCLAVE_SCENARIOS=$root/scenarios
plug_in() { ${CC:-cc} -std=c17 -shared -fPIC -I"$root" -I"$(dirname "$conclave")/generated/headers" "$1" -o "$2" "${@:3}"; }
plug_in "$root/tests/compatibility/plugin/votes.c" votes.so
votes=(--plugin ./votes.so)
bug=("${votes[@]}" --set votes.mistake=never_writes)

# The test that it writes fails with the bug, and passes without it.
ends_with 1 fuzz "${bug[@]}" --jobs 1 --json --junit fuzz.xml
is bug.file votes-bug.yaml
is timeout_measured 1
holds "j ->> '\$.bug.faults' <= 5"
inside fuzz.xml says '<failure' 'conclave run votes-bug.yaml'
ends_with 1 run votes-bug.yaml "${votes[@]}"
ends_with 0 run votes-bug.yaml "${votes[@]}" --set votes.mistake=none

# Its range of seeds also fails with another timing, and passes without the bug.
read -ra range <<<"$(sed -n 's/^# Test a fix.*: conclave //p' votes-bug.yaml)"
ends_with 1 "${range[@]}" --set votes.timeout=170ms..310ms
ends_with 0 "${range[@]}" --set votes.mistake=none

# More jobs give the same test, and the first test stays.
ends_with 1 fuzz "${bug[@]}" --jobs 3
says 'Found a bug' 'Wrote votes-bug-2.yaml'
cmp <(grep -v '^#' votes-bug.yaml) <(grep -v '^#' votes-bug-2.yaml) || fail "the number of jobs changes the test"

# Shards that run at the same time in one folder each keep their own test.
mkdir shards
for i in 0 1 2; do
    (cd shards && exec "$conclave" fuzz --plugin ../votes.so --set votes.mistake=never_writes --shard $i/3 --json >../shard$i) &
done
wait
[ "$(find shards -type f | wc -l)" = 3 ] || fail "three shards have left: $(ls shards)"
for i in 0 1 2; do
    file=$(inside shard$i json bug.file)
    inside "shards/$file" says "seed: $(inside shard$i json bug.seed)" "conclave run $file"
done

# A test that cannot be written is printed, and it is shrunk as far as the others.
ends_with 3 fuzz "${bug[@]}" -o /dev/full --junit full.xml
says 'Found a bug' 'No space left'
omits Wrote
inside full.xml says '<failure'
cmp <(sed '1,/^---$/d; /^#/d' out) <(grep -v '^#' votes-bug.yaml) || fail "the printed test differs"
ends_with 3 fuzz "${bug[@]}" -o /dev/full --json
is bug.file ''
inside err matches '^faults:'

# Without a bug, it says what it checked, and writes nothing. Shards divide the runs.
ends_with 0 fuzz "${votes[@]}" --runs 42 -o none.yaml
says 'No bug found in 42 runs' 'vote_once' 'elected_without_quorum'
omits 'Warning' 'stuck_without_leader' ' members '
[ ! -e none.yaml ] || fail "there is a test without a bug"
ends_with 0 fuzz "${votes[@]}" --runs 42 --shard 0/2 --json
results() { query "SELECT group_concat(value ->> 'result', ' ') FROM answer, json_each(j, '\$.checkup')"; }
checks_up() { [ "$(results)" = "$1" ] || fail "the check-up has: $(results)"; }
checks_up 'ok ok note note ok ok ok ok'
first=$(json runs)
ends_with 0 fuzz "${votes[@]}" --runs 42 --shard 1/2 --json
is runs $((42 - first))
checks_up ''
ends_with 0 fuzz "${votes[@]}" --runs 4 --shard 5/8 --junit empty.xml
says 'this shard has no run' && inside empty.xml says 'this shard has no run'

# Pre-vote and check-quorum remove both notes. Two nodes cannot lose one.
ends_with 0 fuzz --set algorithm=raft --set raft.pre_vote=true --set raft.check_quorum=true --runs 8 --json
checks_up 'ok ok ok ok ok ok ok ok'
ends_with 0 fuzz --set algorithm=raft --set cluster.nodes=2 --runs 8 --json
checks_up 'ok skipped skipped skipped skipped skipped ok ok'
# A leader may resume the term that it has stored.
ends_with 0 fuzz --set algorithm=ballot_leader_election --set ballot_leader_election.takeover=alone --runs 8

# The check-up goes on after a failure, and a bug that fails several tests gets one file.
edited() { sed "$1" "$root/tests/compatibility/plugin/votes.c" >edited.c && plug_in edited.c edited.so; }
edited 's/^    if (timer == BEAT) {/if (timer != BEAT \&\& s->leader != NODE_NONE) return;\n&/'
ends_with 1 fuzz --plugin ./edited.so --runs 8 -o waits.yaml --json --junit waits.xml
checks_up 'ok fail fail ok fail fail ok ok'
is bug.check no_leader && is bug.test 'crash leader' && is 'bugs[1]' ''
inside waits.xml says 'name="restart each"' 'no usable leader'
ends_with 1 run waits.yaml --plugin ./edited.so
ends_with 0 run waits.yaml "${votes[@]}" --runs 20

# A pinned key excuses only the outages that it causes, and then the result is no pass.
ends_with 1 fuzz --plugin ./edited.so --runs 1 -o waits.yaml --set disk.sync=1ms
ends_with 1 fuzz --set algorithm=raft --runs 1 --set network.loss=100% --quiet
says 'the test `start` is inconclusive' 'only with --set'

# Code that stores nothing is searched without restarts, which reveals the bug behind that one.
edited 's/node_persist(.*;/(void) self;/'
ends_with 1 fuzz --plugin ./edited.so --runs 100 -o memory.yaml
says 'stores nothing' 'without restarts' 'No further bug found'
ends_with 1 fuzz --plugin ./edited.so --set votes.mistake=counts_twice -o memory.yaml --json
is bug.check stores_nothing && is bug.file memory.yaml
is 'bugs[1].check' leader_has_quorum && is 'bugs[1].file' memory-2.yaml

# A bug that needs no fault fails the slow start, and the finding shows the votes.
ends_with 1 fuzz "${votes[@]}" --set votes.mistake=clears_vote --runs 1 -o clears.yaml
says 'test `slow start`' 'Cause: ' 'voted for' 'other seeds'

# It uses only faults that the code claims to survive, and warns if it can check little.
ends_with 0 fuzz --set algorithm=bully --runs 12
says 'Not tried: partitions'
ends_with 0 fuzz --set algorithm=vrrp --runs 12 --quiet
says 'Warning: no safety invariant was checked'
ends_with 0 fuzz --set algorithm=vrrp --runs 1 --junit unchecked.xml
says 'Only crashes were checked' && omits 'No bug found'
inside unchecked.xml says 'only crashes were checked'

# Code that promises no exclusive leader may lead without a majority, even if it declares no `needs`.
plug_in "$root/tests/compatibility/plugin/lowest.c" lowest.so
ends_with 0 fuzz --plugin ./lowest.so --runs 40
omits elected_without_quorum

# Each liveness property is checked, also if it is the only one.
sed 's/EVENTUAL_LEADER | EVENTUAL_AGREEMENT/EVENTUAL_AGREEMENT/' "$root/tests/compatibility/plugin/lowest.c" >agrees.c
plug_in agrees.c agrees.so
ends_with 0 fuzz --plugin ./agrees.so --runs 24
says 'Checked: ' 'eventual_agreement'
omits stuck_without_leader

# Of a scenario, it keeps the cluster and the expectations that allow no problem of safety.
echo '{duration: 9s, algorithm: vrrp, cluster: {nodes: 2}, faults: [{at: 1s, crash: leader}],
  expect: [downtime.max < 1ms, leader_overlap_time == 0s, stale_writes < 5, split_brain == 0]}' >own.yaml
ends_with 1 fuzz own.yaml --json
is bug.check 'split_brain == 0'
is bug.nodes 2

refuses 'say what to test' fuzz
refuses 'draws the faults' fuzz --set algorithm=raft --set chaos.faults=3
refuses 'above 0' fuzz --set algorithm=raft --runs 0

# A failed assertion of the code is a bug like any other, also in the runs before the search.
with_assertion() {
    sed "s/^    s->role = ROLE_LEADER;/$1;\n&/" "$root/tests/compatibility/plugin/votes.c" >asserts.c
    plug_in asserts.c asserts.so -include assert.h
}
ulimit -c 0
with_assertion 'assert(s->durable.term < 20)'
for jobs in 1 3; do
    ends_with 1 fuzz --plugin ./asserts.so --jobs $jobs -o "asserts-$jobs.yaml" --json
    is bug.check assertion
    holds "j ->> '\$.bug.run' > 0"
done
cmp <(grep -v '^#' asserts-1.yaml) <(grep -v '^#' asserts-3.yaml) || fail "the number of jobs changes the test"
ends_with 134 run asserts-1.yaml --plugin ./asserts.so
ends_with 0 run asserts-1.yaml "${votes[@]}"
with_assertion 'sim_assert(s->durable.term < 2)'
ends_with 1 fuzz --plugin ./asserts.so -o early.yaml
says 'before the search' 'in count_vote()' 's->durable.term < 2'
ends_with 134 run early.yaml --plugin ./asserts.so
ends_with 0 run early.yaml "${votes[@]}"

for mistake in counts_twice counts_old clears_vote answers_early; do
    ends_with 1 fuzz "${votes[@]}" --set votes.mistake=$mistake -o bug.yaml
    ends_with 0 run bug.yaml "${votes[@]}" --set votes.mistake=none
done
# A removed leader of etcd's library exits while it still leads. That is no second win.
if "$conclave" describe etcd_raft >/dev/null 2>&1 && [ -e "$(dirname "$conclave")/libconclave_etcd.so" ]; then
    ends_with 0 fuzz --set algorithm=etcd_raft --runs 136
fi
runs=24
if is_large_sample; then runs=2000; fi
while read -r algorithm; do
    ends_with 0 fuzz --set algorithm="$algorithm" --runs $runs
done < <(grep -oP '^ *X\(\K[a-z_]+' "$root/algorithms/registry.c")
for system in $(system_names); do
    ends_with 0 fuzz --set system="$system" --runs $runs
done
