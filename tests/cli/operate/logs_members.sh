#!/usr/bin/env bash
# logs_members.sh CONCLAVE: `logs` follows every member, gives no all-clear without evidence, and calls no guess a cause.
source "$(dirname "$0")/../../library"
logs=$root/tests/data/logs
cd "$work"

tell() { ends_with 0 logs --json --year 2026 "$@"; }
states="FROM answer, json_each(j, '\$.member_states')"
# history MEMBER STATES: the member has these states in this order.
history() {
    local found
    found=$(query "SELECT group_concat(value ->> 'state', ' ') $states WHERE value ->> 'member' = '$1'")
    [ "$found" = "$2" ] || fail "$1 was $found, not $2"
}
begins() { [[ $(json answer) == "$1"* ]] || fail "the answer does not begin with: $1"; }
# etcd MEMBER 'SECOND TEXT'…: writes the member's log.
etcd() {
    local line
    for line in "${@:2}"; do
        printf '2026-03-01 10:%02d:%02d.100000 I | %s\n' $((${line%% *} / 60)) $((${line%% *} % 60)) "${line#* }"
    done >"$1.log"
}
refusal='rafthttp: health check for peer bb could not connect: dial tcp 192.0.2.2:2380: connect: connection refused'
leads='1 raft: aa became leader at term 2' follows='1 raft: raft.node: bb elected leader aa at term 2'

# ---- The states of a member ---------------------------------------------------------------------------
# needs_rule RULE STATES: the logs give b these states, and one of them comes from the rule.
needs_rule() {
    tell a.log b.log
    history b "$2"
    holds "EXISTS (SELECT 1 $states WHERE value ->> 'rule' = '$1')"
}
etcd a "$leads" '90 raft: raft.node: aa elected leader aa at term 2'
etcd b "$follows" '20 raft: bb became follower at term 2'
needs_rule own_lines 'up unknown' # a last line alone proves nothing
etcd b "$follows" '20 osutil: received terminated signal, shutting down'
needs_rule logged_exit 'up down'
etcd b "$follows" '60 raft: newRaft bb [peers'
needs_rule later_start 'up unknown down up unknown'
etcd a "$leads" "30 $refusal" "35 $refusal" '90 raft: raft.node: aa elected leader aa at term 2'
etcd b "$follows"
needs_rule dead_port 'up unknown down unknown' # the log of b can end before its next start
etcd b "$follows" '50 raft: bb became follower at term 2'
needs_rule failed_contact 'up unreachable up unknown' # a refusal alone does not mean down
etcd b '1 raft: newRaft bb [peers' {5,10,15,20}' raft: bb is starting a new election at term 1'
etcd a "$leads"
needs_rule lone_search never_joined

# ---- The causes of a change ---------------------------------------------------------------------------
# decides RULE CAUSE FILE…: the rule gives this cause to a change.
decides() {
    tell "${@:3}"
    holds "EXISTS (SELECT 1 FROM json_each(j, '\$.leaders') WHERE value ->> 'rule' = '$1' AND value ->> 'cause' = '$2')"
}
wins=('20 raft: bb is starting a new election at term 2' '21 raft: bb became leader at term 3')
etcd b "$follows" "${wins[@]}"
decides silence silence a.log b.log
is 'leaders[1].possible_faults' '["pause","cut","disk_stall","crash"]'
etcd a '0 raft: newRaft aa [peers' "$leads" '19 raft: aa stepped down to follower since quorum is not active'
decides own_words lost_quorum a.log b.log
decides first_start startup a.log b.log
etcd a "$leads" '19 raft: aa became follower at term 2'
decides step_down resigned a.log b.log
etcd a "$leads" '18 raft: newRaft aa [peers'
decides restart crash a.log b.log
etcd a "$leads"
etcd b "$follows" "18 ${refusal/bb/aa}" "19 ${refusal/bb/aa}" "${wins[@]}"
decides leader_down exit a.log b.log
decides refused_port exit b.log
etcd b "$follows" '21 raft: bb [term 2] received MsgTimeoutNow from aa' "${wins[1]}"
decides request transfer a.log b.log
decides higher_term higher_term "$logs"/incidents/etcd-returning-follower-?.log
decides expired_session lease "$logs/kafka_zookeeper.log.gz"
nomad() { printf '2026-03-01T10:00:%s\n' "${@/ /Z [INFO]  nomad.raft: }"; }
nomad '01.000 election won: term=2' '20.010 entering follower state' >a.log
nomad '01.000 entering follower state' '20.000 entering candidate state: term=3' '20.020 election won: term=3' >b.log
decides unprompted_candidacy transfer a.log b.log

# ---- The story follows from the histories -------------------------------------------------------------
tell "$logs/members/zookeeper-two-killed.log.gz" -o killed.yaml
begins 'The logs show about 43 s without a leader'
says 'zk13 was down from 07:40:27' 'zk11 was down from 07:40:48' 'So quorum was lost: at most 1 of 3 members was available.'
is fit.verdict same
inside killed.yaml says 'kill: follower'
inside killed.yaml omits 'hiccups|isolate'
tell "$logs/members/zookeeper-wrong-port.log.gz"
says 'zk11 ran, but did not join' 'zk11 could not connect to 127.0.9.13:7289'
tell "$logs/members/etcd-two-killed.log.gz" -o restored.yaml
is fit.verdict same
says 'So quorum was lost: at most 1 of 3 members was available'
tell "$logs/members/redis-two-machines-lost.log.gz" -o lost.yaml
is fit.verdict same
inside lost.yaml says 'kill: s1' 'kill: s2'
is leaderless.cause exit
holds "j ->> '\$.periods[#-1].outage_min' BETWEEN 35 AND 37"
says 'So there was no majority: at most 1 of 3 sentinels was reachable'
omits 'passwords'

