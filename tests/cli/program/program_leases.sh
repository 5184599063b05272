#!/usr/bin/env bash
# program_leases.sh CONCLAVE: programs (--program) with a store, the promise one_leader, and their explanations.
source "$(dirname "$0")/library"
lease=(--program 'python3 my_lease.py')

# ---- The correct examples pass, and each classic mistake is found and explained ----
ends_with 0 sweep lease-mistakes "${lease[@]}" --seeds 1..2 --jobs 1 --db python.db
ends_with 0 run lease-mistakes "${lease[@]}" --variant 'slow then cut' --set my_lease.store=replicated
if installed node; then ends_with 0 sweep lease-mistakes --program 'node my_lease.js' --seed 1 --jobs 1 --db node.db; fi
finds() { # VARIANT SED STEP… : plants a mistake
    sed "$2" my_lease.py >bug.py
    ! cmp -s my_lease.py bug.py || fail "this plants nothing: $2"
    ends_with 0 why lease-mistakes --program 'python3 bug.py' --variant "$1" --seed 1 && says 'one_leader was violated' "${@:3}"
}
finds pause 's/"compare_and_swap", "lock", expect=self.me/"set", "lock"/' 'was paused' 'op=set key=lock'

# ---- The operations of the store, and the events that a program asks for ----
cat >events.yaml <<'END'
duration: 12s
cluster: {nodes: 2}
network: {transport: tcp}
disk: {sync: 5ms}
faults: [{at: 1s, kill: n2}, {at: 10s, stop: n1}]
END
cat >replies <<'END'
get False None None False
compare_and_swap False None None False
set_if_absent True x 1 False
set_if_absent False x 1 False
compare_and_swap False x 1 False
compare_and_swap True [1] 2 False
delete_if_equal False [1] 2 False
delete_if_equal True None None False
delete False None None False
set True brief 4 True
set True lasting 5 False
get True brief 4 True
get False None None False
delete True None None False
END
printed() { sed -n 's/.* n1 prints //p' out; }
ends_with 0 run events.yaml --program 'python3 events.py' --set events.store=replicated --trace -
diff replies <(printed)
ends_with 0 run events.yaml --program 'python3 events.py synced disconnect stop end' --trace -
diff <(echo 'synced 1 at 0.005' && cat replies && printf '%s\n' 'disconnect n2' stop end) <(printed)
says '1.000000000 n2 prints end' '11.000000000 n1 prints end'
ends_with 0 run events.yaml --program 'python3 events.py end' --set 'faults=[]' --trace - && says 'n1 prints end'

# ---- A restarted node gets no `synced` from before its crash ----
cat >synced.yaml <<'END'
algorithm: synced
cluster: {nodes: 3}
disk: {sync: 10ms}
steps: [campaign: n1, wait: n1 sends Ask, {crash: n1, as: down}, end: down, wait: 1s, campaign: n1, wait: 1s]
END
ends_with 0 run synced.yaml --program 'python3 synced.py' --trace -
diff <(echo 'synced 1 of 1') <(printed)

# ---- `why` shows what the program got and stored, and no step that it did not report ----
printf 'duration: 1s\ncluster: {nodes: 3}\n' >script.yaml
explains() { ends_with 0 why script.yaml --program 'python3 script.py' --violation 1 --set "script.bug=$1" "${@:3}" && says "$2"; }
explains leads 'n2, a follower, received Old term=1 from n1, and became leader of term 2.'
omits candidate
explains term_falls 'n2 went from term 2 to term 1. Before, it had stored {"term":2}; now it stored {"term":1}.'
explains waits 'At its restart, n3 went from term 2 to term 1' --set 'faults=[{at: 700ms, for: 10ms, crash: n3}]'
explains follows 'n2 followed n3 in term 2.' && says 'received Old term=1'
explains waits 'n2 is a candidate, and has no timer set.' --set settle=11s

# ---- No command tests other code in silence ----
brief=(quickstart --set duration=1s --set 'faults=[]' --set 'expect=[]')
ends_with 0,1 run "${brief[@]}" "${lease[@]}" --json && is algorithm my_lease && says 'testing `my_lease`'
ends_with 0,1 run "${brief[@]}" "${lease[@]}" --set algorithm=bully --json && is algorithm bully && says 'no run uses it'
ends_with 0,1 run "${brief[@]}" "${lease[@]}" --program 'python3 script.py' --json && is algorithm raft
says 'algorithm=my_lease' 'algorithm=script'
printf 'duration: 1s\ncluster: {nodes: 3}\nalgorithm: raft\nvariants: [{name: a}, {name: b, set: {algorithm: my_lease}}]\n' >both.yaml
ends_with 0 sweep both.yaml "${lease[@]}" --seed 1 --db both.db
omits 'testing|no run uses' # a variant uses the program
ends_with 0,1 run both.yaml --variant a "${lease[@]}" --json && is algorithm my_lease

# ---- More classic mistakes ----
finds 'slow then cut' 's/hold_until(sent/hold_until(self.now/' 'held back a StoreReply' 'which had expired at'
finds 'late release' 's/"delete_if_equal", "lock", expect=self.me/"delete", "lock"/' 'deleted the key `lock`' 'held back a StoreRequest'
finds 'clock jump' 's/on_reply, self.now/on_reply, self.wall/; s/\(hold_until(.*\))/\1, wall=True)/' 'jumped back by'
finds cut '/hold_until/d' 'lost a StoreRequest' 'reported no lease expiry'
finds pause '/hold_until/d' resumed 'ok=false' 'and stopped leading'

# ---- Excuses ----
sed 's/needs="store",/& assumes=["no_pause"],/; s/"compare_and_swap", "lock", expect=self.me/"set", "lock"/' my_lease.py >excused.py
ends_with 0 run lease-mistakes --program 'python3 excused.py' --set 'expect=[]'
faults() { ends_with 0,1 run lease-mistakes --json --program "python3 ${3:-my_lease.py}" --set "faults=[$1]" --set duration=40s && holds "$2"; }
excused="j ->> '\$.metrics.leader_overlaps' > 0 AND j ->> 'violations' = '[]'"
faults '{at: 10s, wipe: store}, {at: 20s, wipe: store}, {at: 31s, wipe: store}' "$excused"
slow_holder='{at: 10s, clock_drift: leader, to: -500000ppm}, {at: 15s, isolate: leader}'
faults "$slow_holder" "$excused"
sed '/drift_bound/d' my_lease.py >any_drift.py
faults "$slow_holder" "j ->> '\$.violations[0].property' = 'one_leader'" any_drift.py

# ---- A role ends during a pause, and a leader needs only the store ----
# Only the write that the pause has interrupted is stale.
faults '{at: 10s, for: 20s, pause: leader}' "j ->> '\$.metrics.stale_writes' = 1 AND j ->> '\$.metrics.leader_overlaps' = 0"
faults '{at: 10s, crash: [n1, n2, n3]}' "j ->> '\$.metrics.availability' > 0.6"
quick=(--set 'my_lease={ttl: 1s, interval: 300ms}' --set duration=5s --set settle=101s --set cluster.nodes=2)
ends_with 0 run lease-mistakes "${lease[@]}" "${quick[@]}" --set heal=core --set 'faults=[{at: 2s, crash: store}]'
sed 's/expect=self.me, value=self.me, ttl=ttl/expect=self.me, value=self.me/' my_lease.py >forever.py
ends_with 0 why lease-mistakes --program 'python3 forever.py' "${quick[@]}" --set 'faults=[{at: 3s, crash: leader, for: 1s}]'
says 'eventual_leader was violated' 'op=set_if_absent' 'ok=false'
