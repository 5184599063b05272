/* A long degradation is too long for an episode. So the time is divided into regimes, by the
 * degradations that go on, and each regime gets runs of its own. The sources are independent. */
#ifndef CONCLAVE_RATE_REGIMES_H
#define CONCLAVE_RATE_REGIMES_H

#include "sim/base/rng.h"

struct rate_model;

/* Regime 0 has no long degradation. In the next ones, exactly one goes on, from a source of one
 * entry. The last one may have several at once. */
struct regime {
    double share; /* of the time */
    uint32_t first_source, source_count;
    unsigned degradations; /* 0, 1, or 2 for several */
};

/* Sets the model's regimes from its recurrences. */
void regimes_find(struct rate_model *m);
/* Sets, for each source, whether its degradation goes on in a run of this regime. */
void regime_draw(const struct rate_model *m, const struct regime *regime, struct rng *random,
                 bool *goes_on);

#endif
