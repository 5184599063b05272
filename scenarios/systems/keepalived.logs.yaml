# `conclave describe log_patterns` explains this format.
logs:
  - timeout: 3 * advert_int
  - {timeout_min: 3 * advert_int, timeout_max: "3 * advert_int + max(1s, advert_int)", interval: advert_int}
  - {quiet_timeout: true, quick_stop: true, writes_alone: true}
  - {bring: "the log of each router: `journalctl -u keepalived -o short-iso-precise`", patience: 15s}
  - starts: 'Starting VRRP child process'
  - stops: '(?:^|\d: )Stopping(?:$| Keepalived)'
  - stops: '\({group}\):? sent 0 priority'
  - had_led: '\({group}\):? sent 0 priority'
  - {stands: '\({group}\):? Transition to MASTER STATE', then: 'higher prio'}
  - leads: '\({group}\):? Entering MASTER STATE'
  - serves: '\({group}\):? Received advert (?:from \S+ )?with lower priority'
  - serves: '\({group}\):? Received lower prio advert'
  - times_out: '\({group}\):? Receive advertisement timeout'
  - {leaves: '\({group}\):? Backup received priority 0 advert', succession: true}
  - takeover: '\({group}\):? received lower priority .* discarding'
  - takeover: '\({group}\):? forcing a new MASTER election'
  - yields: '\({group}\):? (?:Master )?received advert (?:from \S+ )?with (?:higher|same) priority'
  - yields: '\({group}\):? Received higher prio advert'
  - unhealthy: '\({group}\):? Entering FAULT STATE'
  - late: ' thread timer expired {length}'
  - steps_down: '\({group}\):? Entering BACKUP STATE'
  - {rival: '\({group}\):? Received advert (?:from \S+ )?with lower priority', hint: "If both were running throughout, one did not receive the other's advertisements: check the firewalls."}
  - {rival: '\({group}\):? Received lower prio advert', hint: "If both were running throughout, one did not receive the other's advertisements: check the firewalls."}
  - runs: '\bVRRP_Script\(\S+\) (?:succeeded|failed|timed.out)'
  - runs: 'Sending gratuitous ARP on'
  - runs: 'Sending/queueing gratuitous ARPs'
  - runs: 'received an invalid passwd'
  - runs: 'associated with VRID'
  - runs: 'advertisement interval mismatch'
  - runs: 'wrong VRRP version'
  - runs: 'received a \d+ auth(?: from \S+)?, expecting'
  - sign: 'Keepalived|VRRP_Instance'
  - {error: 'received an invalid passwd', kind: auth, says: dropped advertisements with a different auth_pass,
     hint: "Give all routers the same auth_pass. Only its first 8 characters are used."}
  - {error: 'Invalid auth type', kind: auth, says: dropped advertisements with a different auth_type}
  - {error: 'received a \d+ auth(?: from \S+)?, expecting', kind: auth, says: dropped advertisements with a different auth_type}
  - {error: 'IPSEC-AH ?: invalid IPSEC HMAC', kind: auth, says: dropped advertisements with a different auth_pass}
  - {error: 'invalid authentication HMAC from', kind: auth, says: dropped advertisements that were signed with a different key}
  - {error: 'associated with VRID \S* ?not present in', kind: identity, says: received advertisements with different virtual IPs for the same virtual_router_id,
     hint: "Check that all routers have the same virtual IPs, and that no other cluster in this network has this virtual_router_id."}
  - {error: 'invalid ip number count', kind: identity, says: received advertisements with different virtual IPs for the same virtual_router_id}
  - {error: 'unexpected ip number count', kind: identity, says: received advertisements with different virtual IPs for the same virtual_router_id}
  - {error: 'expected \d+ VIPs but received', kind: identity, says: received advertisements with different virtual IPs for the same virtual_router_id}
  - {error: 'not a unicast peer', kind: membership, says: dropped advertisements from a router that is not in unicast_peer}
  - {error: 'wrong VRRP version', kind: membership, says: dropped advertisements with a different VRRP version, hint: "Give all routers the same vrrp_version."}
  - {error: 'advertisement interval mismatch', kind: membership, says: dropped advertisements with a different advert_int, in_rollouts: true,
     hint: "Give all routers the same advert_int."}
