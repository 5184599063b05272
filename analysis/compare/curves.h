/* A sweep of several algorithms over the values of one condition, or over cluster sizes: a curve
 * for each algorithm. Says which curve is the best at each value, and where the order changes. */
#ifndef CONCLAVE_COMPARE_CURVES_H
#define CONCLAVE_COMPARE_CURVES_H

#include "analysis/compare/contenders.h"
#include "analysis/compare/judgement.h"

#define CURVE_VALUES_MAX 200u
#define CURVES_MAX 32u /* a set of curves has a bit for each */

struct curves { /* all zero: the variants form no such grid */
    const char *key;
    const char **values; /* ascending, as the user wrote them */
    unsigned value_count;
    const char **names; /* for people */
    unsigned count;
    uint32_t *groups; /* see curves_group() */
};

/* Every curve must have every value, and the curves must meet the same conditions there. The result
 * lives in the arena. */
struct curves curves_find(const struct run_groups *groups, const struct contenders *contenders,
                          struct arena *arena);
/* The group, and the contender, of a curve at one of the values. */
uint32_t curves_group(const struct curves *curves, unsigned curve, unsigned at);

struct lead { /* the judgement at one value */
    enum ruling ruling;
    uint32_t left;   /* the set of curves that the ruling is about: the winner, or its equals */
    uint32_t frugal; /* of a tie in lost time: the set of the one with the fewest messages; or 0 */
    uint32_t stable; /* with RULING_PRICE: the set of the one with fewer elections */
    bool fragile;    /* the winner only has shorter timeouts than its rival */
};

struct crossing { /* `curve` is clearly ahead at the value `from`, and clearly behind at `to` */
    unsigned curve, from, to;
    uint32_t others; /* the set of curves that overtake it */
};

struct curve_standings {
    struct lead *leads;         /* by value */
    enum defect *defects;       /* by group */
    struct crossing *crossings; /* in lost time or the preferred metric; by ascending `to` */
    unsigned crossing_count;
    bool price_decides; /* see struct judgement */
    bool has_price_trade; /* a lead has RULING_PRICE */
};

/* The result lives in the arena. False: the arena has failed. */
bool curves_judge(const struct curves *curves, const struct contenders *contenders,
                  struct arena *arena, struct curve_standings *standings);

#endif
