scenario: "Claim: Bully needs O(n²) messages for an election"
about: |
  Claim: An election of Bully takes O(n²) messages.

  Source: table of the leader-election pattern; Garcia-Molina 1982

  Verdict: True; because of the heartbeats, the worst case is the usual case: all servers detect the crash at the same time and start an election

  Seeds: 1..100

  Query: SELECT variant, count(*) AS crashes, min(e.messages) AS 'messages, least', avg(e.messages) AS mean, max(e.messages) AS most FROM election e JOIN run ON run_id = id WHERE trigger = 'crash' GROUP BY variant ORDER BY min(id)

  The leader crashes once and stays away.
    - Each server that detects the crash asks all higher servers. All living servers among
      them answer. The highest server then informs the others.
    - If all servers detect the crash, this takes n(n-1)/2 questions, (n-1)(n-2)/2 answers and
      n-2 announcements. The total is n² - n - 1.
    - The heartbeats of the leader stop for all servers at the same time. So every run has
      exactly this worst case.
    - The best case needs n-1 messages. It happens only if the next highest server alone
      detects the crash.
    - When the highest server returns, it takes over with n-1 announcements. The table does
      not count this as an election after a crash.
duration: 30s
seed: 1

cluster: {nodes: 5}
algorithm: bully
network: {latency: "uniform(1ms, 5ms)"}
faults:
  - {at: 10s..20s, crash: leader}

variants:
  - {name: 3 members, set: {cluster.nodes: 3, expect: [safety_violations == 0, elections == 1, messages_per_election > 3, messages_per_election < 20]}}
  - {name: 5 members, set: {cluster.nodes: 5, expect: [safety_violations == 0, elections == 1, messages_per_election > 15, messages_per_election < 50]}}
  - {name: 7 members, set: {cluster.nodes: 7, expect: [safety_violations == 0, elections == 1, messages_per_election > 30]}}
  - {name: 9 members, set: {cluster.nodes: 9, expect: [safety_violations == 0, elections == 1, messages_per_election > 55]}}
