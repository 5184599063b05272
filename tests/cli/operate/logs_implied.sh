#!/usr/bin/env bash
# logs_implied.sh CONCLAVE: `logs` takes from a line what it implies, and no more.
source "$(dirname "$0")/../../library"
request=$root/tests/data/logs/rules/idle_request.log
failsafe=$root/tests/data/logs/reports/patroni-failsafe/db-a.log
cd "$work"

# ---- A requested failover that fails is no outage ------------------------------------------------------
ends_with 0 logs "$request" --json
says '192.0.2.1:6379 stayed the master when a requested failover failed' 'No line shows an outage.'
is leaderless ''
is changes 0

# Neither is one whose end the log lacks.
head -n 7 "$request" >begun.log
ends_with 0 logs begun.log --json
is leaderless ''
omits 'failover failed'

# The replica was a second master until a sentinel demoted it.
cat >replica.log <<'END'
60:M 03 Mar 2025 09:15:00.280 * MASTER MODE enabled (user request from 'id=7 laddr=192.0.2.2:6379 fd=9 name=sentinel-11111111-cmd')
60:S 03 Mar 2025 09:15:01.060 * REPLICAOF 192.0.2.1:6379 enabled (user request from 'id=8')
END
ends_with 0 logs "$request" replica.log --json
says 'two masters ran at once' '192.0.2.1:6379 stayed the master'
is leaderless ''
is changes 0

# A later outage does not begin with the request.
cat "$request" - >later.log <<'END'
41:X 03 Mar 2025 09:30:00.000 # +sdown master cache 192.0.2.1 6379
41:X 03 Mar 2025 09:30:00.100 # +odown master cache 192.0.2.1 6379 #quorum 2/2
41:X 03 Mar 2025 09:30:00.100 # +try-failover master cache 192.0.2.1 6379
41:X 03 Mar 2025 09:30:01.000 # +switch-master cache 192.0.2.1 6379 192.0.2.2 6379
END
ends_with 0 logs later.log --json
is changes 1
holds "j ->> '\$.leaders[1].outage_estimate' < 60"
says 'stayed the master'
omits 'No line shows an outage'

# The master did not stay if the sentinel lost it before or during the attempt.
for lost in 09:14:50 09:16:00; do
    echo "41:X 03 Mar 2025 $lost.000 # +sdown master cache 192.0.2.1 6379" | sort -s -k 5,5 - "$request" >lost.log
    ends_with 0 logs lost.log
    says '192.0.2.1:6379 was unreachable'
    omits 'stayed the master' 'agreed with other voters' 'No line shows an outage'
done

# ---- The scenario has the settings without which a line cannot occur -----------------------------------
ends_with 0 logs "$failsafe" -o failsafe.yaml
inside failsafe.yaml says 'failsafe_mode: true'
inside failsafe.yaml omits 'failsafe_mode: false' 'patroni.failsafe_mode'
while read -r setting line; do
    { sed '/Accepted\|failsafe/d' "$failsafe" && echo "2026-02-03 08:00:24,000 $line"; } >implied.log
    ends_with 0 logs implied.log -o implied.yaml
    inside implied.yaml says "${setting/=/: }"
done <<'END'
failsafe_mode=true INFO: Got response from db-b http://db-b:8008/failsafe: Accepted
failsafe_mode=true WARNING: Request failed to db-c: POST http://db-c:8008/failsafe (timed out)
failsafe_mode=false WARNING: Request failed to db-c: GET http://db-c:8008/patroni (timed out)
synchronous_mode=true INFO: Assigning synchronous standby status to ['db-b']
END

# ---- No-break spaces are spaces ------------------------------------------------------------------------
ends_with 0 logs - --json <"$failsafe"
mv out plain.json
for space in '\xc2\xa0' '\xe2\x80\xaf'; do
    ends_with 0 logs - --json < <(LC_ALL=C sed "s/ /$space/g" "$failsafe")
    cmp -s plain.json out || fail "$space is not read as a space"
done
refuses 'save the file as UTF-8' logs - < <(LC_ALL=C sed 's/ /\xa0/g' "$failsafe") # Latin-1
ends_with 0 logs - --json < <(sed 's/"//g; s/ /\\u00a0/g; s/.*/{"log":"&\\n","stream":"stderr"}/' "$failsafe")
is changes 1

# ---- Slow syncs of followers explain a lost quorum -----------------------------------------------------
stalled=$root/tests/data/logs/reports/stalled-followers
disks() { holds "json_array_length(j, '\$.leaders[1].stalled_disks') = $1"; }
ends_with 0 logs "$stalled"/*.log --json -o stalled.yaml
is 'leaders[1].cause' lost_quorum
disks 2
holds "json_array_length(j, '\$.leaders[1].possible_faults') = 0"
ends_with 0 run stalled.yaml --json
holds "j ->> '\$.metrics.elections' > 0"

# A follower without a log may have stalled, too.
ends_with 0 logs "$stalled"/zk[23].log --json
disks 1

# These explain nothing: syncs below the timeout, one follower of two, and the leader's own disk.
for edit in 's/took 149/took 59/' '/SyncThread:1/d' '/SyncThread:[12]/d'; do
    for log in "$stalled"/*.log; do sed "$edit" "$log" >"${log##*/}"; done
    ends_with 0 logs zk[123].log --json
    is 'leaders[1].cause' lost_quorum
    disks 0
    holds "json_array_length(j, '\$.leaders[1].possible_faults') > 0"
done
