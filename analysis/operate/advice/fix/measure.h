/* Makes and measures the candidates of a search. A function with a `failure` returns false if
 * *failure says why. */
#ifndef CONCLAVE_ADVICE_FIX_MEASURE_H
#define CONCLAVE_ADVICE_FIX_MEASURE_H

#include "analysis/operate/advice/fix/search.h"

#define FIX_EVIDENCE 3u /* runs; a problem in fewer of them could vanish by chance */

/* ---- candidate.c */

/* The candidate with the changes of these joined moves, which must outlive it. *made is NULL if the
 * scenario refuses them. */
bool fix_make(struct fix_search *search, const struct remedy *moves, struct fix **made,
              struct failure *failure);
/* The same for changes of any origin. */
bool fix_with_changes(struct fix_search *search, const struct fix_changes *changes,
                      struct fix **made, struct failure *failure);
/* *made is NULL if the defaults are refused, or have the effect of the present settings. */
bool fix_of_defaults(struct fix_search *search, struct fix **made, struct failure *failure);
/* Makes the candidate the `data` of the row. It stays NULL, and the row is out, unless a search may
 * offer it: its effect is new, it brings no warning, and its timeouts are the present ones or in
 * the sensible range. */
bool fix_of_row(struct fix_search *search, const struct search *rows, struct search_row *row,
                struct failure *failure);
/* A search of the scenario without moves. */
struct search fix_rows_of(struct fix_search *search);
/* Adds the remedies of this kind that are meant for one of the problems. */
void fix_add_remedies(const struct fix_search *search, struct search *rows, enum remedy_kind kind,
                      uint32_t problems);
/* Adds ever longer timeouts, up to the end of the sensible range or of --vary. */
void fix_add_timeouts(struct fix_search *search, struct search *rows);
bool fix_open_testbed(struct fix_search *search, struct fix *c, struct failure *failure);

/* ---- measure.c */

/* Plans the runs, measures the present settings, and fills in the weights. */
bool fix_measure_present(struct fix_search *search, struct failure *failure);
/* From now on, impacts are those of a year of stalls. */
bool fix_turn_to_year(struct fix_search *search, struct failure *failure);
/* Fills in c->is_too_costly. In a long scenario, a candidate with far more heartbeats would leave
 * no events for the others. */
bool fix_check_cost(struct fix_search *search, struct fix *c, struct failure *failure);
/* Fills in c->evaluation. With `screens`, a candidate that does not help in the first runs gets no
 * more runs, and only one that helps gets the failover trials. */
bool fix_examine(struct fix_search *search, struct fix *c, bool screens, struct failure *failure);
/* Runs the failover trials, once: with a crashed and with an unhealthy leader. */
bool fix_try_failovers(struct fix_search *search, struct fix *c, struct failure *failure);
/* *holds: the leader outlasts the longest stalls of the recordings. The candidate has its
 * testbed. */
bool fix_tolerates_recordings(struct fix_search *search, struct fix *c, bool *holds,
                              struct failure *failure);
/* Fills in c->longest_pause if the candidate has shorter timeouts than the present settings. */
bool fix_measure_risk(struct fix_search *search, struct fix *c, struct failure *failure);
/* Evaluates some runs of `altered`, which comes from fix_plan_apply() or is NULL, and frees it. */
bool fix_try_altered(struct fix_search *search, const struct fix *c, struct scenario *altered,
                     struct evaluation *evaluation, struct failure *failure);
/* Fills in c->year. */
bool fix_weigh_year(struct fix_search *search, struct fix *c, struct failure *failure);

/* Makes that year the candidate's impact. `retests`: see fix_retest_year(). */
bool fix_take_year(struct fix_search *search, struct fix *c, bool retests, struct failure *failure);

/* ---- blame.c */

/* Finds the causes among search->faults. A costly defect makes normal outages a problem. */
bool fix_blame_faults(struct fix_search *search, struct failure *failure);

/* ---- plan.c */

/* The present settings have their testbed. `is_written`: with the scenario's own load, and else
 * with the other one. */
struct fix_plan fix_plan_of(const struct fix_search *search, bool is_written);
/* The candidate's scenario for the planned runs, with faults that last `factor` times as long. The
 * caller owns it. NULL: no memory. */
struct scenario *fix_plan_apply(struct fix_search *search, const struct fix_plan *plan,
                                const struct fix *c, double factor);
/* The real time that a run stands for, in seconds; 0 if all faults come only once. */
double fix_plan_span(const struct fix_plan *plan, const struct scenario *scenario);

/* ---- verdict.c */

/* Sets `is_normal` and `verdict`. Call it after each change of the evidence. */
void fix_search_decide(struct fix_search *search);
/* The verdict by the candidates that were tried, ignoring the uncertainty. */
enum fix_verdict verdict_by_candidates(const struct fix_search *search);

#endif
