#!/usr/bin/env bash
# review.sh CONCLAVE: `conclave review` presents what `survive` and `tune` find, for scenarios and configurations.
source "$(dirname "$0")/../library"
cd "$work"
export CONCLAVE_SCENARIOS=$root/scenarios LC_ALL=C.UTF-8 COLUMNS=100
scenarios=$root/tests/transcripts/scenarios

# A review takes about a second. So one review serves several checks where it can.
review() { ends_with "$1" review "${@:2}"; } # status, argument…
answers() { # check, answer
    holds "(SELECT value ->> 'answer' FROM json_each(j, '\$.checklist') WHERE value ->> 'check' = '$1') = '$2'"
}
verdict() { is 'verdicts[0].verdict' "$1"; }
adds_members_up_to() { is 'changes[0].settings[0].key' cluster.nodes && is 'changes[0].settings[0].value' "$1"; }
# Each failure that needs a person has the makers' steps.
knows_recovery() { holds "NOT EXISTS (SELECT 1 FROM json_each(j, '\$.recovery') WHERE value ->> 'do' IS NULL)"; }

# A healthy configuration has nothing to change, also through a pipe.
printf '%s\n' 'name: a' 'initial-cluster: a=http://a:2380,b=http://b:2380,c=http://c:2380' 'auth-token: SECRET' >etcd.yml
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

end_of_smoke_test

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
review 1 dead.yaml -o page.html --json
verdict no_cure
is failures '[]'
answers split_brain not_checked
inside page.html omits 'nothing to change|Survives'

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
omits Survives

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

# The rest tries more systems and changes.
in_ci || exit 0

# Without its mistake, the imported cluster gets a normal review.
review 0 mistaken.yaml --set 'observed.mistakes=[]' --budget 1h
says 'assumes that the members can reach'
omits Mistake

# A cure with the present timeouts does not hide behind the point "now".
echo '{duration: 3m, system: etcd 3.4, cluster: {nodes: 3}, faults: [{every: 30s, for: 8s, isolate: follower}]}' >old.yaml
review 0 old.yaml -o page.html
inside page.html says 'r="14" class="point chosen"'

# The figures are those of survive, and the changes are ready to paste.
review 0 "$scenarios/patroni-witness.yaml" --json
"$conclave" survive "$scenarios/patroni-witness.yaml" --json >survive.json
for key in crash harms assumptions failures rides_out; do is $key "$(inside survive.json json $key)"; done
is 'changes[0].steps[0].lines' 'patronictl -c <PATRONI_YML> edit-config --force -s failsafe_mode=true'
is 'changes[1].steps[0].commands[0]' 'patronictl -c <PATRONI_YML> edit-config --force -s synchronous_mode=true'
is 'changes[1].steps[0].placeholders[0].name' '<PATRONI_YML>'
is 'changes[0].optional' 0
is 'changes[1].optional' 1
answers split_brain by_timing
answers renewal no
answers stalls not_checked

# A change has the user's lines and names, and no command that an operator would undo.
printf '%s\n' 'port 5000' 'sentinel monitor cache a 6379 3' 'sentinel down-after-milliseconds cache 5000' >sentinel.conf
printf '%s\n' 'replicaof a 6379' 'port 6379' >redis.conf
review 0 sentinel.conf redis.conf --nodes 3 --json
is 'changes[0].steps[0].commands[0]' 'redis-cli -h <SENTINEL_HOST> -p 5000 SENTINEL SET cache quorum 2'
is 'changes[1].steps[0].edits[0].file' redis.conf
is 'changes[1].steps[0].edits[0].action' add
printf '%s\n' 'kind: postgresql' 'spec:' '  numberOfInstances: 2' '  patroni: {failsafe_mode: false}' >zalando.yaml
review 0 zalando.yaml -o page.md
says 'In zalando.yaml:4, replace `failsafe_mode: false` with:' 'the operator undoes'
omits edit-config
inside page.md says 'failsafe_mode: true'

