#!/usr/bin/env bash
# logs_evidence.sh CONCLAVE: `logs` quotes the decisive lines, and `tune`, `why` and `review` claim nothing from a guess.
source "$(dirname "$0")/../../library"
reports=$root/tests/data/logs/reports
cd "$work"

tell() { ends_with 0 logs --year 2026 "$reports/$1"/*.log* "${@:2}"; }
# quotes TEXT COUNT ARGUMENT…: the terminal shows a line with this text, and the JSON cites that line.
quotes() {
    local place places
    ends_with 0 logs --year 2026 --all "${@:3}"
    mapfile -t places < <(grep -B 1 -F -e "$1" out | grep -B 1 '^      > ' | grep -oE '[^(]+:[0-9]+(,.*)?\)$' | grep -oE '^[^,)]+')
    ends_with 0 logs --year 2026 --json "${@:3}"
    for place in "${places[@]}"; do
        [ "$(query "SELECT value ->> 'count' FROM answer, json_each(j, '\$.quotes') WHERE value ->> 'place' = '$place'")" != "$2" ] || return 0
    done
    fail "no quote has $2 lines with: $1"
}

# ---- The decisive line is quoted, whether a pattern knows it or not -----------------------------------
while read -r name count text; do
    quotes "$text" "$count" "$reports/$name"/*.log*
    omits 'do not tell why' ' in 0 s' 'only one'
done <<'END'
newer-term 1 peer has newer term
loopback-voter 1 address=127.0.0.1:8201
manual-failover 1 Executing user requested FAILOVER
bind-error 1 Exception while listening to address
waiting-operator 4 Not the leader. Waiting.
two-voters 2 sent MsgVote request to 9a8b7c6d5e4f3021
both-looking 5 Notification time out
nameless-peer 1 Error in heartbeat (requestId: 77) to db-0
old-address 1 {Voter kv-b 192.0.2.58:8201}
leader-stood-still 1 canceling statement due to statement timeout
read-only-disk 1 Read-only file system
END
says 'No leader from 13:04:21 on, probably because z1 could not write'
tell manual-failover
inside <(head -n 1 out) says 'came only after an explicit request'
tell bind-error
says 'Conclave found no cause.' '> ERROR Exception while listening'

# An operator's action counts more than the many warnings that follow it, also deep in a log.
line() { printf '2026-03-01 10:%02d:%02d.000000 %s\n' $(($1 / 60)) $(($1 % 60)) "$2"; }
{
    line 1 'I | raft: aa became leader at term 2'
    for second in $(seq 2 200); do line "$second" 'I | mvcc: finished scheduled compaction'; done
    line 210 'I | etcdserver/membership: added member bb [http://192.0.2.2:2380] to cluster cc'
    for word in alpha beta gamma delta epsilon zeta; do line 211 "W | rafthttp: $word went wrong with a peer"; done
    line 212 'W | raft: aa stepped down to follower since quorum is not active'
} >added.log
quotes 'added member bb' 1 added.log

# Warnings are quoted without an election, a level or a known system, also in a long file.
tell sync-in-syslog --json
is system etcd
quotes 'sync duration of 3.5' 1 "$reports"/sync-in-syslog/*.log
{ printf 'Mar  3 08:16:%s kv-a store: saved\n' {10..59} && sed 's/etcd:/store:/' "$reports"/sync-in-syslog/*.log && printf 'Mar  3 09:16:%s kv-a store: saved\n' {10..59}; } >unknown.log
quotes 'sync duration of 3.5' 1 unknown.log

# A quote drops the stack trace, and keeps the whole message, whatever follows it.
tell long-stack-trace
says 'shop-operator-leader-election\": context deadline exceeded'
omits 'third\.go'
ends_with 0 logs - < <(sed 's/stacktrace/context/' "$reports"/long-stack-trace/*.log)
says 'shop-operator-leader-election\": context deadline exceeded'

# ---- The headline has only what the lines show ---------------------------------------------------------
tell ends-with-election
inside <(head -n 1 out) says 'lb-b became master at 09:15:04'
says 'Give all routers the same auth_pass'
omits '[Nn]o master'
tell sentinel-waits
says 'The logs show at least 149 s without a master. This outage' 'The downtime is about 180 s if you have the default timeouts.'
for log in "$root"/tests/data/logs/rules/{outage_error,blocked_link,leaderless_end}.log; do
    ends_with 0 logs "$log" --json
    is 'periods[#-1].state' unknown
    omits 'show no leader|No leader'
done

# ---- Secrets are masked on the terminal ----------------------------------------------------------------
while read -r secret; do
    { line 1 'I | raft: aa became leader at term 2' && line 2 "W | rafthttp: a peer failed: $secret"; } >secret.log
    ends_with 0 logs secret.log
    says 'a peer failed' '***'
    omits hunter2
done <<'END'
password=hunter2
{"token":"a hunter2","b":1}
{"msg":"{\"secret\":\"a hunter2\"}"}
DB_PASSWORD: 'a hunter2'
key: error="a hunter2"
postgres://replicator:hunter2@192.0.2.1/db
Authorization: Basic hunter2
--client-token hunter2
masterauth hunter2
primaryauth hunter2
auth-pass shop hunter2
ALTER ROLE a PASSWORD 'hunter2'
hvs.CAESIhunter2Fq9s8d7f6g5h4j3k2l1
END
line 3 $'W | rafthttp: peer <script> \033]0;title\a password=hunter2' >>secret.log
cp secret.log '<script>.log'
ends_with 0 logs '<script>.log' -o page.html --db secret.db
inside page.html says '&lt;script'
! grep -a -e hunter2 -e $'\033' -e '<script>.*title' page.html || fail 'the page has a raw line'
! grep -a -e hunter2 -e $'\033]' out secret.db || fail 'the answer has a raw line'

# ---- Each guess is held against all lines --------------------------------------------------------------
tell cut-is-longer --json -o partition.yaml # pg-a logged errors for 72 s, while pg-b used the store
is 'leaders[1].possible_faults' '["cut"]'
inside partition.yaml matches 'isolate for about 7[0-9][0-9.]*m?s'
tell lease-own-deadline --json -o lease.yaml
is leaderless.possible_faults '["cut","store"]'
says 'retried for 10 s before it gave up'
tell leader-stood-still
says 'after it had logged nothing for 41 s'
omits 'Check the store'
tell later-leaders-dropped --json -o gap.yaml # a gap in a log is no pause
is changes 2
inside gap.yaml matches 'nodes: 3'
inside gap.yaml omits 'for about [0-9]{6,}ms'
tell manual-failover -o manual.yaml # the replica with a log is one of those that the sentinel names
inside manual.yaml matches 'nodes: 3'
tell backup-yields -o yields.yaml
inside yields.yaml omits ends_without_leader

# With a known timeout, one line of the leader during a follower's wait rules out a pause.
printf 'name: a\nelection-timeout: 5000\nheartbeat-interval: 500\n' >etcd.yml
line 1 'I | raft: aa became leader at term 2' >a.log
{ line 1 'I | raft: raft.node: bb elected leader aa at term 2' && line 20 'I | raft: bb is starting a new election at term 2' \
    && line 21 'I | raft: bb became leader at term 3'; } >b.log
ends_with 0 logs a.log b.log --config etcd.yml --json
is 'leaders[1].possible_faults[0]' pause
line 18 'W | mvcc: something is slow' >>a.log
ends_with 0 logs a.log b.log --config etcd.yml --json
is 'leaders[1].possible_faults[0]' cut

# A wait is a lower bound of the timeout only while the member ran. The default is 30 s.
redis() { printf '7:%s 03 Mar 2025 10:%s.000 # %s\n' "$@"; }
redis S 01:00 'Connection with master lost.' S 01:00 'Error condition on socket for SYNC: Connection refused' \
    M 01:52 'MASTER MODE enabled' >replica.log
waited() {
    redis X "$1" 'WARNING: something unknown' X 01:50 '+sdown master m 192.0.2.1 6379' \
        X 01:53 '+switch-master m 192.0.2.1 6379 192.0.2.2 6379' >sentinel.log
    ends_with 0 logs replica.log sentinel.log --json
    is timeout.origin "$2"
}
waited 00:50 default
waited 01:45 fitted

# Excerpts claim no exit during a shutdown, no leader without followers, and no leader that their writer missed.
line 1 'N | pkg/osutil: received terminated signal, shutting down...' >stops.log
ends_with 0 logs stops.log --system etcd
says 'began to shut down'
omits 'was down'
echo '2026-03-01 10:00:01,000 [myid:3] - INFO  [QuorumPeer[myid=3]:Leader@5] - LEADING - LEADER ELECTION TOOK - 8 MS' >won.log
ends_with 0 logs won.log --json
is leaders '[]'
says 'won an election'
redis X 01:00 '+sdown master m 192.0.2.1 6379' X 01:20 '-sdown master m 192.0.2.1 6379' >missed.log
ends_with 0 logs missed.log --json
is 'periods[0].state' unknown
quotes '-sdown master' 1 missed.log # it is not merged with `+sdown`

# ---- No value from an unknown setting, and no "keep" without evidence -----------------------------------
recommends_nothing() {
    ends_with 1 tune "$1" --json
    is ruling cannot_tell
    is cures '[]'
    says "${@:2}"
}
recommends_nothing lease.yaml 'recommends no value' 'raise the timeouts' 'conclave logs --config'
in_full 0 why lease.yaml
omits 'lease-duration [0-9]'
tell second-master-keep -o rival.yaml
says 'heard from a second master'
omits 'only one'
tell lost-leader-keep -o lost.yaml
says 'stopped following 3333cccc4444dddd' 'too short to show that the cluster is stable'
in_full 0 why lost.yaml
says 'does not reproduce'
omits 'Election 1'

# ---- `review` asks first -------------------------------------------------------------------------------
# asks TEXT ARGUMENT…: the scenario of these files carries the question.
asks() {
    ends_with 0 import "${@:2}" --quiet -o asked.yaml
    inside asked.yaml matches "^  question: .*$1"
}
asks bindIp "$reports"/default-bind/*/*.conf "$reports/default-bind/rs.js"
asks 'k2 does not set it' "$reports"/default-datacenter/*/*.hcl
asks 'the same machine' "$reports"/three-masters/*.conf --nodes 3
asks 'one byte behind' "$reports/lag-zero/show-config.yml" --nodes 3
asks "cannot bind its host" "$reports/own-address-is-host/compose.yml"
sed 's/^    environment:/    network_mode: host\n&/' "$reports/own-address-is-host/compose.yml" >compose.yml
ends_with 0 import compose.yml --quiet -o asked.yaml
inside asked.yaml omits 'question:'

ends_with 0 import "$reports/lag-zero/show-config.yml" --nodes 3 --quiet -o asked.yaml
ends_with 0 survive asked.yaml
inside <(head -n 1 out) says 'Is `maximum_lag_on_failover` 0'
says 'on that condition'

ends_with 0 review "$reports"/default-bind/*/*.conf "$reports/default-bind/rs.js" --json
is 'verdicts[0].verdict' cannot_tell
holds "j ->> '\$.verdicts[0].question' LIKE '%bindIp%'"
ends_with 0 review "$reports/lag-zero/show-config.yml" --nodes 3
matches '^Confirm '
says 'on that condition'
omits '^Keep'
ends_with 0 review "$reports"/default-bind/*/*.conf "$reports/default-bind/rs.js" --set 'observed.question=""'
matches '^Keep'
omits '^Confirm' 'on that condition'
ends_with 0 review - <<<'{system: zookeeper, duration: 2m, cluster: {nodes: 3, overrides: {n2: {disk: {sync: 1s}}}}}'
matches '^(Cause|Repair) .*n2'
ends_with 0 review - <<<'{system: patroni, duration: 5m, cluster: {nodes: 2}, workload: {interval: 500ms},
    faults: [{at: 40s, for: 60s, isolate: follower}, {at: 160s, for: 70s, isolate: leader}]}'
matches '^Fix .*synchronous_mode=true' '^Cost '

recommends_nothing partition.yaml 'recommends no value'
recommends_nothing gap.yaml 'does not reproduce'
recommends_nothing rival.yaml
ends_with 0 tune lease.yaml --ride-out 20s --json
is found 1
holds "j -> 'set' LIKE '%lease-duration%'"
# A default in a given configuration is known. Then only the length and the calm of the logs decide.
echo 'name: a' >>defaults.yml && echo 'initial-cluster: a=http://a:2380,b=http://b:2380,c=http://c:2380' >>defaults.yml
tell lost-leader-keep --config defaults.yml -o lost.yaml
recommends_nothing lost.yaml 'stopped following'
# The excerpt ends during the pause, so it does not show which timeout would outlast it.
ends_with 0 logs "$reports/pause-goes-on/n.log" --config "$reports/pause-goes-on/sentinel.conf" -o pause.yaml
recommends_nothing pause.yaml 'No line shows when the fault ended' 'raise the timeouts'
# Long logs do not help, unless a line shows the end of the fault.
line 1 'I | raft: aa became leader at term 2' >a.log
line 90 'I | mvcc: finished scheduled compaction' >>b.log
ends_with 0 logs a.log b.log --config defaults.yml -o open.yaml
recommends_nothing open.yaml 'No line shows when the fault ended'
line 22 'I | raft: aa became follower at term 3' >>a.log
ends_with 0 logs a.log b.log --config defaults.yml -o ended.yaml
inside ended.yaml omits unexplained
# `import` raises no timeout that it only assumes. A default in a given file is known.
stalls=(--set 'faults=[{every: 20s, for: 2500ms, pause: leader}]' --json)
ends_with 0 import --system etcd --nodes 3 --quiet -o assumed.yaml
ends_with 1 tune assumed.yaml "${stalls[@]}"
is ruling cannot_tell
says 'only assumed' 'raise the timeouts' 'conclave import'
ends_with 0 import defaults.yml --quiet -o known.yaml
ends_with 0 tune known.yaml "${stalls[@]}"
holds "j -> '\$.cures[0].settings' LIKE '%etcd.election-timeout%'"
for seconds in 40 50; do # 30 timeouts are 45 s
    { line 1 'I | raft: aa became leader at term 2' && line $seconds 'I | mvcc: finished scheduled compaction'; } >calm.log
    ends_with 0 logs calm.log --config defaults.yml -o calm$seconds.yaml
done
says 'only one leader'
recommends_nothing calm40.yaml 'fewer than 30 election timeouts'
ends_with 0 tune calm50.yaml --json
is ruling keep

# ---- The log of a standby shows its takeover, but a start is no leader change ------------------------
ends_with 0 logs "$root/tests/data/logs/rules/farewell.log" --json
is changes 1
quotes 'priority 0' 1 "$root/tests/data/logs/rules/farewell.log"
ends_with 0 logs "$root/tests/data/logs/rules/farewell.log" -o farewell.yaml --json
is fit.verdict same
inside farewell.yaml says 'stop: leader'
echo '2026-03-12 09:30:21,000 INFO: promoted self to leader by acquiring session lock' >promoted.log
ends_with 0 logs promoted.log --json
is changes 1
sed 's/08:10:01/09:30:17/' "$root/tests/data/logs/rules/standby.log" >started.log
ends_with 0 logs started.log --json
is changes 0

# ---- The followers that a leader missed limit its lease and the size of the cluster ------------------
missed() { # TIME
    for id in a b c; do
        echo "2024-03-05T14:02:31.101Z [WARN]  agent.server.raft: failed to contact: server-id=$id-1 time=$1"
    done >missed.log
    echo '2024-03-05T14:02:31.140Z [WARN]  agent.server.raft: failed to contact quorum of nodes, stepping down' >>missed.log
    ends_with 0 logs missed.log -o "missed-$1.yaml" --json "${@:2}"
}
missed 500.2ms
is fit.assumes_size 1
is fit.assumes_timeouts 0
inside missed-500.2ms.yaml says 'nodes: 5' 'at least 4' 'raft_multiplier: 1'
missed 1.002s --nodes 4
is fit.assumes_size 0
is fit.assumes_timeouts 1
inside missed-1.002s.yaml says 'nodes: 4' 'raft_multiplier: 2'
