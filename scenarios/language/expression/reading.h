/* What one comparison of an expression reads in a run, and how close it is to its limit. */
#ifndef CONCLAVE_LANGUAGE_EXPRESSION_READING_H
#define CONCLAVE_LANGUAGE_EXPRESSION_READING_H

#include "scenarios/language/expression/expression.h"

/* The value is the left side, or the right one if the left one is a constant. The other side is the
 * limit. All zero: a side has no value in the run. */
struct comparison_reading {
    bool has_value, has_unit;
    double value;
    enum metric_unit unit;
    const struct metric_info *metric; /* NULL: the side is more than one metric */
    /* In parts of the limit: positive if the comparison helps to make the expression true, and
     * negative if it does not. A limit of 0 counts as 1. */
    double margin;
};

struct comparison_reading expression_read_first(const struct expression *expression,
                                                const struct metric_value *metrics);
/* Of two comparisons, that with the least margin decides `and`, and the other one decides `or`. */
struct comparison_reading expression_read_deciding(const struct expression *expression,
                                                   const struct metric_value *metrics);

#endif
