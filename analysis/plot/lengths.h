/* The lengths of the outages or elections of a variant. One that had not ended with its run ranks
 * as at least as long as it was then, as in the tables. */
#ifndef CONCLAVE_PLOT_LENGTHS_H
#define CONCLAVE_PLOT_LENGTHS_H

#include "analysis/compare/estimate.h"
#include "analysis/store/read/events.h"

/* All zero: none. */
struct lengths {
    struct run_value *all;  /* in s; owned */
    size_t count, open;     /* `count` includes the open ones */
    struct ranking ranking; /* after lengths_rank() */
};

/* Both return false if memory is out. */
bool lengths_add(struct lengths *l, const struct stored_period *period);
bool lengths_rank(struct lengths *l);
void lengths_free(struct lengths *l);

/* The share 0 is the shortest, and 1 the longest. The value is NAN if there is none. */
struct quantile lengths_at(const struct lengths *l, double share);

#endif
