#!/usr/bin/env bash
# against_old_version.sh CONCLAVE: `compare --against` finds the old version of each test, or says that it is lost.
source "$(dirname "$0")/../../library"
source "$(dirname "$0")/helpers/suites"
needs git
cd "$work"
export GIT_CONFIG_GLOBAL=/dev/null GIT_CEILING_DIRECTORIES=$work

fresh() { # a repository with one test, which is not yet committed
    cd "$work" && rm -rf r && mkdir -p r/tests && cd r && git init -q -b main
    base 150ms..300ms && test_file crash.yaml
}
slow() { sed -i s/150ms..300ms/600ms..1200ms/ "${1:-base.yaml}"; }
judged() { suite "$@" --runs 20; }
lost() { ends_with 2 compare "${@:2}" --runs 20 --junit "$work/lost.xml" && says "$1" && inside "$work/lost.xml" says '<failure'; }
local_git() { git -c protocol.file.allow=always "$@"; }

# ---- A test is its faults ----
fresh && commit && git mv tests/crash.yaml tests/leader.yml
judged 0 passed/unchanged tests --against HEAD && is 'files[0].renamed_from' crash.yaml && is removed '[]'
slow
judged 1 worse/compared tests --against HEAD
judged 1 worse/compared tests/leader.yml --against HEAD
git mv tests checks
judged 1 worse/compared checks --against HEAD
# Another test takes its name.
fresh && commit && cp tests/crash.yaml tests/leader.yaml && sed -i s/leader/follower/ tests/crash.yaml && slow
judged 1 'passed/compared worse/compared' tests --against HEAD
# A copy of its old text does not take the old version from a test that stays.
fresh && commit && cp tests/crash.yaml tests/leader.yaml && sed -i s/1500ms/1600ms/ tests/crash.yaml
test_file wan.yaml 'network: {latency: 100ms}'
judged 0 'passed/other_faults passed/unchanged passed/missing' tests --against HEAD
echo 'raft: {election_timeout: 600ms..1200ms}' >>tests/crash.yaml
judged 1 'worse/compared passed/unchanged passed/missing' tests --against HEAD
# The commit that renames it also moves its fault.
fresh && commit && git mv tests/crash.yaml tests/leader.yaml && sed -i s/1500ms/1600ms/ tests/leader.yaml
judged 0 passed/other_faults tests --against HEAD
slow && judged 1 worse/compared tests --against HEAD
# A short test of another algorithm is no rename, although git takes it for one.
fresh && printf '%s\n' 'algorithm: raft' 'cluster: {nodes: 3}' 'failure_timeout: 500ms' 'duration: 30s' 'runs: 20' 'faults:' \
    '  - {at: 5s, crash: leader}' 'expect:' '  - downtime < 15s' >tests/raft.yaml && commit
