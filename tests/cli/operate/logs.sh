#!/usr/bin/env bash
# logs.sh CONCLAVE: `conclave logs` with the logs of real clusters, in the forms that people have.
source "$(dirname "$0")/../../library"
logs=$root/tests/data/logs
cd "$work"

tell() { ends_with 0 logs "$@"; }
facts() { tell --json "$@"; }
leaders() { facts "$@"; sed '/"member_states"/,$d' out | grep -E '"(member|term|at|cause)"'; }
same() { leaders "${@:2}" | diff wanted - || fail "another story: $1"; }
# at_least COUNT: so many changes, and the answer says that there may be more.
at_least() { is changes "$1" && says "At least $1 "; }
begins() { [[ $(json 'periods[0].from') == "$1"* ]] || fail "the story does not begin at $1"; }
unpack() { gzip -dc "$logs/$1.log.gz" | awk '/^==> .* <==$/ { file = $2; next } { print >file }'; }

# ---- Each true leader is found, none is invented, and no cause is wrong -----------------------------
# keepalived writes whole seconds, and its truth was polled: both errors add up.
for log in "$logs"/*.log.gz; do
    name=$(basename "$log" .log.gz)
    tell "$log" --year 2026 --json
    wrong=$(sqlite3 :memory: ".import --csv '$logs/truth.csv' truth" "
        WITH allowed (action, causes) AS (VALUES ('start', 'startup'), ('kill', 'crash exit'), ('stop', 'stop exit'),
            ('freeze', 'silence'), ('isolate', 'silence lost_quorum'), ('busy_disk', 'silence disk_stall'),
            ('transfer', 'transfer'), ('sick', 'unhealthy'), ('freeze_store', 'lease'), ('return', 'takeover higher_term'),
            ('isolate_follower', 'higher_term'), ('kill_followers', 'lost_quorum'), ('freeze_followers', 'lost_quorum'),
            ('freeze_client', 'lease'), ('isolate_client', 'lease'), ('unseal', 'resigned'), ('thaw_retakes_key', 'unknown')),
        real AS (SELECT row_number() OVER (ORDER BY at) - 1 AS key, * FROM truth JOIN allowed USING (action) WHERE log = '$name'),
        found AS (SELECT key, value FROM json_each(readfile('out'), '\$.leaders'))
        SELECT * FROM real FULL JOIN found USING (key) WHERE NOT ifnull(member = value ->> 'member'
            AND instr(causes, value ->> 'cause')
            AND abs(julianday(at) - julianday(value ->> 'at')) * 86400 < 1 + (log = 'keepalived') * 0.5, 0)")
    [ -z "$wrong" ] || fail "$name: $wrong"
    is system "${name%-*}"
    omits 'At least|No log could be' # the logs of all members are there
done

# ---- The form of the logs does not change the story -------------------------------------------------
unpack etcd
leaders m?.log >wanted
is changes 19
holds "(SELECT count(*) FROM json_each(j, '\$.leaders') WHERE value ->> 'cause' = 'transfer') = 9"
cat m?.log | same 'one after the other'
head -n 200 m1.log | gzip >old.gz
tail -c +30001 m1.log >new.txt
same 'rotated, overlapping, cut in a line' new.txt old.gz m2.log m3.log
sed 's/^/\x00\x00/; s/$/\r/' m?.log | same 'zeros and carriage returns' -
sed 's/["\\]/\\&/g; s/.*/{"log":"&\\n","stream":"stderr","time":"2026-12-25T03:10:00Z"}/' m?.log | same Docker
sort -s -t '"' -k 8,8 m?.log | leaders | grep -v cause | diff - <(grep -v cause wanted) || fail 'sorted by time'

# The lines of Kubernetes name neither their writer, nor their year, nor their zone.
unpack kubernetes
leaders c?.log --year 2026 >wanted
says 'Conclave assumes UTC'
wrap() { for m in c1 c2; do sed -E "s#^.1225 (..:..:..)[.0-9]*#${1//WHO/$m}&#" $m.log; done; }
wrap '[pod/WHO/scheduler] 2026-12-25T\1.5Z ' | sort -s -k 2,2 | same kubectl
wrap 'Dec 25 \1 WHO kube-scheduler[7]: ' | same journalctl --year 2026
wrap '<30>1 2026-12-25T\1Z WHO scheduler 7 - - ' | same syslog
wrap '\x1b[36mWHO  |\x1b[0m ' | same Compose --year 2026
wrap '{"_HOSTNAME":"WHO","__REALTIME_TIMESTAMP":"1798166510000000","MESSAGE":"' | sed -n '1,4s/$/"}/p' | facts
is 'leaders[0].at' 2026-12-25T02:41:50.071146Z
cat c?.log | facts --year 2026
is changes 29
facts c1.log --year 2019 --time-zone +02:00
begins 2019-12-25T00:41:50
at_least 19
says 'At least 19 elections in' && omits re-elected
says "Without the other members' logs"
printf 'I%s 1 l.go:1] successfully acquired lease a/%s\n' '1231 23:59:00.0' b '0101 00:01:00.0' b '0101 00:02:00.0' c >eve.log
touch -d 2024-01-03 eve.log
facts eve.log
begins 2023-12-31T23:59:00
holds "j ->> '\$.periods[#-1].to' LIKE '2024-01-01%'"
says '2 elections: a/b, a/c'

