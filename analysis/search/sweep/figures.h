/* The result of a sweep, computed as in `compare`: which variant to choose, and some metrics of
 * each. */
#ifndef CONCLAVE_SEARCH_SWEEP_FIGURES_H
#define CONCLAVE_SEARCH_SWEEP_FIGURES_H

#include "analysis/base/json.h"
#include "analysis/compare/layout/overview.h"
#include "analysis/problems/problem_table.h"
#include "analysis/run/distributions.h"
#include "analysis/search/sweep/sweep.h"

#define FIGURE_TABLES 6

struct figures {
    const struct plan *plan;
    struct arena *arena;
    struct run_groups groups;
    uint32_t *variants; /* by group: its variant in the plan */
    struct verdict verdict;
    const char *choice;                    /* the variant that wins, or NULL; borrowed */
    struct problem_sums *sums;             /* of each variant of the plan */
    struct problems *problems;             /* of each variant of the plan */
    struct objective_verdicts *objectives; /* of each variant of the plan */
    struct table tables[FIGURE_TABLES];    /* with a row for each variant of the plan */
    struct overview overview;              /* with a row for each group */
    struct distributions distributions;    /* in place of the overview, for a single variant */
};

/* Makes figures without any runs. */
void figures_init(struct sweep *s, struct figures *figures);
/* Then reads all runs of the sweep's database. False with *failure. Call figures_free() in any
 * case. */
bool figures_read(struct sweep *s, struct figures *figures, struct failure *failure);
/* Whether the summary has the table of `run`, in place of a comparison. */
bool figures_have_distributions(const struct sweep *s);
void figures_free(struct figures *figures);

/* Writes members of a JSON object, in base units; null if the variant has nothing to measure. */
void figures_write_json(const struct figures *figures, unsigned variant, struct json *j);

/* The summary of a variant that has runs. Its texts live in the arena of the sweep. */
struct problem_table figures_summary(const struct figures *figures, unsigned variant);
/* Writes the list "harms" of all variants, the worst first. */
void figures_write_problems(const struct figures *figures, struct json *j);

/* Prints the whole result of the sweep as JSON. */
void sweep_print_json(const struct sweep *s, const struct figures *figures, bool passed, FILE *out);
/* `error` is why the result is incomplete, or NULL. */
void sweep_write_junit(struct sweep *s, const struct figures *figures, const char *error,
                       FILE *out);

#endif
