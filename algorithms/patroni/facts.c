/* What explanations, advice and lists know about `patroni`. */
#include "algorithms/patroni/patroni.h"
#include "algorithms/shared/family_facts.h"

static const struct technique_note technique_notes[] = {
    NOTES_OF_STORE_CLIENTS,
    {"fixed_timeouts", TECHNIQUE_BUILT_IN, "ttl, measured by the store"},
    NOTE_STORE_BREAKS_TIES,
    NOTE_NO_VOTE_TO_ASK_FOR,
    {"leadership_transfer", TECHNIQUE_BUILT_IN,
     "patronictl switchover: to the member that the operator names, or to the best one"},
    {"handoff", TECHNIQUE_BUILT_IN,
     "the leader deletes its key, so that the others need not wait for the end of the lease"},
    {"leader_lease", TECHNIQUE_BUILT_IN,
     "the lease of the leader key; but a leader that was paused notices its expiry too late"},
    {"load_aware", TECHNIQUE_UNFIT, "the system does not look at the load"},
    {0},
};

#define KEY_EXPIRY                                                                                 \
    WAITED_FOR("the leader key to expire after {ttl}"),                                            \
        .without = WAIT_AFTER_CANDIDACY | WAIT_AFTER_HANDOVER | WAIT_LEADS, .least = 50,           \
        LENGTH_EXPIRY

static const struct wait_rule waits[] = {
    {"leases", "the leader key had to expire after {ttl}", LENGTH_EXPIRY},
    {"loop", WAITED_FOR("{loop_wait}"), LENGTH_ONE_PERIOD},
    {"loop", KEY_EXPIRY},
    /* The connection to the old primary can fail just in time to end the leader race. */
    {"replication", KEY_EXPIRY},
    {"shutdown", "{node} was shutting down", .least = 0},
    {"ask", WAITED_FOR("the answers of the other members"), .least = 0},
    {"request", WAITED_FOR("an answer of the store"), .least = 0},
    WAITED_IN_STORE_ELECTION,
    {0},
};

static const struct owned_option owners[] = {
    {"ttl", OWNER_STORE},
    {0},
};

static const struct timing_fact timing_facts[] = {
    {"ttl", .sensible = "20s..120s"},
    {"loop_wait", .share = "0..1/3"},
    {"retry_timeout", .share = "1/3..1/3"},
    {0},
};

static const struct algorithm_fix fixes[] = {
    {"synchronous_mode", "true", "each write waits for a standby"},
    {0},
};

const struct algorithm_facts patroni_facts = {
    .techniques = technique_notes,
    .waits = waits,
    .owners = owners,
    .timing = timing_facts,
    .fixes = fixes,
};
