# `conclave describe log_patterns` explains this format.
logs:
  - timeout: 1600ms * max(performance_multiplier, 1)
  - timeout_min: 1s * max(performance_multiplier, 1)
  - timeout_max: 3s * max(performance_multiplier, 1)
  - interval: 200ms * max(performance_multiplier, 1)
  - lease_timeout: 500ms * max(performance_multiplier, 1)
  - bring: "the log of each server with integrated storage, at log level info: `journalctl -u vault`"
  - {patience: 30s, quiet_transfer: true, names_lost_leader: true}
  # The time exceeds the leader's lease, which is at least 1 s with any other multiplier.
  - {setting: 'failed to contact(?:: server-id=\S+ time=| \S+ in )[5-9]\d\d(?:\.\d+)?ms', name: performance_multiplier, value: 1}
  - names: 'storage\.raft'
  - names: 'creating Raft.*LocalID:\W+{my_name}'
  - starts: 'proxy environment\W.*http_proxy'
  - stops: '(?:core: |"@message":")marked as sealed'
  - transfer: 'stepping down from active operation to standby'
  - had_led: 'leadership lost, stopping active operation'
  - after_start: "A Vault server without auto-unseal stays sealed after a start, until somebody unseals it."
  - sign: '\] +(?:core(?:\.[\w-]+)*|storage\.raft[\w.-]*): |Vault server'
  - about_members: 'failed to (?:get raft challenge|retry join|join raft)(?:.*leader_addr=https?://{peer})?|cluster-listener|forward request error'
  - about_clients: '\] +(?:auth|secrets|expiration|rollback|identity)[.:]'
  - library: hashicorp/raft
