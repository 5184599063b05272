#!/usr/bin/env bash
# one_status.sh CONCLAVE: status 0 means that every goal was tested and held, whichever command judges.
source "$(dirname "$0")/../../library"
cd "$work"

scenario() { printf '%s\n' "$@" >s.yaml; } # LINE…
all_give() { # STATUS [OPTION…]
    rm -f s.db
    ends_with "$1" sweep s.yaml --runs 3 --quiet "${@:2}"
    ends_with "$1" compare s.db --json
}
raft=('algorithm: raft' 'cluster: {nodes: 3}' 'duration: 4s')

# ---- Staying down fails a test, unless a goal needs downtime. An experiment passes. ----
scenario "${raft[@]}" 'faults: [{at: 1s, crash: majority}]'
all_give 0
all_give 1 --set 'expect=[split_brain == 0]'
if installed gnuplot; then ends_with 1 report s.db -o page.html; fi
all_give 1 --set 'expect=[uptime > 1%]'
for goal in 'stays_down == 1' 'uptime < 50%' 'downtime.max > 2s'; do all_give 0 --set "expect=[$goal]"; done

# ---- A goal that failed before still fails ----
all_give 1 --set 'faults=[]' --set 'expect=[messages == 0]' --set duration=2s
ends_with 1 compare s.db --against s.db --metric messages --junit r.xml && inside r.xml says 'name="messages == 0"'

# ---- The end of the run cuts an outage off. That cannot make a lower limit on a total false. ----
scenario "${raft[@]}" 'faults: [{at: 2s, for: 10s, crash: majority}]' 'expect: [downtime.total > 1s]'
all_give 0
all_give 1 --set 'expect=[downtime.total > 1s, elections < 5]'
all_give 1 --set 'expect=[uptime > 10%]'

# ---- A limit on the recovery is not tested unless a fault heals ----
scenario "${raft[@]}" 'faults: [{at: 1s, crash: leader}]' 'expect: [recovery_time < 1s]'
all_give 1
all_give 0 --set faults.0.for=1s
all_give 0 --set 'faults=[{at: 1s, for: 1s, crash: follower}]'
all_give 0 --set 'faults=[]' --set 'expect=[downtime.max < 1s]'

# ---- One variant is enough for a `sometimes`, and for a fault that an algorithm ignores ----
scenario "${raft[@]}" 'faults: [{at: 2s, transfer: follower}]' 'expect: [sometimes: term_growth > 0, messages > 0]' \
    'variants: [{name: raft, set: {algorithm: raft}}, {name: bully, set: {algorithm: bully}}]'
all_give 0
all_give 0 --variant bully
all_give 1 --set 'expect=[sometimes: storms > 5]'
sed -i /^variants/d s.yaml
all_give 1 --set algorithm=bully --set 'expect=[messages > 0]'
# That variant must have the same fault, at any place of its list.
others() { # the faults of Raft
    scenario "${raft[@]}" 'faults: [{at: 2s, transfer: follower}]' 'expect: [messages > 0]' 'algorithm: bully' \
        "variants: [{name: bully}, {name: raft, set: {algorithm: raft, faults: [$1]}}]"
    sed -i 1d s.yaml
}
for faults in '' '{at: 2s, crash: leader}'; do others "$faults" && all_give 1 && ends_with 1 run s.yaml; done
others '{at: 1s, for: 10ms, pause: n1}, {at: 2s, transfer: follower}' && all_give 0 && ends_with 0 run s.yaml

# ---- Objectives get `runs: auto`, and only --seed skips them ----
scenario "${raft[@]}" 'faults: [{at: 1s..2s, crash: leader}]' 'objectives: [failover_time.p90 < 2s]'
all_give 1
ends_with 0 run s.yaml --json && is 'scenarios[0].objectives[0].verdict' passed
ends_with 0 run s.yaml --seed 3
ends_with 0 run s.db 1
ends_with 0 sweep s.yaml --seed 3 --db seed.db
ends_with 1 compare seed.db # it selects no seed, so the objective counts
for one in --runs=1 --set=runs=1; do
    ends_with 1 run s.yaml "$one" --junit r.xml && inside r.xml says '<failure' '--seeds 1..1'
    ends_with 1 sweep s.yaml "$one" --db one.db --replace
    ends_with 1 compare one.db
done
ends_with 1 run s.yaml --set runs=1 --all

# ---- `chaos` must be able to outlast the timeout ----
scenario 'algorithm: lease' 'cluster: {nodes: 3}' 'duration: 2m' 'settle: 1m' 'chaos: {faults: 4}' 'expect: [messages > 0]'
all_give 1
ends_with 0 run s.db 1 --set chaos.for=1s
all_give 0 --set chaos.for=timeouts
all_give 0 --set 'expect=[]'

# ---- Services need regions if a fault hits one ----
scenario 'system: redis_sentinel' 'cluster: {nodes: 3, regions: {east: [n1, n2], west: [n3]}}' 'duration: 3m' \
    'faults: [{at: 60s..70s, crash: west}]' 'expect: [downtime.max < 60s]'
all_give 1
all_give 0 --set 'cluster.regions={east: [n1, n2, s1, s2], west: [n3, s3]}'
all_give 0 --set faults.0.crash=n3
all_give 1 --set system=kubernetes
all_give 0 --set system=kubernetes --set 'cluster.regions={east: [n1, n2], west: [n3], cloud: [store]}'

# ---- With --strict, a warning about the file fails, too ----
scenario "${raft[@]}" 'faults: [{at: 1s..2s, crash: leader}]' 'expect: [messages > 0]' 'chaos: {faults: 0, for: 1s}'
for command in check run 'run --runs 2' 'sweep --runs 2 --replace' 'hunt --runs 2 --for elections>0' \
    'threshold --runs 4 --vary duration=4s..40s --for messages>500' 'compare --against s.yaml --runs 20 --metric messages'; do
    read -ra words <<<"$command"
    ends_with 0 "${words[@]}" s.yaml
    ends_with 1 "${words[@]}" s.yaml --strict && says warning
done
ends_with 1 run s.yaml --strict --json --junit r.xml && is passed 0 && inside r.xml says '<failure' 'warning: '

# ---- That also holds for a database, and the warning belongs to the file, not to a variant ----
scenario "${raft[@]}" 'scenario: title' 'expect: [messages > 0]' 'variants: [{name: a}, {name: b, set: {raft.heartbeat_interval: 200ms}}]'
ends_with 1 sweep s.yaml --runs 10 --strict --db warned.db --junit sweep.xml
ends_with 0 compare warned.db
ends_with 0 compare warned.db --strict --variant a
ends_with 1 compare warned.db --strict --junit compare.xml && says 'heartbeat every 200ms'
ends_with 0 compare warned.db --against warned.db --metric messages
ends_with 0 compare warned.db --against warned.db --metric messages --strict --variant a
ends_with 1 compare warned.db --against warned.db --metric messages --strict --junit against.xml --json && is passed 0
for file in sweep.xml compare.xml against.xml; do
    inside "$file" says 'classname="title" name="the file has no warning"' 'heartbeat every 200ms' 'failures="1"'
done
if installed gnuplot; then ends_with 1 report warned.db --strict -o page.html; fi
