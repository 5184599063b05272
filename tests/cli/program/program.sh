#!/usr/bin/env bash
# program.sh CONCLAVE: the examples and helper libraries of --program, and the commands that use them.
source "$(dirname "$0")/library"
mine=(--set algorithm=my_raft)
python=(--program 'python3 my_raft.py')

# ---- Planted bugs are found and explained ----
finds() { # PROPERTY SED : plants a bug
    sed "$2" my_raft.py >bug.py
    ! cmp -s my_raft.py bug.py || fail "this plants nothing: $2"
    rm -f bug.db
    ends_with 1 sweep contested-elections --program 'python3 bug.py' "${mine[@]}" --seeds 1..300 --fail-fast --jobs 1 --db bug.db
    local again
    again=$(sed -n "s/^$1 violated: conclave run //p" err | head -1)
    [ -n "$again" ] || fail "$1 holds with: $2"
    eval "ends_with 0 why $again --violation 1" && says "$1"
}
finds leader_has_quorum 's/ or voter in self.voters//'                              # a vote counts twice
finds vote_once '/a vote must survive a crash/d'                                    # the vote is not stored
if is_large_sample; then
    finds leader_has_quorum 's/ or term != self.term//'                                 # a vote of an old term counts
    finds vote_once 's/if term > self.term:/if term > self.term or self.role != "follower":/' # stepping down clears the vote
    finds vote_once 's/send_after_sync(candidate/send(candidate/'                       # the vote leaves before the sync
fi

# ---- The examples keep their promises ----
examples=('python3 my_raft.py') clocks=('python3 clocks.py')
if installed node; then examples+=('node my_raft.js') clocks+=('node clocks.js'); fi
if installed go; then # the first build also compiles Go's library
    go build my_raft.go
    examples+=(./my_raft)
fi
for example in "${examples[@]}"; do
    rm -f correct.db
    ends_with 0 sweep contested-elections --program "$example" "${mine[@]}" --seeds 1..10 --jobs 1 --db correct.db
    rm -f swarm.db
    ends_with 0 sweep swarm --program "$example" "${mine[@]}" --seed 2
done

# ---- Its database can be drawn without the program ----
ends_with 0 plot correct.db -o correct.gp && says ' nodes, 10 runs.'
if installed gnuplot; then
    ends_with 0 report correct.db -o correct.html && inside err omits 'needs the algorithm'
    inside correct.html says '<code>--program</code>'
fi

# ---- The failover takes as long as that of `raft` ----
cat >crash.yaml <<'END'
duration: 1500ms
cluster: {nodes: 3}
algorithm: my_raft
my_raft: {heartbeat_interval: 75ms} # the default of raft
network: {latency: 5ms}
faults: [{at: 700ms, crash: leader}]
END
seeds=400 tolerance=0.07 # the standard error of the ratio is 2.5 %
is_large_sample || seeds=50 tolerance=0.2
ends_with 0 sweep crash.yaml "${python[@]}" --vary algorithm=raft,my_raft --seeds 1..$seeds --jobs 1 --db both.db
sqlite3 both.db "SELECT avg(value) FROM metric JOIN run ON id = run_id WHERE name = 'downtime.max' GROUP BY algorithm" >out
awk -v most=$tolerance 'NR == 1 { first = $1 } END { exit !(NR == 2 && (first / $1 - 1) ^ 2 < most ^ 2) }' out || fail 'the times differ'

# ---- Commands ----
ends_with 0 sweep crash.yaml "${python[@]}" --seeds 1..20 --jobs 3 --db jobs.db
hashes() { sqlite3 "$1" "SELECT trace_hash FROM run WHERE algorithm = 'my_raft' AND seed <= 20 ORDER BY seed"; }
[ "$(hashes jobs.db)" = "$(hashes both.db)" ] || fail 'the number of jobs changes the runs'
ends_with 0 replay jobs.db 7 "${python[@]}" && says 'is the same'
sed 's/"Heartbeat", {/&"<b>": 1, /' my_raft.py >other.py
ends_with 1 replay jobs.db 7 --program 'python3 other.py' && says 'single messages or timers differ' 'other files'
ends_with 0 hunt crash.yaml "${python[@]}" --for 'downtime.max > 200ms' --seeds 1..20 --jobs 2 && says "--program 'python3 my_raft.py'"
ends_with 0 shrink crash.yaml "${python[@]}" --for 'elections > 0' -o small.yaml && says "--program 'python3 my_raft.py'"
ends_with 0 timeline crash.yaml --program 'python3 other.py' --from 0s --to 1s -o picture.svg
inside picture.svg says 'term=1 granted=true sender stored={' '&lt;b&gt;=1'
ends_with 0 run crash.yaml "${python[@]}" --set algorithm=hierarchical --set hierarchical.regional_election=my_raft --trace - \
    --set 'cluster={nodes: 6, regions: {a: [n1, n3, n5], b: [n2, n4, n6]}}'
grep -qE 'n6 stores \{"term":1,"vote":"n[246]"' out || fail 'a group has no election of its own'

# ---- Virtual clocks, prints, large values and exceptions ----
printf 'duration: 1h\ncluster: {nodes: 1}\nalgorithm: clocks\nclocks: {nap: 10m}\nfaults: [{at: 601s, for: 1s, crash: n1}]\n' >clocks.yaml
for program in "${clocks[@]}"; do
    ends_with 0 run clocks.yaml --program "$program" --trace - && says 'sent Log <b>=[1,{"a":null}] log='
    diff - <(grep ' n1 prints ' out) <<'END'
600.000000000 n1 prints slept 600000 600000
600.500000000 n1 prints gave up
600.500000000 n1 prints received 200000
602.000000000 n1 prints restored 200000
END
    ends_with 1 run clocks.yaml --program "$program" --set clocks.mood=bad
    says 'the program failed: ' 'Error: a bad mood' 'n1 at 600.500000 s'
    matches "output \| .*${program#* }" # the stack
done

# ---- Every process of a job shares its core, but a new process sees all cores ----
if [ "$(uname)" = Linux ]; then
    printf 'duration: 8s\ncluster: {nodes: 3}\nalgorithm: cores\nfaults: [{at: 5500ms, for: 1s, crash: n2}]\n' >cores.yaml
    for fresh in false true; do
        ends_with 0 run cores.yaml --program 'python3 cores.py' --set cores.fresh_process=$fresh --trace -
        [ "$(grep -cE '^5\.000000000 n[123] prints cores 1$' out)" = 3 ] || fail "with fresh_process $fresh, a process leaves the job's core"
    done
    says "6.500000000 n2 prints cores $(python3 -c 'import os; print(len(os.sched_getaffinity(0)))')"
fi
echo "programs work"
