scenario: "ZooKeeper's recipe: how many candidates wake up when the leader crashes"
about: |
  This scenario compares two ways to wait for the leadership in ZooKeeper. Look at the number
  of messages and at `downtime`.

  Nine candidates form a queue of ephemeral sequential nodes. The leader crashes ten times,
  and each time it returns to the end of the queue.

    - `predecessor`: each candidate watches the node before its own. A crash wakes one
      candidate. In total there are 10 WatchEvent and 29 getChildren messages.
      Each election needs about 2 messages.
    - `herd`: all candidates watch the first node. A crash wakes all eight candidates (the
      "herd effect" of the ZooKeeper Recipes). In total there are 80 WatchEvent and 99
      getChildren messages. Each election needs about 13 messages.

  Count the messages:

      conclave sweep zookeeper-herd --db herd.db
      sqlite3 herd.db "SELECT variant, message, sent FROM traffic JOIN run ON run.id = run_id
                       WHERE message IN ('WatchEvent', 'GetChildren', 'Exists')"

  With both, a crash is detected when the session expires, 6 to 8 s after the last ping.
  Sessions expire at multiples of tick_time.

    - `stop`: a graceful stop closes the session. The next candidate leads within 20 ms.
    - `paused, no guard`: the leader is paused for longer than its session. When it wakes up,
      one more of its writes is accepted, although a new leader exists.
    - `paused, fencing`: the resource refuses this write, if the new leader has already
      written. The recipe itself issues no token. Here the czxid of the leader's node is the
      token.

  Differs from ZooKeeper: the other candidates learn of a new leader by the answer to their
  next ping. In ZooKeeper they learn of it when they next read the nodes.
duration: 300s
settle: 20s
seed: 1

cluster:
  nodes: 9

algorithm: zookeeper_recipe

network:
  latency: uniform(1ms, 5ms)

workload:
  interval: 250ms
  guard: fencing

faults:
  - {every: 28s..30s, for: 12s, crash: leader}

variants:
  - name: predecessor
    set:
      zookeeper_recipe.watch: predecessor
      expect: [safety_violations == 0, stale_writes == 0, elections >= 9, downtime.max > 5s, downtime.max < 9s, messages_per_election < 3]
  - name: herd
    set:
      zookeeper_recipe.watch: herd
      expect: [safety_violations == 0, stale_writes == 0, elections >= 9, downtime.max > 5s, downtime.max < 9s, messages_per_election > 4]
  - name: stop
    set:
      zookeeper_recipe.watch: predecessor
      faults: [{every: 28s..30s, for: 12s, stop: leader}]
      expect: [safety_violations == 0, stale_writes == 0, elections >= 9, downtime.max < 50ms]
  - name: paused, no guard
    set:
      workload: {interval: 250ms, guard: none, duration: "uniform(50ms, 200ms)"}
      faults: [{every: 28s..30s, for: 12s, pause: leader}]
      expect: [safety_violations == 0, elections >= 9, leader_overlaps == 0, stale_writes >= 1]
  - name: paused, fencing
    set:
      workload: {interval: 250ms, guard: fencing, duration: "uniform(50ms, 200ms)"}
      faults: [{every: 28s..30s, for: 12s, pause: leader}]
      expect: [safety_violations == 0, elections >= 9, leader_overlaps == 0, stale_writes <= 1]

expect:
  - safety_violations == 0
