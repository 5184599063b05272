/* What explanations, advice and lists know about `lock`. */
#include "algorithms/lock/lock.h"
#include "algorithms/shared/family_facts.h"

static const struct technique_note technique_notes[] = {
    NOTES_OF_STORE_CLIENTS,
    {"fixed_timeouts", TECHNIQUE_BUILT_IN, "ttl, measured by the store"},
    NOTE_STORE_BREAKS_TIES,
    NOTE_NO_VOTE_TO_ASK_FOR,
    NOTE_STORE_RULES_OUT_TRANSFER,
    {"handoff", TECHNIQUE_BUILT_IN,
     "the holder releases the lock, so that the others need not wait for its expiry"},
    {"leader_lease", TECHNIQUE_BUILT_IN,
     "with `steps_down: at_deadline`, the holder stops before the store expires its lock"},
    NOTE_STORE_IGNORES_PRIORITIES,
    {"load_aware", TECHNIQUE_UNFIT, "the clients of locks do not look at the load"},
    {0},
};

static const struct wait_rule waits[] = {
    {"expiry", "the lock had to expire after {ttl}", .least = 0},
    {"lock delay", "nobody got the lock during {lock_delay}", .least = 0},
    {"retry", "{node} polled until the lock had expired after {ttl}", .with = WAIT_LOCK_EXPIRES,
     .without = WAIT_LEADS | WAIT_STORE_LACKS_LEADER},
    {"retry", "{node} polled during {lock_delay}", .with = WAIT_LOCK_IS_DELAYED,
     .without = WAIT_STORE_LACKS_LEADER},
    {"retry", WAITED_FOR("its next attempt, after {retry_interval}"), .without = WAIT_LOCK_IS_TAKEN,
     LENGTH_ONE_PERIOD},
    {"retry", "{node} polled for the lock", .without = WAIT_LEADS | WAIT_STORE_LACKS_LEADER},
    {"renewal", WAITED_FOR("its next renewal"), .least = 0},
    {"renew deadline", WAITED_FOR("its renew deadline"), .least = 0},
    {"half-open connection", "a half-open connection kept the lock until TCP closed it",
     .least = 0},
    {"watch", WAITED_FOR("an answer of the store's old leader"), .least = 0},
    /* The causes of a failover of the store go back along its old leader's heartbeats. */
    {"store heartbeat", "the lock did not pass on before the store's failover", .least = 0},
    WAITED_IN_STORE_ELECTION,
    {0},
};

static const struct owned_option owners[] = {
    {"ttl", OWNER_HOLDER},
    {"lock_delay", OWNER_HOLDER},
    {0},
};

static const struct timing_fact timing_facts[] = {
    {"ttl", "5s..120s", .can_be_off = true},
    {"renew_interval", .share = "0..1/2"},
    {"renew_deadline", .share = "0..9/10"},
    {"retry_interval", .share = "0..1/5"},
    {0},
};

static const struct algorithm_bug bugs[] = {
    {"release_checks_owner", "false", "true",
     "compare the owner and delete the lock in one atomic operation"},
    {"renewal_checks_owner", "false", "true",
     "compare the owner and extend the lock in one atomic operation"},
    {"steps_down", "never", "when_refused",
     "check the lock regularly, and stop the leader's work when it is lost"},
    {0},
};

const struct algorithm_facts lock_facts = {
    .techniques = technique_notes,
    .waits = waits,
    .owners = owners,
    .timing = timing_facts,
    .bugs = bugs,
    .yields_name = true,
};
