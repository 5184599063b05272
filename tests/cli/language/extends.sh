#!/usr/bin/env bash
# extends.sh CONCLAVE: a scenario builds on other scenarios, and reads no file outside its checkout.
source "$(dirname "$0")/../../library"
mkdir -p "$work"/repo/{.git,tests,common}
cd "$work/repo"

write() { printf '%s\n' "${@:2}" >"$1"; }
rows() { [ "$(sqlite3 "$1" "$2")" = "$3" ] || fail "$2 gives $(sqlite3 "$1" "$2"), not $3"; }
# The merged scenario of a file goes to `merged`.
merges() {
    rm -f m.db
    ends_with 0,1 run "$@" --seed 1 --db m.db
    sqlite3 m.db 'SELECT scenario_text FROM run' >merged
}
write common/base.yaml 'scenario: base' 'algorithm: raft' 'raft: {election_timeout: 200ms..400ms, pre_vote: true}' 'duration: 3s' \
    'cluster: {nodes: 3, overrides: {n1: {raft.pre_vote: false}}}' 'network: {latency: 2ms, loss: 1%}' 'expect: [split_brain == 0]' \
    'bully: {takeover: false}' 'variants: [{name: b, set: {algorithm: bully}}]'
write tests/a.yaml 'extends: ../common/base.yaml' 'raft: {pre_vote: false}' 'network: {loss: null}' \
    'faults: [{at: 1s, crash: leader}]' 'expect: [elections == 1]'

# ---- Merging ----
write plain.yaml 'algorithm: raft' 'raft: {election_timeout: 200ms..400ms}' 'duration: 3s' 'cluster: {nodes: 3}' \
    'network: {latency: 2ms}' 'faults: [{at: 1s, crash: leader}]'
ends_with 0 run plain.yaml --json && hash=$(json trace_hash)
ends_with 0 run tests/a.yaml --json && is trace_hash "$hash" && is scenario a.yaml
is 'expectations[0].text' 'split_brain == 0' && is 'expectations[1].text' 'elections == 1'
ends_with 0 check tests/a.yaml --json && is variants 0
ends_with 0 check tests/a.yaml && matches 'raft.election_timeout +common/base.yaml:3' 'raft.pre_vote +tests/a.yaml:2' 'expect.1 +tests/a.yaml:5'
write tests/etcd.yaml 'extends: a.yaml' 'system: etcd' 'duration: 9s' 'faults: [{at: 4s, stop: leader}]' 'expect: null'
merges tests/etcd.yaml && inside merged omits 'raft|bully|crash|expect|extends' && inside merged says 'latency: 2ms'
# Of several bases, later ones win. A base that two of them share counts once, below both.
write common/slow.yaml 'extends: base.yaml' 'network: {latency: 9ms}'
write common/clean.yaml 'extends: base.yaml' 'network: {loss: null}'
write common/five.yaml 'cluster: {nodes: 5}'
write both.yaml 'extends: [common/slow.yaml, common/clean.yaml, common/five.yaml]'
merges both.yaml && inside merged says 'network: {latency: 9ms}' 'nodes: 5' && rows m.db 'SELECT count(*) FROM expectation' 1
merges both.yaml --set cluster.nodes=4 && rows m.db 'SELECT nodes FROM run' 4
# A key without a colon is a mistake, and no removal.
for entry in 'network: {loss:50%}' 'raft: {pre_vote}'; do
    write typo.yaml 'extends: plain.yaml' "$entry"
    refuses 'typo.yaml:2:' check typo.yaml
done
write bare.yaml 'extends: plain.yaml' 'faults :' 'network: {latency: }' 'settle:'
merges bare.yaml && inside merged omits 'faults|latency|settle'
# The command line can choose an algorithm whose section only the base's variants use.
merges tests/a.yaml --set algorithm=bully --set 'expect=[]' && inside merged says 'takeover: false'
ends_with 0 sweep tests/a.yaml --runs 1 --vary algorithm=raft,bully --set 'expect=[]' --db chosen.db
rows chosen.db "SELECT algorithm FROM run WHERE scenario_text LIKE '%takeover%'" bully
ends_with 0 replay chosen.db 2
# A node's setting replaces that of the base in the other notation.
write disks.yaml 'extends: plain.yaml' \
    'cluster: {overrides: {n1: {disk: {lie: 0%}, disk.sync: 7ms}, n2: {disk: {sync: 7ms}}, n3: {disk.sync: 7ms}}}'
write respelt.yaml 'extends: disks.yaml' 'cluster: {overrides: {n1: {disk: {sync: 9ms}}, n2: {disk.sync: null}, n3: {disk: null}}}'
merges respelt.yaml && inside merged omits 7ms && inside merged says '{lie: 0%, sync: 9ms}'
write quoted.yaml 'extends: plain.yaml' 'scenario: "null"'
merges quoted.yaml && ends_with 0 replay m.db 1

