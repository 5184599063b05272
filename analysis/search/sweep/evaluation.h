/* The result of a sweep, computed as in `compare`: which variant to choose, and some metrics of
 * each. */
#ifndef CONCLAVE_SEARCH_SWEEP_EVALUATION_H
#define CONCLAVE_SEARCH_SWEEP_EVALUATION_H

#include "analysis/base/json.h"
#include "analysis/compare/layout/overview.h"
#include "analysis/search/sweep/sweep.h"

#define EVALUATION_TABLES 6

struct evaluation { /* all zero: it has no runs */
    const struct plan *plan;
    struct arena *arena;
    struct run_groups groups;
    uint32_t *variants; /* by group: its variant in the plan */
    struct answer answer;
    const char *choice;                     /* the variant that wins, or NULL; borrowed */
    struct table tables[EVALUATION_TABLES]; /* with a row for each variant of the plan */
    struct overview overview;               /* with a row for each group */
};

/* Reads all runs of the sweep's database, also for the problems, distributions and
 * objectives of its series. False with *failure. Call evaluation_free() in any
 * case. */
bool evaluation_read(struct sweep *s, struct evaluation *evaluation, struct failure *failure);
/* Whether the summary has the table of `run`, in place of a comparison. */
bool evaluation_has_distributions(const struct sweep *s);
void evaluation_free(struct evaluation *evaluation);

/* Writes members of a JSON object, in base units; null if the variant has nothing to measure. */
void evaluation_write_json(const struct evaluation *evaluation, unsigned variant, struct json *j);

/* Prints the whole result of the sweep as JSON. */
void sweep_print_json(const struct sweep *s, const struct evaluation *evaluation, bool passed,
                      FILE *out);

#endif
