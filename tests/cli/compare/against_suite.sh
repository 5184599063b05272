#!/usr/bin/env bash
# against_suite.sh CONCLAVE: `compare --against` compares a suite with a folder, a file or a git revision.
source "$(dirname "$0")/../../library"
source "$(dirname "$0")/helpers/suites"
needs git
cd "$work"
mkdir temporary
export TMPDIR=$work/temporary GIT_CONFIG_GLOBAL=/dev/null GIT_CEILING_DIRECTORIES=$work

# ---- Folders and files ----
mkdir -p new/tests && cd new
base 150ms..300ms
test_file crash.yaml
test_file 'with loss.yaml' 'network: {loss: 1%}'
cp -r . ../old
suite 0 'passed/unchanged passed/unchanged' tests --against ../old/tests && is 'files[0].runs' 20
base 200ms..400ms
suite 1 'worse/compared worse/compared' tests/ --against ../old/tests/
suite 1 'worse/compared' tests/crash.yaml --against ../old/tests
suite 1 'worse/compared passed/missing' tests --against ../old/tests/crash.yaml
ends_with 1 compare tests/crash.yaml --against ../old/tests/crash.yaml --runs 50
cd ..
suite 1 'worse/compared worse/compared' new/tests --against old --runs 50 # the tests have moved
refuses 'missing.yaml' compare new/tests --against missing.yaml
refuses 'new/test: No such file' compare new/test --against HEAD^
refuses 'git finds no repository' compare new/tests --against HEAD^

# ---- A first commit, and revisions that do not exist ----
mkdir -p repository/service && git init -q repository && cp -r old/. repository/service && cd repository/service
commit
for revision in HEAD^ HEAD~1; do suite 0 'passed/missing passed/missing' tests --against $revision; done
suite 1 'failed/missing failed/missing' tests --against HEAD^ --set 'expect=[elections == 0]'
for revision in HEAD^^ HEAD~2 HEAD^2 HAED^ '' 'HEAD^{tree}' ^HEAD 1111111111111111111111111111111111111111 --all; do
    refuses 'no such revision' compare tests --against="$revision"
done

# ---- The old tests see the old base, from any folder, and the checkout stays as it is ----
base 200ms..400ms && commit 'slower failover'
echo '# not committed' >>base.yaml
state() { find .. -type f -exec cksum {} + | sort; }
before=$(state)
ends_with 1 compare tests/ --against HEAD^ --junit "$work/result.xml"
matches '^Changed: raft.election_timeout is 200ms..400ms, and was 150ms..300ms \(base.yaml:2\)$' \
    '^crash.yaml +[0-9]+ ms +[0-9]+ ms +\+3[0-9] % +WORSE$' '^Result: FAILED; 2 of 2 tests got worse'
inside "$work/result.xml" says '<testsuite name="tests/with loss.yaml"' 'WORSE: failover_time.p50'
[ "$(state)" = "$before" ] || fail 'the repository has changed'
ends_with 1 compare tests --against HEAD^ --format markdown && matches '^\| crash.yaml .*WORSE' '^### with loss.yaml'
ends_with 1 compare tests --against HEAD^ --all && says 'crash.yaml: Regression'
(cd .. && suite 1 'worse/compared' service/tests/crash.yaml --against HEAD^)
(cd tests && GIT_DIR=$work/repository/.git suite 1 'worse/compared worse/compared' . --against HEAD^) # as in a hook
suite 0 'passed/unchanged passed/unchanged' tests --against ':/slower'
suite 1 'undecided/compared undecided/compared' tests --against HEAD^ --runs 3

# ---- A shallow clone is no first commit ----
git clone -q --depth 1 "file://$work/repository" "$work/shallow"
refuses 'shallow clone' compare "$work/shallow/service/tests" --against HEAD^

# ---- Harmless changes, new tests, removed tests and invalid ones ----
base 205ms..410ms
suite 0 'passed/compared passed/compared' tests --against HEAD && is 'files[0].runs' 256
git checkout -q base.yaml
test_file broken.yaml 'network: {los: 1%}' && commit
suite 2 'wrong/ passed/unchanged passed/unchanged' tests --against HEAD^
test_file broken.yaml && sed s/crash:/isolate:/ tests/crash.yaml >tests/added.yaml && rm 'tests/with loss.yaml'
suite 0 'passed/missing passed/invalid passed/unchanged' tests --against HEAD && is removed '["with loss.yaml"]'
holds "j ->> '\$.files[1].old_error' LIKE 'service/tests/broken.yaml:4: %'"
rm tests/added.yaml tests/broken.yaml
sed -i '/^runs/d' base.yaml && commit && sed 's/split_brain/elections/' tests/crash.yaml >tests/added.yaml
suite 1 'failed/missing passed/unchanged' tests --against HEAD && is 'files[0].runs' 256 && is 'files[1].runs' 1
rm tests/added.yaml && base 200ms..400ms

# ---- Variants ----
test_file crash.yaml 'variants: [{name: three}, {name: five, set: {cluster.nodes: 5}}]' && commit
test_file crash.yaml 'variants: [{name: three}]'
suite 0 'passed/unchanged' tests --against HEAD && is removed '["crash.yaml [five]"]'
test_file crash.yaml 'variants: [{name: three}, {name: five, set: {cluster.nodes: 5, raft.election_timeout: 400ms..800ms}}]'
ends_with 1 compare tests --against HEAD && matches '^crash.yaml \[three\] .* PASS$' '^crash.yaml \[five\] .* WORSE$'
# The base counts as with `run`, even if each variant overrides the change.
test_file crash.yaml 'variants: [{name: five, set: {cluster.nodes: 5}}]' && commit
sed -i 's/nodes: 3/nodes: 2/' base.yaml
ends_with 1 run tests
ends_with 1 compare tests --against HEAD && matches '^crash.yaml  .* WORSE$' '^crash.yaml \[five\] .* PASS$'
suite 0 'passed/unchanged' tests --against HEAD --variant five

