#!/usr/bin/env bash
# Right inputs pass --strict, although they resemble wrong ones, which still fail.
# shellcheck source=tests/library
source "$(dirname "$0")/../library"
cd "$work"

scenario() { printf '%s\n' 'algorithm: raft' 'duration: 60s' 'cluster: {nodes: 5}' "$@" >s.yaml; }
crash='{at: 5s..6s, for: 3s, crash: leader}'

# ---- Rates that the author has converted ----
# The run has 60 elections per hour, each with an outage of about 0.2 s.
while read -r status expectation; do
    scenario "faults: [$crash]" "expect: ['$expectation']"
    ends_with "$status" run s.yaml --strict
    [ "$status" = 2 ] || { ends_with 0 check s.yaml --strict && says 'computed as written'; }
done <<'END'
1 elections_per_hour * downtime.mean / 3600 < 0.1%
0 elections_per_hour * downtime.mean / 3600 < 1%
0 elections / 60s * 3600 < 100/h
1 elections * 3600 / 60s < 50/h
0 elections / 60s < 100/h / 3600
0 elections_per_hour * downtime.mean < 36
1 elections_per_hour * downtime.mean < 3.6
2 elections_per_hour * 1h > 100
END
