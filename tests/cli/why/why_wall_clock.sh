#!/usr/bin/env bash
# why_wall_clock.sh CONCLAVE: `why` names the clock if a lease expires by the candidates' wall clocks.
source "$(dirname "$0")/../../library"
cd "$work"
cat >s.yaml <<'YAML'
algorithm: lease
lease: {expiry: wall_clock}
cluster: {nodes: 3}
duration: 2m
faults: [{at: 30s, clock_jump: follower, by: 1m}]
YAML
explain() { ends_with 0 why s.yaml --election 2 "$@"; }

explain
says 'because the wall clocks disagreed (`faults.0`' && says '60 s ahead' && says 'expired early' && says 'jumped forward by 60 s'
explain --set 'faults=[{at: 30s, clock_jump: leader, by: -1m}]'
says 'because the wall clocks disagreed (`faults.0`' && says 'jumped back by 60 s'
explain --set 'faults=[{at: 10s, clock_drift: follower, to: 500000ppm}]'
says 'because the wall clocks disagreed (`faults.0`' && says 'changed its rate'
explain --set 'faults=[]' --set 'cluster.overrides={n2: {clock.offset: 1m}}' --seed 1
says 'because the wall clocks disagreed' && says 'clock of n2 was 60 s ahead'

# A crash remains the cause, and the clocks appear only if they moved the expiry.
explain --set 'faults=[{at: 30s, clock_jump: leader, by: 1m}, {at: 40s, crash: leader}]'
says 'because the leader crashed' && says '60 s behind' && says 'expired late' && says 'had passed the expiry time'
explain --set 'faults=[{at: 40s, crash: leader}]' --set clock.offset=0ms..50ms
says 'because the leader crashed' && omits 'wall clock'
explain --set 'faults=[{at: 40s, crash: leader}]' --set clock.offset=0s..1m --set lease.expiry=observed
says 'because the leader crashed' && omits 'wall clock'

ends_with 0 check s.yaml --set lease.expiry=observed --set lease.skew_bound=1s
says '`skew_bound` has no effect'
refuses 'must be `observed` for client-go' check s.yaml --set lease.validate=true