# A member with settings of its own gets those of the others.
{ cat etcd.yml && printf '%s\n' 'heartbeat-interval: 1' 'election-timeout: 5'; } | sed 's/^name: a/name: b/' >hasty.yml
review 0 etcd.yml hasty.yml --json
is 'changes[0].settings[0].key' cluster.overrides
is 'changes[0].steps[0].edits[1].file' hasty.yml
is 'changes[0].steps[0].edits[1].text' 'election-timeout: 1000'

# After its changes, the cluster needs no more.
review 0 "$scenarios/patroni-witness.yaml" --json --set patroni.failsafe_mode=true --set patroni.synchronous_mode=true
verdict nothing_to_change
answers renewal yes

# A lease without fencing has two holders after a pause, and hands over only if the program asks for it.
review 0 "$scenarios/operator-slow-api.yaml" --json
answers split_brain no
answers stalls no
answers handover no
is 'verdicts[0].ruling' choose
is 'recovery[1].after' no_candidate
is 'changes[1].settings[0].key' workload.guard
is 'changes[2].settings[0].key' kubernetes.LeaderElectionReleaseOnCancel
review 0 "$scenarios/operator-slow-api.yaml" --json --set faults=[] --set kubernetes.LeaderElectionReleaseOnCancel=true \
    --set workload.guard=fencing --ride-out 1s
answers split_brain yes
answers stalls yes
answers handover yes

# A harm by design is no reason to change, but a trade and a doubt are no praise.
review 0 --system keepalived --nodes 2 --set track_script=true -o page.md --json
answers handover yes
verdict nothing_to_change
holds "j ->> '\$.verdicts[0].headline' LIKE '%split brain%'"
knows_recovery
review 0 "$scenarios/etcd-slow-disk.yaml" --json
verdict no_cure
holds "json_array_length(j, '\$.changes') = 1 AND j ->> '\$.changes[0].optional'"
review 0 "$scenarios/etcd-two-of-four.yaml" --json
adds_members_up_to 5
review 0 etcd.yml --set election-timeout=100 --set heartbeat-interval=20
says 'cannot tell' 'only if no' # JSON lacks this condition

# A shutdown that waits for the timeout is no handover, even if a crash costs much more.
review 0 "$root/tests/import/samples/rs-conf-mongosh.txt" --json
answers handover no

# A guard that the algorithm does not have prevents no split brain.
review 0 quickstart --set algorithm=bully --set cluster.nodes=2 --set faults=[] --json
answers split_brain by_timing

# The output of a status command is no configuration.
echo '| 10.0.0.3:2379 | false | etcdserver: no leader |' >status.txt
review 0 status.txt --system etcd --nodes 3 --json
verdict cannot_tell

# Members that bind only loopback share a machine. A script can start a second set, whose files have the same names.
mkdir red
for member in 0 1 2; do
    printf 'replication: {replSetName: red}\nnet: {bindIp: 127.0.0.1, port: 2710%s}\n' $member >red/r$member.yml
done
printf 'mongod -f ./%s.yml\n' {red,blue}/r{0,1,2} >start.sh
review 0 red/*.yml start.sh
says 'mongodb with 3 servers' 'Does not survive the loss of machine m1' 'or cannot form a cluster'
omits 'any one machine'

# A fix names the version that it needs, unless the cluster is known to have it.
patroni_from() { printf 'services:\n' && printf "  %s: {image: '$1', environment: {PATRONI_SCOPE: shop}}\n" a b; }
review 0 - < <(patroni_from example/patroni:2.1.4)
says 'Choose failsafe_mode true, after an upgrade to patroni 3.0 or later'
review 0 - < <(patroni_from example/patroni:3.2.1)
says 'Choose failsafe_mode true'
omits 'or later'
review 0 - < <(patroni_from example/patroni:14.2) # the version of PostgreSQL
says 'it needs version 3.0 or later'
ends_with 0 import - < <(patroni_from example/spilo-15:2.1.9)
matches '^system: patroni *(#.*)?$'

# The other systems know their recovery, too.
for system in $(system_names); do
    [[ $system != @(etcd|keepalived|curator) ]] || continue # two members of these had their review above
    review 0 --system "$system" --nodes 2 -o page.md --json
    knows_recovery
done
