/* The values and verdicts of --require and of the scenario's objectives. Settings that fail one of
 * them get UNMET_REQUIRE. */
#ifndef CONCLAVE_TUNE_CONDITIONS_H
#define CONCLAVE_TUNE_CONDITIONS_H

#include "analysis/operate/tune/search.h"

/* A requirement must hold in each run, like an expectation. */
struct requirement_tally {
    uint64_t runs, failed; /* that have measured and decided it */
    bool has_value;
    double worst, margin; /* see expression_value() and expression_margin() */
};

void tune_watch_requirement(const struct tune *t, struct tune_candidate *c, unsigned requirement,
                            const struct run_record *record);
/* Runs the scenario as `run --runs N` does, until the objectives are decided or their budget ends.
 * False: *failure says why; it is over budget if the search cannot go on. */
bool tune_judge_objectives(struct tune *t, struct tune_candidate *c, struct failure *failure);
/* Whether the present settings fail an objective. */
bool tune_seeks_objective(const struct tune *t);

/* These are about the choice; without one, about the present settings. */
bool tune_judge_choice(struct tune *t, struct failure *failure);
/* A sentence about the first objective that has not passed; it begins with a space. */
void tune_write_open_objective(const struct tune *t, FILE *out);
void tune_print_conditions(const struct tune *t, FILE *out);
void tune_put_conditions(struct json *j, const struct tune *t);

#endif
