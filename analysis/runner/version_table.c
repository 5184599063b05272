/* The corrections of metrics and models, by version. */
#include <stddef.h>

#include "analysis/runner/version_changes.h"

#define OUTAGES                                                                                    \
    "a leader now counts for as long as it reaches what its algorithm needs: a majority of the "   \
    "voters, a shared store, or nobody"
#define DOWNTIME                                                                                   \
    "downtime is now all time without a usable leader; its old meaning has the name failover_time"
#define VACANT                                                                                     \
    "a leader now counts as lost when it loses what its algorithm needs; algorithms that need no " \
    "quorum counted a partition, too. The triggers of their elections differ for the same reason"
/* Version 0.1.0 refused operations while 64 others waited for a majority. */
#define WAITING "a leader now appends every operation, also while 64 others wait for a majority"
#define CHANGED(metric, what)                                                                      \
    {                                                                                              \
        "0.2.0", metric, NULL, what, NULL                                                          \
    }
#define CHANGED_RULE(algorithm, what)                                                              \
    {                                                                                              \
        "0.2.0", NULL, algorithm, what, NULL                                                       \
    }

#define CLIENT_PAUSES                                                                              \
    "a client that has lost its connection waits for a random time below 1 s before it connects "  \
    "again"

#define STILL_SERVES                                                                               \
    "with patroni and zookeeper_recipe, a leader whose store is away is usable until it steps "    \
    "down. An isolated leader is not usable, also with Patroni's failsafe_mode"
#define OWN_KEEP_ALIVE                                                                             \
    "a `system` closes a silent connection after its own timeout; `network.keep_alive: 10s` is "   \
    "the old rule"
#define TICK_PHASE                                                                                 \
    "ZooKeeper's ticks are no longer in step with the pings of its clients. So a session ends up " \
    "to one tick earlier, and a leader survives only shorter pauses and partitions"
#define LEADS_AGAIN                                                                                \
    "if a node leads again in its old term, the election no longer counts from its first "         \
    "candidacy"
#define SYSTEM_GUARD                                                                               \
    "the workload of a `system` that names no guard now has the system's own guard and "           \
    "`acknowledged_by`; `workload.guard: none` is the old rule"

#define SILENT_LINKS                                                                               \
    "a link that loses everything, is held, or is delayed beyond the receiver's longest timeout "  \
    "now counts as partitioned. A leader behind such links is not usable, and an election "        \
    "against it has the trigger `partition`"
#define SILENT_GUARD                                                                               \
    "for an algorithm without a log, the guard `quorum` no longer accepts a write over links "     \
    "that lose everything, are held, or are delayed beyond the timeout. The trace hashes of such " \
    "runs change"
#define START_LEFT_OUT                                                                             \
    "all elections of the cluster's start now have the trigger `startup`, and count in none of "   \
    "these metrics. Before, only the first win was left out"
#define ANNOUNCES_AGAIN                                                                            \
    "where leaders need no votes, a leader that announces itself again wins no election, each "    \
    "attempt of a candidate against a healthy leader is an election of its own, and split_votes "  \
    "is 0. An older leader that outlasts a newer one is the previous leader of the next election"
#define START_LIMITED                                                                              \
    "the start ends at the latest 10 timeouts after the first win, and a series of elections "     \
    "shares a trigger for no longer; heavy loss could hide all elections"
#define WINS_CUT_OFF                                                                               \
    "a leader that wins without reaching a majority no longer begins a failover at once, nor "     \
    "ends that of the majority. An election has the time and the trigger of its own side's loss"
#define RINGS_TAKE_TIMEOUT                                                                         \
    "`failure_timeout` sets its times; before, it kept its own if --set or --vary chose it"
#define SILENT_WINNER                                                                              \
    "if the winner announces nothing and nothing is pending, the value is exact, and no longer a " \
    "lower bound"
#define TAKES_OVER                                                                                 \
    "where leaders need no votes, an older leader with a higher term replaces the newer one only " \
    "if a majority follows it. Before, one follower was enough, which could triple the leader "    \
    "changes. The triggers and times of later elections can differ, too"
#define FULL_LOG "writes resume after 24 leaders in a row have committed nothing"
#define STORE_ANSWERS                                                                              \
    "messages from services to members count, too, and so does the read before a lease is taken"
#define TIMES_CHANGED_IN(version, name, what, algorithms)                                          \
    {version, name ".mean", NULL, what, algorithms},                                               \
        {version, name ".p50", NULL, what, algorithms},                                            \
        {version, name ".p90", NULL, what, algorithms},                                            \
        {version, name ".p99", NULL, what, algorithms},                                            \
    {                                                                                              \
        version, name ".max", NULL, what, algorithms                                               \
    }
#define TIMES_CHANGED(version, name, what) TIMES_CHANGED_IN(version, name, what, NULL)

static const char *const store_clients[] = {"patroni", "zookeeper_recipe", NULL};
static const char *const with_derived_keep_alive[]
    = {"fast_leader_election", "zookeeper_recipe", "kafka_controller", "patroni", NULL};
/* The regions of `hierarchical` can run the others. */
static const char *const raft_replicators[] = {"raft", "hashicorp_raft", "hierarchical", NULL};
static const char *const with_services[]
    = {"lease", "zookeeper_recipe", "kafka_controller", "redis_sentinel", "manual_failover", NULL};
static const char *const without_votes[]
    = {"bully", "invitation", "ring", "hirschberg_sinclair", "vrrp", "health_check", NULL};
static const char *const without_quorum[]
    = {"bully",        "invitation",      "ring",    "hirschberg_sinclair", "vrrp",
       "health_check", "manual_failover", "patroni", "redis_sentinel",      NULL};
/* Their leaders can take a new term without an election. */
static const char *const renumbering[]
    = {"bully", "invitation", "patroni", "redis_sentinel", "ring", "vrrp", NULL};

