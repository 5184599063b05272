/* For a caller that wants only the rare long ones among millions of draws. */
#ifndef CONCLAVE_SIM_DISTRIBUTION_TAIL_H
#define CONCLAVE_SIM_DISTRIBUTION_TAIL_H

#include "sim/distribution.h"

/* If the next word of a stream exceeds the result, distribution_draw() takes only that word, and
 * returns at most `length`. UINT64_MAX: the word alone cannot tell. */
uint64_t distribution_tail_words(const struct distribution *d, sim_ns length);

#endif
