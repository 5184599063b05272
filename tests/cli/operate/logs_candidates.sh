#!/usr/bin/env bash
# logs_candidates.sh CONCLAVE: `logs` names a stale candidate that deposed the leader, and blames none that only followed its loss.
source "$(dirname "$0")/../../library"
cd "$work"

# log NAME PREFIX 'SECONDS TEXT'…: writes a member's log.
log() {
    local line
    for line in "${@:3}"; do echo "2026-03-01T10:00:${line%% *}Z $2 ${line#* }"; done >"$1.log"
}
etcd() { log "$1" 'raft:' "${@:2}"; }
consul() { log "$1" '[WARN]  agent.server.raft:' "${@:2}"; }
# blames MEMBER FILE…: this candidate caused the last leader change.
blames() {
    ends_with 0 logs --json --year 2026 "${@:2}"
    is 'leaders[#-1].cause' higher_term
    is 'leaders[#-1].stale_candidate' "$1"
    holds "j ->> 'answer' LIKE '%$1%pre-vote%'"
}
blames_nobody() {
    ends_with 0 logs --json --year 2026 "$@"
    holds "NOT EXISTS (SELECT 1 FROM json_tree(j) WHERE key = 'stale_candidate' AND value IS NOT NULL)"
}

# ---- etcd: the log of a follower --------------------------------------------------------------------
blames cccc000000000003 "$root/tests/data/logs/rules/stale_candidate.log"
is changes 1
rejection='aa [logterm: 7, index: 20, vote: 0] rejected MsgVote from cc [logterm: 7, index: 4] at term 8'
follows='01.000 raft.node: aa elected leader bb at term 7'
outbid=('20.000 aa [term: 7] received a MsgVote message with higher term from cc [term: 8]' '20.000 aa became follower at term 8')
loses='20.000 raft.node: aa lost leader bb at term 8'
follows_again='20.700 raft.node: aa elected leader bb at term 9'
etcd a "$follows" "${outbid[@]}" "20.000 $rejection" "$loses" "$follows_again"
blames cc a.log
etcd a "${outbid[@]}" "20.000 $rejection" "$loses" "$follows_again"
blames cc a.log
# The voter had another reason: it had voted, or this is a pre-vote, or the term has a leader.
for other in "${rejection/vote: 0/vote: aa}" "${rejection/MsgVote/MsgPreVote}" "${rejection/term 8/term 7}"; do
    etcd a "$follows" "${outbid[@]}" "20.000 $other" "$loses" "$follows_again"
    blames_nobody a.log
done
# The leader may have been gone before.
etcd a "$follows" "${outbid[@]}" "20.000 $rejection" "$loses" '21.000 aa is starting a new election at term 8' \
    '21.000 aa became candidate at term 9' '21.010 aa became leader at term 9'
blames_nobody a.log
etcd a "$follows" '19.000 aa is starting a new election at term 7' "${outbid[@]}" "20.000 $rejection" "$loses" "$follows_again"
blames_nobody a.log

# ---- etcd: the log of the leader, after the candidate has raised its term many times ----------------
etcd a '01.000 aa became leader at term 7' '20.000 aa [term: 7] received a MsgAppResp message with higher term from cc [term: 30]' \
    '20.000 aa became follower at term 30' "20.400 ${rejection/term 8/term 31}" '21.500 aa is starting a new election at term 31' \
    '21.500 aa became candidate at term 32' '21.510 aa became leader at term 32'
blames cc a.log

# ---- hashicorp/raft ---------------------------------------------------------------------------------
steps_down='20.000 entering follower state: follower="Node at 192.0.2.1:8300 [Follower]" leader-address= leader-id='
# deposed LINE REJECTION: the leader logs the line, steps down, and wins again.
deposed() {
    consul a '01.000 election won: term=7 tally=2' "20.000 $1" "$steps_down" "$2" \
        '27.000 heartbeat timeout reached, starting election: last-leader-addr= last-leader-id=' \
        '27.000 entering candidate state: node="Node at 192.0.2.1:8300 [Candidate]" term=32' '27.010 election won: term=32 tally=2'
}
newer_term='peer has newer term, stopping replication: peer="{Voter cccc 192.0.2.3:8300}"'
rejection='rejecting vote request since our last index is greater: candidate=192.0.2.3:8300 last-index=20 last-candidate-index=4'
deposed "$newer_term" "23.000 $rejection"
blames 192.0.2.3:8300 a.log
deposed "$newer_term" '23.000 rejecting vote request since our last term is greater: candidate=192.0.2.3:8300 last-term=7 last-candidate-term=6'
blames 192.0.2.3:8300 a.log
deposed 'peer {Voter cccc 192.0.2.3:8300} has newer term, stopping replication' \
    '23.000 Rejecting vote request from 192.0.2.3:8300 since our last index is greater (20, 4)'
blames 192.0.2.3:8300 a.log
deposed 'failed to contact: server-id=cccc time=3s' "20.001 $rejection"
blames 192.0.2.3:8300 a.log
# The higher term came from another member, or the leader stepped down for another reason, or this is a pre-vote.
deposed "${newer_term/cccc 192.0.2.3/bbbb 192.0.2.2}" "23.000 $rejection"
blames_nobody a.log
deposed 'failed to contact quorum of nodes, stepping down' "20.001 $rejection"
blames_nobody a.log
deposed "$newer_term" "23.000 ${rejection/vote/pre-vote}"
blames_nobody a.log

json_line() { echo "{\"@level\":\"warn\",\"@message\":\"$2\",\"@module\":\"nomad.raft\",\"@timestamp\":\"2026-03-01T10:00:$1Z\",$3}"; }
{
    json_line 01.000 'election won' '"tally":2,"term":7'
    json_line 20.000 'peer has newer term, stopping replication' '"peer":{"Suffrage":0,"ID":"cccc","Address":"192.0.2.3:4647"}'
    json_line 20.000 'entering follower state' '"follower":{},"leader-address":"","leader-id":""'
    json_line 21.000 'rejecting vote request since our last term is greater' '"candidate":"192.0.2.3:4647","last-candidate-term":6,"last-term":7'
    json_line 22.000 'entering candidate state' '"node":{},"term":32'
    json_line 22.010 'election won' '"tally":2,"term":32'
} >a.log
blames 192.0.2.3:4647 a.log
