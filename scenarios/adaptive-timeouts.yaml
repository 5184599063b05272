scenario: Election timeouts that adapt to the network
about: |
  This scenario compares randomized election timeouts with two methods that learn the timeout
  from the network: phi accrual and Dynatune. Look at `detection_time`, `downtime` and
  `spurious_elections`.

  The leader crashes three times: at 30 s, 90 s and 150 s. Between 60 s and 120 s the network
  is bad: the median latency rises from 3 ms to 150 ms, and a fifth of all messages is lost.

      variant               detection   downtime   leaders     availability
                             (median)   (median)   deposed
      randomized               342 ms     354 ms      1.5         97.2 %
      phi accrual              158 ms     167 ms      3.6         96.2 %
      phi of 4                 139 ms     148 ms      4.3         96.0 %
      phi, pause of 300ms      537 ms     549 ms      1.1         97.1 %
      dynatune                  13 ms     358 ms      3.4         96.1 %
      randomized as etcd       354 ms     360 ms      1.2         97.0 %
      phi accrual as etcd      163 ms     170 ms      1.1         97.3 %
      dynatune as etcd          19 ms     363 ms      0.9         97.2 %

    - Adaptive timeouts detect a crash sooner. Dynatune's detection time is 96 % shorter; its
      paper reports 80 % on etcd. On the fast network, Dynatune's median downtime is 19
      ms instead of 310 ms.
    - When the network suddenly degrades, the learnt timeouts are too short. Followers then
      start elections against a healthy leader.
    - The variants `as etcd` use etcd's pre-vote and check_quorum. With these options a false
      alarm rarely deposes the leader. Use adaptive timeouts together with them.
    - Their timers are those of the Raft paper. etcd itself counts whole ticks, here of 100 ms.
      With `--set raft.rules=etcd`, the bad network deposes at least four times as many
      healthy leaders.
    - Dynatune sends seven times as many messages.

  All values are of 200 seeds per variant. The medians are those of the elections after a
  crash.
duration: 180s
settle: 20s
seed: 1

cluster:
  nodes: 5

algorithm: raft
raft:
  rules: paper
  election_timeout: 300ms..600ms
  heartbeat_interval: 100ms

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 100ms

faults:
  - {at: 30s, for: 5s, crash: leader}
  - {at: 60s, for: 60s, latency: "lognormal(150ms, 0.5)"}
  - {at: 60s, for: 60s, loss: 20%}
  - {at: 90s, for: 5s, crash: leader}
  - {at: 150s, for: 5s, crash: leader}

variants:
  - {name: randomized}
  - {name: phi accrual, set: {raft.timeouts: phi_accrual}}
  - {name: phi of 4, set: {raft.timeouts: phi_accrual, raft.phi_threshold: 4}}
  - {name: "phi, pause of 300ms", set: {raft.timeouts: phi_accrual, raft.acceptable_pause: 300ms}}
  - {name: dynatune, set: {raft.timeouts: dynatune}}
  - {name: randomized as etcd, set: {raft.pre_vote: etcd, raft.check_quorum: true}}
  - {name: phi accrual as etcd, set: {raft.timeouts: phi_accrual, raft.pre_vote: etcd, raft.check_quorum: true}}
  - {name: dynatune as etcd, set: {raft.timeouts: dynatune, raft.pre_vote: etcd, raft.check_quorum: true}}

expect:
  - safety_violations == 0
  - availability > 90%
  - sometimes: detection_time.p50 < 20ms
  - sometimes: spurious_elections > 5
  - sometimes: spurious_elections == 0
