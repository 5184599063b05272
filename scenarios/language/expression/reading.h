/* The parts of an expression, and how close a comparison is to its limit in a run. */
#ifndef CONCLAVE_LANGUAGE_EXPRESSION_READING_H
#define CONCLAVE_LANGUAGE_EXPRESSION_READING_H

#include "scenarios/language/expression/expression.h"
#include "scenarios/language/text/arena.h"

struct expression_part {
    const struct expression *expression; /* it borrows from the whole one; do not free it */
    size_t begin, end;                   /* in the text of the whole one */
    bool is_negated;                     /* by a `not` around it */
    bool has_upper_limit;                /* of a comparison: with that `not`, a large value fails */
    const struct expression_part *next;
};

/* Lists in the order of the text. A lack of memory shows in the arena. */
const struct expression_part *expression_comparisons(struct arena *arena,
                                                     const struct expression *expression);
/* What the outermost `and` operators join; without one, the whole expression. */
const struct expression_part *expression_conjuncts(struct arena *arena,
                                                   const struct expression *expression);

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
    bool wants_more; /* a greater value would have a greater margin */
};

/* Of two comparisons, that with the least margin decides `and`, and the other one decides `or`. */
struct comparison_reading expression_read_deciding(const struct expression *expression,
                                                   const struct metric_value *metrics);

#endif
