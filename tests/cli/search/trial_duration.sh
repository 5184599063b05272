#!/usr/bin/env bash
# trial_duration.sh CONCLAVE: a trial lasts until its last fault, also if the cluster is down long before.
source "$(dirname "$0")/../../library"
cd "$work"

# Without n1, the round trip between the others is longer than their timeout.
cat >far.yaml <<'END'
duration: 1m
algorithm: raft
cluster: {nodes: 3, regions: {us: [n1], eu: [n2], au: [n3]}}
network:
  loss: 0.5%
  links:
    - {between: [us, eu], latency: 70ms..80ms}
    - {between: [us, au], latency: 90ms..105ms}
    - {between: [eu, au], latency: 130ms..145ms}
workload: {interval: 200ms, guard: quorum}
END
ends_with 0 survive far.yaml
says 'dead member replaced'