sed 's/raft/lease/; s/500ms/5s/; s/5s, crash/8s, for: 9s, crash/' tests/raft.yaml >tests/lease.yaml && rm tests/raft.yaml
judged 0 'passed/unchanged passed/missing' tests --against HEAD
# Among equal faults, the settings decide.
fresh && test_file slow.yaml 'raft: {election_timeout: 400ms..800ms}' && commit
git mv tests/crash.yaml tests/z.yaml && git mv tests/slow.yaml tests/a.yaml
judged 0 'passed/unchanged passed/unchanged' tests --against HEAD
# A copy is new, and a renamed base is no old version of a test without faults.
fresh && commit && test_file slow.yaml 'raft: {election_timeout: 400ms..800ms}'
git mv base.yaml cluster.yaml && sed -i s/base.yaml/cluster.yaml/ tests/* && echo 'extends: ../cluster.yaml' >tests/idle.yaml
judged 0 'passed/unchanged passed/missing passed/missing' tests --against HEAD
# A file from outside the suite needs the name or the content of the test.
fresh && mkdir -p docs/examples && sed 's|\.\./|../../|; s/crash:/isolate:/' tests/crash.yaml >docs/examples/lan.yaml && commit
sed 's|\.\./\.\./|../|' docs/examples/lan.yaml >tests/wan.yaml && rm -r docs && slow
judged 1 'worse/compared worse/compared' tests --against HEAD
git checkout -q base.yaml && echo 'raft: {election_timeout: 600ms..1200ms}' >>tests/wan.yaml
judged 0 'passed/unchanged passed/missing' tests --against HEAD
mv tests/wan.yaml tests/lan.yaml
judged 1 'passed/unchanged worse/compared' tests --against HEAD
# If the whole suite has moved, no file is outside.
fresh && commit && git mv tests checks && git mv checks/crash.yaml checks/leader.yaml
echo 'raft: {election_timeout: 600ms..1200ms}' >>checks/leader.yaml
judged 1 worse/compared checks --against HEAD

# Git finds a renamed test whose fault has gained a key, also after a plain `mv`, and in a folder.
fresh && printf '%s\n' 'extends: ../base.yaml' faults: '  - at: 1s..1500ms' '    crash: leader' 'expect: [split_brain == 0]' >tests/crash.yaml
commit && rm -rf ../before && cp -r . ../before
mv tests/crash.yaml tests/leader.yaml && sed -i 's/^    crash/    for: 2s\n&/' tests/leader.yaml && slow
judged 1 worse/compared tests --against HEAD && is 'files[0].renamed_from' crash.yaml && is removed '[]'
judged 1 worse/compared tests --against ../before/tests
commit && judged 1 worse/compared tests --against HEAD^
# A move with an edited goal needs no git, with or without faults.
fresh && printf '%s\n' 'extends: ../base.yaml' 'expect: [elections == 0]' >tests/idle.yaml && commit
mv tests/crash.yaml tests/a.yaml && mv tests/idle.yaml tests/b.yaml
sed -i 's/^expect.*/expect: [safety_violations == 0, leader_overlaps == 0, startup_time < 1m]/' tests/?.yaml && slow
judged 1 'worse/compared passed/compared' tests --against HEAD && is 'files[1].renamed_from' idle.yaml
# An unrelated test is new, although its fault has the same keys, or neither has any.
fresh && printf '%s\n' 'extends: ../base.yaml' 'expect: [elections == 0]' >tests/idle.yaml && commit && rm tests/*
printf '%s\n' 'algorithm: lease' 'cluster: {nodes: 2}' 'duration: 60s' 'expect: [leader_overlaps == 0]' | tee tests/calm.yaml >tests/lease.yaml
echo 'faults: [{at: 20s..25s, crash: leader}]' >>tests/lease.yaml
judged 0 'passed/missing passed/missing' tests --against HEAD && is removed '["crash.yaml","idle.yaml"]'

# ---- A harder test is no regression ----
fresh && sed -i 's/crash: leader/for: 50ms, pause: leader/' tests/crash.yaml && commit && sed -i s/50ms,/100ms,/ tests/crash.yaml
judged 0 passed/other_faults tests --against HEAD
judged 1 failed/other_faults tests --against HEAD --set 'expect=[downtime.max < 70ms]'
judged 0 passed/compared tests --against HEAD --set 'network.loss=0%' && is 'files[0].comparison.variants[0].difference' ''
judged 1 worse/compared tests --against HEAD --set raft.election_timeout=60ms..80ms --set raft.heartbeat_interval=10ms
fresh && commit && sed -i /^faults/d tests/crash.yaml
judged 1 undecided/compared tests --against HEAD
# The faults in the runs count, and not the entries in the file.
faults() { test_file crash.yaml && sed -i "s/^faults.*/faults: [$1]/" tests/crash.yaml; }
once='{at: 1s, for: 500ms, pause: leader}' recurring='{at: 1s, every: 1s, for: 500ms, pause: leader}'
fresh && faults "$recurring" && commit && faults "$once"
judged 1 undecided/compared tests --against HEAD
judged 0 passed/other_faults tests --against HEAD --set "faults=[$recurring]" --set duration=3s
judged 0 passed/other_faults tests --against HEAD --set "faults=[${recurring/500ms/600ms}]" --set duration=3s
ends_with 1 compare tests --against HEAD --runs 20 && says 'fewer faults'
faults "$once, ${once/1s/2s}" && commit && faults "$recurring"
judged 0 passed/other_faults tests --against HEAD
fresh && commit && sed -i 's/^faults.*/chaos: {faults: 6}/' tests/crash.yaml
judged 0 passed/other_faults tests --against HEAD --set duration=15s
# A shorter run excuses fewer repetitions, but no deleted entry.
fresh && faults "$once, {at: 3500ms, every: 1s, for: 300ms, isolate: leader}" && commit && faults "$once"
judged 1 undecided/compared tests --against HEAD --set duration=3s
# A file that only the faults read belongs to them.
fresh && faults "${once/500ms/50ms}" && commit && printf '%s\n' 60ms 70ms >tests/pauses.txt
faults "${once/500ms/empirical(pauses.txt)}" && git add -A
judged 0 passed/other_faults tests --against HEAD
commit && printf '%s\n' 90ms 100ms >tests/pauses.txt
judged 0 passed/other_faults tests --against HEAD
# The result says if the old settings cannot get the new faults.
keeps_faults() { ends_with "$1" compare tests --against HEAD --runs 20 --set network.loss=0% && says 'its own faults' && omits 'ran with'; }
keeps_faults 1
git checkout -q tests && echo 'network: {latency: empirical(pauses.txt)}' >>tests/crash.yaml && commit
printf '%s\n' 90ms 100ms >tests/pauses.txt
judged 1 worse/compared tests --against HEAD
fresh && faults "$once" && echo 'draw: {faults.0.for: [40ms, 50ms]}' >>tests/crash.yaml && commit && sed -i 's/at: 1s/at: 2s/' tests/crash.yaml
keeps_faults 0
# Such a file can also make the faults rarer.
fresh && faults "${recurring/every: 1s/every: empirical(gaps.txt)}" && printf '%s\n' 1s 1100ms >tests/gaps.txt && commit
printf '%s\n' 1m 2m >tests/gaps.txt
judged 1 undecided/compared tests --against HEAD

