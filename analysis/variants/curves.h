/* The variants of a sweep as a grid, by the roles of their factors: a curve for each series, with a
 * value for each place on the x axis of each panel. */
#ifndef CONCLAVE_VARIANTS_CURVES_H
#define CONCLAVE_VARIANTS_CURVES_H

#include "analysis/variants/factors.h"

#define CURVES_MAX 32u
#define LISTED_VARIANTS_MAX 30u /* so many fit on a screen if each has a row of its own */

struct curves {          /* all zero: the variants form no grid */
    const char *key;     /* of the x axis; NULL: it has names, such as those of failures */
    const char **values; /* as the user wrote them; in a grid of names, with that of the panel */
    unsigned value_count;
    const char **names; /* for people */
    unsigned count;
    uint32_t *groups; /* see curves_group() */
    /* A table has a column for each curve, and a block of rows for each panel. Otherwise, a grid
     * with a key has a row for each curve. */
    bool has_blocks;
};

/* Every curve must have every value. The result lives in the arena. */
struct curves curves_of(const struct factors *factors, const struct run_groups *groups,
                        struct arena *arena);
/* Whether there are several curves, and they meet the same conditions at each value. */
bool curves_compete(const struct curves *curves, const struct contenders *contenders);
static inline bool curves_are_named(const struct curves *curves)
{
    return curves->count > 0 && curves->key == NULL;
}
/* The group, and the contender, of a curve at one of the values. */
uint32_t curves_group(const struct curves *curves, unsigned curve, unsigned at);
/* The factor's value in a row of a table with blocks; "" if the row above has the same one. */
const char *curves_row_label(const struct curves *curves, const struct factor *factor, unsigned at);

#endif
