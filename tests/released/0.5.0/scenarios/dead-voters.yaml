scenario: Dead voters pile up in Vault
about: |
  Servers are replaced one after the other: kill one, add one. By default, Vault never removes a
  dead server. After the second kill, two of four voters are alive, and the cluster is down. The
  next server cannot join, because there is no leader. Look at `availability`, and ask
  `conclave why dead-voters`.

  With `cleanup_dead_servers`, autopilot removes each dead server when its replacement is there.
duration: 5m
cluster: {nodes: 3, spares: 2}
system: vault
faults:
  - {at: 30s, kill: n1}
  - {at: 60s, add_member: n4}
  - {at: 150s, kill: n2}
  - {at: 180s, add_member: n5}
variants:
  - {name: defaults, set: {expect: [availability < 50%]}}
  - name: cleanup
    set:
      vault: {cleanup_dead_servers: true, dead_server_last_contact_threshold: 1m, min_quorum: 3}
      expect: [availability > 75%]
