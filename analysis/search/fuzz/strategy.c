#include "analysis/search/fuzz/strategy.h"

#define STRATEGY_ADDRESS(name) &name##_strategy,
const struct strategy *const strategies[STRATEGY_COUNT] = {STRATEGIES(STRATEGY_ADDRESS)};

static uint32_t weight_for(const struct target *t, uint32_t index)
{
    return target_can(t, strategies[index]->needs) ? strategies[index]->weight : 0;
}

/* The strategies take turns, so that even a few runs use all of them. */
uint32_t strategy_of(const struct target *t, uint64_t number)
{
    uint32_t total = 0;
    for (uint32_t i = 0; i < STRATEGY_COUNT; i++)
        total += weight_for(t, i);
    sim_assert(total > 0);
    uint64_t left = number % total;
    for (uint32_t turn = 0;; turn++)
        for (uint32_t i = 0; i < STRATEGY_COUNT; i++)
            if (weight_for(t, i) > turn && left-- == 0)
                return i;
}
