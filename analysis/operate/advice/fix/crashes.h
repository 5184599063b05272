/* Several searches of one command measure the failover of the same settings, with different sample
 * sizes. Each search compares its own samples, which have equal sizes. The output uses the largest
 * one, so that it shows one value for the same settings. */
#ifndef CONCLAVE_ADVICE_FIX_CRASHES_H
#define CONCLAVE_ADVICE_FIX_CRASHES_H

#include "analysis/explain/changes/remedies.h"
#include "analysis/operate/advice/testbed/crash.h"

struct crashes {
    struct arena *arena; /* borrowed; it records a lack of memory */
    struct crashes_entry *first;
};

/* Borrows both. The sample may be measured later. `changes` NULL: the present settings. Nothing
 * happens if `all` is NULL. */
void crashes_add(struct crashes *all, const struct fix_changes *changes,
                 const struct crash *sample);
/* The largest sample for these changes; `own` if none is larger, or if `all` is NULL. */
const struct crash *crashes_best(const struct crashes *all, const struct fix_changes *changes,
                                 const struct crash *own);

#endif
