/* The quantile function of each distribution, for a caller that draws from its tail. */
#ifndef CONCLAVE_SIM_QUANTILE_H
#define CONCLAVE_SIM_QUANTILE_H

#include "sim/distribution.h"

/* About 10^-12. The normal quantile has no table beyond that. */
constexpr uint64_t QUANTILE_TAIL_MIN = UINT64_C(1) << 24;

/* The duration that a share of the draws of distribution_draw() exceed. `tail` is that share, in
 * parts of 2^64; a smaller one than QUANTILE_TAIL_MIN counts as that. */
sim_ns distribution_quantile(const struct distribution *d, uint64_t tail);

#endif
