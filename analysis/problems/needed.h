/* Decides which faults a problem needs, for `why`, `shrink`, `tune`, a failed goal of `run`, and
 * the search for a fix. A fault is needed if two thirds of the problem disappear without it. But
 * omitting a fault also changes who leads later, so a remote fault counts only if no other one is
 * needed. */
#ifndef CONCLAVE_PROBLEMS_NEEDED_H
#define CONCLAVE_PROBLEMS_NEEDED_H

#include <stdint.h>

/* The effect of omitting one entry, or one group of entries. */
struct removal {
    double whole, left; /* the size of the problem with it, and without it */
    bool is_tested;     /* else the sizes are unknown */
    bool is_remote;     /* it was not in force near the problem; many seeds even that out */
};

/* Bit i of the result is removals[i]. `count` is at most 32. */
uint32_t needed_faults(const struct removal *removals, uint32_t count);

#endif
