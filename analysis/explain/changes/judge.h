/* States the marks of the summary as goals, and gives a row its verdict; see manual/why.md. These
 * functions run nothing, and write no text. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_JUDGE_H
#define CONCLAVE_EXPLAIN_CHANGES_JUDGE_H

#include "analysis/explain/changes/table.h"

#define MANY_LEADER_CHANGES 5 /* are a problem, even without a mark */

/* The sample as written must have only the explained run. */
void change_find_problems(struct change_table *table);

/* The runs as written that have the worst problem. */
unsigned change_runs_with_problem(const struct change_table *table);
bool change_problem_is_rare(const struct change_table *table);

/* Sets `helped`, `gone`, `worse` and `is_unsafe`, for a row with one run or with all. */
void change_compare(const struct change_table *table, struct change_row *row);
bool change_halves(const struct change_table *table, const struct change_row *row,
                   enum problem_kind kind);
/* Whether the node that the faults name leads in clearly fewer runs; see named_leader.h. */
bool change_moves_leader(const struct change_table *table, const struct change_row *row);
/* In a table for goals: whether the row's runs so far are whole, comparable and as safe. */
bool change_may_meet_goals(const struct change_table *table, const struct change_row *row);
/* The results for which the row gets credit. A timeout that only outlasts the faults meets no goal
 * on safety, because a longer fault breaks it again. */
const struct goal_result *change_credited_results(struct change_table *table,
                                                  const struct change_row *row);
/* Bits of the figures whose problems remain, although the verdict may suggest otherwise. */
uint32_t change_leaves(const struct change_table *table, const struct change_row *row);
/* Whether writes still fail for much longer than the row's downtime shows. */
bool change_leaves_write_outage(const struct change_table *table, const struct change_row *row);

/* The rest needs the probes. */
bool change_slows_failover(const struct change_table *table, const struct change_row *row);
/* Whether the isolation shows a problem that is new, or that the row was to remove. */
bool change_fails_isolation(const struct change_table *table, const struct change_row *row,
                            enum problem_topic topic);
/* Whether it gives up safety, by turning a protection off or for a lesser problem. */
bool change_is_rejected(const struct change_table *table, const struct change_row *row);
enum change_verdict change_verdict_of(const struct change_table *table,
                                      const struct change_row *row);
/* For the problems of the table. Before the probes, it may lack a drawback. */
struct goal_score change_score(const struct change_table *table, const struct change_row *row);

#endif
