#!/usr/bin/env bash
# review.sh CONCLAVE: `conclave review` presents what `survive` and `tune` find, for scenarios and configurations.
# shellcheck source=tests/cli/operate/helpers/review
source "$(dirname "$0")/helpers/review"

# A healthy configuration has nothing to change, also through a pipe.
review 0 - -o page.html --json <etcd.yml
verdict nothing_to_change
is mistakes '[]'
cp out healthy.json
answers maintenance no
inside page.html omits SECRET
inside page.html says '<code>conclave logs</code>'
inside page.html omits '<script|<link|src=|href=|url\('
inside page.html says 'class="point now"'
inside page.html says 'endpoint status -w table'

# The folded commands run with the folded scenario.
review 0 etcd.yml -o page.md --set election-timeout=1500 --set cluster.nodes=2 --json
awk '/<summary>The scenario/ { inside = 1 } inside && /^```/ { fences++; next } fences == 1' page.md >cluster.yaml
inside cluster.yaml says 'election-timeout: 1500'
command=$(grep -m1 '^conclave run cluster.yaml' page.md)
eval "\"\$conclave\" ${command#conclave} --json" >run.json 2>err || [ $? = 1 ]
inside run.json is 'harms[0].harm' stays_down

# Two members need a third one.
verdict change
adds_members_up_to 3
is 'recovery[0].after' lost_quorum
knows_recovery

# A cluster that cannot work gets no praise.
echo '{duration: 1m, algorithm: raft, cluster: {nodes: 3}, network: {loss: 100%}}' >dead.yaml
review 0 dead.yaml -o page.html --json
verdict no_cure
is failures '[]'
answers split_brain not_checked
inside page.html omits 'nothing to change|Survives|Keep'

# Files that do not fit together come first, and get no praise; the exit status stays.
for name in a b c; do
    mkdir "$name"
    printf '%s\n' 'server = true' "node_name = \"$name\"" 'bootstrap_expect = 3' "encrypt = \"SECRET${name/c/a}\"" >"$name/consul.hcl"
done
review 0 "$PWD"/?/consul.hcl -o page.md --json
verdict cannot_tell
is 'mistakes[0].kind' auth
is 'mistakes[0].members[0]' b
is 'mistakes[0].evidence[0]' "$PWD/b/consul.hcl:4"
is failures '[]'
answers partitions not_checked
inside page.md says 'b/consul.hcl:4'
inside page.md omits "SECRET|Survives|$PWD"
keys="(SELECT group_concat(key) FROM (SELECT key FROM json_each(j) ORDER BY key))"
holds "$keys = '$(sqlite3 :memory: "SELECT $keys FROM (SELECT CAST(readfile('healthy.json') AS TEXT) AS j)")'"
"$conclave" import ./?/consul.hcl -o mistaken.yaml --quiet
review 1 mistaken.yaml --require 'downtime.max < 1ms'
says 'check 1 misconfiguration first' 'b differs from a and c' FAIL
omits '[Ss]urvives the'

# Without its mistake, the imported cluster gets a normal review.
review 0 mistaken.yaml --set 'observed.mistakes=[]' --budget 1h
says 'assumes that the members can reach'
omits Mistake

sed 's/kind: membership/kind: members/' "$root/scenarios/systems/consul.yaml" >consul.yaml
refuses 'needs a known `kind`' review a/consul.hcl --system ./consul.yaml

# Variants stand side by side, --require decides the status, and users' text stays text.
cat >variants.yaml <<'END'
scenario: "<script>alert(1)</script> ```"
duration: 1m
algorithm: raft
cluster: {nodes: 3, regions: {"<b>": [n1], "ööööööööööööööööööööööööööööööööööööööööö": [n2, n3]}}
variants: [{name: "<i>one"}, {name: "two|", set: {cluster.regions: {}}}]
END
review 1 variants.yaml --require 'downtime.max < 10ms' -o page.html
says '<i>one two|'
says FAIL
inside page.html omits '<script|<b>"|<i>one'
iconv -f UTF-8 -t UTF-8 page.html >/dev/null
review 0 variants.yaml --variant 'two|' --require 'safety_violations == 0' -o -
says '````'

# Mistakes cost no experiment, and leave no file.
mkdir empty
review 2 variants.yaml --alerts empty/a.yml -o empty/a.md
inside err says 'choose it with --variant'
review 2 etcd.yml -o empty/a.pdf
review 2 quickstart --nodes 3
inside err says 'is a scenario, but --nodes'
review 2 etcd.yml --set election-timeot=1
inside err says 'no setting `election-timeot`'
review 2
[ -z "$(ls empty)" ] || fail "files remain"

# A recording may be anywhere.
"$conclave" probe --duration 20ms -o stalls.csv >/dev/null 2>&1
(cd empty && TMPDIR=$PWD review 0 --system curator --nodes 2 --stalls ../stalls.csv -o ../page.md --json)
[ -z "$(ls empty)" ] || fail "files remain"
knows_recovery
