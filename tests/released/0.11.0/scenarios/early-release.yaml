scenario: A holder releases its lease before its work has ended
about: |
  A Kubernetes controller is stopped, and releases its lease at once. But its workers need 5 s to
  finish. The successor begins sooner, so both write: split brain. Without the release, the lease
  outlasts the workers, and the failover takes longer:

      conclave run early-release --set kubernetes.LeaderElectionReleaseOnCancel=false
duration: 2m
seed: 1

system: kubernetes
kubernetes: {LeaderElectionReleaseOnCancel: true}
cluster: {nodes: 2}
workload: {interval: 500ms, wind_down: 5s}

faults:
  - {at: 30s..40s, stop: leader}

expect:
  - downtime.max < 30s
