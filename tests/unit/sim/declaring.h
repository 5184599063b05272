/* The algorithm of toy.h, with the invariants that a test names. */
#ifndef CONCLAVE_TESTS_DECLARING_H
#define CONCLAVE_TESTS_DECLARING_H

#include "tests/unit/sim/toy.h"

#define MS MILLISECOND

static struct toy t;
static struct algorithm declaring;

static inline void init(uint32_t nodes, uint32_t properties)
{
    toy_init(&t, nodes);
    declaring = toy_algorithm;
    declaring.promises = properties;
    declaring.assumptions = ASSUMES_DURABLE_STORAGE;
    t.scenario.algorithm = &declaring;
}

static inline const struct violation_row *first_broken(uint32_t property)
{
    for (uint32_t i = 0; i < t.result->violation_count; i++)
        if (t.result->violations[i].property == property)
            return &t.result->violations[i];
    return NULL;
}

static inline uint32_t broken(uint32_t property)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < t.result->violation_count; i++)
        count += t.result->violations[i].promised && t.result->violations[i].property == property;
    return count;
}

#endif
