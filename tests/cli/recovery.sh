#!/usr/bin/env bash
# recovery.sh CONCLAVE: the steps for an emergency save what is left, and warn, before they lose data.
source "$(dirname "$0")/../library"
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

restore=('snapshot save' warning: 'snapshot restore' --name --initial-advertise-peer-urls --initial-cluster 'member list')
in_order etcd lost_quorum "${restore[@]}"
in_order kubernetes no_store "${restore[@]}"
in_order zookeeper lost_quorum dataLogDir warning: 'Mode: follower' warning: 'Only if no server has data'
in_order kafka_zookeeper no_store dataLogDir warning: 'is a follower'
in_order curator no_store dataLogDir warning: 'is a follower'
for system in consul nomad vault; do
    in_order $system lost_quorum 'cp -a' warning: non_voter peers.json list-peers
done
in_order mongodb lost_quorum reconfigForPSASet 'Back up' warning: 'force: true' arbiterOnly
in_order patroni no_store 'snapshot save' warning: initial-cluster-token
in_order patroni no_candidate copy warning: nofailover warning: --candidate
for emergency in two_leaders lost_writes; do
    in_order patroni $emergency 'Before you repair the network' 'cp -a' warning: 'then repair the network'
done
in_order redis_sentinel no_candidate SAVE warning: 'REPLICAOF NO ONE'
for emergency in two_leaders lost_writes; do
    in_order redis_sentinel $emergency --rdb warning: 'epair the network'
done

# JSON has the steps, their commands and the placeholders in them as data, and also as one text.
cp "$root"/tests/cli/recovery/* .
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
    '^   `<FILE>` is a new file\.$' '^Tried with store 1\.2\. Source: its manual\.$'
[ "$(grep -c '`<HOST>` is the survivor' page.md)" = 1 ] || fail "the page does not explain <HOST> once"
ends_with 0,1 review cluster.yaml -o page.html
inside page.html matches '<li>Bring &lt;b&gt;members' '<pre>store restore &lt;FILE&gt;</pre>'

# A file may have only texts, as those for version 0.4.0 do.
sed -i '/^placeholders:/,$d' store.yaml
echo 'recovery: [{after: lost_quorum, recognise: It hangs., do: Wait., source: its manual}]' >>store.yaml
ends_with 0,1 review cluster.yaml -o page.md --json
is 'recovery[0].do' Wait.
inside page.md matches '^1\. Wait\.$' '^Conclave has not tried these steps\.'
