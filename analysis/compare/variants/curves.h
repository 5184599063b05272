/* A sweep of several algorithms over the values of one condition, or over cluster sizes: a curve
 * for each algorithm. The conditions can also have names, as the failures of --each-fault do. */
#ifndef CONCLAVE_COMPARE_CURVES_H
#define CONCLAVE_COMPARE_CURVES_H

#include "analysis/compare/variants/contenders.h"

#define CURVE_VALUES_MAX 200u
#define CURVES_MAX 32u

struct curves {          /* all zero: the variants form no such grid */
    const char *key;     /* NULL: the conditions have names */
    const char **values; /* ascending, as the user wrote them; names: in the order of their runs */
    unsigned value_count;
    const char **names; /* for people */
    unsigned count;
    uint32_t *groups; /* see curves_group() */
};

/* Every curve must have every value, and the curves must meet the same conditions there. The result
 * lives in the arena. */
struct curves curves_find(const struct run_groups *groups, const struct contenders *contenders,
                          struct arena *arena);
/* The same, but the curves can also be settings of one algorithm. For those, the size of the
 * cluster is a choice, and no condition. */
struct curves curves_find_grid(const struct run_groups *groups, const struct contenders *contenders,
                               struct arena *arena);
/* The same for conditions that have names, and do not only differ in varied values. The failures of
 * --each-fault also form a grid with a single curve. */
struct curves curves_find_named(const struct run_groups *groups,
                                const struct contenders *contenders, struct arena *arena);
static inline bool curves_are_named(const struct curves *curves)
{
    return curves->count > 0 && curves->key == NULL;
}
/* The group, and the contender, of a curve at one of the values. */
uint32_t curves_group(const struct curves *curves, unsigned curve, unsigned at);

#endif
