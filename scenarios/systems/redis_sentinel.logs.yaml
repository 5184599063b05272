# `conclave describe log_patterns` explains this format.
logs:
  - timeout: down-after-milliseconds + min(1s, down-after-milliseconds)
  - timeout_min: down-after-milliseconds
  - timeout_max: down-after-milliseconds + min(1s, down-after-milliseconds) + 300ms
  - interval: min(1s, down-after-milliseconds)
  - {writes_alone: true, fence: min-replicas-to-write}
  - {bring: "the logs of the sentinels, and those of the Redis servers", patience: 60s}
  - names: ' laddr=(?<me>\S+) fd=\d+ name=sentinel-'
  # Valkey hides the client's name. An operator's command on loopback must not name the member; a sentinel also rewrites the configuration.
  - names: ' laddr=(?!127\.|\[::1\]|/)(?<me>\S+) fd=\d+ name=\*redacted\*'
  - {names: ' laddr=(?<me>\S+) fd=\d+ name=\*redacted\*', then: 'CONFIG REWRITE'}
  - starts: 'Running mode=standalone'
  - begins: '\d:M .* Ready to accept connections'
  - stops: '\d:[MS] .* User requested shutdown'
  - leads: '(?:MASTER|PRIMARY) MODE enabled'
  - hands_over: 'Failover target \S+ is synced, failing over'
  - steps_down: '(?:REPLICAOF|SLAVE OF) \S+ enabled \(user request'
  - closed: '\d:S .* Connection with (?:master|primary) lost'
  # A replica's lines about failed connections name no master. They concern the {value} of this line.
  - dials: '\d:S .*onnecting to (?:MASTER|PRIMARY) (?<value>[\w.:-]+)'
  - feeds: '\d:M .* (?:Replica|Slave) \S+ asks for synchronization'
  - refused: '\d:S .* Error condition on socket for SYNC: Connection refused'
  - {setting: '\+monitor master {group} .* quorum {value}', name: quorum, by: sentinel}
  - {setting: '\+set master {group} .* down-after-milliseconds {value}', name: down-after-milliseconds, by: sentinel}
  - {member: '\+slave slave \S+ (?<peer>\S+ \d+) @ {group}', by: sentinel}
  - {times_out: '\+sdown master {group} (?<peer>\S+ \d+)', by: sentinel,
     hint: "SENTINEL CKQUORUM tells whether the sentinels know each other; check their ids, addresses and passwords."}
  - {follows: '-sdown master {group} (?<peer>\S+ \d+)', by: sentinel}
  - {returns: '-sdown slave \S+ (?<peer>\S+ \d+) @ {group}', by: sentinel}
  - {misses: '\+sdown slave \S+ (?<peer>\S+ \d+) @ {group}', by: sentinel}
  - {forgets: '-monitor master {group} (?<peer>\S+ \d+)', by: sentinel}
  - {transfer: 'Executing user requested FAILOVER of .{group}', by: sentinel}
  - {term: '\+new-epoch {term}', by: sentinel}
  - {leaves: '\+odown master {group} (?<peer>\S+ \d+)', by: sentinel}
  - {leaves: '\+try-failover master {group} (?<peer>\S+ \d+)', by: sentinel}
  - {leaves: '\+switch-master {group} (?<peer>\S+ \d+)', by: sentinel}
  - {announces: '\+promoted-slave slave \S+ (?<peer>\S+ \d+) @ {group}', by: sentinel}
  - {announces: '\+switch-master {group} \S+ \d+ (?<peer>\S+ \d+)', by: sentinel}
  - {aborts: '-failover-abort-not-elected master {group} (?<peer>\S+ \d+)', reason: votes, by: sentinel,
     hint: "Every known sentinel counts towards the majority; SENTINEL RESET removes those that are gone. If they are running, check the firewalls for their port."}
  - {aborts: '-failover-abort-no-good-slave master {group} (?<peer>\S+ \d+)', reason: no_replica, by: sentinel,
     hint: "A replica must be reachable, have a replica-priority above 0, and have had a recent link to the master."}
  - {aborts: '-failover-abort-slave-timeout master {group} (?<peer>\S+ \d+)', reason: promotion, by: sentinel,
     hint: "The limit is failover-timeout."}
  - {blocked: 'Failed to resolve hostname .(?<value>[\w.-]+)', reason: name, by: sentinel}
  - {blocked: '\+tilt #tilt mode entered', reason: tilt, by: sentinel, hint: "This TILT mode lasts for 30 s."}
  - {voter_down: '\+sdown sentinel (?<value>\S+) \S+ \d+ @ {group}', by: sentinel}
  - {voter_up: '-sdown sentinel (?<value>\S+) \S+ \d+ @ {group}', by: sentinel}
  - runs: '\d:M .* Background saving started'
  - runs: '\d:[MS] .* is now ready to exit'
  - runs: '\d:M .* Connection with (?:replica|slave) \S+ lost'
  - {foreign: 'Running mode=cluster', name: Redis Cluster}
  - {foreign: 'Cluster state changed: (?:ok|fail)', name: Redis Cluster}
  - {foreign: 'Starting a failover election for epoch', name: Redis Cluster}
  - {foreign: 'Failover election won', name: Redis Cluster}
  - {foreign: 'Failover auth (?:granted|denied) to', name: Redis Cluster}
  - {foreign: 'Currently unable to failover', name: Redis Cluster}
  - {foreign: 'FAIL message received from', name: Redis Cluster}
  - {foreign: 'as failing \(quorum reached\)', name: Redis Cluster}
  - sign: '\d:[XSM] \d\d \w{3} '
  - {id: 'Sentinel ID is (?<value>[\da-f]{40})', by: sentinel}
  - about_members: '\d:S .*(?:MASTER|PRIMARY|master|primary)'
  - exits: 'Failed listening on port|FATAL CONFIG FILE ERROR|Exiting\.\.\.'
  - {error: 'Unable to AUTH to (?:MASTER|PRIMARY)', kind: auth, says: used a password that the master rejects,
     hint: "masterauth (in Valkey, primaryauth) must be the master's requirepass, on every server."}
  - {error: 'aborted replication with an error: NOAUTH', kind: auth, says: had no password for the master,
     hint: "masterauth (in Valkey, primaryauth) must be the master's requirepass, on every server."}
  - {error: 'PSYNC from (?:master|primary): -NOAUTH', kind: auth, says: had no password for the master,
     hint: "masterauth (in Valkey, primaryauth) must be the master's requirepass, on every server."}
  - {error: 'running in protected mode', kind: address, says: "found a server in protected mode, which accepts only local connections",
     hint: "Set a password, or disable protected-mode."}
  - {error: 'Sentinel config file \S+ is not writable', kind: disk, says: could not write sentinel.conf}
  - {error: 'not able to save the new configuration on disk', kind: disk, says: could not write sentinel.conf}
  - {error: 'Failed to resolve hostname .(?<value>[\w.-]+)', kind: name, says: could not resolve the name @}
  - {error: '\+sdown sentinel {peer} ', kind: unreachable, says: got no valid answer from @,
     hint: "Check the firewalls for the sentinels' port, the addresses that they announce, and their passwords."}