# ---- The repair of one variant excuses no other ----
fresh && test_file crash.yaml 'variants: [{name: five, set: {cluster.nodez: 5}}]' && commit && sed -i s/nodez/nodes/ tests/crash.yaml
judged 0 passed/compared tests --against HEAD
slow && judged 1 worse/compared tests --against HEAD

# ---- Names ----
fresh && mkdir main && echo 'replicas: 3' >main/values.yaml && commit && slow
refuses 'both a path and a git revision' compare tests --against main
refuses 'no old version' compare tests --against ./main
judged 1 worse/compared tests --against 'main^0'
mkdir "$work/copy" && cp -r tests "$work/copy/old"
lost 'old folder' tests --against "$work/copy/old"

# ---- Files that git does not track ----
fresh && echo base.yaml >.gitignore && commit
lost 'git does not track base.yaml' tests --against HEAD
git mv tests/crash.yaml tests/leader.yaml
lost 'git does not track base.yaml' tests --against HEAD
git add -f base.yaml && commit
judged 0 passed/invalid tests --against HEAD^
fresh && test_file crash.yaml 'network: {latency: empirical(delays.txt)}' && commit && printf '%s\n' 1ms 2ms >tests/delays.txt
lost 'git does not track tests/delays.txt' tests --against HEAD
fresh && sed -i s/base/bsae/ tests/crash.yaml && commit && test_file crash.yaml
judged 0 passed/invalid tests --against HEAD
fresh && echo tests/ >.gitignore && commit
lost 'git ignores this test' tests --against HEAD
mkdir links && ln -s ../tests/crash.yaml links && commit
lost 'git ignores this test' links --against HEAD

# A folder can be there, and lack the file that matters.
fresh && mkdir deploy && echo 'etcd.yml' >deploy/.gitignore && echo 'Rendered files' >deploy/README
printf '%s\n' 'name: a' 'initial-cluster: a=http://a:2380,b=http://b:2380,c=http://c:2380' 'election-timeout: 500' >deploy/etcd.yml
printf '%s\n' 'extends: deploy/' 'duration: 6s' >base.yaml && sed -i s/1s..1500ms/3s/ tests/crash.yaml && commit
lost 'git does not track deploy/etcd.yml' tests --against HEAD
git add -f deploy && commit && sed -i s/500/1000/ deploy/etcd.yml && echo 'secret' >deploy/peer.key
judged 1 worse/compared tests --against HEAD
sed -i /election-timeout/d deploy/etcd.yml && commit && echo 'ETCD_ELECTION_TIMEOUT=1000' >deploy/local.env
lost 'git does not track deploy/local.env' tests --against HEAD

# ---- Links and absolute paths lead to the old files ----
fresh && mkdir real && mv base.yaml real && ln -s real linked && ln -s "$PWD/linked/base.yaml" base.yaml && ln -s loop.yaml loop.yaml
commit && slow real/base.yaml
judged 1 worse/compared tests --against HEAD
fresh && sed -i "s|\.\./base|$PWD/base|" tests/crash.yaml && commit && slow
judged 1 worse/compared tests --against HEAD

# ---- Submodules ----
git init -q -b main "$work/settings" && cd "$work/settings" && base 150ms..300ms && commit
fresh && rm base.yaml && sed -i 's|\.\./|../settings/|' tests/crash.yaml
local_git submodule -q add "file://$work/settings" settings && commit
(cd "$work/settings" && slow && commit) && local_git -C settings pull -q && commit
local_git clone -q --recurse-submodules --shallow-submodules "file://$PWD" "$work/shallow"
lost 'fetch that submodule' "$work/shallow/tests" --against HEAD^
git mv settings moved && sed -i s/settings/moved/ tests/crash.yaml
judged 1 worse/compared tests --against HEAD^

# ---- Only the needed files pass through their filters, by the old attributes ----
fresh && git config filter.broken.clean cat && git config filter.broken.smudge false && git config filter.broken.required true
git config filter.secret.clean 'tr a-z n-za-m' && git config filter.secret.smudge 'tr a-z n-za-m'
printf '%s\n' '*.bin filter=broken' 'base.yaml filter=secret' >.gitattributes && echo large | tee model.bin >tests/picture.bin
commit && slow
judged 1 worse/compared tests --against HEAD
echo '*.bin filter=broken' >.gitattributes
judged 1 worse/compared tests --against HEAD
echo 'base.yaml filter=broken' >.gitattributes && commit
ends_with 3 compare tests --against HEAD && says 'git cannot copy'

echo 'no comparison loses its old version'
