/* The result of a sweep, computed as in `compare`: which variant to choose, and some metrics of
 * each. */
#ifndef CONCLAVE_SEARCH_SWEEP_EVALUATION_H
#define CONCLAVE_SEARCH_SWEEP_EVALUATION_H

#include "analysis/base/json.h"
#include "analysis/compare/layout/overview.h"
#include "analysis/problems/problem_table.h"
#include "analysis/run/distributions.h"
#include "analysis/search/sweep/sweep.h"

#define EVALUATION_TABLES 6

struct evaluation {
    const struct plan *plan;
    struct arena *arena;
    struct run_groups groups;
    uint32_t *variants; /* by group: its variant in the plan */
    struct verdict verdict;
    const char *choice;                     /* the variant that wins, or NULL; borrowed */
    struct problem_sums *sums;              /* of each variant of the plan */
    struct problems *problems;              /* of each variant of the plan */
    struct objective_verdicts *objectives;  /* of each variant of the plan */
    struct table tables[EVALUATION_TABLES]; /* with a row for each variant of the plan */
    struct overview overview;               /* with a row for each group */
    struct distributions distributions;     /* in place of the overview, for a single variant */
};

/* Makes an evaluation without any runs. */
void evaluation_init(struct sweep *s, struct evaluation *evaluation);
/* Then reads all runs of the sweep's database. False with *failure. Call evaluation_free() in any
 * case. */
bool evaluation_read(struct sweep *s, struct evaluation *evaluation, struct failure *failure);
/* Whether the summary has the table of `run`, in place of a comparison. */
bool evaluation_has_distributions(const struct sweep *s);
void evaluation_free(struct evaluation *evaluation);

/* Writes members of a JSON object, in base units; null if the variant has nothing to measure. */
void evaluation_write_json(const struct evaluation *evaluation, unsigned variant, struct json *j);

/* The summary of a variant that has runs. Its texts live in the arena of the sweep. */
struct problem_table evaluation_summary(const struct evaluation *evaluation, unsigned variant);
/* Writes the list "harms" of all variants, the worst first. */
void evaluation_write_problems(const struct evaluation *evaluation, struct json *j);

/* Prints the whole result of the sweep as JSON. */
void sweep_print_json(const struct sweep *s, const struct evaluation *evaluation, bool passed,
                      FILE *out);
/* `error` is why the result is incomplete, or NULL. */
void sweep_write_junit(struct sweep *s, const struct evaluation *evaluation, const char *error,
                       FILE *out);

#endif
