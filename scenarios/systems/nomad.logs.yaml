# `conclave describe log_patterns` explains this format.
logs:
  - timeout: 1600ms * max(raft_multiplier, 1)
  - timeout_min: 1s * max(raft_multiplier, 1)
  - timeout_max: 3s * max(raft_multiplier, 1)
  - interval: 200ms * max(raft_multiplier, 1)
  - lease_timeout: 500ms * max(raft_multiplier, 1)
  - {bring: "the log of each server, at log level info: `journalctl -u nomad`", patience: 15s, quiet_transfer: true, names_lost_leader: true}
  # The time exceeds the leader's lease, which is at least 1 s with any other multiplier.
  - {setting: 'failed to contact(?:: server-id=\S+ time=| \S+ in )[5-9]\d\d(?:\.\d+)?ms', name: raft_multiplier, value: 1}
  - names: 'nomad\.raft'
  - names: '\] +nomad: '
  - member: 'nomad: adding server:? (?:name=|server=")?{peer_name}\.[\w-]+ (?:addr=|\(Addr: ){peer}'
  - member: 'nomad: server event: type=member-join name={peer_name}\.[\w-]+ addr={peer}'
  - member: '"server event".*"IP":"{peer}","Port":{port}.*"name":"{peer_name}\.[\w-]+".*"member-join"'
  - member: '"adding server".*"IP":"{peer}","Port":{port}.*"name":"{peer_name}\.[\w-]+"'
  - sign: '\] +nomad(?:\.\w+)*: |Nomad agent|\] +(?:worker|client\.rpc): '
  - about_clients: '\] +(?:client|consul|vault|http)(?:\.\w+)*: |looking up Nomad servers in Consul'
  - {error: 'peer has a conflicting expect value', kind: membership, says: found a server with a different bootstrap_expect,
     hint: "Give all servers the same bootstrap_expect."}
  - library: hashicorp/raft
