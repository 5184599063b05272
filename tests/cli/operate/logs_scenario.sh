#!/usr/bin/env bash
# logs_scenario.sh CONCLAVE: the scenario of `conclave logs` reproduces the incident or says that it
# does not, and the page is fit for a postmortem.
source "$(dirname "$0")/../../library"
logs=$root/tests/data/logs
incidents=$logs/incidents
cd "$work"

fits() { # VERDICT FILE…: writes s.yaml
    ends_with 0 logs --json --year 2026 -o s.yaml "${@:2}"
    is fit.verdict "$1"
}
page() { "$conclave" logs --quiet --year 2026 -o "$@"; }

# ---- The timing of the logs limits an unknown timeout -----------------------------------------------
fits same "$logs/nights/sentinel-night.log.gz"
inside s.yaml matches '^  redis_sentinel.down-after-milliseconds: ([5-9]..|1...)$'

ends_with 0 logs --year 2026 -o s.yaml "$logs/redis_sentinel.log.gz"
matches 'recommends no value until you give --config here, or correct `assumed:` in s.yaml$'
omits 'conclave tune'

# ---- Measured stalls, and two masters ---------------------------------------------------------------
fits same "$incidents"/keepalived-stalled-master-?.log
inside s-leader-stalls.csv matches '^wake,[0-9.]+,8500.0$'
fits same "$incidents"/keepalived-both-master-?.log
inside s.yaml matches 'two_leaders: 23..s'

# ---- The page has the logged stalls, and no folders or options; names stay text ---------------------
mkdir -p secret/a secret/b
cp "$incidents/keepalived-stalled-master-a.log" 'secret/a/<b>*[x](y)|.log'
cp "$incidents/keepalived-stalled-master-b.log" 'secret/b/<b>*[x](y)|.log'
for form in html md; do
    page "stall.$form" "$work"/secret/*/*.log
    inside "stall.$form" matches 'ran late by 8.5 s'
    inside "stall.$form" omits 'secret|[ (]--(config|year|time-zone|all)|<b>\*'
done
[ "$(echo stall.*)" = 'stall.html stall.md' ] || fail 'a page leaves files behind'
inside stall.html matches '<rect class="believer"'
inside stall.md matches '\(a/&lt;b>\\\*\\\[x\\\]\(y\)\\\|\.log:2\)'
[ "$(grep '^## ' stall.md | head -n 3 | xargs)" = '## Cause ## Fix ## Evidence' ] || fail 'the order'

# ---- A follower that returns deposes the leader, so pre-vote is off ---------------------------------
fits same "$incidents"/etcd-returning-follower-?.log
[ "$(grep -c '^  - .*isolate: follower' s.yaml)" = 3 ] || fail 'three followers were cut off'
inside s.yaml matches '^  etcd.pre-vote: false'
inside s.yaml matches '^observed: \{changes: 3, no_leader: 3'
page follower.md "$incidents"/etcd-returning-follower-?.log
inside follower.md says 'recommends no value' 'pre-vote'
printf 'name: a\npre-vote: false\nelection-timeout: 1000\n' >etcd.yml
page follower.md "$incidents"/etcd-returning-follower-?.log --config etcd.yml
inside follower.md matches '^Fix: .*etcd.pre-vote=true'
fits same "$incidents"/etcd-returning-follower-?.log --config etcd.yml
ends_with 0 tune s.yaml --json
is ruling choose
is 'cures[0].settings[0].key' etcd.pre-vote
printf 'name: a\npre-vote: true\nelection-timeout: 1000\n' >etcd.yml
fits other_changes "$incidents"/etcd-returning-follower-?.log --config etcd.yml

# ---- No fault stands for a refusal, so there is no cure ---------------------------------------------
for name in zookeeper-initlimit sentinel-not-elected patroni-lagging-replica sentinel-hostname; do
    fits lacks_refusal "$incidents/$name.log"
    [ $name = sentinel-hostname ] && continue # its logs measure no outage
    ends_with 1 tune s.yaml --json
    is ruling cannot_tell
done
page refused.html "$incidents/sentinel-not-elected.log"
inside refused.html matches '<h1>[^<]*1[23] min without a master'
inside refused.html matches '<rect class="outage" [^>]*width="5..\..'
inside refused.html matches '<rect class="needless"'
inside refused.html omits 'Fix:'

# ---- Versions compare as numbers: etcd 3.10 is later than 3.4 ----------------------------------------
gzip -dc "$logs/etcd-3.4.log.gz" | sed 's/Version: 3\.4\./Version: 3.10./' >later.log
ends_with 0 logs --year 2026 -o s.yaml later.log
inside s.yaml matches '^system: etcd$'
