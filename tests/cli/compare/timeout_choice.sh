#!/usr/bin/env bash
# timeout_choice.sh CONCLAVE: the rate of false failovers chooses the timeout, and every command takes it from one estimate.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"

# A stall of 1.5 s deposes the leader at 1 s, and none can at 2 s.
cat >s.yaml <<'YAML'
algorithm: raft
raft: {pre_vote: true, check_quorum: true}
failure_timeout: 1s
duration: 2m
cluster: {nodes: 3}
hiccups: [{pause: all, every: "exponential(1h)", for: 100ms..1.5s}]
faults: [{at: 30s..40s, for: 1m, crash: leader}]
YAML
sweep() { ends_with "${status:-0}" sweep s.yaml --runs 3 --db "$1" --replace --json "${@:2}"; }
timeouts=(--vary 'failure_timeout=1s,2s,4s')
rates() { sqlite3 "$1" 'SELECT per_day, high_per_day, estimate_events FROM conclave_rate ORDER BY run_id'; }

# ---- The sweep stores the rates, although none of its own runs has a false failover ----
sweep s.db "${timeouts[@]}"
is choice failure_timeout=2s
holds "j ->> '\$.variants[0].false_failovers_per_day.value' BETWEEN 2.5 AND 10" # ten plain days have 51
is 'variants[1].false_failovers_per_day.value' 0
[ "$(sqlite3 s.db "SELECT total(value) FROM metric WHERE name = 'false_failovers'")" = 0.0 ] || fail "a run has a false failover"
eval "example=($(json 'variants[0].false_failovers_per_day.repeat'))"
# shellcheck disable=SC2154
ends_with 0 "${example[@]:1}"
says 'the leader was paused'

# ---- Other commands read them, and do not simulate ----
cp s.db edited.db
sqlite3 edited.db 'UPDATE conclave_rate SET per_day = 9, low_per_day = 8, high_per_day = 10, effective_sample_size = 99 WHERE run_id = 4'
ends_with 0 compare edited.db --json
is '[0].choice' failure_timeout=4s

# ---- One job, a quiet sweep and merged shards give the same rates ----
ends_with 0 sweep s.yaml --runs 3 --db quiet.db "${timeouts[@]}" --jobs 1 --quiet
[ "$(rates quiet.db)" = "$(rates s.db)" ] || fail "one job gives other rates"
for shard in 0 1; do
    sweep "shard$shard.db" "${timeouts[@]}" --shard $shard/2
    is choice '' && is 'variants[0].false_failovers_per_day' ''
done
ends_with 0 merge merged.db shard0.db shard1.db
ends_with 0 compare s.db --json
grep -v '"repeat"' out >whole
ends_with 0 compare merged.db --json
grep -v '"repeat"' out | cmp - whole || fail "the merged shards give another answer"

# A shard tests no objective, and the hint names what is missing.
ends_with 0 sweep s.yaml --runs 3 --db part.db "${timeouts[@]}" --shard 0/2 --set hiccups.0.every=20s \
    --set 'objectives=[false_failovers < 20/day]'
says 'conclave merge' && omits 'run. tells'

# ---- Nearly equal timeouts do not show what a longer one does ----
sweep near.db --vary failure_timeout=990ms,1s
is no_choice short_timeout && omits 'hardly helped'
sweep near.db --vary failure_timeout=1s,1.3s,1.6s --set hiccups.0.for=8s..9s
is no_choice short_timeout && says 'hardly helped'

# ---- No answer hides the false failovers that the runs have and the estimate omits ----
isolated=(--set raft.pre_vote=false --set 'faults=[{at: 30s, for: 1m, isolate: follower}]' --vary 'failure_timeout=1s,2s')
sweep omitted.db "${isolated[@]}" --vary cluster.nodes=3,5
is 'variants[2].star' 1 && says 'estimate omits'
sweep omitted.db "${isolated[@]}" --vary raft.check_quorum=true,false
is choice '' && says 'estimate omits'

# ---- The limit also holds for a variant that the varied key does not reach ----
unreached=(--vary 'algorithm=raft,lease' --set 'workload={interval: 10s, guard: fencing}' --vary 'raft.election_timeout=200ms..400ms,400ms..800ms')
sweep unreached.db "${unreached[@]}"
is no_choice short_timeout
ends_with 0 compare unreached.db
says '200 ms to 400 ms'
sweep unreached.db "${unreached[@]}" --set failure_timeout=5s
is no_choice '' && says 'Choose lease.'

# ---- Of a range, the lower end counts; if it ends later, the downtime decides ----
sweep ranges.db --vary 'raft.election_timeout=500ms..1s,2s..20s,3s..4s' --runs 30
is choice raft.election_timeout=3s..4s
says 'conclave why' && omits 'no leader'
sweep ranges.db --vary 'raft.election_timeout=2s..20s,3s..4s' --runs 30
is choice raft.election_timeout=3s..4s && says 'a shorter one may pass'
sweep ranges.db --vary 'raft.election_timeout=2s..5s,3s..4s' --runs 30
is no_choice tie
for upper in 8s 4s; do
    sweep ranges.db --vary "raft.election_timeout=500ms..$upper,2s..4s"
    is choice raft.election_timeout=2s..4s
done

# ---- Without an estimate, the counts choose nothing ----
echo '{extends: s.yaml, draw: {network.loss: [0%, 1%]}}' >drawn.yaml
ends_with 0 sweep drawn.yaml --runs 20 "${timeouts[@]}" --set 'hiccups.0.every=exponential(10s)' --json
is choice '' && is 'variants[0].false_failovers_per_day' ''

