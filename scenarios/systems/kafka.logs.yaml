# `conclave describe log_patterns` explains this format.
logs:
  - timeout: controller.quorum.fetch.timeout.ms
  - timeout_min: controller.quorum.fetch.timeout.ms
  - timeout_max: 3 * controller.quorum.fetch.timeout.ms / 2 + 500ms
  - {interval: 500ms, lease_timeout: 3 * controller.quorum.fetch.timeout.ms / 2}
  - {bring: "server.log and controller.log of each controller, at the level INFO", patience: 15s}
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
  - {blocked: '\[RaftManager \w+={me}\] Error connecting to node (?<value>[\w.-]+)', then: 'UnknownHostException', reason: name}
