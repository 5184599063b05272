/* The user's goals, and the values and verdicts of --require. Settings that fail --require, --for
 * or an objective get UNMET_REQUIRE. A function with a `failure` returns false if *failure says
 * why. */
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

/* Judges the present settings. If they fail a goal, so many steps of the search of `why` look for
 * t->solution. */
bool tune_seek_goals(struct tune *t, unsigned steps, struct failure *failure);
/* Judges other settings, once. */
bool tune_judge_goals(struct tune *t, struct tune_candidate *c, struct failure *failure);
const struct goal_sample *tune_goals_of(const struct tune *t, const struct tune_candidate *c);
/* The first one, or NULL. */
const struct user_goal *tune_failed_goal(const struct tune *t, const struct tune_candidate *c);

/* A sentence for each goal that the present settings fail; each ends with a space. */
void tune_write_failed_goals(const struct tune *t, FILE *out);
void tune_write_no_solution(const struct tune *t, FILE *out);

/* These are about the choice; without one, about the present settings. */
/* A sentence about the first goal that has not passed; it begins with a space. */
void tune_write_open_goal(const struct tune *t, FILE *out);
void tune_print_conditions(const struct tune *t, FILE *out);
void tune_put_conditions(struct json *j, const struct tune *t);

#endif
