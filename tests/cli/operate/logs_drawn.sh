#!/usr/bin/env bash
# logs_drawn.sh CONCLAVE: `logs` says nothing false about real servers that ran under drawn faults, and names most faults.
# The judge finds lies that are planted in these timelines.
source "$(dirname "$0")/../../library"
needs python3
python3 -B "$root/tests/properties/damage/drawn.py" "$conclave" "$root"/tests/data/logs/drawn/*.log.gz

# Without the lines of its restart, n1 seems to have been frozen. Its late timeout does not make the dead leader live longer.
zcat "$root/tests/data/logs/drawn/etcd-1941029.log.gz" | sed '/00:00:42\./d; /truth.json/,$d' >"$work/frozen.log"
ends_with 0 logs "$work/frozen.log"
says 'without a leader (15 s to 16 s)'

# s2 was isolated when it suspected the master at 00:00:35. The master was killed only at 00:00:38.
zcat "$root/tests/data/logs/drawn/sentinel-12070.log.gz" | sed -n '323p; 351,366p' >"$work/isolated.log"
ends_with 0 logs "$work/isolated.log"
says 'This outage lasts from 00:00:44.469 or earlier' 'By 00:00:44,'

# The leader n2 had crashed. This excerpt ends with the first lines of its restart.
zcat "$root/tests/data/logs/drawn/etcd-2001.log.gz" | sed -n '/5aa594b5d9b66c42 became leader at term 2/,/already been initialized/p' \
    >"$work/restart.log"
ends_with 0 logs "$work/restart.log"
says 'The logs show no successor of n2.' && omits 'only one leader'

# This one ends while n1 shuts down, and still leads.
zcat "$root/tests/data/logs/drawn/etcd-12781883.log.gz" | sed -n '158,173p' >"$work/stopping.log"
ends_with 0 logs "$work/stopping.log"
omits 'was down'

# n1 restarts as master after two failovers. Without the restart of n2, it is the only second master.
zcat "$root/tests/data/logs/drawn/sentinel-13286022.log.gz" | sed '/^5309:/d; /truth.json/,$d' >"$work/returns.log"
ends_with 0 logs "$work/returns.log"
says 'two masters ran at once for' 'from 00:00:47 (n1 and n3)'
# The same if it restarts before n3 is promoted.
sed -i '/^12291:/s/00:00:47\./00:00:40./' "$work/returns.log"
ends_with 0 logs "$work/returns.log"
says 'two masters ran at once for' 'from 00:00:42 (n1 and n3)'

# The lines of an incident between two times. The log of MEMBER ends at a third time.
cut_logs() { # incident, from, to, then MEMBER and its end
    zcat "$root/tests/data/logs/drawn/$1.log.gz" | sed '/truth.json/,$d' | awk -v from="$2" -v to="$3" -v short="${4:-}" -v early="${5:-}" '
        /^==>/ { end = $2 == short ".log" ? early : to; print; next }
        match($0, /[T ]00:00:[0-9.]+/) { at = substr($0, RSTART + 7, RLENGTH - 7) + 0 }
        at >= from && at <= end' >"$work/cut.log"
}
reports_no_outage() {
    ends_with 0 logs "$work/cut.log" --json
    holds "NOT EXISTS (SELECT 1 FROM json_each(j, '\$.harms') WHERE value ->> 'harm' = 'outage')"
    omits 'quorum was lost'
}

# Two of five members are blocked from the leader. The other two followers log only that they ignore their pre-votes.
cut_logs etcd-11064 10 49.5
reports_no_outage
# With only the logs of the blocked two, the size of the cluster is unknown.
sed -i '/^==> n[135]/,/^==> n[24]/{/^==> n[24]/!d}' "$work/cut.log"
reports_no_outage
# n2 is isolated, and the log of the leader n3 was collected earlier than the others.
cut_logs etcd-3017 0 39 n3 17
reports_no_outage
# The same with the log of the other follower. So nothing shows that the leader is lost, or that most members are.
cut_logs etcd-9076 0 30 n1 16
reports_no_outage
# n3 found the leader again after its log was collected, so only n2 lacks one.
cut_logs etcd-2009 0 45.5 n3 33.3
ends_with 0 logs "$work/cut.log"
omits 'No leader from 00:00:3'
# The isolated n4 steps down after n2 has replaced it. Only the loss of n2 shows that it led.
cut_logs etcd-11070 21.8 44.7
reports_no_outage

# The same with Sentinel: n3 was promoted before the logs begin.
cut_logs sentinel-7056 27.5 60
ends_with 0 logs "$work/cut.log"
omits 'stopped hearing from n1'

# After its restart, n3 names a leader that has already stepped down. That is no further election.
cut_logs etcd-12781883 25.1 36
ends_with 0 logs "$work/cut.log" --json
holds "json_array_length(j, '\$.leaders') = 2"

# The first line of n1 is its restart, so it can have crashed.
cut_logs sentinel-9008 13.6 38.8
ends_with 0 logs "$work/cut.log" --json
holds "j ->> '\$.leaders[1].possible_faults' LIKE '%crash%'"

shows_nobody_down() {
    ends_with 0 logs "$work/cut.log" --json
    holds "NOT EXISTS (SELECT 1 FROM json_each(j, '\$.member_states') WHERE value ->> 'state' = 'down')"
}
# One connection over a blocked link is refused.
cut_logs sentinel-3068 35.5 56.8
shows_nobody_down
# The logs end while the leader shuts down.
cut_logs etcd-1049 0 18.5
shows_nobody_down
# A refused connection shows that the shutdown has ended.
cut_logs etcd-2005 0 30.8
ends_with 0 logs "$work/cut.log"
says 'n2 was down from 00:00:19'

# The master hung for 4 s before it was killed. Only the line that shows the timeout reveals that.
cut_logs sentinel-3001 0 38.8
ends_with 0 logs "$work/cut.log"
says 'assume that each master served'
cut_logs sentinel-3001 0 60
ends_with 0 logs "$work/cut.log"
omits 'assume that each master served'

# Both followers have lost the leader by 00:00:32, and go on timing out until the logs end.
cut_logs etcd-31046 0 42 n2 17
ends_with 0 logs "$work/cut.log"
says 'By 00:00:32,'

# The leader waits in vain for a follower to catch up, so it has not exited.
cut_logs etcd-12781883 25.1 39.8
ends_with 0 logs "$work/cut.log"
omits 'n1 was down'

# Only the timeout of n3 names the leader, which had crashed before.
cut_logs etcd-592903042 12.9 42.1
ends_with 0 logs "$work/cut.log" --json
holds "NOT EXISTS (SELECT 1 FROM json_each(j, '\$.periods') WHERE value ->> 'state' = 'leader')"

# The sentinels time out 0.7 s after the restart of n1, which they have not heard yet. Their timeout is 5 s.
cut_logs sentinel-9008 10.3 41
ends_with 0 logs "$work/cut.log" --json
holds "j ->> '\$.timeout.max' >= 5"

# Only the isolated n1 times out.
cut_logs etcd-31046 14 30.6
ends_with 0 logs "$work/cut.log" --json
holds "j ->> '\$.leaderless.possible_faults' LIKE '%follower_cut%'"
omits 'the followers stopped hearing'
# The leader logs its lost quorum later, so it had its role until then.
cut_logs etcd-31046 14 42.3
ends_with 0 logs "$work/cut.log" --json
holds "j ->> '\$.periods[0].state' = 'leader'"

# After its restart, n3 wins with outdated votes, and no follower comes.
cut_logs zookeeper-3046 33 41.5
ends_with 0 logs "$work/cut.log" --json
holds "json_array_length(j, '\$.leaders') = 0"
# Filtered logs end with the election, and have no terms. But n1 follows.
cut_logs zookeeper-2002 0 60
grep -E '^==>|LEADING|FOLLOWING|LOOKING' "$work/cut.log" | grep -v Notification >"$work/filtered.log"
ends_with 0 logs "$work/filtered.log" --json
holds "json_array_length(j, '\$.leaders') > 0"

# The log of s3 was collected before the replica n3 came back.
cut_logs sentinel-22012 0 45.4 s3 22.2
ends_with 0 logs "$work/cut.log" --json
holds "j ->> '\$.notes' LIKE '%The log%s3%no later lines are missing%'"

python3 -B "$root/tests/properties/damage/partial.py" "$conclave" 200 "$root"/tests/data/logs/drawn/*.log.gz
python3 -B "$root/tests/properties/damage/excerpts.py" "$conclave" 100 "$root"/tests/data/logs/drawn/*.log.gz
python3 -B "$root/tests/properties/damage/lies.py" "$conclave" "$root"/tests/data/logs/drawn/*.log.gz
