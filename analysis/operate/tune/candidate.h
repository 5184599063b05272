/* The steps of `tune`. A function with a `failure` returns false if *failure says why. */
#ifndef CONCLAVE_TUNE_CANDIDATE_H
#define CONCLAVE_TUNE_CANDIDATE_H

#include "analysis/operate/advice/fix/measure.h"
#include "analysis/operate/tune/search.h"

/* ---- grid.c */

#define TUNE_GRID_MAX 600u

struct tune_grid {
    struct tune_candidate *all[TUNE_GRID_MAX];
    unsigned count;
};

/* Lists the timeouts around the present ones, each with the remedies of `base`. The nearer a
 * timeout is to that of `base`, the earlier it stands; among equal ones, the smaller change. */
bool tune_list_grid(struct tune *t, const struct tune_candidate *base, struct tune_grid *grid,
                    struct failure *failure);
/* *found becomes the smallest change on the grid whose first dimension has this step, or the
 * nearest one on the same side of the present settings; or NULL. */
bool tune_find_step(struct tune *t, int step, struct tune_candidate **found,
                    struct failure *failure);

/* ---- candidate.c */

/* The candidate for this fix, created on first use. NULL for NULL, or without memory. */
struct tune_candidate *tune_candidate_of(struct tune *t, struct fix *fix);
/* The same for a row of a table of changes, which must outlive it. *c is NULL if the search refuses
 * its settings. */
bool tune_adopt_row(struct tune *t, const struct change_row *row, struct tune_candidate **c,
                    struct failure *failure);
/* Fills in c->unmet. It stops at the first condition that rules the candidate out. */
bool tune_check(struct tune *t, struct tune_candidate *c, enum depth depth,
                struct failure *failure);
/* The last step; see findings/retest.h. Unless the user's options demand the candidate, runs that
 * refute it add to c->unmet. */
bool tune_retest(struct tune *t, struct tune_candidate *c, struct failure *failure);
/* Measures all that a row of the table shows. */
bool tune_complete(struct tune *t, struct tune_candidate *c, struct failure *failure);

const char *tune_value_of(const struct tune_candidate *c, const struct tune_setting *setting);
/* NULL if the key is not one of the settings that `tune` varies. */
const struct tune_setting *tune_setting_of(const struct tune *t, const char *key);
/* In a year of failures and stalls. */
double tune_time_down(const struct tune_candidate *c);
double tune_changes_a_year(const struct tune_candidate *c);
double tune_lost_time(const struct tune *t, const struct tune_candidate *c);
double tune_preferred(const struct tune_candidate *c);
/* Whether a row has had enough crashes for an upper bound of p99. */
bool tune_has_bound(const struct tune *t, const struct tune_candidate *c);
/* The first expectation that the candidate fails where the present settings pass it; or NULL. */
const char *tune_lost_expectation(const struct tune *t, const struct tune_candidate *c);
/* Of the kinds of stall for which a row has a lower tolerance than the present settings, its
 * weakest one; STALL_TYPE_COUNT if there is none. */
enum stall_type tune_risk(const struct tune *t, const struct tune_candidate *c);
/* Whether the scenario has clearly more leader changes with these settings. */
bool tune_is_less_calm(const struct tune *t, const struct tune_candidate *c);
/* False if a recording cannot say how often its stalls come. Then no yearly value is shown. */
bool tune_knows_years(const struct tune *t);
/* Whether the finding is a second problem of the answer, with a fix from another search. */
bool tune_names_other_fix(const struct tune *t, const struct finding *one);
/* Whether --prefer names a metric of outages. */
bool tune_prefers_speed(const struct tune *t);
/* Whether `cluster.overrides` gives single members settings of their own. */
bool tune_members_differ(const struct tune *t);

#endif
