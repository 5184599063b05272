/* The ways in which `fuzz` draws faults. Each has a file in strategies/, and a line in the list. */
#ifndef CONCLAVE_SEARCH_FUZZ_STRATEGY_H
#define CONCLAVE_SEARCH_FUZZ_STRATEGY_H

#include "analysis/search/fuzz/draft.h"

struct strategy {
    const char *name, *about;
    uint32_t weight; /* its share of the scenarios */
    uint32_t needs;  /* set of enum ability */
    void (*draw)(struct draft *d);
};

/* The first scenarios take them in this order, which begins with the cheap ones. */
#define STRATEGIES(X)                                                                              \
    X(cold)                                                                                        \
    X(single) X(rhythm) X(reactions) X(permanent) X(contested) X(stale) X(recovery) X(members)

#define STRATEGY_DECLARE(name) extern const struct strategy name##_strategy;
STRATEGIES(STRATEGY_DECLARE)
#define STRATEGY_ENUM(name) STRATEGY_##name,
enum { STRATEGIES(STRATEGY_ENUM) STRATEGY_COUNT };

extern const struct strategy *const strategies[STRATEGY_COUNT];

/* The index of the strategy that draws the scenario of this number. */
uint32_t strategy_of(const struct target *t, uint64_t number);

#endif
