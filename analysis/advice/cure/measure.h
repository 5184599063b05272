/* Makes and measures the candidates of a search. A function with a `failure` returns false if
 * *failure says why. */
#ifndef CONCLAVE_ADVICE_CURE_MEASURE_H
#define CONCLAVE_ADVICE_CURE_MEASURE_H

#include "analysis/advice/cure/cure.h"

#define CURE_EVIDENCE 3u /* a harm that fewer runs show could vanish by chance */

/* ---- candidate.c */

/* Adds the candidate that has the changes of `base`, then those of the remedy, and the timeouts of
 * the point. Each of the three can be NULL. *made is an earlier candidate if that has the same
 * effect. It is NULL if the system refuses the settings, if its makers advise against them, or if
 * they give a new warning. */
bool cure_make(struct cures *cures, const struct cure *base, const struct remedy *remedy,
               const struct tune_point *point, struct cure **made, struct failure *failure);
/* The candidate with the changes of one from another search. */
bool cure_adopt(struct cures *cures, const struct cure *other, struct cure **made,
                struct failure *failure);
/* The candidate with exactly these changes. If it is new, the search does not see it. *made is NULL
 * if the scenario refuses them. */
bool cure_with_changes(struct cures *cures, const struct cure_changes *changes, struct cure **made,
                       struct failure *failure);
void cure_close_list(struct cure *first);
/* Whether a search may offer the candidate: it brings no new warning, and its timeouts are the
 * present ones or sensible. */
bool cure_is_sensible(const struct cures *cures, const struct cure *c);
bool cure_open_testbed(struct cures *cures, struct cure *c, struct failure *failure);

#define CURE_STEPS_MAX 24u
/* Lists ever longer timeouts, up to the end of the sensible range or of --vary. Returns their
 * number. */
unsigned cure_list_steps(const struct cures *cures, struct tune_point steps[CURE_STEPS_MAX]);

/* ---- measure.c */

/* Plans the runs, measures the present settings, and fills in the weights. */
bool cure_measure_present(struct cures *cures, struct failure *failure);
/* From now on, impacts are those of a year of hiccups. */
bool cure_turn_to_year(struct cures *cures, struct failure *failure);
/* Fills in c->is_too_costly. In a long scenario, a candidate with far more heartbeats would leave
 * no events for the others. */
bool cure_check_cost(struct cures *cures, struct cure *c, struct failure *failure);
/* Fills in c->verdict. `screens`: a candidate that does not help in the first runs gets no more
 * runs, and only one that helps meets a crashed and an unhealthy leader. */
bool cure_examine(struct cures *cures, struct cure *c, bool screens, struct failure *failure);
/* Lets the candidate meet a crashed and an unhealthy leader, once. */
bool cure_try_failovers(struct cures *cures, struct cure *c, struct failure *failure);
/* *holds: the leader outlasts the longest stalls of the recordings. The candidate has its
 * testbed. */
bool cure_rides_out_recordings(struct cures *cures, struct cure *c, bool *holds,
                               struct failure *failure);
/* Fills in c->longest_pause if the candidate has shorter timeouts than the present settings. */
bool cure_measure_risk(struct cures *cures, struct cure *c, struct failure *failure);
/* Judges some runs of `altered`, which comes from cure_plan_apply(), and frees it. It can be
 * NULL. */
bool cure_try_altered(struct cures *cures, const struct cure *c, struct scenario *altered,
                      struct cure_verdict *verdict, struct failure *failure);
/* Fills in c->year. */
bool cure_weigh_year(struct cures *cures, struct cure *c, struct failure *failure);

/* Makes that year the candidate's impact. `retests`: see cure_retest_year(). */
bool cure_take_year(struct cures *cures, struct cure *c, bool retests, struct failure *failure);

/* ---- blame.c */

/* Fills in cures->hazards. A defect with a high cost makes normal outages a problem. */
bool cure_blame_hazards(struct cures *cures, struct failure *failure);

/* ---- plan.c */

/* The present settings have their testbed. `is_written`: with the scenario's own load, and else
 * with the other one. */
struct cure_plan cure_plan_of(const struct cures *cures, bool is_written);
/* The candidate's scenario for the planned runs, with faults that last `factor` times as long. The
 * caller owns it. NULL: no memory. */
struct scenario *cure_plan_apply(struct cures *cures, const struct cure_plan *plan,
                                 const struct cure *c, double factor);
/* The real time that a run stands for, in seconds; 0 if all faults come only once. */
double cure_plan_span(const struct cure_plan *plan, const struct scenario *scenario);

#endif
