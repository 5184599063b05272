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

restore=('snapshot save' Warning 'snapshot restore' --name --initial-cluster --initial-advertise-peer-urls 'member list')
in_order etcd lost_quorum "${restore[@]}"
in_order kubernetes no_store "${restore[@]}"
in_order zookeeper lost_quorum dataLogDir Warning 'Mode: follower' 'Only if no server has data' /commands/restore
in_order kafka_zookeeper no_store dataLogDir Warning 'Mode: follower'
in_order curator no_store dataLogDir Warning 'Mode: follower'
for system in consul nomad vault; do
    in_order $system lost_quorum copy Warning peers.json non_voter list-peers
done
in_order mongodb lost_quorum reconfigForPSASet 'Back up' Warning 'force: true' arbiterOnly
in_order patroni no_store 'snapshot save' Warning initial-cluster-token
in_order patroni no_candidate copy Warning nofailover 'patronictl failover'
for emergency in two_leaders lost_writes; do
    in_order patroni $emergency 'Before you repair the network' Copy 'then repair the network' Warning
done

# A page numbers the steps. In JSON, they are one text.
printf '%s\n' 'duration: 1m' 'cluster: {nodes: 1}' 'system: etcd' >one.yaml
ends_with 0,1 review one.yaml -o page.md --json
holds "j ->> '\$.recovery[0].do' LIKE 'Bring members back%snapshot save%member list%'"
inside page.md matches '^1\. Bring members back' '^3\. Warning' '^4\. .*`etcdutl snapshot restore [^`]*OWN_PEER_URL`'
