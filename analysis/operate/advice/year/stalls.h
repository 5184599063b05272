/* The stalls of a scenario, sorted for short experiments: which nodes they hit, and how often they
 * have which length. Times are in seconds. */
#ifndef CONCLAVE_OPERATE_ADVICE_YEAR_STALLS_H
#define CONCLAVE_OPERATE_ADVICE_YEAR_STALLS_H

#include "analysis/adviser/testbed/testbed.h"
#include "scenarios/language/text/arena.h"

#define YEAR_SECONDS (365 * 24 * 3600.0)
#define STALL_BINS_PER_OCTAVE 4u
#define STALL_BINS 256u /* 64 octaves */

enum stall_use {
    STALL_WEIGHED, /* stall_year.c simulates it */
    STALL_DEMANDED /* measured, but without a rate */
};

struct stall_bin {
    double count, seconds; /* in a year on one machine; `seconds` is their sum */
};

/* A recurring fault whose lengths are a distribution, or the stalls of machines that are alike. */
struct stall_class {
    enum stall_use use;
    /* If each machine has one member, the fault hits the leader, and `of_follower` has the other
     * case. Else `of_follower` is empty. */
    struct fault_spec fault;
    struct selector of_follower;
    const struct hiccup_source *sources; /* NULL for a fault, or for slow syncs */
    uint32_t count;                      /* of machines */
    struct stall_bin *bins;              /* by length; only of STALL_WEIGHED */
    double longest; /* of a distribution: the length that occurs about once a year */
};

struct stalls {
    struct stall_class *classes;
    uint32_t count;
    struct arena arena; /* owns everything */
};

/* The scenario must outlive *stalls. Call stalls_close() afterwards. */
void stalls_open(struct stalls *stalls, const struct scenario *scenario);
void stalls_close(struct stalls *stalls);
/* The STALL_DEMANDED class with the longest stall. NULL: none, so yearly estimates are valid. */
const struct stall_class *stalls_demanded(const struct stalls *stalls);
/* Whether a class is STALL_WEIGHED. */
bool stalls_have_rates(const struct stalls *stalls);

#endif
