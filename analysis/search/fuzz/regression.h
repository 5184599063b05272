/* A harmless edit changes the timing of the code, as another seed does. So a regression test needs
 * a range of seeds, whose size follows from the share of seeds that fail. */
#ifndef CONCLAVE_SEARCH_FUZZ_REGRESSION_H
#define CONCLAVE_SEARCH_FUZZ_REGRESSION_H

#include "analysis/search/fuzz/search.h"

#define REGRESSION_VARIANT "random"

struct regression {
    const char *text;       /* the scenario */
    bool has_variant;       /* the seeds are for its variant REGRESSION_VARIANT */
    uint64_t tried, failed; /* other seeds than the scenario's own */
    uint64_t seeds;         /* how many to run, from its own; 0: Ctrl-C came first */
};

/* Measures how often `r->text` fails. If that is rare and `drawn` is not NULL, it adds the scenario
 * before shrinking as a variant, unless that fails less often. False: *failure says why. */
bool regression_measure(struct regression *r, struct arena *arena, const struct search *s,
                        const struct scenario *drawn, struct failure *failure);

#endif