# ---- What the logs cannot tell ----------------------------------------------------------------------
facts m3.log
at_least 19
unpack mongodb # a thawed primary claims its office for a moment
facts n1.log
at_least 3
unpack zookeeper # n3 led between the two leaderships of n2
tell n1.log n2.log
omits 'startup|lost_quorum' # a cause belongs to another election
sed 's/T03:/T02:/' m2.log >early.log
facts m1.log early.log m3.log
says 'The clocks contradict the order of terms: early.log:'
is changes 19
holds "NOT EXISTS (SELECT 1 FROM json_each(j, '\$.leaders') WHERE key > 0 AND value ->> 'cause' <> 'unknown')"
head -c 3000 old.gz | tell
says 'truncated or corrupt'
echo '{"ts":"2026-12-25T03:19:00.1Z","msg":"e5b27d55d771d5d8 became leader at term 2' | cat m3.log - | facts
at_least 19
echo hello | refuses 'journalctl -u etcd' logs --system etcd
echo 'a1 became leader at term 3' | ends_with 0 logs
says 'no date and time' 'became leader (stdin:1)'
echo '2020/01/01 10:00:00 [INFO] raft: Election won. Tally: 2' | tee won.log | tell # their stories are the same
says 'consul, nomad, vault'
refuses 'consul, nomad, vault' logs won.log -o won.yaml # but not their timeouts
refuses 'unknown zone' logs m1.log --time-zone Europe/Atlantis
refuses 'FILE.html' logs m1.log -o night.txt

# ---- Short stories ----------------------------------------------------------------------------------
# Each argument is "SECONDS TEXT". FORM has the place of the seconds and of the text.
write() { # FORM LINE…
    local line form=$1
    shift
    for line; do
        local text=${form/SS/${line%% *}}
        echo "${text/TEXT/${line#* }}"
    done
}
etcd='2024-05-06 07:08:SS.100000 I | TEXT'
nomad='2024-05-06T07:08:SS.100Z [INFO]  nomadTEXT'
redis='7:M 06 May 2024 07:08:SS.100 * TEXT'
sentinel='7:X 06 May 2024 07:08:SS.100 # TEXT'

# A member that knew no leader did not stop hearing one.
write "$etcd" '01 raft: a1 is starting a new election at term 7' '02 raft: a1 became leader at term 8' | facts
is changes 0
is 'leaders[0].member' a1
write "$nomad" '01 .raft: heartbeat timeout reached, starting election: last-leader-addr=' \
    '02 .raft: election won: term=8' | facts
is changes 0
holds "json_array_length(j, '\$.leaders') = 1"

# The last lines of an excerpt count, too.
write "$etcd" '01 raft: a1 [term: 7] received a MsgAppResp message with higher term from b2 [term: 9]' \
    '01 raft: raft.node: a1 lost leader a1 at term 9' | facts
is leaderless.cause higher_term
is 'leaders[#-1].member' a1
write "$nomad" '01 .raft: peer has newer term, stopping replication' \
    '01 .raft: entering follower state: follower="Node at a:1 [Follower]"' '01 : cluster leadership lost' \
    '03 .raft: entering follower state: follower="Node at a:1 [Follower]" leader-address=b:1' | facts
at_least 1
is 'leaders[0].member' a:1
is 'leaders[1].cause' higher_term

# A leader that was removed did not merely fall silent.
write "$etcd" '01 raft: a1 became leader at term 7' \
    '10 etcdserver: the member has been permanently removed from the cluster' >a.log
write "$etcd" '11 raft: b2 is starting a new election at term 7' '11 raft: b2 became leader at term 8' >b.log
facts a.log b.log -o removed.yaml
is 'leaders[0].member' a
is 'leaders[1].cause' removed
inside removed.yaml says 'remove_member: leader'

# A restart after the election can have ended a long hang. Only the winner's log tells.
write "$etcd" '01 raft: a1 became leader at term 7' '15 raft: newRaft a1 [peers' >a.log
write "$etcd" '10 raft: raft.node: c3 elected leader b2 at term 8' >c.log
facts a.log c.log
is 'leaders[1].cause' unknown

# A master that returns before the sentinels act leads again. Its restart explains no later failover.
start=('01 Running mode=standalone' '01 Ready to accept connections')
write "$redis" "${start[@]}" "${start[@]/01/10}" >a.log
write "$redis" '41 MASTER MODE enabled' >b.log
write "$sentinel" '40 +sdown master m a 1' '41 +new-epoch 1' '41 +switch-master m a 1 b 1' >s.log
facts a.log b.log s.log
is changes 1
is 'leaders[0].member' a
is 'leaders[#-1].cause' silence
says 'Restarts of the master without a failover: 1.'
is 'leaders[#-1].term' 1 # a sentinel can learn the epoch after the promotion
write "$redis" '20 REPLICAOF b:1 enabled (user request' '30 MASTER MODE enabled' >>a.log
tell a.log # another master came between
omits 'without a failover|crash' # the restart explains nothing

