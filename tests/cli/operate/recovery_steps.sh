#!/usr/bin/env bash
# recovery_steps.sh CONCLAVE: the steps for an emergency save what is left, and warn, before they lose data.
source "$(dirname "$0")/../../library"
cd "$work"

# in_order SYSTEM EMERGENCY TEXT…: the steps for this emergency in the system's file have the texts in this order.
in_order() {
    local text rest
    rest=$(sed -n "/^  - after: $2\$/,/^    source:/p" "$root/scenarios/systems/$1.yaml" | sed -n '/^    do:/,$p' | tr -s '\n ' ' ')
    for text in "${@:3}"; do
        [[ $rest == *"$text"* ]] || fail "$1, $2: '$text' is missing, or comes too early"
        rest=${rest#*"$text"}
    done
}

restore=('snapshot save' warning: 'snapshot restore' --wal-dir --name --initial-advertise-peer-urls --initial-cluster
    'also `wal-dir`' 'member list')
in_order etcd lost_quorum "${restore[@]}"
in_order kubernetes no_store "${restore[@]}" 'highest token' 'Start the API servers'
in_order zookeeper lost_quorum dataLogDir warning: 'Mode: follower' warning: 'only if no server has any data'
in_order kafka_zookeeper no_store dataLogDir warning: 'is a follower'
in_order curator no_store dataLogDir warning: 'is a follower'
for system in consul nomad vault; do
    in_order $system lost_quorum 'cp -a' warning: non_voter peers.json list-peers
done
in_order mongodb lost_quorum reconfigForPSASet 'Back up' warning: 'force: true' arbiterOnly
in_order patroni no_store 'snapshot save' warning: initial-cluster-token
in_order patroni no_candidate 'back up' warning: nofailover warning: --candidate
for emergency in two_leaders lost_writes; do
    in_order patroni $emergency 'Before you repair the network' 'cp -aL' warning: 'then repair the network'
done
lift=(warning: NOREPLICAS 'min-replicas-to-write 0' 'min-replicas-to-write <REPLICAS>')
in_order redis_sentinel lost_quorum warning: FAILOVER "${lift[@]}"
in_order redis_sentinel no_candidate SAVE warning: 'REPLICAOF NO ONE' "${lift[@]}"
for emergency in two_leaders lost_writes; do
    in_order redis_sentinel $emergency --rdb warning: 'epair the network'
done
in_order consul_lock no_store 'Stop all instances' 'back up' warning: 'highest token' 'different value'
in_order etcd_lock no_store 'Take a snapshot' 'Stop all instances' warning: 'highest token' 'unrelated key'
in_order postgres_lock no_store 'Stop the holder' warning: Promote 'highest token'
in_order postgres_lock no_candidate 'holder has stopped' warning: 'Terminate that backend'
in_order redis_lock no_store 'Stop all instances' warning: 'highest token'
in_order redis_lock no_candidate 'Stop that holder' warning: 'Delete the key'

# JSON has the steps, their commands and the placeholders in them as data, and also as one text.
cp "$root"/tests/cli/operate/recovery/* .
ends_with 0,1 review cluster.yaml -o page.md --json
is 'recovery[0].sign.commands[0]' 'store status <HOST>'
is 'recovery[0].steps[2].warning' 'this loses writes.'
is 'recovery[0].steps[2].commands[0]' 'store restore <FILE>'
is 'recovery[0].placeholders[#-1].name' '<FILE>'
is 'recovery[0].tried_with' 'store 1.2'
is 'recovery[0].recognise' 'It shows `no leader`. Run `store status <HOST>`.'
holds "j ->> '\$.recovery[0].do' LIKE 'Bring % Warning: this loses writes. Restore. Run \`store restore <FILE>\`.'"

# A page numbers the steps, keeps their commands inside of the list, and explains each placeholder once.
inside page.md matches '^1\. Bring ' '^   ````$' '^   # no heading' '^3\. \*\*Warning: this loses writes\.\*\* Restore\.$' \
    '^   `<FILE>` is a new file\.$' '^Tested with store 1\.2\. Source: its manual\.$'
[ "$(grep -c '`<HOST>` is the survivor' page.md)" = 1 ] || fail "the page does not explain <HOST> once"
ends_with 0,1 review cluster.yaml -o page.html
inside page.html matches '<li>Bring &lt;b&gt;members' '<pre>store restore &lt;FILE&gt;</pre>'

# A setting that a drill has tried keeps the commands. The default is no setting.
printf 'members: a=10.0.0.1:1\nlog-dir: /log\nvault: off\n' >'a`b`.conf'
ends_with 0,1 review 'a`b`.conf' --system ./store.yaml -o page.md --json
holds "j ->> '\$.recovery[0].fits' AND j ->> '\$.recovery[0].depends_on[0].set' AND NOT j ->> '\$.recovery[0].depends_on[1].set'"
inside page.md matches 'store restore' '^The steps were tested with `log-dir`\. Do not rely on the steps if you have `vault`\.$'

# Another setting leaves only words, and the page says why. The backquotes of a file's name mark no code.
sed -i 's/vault: off/vault: on/' 'a`b`.conf'
ends_with 0,1 review 'a`b`.conf' --system ./store.yaml -o page.md --json
holds "NOT j ->> '\$.recovery[0].fits' AND j ->> '\$.recovery[0].placeholders' = '[]'"
is 'recovery[0].do' 'Bring <b>members</b> back. Save. Warning: this loses writes. Restore the saved file.'
inside page.md matches 'You have `vault` \(a\\`b\\`\.conf:3\): the file is encrypted\.'
! grep -E 'store (status|save|restore)' page.md || fail "the page has commands that no drill has tried"
ends_with 0,1 review 'a`b`.conf' --system ./store.yaml -o page.html
inside page.html matches '<code>vault</code> \(a`b`\.conf:3\)'

# So does a version without a drill.
for version in 1.1 1.20; do
    ends_with 0,1 review cluster.yaml --set "system=./store.yaml $version" --json
    is 'recovery[0].untried_version' "store $version"
    is 'recovery[0].recognise' 'It shows `no leader`.'
done
ends_with 0,1 review cluster.yaml --set 'system=./store.yaml 1.2.7' --json
holds "j ->> '\$.recovery[0].fits'"

# The same address is the same machine, but not an address that every machine has.
machines_of() {
    local name address number=0
    rm -f ./*.conf
    for address; do
        name=$((number++))
        ((name % 2)) || printf 'bind %s\nport 638%s\nappendonly yes\nmin-replicas-to-write 1\n' "$address" "$name" >"redis$name.conf"
        ((name % 2 == 0)) || printf 'bind %s\nport 2638%s\nsentinel monitor m 10.0.0.1 6380 2\n' "$address" "$name" >"sentinel$name.conf"
    done
    ends_with 0,1 import ./*.conf --nodes 3 -o redis.yaml
    grep -Eo '\[[ns][0-9].*\]' redis.yaml | paste -sd ' '
    rm redis.yaml
}
all='[n1, s1] [n2, s2] [n3, s3]'
[ "$(machines_of 10.0.0.{1,1,2,2,3,3})" = "$all" ] || fail "servers and sentinels with one address are apart"
[ "$(machines_of '127.0.0.1 -::1 10.0.0.1' 10.0.0.1)" = "$all" ] || fail "one machine does not stand for all"
[ "$(machines_of 10.0.0.{1,1,2,5,3,6})" = '[n1, s1]' ] || fail "different addresses share a machine"
[ "$(machines_of 0.0.0.0{,,,,,})" = '' ] || fail "0.0.0.0 counts as one machine"

# A file may have only texts, as those for version 0.4.0 do.
sed -i '/^placeholders:/,$d' store.yaml
echo 'recovery: [{after: lost_quorum, recognise: It hangs., do: Wait., source: its manual}]' >>store.yaml
ends_with 0,1 review cluster.yaml -o page.md --json
is 'recovery[0].do' Wait.
inside page.md matches '^1\. Wait\.$' '^Conclave has not tested these steps\.'
