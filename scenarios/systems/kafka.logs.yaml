# `conclave describe log_patterns` explains this format.
logs:
  - timeout: controller.quorum.fetch.timeout.ms
  - timeout_min: controller.quorum.fetch.timeout.ms
  - timeout_max: 3 * controller.quorum.fetch.timeout.ms / 2 + 500ms
  - {interval: 500ms, lease_timeout: 3 * controller.quorum.fetch.timeout.ms / 2}
  - {bring: "server.log and controller.log of each controller, at the level INFO", patience: 15s, quick_stop: true}
  - member: 'Completed transition to .*? voters=\[{peer}'
  - member: 'Completed transition to .*? voters=\[\d+, {peer}'
  - member: 'Completed transition to .*? voters=\[(?:\d+, ){2}{peer}'
  - member: 'Completed transition to .*? voters=\[(?:\d+, ){3}{peer}'
  - member: 'Completed transition to .*? voters=\[(?:\d+, ){4}{peer}'
  - {setting: 'transition to FollowerState\(fetchTimeoutMs={value}', name: controller.quorum.fetch.timeout.ms}
  # After a start, the first transition only repeats the stored state.
  - starts: '\[RaftManager \w+={me}\] Completed transition to .* from null'
  - stops: '\[RaftManager \w+={me}\] Beginning graceful shutdown'
  - times_out: '\[RaftManager \w+={me}\] (?:Become candidate|Transitioning to Prospective state) due to fetch timeout'
  - stands: '\[RaftManager \w+={me}\] Completed transition to Candidate\w*\((?!.* from null).*?\bepoch={term}'
  - seeks: '\[RaftManager \w+={me}\] Completed transition to ProspectiveState'
  - leads: '\[RaftManager \w+={me}\] Completed transition to Leader\(.*?\bepoch={term}'
  - serves: '\[(?:Quorum)?Controller (?:id=)?{me}\] Becoming the active controller at epoch {term}'
  - lost_quorum: '\[RaftManager \w+={me}\] Did not receive fetch request from the majority'
  - resigns: '\[RaftManager \w+={me}\] Completed transition to ResignedState\(.* from Leader\('
  - outbid: '\[RaftManager \w+={me}\] Completed transition to (?:Unattached|Voted|Follower).* from Leader\('
  - follows: '\[RaftManager \w+={me}\] Completed transition to FollowerState\((?!.* from null).*?\bepoch={term}, leader(?:Id)?={peer}'
  - follows: '\[(?:Quorum)?Controller (?:id=)?{me}\] In the new epoch {term}, the leader is {peer}'
  # Kafka's line about a failed connection does not tell a refusal from a lost machine.
  - {closed: '\[RaftManager \w+={me}\] Node {peer} disconnected\.', then: 'Cancelled in-flight FETCH request'}
  - no_answer: '\[RaftManager \w+={me}\] Disconnecting from node {peer} due to request timeout'
  - {aborts: '\[RaftManager \w+={me}\] Insufficient remaining votes to become leader', reason: votes}
  - {aborts: '\[RaftManager \w+={me}\] Election has timed out, backing off', reason: votes}
  - {blocked: 'Starting voters are VoterSet\(voters=\{\}\)', reason: no_peers, hint: "Its set of voters is empty. Storage that was formatted for a static quorum needs controller.quorum.voters."}
  - {blocked: '\[RaftManager \w+={me}\] Error connecting to node (?<value>[\w.-]+)', then: 'UnknownHostException', reason: name}
  - sign: '\[(?:RaftManager|QuorumController|ControllerServer|BrokerServer|BrokerLifecycleManager)\b|org\.apache\.kafka\.raft|KafkaRaftServer|kafka\.Kafka\$'
  - id: '\[RaftManager \w+=(?<value>\d+)\] Completed transition'
  - about_members: '\[RaftManager \w+=\d+\](?: (?:Connection|Error connecting) to node {peer})?|listenerType=CONTROLLER|NodeToControllerChannelManager'
  - exits: 'Exiting Kafka due to fatal|Encountered fatal fault|Fatal error during'
  - {error: 'INCONSISTENT_CLUSTER_ID', kind: identity, says: met a controller with another cluster id,
     hint: "Format all nodes with the same cluster id; meta.properties in the log directory has it."}
  - {error: 'InconsistentClusterIdException', kind: identity, says: had the data of another cluster}
  - {error: 'Invalid cluster\.id in', kind: identity, says: had the data of another cluster}
  - {error: 'Stored node id \d+ doesn.t match', kind: identity, says: had the data of another node}
  - {error: 'INCONSISTENT_VOTER_SET', kind: membership, says: met a controller with another list of voters}
  - {error: 'must be included in the set of voters', kind: membership, says: had an id that the list of voters lacks}
  - {error: 'is different from the voter set in the state file', kind: membership, says: had another list of voters than before}
  - {error: 'No readable meta\.properties files found', kind: disk, says: found no formatted log directory}
  - {error: 'CLUSTER_AUTHORIZATION_FAILED', kind: auth, says: lacked the permission ClusterAction}
  - {error: '\[RaftManager .*failed authentication due to: SSL', kind: tls, says: failed in the TLS handshake with another controller}
  - {error: '\[RaftManager .*failed authentication due to', kind: auth, says: failed to authenticate with another controller}
  - {error: '\[RaftManager \w+=\d+\] Connection to node {peer} .*could not be established', kind: unreachable, says: could not connect to @}
