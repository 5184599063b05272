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
bool cure_open_testbed(struct cures *cures, struct cure *c, struct failure *failure);

/* ---- measure.c */

/* Plans the runs, measures the present settings, and fills in the weights. */
bool cure_measure_present(struct cures *cures, struct failure *failure);
/* From now on, impacts are those of a year of hiccups. */
bool cure_turn_to_year(struct cures *cures, struct failure *failure);
/* Fills in c->verdict. `screens`: a candidate that does not help in the first runs gets no more
 * runs, and only one that helps meets a crashed and an unhealthy leader. */
bool cure_examine(struct cures *cures, struct cure *c, bool screens, struct failure *failure);
/* *left becomes the share of the problem that remains if the faults last `factor` times as long. */
bool cure_try_longer(struct cures *cures, const struct cure *c, double factor, double *left,
                     struct failure *failure);
/* Fills in c->year. */
bool cure_weigh_year(struct cures *cures, struct cure *c, struct failure *failure);

/* ---- plan.c */

struct cure_plan cure_plan_of(const struct scenario *scenario);
/* The candidate's scenario for the planned runs, with faults that last `factor` times as long. The
 * caller owns it. NULL: no memory. */
struct scenario *cure_plan_apply(struct cures *cures, const struct cure *c, double factor);
/* The real time that a run stands for, in seconds; 0 if all faults come only once. */
double cure_plan_span(const struct cure_plan *plan, const struct scenario *scenario);

#endif
