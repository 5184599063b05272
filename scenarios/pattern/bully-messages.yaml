scenario: "Claim: Bully needs O(n²) messages for an election"
about: |
  Claim: A Bully election takes O(n²) messages.

  Source: common comparisons of algorithms; Garcia-Molina 1982

  Verdict: True. With heartbeats, the worst case is also the typical one.

  Seeds: 1..100

  Query: SELECT variant, count(*) AS crashes, min(e.messages) AS 'messages, least', avg(e.messages) AS mean, max(e.messages) AS most FROM election e JOIN run ON run_id = id WHERE trigger = 'crash' GROUP BY variant ORDER BY min(id)

  All servers miss the heartbeats of a crashed leader at once, and each asks all higher
  servers. That takes n(n-1)/2 requests, (n-1)(n-2)/2 answers and n-2 announcements, or n² - n - 1
  messages. The best case of n-1 messages needs the next highest server to detect the crash alone.
  The table omits the n-1 announcements with which a returning server takes over.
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
