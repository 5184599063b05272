/* Natural guards that do not depend on options, as struct algorithm asks for them. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_GUARD_H
#define CONCLAVE_ALGORITHMS_SHARED_GUARD_H

#include "sim/algorithm.h"

/* The leader commits each write with its quorum. */
static inline enum operation_guard guard_by_quorum(const void *, unsigned)
{
    return GUARD_QUORUM;
}

/* Each request carries the leader's term, and its receiver refuses an old term. */
static inline enum operation_guard guard_by_fencing(const void *, unsigned)
{
    return GUARD_FENCING;
}

#endif
