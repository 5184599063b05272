/* The rows of the summary of `run` as sentences, so that `why` names the same problems
 * with the same values. */
#ifndef CONCLAVE_EXPLAIN_BLAME_PROBLEM_TEXT_H
#define CONCLAVE_EXPLAIN_BLAME_PROBLEM_TEXT_H

#include "analysis/problems/problem_table.h"

/* Writes a row of the run's table as one line, with its newline. */
void problem_print(FILE *out, const struct problem_row *row, const struct run_result *result);
/* TOPIC_COUNT if the table marks no problem. */
enum problem_topic summary_worst_topic(const struct problem_table *table);
/* The row of this topic; NULL for lost writes that were not measured. */
const struct problem_row *summary_row_of(const struct problem_table *table,
                                         enum problem_topic topic);
/* The row to show if none is marked: the downtime, or else the leader changes. Plain failovers can
 * add up to much downtime, so no sentence may say that such a run has no problem. */
const struct problem_row *problems_unmarked_row(const struct problem_table *table,
                                                const struct problems *problems);

#endif