# ---- A repair passes, unless it costs safety ----
commit && git checkout -q HEAD^ base.yaml
suite 0 'passed/compared' tests --against HEAD
base 20s..30s && commit && base 200ms..400ms
suite 0 'passed/compared' tests --against HEAD
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 5s' \
    'faults: [{at: 1s..2s, crash: leader}, {when: any votes, chance: 5%, crash: it}]' >"$work/sometimes.yaml"
mend() { ends_with "$1" compare "$work/sometimes.yaml" --against "$work/sometimes.yaml" --set faults.1.for=200ms --runs 100 "${@:2}"; }
mend 0 # a sixth of the old runs stay down
mend 1 --set raft.heartbeat_interval=200ms --metric elections && matches 'WORSE +elections'
printf '%s\n' 'algorithm: bully' 'cluster: {nodes: 3}' 'duration: 20s' 'faults: [{at: 5s, for: 5s, isolate: leader}]' >"$work/unsafe.yaml"
sed 's/^algorithm.*/algorithm: raft\nraft: {election_timeout: 1m..2m}/' "$work/unsafe.yaml" >"$work/dead.yaml"
ends_with 1 compare "$work/unsafe.yaml" --against "$work/dead.yaml" --runs 20 && says runs_with_two_writers

# ---- A comparison has the seeds of `run`, and looks for rare failures only if a goal needs it ----
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 600ms' >"$work/idle.yaml"
mkdir "$work/idle" && cp "$work/idle.yaml" "$work/idle"
idle() { suite "$1" "$2/compared" "$work/idle.yaml" --against "$work/idle" --set network.loss=0% --metric safety_violations "${@:3}"; }
suite 0 'passed/unchanged' "$work/idle.yaml" --against "$work/idle" --set scenario=renamed
suite 0 'passed/compared' "$work/idle.yaml" --against "$work/idle" --set 'workload={}' --metric elections
idle 0 passed && is 'files[0].runs' 256
idle 0 passed --set runs=4100 && is 'files[0].runs' 8192
if is_large_sample; then idle 0 passed --set runs=65540 --set duration=1200ms && is 'files[0].runs' 65540; fi # more than `auto` takes
idle 1 failed --set seed=70000 --set 'expect=[sometimes: elections > 99]' && says '--seeds 70000..'
# One that cannot tell says so while it adds seeds, and ends at their limit.
if is_large_sample; then
    printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 1}' 'duration: 400ms' >"$work/tie.yaml"
    ends_with 1 compare "$work/tie.yaml" --against "$work/tie.yaml" --set raft.election_timeout=140ms..310ms --metric startup_time --tolerance 0%
    says 'undecided after 4 096 seeds' 'runs: 65536 old' 'Cannot tell' && omits 'adds seeds until'
fi
# A file can leave its algorithm to the variants.
printf '%s\n' 'cluster: {nodes: 3}' 'duration: 2s' 'variants: [{name: raft, set: {algorithm: raft}}]' | tee "$work/idle/idle.yaml" >"$work/idle.yaml"
idle 0 passed

# ---- With --strict, only the warnings of the new file count ----
test_file crash.yaml 'network: {keep_alive: 5s}' && commit
suite 0 'passed/unchanged' tests --against HEAD
suite 1 'failed/unchanged' tests --against HEAD --strict
test_file crash.yaml
suite 0 'passed/compared' tests --against HEAD --strict

# ---- The old tests see their old data, also in a submodule ----
git init -q measured && cd measured
printf '%s\n' 1ms 2ms >delays.txt && echo 'network: {latency: empirical(delays.txt)}' >network.yaml && commit && cd ..
test_file crash.yaml && sed -i 's|^extends: .*|extends: [../base.yaml, ../measured/network.yaml]|' tests/crash.yaml
commit 2>/dev/null
suite 0 'passed/unchanged' tests --against HEAD
printf '%s\n' 20ms 30ms >measured/delays.txt
suite 1 'worse/compared' tests --against HEAD

# ---- The median failover counts beside a longer outage, but only if most runs have a failover ----
cd "$work"
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 5}' 'duration: 20s' \
    'faults: [{at: 2s, for: 1s, crash: leader}, {at: 4s, for: 1s, crash: leader}, {at: 6s, for: 10s, crash: [n1, n2, n3]}]' >masked.yaml
ends_with 1 compare masked.yaml --against masked.yaml --set raft.election_timeout=200ms..400ms --runs 50
says '1 got worse' 'failover_time.p50 went from'
printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 5s' 'faults: [{at: 3s, for: 400ms, pause: leader}]' >pause.yaml
ends_with 0 compare pause.yaml --against pause.yaml --set raft.election_timeout=600ms..800ms --runs 50 --tolerance 300%

# ---- Beside a failover that stays the same, the mark says that another metric decides ----
mkdir cold warm
echo '{algorithm: raft, cluster: {nodes: 3}, duration: 10s, workload: {interval: 100ms, warm_up: 0s},
  faults: [{at: 3s, crash: leader}], expect: [split_brain == 0]}' >warm/s.yaml
sed 's/warm_up: 0s/warm_up: 1s/' warm/s.yaml >cold/s.yaml
ends_with 1 compare cold --against warm && matches ' % +WORSE in another metric$'

[ -z "$(ls -A temporary)" ] || fail "temporary files are left: $(ls -A temporary)"
echo 'suites are compared with their earlier versions'