const struct version_change version_changes[] = {
    CHANGED("downtime.mean", DOWNTIME),
    CHANGED("downtime.p50", DOWNTIME),
    CHANGED("downtime.p90", DOWNTIME),
    CHANGED("downtime.p99", DOWNTIME),
    CHANGED("downtime.max", DOWNTIME),
    CHANGED("availability", OUTAGES),
    CHANGED("recovery_time", OUTAGES),
    CHANGED("detection_time.mean", VACANT),
    CHANGED("detection_time.p50", VACANT),
    CHANGED("detection_time.p90", VACANT),
    CHANGED("detection_time.p99", VACANT),
    CHANGED("detection_time.max", VACANT),
    CHANGED("agreement_time",
            "it now begins when the leader loses what its algorithm needs, and it also counts "
            "nodes that follow the winner before it leads"),
    CHANGED("needless_elections", "it now counts only elections that deposed a healthy leader"),
    CHANGED("stale_writes", "a leader that returns to its old term is not the newest leader: its "
                            "writes are stale, and those of the newest leader are not"),
    CHANGED("effective_split_brain_time",
            "a leader that a quorum has left no longer counts, because its operations are refused"),
    CHANGED(
        "client_availability",
        "an operation now fails if its answer takes longer than workload.timeout, and any number "
        "of operations can wait for a majority"),
    CHANGED("messages_per_second", WAITING),
    CHANGED("messages_per_election", WAITING),
    CHANGED("messages_between_regions", WAITING),
    CHANGED("wide_area_messages_per_second", WAITING),
    CHANGED("disturbances", WAITING),
    CHANGED("stability", WAITING),
    CHANGED("split_brain_time", WAITING),
    CHANGED_RULE(EVERY_ALGORITHM,
                 "with `disk.sync`, one sync now covers everything that was written before the "
                 "sync began; each write had its own sync"),
    CHANGED_RULE(
        EVERY_ALGORITHM,
        "a fault on the links from or to `all` now includes the links of services, such as "
        "the Kubernetes API server"),
    CHANGED_RULE("etcd_raft", "the servers' ticks begin at random times, and stop while a server "
                              "waits for its disk; `tick_offset: 1ns` lets them begin together"),
    CHANGED_RULE("ballot_leader_election",
                 "a server takes over only if all servers that it hears from also miss the leader; "
                 "`takeover: alone` is the old rule"),
    CHANGED_RULE("hierarchical",
                 "regions that elect their leaders with ballot_leader_election follow "
                 "its new rule"),
    CHANGED_RULE("invitation",
                 "a coordinator that ranks far below the best one found waits longer before it "
                 "invites, and a member that missed the message Ready learns of its leader later"),
    CHANGED_RULE("kraft",
                 "the leader writes a no-op every 500 ms, and a candidate that has lost waits for "
                 "the rest of its election timeout; `max_idle_interval: 0s` and `lost_election: "
                 "backoff` are the old rules"),
    CHANGED_RULE("kraft", "the leader also answers a fetch when more records are committed; "
                          "`early_high_watermark: false` is the old rule"),
    CHANGED_RULE("kafka_controller",
                 "a controller that was replaced remains a stale leader until ZooKeeper tells it "
                 "otherwise; the refusal of a broker was enough"),
    CHANGED_RULE("kafka_controller", CLIENT_PAUSES),
    CHANGED_RULE(
        "mongodb",
        "a member that is stopped still answers the others for 15 s, so writes go on after "
        "a clean stop; `shutdown_timeout: 0s` is the old rule. Beside a dead member, a new "
        "primary can wait for up to heartbeat_timeout before it accepts writes"),
    CHANGED_RULE("zookeeper_recipe",
                 "a client that hears from no server for 4/3 of session_timeout ends its session "
                 "itself; `client_expiry: false` is the old rule"),
    CHANGED_RULE("zookeeper_recipe", CLIENT_PAUSES),
    CHANGED_RULE(
        "lease",
        "with `release_on_cancel`, a holder that cannot renew works on during its release, "
        "and a late release clears the next holder's lease"),
    {"0.3.0", "effective_split_brain_time", NULL,
     "without a workload, and with a `system`, the default guard is now the algorithm's own: an "
     "isolated Raft leader cannot write. With `acknowledged_by: leader`, a quorum stops no old "
     "leader",
     NULL},
    {"0.3.0", "stale_writes", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "lost_writes", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "client_availability", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "write_outage.mean", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "write_outage.p50", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "write_outage.p90", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "write_outage.p99", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "write_outage.max", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "lock_grants", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "double_grants", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "double_grant_time", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "stale_lock_writes", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "fenced_lock_writes", NULL, SYSTEM_GUARD, NULL},
    {"0.3.0", "downtime.mean", NULL, STILL_SERVES, store_clients},
    {"0.3.0", "downtime.p50", NULL, STILL_SERVES, store_clients},
    {"0.3.0", "downtime.p90", NULL, STILL_SERVES, store_clients},
    {"0.3.0", "downtime.p99", NULL, STILL_SERVES, store_clients},
    {"0.3.0", "downtime.max", NULL, STILL_SERVES, store_clients},
    {"0.3.0", "availability", NULL, STILL_SERVES, store_clients},
    {"0.3.0", "recovery_time", NULL, STILL_SERVES, store_clients},
    {"0.3.0", "safety_violations", NULL,
     "vote_once also counts a vote that was sent before it was durable, and a pause excuses two "
     "leases only while it can be their cause",
     NULL},
    {"0.3.0", NULL, EVERY_ALGORITHM,
     "with `transport: tcp`, a lost packet is repeated a round trip after the next one arrives, as "
     "on Linux; it always waited 200 ms. So packet loss causes far fewer elections",
     NULL},
    {"0.3.0", NULL, EVERY_ALGORITHM,
     "with Raft's log, the refusals of a follower that has lost its disk no longer multiply on a "
     "slow network that duplicates messages",
     raft_replicators},
    {"0.3.0", NULL, "ballot_leader_election",
     "with `takeover: agreed`, it no longer guarantees that all servers follow the leader in the "
     "end",
     NULL},
    {"0.3.0", NULL, "hashicorp_raft",
     "a timer that runs out during a disk stall now fires when the stall ends. It was lost, so a "
     "server never became a candidate again, or a leader never stepped down",
     NULL},
    {"0.3.0", NULL, "hashicorp_raft",
     "Vault triples its timeouts after a restart, and hands leadership over 500 ms after a stop. "
     "Over TCP, a request for a vote fails on a connection from before the peer's restart",
     NULL},
    {"0.3.0", NULL, "hashicorp_raft",
     "after a pause beyond its lease, answers that waited for the leader save it only half of the "
     "time. Over long links, they nearly always did",
     NULL},
    {"0.3.0", NULL, "mongodb",
     "a secondary leaves a silent sync source only after half an election timeout and 12 s, and "
     "majority writes wait for that. Other writes now fail while a new primary catches up",
     NULL},
    {"0.3.0", NULL, "kraft", "before Kafka 3.7, a leader without a majority does not resign", NULL},
    {"0.3.0", NULL, "lease",
     "with `system: kubernetes`, a frozen node of a replicated store still gets its share of the "
     "requests; `round_robin: false` is the old rule",
     NULL},
    {"0.3.0", NULL, "patroni",
     "nobody waits for a member that may not lead, or hands over to it; " OWN_KEEP_ALIVE, NULL},
    {"0.3.0", NULL, "fast_leader_election", OWN_KEEP_ALIVE, NULL},
    {"0.3.0", NULL, "zookeeper_recipe", OWN_KEEP_ALIVE, NULL},
    {"0.3.0", NULL, "kafka_controller", OWN_KEEP_ALIVE, NULL},
    {"0.3.0", NULL, "hashicorp_raft",
     "Consul and Nomad remove a dead server, and it returns without a vote; `cleanup_dead_servers: "
     "false` is the old rule",
     NULL},
    {"0.3.0", "election_time.mean", NULL, LEADS_AGAIN, NULL},
    {"0.3.0", "election_time.p50", NULL, LEADS_AGAIN, NULL},
    {"0.3.0", "election_time.p90", NULL, LEADS_AGAIN, NULL},
    {"0.3.0", "election_time.p99", NULL, LEADS_AGAIN, NULL},
    {"0.3.0", "election_time.max", NULL, LEADS_AGAIN, NULL},
    {"0.3.0", NULL, "manual_failover",
     "with `chaos.for: timeouts`, faults last about as long as the longest reaction_time, not the "
     "shortest",
     NULL},
    {"0.4.0", NULL, "kraft",
     "with `system: kafka`, a controller that is told to stop works on for up to 200 ms; "
     "`stop_delay: 0s` is the old rule",
     NULL},
    {"0.4.0", NULL, "zookeeper_recipe", TICK_PHASE, NULL},
    {"0.4.0", NULL, "kafka_controller", TICK_PHASE, NULL},
    {"0.4.0", NULL, "raft",
     "etcd closes a silent connection after 5 s in 3.4, and after 5 minutes from 3.5 on; "
     "`network.keep_alive: 10s` is the old rule. Before 3.5.30 and 3.6.11, it refuses a new member "
     "while any voter is away",
     NULL},
    {"0.4.0", NULL, "patroni",
     "a leader with a silent store begins no attempt in the last second of retry_timeout, and "
     "creates its key again if that has run out. With failsafe_mode, replicas leave the key to a "
     "leader that has called them. With `system: patroni`, maximum_lag_on_failover counts bytes; "
     "it counted writes",
     NULL},
    {"0.4.0", NULL, "mongodb",
     "if an arbiter makes majority writes need every member with data, `system: mongodb` writes "
     "with w: 1; `workload.acknowledged_by: majority` is the old rule",
     NULL},
    {"0.4.0", NULL, "redis_sentinel",
     "writes to a new master fail until a sentinel names it, up to a second after its promotion",
     NULL},
    {"0.4.0", NULL, EVERY_ALGORITHM,
     "with `transport: tcp`, timers are rounded up and a connection remembers its losses, as on "
     "Linux. So repetitions come a few per cent later, and heavy loss causes more elections",
     NULL},
    {"0.4.0", NULL, EVERY_PROGRAM,
     "a follower that becomes leader is no longer recorded as a candidate", NULL},
    {"0.5.0", NULL, "raft",
     "etcd 3.5.37, 3.6.18, 3.7.5 and their later patches close a silent connection after 5 s, if "
     "`system:` has the whole version; `network.keep_alive: 5m` is the old rule",
     NULL},
    {"0.5.0", NULL, "vrrp",
     "if a backup hears two masters that do not hear each other, their advertisements no longer "
     "count as elections. Earlier versions showed a storm that real routers do not have",
     NULL},
    {"0.5.0", NULL, "patroni",
     "with `system: patroni`, maximum_lag_on_failover takes a unit: `100 writes` or `1MiB`. A "
     "plain number below 65536 counts writes again, as in 0.3.0, unless the scenario has `assumed` "
     "or `observed`; other plain numbers count bytes, as in 0.4.0. Two cases cannot keep their "
     "meaning, also in stored runs: 65536 or more writes in a scenario of 0.3.0, and fewer than "
     "65536 bytes in a scenario of 0.4.0 that has neither key. Add the unit there",
     NULL},
    {"0.5.0", NULL, EVERY_PROGRAM,
     "Go programs, and programs with a replicated store, have other runs", NULL},
    {"0.6.0", NULL, EVERY_ALGORITHM, SILENT_LINKS, NULL},
    TIMES_CHANGED("0.6.0", "downtime", SILENT_LINKS),
    TIMES_CHANGED("0.6.0", "election_time", SILENT_LINKS),
    TIMES_CHANGED("0.6.0", "detection_time", SILENT_LINKS),
    TIMES_CHANGED("0.6.0", "failover_time", SILENT_LINKS),
    {"0.6.0", "availability", NULL, SILENT_LINKS, NULL},
    {"0.6.0", "startup_time", NULL, SILENT_LINKS, NULL},
    {"0.6.0", "agreement_time", NULL, SILENT_LINKS, NULL},
    {"0.6.0", "recovery_time", NULL, SILENT_LINKS, NULL},
    {"0.6.0", "lost_time", NULL, SILENT_LINKS, NULL},
    {"0.6.0", "needless_elections", NULL, SILENT_LINKS, NULL},
    {"0.6.0", "needless_candidacies", NULL, SILENT_LINKS, NULL},
    {"0.6.0", "split_votes", NULL, SILENT_LINKS, NULL},
    {"0.6.0", "messages_per_election", NULL, SILENT_LINKS, NULL},
    {"0.6.0", "effective_split_brain_time", NULL, SILENT_LINKS, NULL},
    TIMES_CHANGED("0.6.0", "write_outage", SILENT_GUARD),
    {"0.6.0", "client_availability", NULL, SILENT_GUARD, NULL},
    {"0.6.0", "stale_writes", NULL, SILENT_GUARD, NULL},
    {"0.6.0", "elections", NULL, START_LEFT_OUT, NULL},
    {"0.6.0", "elections_per_hour", NULL, START_LEFT_OUT, NULL},
    {"0.6.0", "lost_time", NULL, START_LEFT_OUT, NULL},
    {"0.6.0", "needless_elections", NULL, START_LEFT_OUT, NULL},
    {"0.6.0", "needless_candidacies", NULL, START_LEFT_OUT, NULL},
    {"0.6.0", "hiccup_elections", NULL, START_LEFT_OUT, NULL},
    {"0.6.0", NULL, "bully", ANNOUNCES_AGAIN, NULL},
    {"0.6.0", NULL, "invitation", ANNOUNCES_AGAIN, NULL},
    {"0.6.0", NULL, "ring", ANNOUNCES_AGAIN, NULL},
    {"0.6.0", NULL, "vrrp", ANNOUNCES_AGAIN, NULL},
    {"0.6.0", NULL, "fast_leader_election",
     "with `system: zookeeper`, a server that is told to stop closes its connections only after "
     "310 ms; `exit_delay: 0s` is the old rule",
     NULL},
    {"0.6.0", NULL, "kraft",
     "with `system: kafka`, a controller must open a connection before it asks another one; "
     "`connections: false` is the old rule",
     NULL},
    {"0.6.0", "lost_writes", NULL,
     "writes are also counted if a leader lacks them whose term has begun anew after a wipe", NULL},
    {"0.6.0", NULL, EVERY_PROGRAM,
     "a crash now loses writes to files that the program has not synced; earlier versions kept all",
     NULL},
    {"0.7.0", NULL, EVERY_ALGORITHM,
     "an election keeps the term that its winner won; a later term of the same leader overwrote it",
     renumbering},
    {"0.7.0", NULL, EVERY_PROGRAM,
     "a program takes over the options of the scenario's algorithm that it has with the same type; "
     "and its crash after a broken assumption, such as a wiped disk, is no violation",
     NULL},
    {"0.7.0", NULL, EVERY_ALGORITHM,
     "a recurring fault, a hiccup or the next node of a rolling restart no longer begins in the "
     "last instant of `duration`",
     NULL},
    {"0.7.0", NULL, EVERY_ALGORITHM,
     "in a partition, a node that a role such as `leader` selects is no longer in two groups; it "
     "swaps places with a node that no group names",
     NULL},
    {"0.7.0", "missed_faults", NULL,
     "faults without an effect count, too: they ended in their first instant, no message of their "
     "`only` was sent, or none of them met a write of a real client",
     NULL},
    {"0.7.0", "lost_writes", EVERY_PROGRAM,
     "there is no value if the client printed a missing write in a `found` line of the wrong form; "
     "such writes counted as lost",
     NULL},
    {"0.7.0", NULL, "kraft",
     "with `system: kafka`, a fetch timeout ends up to 1 ms early or late, so fewer votes split; "
     "`millisecond_clock: false` is the old rule",
     NULL},
    {"0.7.0", NULL, "etcd_raft",
     "a single voter writes before it sends; a leader that removes itself no longer violates "
     "leader_has_quorum",
     NULL},
    {"0.7.0", NULL, EVERY_PROGRAM,
     "a restarted program gets no `synced` from before its crash; the machine of real servers "
     "has new rules, and they get five more minutes to recover",
     NULL},
    {"0.8.0", NULL, "bully",
     "a refusal no longer postpones the coordinator's heartbeat, which caused elections. With "
     "`require_majority`, a failback is a takeover, not a spurious election",
     NULL},
    {"0.8.0", NULL, EVERY_ALGORITHM, START_LIMITED, without_votes},
    {"0.8.0", "elections", NULL, START_LIMITED, without_votes},
    {"0.8.0", "elections_per_hour", NULL, START_LIMITED, without_votes},
    {"0.8.0", "leader_moves", NULL, START_LIMITED, without_votes},
    {"0.8.0", "needless_elections", NULL, START_LIMITED, without_votes},
    {"0.8.0", "needless_candidacies", NULL, START_LIMITED, without_votes},
    {"0.8.0", "hiccup_elections", NULL, START_LIMITED, without_votes},
    {"0.8.0", "election_rounds", NULL, START_LIMITED, without_votes},
    {"0.8.0", "lost_time", NULL, START_LIMITED, without_votes},
    {"0.8.0", "missed_faults", NULL, START_LIMITED, without_votes},
    {"0.8.0", "messages_per_reelection", NULL, START_LIMITED, without_votes},
    TIMES_CHANGED_IN("0.8.0", "reelection_time", START_LIMITED, without_votes),
    TIMES_CHANGED_IN("0.8.0", "detection_time", WINS_CUT_OFF, without_quorum),
    TIMES_CHANGED_IN("0.8.0", "failover_time", WINS_CUT_OFF, without_quorum),
    {"0.8.0", "elections_without_crash", NULL, WINS_CUT_OFF, without_quorum},
    {"0.8.0", "agreement_time", NULL, WINS_CUT_OFF, without_quorum},
    {"0.8.0", ELECTION_MESSAGES, NULL, STORE_ANSWERS, with_services},
    {"0.8.0", "messages_per_election", NULL, STORE_ANSWERS, with_services},
    {"0.8.0", "messages_per_reelection", NULL, STORE_ANSWERS, with_services},
    {"0.8.0", NULL, EVERY_PROGRAM,
     "a server's clock and addresses no longer depend on unrelated packages, and TCP accepts no "
     "connection twice, so its seeds give "
     "other runs; and also without a client, a leader that has lost quorum is no split brain",
     NULL},
    {"0.8.0", NULL, "raft",
     "with `leader_lease`, a follower no longer votes during the lease after a late response has "
     "raised its term",
     NULL},
    {"0.8.0", NULL, EVERY_ALGORITHM, FULL_LOG, raft_replicators},
    {"0.8.0", NULL, "kraft", FULL_LOG, NULL},
    {"0.8.0", NULL, "invitation", "a restart is a takeover, not a spurious election", NULL},
    {"0.8.0", NULL, "lease",
     "a write that is repeated after a lost answer keeps its renew time, as in client-go. Earlier "
     "versions hid the split brain that can follow, and guaranteed lease_exclusive for leases "
     "that are too short",
     NULL},
    {"0.8.0", "split_brain", NULL,
     "stale writes before and after a time in which the old leader led alone are two incidents",
     NULL},
    {"0.8.0", "storms", NULL,
     "a storm ends only after a gap of at least 10 s, and a start of one round is no part of it",
     NULL},
    {"0.8.0", NULL, ENDS_WITH_STEPS,
     "steps without `duration` go on for a timeout if two leaders could commit after the last one",
     NULL},
    {"0.8.0", NULL, "lease",
     "retries follow a ticker, and a redirect does not restart a request's timeout", NULL},
    {"0.9.0", NULL, "vrrp",
     "writes to an `unhealthy` leader fail; earlier versions counted them as successful", NULL},
    {"0.9.0", NULL, "kraft",
     "with `system: kafka`, the messages of an election take up to 10 ms, so fewer votes split; "
     "`handling_time: 0s` is the old rule",
     NULL},
    {"0.9.0", NULL, "kraft",
     "with `system: kafka`, a request fails with its connection, and a timeout opens a new one; "
     "`request_failures: false` and `network.keep_alive: 10s` are the old rule",
     NULL},
    {"0.9.0", NULL, "kraft",
     "with `system: kafka 4.1`, a follower sends one UpdateRaftVoter; `update_voter: false` is the "
     "old rule",
     NULL},
    {"0.9.0", NULL, "fast_leader_election",
     "with `system: zookeeper`, votes have their own connections, without a timeout. After a "
     "partition, they wait up to 2 minutes for TCP; `election_connect_timeout: 0s` is the old rule",
     NULL},
    {"0.9.0", NULL, "hashicorp_raft",
     "with `transport: tcp`, a leader backs off after failed requests, so a follower that returns "
     "may get no entries for 10 s; `failure_wait: 0s` is the old rule",
     NULL},
    {"0.9.0", NULL, "redis_sentinel",
     "a master that shuts down waits for its replicas' next acknowledgements, also if clients "
     "write; `clients_use_wait: true` is the old rule",
     NULL},
    {"0.9.0", NULL, "raft",
     "with `system: etcd`, a stopping leader hands over to its oldest connection, never to a "
     "killed server, and waits 7 s for a silent one that is still connected; `successor: "
     "longest_log` is the old rule",
     NULL},
    {"0.9.0", NULL, "mongodb",
     "with `system: mongodb`, a secondary keeps a sync source that works, so a frozen secondary "
     "can stop majority writes. Partial partitions cause more elections, and a stale primary lasts "
     "longer; `keep_sync_source: false` is the old rule",
     NULL},
    {"0.9.0", NULL, "mongodb",
     "with `system: mongodb`, majority writes wait for heartbeats for 35 s after a sync source "
     "fell silent; `update_position_timeout: 0s` is the old rule",
     NULL},
    {"0.9.0", NULL, "mongodb",
     "with `system: mongodb`, members reconnect up to 8 s after a long partition; "
     "`close_on_timeout: false` and `network.keep_alive: 10s` are the old rule",
     NULL},
    {"0.9.0", NULL, "lease",
     "with `system: kubernetes` and one API server, a silent connection lasts 45 s; `redial: "
     "false` and `network.keep_alive: 10s` are the old rule",
     NULL},
    {"0.9.0", NULL, "patroni",
     "from 3.2 on, the higher of `cluster.priorities` wins among equally recent replicas; "
     "`failover_priority: false` is the old rule",
     NULL},
    {"0.10.0", NULL, EVERY_PROGRAM,
     "a server gets variables that turn off caches of compiled code, and with `hostname: "
     "localhost` it asks DNS for an unknown name, so its seeds can give other runs",
     NULL},
    {"0.10.0", NULL, "kraft",
     "with `system: kafka 4.2` or later, BeginQuorumEpoch goes only to voters that have not "
     "fetched; `begin_epoch_to_all: true` is the old rule",
     NULL},
    {"0.11.0", "split_brain", NULL,
     "an overlap of less than four round trips now counts if a partition or a lost message kept "
     "the two leaders apart, except with fencing. Before, a slow network could hide split brain",
     NULL},
    {"0.11.0", NULL, "bully",
     "with `require_majority`, a coordinator tolerates lost heartbeats as far as detection_timeout "
     "allows, instead of resigning after one round; `quorum_lease: false` is the old rule",
     NULL},
    {"0.11.0", NULL, "patroni",
     "a wiped member releases the leader key, and cannot lead until it has copied a leader's "
     "data; `check_data_directory: false` is the old rule",
     NULL},
    {"0.11.0", NULL, "kraft",
     "with a `system: kafka` before 3.9, a voter gets BeginQuorumEpoch only until it answers or "
     "fetches; `repeat_begin_epoch: true` is the old rule",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "if members override the timeout from which a `system` derives `network.keep_alive`, the "
     "longest value counts. A slow member gave up too early",
     with_derived_keep_alive},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "of overlapping faults, the highest loss or duplication, the longest latency and the longest "
     "wait of `busy` count. A milder fault could suspend a worse one",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a held message waits until no hold covers it, and is still subject to cuts, loss, "
     "duplication and its latency",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "`slow` counts once on a link between two of its targets; its factor was squared", NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "with `transport: tcp`, a total loss also drops acknowledgements, and a packet or an answer "
     "that takes longer than `keep_alive` counts as lost",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a node stays down until the last `crash`, `kill`, `stop` or `rolling_restart` ends; before, "
     "the first end started it",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a `pause` ends with its process, and no longer delays the start of a node that is down",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a paused process gets a `stop` when it resumes, a second `stop` extends no `grace`, and "
     "`rolling_restart` waits for each shutdown",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "random selectors avoid the other nodes of their list, and `follower` is never a paused "
     "leader",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a drawn partition keeps a service with the member on its machine; `{majority: leader}` "
     "without a leader does nothing",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM, "a network fault with `at: 0s` begins before the nodes start",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM, "`settle` heals `clock_drift`", NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "hiccups whose gap is not constant, uniform or exponential have their true rate from the "
     "start of a run",
     NULL},
    {"0.12.0", NULL, "lease", "a `hang` ends when the holder loses its lease and exits", NULL},
    {"0.12.0", "missed_faults", NULL,
     "it also counts a list with an item that finds no node, a partition that cuts nothing, "
     "`duplicate` over TCP, and a `transfer` to a node that is down; a crash of a node that is "
     "down only for a time is no miss",
     NULL},
    {"0.12.0", NULL, "bully",
     "the quorum lease also binds voters, and counts from the request, so it guarantees "
     "`one_leader`. It has its own messages. Without a lease, a coordinator that requires a "
     "majority now also resigns if a rival probes it, or if its Check is interrupted",
     NULL},
    {"0.12.0", NULL, "bully",
     "over TCP, the `message_delay` that `failure_timeout` sets includes the handshake", NULL},
    {"0.12.0", NULL, "raft",
     "a step-down after a failed transfer is no transfer; with `load_aware`, a leader passes over "
     "followers that are silent or do not catch up",
     NULL},
    {"0.12.0", NULL, "hashicorp_raft", "a step-down after a failed transfer is no transfer", NULL},
    {"0.12.0", NULL, "etcd_raft", "a step-down after a failed transfer is no transfer", NULL},
    {"0.12.0", "safety_violations", "lease",
     "lease_exclusive now counts while clocks stay within `drift_bound`; before, any drift excused "
     "it. It no longer counts with `release_on_cancel`, or after a wall clock has jumped back",
     NULL},
    {"0.12.0", "safety_violations", NULL,
     "the wipe of a member that has no data excuses no invariant", NULL},
    {"0.12.0", NULL, "lease",
     "a leader that yields for load no longer clears the lease of its successor, and a negative "
     "wall time rounds down to its second",
     NULL},
    {"0.12.0", ELECTION_MESSAGES, NULL,
     "an election includes its first round and the requests of a minority, and no message long "
     "after its end",
     NULL},
    {"0.12.0", "messages_per_election", NULL,
     "an election includes its first round and the requests of a minority, and no message long "
     "after its end",
     NULL},
    {"0.12.0", "messages_per_reelection", NULL,
     "an election includes its first round and the requests of a minority, and no message long "
     "after its end",
     NULL},
    TIMES_CHANGED("0.12.0", "election_time",
                  "an election fails if the old leader is back for a timeout; it could stay open "
                  "for minutes"),
    {"0.12.0", "election_time.p95", NULL,
     "an election fails if the old leader is back for a timeout; it could stay open for minutes",
     NULL},
    TIMES_CHANGED("0.12.0", "reelection_time",
                  "an election fails if the old leader is back for a timeout; it could stay open "
                  "for minutes"),
    {"0.12.0", "reelection_time.p95", NULL,
     "an election fails if the old leader is back for a timeout; it could stay open for minutes",
     NULL},
    TIMES_CHANGED("0.12.0", "failover_time",
                  "an election fails if the old leader is back for a timeout; it could stay open "
                  "for minutes"),
    {"0.12.0", "failover_time.p95", NULL,
     "an election fails if the old leader is back for a timeout; it could stay open for minutes",
     NULL},
    TIMES_CHANGED("0.12.0", "detection_time",
                  "an election fails if the old leader is back for a timeout; it could stay open "
                  "for minutes"),
    {"0.12.0", "detection_time.p95", NULL,
     "an election fails if the old leader is back for a timeout; it could stay open for minutes",
     NULL},
    {"0.12.0", "election_rounds", NULL,
     "an election fails if the old leader is back for a timeout; it could stay open for minutes",
     NULL},
    {"0.12.0", "split_votes", NULL,
     "an election fails if the old leader is back for a timeout; it could stay open for minutes",
     NULL},
    {"0.12.0", "elections_without_crash", NULL,
     "an election fails if the old leader is back for a timeout; it could stay open for minutes",
     NULL},
    {"0.12.0", "needless_candidacies", NULL,
     "an election fails if the old leader is back for a timeout; it could stay open for minutes",
     NULL},
    {"0.12.0", "needless_elections", NULL,
     "neither an old open election nor a tiny pause hides a spurious election, and late messages "
     "of the start cause none",
     NULL},
    {"0.12.0", "agreement_time", NULL,
     "it no longer counts from the vacancy of a failed election, or from before an older leader "
     "came back",
     NULL},
    TIMES_CHANGED("0.12.0", "downtime",
                  "a `busy` node that handles no message in time counts as partitioned, and a "
                  "leader that falls in the instant of its win ends no outage"),
    {"0.12.0", "downtime.p95", NULL,
     "a `busy` node that handles no message in time counts as partitioned, and a leader that falls "
     "in the instant of its win ends no outage",
     NULL},
    {"0.12.0", "downtime.total", NULL,
     "a `busy` node that handles no message in time counts as partitioned, and a leader that falls "
     "in the instant of its win ends no outage",
     NULL},
    {"0.12.0", "availability", NULL,
     "a `busy` node that handles no message in time counts as partitioned, and a leader that falls "
     "in the instant of its win ends no outage",
     NULL},
    {"0.12.0", "uptime", NULL,
     "a `busy` node that handles no message in time counts as partitioned, and a leader that falls "
     "in the instant of its win ends no outage",
     NULL},
    {"0.12.0", "lost_time", NULL,
     "a `busy` node that handles no message in time counts as partitioned, and a leader that falls "
     "in the instant of its win ends no outage",
     NULL},
    {"0.12.0", "startup_time", NULL,
     "the step-down of a brief rival no longer ends the first leader's warm-up", NULL},
    TIMES_CHANGED(
        "0.12.0", "write_outage",
        "the write outages of slow operations no longer overlap, and end with the first success"),
    {"0.12.0", "write_outage.p95", NULL,
     "the write outages of slow operations no longer overlap, and end with the first success",
     NULL},
    {"0.12.0", "write_outage.total", NULL,
     "the write outages of slow operations no longer overlap, and end with the first success",
     NULL},
    {"0.12.0", "storms", NULL,
     "the interval of fenced writes no longer counts as an election timeout", NULL},
    {"0.12.0", "stuck_without_leader", NULL,
     "the interval of fenced writes no longer counts as an election timeout", NULL},
    {"0.12.0", "recovery_time", NULL,
     "it lasts through an outage that the healed fault has caused; a `restart` is a heal, and the "
     "end of a fault without a target is none",
     NULL},
    {"0.12.0", "split_brain", NULL,
     "a handover's allowance comes from its own links and the write's own duration, and the "
     "overlaps of two leaderships add up; fencing excuses all overlaps with different tokens, and "
     "no others; a leader that the majority rejects does not count",
     NULL},
    {"0.12.0", "effective_split_brain_time", NULL,
     "with `acknowledged_by: majority`, a leader that the majority rejects no longer counts, "
     "whatever the guard",
     NULL},
    {"0.12.0", NULL, "lease",
     "with a `failure_timeout` of 1s or 2s, the lease counts milliseconds; before, rounding to "
     "seconds ended it early, and caused split brain",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "the row of a stage of `loss`, `latency` or `duplicate` ends when a later stage replaces it",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "over TCP, the tests of an idle connection no longer count as retransmissions, which closed "
     "it before a long `keep_alive` had passed",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a candidate that wins a past term is not the newest leader, and wins no election; a former "
     "leader that wins after its store has lost its terms does",
     NULL},
    {"0.12.0", NULL, "redis_sentinel",
     "an old master that returns without data is not the newest leader, and wins no election",
     NULL},
    {"0.12.0", "elections", NULL,
     "on a slow network, late messages no longer put failovers into the start", NULL},
    {"0.12.0", "uptime", NULL,
     "it no longer leaves out a `settle` that a failed step has prevented", NULL},
    {"0.12.0", "disturbances", NULL, "it also counts TCP's retransmissions", NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "an election after a leader has given its leadership away has the trigger `transfer`, also if "
     "the leader named no successor, and also during the start",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "over TCP or with `order: fifo`, a message that arrives just when a `pause` ends no longer "
     "overtakes those that have waited",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "`{majority: NODES}` and `{bridge: NODES}` apply to all their members; before, only to the "
     "first one",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "in steps, `leader` and `any` in an action mean the nodes at that moment; `term_before` is "
     "missing for a node that was down, and is the initial term before the start; with `as`, "
     "random selectors take named nodes exactly if too few others are left",
     NULL},
    {"0.12.0", "missed_faults", NULL,
     "over TCP, it also counts a `kill` of a process that stays down anyway", NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a message that needs a durable write no longer passes a `disk_stall` in the instant in "
     "which that write is due",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "`duplicate` at 0s, or at the top of the steps, begins before the nodes start; with `as`, "
     "the groups of a partition and the ends of `between` take named nodes if too few others are "
     "left; a step's partition fails if a group lacks its follower",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a delay beyond the timeout is an outage from its begin or return; before, it counted from "
     "the newest `latency` or `slow` on the link",
     NULL},
    {"0.12.0", "missed_faults", NULL,
     "it also counts `{majority: NODES}` and `{bridge: NODES}` if an item finds no node", NULL},
    {"0.12.0", NULL, "lease",
     "with `load_aware`, a holder that becomes busy before its first periodic renewal releases the "
     "lease, too",
     NULL},
    {"0.12.0", NULL, "raft", "a crash before the first sync no longer erases `initial_log`", NULL},
    {"0.12.0", NULL, "raft",
     "with `leader_lease`, a follower does not count a tick that was due before the last "
     "heartbeat, and Dynatune's heartbeats and late answers extend the lease",
     NULL},
    {"0.12.0", NULL, "raft",
     "with `rules: etcd` and `load_aware`, a follower draws a new timeout when its load changes",
     NULL},
    {"0.12.0", NULL, "raft", "with `stop_transfers`, a leader that is the only voter stops at once",
     NULL},
    {"0.12.0", NULL, "zookeeper_recipe",
     "later elections begin with the notification, like the first; before, they took no time and "
     "no messages",
     NULL},
    {"0.12.0", NULL, "kraft",
     "a sole voter campaigns as soon as it restarts, and only a successor's first election counts "
     "as a transfer",
     NULL},
    {"0.12.0", NULL, "hierarchical",
     "a group of one that runs kraft campaigns as soon as it restarts", NULL},
    {"0.12.0", NULL, "mongodb",
     "a primary that steps down refuses a transfer, and an earlier transfer no longer cancels the "
     "handoff of a shutdown",
     NULL},
    {"0.12.0", NULL, "hashicorp_raft",
     "a leader refuses a transfer during another one, and a stopped leader without another voter "
     "ends at once",
     NULL},
    {"0.12.0", NULL, "fast_leader_election",
     "`leader_connect_delay` is no longer cut to `tick_time`, and the largest limits no longer "
     "overflow",
     NULL},
    {"0.12.0", NULL, "hashicorp_raft",
     "a sole voter commits its first entry without a write, and so accepts new members", NULL},
    {"0.12.0", NULL, "hierarchical",
     "a group of one that runs hashicorp_raft commits its first entry", NULL},
    {"0.12.0", NULL, "mongodb",
     "a restarted secondary reports only those members as alive that it has heard of", NULL},
    {"0.12.0", NULL, "fast_leader_election", "a crash before the first sync keeps `initial_zxid`",
     NULL},
    {"0.12.0", NULL, "invitation",
     "a node that joins a group forgets the coordinators that it has found; after a recovery, it "
     "waited for them and invited them even if they were down",
     NULL},
    {"0.12.0", NULL, "hierarchical",
     "with `regional_election: invitation`, a node that joins a group forgets the coordinators "
     "that it has found",
     NULL},
    {"0.12.0", NULL, "patroni",
     "a switchover needs the store and a candidate that responds; a cluster of one commits its "
     "writes",
     NULL},
    {"0.12.0", NULL, "redis_sentinel",
     "`min_replicas_max_lag: 0s` turns the check off; the writes of a stale master do not count in "
     "the choice of a replica; a single server commits its writes",
     NULL},
    {"0.12.0", NULL, "manual_failover",
     "a handover is a transfer, not a spurious election; a check that has just been sent is not "
     "missed yet",
     NULL},
    {"0.12.0", NULL, "patroni",
     "a switchover needs a candidate within `maximum_lag_on_failover`; after it, lagging members "
     "no "
     "longer keep the cluster without a leader",
     NULL},
    {"0.12.0", NULL, "redis_sentinel",
     "with `min_replicas_to_write`, a transfer is not a spurious election", NULL},
    {"0.12.0", NULL, "health_check",
     "when the primary resigns, a check that has just been sent is not missed yet", NULL},
    {"0.12.0", NULL, "hierarchical",
     "a global leader that does not lead its region counts once in its quorum, and can hand over "
     "within that region",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "in an expectation, a product of a rate and a time, such as `1/min * 1m`, gets the unit of "
     "the other side; it was off by a factor of 3600. A time is rounded once",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a hiccup with `together` affects a node for each `follower` or `random` of its list; "
     "--set replaces a node's setting in either notation",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "`empirical(FILE)` takes no unit from a label or the name of a place, and no time from a "
     "heading. It halves the round trips in JSON whose label says `rtt`. The samples of a summary "
     "of ping or mtr have its average and deviation",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "an option that a system's section sets by its own name also counts for a member that "
     "overrides another setting of its formula, such as etcd's `heartbeat-interval`",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "an expectation is not skipped if it compares a constant metric with another one, or tests "
     "`stale_writes` with the step `write`",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "stored causes no longer name a harmless fault of the same instant, `unhealthy` without a "
     "health check, or an old crash for the elections of a partitioned candidate",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "a cluster that recovers by TCP's keep-alive, or after many split votes, no longer has the "
     "problem `stays_down`",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM,
     "`empirical(FILE)` halves the times if a heading, a metric or a label says `round trip`",
     NULL},
    {"0.12.0", NULL, "raft",
     "with `rules: etcd` and a follower lease, but neither `check_quorum` nor `pre_vote`, a server "
     "with a higher term rejoins; it stayed a candidate for ever",
     NULL},
    {"0.12.0", NULL, EVERY_ALGORITHM, "`settle` heals the network before it restarts a node", NULL},
    {"0.12.0", "safety_violations", NULL,
     "it counts a violation that follows an excused one of the same nodes and term", NULL},
    {"0.12.0", NULL, "etcd_raft", "write_durability is checked, and lost_writes is measured", NULL},
    {"0.13.0", NULL, EVERY_ALGORITHM,
     "an expectation that converts between hours and seconds by hand is not converted again", NULL},
    {"0.13.0", NULL, EVERY_ALGORITHM,
     "`empirical(FILE)` skips a column of row numbers or timestamps, does not halve one-way times, "
     "and prefers any other unit to `us` in the name of a place",
     NULL},
    {"0.13.0", NULL, EVERY_ALGORITHM,
     "a leader's brief return ends neither its failover nor, if it needs a quorum, the outage, and "
     "the election is not spurious; a leader is not usable while fencing rejects its token",
     NULL},
    {"0.13.0", "failover_time.max", NULL,
     "a limit is undecided if a leader was away for longer, and the others could have replaced it",
     NULL},
    {"0.13.0", NULL, EVERY_ALGORITHM,
     "in one instant, faults end before others begin, and a node whose crash ends starts last",
     NULL},
    {"0.13.0", "storms", NULL,
     "after a won round, no gap ends a storm until a leader is usable; a crash of the store or of "
     "followers excuses no round",
     NULL},
    {"0.13.0", "election_rounds", NULL,
     "a late candidate in a term that has just been won adds no round", NULL},
    {"0.13.0", "split_votes", NULL,
     "a late candidate in a term that has just been won adds no round", NULL},
    {"0.13.0", NULL, "raft",
     "Dynatune counts a new heartbeat interval from the last heartbeat; it deposed healthy leaders",
     NULL},
    {"0.13.0", NULL, EVERY_ALGORITHM,
     "a delay in one direction counts once in a round trip; a random `from` or `to` is never the "
     "other end of the link",
     NULL},
    {"0.13.0", NULL, EVERY_ALGORITHM,
     "liveness is checked after a healed drift; with `heal: core`, a remaining loss or latency "
     "excuses it as a partial partition does",
     NULL},
    {"0.13.0", NULL, "bully", "a lasting drift of more than 1 % excuses liveness", NULL},
    {"0.13.0", "lost_writes", NULL,
     "an old leader that returns empty loses only its own new writes while the newest leader still "
     "leads",
     NULL},
    {"0.13.0", "leader_moves", NULL,
     "without votes, it counts an older leader that outbids the newer one", NULL},
    {"0.13.0", NULL, "raft",
     "with `leader_lease` and `acknowledged_by: resource`, a leader starts no write without a "
     "lease",
     NULL},
    {"0.13.0", NULL, "viewstamped_replication",
     "with `leader_lease` and `acknowledged_by: resource`, a leader starts no write without a "
     "lease",
     NULL},
    {"0.13.0", NULL, "kraft",
     "`handling_time` also delays the answer to a fetch, so fewer votes split", NULL},
    {"0.13.0", NULL, EVERY_ALGORITHM,
     "TCP gives up a message to a lost machine after 15 retransmissions, even if `keep_alive` is "
     "longer",
     NULL},
    {"0.13.0", NULL, "lock",
     "with `stored_as: connection`, a new connection of the holder's machine does not free the "
     "lock",
     NULL},
    {"0.13.0", NULL, "lock",
     "the systems follow their real clients: see the options `changes_server`, `queue`, "
     "`answer_deadline`, `holder_watches` and `failover_restarts_delay`",
     NULL},
    {"0.13.0", NULL, "lock",
     "with `stored_as: connection`, a waiter that abandons its request closes the connection",
     NULL},
    {"0.13.0", "messages_per_election", NULL,
     "it is a lower bound if the run ends while a message of the last election is in flight", NULL},
    {"0.13.0", "messages_per_reelection", NULL,
     "it is a lower bound if the run ends while a message of the last election is in flight", NULL},
    {"0.13.0", NULL, "ring", RINGS_TAKE_TIMEOUT, NULL},
    {"0.13.0", NULL, "hirschberg_sinclair", RINGS_TAKE_TIMEOUT, NULL},
    {"0.13.0", "agreement_time", EVERY_PROGRAM,
     "without terms, a node counts as a follower even if it followed the winner before the win",
     NULL},
    {"0.13.0", NULL, EVERY_PROGRAM,
     "a program that cannot read the priorities keeps `highest_leads` if the highest number leads",
     NULL},
    {"0.13.0", NULL, EVERY_PROGRAM,
     "the patterns of a server file also match a line without its colour codes", NULL},
    {"0.14.0", NULL, EVERY_ALGORITHM,
     "in an expectation, 3600 converts only if it divides the side that is per hour, or multiplies "
     "the other side; `5/h * 3600 * 1s` is 5 again",
     NULL},
    {"0.14.0", NULL, EVERY_ALGORITHM,
     "`empirical(FILE)` takes no unit from an interval in its heading, halves round trips unless "
     "`half` belongs to them, and keeps the decimal commas of a short, sorted column",
     NULL},
    {"0.14.0", NULL, EVERY_ALGORITHM,
     "`edges(FILE)` takes the columns that its heading names, and skips no damaged edge", NULL},
    {"0.14.0", NULL, "lock",
     "with `etcd_lock`, a renewal that a server has forwarded to a silent leader blocks the later "
     "ones for 7 s; `forward_timeout: 0s` is the old rule",
     NULL},
    {"0.14.0", NULL, EVERY_ALGORITHM,
     "TCP gives up at the first timeout after 924.6 s of retransmissions, and no longer counts 15 "
     "of them",
     NULL},
    {"0.14.0", "convergence_time", NULL, SILENT_WINNER, NULL},
    {"0.14.0", "convergence_rounds", NULL, SILENT_WINNER, NULL},
    {"0.14.0", "election_messages", NULL, SILENT_WINNER, NULL},
    {"0.14.0", NULL, EVERY_ALGORITHM, TAKES_OVER, without_votes},
    {"0.14.0", "leader_moves", NULL, TAKES_OVER, without_votes},
    {"0.14.0", "lost_time", NULL, TAKES_OVER, without_votes},
    {"0.14.0", "agreement_time", NULL, TAKES_OVER, without_votes},
    {"0.14.0", "election_rounds", NULL, TAKES_OVER, without_votes},
    {"0.14.0", "needless_elections", NULL, TAKES_OVER, without_votes},
    {"0.14.0", "needless_candidacies", NULL, TAKES_OVER, without_votes},
    {0},
};
