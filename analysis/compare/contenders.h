/* Reads the evidence about all variants from a database of any version. */
#ifndef CONCLAVE_COMPARE_CONTENDERS_H
#define CONCLAVE_COMPARE_CONTENDERS_H

#include "analysis/compare/evidence.h"
#include "analysis/compare/fairness.h"
#include "analysis/compare/table.h"

/* The first expectation that a variant failed. */
struct failed_expectation {
    char *text; /* or NULL */
    size_t runs;
};

struct contenders {
    struct contender *all;             /* one for each group; they borrow its name */
    struct failed_expectation *failed; /* one for each group */
    size_t count;
    const struct metric_info *preferred; /* or NULL */
    uint64_t limited;                    /* runs that a limit of events or memory ended */
    struct wording wording;
    struct handicaps handicaps; /* none if all groups have the same algorithm */
};

/* `prefer` is the name of a metric, or NULL. False with *failure. Call contenders_free() in any
 * case. */
bool contenders_read(struct database *database, const struct run_groups *groups, const char *prefer,
                     struct contenders *contenders, struct failure *failure);
void contenders_free(struct contenders *contenders);

/* What went wrong in the runs of each group, in a database of any version, or from logs. `harms`
 * has a place for each group. False with *failure. */
bool contenders_read_harms(struct database *database, const struct run_groups *groups,
                           struct harms *harms, struct failure *failure);

#endif
