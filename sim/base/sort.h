/* Sorts integers without allocating memory. */
#ifndef CONCLAVE_SIM_SORT_H
#define CONCLAVE_SIM_SORT_H

#include <stdint.h>

/* Sorts in ascending order; no value is negative. A radix sort takes the same time for every order
 * of many values. */
void sort_ascending(int64_t *a, int64_t *scratch, uint32_t count);

#endif
