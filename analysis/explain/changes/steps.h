/* Fills a table of changes for goals that fail: it looks for the smallest change that meets them
 * all. `why` takes one step of this search, and `tune` several. A step tries each move of moves.h
 * with a few seeds, and the best ones with more. Only new seeds can confirm a solution. The result
 * does not depend on the number of jobs. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_STEPS_H
#define CONCLAVE_EXPLAIN_CHANGES_STEPS_H

#include "analysis/explain/changes/table.h"

#define GOAL_STEPS_MAX 3u
#define FRESH_RUNS_MIN 200u

struct goal_search {
    const struct scenario *scenario; /* it and the goals must outlive the table */
    struct user_goals goals;
    uint64_t seed; /* the first */
    uint64_t events;
    unsigned steps;            /* 0: only the scenario as written runs */
    const char *const *limits; /* --vary: only these settings move */
    unsigned limit_count;
    unsigned jobs;
    struct progress *progress; /* or NULL */
    /* The caller's own conditions for a row that meets the goals; or NULL. False: *failure says
     * why. */
    bool (*admits)(void *context, const struct change_row *row, bool *is_admitted,
                   struct failure *failure);
    void *context;
};

/* The table has the outcome CHANGES_NOT_TRIED unless the runs as written fail a goal. False:
 * *failure says why. Close the table in any case. */
bool change_table_for_goals(struct change_table *table, const struct goal_search *search,
                            struct failure *failure);

/* The runs that decide about the row's goals: the new seeds, if it has had any. */
const struct goal_sample *change_row_goals(const struct change_row *row);

#endif
