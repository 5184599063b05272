#!/usr/bin/env bash
# why_outlasting.sh CONCLAVE: a timeout that only outlasts the sentinels' absence is no fix, also if the master returns.
source "$(dirname "$0")/../../library"
cd "$work"
printf '%s\n' 'system: redis_sentinel' 'redis_sentinel: {down-after-milliseconds: 1000}' 'cluster: {nodes: 3}' 'duration: 100s' \
    'faults: [{at: 5s, for: 20s, kill: store}, {at: 6s, for: 80s, kill: leader}]' 'expect: [downtime.max < 1m]' >s.yaml
ends_with 0,1 why s.yaml --json
is cures '[]'
is 'changes[0].verdict' nearest
