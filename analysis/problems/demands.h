/* What a goal demands of the runs. That is no gap: a test may stay down, or lack a failover, if one
 * of its goals says so. A goal is given by its text, which is all that a database has. A text that
 * is no expression, such as a step, demands nothing. */
#ifndef CONCLAVE_PROBLEMS_DEMANDS_H
#define CONCLAVE_PROBLEMS_DEMANDS_H

struct scenario;

#define NO_FAILOVER_DEMANDED "no failover, as another goal demands"

/* Whether the goal is false without the problems of these subjects, whatever the other metrics are.
 * `subjects` is a set of enum metric_subject. */
bool goal_needs_problem(const char *goal, unsigned subjects);
/* Whether the goal names `stays_down`, and can hold when that is 1. */
bool goal_allows_staying_down(const char *goal);

/* Whether the goal is false in every run with a failover, as `elections == 0` is. */
bool goal_forbids_failover(const char *goal);
/* Whether an expectation that each run must meet is such a goal. */
bool scenario_forbids_failover(const struct scenario *scenario);
/* Whether the goal sets upper limits for failovers, and lacks a value only without a failover. */
bool goal_limits_failover(const char *goal);

#endif
