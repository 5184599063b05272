/* What explanations, advice and lists know about `fast_leader_election`. */
#include "algorithms/fast_leader_election/fast_leader_election.h"
#include "algorithms/shared/family_facts.h"

static const struct technique_note technique_notes[] = {
    {"randomized_timeouts", TECHNIQUE_UNFIT,
     "any two votes can be ordered, so all servers agree on the best one and no vote is split"},
    {"dynatune", TECHNIQUE_UNFIT,
     "it needs numbered heartbeats for each follower; here the leader pings all followers together "
     "twice per tick, so a follower can neither count losses nor ask for more pings"},
    {"quorum", TECHNIQUE_BUILT_IN,
     "a majority of the votes; `cluster.weights` says how many votes a server has"},
    {"pre_vote", TECHNIQUE_BUILT_IN,
     "a server that looks for a leader deposes nobody; the epoch rises only after a quorum has "
     "agreed"},
    {"leadership_transfer", TECHNIQUE_UNFIT,
     "the server with the most recent data leads, and ZooKeeper has no such command"},
    {"handoff", TECHNIQUE_BUILT_IN,
     "the leader closes its connections, so that its followers start an election at once"},
    NOTE_RESIGNS_WITHOUT_LEASE,
    {"circuit_breaker", TECHNIQUE_UNFIT,
     "a server that looks for a leader deposes nobody, and already sends less and less often (see "
     "max_notification_interval). If it stopped looking, it could neither vote nor find the "
     "leader"},
    {"priorities", TECHNIQUE_UNFIT, "the log decides who leads, and the system has no priorities"},
    {"load_aware", TECHNIQUE_UNFIT,
     "a busy leader cannot hand over, and a node that waits longer can still be elected"},
    {0},
};

static const struct wait_rule waits[] = {
    {"limit", WAITED_FOR("{sync_limit} × {tick_time}"), .with = WAIT_FOLLOWS, LENGTH_FIXED},
    {"limit", WAITED_FOR("{init_limit} × {tick_time}"), .without = WAIT_FOLLOWS, LENGTH_FIXED},
    {"notification", WAITED_FOR("further votes for {finalize_wait}"), LENGTH_FIXED},
    {"notification", WAITED_FOR("votes, with exponential back-off"), .least = 0},
    {"resend", WAITED_FOR("{sync_time}"), .with = WAIT_SET_BY_MESSAGE, LENGTH_FIXED},
    {"resend", WAITED_FOR("{leader_connect_delay}"), LENGTH_FIXED},
    {"exit", WAITED_FOR("{exit_delay}"), LENGTH_FIXED},
    {0},
};

static const struct timing_fact timing_facts[] = {
    {"sync_limit", .sensible = "2..10"},
    {"tick_time", .sensible = "500ms..6s"},
    {0},
};

static const char *const tcp_options[] = {"election_connect_timeout", NULL};

const struct algorithm_facts fast_leader_election_facts = {
    .techniques = technique_notes,
    .waits = waits,
    .timing = timing_facts,
    .tcp_options = tcp_options,
};
