#!/usr/bin/env bash
# logs_timeline.sh CONCLAVE: the periods and the outages that `conclave logs` finds, as data.
source "$(dirname "$0")/../../library"
logs=$root/tests/data/logs
cd "$logs/incidents"

tell() { ends_with 0 logs --json --year 2026 "$@"; }
ask() {
    query "WITH periods AS (SELECT key, value AS p, value ->> 'state' AS state,
            round((julianday(value ->> 'to') - julianday(value ->> 'from')) * 86400, 1) AS seconds FROM answer, json_each(j, '\$.periods')),
        leaders AS (SELECT key, value AS l FROM answer, json_each(j, '\$.leaders')) $1"
}
gives() { [ "$(ask "$2")" = "$1" ] || fail "wanted $1, got $(ask "$2"): $2"; }
states() { gives "$1" "SELECT group_concat(state, ' ') FROM periods"; }
causes() { gives "$1" "SELECT group_concat(l ->> 'cause', ' ') FROM leaders WHERE key > 0"; }
ends() { gives "$1" "SELECT state, p ->> 'refusal', p ->> 'failures' FROM periods ORDER BY key DESC LIMIT 1"; }
count() { gives "$1" "SELECT count(*) FROM periods WHERE $2"; }

# ---- A failover that fails has its reason ------------------------------------------------------------
tell sentinel-not-elected.log
ends 'no_leader|votes|3'
says 'no valid answer from 4 sentinels' 'SENTINEL RESET'
count 1 "state = 'no_leader' AND p ->> 'outage_min' BETWEEN 730 AND 731"
is 'harms[0].harm' outage
tell patroni-lagging-replica.log
ends 'no_leader|lag|0'
tell zookeeper-initlimit.log
ends 'no_leader|sync|3'
tell ../patroni-store.log.gz
ends 'no_leader|ineligible|0'

# These members may only have been cut off from the others.
tell sentinel-hostname.log
ends 'unknown|name|0'
echo '1:X 04 Mar 2025 02:10:00.000 # +tilt #tilt mode entered' | tell
ends 'unknown|tilt|0'
tell mongodb-minority.log
ends 'unknown|no_majority|0'
tell etcd-survivor-?.log
ends 'unknown|votes|3'
says 'etcd-survivor-2 found no leader from 07:08:10 on. No line shows whether most other members'
tell vault-leader-deposed.log
is leaderless.cause higher_term
count 1 "p ->> 'refusal' = 'name'"
count 0 "state = 'no_leader'"

# The log that could have shown the next leader ends too early.
echo '7:M 04 Mar 2025 03:00:00.000 * DB saved on disk' >"$work/later.log"
echo '7:M 04 Mar 2025 02:00:00.000 * Background saving started' | cat - "$work/later.log" >"$work/other.log"
tell sentinel-not-elected.log "$work/other.log"
ends 'unknown|votes|3'

# ---- Two leaders need evidence that both ran ----------------------------------------------------------
tell keepalived-both-master-?.log
states 'unknown leader two_leaders'
is 'harms[0].harm' two_writers
count 1 'seconds = 2336'
head -n 2 keepalived-both-master-a.log >"$work/silent.log"
tell "$work/silent.log" keepalived-both-master-b.log
count 0 "state = 'two_leaders'"
tell keepalived-stalled-master-?.log
count 0 "state = 'two_leaders'"
is 'leaders[1].evidence' '["keepalived-stalled-master-b.log:2","keepalived-stalled-master-b.log:3","keepalived-stalled-master-a.log:2"]'
tell keepalived-one-way.log
gives '6.0 5.0' "SELECT group_concat(seconds, ' ') FROM periods WHERE state = 'two_leaders'"
sed -n '1,2p;$p' keepalived-one-way.log | tell # two short conflicts are not one long one
count 0 "state = 'two_leaders'"
tell valkey-?.log
causes 'crash stop'
count 1 "state = 'two_leaders' AND seconds = 10"
# The excerpt lacks the line in which the old master became a replica, but shows that it was one.
sed '3,5d; s/10:20:00/10:15:00/' valkey-a.log >"$work/a.log"
sed '3d' valkey-b.log >"$work/b.log"
sed '/10:20:05/,$d' valkey-s.log >"$work/s.log"
echo '12:X 02 Mar 2026 10:06:01.000 # -sdown slave 192.0.2.1:6379 192.0.2.1 6379 @ shop 192.0.2.2 6379' >>"$work/s.log"
tell "$work"/[abs].log
count 0 "state = 'two_leaders'"
printf 'sentinel monitor shop 192.0.2.1 6379 2\n' >"$work/sentinel.conf"
printf 'port 6379\nmin-replicas-to-write 1\n' >"$work/redis.conf"
tell valkey-?.log --config "$work/sentinel.conf" --config "$work/redis.conf"
count 0 "state = 'two_leaders'"

