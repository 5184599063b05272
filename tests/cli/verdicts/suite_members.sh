#!/usr/bin/env bash
# suite_members.sh CONCLAVE: a suite loses no test, and its runs can be repeated.
source "$(dirname "$0")/../../library"
cd "$work"

# scenario FILE LINE…: three Raft nodes, and these lines.
scenario() { printf '%s\n' 'duration: 10s' 'cluster: {nodes: 3}' 'algorithm: raft' "${@:2}" >"$1"; }
scenario calm.yaml

# A base that draws a required key is a test of its own.
mkdir drawn
printf '%s\n' 'duration: 10s' 'draw: {cluster.nodes: [3, 5], algorithm: [raft]}' 'faults: [{at: 5s, crash: leader}]' \
    'expect: [elections == 0]' >drawn/base.yaml
printf '%s\n' 'extends: base.yaml' 'faults: []' >drawn/child.yaml
ends_with 1 run drawn

# A reason to skip a file does not excuse its unknown words.
unfit=('duration: 20s' 'cluster: {nodes: 3}' 'system: etcd' 'failure_timeout: 1s')
printf '%s\n' "${unfit[@]}" >s.yaml
ends_with 0 run calm.yaml s.yaml
for line in 'fualts: []' 'failures: []' 'expect: [electons == 0]' 'objectives: [electons < 1/h]' 'faults: [{at: 1s, crsh: n1}]'; do
    printf '%s\n' "${unfit[@]}" "$line" >s.yaml
    ends_with 2 run calm.yaml s.yaml
    ends_with 2 check calm.yaml s.yaml
done

mkdir linking
cp calm.yaml linking
ln -s ../drawn linking/more
ends_with 0 run linking
says linking/more
ends_with 1 run linking linking/more

scenario s.yaml 'seed: 7' 'runs: 1'
ends_with 0 run s.yaml --db seed.db
[ "$(sqlite3 seed.db 'SELECT seed FROM run')" = 7 ] || fail "the only run does not have the scenario's seed"

scenario s.yaml 'faults: [{at: 10ms, wait_for_leader: false, crash: leader}]' 'expect: [messages > 0]'
ends_with 1 run s.yaml --runs 2
read -ra repeat < <(sed -n 's/^Next: conclave //p' out)
ends_with 1 "${repeat[@]}"
