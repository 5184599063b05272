scenario: "Claim: renew a lease at a third of its duration"
about: |
  Claim: Renew a lease after a third of its duration.

  Source: common advice; no primary source is known

  Verdict: Sufficient. With client-go, more frequent renewals lose the lease more often, because each one can miss its deadline.

  Seeds: 1..12

  Metrics: false_failovers availability messages_per_second

  A lease lasts 15 s, and its holder stops after 10 s without a successful renewal.
    - As in client-go, requests use TCP and time out after 5 s.
    - With 2 % packet loss, every renewal period works.
    - With 20 % loss, retransmissions sometimes outlast the deadline. A shorter period adds no
      attempts then, because the holder is still waiting for its answer.
    - A longer period delays the holder's stop. From 5 s on, no margin against split brain is left.
    - More frequent renewals cost more messages, and the waiting candidates poll equally often.
duration: 2h
settle: 1m
seed: 1

cluster: {nodes: 3}
algorithm: lease
# `check` warns of it: with a renewal every 5 s or more, the holder gives up too late.
lease: {lease_duration: 15s, renew_deadline: 10s}
network: {latency: "uniform(1ms, 5ms)", loss: 20%}

variants:
  - name: every 1 s, a fifth lost
    set: {lease.retry_period: 1s, expect: [safety_violations == 0, availability > 98%, messages_per_second > 2]}
  - name: every 2 s (client-go), a fifth lost
    set: {lease.retry_period: 2s, expect: [safety_violations == 0, availability > 99%, false_failovers < 8]}
  - name: every 5 s (a third), a fifth lost
    set: {lease.retry_period: 5s, expect: [safety_violations == 0, availability > 99.5%, false_failovers <= 2]}
  - name: every 7.5 s (a half), a fifth lost
    set: {lease.retry_period: 7500ms, expect: [safety_violations == 0, availability > 99.5%, false_failovers <= 2]}
  - name: every 2 s (client-go), 2 % lost
    set: {lease.retry_period: 2s, network.loss: 2%, expect: [safety_violations == 0, availability > 99.8%, false_failovers <= 1]}
  - name: every 5 s (a third), 2 % lost
    set: {lease.retry_period: 5s, network.loss: 2%, expect: [safety_violations == 0, availability > 99.5%, false_failovers <= 3]}
  - name: every 7.5 s (a half), 2 % lost
    set: {lease.retry_period: 7500ms, network.loss: 2%, expect: [safety_violations == 0, availability > 99.5%, false_failovers <= 3]}
