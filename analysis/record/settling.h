/* What began during `settle`. No rate counts that, because no fault comes then. */
#ifndef CONCLAVE_RECORD_SETTLING_H
#define CONCLAVE_RECORD_SETTLING_H

#include "sim/result.h"

/* The part of the metric's value that began in the last `settle` of the run, in its base unit. NAN:
 * the rows do not show when its parts began. select_parts() reads the same from a database. */
double settling_part(const struct run_result *r, const char *metric, sim_ns settle);

#endif
