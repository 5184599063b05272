/* Properties that Conclave checks in each run, and the assumptions behind an algorithm's
 * invariants. */
#ifndef CONCLAVE_SIM_PROPERTIES_H
#define CONCLAVE_SIM_PROPERTIES_H

#include "sim/algorithm.h"

struct property_info {
    uint32_t bit;     /* one of enum property or enum assumption */
    const char *name; /* as stored in violation.property */
    const char *about;
    const char *source;
};

extern const struct property_info property_infos[];   /* name NULL at the end */
extern const struct property_info assumption_infos[]; /* name NULL at the end */

/* The properties that a run guarantees if its algorithm declares `promises`. The simulator itself
 * provides the lock and the guarded resource, so their invariants hold with every algorithm. */
uint32_t properties_guaranteed(uint32_t declared);

/* The name of one property bit; asserts that it exists. */
const char *property_name(uint32_t bit);

#endif
