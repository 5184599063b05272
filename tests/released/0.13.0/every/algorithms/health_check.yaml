# Every option of health_check in Conclave 0.13.0.
duration: 40s
cluster: {nodes: 5}
algorithm: health_check
health_check:
  check_interval: 1s
  failures: 3
  failback: false
variants:
  - {name: defaults}
  - {name: failback true, set: {health_check.failback: true}}
