/* The part of `why` about a run with many elections. */
#ifndef CONCLAVE_EXPLAIN_WHY_STORM_H
#define CONCLAVE_EXPLAIN_WHY_STORM_H

#include "analysis/base/json.h"
#include "analysis/explain/prevention.h"
#include "analysis/explain/storm.h"

/* Prints the storm: as members of a JSON object if `j` is not NULL, else as text. False: *failure
 * says why. */
bool why_storm(const struct run_record *record, const struct storm *storm,
               const struct prevention *prevention, struct json *j, struct failure *failure);

#endif
