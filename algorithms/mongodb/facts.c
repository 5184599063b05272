/* What explanations, advice and lists know about `mongodb`. */
#include "algorithms/mongodb/mongodb.h"
#include "algorithms/shared/family_facts.h"

static const struct technique_note technique_notes[] = {
    {"dynatune", TECHNIQUE_UNFIT,
     "it needs a leader that sends numbered heartbeats and measures round trips; here every member "
     "sends its own heartbeats"},
    {"quorum", TECHNIQUE_UNFIT,
     "the system always needs a majority, so that each new leader has all committed entries"},
    NOTE_TRANSFERS_TO_ANY_NODE,
    NOTE_RESIGNS_WITHOUT_LEASE,
    {"priorities", TECHNIQUE_BUILT_IN,
     "a member with a higher priority takes over as soon as its data is recent enough; a member "
     "with a negative priority never leads"},
    {0},
};

static const struct wait_rule waits[] = {
    {"election", WAITED_FOR("{election_timeout}"), LENGTH_DRAWN},
    {"votes", WAITED_FOR("votes for {election_timeout}"), LENGTH_FIXED},
    {"liveness", WAITED_FOR("{election_timeout}"), LENGTH_EXPIRY},
    {"catchup", WAITED_FOR("{catchup_timeout}"), LENGTH_FIXED},
    {"step_down", WAITED_FOR("{secondary_catchup_period}"), LENGTH_FIXED},
    {"heartbeat", WAITED_FOR("its next heartbeat, after {heartbeat_interval}"), LENGTH_ONE_PERIOD},
    {"heartbeat", WAITED_FOR("its next heartbeat, after {heartbeat_interval}"),
     .with = WAIT_STALLS_WRITES | WAIT_LEADS, LENGTH_ONE_PERIOD},
    {"sync", WAITED_FOR("its sync source, a secondary, because of {chaining}"),
     .with = WAIT_STALLS_WRITES | WAIT_ASKS_FOLLOWER},
    {"sync", WAITED_FOR("its sync source"), .with = WAIT_STALLS_WRITES},
    {0},
};

static const struct timing_fact timing_facts[] = {
    {.name = "election_timeout"},
    {"heartbeat_interval", .share = "0..1/2"},
    {0},
};

static const char *const tcp_options[]
    = {"keep_sync_source", "update_position_timeout", "close_on_timeout", NULL};

const struct algorithm_facts mongodb_facts = {
    .techniques = technique_notes,
    .waits = waits,
    .timing = timing_facts,
    .tcp_options = tcp_options,
};
