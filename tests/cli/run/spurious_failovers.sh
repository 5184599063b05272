#!/usr/bin/env bash
# spurious_failovers.sh CONCLAVE: a holder that gives up under loss has no failover time, in a run and in a database.
source "$(dirname "$0")/../../library"
cd "$work"

cat >loss.yaml <<'END'
algorithm: lease
failure_timeout: 1s
cluster: {nodes: 3}
network: {latency: 5ms..15ms, transport: datagram}
duration: 60s
faults: [{at: 5s, for: 30s, loss: 30%}]
END
ends_with 0 run loss.yaml --json
holds "j ->> '\$.metrics.spurious_elections' > 0"
is 'metrics."failover_time.max"' '' && is 'metrics."detection_time.max"' ''
limit=(--set 'expect=[failover_time.max < 10ms]' --json)
ends_with 1 run loss.yaml "${limit[@]}" && is 'expectations[0].outcome' passed && is 'expectations[0].measured' 0
ends_with 1 run loss.yaml "${limit[@]}" --set 'faults=[]' && is 'expectations[0].outcome' passed && is 'expectations[0].measured' 0
ends_with 1 run loss.yaml "${limit[@]}" --set 'faults=[{at: 5s, for: 300ms, pause: leader}]'
is 'expectations[0].outcome' undecided

echo 'extends: loss.yaml
faults: [{at: 5s, for: 30s, loss: 30%}, {at: 50s, crash: leader}]' >crash.yaml
ends_with 0 sweep crash.yaml --runs 5 --db crash.db
[ "$(sqlite3 crash.db 'SELECT group_concat(DISTINCT trigger) FROM conclave_election WHERE failover_ms NOTNULL')" = crash ] \
    || fail 'the view has other failovers than those of the crash'
ends_with 0 compare crash.db --metric failover_time.mean --json
holds "j ->> '\$[0].variants[0].samples' = 5"
