/* The quantile of the gamma distribution, which has no closed form. */
#ifndef CONCLAVE_SIM_GAMMA_H
#define CONCLAVE_SIM_GAMMA_H

#include <stdint.h>

/* The binary logarithm of the value that a share `tail` (parts of 2^64) of all values exceed, with
 * the scale 1. `shape` is from 0.01 to 1000. It and the result have 32 fraction bits. */
int64_t gamma_log2_quantile(int64_t shape, uint64_t tail);

#endif