# A replica that somebody promotes by hand does not replace the master.
write "$redis" "${start[@]}" '40 Running mode=standalone' >a.log
write "$redis" '10 MASTER MODE enabled' >b.log
facts a.log b.log
is changes 1
is 'leaders[1].cause' unknown
write "$redis" '20 REPLICAOF a:1 enabled (user request' >>b.log
facts a.log b.log
is 'harms[0].harm' two_writers
is 'harms[0].seconds' 10
says ' (b and a).'

# A member that leads again, long after it lost the key, has a new leadership.
printf '2024-05-06 07:%s:00,100 INFO: %s\n' 01 'Lock owner: a; I am a' 02 'Demoting self (offline)' 09 'no action. I am (a), the leader with the lock' | facts
at_least 1

# One sentinel does not speak for the others.
write "$sentinel" '01 +sdown master m a 1' >s.log
tell s.log
says 's.log did not hear from a:1.'

# A router that gives way before it takes the address was no master.
write 'May  6 07:08:SS r1 Keepalived_vrrp[7]: VRRP_Instance(v) TEXT' '01 Transition to MASTER STATE' \
    '01 Received higher prio advert' '01 Entering BACKUP STATE' | facts
is leaders '[]'

# Operators use some of Consul's words.
echo 'I0506 07:08:01.0 1 status.go:1] new leader elected: pod-a' | facts
is system ''

# Another line of the file can tell the year.
printf '%s\n' 'I0506 07:08:01.0 1 l.go:1] successfully acquired lease a/b' '2019-05-06T07:08:02Z INFO hello' | facts
is 'leaders[0].at' 2019-05-06T07:08:01.000000Z
echo '2019-05-06T07:08:02Z ERROR setup: leader election lost' | tell
says 'kubectl logs --previous' '> ERROR setup: leader election lost'

# ---- Secrets stay out, and names stay text ----------------------------------------------------------
odd=$'<script>\033[31m.log'
sed 's/$/ password=hunter2/' c1.log >"$odd"
tell "$odd" c2.log --all -o page.html --db odd.db
! grep -aE 'hunter2' out err page.html odd.db || fail 'a secret was quoted'
! grep -q $'\033' out err page.html || fail 'a control character got through'
! grep -q '<script' page.html || fail 'markup got through'

# ---- Observed runs ----------------------------------------------------------------------------------
tell m?.log --db real.db
sqlite3 real.db 'SELECT outcome, seed, nodes FROM run' \
    'SELECT count(*), count(vacant_ns), count(messages), min(winner) FROM election' >rows
inside rows says 'observed||3' '20|9|0|m1'
refuses 'never share a database' run quickstart --db real.db
"$conclave" run quickstart --quiet --db simulated.db
refuses 'never share a database' logs m1.log --db simulated.db
refuses 'observed in logs' merge both.db real.db simulated.db
refuses 'observed in logs' replay real.db 1
"$conclave" report real.db -o report.html
inside report.html says '19 leader changes in 11 min'
"$conclave" plot odd.db --kind leadership -o leaders.svg # Kubernetes has no terms
inside leaders.svg says '>c2<'
refuses 'logs lack the metrics' plot real.db --kind downtime -o downtime.svg
refuses 'logs lack the metrics' plot real.db --kind lanes --terminal

# ---- The scenario -----------------------------------------------------------------------------------
facts "$logs/zookeeper.log.gz" -o night.yaml
is changes 3
is fit.changes_min 3
is fit.changes_max 3
inside night.yaml says 'syncLimit: 5'
inside night.yaml says 'kill: leader'
inside night-leader-stalls.csv says ',~'
"$conclave" run night.yaml --quiet
echo 'sentinel monitor mymaster 127.0.0.1 1 2
sentinel down-after-milliseconds mymaster 5000' >sentinel.conf
facts "$logs/redis_sentinel.log.gz" --config sentinel.conf -o frozen.yaml
is changes 3
is fit.changes_min 3
is fit.changes_max 3
grep -qE 'pause for about (1[0-9]|20)[0-9]{3}ms|pause for about (1[0-9]|2[01])[.0-9]*s' frozen.yaml || fail 'the master was frozen for 20 s'
head -n 100 m1.log | tell -o short.yaml
inside short.yaml says 'election-timeout: 150 '
printf 'scope: a\nname: n1\nbootstrap: {dcs: {ttl: 20, loop_wait: 3, retry_timeout: 4}}\n' >patroni.yml
tell "$logs/patroni-store.log.gz" --config patroni.yml -o store.yaml
inside store.yaml says 'ttl: 20'
inside store.yaml says 'of: store'
echo 'logs tell the truth'