# A member that is killed three times gets three faults.
lost='rafthttp: failed to read bb on stream Message (unexpected EOF)'
etcd a "$leads" {20,50,80}" $lost"
etcd b "$follows" {30,60,90}' raft: newRaft bb [peers'
tell a.log b.log -o thrice.yaml
says 'unavailable 3 times in all'
[ "$(grep -c '^  - .*for: 10s, kill: follower' thrice.yaml)" = 3 ] || fail 'three kills' thrice.yaml

# A file gives no name, and one log does not show the number of members.
printf '2026-03-01T10:00:0%s\n' '1.000Z [ERROR] storage.raft: failed to heartbeat to: peer=192.0.2.2:8201 error="dial tcp 192.0.2.2:8201: connect: connection refused"' \
    '2.000Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down' >leader.log
tell leader.log
says 'the member in leader.log could not connect to 192.0.2.2:8201'
omits 'of 2 members'
is 'leaders[0].member' leader
printf '2026/03/01 10:00:0%s\n' '1 [INFO] raft: Node at 192.0.2.4:8300 [Candidate] entering Candidate state in term 15' \
    '2 [ERR] raft: Failed to make RequestVote RPC to {Voter 192.0.2.9:8300 192.0.2.9:8300}: dial tcp 192.0.2.9:8300: getsockopt: connection timed out' >stale.log
tell stale.log --system consul
says 'Failed to make RequestVote RPC…{Voter 192.0.2.9:8300' 'Conclave found no cause'

# ---- No all-clear without evidence --------------------------------------------------------------------
tell "$logs/members/patroni-failsafe.log.gz" -o failsafe.yaml
begins 'Requests of orders1 to the store failed from 07:46:52 to 07:47:12'
is changes 0
ends_with 0 why failsafe.yaml
inside <(head -n 1 out) says 'This run does not reproduce the incident in your logs'
etcd a "$leads" {30,35,40}" ${refusal/connect: connection refused/i/o timeout}"
etcd b "$follows"
tell a.log b.log
begins 'b was unreachable for a from 10:00:30 to the end of the logs'
etcd a "$leads" '50 rafthttp: something new is wrong with a peer'
sed -i '2s/ I | / W | /' a.log
tell a.log b.log
begins 'a logged 1 warning about its peers or its election that Conclave does not recognize; read a.log:2.'
sed -i 's/rafthttp: /mvcc: /' a.log
tell a.log b.log
begins 'The logs show only one leader'
calm='system: etcd, cluster: {nodes: 3}, duration: 10s'
refuses 'control character' run - <<<"{$calm, observed: {unexplained: \"a\\e[31m\"}}"
refuses 'did you mean `pause`' run - <<<"{$calm, observed: {possible_faults: [puase]}}"

# ---- A guess is never a cause -------------------------------------------------------------------------
tell "$logs/members/etcd-port-blocked.log.gz" -o port.yaml # the leader wrote lines while nobody reached it
is fit.verdict same
inside port.yaml says 'isolate: leader, direction: out'
is 'leaders[1].possible_faults' '["cut"]'
says 'Look for a partition'
etcd a "$leads" '22 raft: aa became follower at term 3'
etcd b "$follows" "${wins[@]}"
ends_with 0 logs a.log b.log -o guess.yaml
says 'The logs are consistent with a pause, a partition or a slow disk.'
ends_with 0 why guess.yaml
inside <(head -n 1 out) says 'The logs do not tell whether the fault was a pause, a partition'
says 'this scenario assumes a pause'
omits 'confirms'
ends_with 0 why guess.yaml --json
holds "j ->> '\$.assumptions' LIKE '%hiccups.0%'"

# A controller exits when it loses its lease, so its log ends there.
printf '%s0301 10:00:%s\n' E '16.500000 1 leaderelection.go:367] Failed to update lock: context deadline exceeded' \
    I '19.400000 1 leaderelection.go:283] failed to renew lease kube-system/manager: timed out waiting for the condition' \
    F '19.500000 1 main.go:234] leaderelection lost' >manager.log
tell manager.log -o lease.yaml
is changes 1
is fit.verdict same
says 'the member in manager.log could not renew its lease at the API server'

ends_with 0 tune killed.yaml
says 'the process of the leader is killed' 'a random follower is killed' cluster.nodes=5
printf 'name: a\nelection-timeout: 1000\n' >etcd.yml
ends_with 0 logs a.log b.log --config etcd.yml -o guess.yaml
sed -zi 's/,\s*unexplained: [^}]*//' guess.yaml # short logs get no longer timeout
ends_with 0 tune guess.yaml --json
matches 'the fault was a pause|helps against .*a partition'
ends_with 0 tune - --json <<<"{$calm, observed: {changes: 0}}"
is ruling keep
ends_with 0 tune - --json <<<"{$calm, observed: {changes: 0, unexplained: The store failed.}}"
is ruling cannot_tell
says 'The store failed.'
