/* What leaders need of all algorithms of a kind, as struct algorithm asks for it. */
#ifndef CONCLAVE_ALGORITHMS_SHARED_NEEDS_H
#define CONCLAVE_ALGORITHMS_SHARED_NEEDS_H

#include "sim/algorithm.h"

/* A leader holds its leadership in a shared store. */
static inline struct leader_needs needs_store(const void *, unsigned)
{
    return (struct leader_needs){.what = NEEDS_STORE};
}

/* A leader asks nobody, and goes on alone. */
static inline struct leader_needs needs_nobody(const void *, unsigned)
{
    return (struct leader_needs){.what = NEEDS_NOBODY};
}

#endif
