/* What explanations, advice and lists know about `redis_sentinel`. */
#include "algorithms/shared/facts.h"
#include "algorithms/redis_sentinel/redis_sentinel.h"

static const struct technique_note technique_notes[] = {
    {"fixed_timeouts", TECHNIQUE_BUILT_IN,
     "down_after, counted from the oldest PING without an answer"},
    {"randomized_timeouts", TECHNIQUE_BUILT_IN,
     "the time between two ticks of a sentinel is random, so that sentinels do not stay in step"},
    {"phi_accrual", TECHNIQUE_UNFIT, "down_after is the same in all networks"},
    {"dynatune", TECHNIQUE_UNFIT, "down_after is the same in all networks"},
    {"quorum", TECHNIQUE_BUILT_IN,
     "the option quorum: this many sentinels must consider the master down, and a majority elects "
     "one"},
    {"pre_vote", TECHNIQUE_BUILT_IN,
     "a sentinel asks the others whether they consider the master down before it increments the "
     "epoch"},
    {"leadership_transfer", TECHNIQUE_BUILT_IN,
     "SENTINEL FAILOVER: to the replica that the first sentinel chooses"},
    {"handoff", TECHNIQUE_UNFIT,
     "a master that exits tells no sentinel; before a planned stop, use a transfer"},
    {"leader_lease", TECHNIQUE_UNFIT,
     "the system has no leases; min_replicas_to_write limits the writes of an isolated master"},
    {"circuit_breaker", TECHNIQUE_BUILT_IN,
     "after a failover that failed, the sentinels wait for twice failover_timeout"},
    {"priorities", TECHNIQUE_BUILT_IN,
     "the replica with the highest priority is promoted, even if another one has more data; a "
     "negative priority is never promoted"},
    {"load_aware", TECHNIQUE_UNFIT, "the system does not look at the load"},
    {0},
};

static const struct wait_rule waits[] = {
    {"tick", WAITED_FOR("{down_after}"), .without = WAIT_AFTER_CANDIDACY, .least = 30,
     LENGTH_EXPIRY},
    {"tick", WAITED_FOR("2 × {failover_timeout} to try again"), .repeats = true, .least = 150},
    {"tick", WAITED_FOR("the steps of the failover"), .with = WAIT_AFTER_CANDIDACY},
    {0},
};

static const struct timing_fact timing_facts[] = {
    {"down_after", .sensible = "5s..60s"},
    {0},
};

static const struct algorithm_fix fixes[] = {
    {"min_replicas_to_write", "1", "a master without a replica refuses writes"},
    {0},
};

const struct algorithm_facts redis_sentinel_facts = {
    .techniques = technique_notes,
    .waits = waits,
    .timing = timing_facts,
    .fixes = fixes,
    .splits_in_false_failovers = true,
    .has_long_limit = true,
};
