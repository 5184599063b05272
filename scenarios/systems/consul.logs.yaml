# `conclave describe log_patterns` explains this format.
logs:
  - timeout: 1600ms * max(raft_multiplier, 1)
  - timeout_min: 1s * max(raft_multiplier, 1)
  - timeout_max: 3s * max(raft_multiplier, 1)
  - interval: 200ms * max(raft_multiplier, 1)
  - lease_timeout: 500ms * max(raft_multiplier, 1)
  - {bring: "the log of each server, at log level info: `journalctl -u consul`", patience: 30s, quiet_transfer: true, names_lost_leader: true}
  # The time exceeds the leader's lease, which is at least 1 s with any other multiplier.
  - {setting: 'failed to contact(?:: server-id=\S+ time=| \S+ in )[5-9]\d\d(?:\.\d+)?ms', name: raft_multiplier, value: 1}
  - names: 'agent\.server'
  - names: '\] consul[:.]'
  - names: '^Node name: ''{my_name}'''
  - member: 'Adding LAN server.*?{peer_name} \(Addr: tcp/{peer}\)'
  - announces: '(?:(?:agent\.server|consul): |"@message":")New leader elected(?:.*payload\W+|: ){peer_name}'
  - stops: '\bagent\W+Caught:? signal\W+(?:terminated|interrupt)'
  - sign: '\bagent\.(?:server|anti_entropy|client|dns|http)|\] (?:consul|agent)(?:\.\w+)?: |Consul agent'
  - about_clients: 'agent\.(?:dns|http|envoy|proxycfg|grpc)\b|\] (?:dns|http): |Check (?:is now|socket)|checkpoint|[Ff]ailed to check for updates'
  - {error: 'Member has a conflicting expect value', kind: membership, says: found a server with a different bootstrap_expect,
     hint: "Give all servers the same bootstrap_expect."}
  - {error: 'has conflicting node ID', kind: identity, says: found a member with the same node ID,
     hint: "Give each member its own node_id. A cloned data directory or machine image includes the file node-id."}
  - {error: 'a TLS certificate with a CommonName of \S+ is required', kind: tls, says: rejected a server whose certificate has the wrong name,
     hint: "Each server's certificate needs the name server.DATACENTER.DOMAIN."}
  - {error: 'failed certificate validation for certificate with a SAN', kind: tls, says: rejected a server whose certificate has the wrong name,
     hint: "Each server's certificate needs the name server.DATACENTER.DOMAIN."}
  - library: hashicorp/raft
  - sign: '\bmemberlist: |\bserf: |requestVote RPC|appendEntries to'
  - member: '\{Suffrage:Voter ID:{alias} Address:{peer}\}'
  - member: '\{Voter {alias} {peer}\}'
  - names: 'Node at (?!0\.0\.0\.0|\[::\]){me} \[(?:Follower|Candidate|Leader)\]'
  - starts: '(?:raft: |"@message":")initial configuration(?<!storage\.raft: initial configuration)(?!.*storage\.raft)'
  - stops: '(?:(?:agent\.server|consul|nomad): |"@message":")shutting down server'
  - stops: 'server starting leave'
  - transfer: 'successfully transferred leadership'
  - times_out: 'heartbeat timeout reached, starting election(?:.*?last-leader(?:-addr)?(?:=|":"){peer})?'
  - times_out: 'raft: Heartbeat timeout from "(?:{peer})?" reached'
  - {times_out: 'Election timeout reached, restarting election', reason: votes}
  - {blocked: 'not part of stable configuration, aborting election', reason: ineligible, hint: "It is not a voter."}
  - stands: 'entering candidate state(?:.*\bterm\W{1,2}{term})?'
  - seeks: 'failed to make requestVote RPC'
  - leads: '(?:raft: |"@message":")election won(?:.*\bterm\W{1,2}{term})?'
  - serves: 'entering leader state'
  - serves: '(?:raft: |"@message":")pipelining replication'
  - returns: 'pipelining replication to peer (?:\{Voter \S+ )?{peer}'
  - misses: 'failed to contact: server-id=(?<value>[\w.:-]+) time={length}'
  - misses: 'Failed to contact (?<value>[\w.:-]+) in {length}'
  - lost_quorum: 'failed to contact quorum of nodes, stepping down'
  - {outbid: 'peer has newer term, stopping replication(?:.*(?:\{(?:Voter|Nonvoter) \S+ |"Address":"){peer})?', then: 'entering follower state'}
  - {outbid: 'peer (?:\{\w+ \S+ )?{peer}\}? has newer term, stopping replication', then: 'entering follower state'}
  - rejects: 'rejecting vote request since our last (?:term|index) is greater.*[ "]candidate(?:="?|":"){peer}'
  - rejects: 'rejecting vote (?:request )?from {peer} since our last (?:term|index) is greater'
  - outbid: 'new leader elected, stepping down'
  - removed: 'removed ourself, '
  - steps_down: 'entering follower state'
  # Not for JSON, whose lines lack the address of their writer.
  - follows: 'entering follower state.*leader(?:-address)?(?:="?|: "){peer}'
  - had_led: 'cluster leadership lost(?! and gained)'
  - refused: '^(?!.*\{(?:Voter|Nonvoter) ).*(?:requestVote RPC|appendEntries to|heartbeat to).*dial tcp (?:\S+(?:>|u003e))?(?<peer>[\w.:]+): \w+: connection refused'
  - no_answer: '^(?!.*\{(?:Voter|Nonvoter) ).*(?:requestVote RPC|appendEntries to|heartbeat to).*(?:>|u003e|dial tcp )(?<peer>[\w.:]+): i/o timeout'
  - no_answer: '(?:requestVote RPC|appendEntries to|heartbeat to).*\{(?:Voter|Nonvoter) \S+ {peer}\}.*\d: i/o timeout'
  - action: 'updating configuration'
  - refused: '(?:requestVote RPC|appendEntries to|heartbeat to).*\{(?:Voter|Nonvoter) \S+ {peer}\}.*: connection refused'
  - {blocked: '(?:requestVote RPC|appendEntries to|heartbeat to).*dial tcp: lookup (?<value>[\w.-]+)(?: on \S+)?: no such host', reason: name}
  - {blocked: 'no known peers[,.] aborting election', reason: no_peers,
     hint: "A new cluster waits until bootstrap_expect servers of one datacenter or region have joined. An existing cluster that all servers have left must be recovered with peers.json."}
  - about_members: '(?:requestVote RPC|appendEntries to|heartbeat to).*\{(?:Voter|Nonvoter) \S+ {peer}\}|\braft(?:-net)?[:"]|\bmemberlist\b|\bserf\b'
  - {error: 'Found duplicate (?:ID|address) in configuration', kind: identity, says: found two servers with the same id or address}
  - {error: 'memberlist: Conflicting address for', kind: identity, says: found two members with the same name}
  - {error: 'Node name conflicts with another node', kind: identity, says: found a member with the same name}
  - {error: 'No installed keys could decrypt the message', kind: auth, says: could not decrypt another member's gossip,
     hint: "Check that all members have the same `encrypt` key. After the first start, the keyring in the data directory takes precedence."}
  - {error: 'Encryption is configured but remote state is not encrypted', kind: auth, says: found a member without gossip encryption}
  - {error: 'is encrypted and encryption is not configured', kind: auth, says: found a member whose gossip is encrypted}
  - {error: 'part of wrong datacenter', kind: identity, says: found a member of a different datacenter}
  - {error: 'are both in bootstrap mode', kind: membership, says: found two servers in bootstrap mode}
  - {error: 'Only one node should be in bootstrap mode', kind: membership, says: found two servers in bootstrap mode}
  - {error: 'Multiple private IPv4 addresses found', kind: address, says: could not choose among the machine's addresses}
  - {error: 'non-TLS connection attempted with', kind: tls, says: refused a connection without TLS}