# ---- An objective replaces the limit, also in `run`; `expect` counts the elections of each run ----
daily=(--set 'objectives=[false_failovers < 20/day]')
status=1 sweep daily.db --vary failure_timeout=200ms,1s,2s "${daily[@]}"
is choice failure_timeout=1s
ends_with 0 run s.yaml "${daily[@]}" --runs 1
ends_with 1 run s.yaml --set 'objectives=[false_failovers < 1/day]' --runs 1
says 'see one: conclave why'
ends_with 0 run s.yaml --set 'expect=[false_failovers == 0]' --set 'hiccups.0.every=1m' --set 'hiccups.0.for=100ms' --runs 3
ends_with 1 run s.yaml "${daily[@]}" --set 'hiccups=[]' --runs 1
says 'not tested'

# ---- A tie remains if both rates pass, or if there is no estimate ----
tied=(--vary 'raft.stop_transfers=true,false' --set failure_timeout=2s)
sweep tie.db "${tied[@]}"
is no_choice tie && is 'variants[0].false_failovers_per_day.value' 0 && is 'variants[1].false_failovers_per_day.value' 0
sweep tie.db "${tied[@]}" --set 'objectives=[false_failovers < 1/month]'
is no_choice tie
ends_with 0 sweep drawn.yaml --runs 3 --db drawn_tie.db --json "${tied[@]}"
is no_choice tie && is 'variants[0].false_failovers_per_day' ''

# ---- An example adds a stall only if that causes the election ----
cat >frequent.yaml <<'YAML'
system: consul
cluster: {nodes: 3}
duration: 10m
hiccups: [{pause: all, every: "exponential(30m)", for: "lognormal(8s, 0.8)"}]
YAML
ends_with 0 sweep frequent.yaml --runs 1 --vary consul.raft_multiplier=1,2 --json
eval "example=($(json 'variants[1].false_failovers_per_day.repeat'))"
ends_with 0 "${example[@]:1}"
says 'the leader was paused'
[[ ${example[*]} != *faults=* ]] || says 'faults.0'

# ---- A sweep that varies no timeout speaks of it only if it is clearly too short ----
rivals=(--vary 'raft.pre_vote=true,false' --seeds 1..20 --set 'faults=[{at: 30s, for: 20s, isolate: follower}]')
ends_with 0 sweep s.yaml --db rivals.db --json "${rivals[@]}"
is choice raft.pre_vote=true && says 'is too short'
[ "$(sqlite3 rivals.db 'SELECT count(*), max(estimate_events) <= 5000000 FROM conclave_rate')" = '2|1' ] || fail "too many events"
ends_with 0 sweep s.yaml --db longer.db --json "${rivals[@]}" --set failure_timeout=2s
is choice raft.pre_vote=true && omits 'too short'

# ---- A stall that happens once chooses no timeout ----
once=(--set 'hiccups=[]' --set 'faults=[{at: 30s, for: 1.5s, pause: leader}]')
sweep once.db "${timeouts[@]}" "${once[@]}"
is no_choice undisturbed && says '`faults.0` happens once; give it `every`' && omits 'nothing disturbed'
ends_with 0 sweep s.yaml --runs 5 --db marks.db --vary raft.pre_vote=true,false "${once[@]}"
omits 'false +failovers' '~'

# ---- Each cause that recurs counts, and the runs reveal one that does not ----
cat >other.yaml <<'YAML'
algorithm: raft
failure_timeout: 5s
duration: 5m
cluster: {nodes: 3}
hiccups: [{pause: all, every: "exponential(1h)", for: "lognormal(500ms, 0.4)"}]
objectives: [false_failovers < 1/month]
YAML
judged() { # verdict, then options
    ends_with 0,1 run other.yaml --runs 3 --json "${@:2}"
    is 'scenarios[0].objectives[0].verdict' "$1"
}
judged passed
judged failed --set 'faults=[{every: 3d, for: 1m, isolate: follower}]'
judged failed --set 'faults=[{at: 1m, loss: 80%}]'
judged not_tested --set 'faults=[{at: 1m, loss: 80%}, {at: 3m, loss: 0%}]'
judged not_tested --set 'faults=[{at: 30s, for: 1m, isolate: follower}]'

# ---- The length of a run does not change the rate of an episode ----
judged failed --set 'faults=[{at: 1m, every: 1d, for: 5m, loss: 70%}]'
rate=$(json 'scenarios[0].objectives[0].estimate')
judged failed --set 'faults=[{at: 1m, every: 1d, for: 5m, loss: 70%}]' --set duration=10m
is 'scenarios[0].objectives[0].estimate' "$rate"

# ---- A table has one unit: a month, or that of the objective ----
cat >vip.yaml <<'YAML'
system: keepalived
cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}
duration: 2m
network: {loss: 1%}
hiccups: [{pause: all, every: "exponential(1h)", for: "lognormal(300ms, 0.9)"}]
YAML
ends_with 0 sweep vip.yaml --runs 2 --vary keepalived.down_timer_adverts=2,3,9
matches '^ *2 .* [0-9]{3}/month' '^ *3 .* [0-9.]+/month' '^ *9 .* <1/year' && omits '/day' '≥' 'not proven'
ends_with 0,1 sweep vip.yaml --runs 2 --vary keepalived.down_timer_adverts=2,3 --replace --set 'objectives=[false_failovers < 2/day]'
matches '^ *3 .* 0\.[0-9]+/day' && omits month
ends_with 0 compare s.db
matches '^ *2s .* none found'

# ---- If lost packets cause most false failovers, the example shows these ----
ends_with 0 sweep vip.yaml --runs 2 --vary keepalived.advert_int=4,6 --set network.loss=2% --replace --json
eval "example=($(json 'variants[1].false_failovers_per_day.repeat'))"
ends_with 0 "${example[@]:1}"
says 'lost at random'
