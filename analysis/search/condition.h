/* What one run says about the condition of `hunt` or `threshold`. */
#ifndef CONCLAVE_SEARCH_CONDITION_H
#define CONCLAVE_SEARCH_CONDITION_H

#include "analysis/record/run_record.h"
#include "scenarios/language/expression/reading.h"

struct search_condition {
    const struct expression *expression;
    const struct expression_part *first; /* of its comparisons */
};

/* TRUTH_TRUE: the run shows the condition. TRUTH_UNDECIDED: it might have done so if it had gone
 * on, because it ended early, or during an outage or an election. */
enum truth search_condition_in(struct search_condition condition, const struct run_result *result);

#endif
