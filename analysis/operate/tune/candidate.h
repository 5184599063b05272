/* The candidates of `tune`. A function with a `failure` returns false if *failure says why. */
#ifndef CONCLAVE_TUNE_CANDIDATE_H
#define CONCLAVE_TUNE_CANDIDATE_H

#include "analysis/operate/advice/fix/measure.h"
#include "analysis/operate/tune/search.h"

/* The candidate for this fix, created on first use. NULL for NULL, or without memory. */
struct tune_candidate *tune_candidate_of(struct tune *t, struct fix *fix);
/* The same for joined moves, which must outlive it. *c is NULL if the search refuses them. */
bool tune_make(struct tune *t, const struct remedy *moves, struct tune_candidate **c,
               struct failure *failure);
/* The nearest timeouts to these multiples of the present ones that give no warning; or NULL. */
bool tune_find_multiple(struct tune *t, double factor, struct tune_candidate **found,
                        struct failure *failure);
/* Adds the options and the trials to the score that the scenario as written has given. */
bool tune_judge(struct tune *t, struct tune_candidate *c, enum search_stage stage,
                struct goal_score *score, struct failure *failure);
/* The last step; see findings/retest.h. */
bool tune_retest(struct tune *t, struct tune_candidate *c, struct failure *failure);
/* Measures all that a row of the table shows. */
bool tune_complete(struct tune *t, struct tune_candidate *c, struct failure *failure);

const char *tune_value_of(const struct tune_candidate *c, const struct tune_setting *setting);
bool tune_has_other_changes(const struct tune *t, const struct tune_candidate *c);
/* In a year of failures and stalls. */
double tune_time_down(const struct tune_candidate *c);
double tune_changes_a_year(const struct tune_candidate *c);
double tune_lost_time(const struct tune *t, const struct tune_candidate *c);
double tune_preferred(const struct tune_candidate *c);
/* Whether a row has had enough crashes for an upper bound of p99. */
bool tune_has_bound(const struct tune *t, const struct tune_candidate *c);
/* The runs of the scenario as written that decide about its goals. */
const struct goal_sample *tune_goals_of(const struct tune_candidate *c);
/* Whether any candidate has tolerated the stalls of --ride-out. */
bool tune_can_ride_out(const struct tune *t);
/* Whether it fails --ride-out, --vary, or a goal other than an expectation. */
bool tune_fails_options(const struct tune *t, const struct tune_candidate *c);
/* The first expectation that the candidate fails, or NULL. It counts only if the present settings
 * pass it, or fail an option too. */
const char *tune_lost_expectation(const struct tune *t, const struct tune_candidate *c);
/* Of the kinds of stall for which a row has a lower tolerance than the present settings, its
 * weakest one; STALL_TYPE_COUNT if there is none. */
enum stall_type tune_risk(const struct tune *t, const struct tune_candidate *c);
/* Whether the scenario has clearly more leader changes with these settings. */
bool tune_is_less_calm(const struct tune *t, const struct tune_candidate *c);
/* False if a recording cannot say how often its stalls come. Then no yearly value is shown. */
bool tune_knows_years(const struct tune *t);
/* Whether a year can have elections that the quiet runs were too short to count. */
bool tune_misses_elections(const struct tune_candidate *c);
/* Whether the finding is a second problem of the answer, with a fix from another search. */
bool tune_names_other_fix(const struct tune *t, const struct finding *one);
/* Whether the goals have no solution, and their nearest row changes a setting of this fix. */
bool tune_is_like_nearest(const struct tune *t, const struct fix *fix);
/* Whether --prefer is measured with failures that `tune` adds, as the scenario lacks outages. */
bool tune_prefers_in_trials(const struct tune *t);
/* Whether --prefer names a metric of outages. */
bool tune_prefers_speed(const struct tune *t);
/* Whether `cluster.overrides` gives single members settings of their own. */
bool tune_members_differ(const struct tune *t);

#endif
