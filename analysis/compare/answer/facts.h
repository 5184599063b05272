/* The part of an answer that no question changes: what the runs of each variant showed. */
#ifndef CONCLAVE_COMPARE_ANSWER_FACTS_H
#define CONCLAVE_COMPARE_ANSWER_FACTS_H

#include "analysis/compare/answer/answer.h"

/* Fills the answer's arrays, and the flags that follow from them. Needs its `checks`. */
void facts_gather(struct arena *arena, const struct contenders *all, struct answer *answer);
/* Sets the ranks. Needs the answer's outcome; `table` has the deciding metric. */
void facts_rank(struct answer *answer, const struct table *table);

/* Whether the group's row of the table has no value only because its runs had no outage. Runs
 * without a leader have none either, and so do runs without a workload for write outages. */
bool facts_show_no_outage(const struct answer *a, const struct table *table, uint32_t group);

/* Whether the write outage says more than the downtime. */
bool facts_prefer_write_outage(const struct contenders *all);
/* The value of answer.outage_metric. */
const char *facts_outage_metric(const struct answer *a, uint32_t count);

#endif