# ---- Causes -------------------------------------------------------------------------------------------
tell vault-names-?.log
causes crash
tell k8s-lock-first-?.log
causes lease
tell redis-stop-?.log # the master shut down before any line showed that it led
causes stop
tell patroni-restart-?.log # the leader was killed, started again, and promoted itself
causes crash
count 1 "state = 'no_leader' AND p ->> 'outage_min' = 3 AND p ->> 'outage_max' = 6"
tell kraft-?.log
is system kafka
causes silence
states 'leader no_leader leader'
tell kafka-controller.log
is 'leaders[0].term' 8
tell kafka-zookeeper-?.log
is system kafka_zookeeper
causes lease

# ---- No more than the lines show ----------------------------------------------------------------------
# The master was cut off, and took writes for 40 s beside its successor. The timeout was 4 s.
tell sentinel-cut/*.log
states 'unknown leader no_leader unknown two_leaders leader'
gives 39 "SELECT CAST(sum(seconds) AS INTEGER) FROM periods WHERE key IN (3, 4)"
holds "j ->> '\$.answer' LIKE '%at once for at least %'"
count 1 "state = 'no_leader' AND seconds BETWEEN 5 AND 7"
ends_with 0 logs sentinel-cut/*.log -o "$work/cut.md"
grep -q 'at once for at least ' "$work/cut.md" || fail 'the page states a lower bound as exact'
# The master was killed 65 s before the end. The sentinels had heard it 22 s before they missed it.
tell sentinel-killed/*.log
is leaderless.cause exit
count 1 "state = 'no_leader' AND p ->> 'from' LIKE '%07:56:44.0%'"
tell sentinel-killed/sentinel?.log
is timeout.origin fitted
gives 0 "SELECT j ->> '\$.answer' LIKE '%about%' FROM answer" # the lines give only bounds
count 1 "state = 'no_leader' AND p ->> 'from' > '2026-12-26T07:56:26'"

# A lock that still has the name of a demoted leader does not make it lead.
printf '2026-03-02 10:%s\n' '00:00,000 INFO: Lock owner: a; I am a' \
    '00:10,000 INFO: demoted self because failed to update leader lock in DCS' \
    '05:00,000 INFO: Lock owner: a; I am a' \
    '05:10,000 INFO: not promoting because failed to update leader lock in DCS' | tell
is changes 0
count 1 "state = 'no_leader' AND seconds >= 300"

sentinel() { printf '1:X 02 Mar 2026 10:%s\n' "$@"; }
sentinel '00:01.000 # +sdown master m 192.0.2.9 6379' '02:00.000 # -monitor master m 192.0.2.9 6379' \
    '03:00.000 # +sdown master m 192.0.2.1 6379' >"$work/moved.log"
tell "$work/moved.log" # the first address was a placeholder
is changes 0
sentinel '00:00.000 # +switch-master m 192.0.2.8 6379 192.0.2.9 6379' | cat - "$work/moved.log" | tell
causes 'unknown unknown'
sentinel '00:00.000 # +odown master m 192.0.2.1 6379 #quorum 2/2' '00:00.100 # +new-epoch 4' | tell
is leaderless.evidence '["stdin:1"]'

# A request for votes shows a candidate.
echo '2026-03-02 10:00:00,000 [myid:2] - INFO  [QuorumPeer[myid=2]] - Notification time out: 800' | tell
is leaderless.evidence '["stdin:1"]'
echo '2026-03-02T10:00:00.000Z [ERROR] agent.server.raft: failed to make requestVote RPC: error=EOF' | tell
is leaderless.evidence '["stdin:1"]'

echo '1:X 02 Mar 2026 10:00:00.000 * Nothing to report' >"$work/calm.log"
tell "$work/moved.log" "$work/calm.log"
holds "j ->> '\$.notes' LIKE '%calm.log%'"

# ---- Figures rest on lines ----------------------------------------------------------------------------
answers() { holds "j ->> '\$.answer' LIKE '$1'"; }
without() { gzip -dc "../$1.log.gz" | awk '/^==> / { wanted = $2 != "'"$2"'.log" } wanted'; }
tell ../consul.log.gz
answers 'The logs show % s to % s without a leader, in 3 outages. %'
says 'The downtime is about 49 s if you have the default timeouts.'
tell ../drills/redis-two-masters.log.gz # the timing of the lines suggests 5 s, which enters no bound
is timeout.origin fitted
is 'leaders[1].outage_max' ''
answers '%at least % ms without a master.%'
tell ../drills/etcd-whole-history.log.gz # the timeout was raised later, and then the majority was lost
count 3 "p ->> 'outage_estimate' BETWEEN 0.6 AND 1.2"
count 1 "state = 'no_leader' AND p ->> 'outage_min' > 115"
# A setting returns to an earlier value, twice.
for value in 1:1000 2:9000 3:1000 5:9000 6:1000; do
    sentinel "0${value%:*}:00.000 # +set master m a 1 down-after-milliseconds ${value#*:}"
done >"$work/set.log"
sentinel '04:00.000 # +sdown master m a 1' '04:01.000 # +switch-master m a 1 b 1' >"$work/set.log.1"
tell "$work"/set.log*
holds "j ->> '\$.leaders[1].outage_max' < 4"
# The configuration does not count for the time before a member logged the setting.
printf 'sentinel monitor m a 1 2\nsentinel down-after-milliseconds m 1000\n' >"$work/later.conf"
sed -i 1,4d "$work/set.log"
tell "$work"/set.log* --config "$work/later.conf"
is 'leaders[1].outage_max' ''
# A quick takeover can follow a stop, and so does not limit the timeout.
tell ../drills/keepalived-whole-history.log.gz
is timeout.origin default
gzip -dc ../patroni.log.gz | grep -v ' UTC \[' | tell
is timeout.origin default
without kafka_zookeeper n1 | tell # n1 led in epoch 3
gives 'unknown|' "SELECT l ->> 'cause', l ->> 'outage_min' FROM leaders WHERE l ->> 'term' = 4"
holds "j ->> '\$.notes' LIKE '%A log may be missing%'"
tell ../drills/redis-no-quorum-manual-failover.log.gz
causes crash
count 1 "p ->> 'outage_min' > 35"
tell ../drills/mongodb-quorum-lost-forced-reconfig.log.gz
count 1 "p ->> 'outage_min' > 140"
gzip -dc ../drills/mongodb-quorum-lost-forced-reconfig.log.gz | grep -v 'in new state\|in state DOWN' | tell
answers 'The logs show % s to % s without a primary.%' # one member timed out for 2 min, maybe alone
tell ../drills/etcd-restore-split-brain.log.gz
is changes 0
is 'harms[0].harm' two_writers
for name in partition whole-history; do
    tell "../drills/keepalived-$name.log.gz"
    answers 'Two masters may have run at once (split brain) for up to 12 s%'
done
ends_with 0 logs "$PWD"/kraft-?.log
matches 'silence +kraft-.\.log:[0-9]+$' # the table has no folders

# ---- What Conclave does not know ----------------------------------------------------------------------
refuses 'Redis Cluster' logs redis-cluster.log
refuses Elasticsearch logs elasticsearch.log
echo '[2025-03-04 02:11:00,000] ERROR The disk is on fire' | tee "$work/fire.log" | cat kafka-controller.log - | tell
is unmatched_warnings '{"count":1,"first":"stdin:3"}'
tell "$work/fire.log"
is 'quotes[0].place' "$work/fire.log:1"
ends_with 0 logs "$work/fire.log"
says '> ERROR The disk is on fire'

# ---- Recordings ---------------------------------------------------------------------------------------
echo 'log,led,min,estimate,max' >"$work/found.csv"
for log in $(sed '1d; s/,.*//' ../outages.csv | uniq); do
    tell "../$log.log.gz"
    gives 0 "SELECT count(*) FROM periods a JOIN periods b ON b.key = a.key + 1 WHERE a.p ->> 'to' != b.p ->> 'from'"
    ask "SELECT '$log', l ->> 'at', l ->> 'outage_min', l ->> 'outage_estimate', l ->> 'outage_max' FROM leaders" | tr '|' , >>"$work/found.csv"
    case $log in
    kafka) # a closed connection tells a kill from a freeze, and dates it
        causes 'crash stop silence silence crash stop silence silence'
        gives 2 "SELECT count(*) FROM leaders WHERE l ->> 'cause' = 'crash' AND l ->> 'outage_estimate' - (l ->> 'outage_min') < 0.5"
        ;;
    kafka_zookeeper) # the brokers print their session timeout, but not ZooKeeper's tick
        gives '6.0|6.0' "SELECT j ->> '\$.timeout.min' + 0.0, j ->> '\$.timeout.max' + 0.0 FROM answer"
        omits 'do not show' # the timeout is in the logs
        ;;
    nights/etcd-night) # paused leaders woke up, and could not write
        count 0 "state = 'two_leaders'"
        count 7 "p ->> 'outage_estimate' > 1"
        ;;
    nights/sentinel-night) # the timeout was 1 s
        causes 'silence silence crash silence silence silence'
        gives 'fitted|1' "SELECT j ->> '\$.timeout.origin', 1 BETWEEN j ->> '\$.timeout.min' AND j ->> '\$.timeout.max' AND j ->> '\$.timeout.max' < 3 FROM answer"
        ;;
    nights/zookeeper-cuts) # after 3 of the 12 cuts, the followers returned to the same leader
        count 11 "state = 'no_leader' AND seconds BETWEEN 6 AND 7.5"
        count 12 "state = 'no_leader'"
        ;;
    nights/patroni-trials) # the leader served until it gave up its store, and then no write succeeded for 5.3 s
        gives 5 "SELECT CAST(l ->> 'outage_estimate' AS INTEGER) FROM leaders WHERE key = 1"
        ;;
    esac
done

# Without the log of the old leader, the return of its followers still ends an outage.
without nights/zookeeper-cuts n3 | tell
count 0 "p ->> 'outage_min' > 12"
# A new cluster had no outage before its first leader.
without nights/patroni-trials n1 | tell
gives 'unknown|' "SELECT state, p ->> 'refusal' FROM periods WHERE key = 0"

read -r all inside near < <(sqlite3 -separator ' ' :memory: ".import --csv ../outages.csv truth" ".import --csv $work/found.csv found" "
    SELECT count(*), sum(seconds + polled BETWEEN min + 0 AND ifnull(nullif(max, '') + 0, 1e9)), sum(abs(estimate - seconds) <= max(seconds / 3.0, 0.5))
    FROM (SELECT truth.seconds, found.*, (julianday(found.led) - julianday(truth.led)) * 86400 AS polled,
        min(abs(julianday(found.led) - julianday(truth.led))) FROM truth JOIN found USING (log) GROUP BY truth.rowid)")
echo "of $all outages, $inside lie within their bounds, and $near near their estimate"
[ "$all" = "$(sed 1d ../outages.csv | wc -l)" ] && [ "$inside" = "$all" ] && [ $((near * 10)) -ge $((all * 9)) ]
