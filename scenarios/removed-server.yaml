scenario: A removed server disturbs the rest
about: |
  An operator removes a follower, and leaves its process running. The leader sends it nothing any
  more, so the server never learns that it is removed. It asks for votes with ever higher terms.
  It cannot win, but each request deposes the leader (Raft thesis, 4.2.3). Look at `elections`.

  The thesis's fix is that servers ignore candidates while they hear from a leader. Pre-vote
  helps, too.
duration: 30s
cluster: {nodes: 4}
algorithm: raft
faults:
  - {at: 5s, remove_member: follower}
variants:
  - {name: unprotected, set: {expect: [safety_violations == 0, elections > 10, downtime.total > 0s]}}
  - {name: ignore candidates, set: {raft.follower_lease: true, expect: [lost_time == 0s]}}
  - {name: pre-vote, set: {raft.pre_vote: true, expect: [lost_time == 0s]}}
