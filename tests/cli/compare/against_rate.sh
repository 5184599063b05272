#!/usr/bin/env bash
# against_rate.sh CONCLAVE: `compare --against` judges a change of the settings by its rate of false failovers.
source "$(dirname "$0")/../../library"
needs sqlite3
cd "$work"

stalls='hiccups: [{pause: all, every: exponential(10m), for: "lognormal(300ms, 0.6)"}]'
write() { # FILE TIMEOUT KEYS
    echo "{algorithm: raft, raft: {pre_vote: true}, failure_timeout: $2, cluster: {nodes: 3}, duration: 3m,
        faults: [{at: 90s..100s, crash: leader}], $3}" >"$1"
}
change() { # STATUS OLD_TIMEOUT NEW_TIMEOUT OLD_KEYS [NEW_KEYS]
    write old.yaml "$2" "$4"
    write new.yaml "$3" "${5:-$4}"
    ends_with "$1" compare new.yaml --against old.yaml --runs 100 --json
}
rate_is() {
    holds "coalesce((SELECT value ->> 'result' FROM json_each(j, '\$.variants[0].figures')
        WHERE value ->> 'metric' = 'false_failovers_per_day'), 'absent') = '$1'"
}

# 3 s has 0.2 false failovers a month, and 1.5 s has 12.
change 1 3s 1500ms "$stalls" && rate_is worse
change 0 1500ms 3s "$stalls" && rate_is better
change 0 6s 4s "$stalls" && rate_is absent

# `tune` rejects 2.2 s at 1.1 a month, although the interval contains the limit. It keeps 2.4 s.
change 1 3s 2200ms "$stalls" && rate_is worse
change 0 3s 2400ms "$stalls" && rate_is absent

# A repair may be longer than it must be, but not twice as long.
change 0 1500ms 4s "$stalls"
change 1 1500ms 15s "$stalls" && rate_is better

# A longer timeout that repairs nothing is only slower.
change 1 1s 1500ms "$stalls" && rate_is absent
change 1 3s 6s "$stalls"
change 1 1500ms 3s 'hiccups: []'
change 0 3s 1500ms 'hiccups: []'

# An objective replaces the limit.
daily="$stalls, objectives: [false_failovers < 3/day]"
change 0 3s 1500ms "$daily" && rate_is absent
change 1 1500ms 3s "$daily"
change 0 1500ms 3s "$stalls, objectives: [false_failovers < 1/month]"

# New stalls only show what was true before.
change 0,1 1500ms 1500ms 'hiccups: []' "$stalls" && rate_is absent
change 0,1 1s 1500ms 'hiccups: []' "$stalls" && rate_is absent
change 1 3s 1500ms 'hiccups: []' "$stalls" && rate_is worse

# With this jitter, the estimate cannot decide the rate of five nodes at 150 ms. Plain runs have about 15 a month.
jitter() { # STATUS OLD_SETTINGS NEW_SETTINGS
    local cluster='algorithm: raft, raft: {pre_vote: true}, cluster: {nodes: 5}, duration: 2m,
        faults: [{every: 30s, for: 8s, latency: 90ms..260ms}]'
    echo "{$cluster, $2}" >old.yaml
    echo "{$cluster, $3}" >new.yaml
    ends_with "$1" compare new.yaml --against old.yaml --runs 20 --json
}
jitter 0 'failure_timeout: 1s' 'failure_timeout: 150ms' && rate_is not_compared
jitter 1 'failure_timeout: 1s' 'failure_timeout: 150ms, objectives: [false_failovers < 1/month]'
jitter 0 'failure_timeout: 1s' 'failure_timeout: 600ms' && rate_is absent
jitter 0,1 'failure_timeout: 160ms' 'failure_timeout: 150ms' && rate_is not_compared
jitter 0 'failure_timeout: 150ms' 'failure_timeout: 1s' && rate_is absent
echo '{algorithm: raft, raft: {pre_vote: true}, failure_timeout: 5s, cluster: {nodes: 3}, duration: 3m,
    faults: [{every: 1m, for: 10s, busy: leader, delay: exponential(20ms)}]}' >old.yaml
echo '{extends: old.yaml, failure_timeout: 3s}' >new.yaml
ends_with 0 compare new.yaml --against old.yaml --runs 20 --json && rate_is not_compared

# The estimate can replay this recording with neither timeout.
awk 'BEGIN { print "kind,start_unix,length_ms\nbegin,1800000000,0"
    for (t = 60; t < 30 * 86400; t += 600) printf "wake,%d,%d\n", 1800000000 + t, 20 + t % 97
    print "end,1802592000,0" }' >month.csv
recorded='hiccups: [{recorded: month.csv, of: all}]'
change 0,1 500ms 450ms "$recorded" && rate_is not_compared

# The repair of keepalived lengthens the overlap after a lost advertisement, too.
echo '{system: keepalived, cluster: {nodes: 2, priorities: {n1: 150, n2: 100}}, network: {loss: 1%}, duration: 4m,
    faults: [{at: 60s..70s, for: 90s, crash: leader}]}' >vip.yaml
echo '{extends: vip.yaml, keepalived: {advert_int: 4}}' >slower.yaml
echo '{extends: vip.yaml, keepalived: {advert_int: 2}}' >faster.yaml
ends_with 0 compare slower.yaml --against faster.yaml --runs 1000
change 1 3s 1500ms "$stalls"
eval "ends_with 1 $(json next | cut -d ' ' -f 2-)"

# Of a range, the lower end says how much an outage may grow.
for repair in '0 3s..3500ms' '1 3s..30s'; do
    read -r status range <<<"$repair"
    write old.yaml 1500ms "$stalls"
    sed "s/pre_vote: true/&, election_timeout: $range/" old.yaml >new.yaml
    ends_with "$status" compare new.yaml --against old.yaml --runs 100
done
