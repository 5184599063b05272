/* The state of an estimate. It has a stratum for each group of leaders and each regime, and adds
 * rounds of runs to the strata that matter most. A round depends only on the earlier ones: neither
 * on the limit, nor on the number of jobs. */
#ifndef CONCLAVE_RATE_STRATA_H
#define CONCLAVE_RATE_STRATA_H

#include "analysis/rate/nominal_run.h"
#include "analysis/rate/typical.h"

/* Over the runs that count. */
struct stratum_sums {
    double weight, squares, largest; /* of the runs' weights */
    double days;
};

struct stratum {
    struct stratum_sums sums;
    uint64_t runs, episodes, events;
    sim_ns window, phase; /* of its next run */
};

/* All zero is an estimate without a round. It does not refer to the scenario. */
struct strata {
    struct leaders leaders;
    struct stratum *all;             /* by group, and then by regime */
    struct bias_learning *learnings; /* by regime */
    struct typical_cause *causes;    /* by group */
    uint32_t rounds;
    bool has_campaigns; /* of any run; see struct nominal_run */
    struct arena arena;
};

/* Each call needs the model of the same scenario. False: *failure says why, and the round has not
 * happened. */
bool strata_add_round(struct strata *s, const struct rate_model *m, unsigned jobs,
                      struct failure *failure);
/* What the rounds have shown so far. */
struct rate strata_rate(const struct strata *s, const struct rate_model *m);

#endif
