/* Finds, for each member that can lead, a start that makes it the leader. Most members win with
 * some seed. The others need a setup, such as a transfer or an earlier failover. */
#ifndef CONCLAVE_ADVISER_TESTBED_STARTS_H
#define CONCLAVE_ADVISER_TESTBED_STARTS_H

#include "analysis/adviser/testbed/injection.h"
#include "analysis/adviser/testbed/requirements.h"

#define START_SEEDS 40u /* enough plain starts to find nearly all chance winners */
#define START_TRIALS 8u /* of a failure, for each member as leader */

/* How one member comes to lead. */
struct start {
    char setup[SETUP_TEXT_MAX];
    sim_ns ready;
    unsigned count; /* 0: no way was found */
    struct start_seed {
        uint64_t seed;
        /* What the run shows without any failure. */
        bool setup_breaks_requirement;
        node_id store_leader; /* NODE_NONE unless the store elects one */
    } seeds[START_TRIALS];
};

struct starts {
    struct start *of;         /* by member; the caller provides them, filled with zeros */
    unsigned plain, unstable; /* runs without any fault, and those of them that were not calm */
};

/* When a start without a setup is over. */
sim_ns starts_settled(const struct testbed *testbed);
/* Tries up to START_SEEDS plain starts. In a large cluster, one member of each class is enough.
 * False: *failure says why. */
bool starts_find(struct starts *starts, const struct testbed *testbed, unsigned seeds,
                 const struct requirements *required, struct failure *failure);
/* Whether the member has a start or, in a large cluster, one of its class. A spare or an arbiter
 * needs none. */
bool starts_cover(const struct starts *starts, const struct scenario *s, node_id id);
/* The member's trial with this number. Numbers from `count` on reuse the seeds at other phases. */
struct injection start_trial(const struct testbed *testbed, const struct start *start,
                             unsigned number);

#endif