# ---- The command line replaces the base ----
sed 's/nodes: 3/nodes: 7/' common/base.yaml >../outside.yaml
merges tests/a.yaml --set extends=../outside.yaml && rows m.db 'SELECT nodes FROM run' 7
ends_with 0 replay m.db 1
refuses 'cannot replace the base' run m.db 1 --set extends=common/base.yaml
vary=(sweep tests/a.yaml --runs 2 --vary 'extends=common/base.yaml,../outside.yaml' --db v.db)
ends_with 0 "${vary[@]}" && rows v.db 'SELECT group_concat(nodes) FROM run' 3,3,7,7
ends_with 0 "${vary[@]}" --resume
write variant.yaml 'extends: plain.yaml' 'variants: [{name: x, set: {extends: both.yaml}}]'
refuses '--vary extends=' check variant.yaml

# ---- Files that a base names, and results without the base ----
write common/times.txt 1ms 2ms 3ms
write common/measured.yaml 'extends: base.yaml' 'network: {latency: empirical(times.txt)}'
ends_with 0 fuzz tests/a.yaml --set extends=common/measured.yaml --runs 2 --jobs 1
ends_with 0 shrink tests/a.yaml --set extends=common/measured.yaml --for 'elections > 0' -o ticket.yaml
write tests/times.txt 5ms
refuses 'is another file' check tests/a.yaml --set extends=common/measured.yaml --set 'disk.sync=empirical(times.txt)'
ends_with 0 run tests/a.yaml --db kept.db
ends_with 0 shrink tests/a.yaml --for 'elections > 0' -o ticket2.yaml
refuses common/base.yaml run tests/a.yaml --junit common/base.yaml
mv common away
ends_with 0 replay kept.db 1
ends_with 0 run ticket2.yaml
refuses 'tests/a.yaml:1:10: cannot read the base' run tests/a.yaml
ends_with 0 run tests/a.yaml --set extends=away/base.yaml
mv away common

# ---- A suite skips a file that is only a base ----
rm tests/etcd.yaml
write tests/b.yaml 'extends: a.yaml' 'seed: 2'
write tests/c.yaml 'extends: [a.yaml, ../common/five.yaml]'
ends_with 0 run tests common/five.yaml --json && is outcomes.passed 3 && is 'scenarios[0].file' tests/a.yaml
# A base with goals is a test, also without faults.
write calm.yaml 'algorithm: raft' 'cluster: {nodes: 3}' 'duration: 2s' 'expect: [elections == 1]'
write crash.yaml 'extends: calm.yaml' 'faults: [{at: 1s, crash: leader}]'
ends_with 1 run calm.yaml crash.yaml --json && is outcomes.passed 1 && is outcomes.failed 1

# ---- Errors ----
write common/wrong.yaml 'extends: base.yaml' 'network: {latncy: 1ms}'
refuses 'common/wrong.yaml:2:11: unknown key `latncy`' run tests/a.yaml --set extends=common/wrong.yaml
mkdir circle chain
write circle/a.yaml 'extends: b.yaml'
write circle/b.yaml 'extends: a.yaml'
ends_with 2 run circle --json && is outcomes.wrong 2 && says 'form a circle'
cp plain.yaml chain/0.yaml
for i in {1..16}; do write "chain/$i.yaml" "extends: $((i - 1)).yaml"; done
ends_with 0 check chain/15.yaml
refuses 'at most 16 files' check chain/16.yaml

# ---- A scenario is untrusted ----
ln -s ../outside.yaml link.yaml
for path in ../outside.yaml "$work/outside.yaml" link.yaml; do
    write escape.yaml "extends: $path"
    refuses 'must lie in' run escape.yaml
done
(cd tests && ends_with 0 run a.yaml)
rmdir .git
(cd tests && refuses 'must lie in' run a.yaml)
ends_with 0 run tests/a.yaml
mkfifo pipe
write secret.txt 'password: sesame' 'user: [sesame'
for path in pipe secret.txt; do
    write other.yaml "extends: $path"
    ends_with 2 run other.yaml && omits sesame
done
# Some keys of these files are also sections of a scenario.
write secrets.yaml 'vault: {token: sesame}' 'consul: {token: sesame}' 'github_token: sesame'
write broken.yaml 'vault: {token: sesame}' 'consul: [sesame'
write values.yaml 'cluster: {nodes: sesame}'
for path in secrets.yaml broken.yaml values.yaml; do
    write other.yaml "extends: [plain.yaml, $path]"
    ends_with 2 run other.yaml && matches "$path:[0-9]" && omits sesame
    ends_with 2 check other.yaml && omits sesame
done
