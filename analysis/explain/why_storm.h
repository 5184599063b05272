/* The part of `why` about a run with many elections. */
#ifndef CONCLAVE_EXPLAIN_WHY_STORM_H
#define CONCLAVE_EXPLAIN_WHY_STORM_H

#include "analysis/base/json.h"
#include "analysis/explain/prevention.h"
#include "analysis/explain/storm.h"

/* Explains the run's elections together and prints the result: as members of a JSON object if `j`
 * is not NULL, else as text. Prints nothing if the run has few elections. False: *failure says why.
 */
bool why_storm(const struct run_record *record, uint64_t events_max,
               const struct prevention *prevention, struct json *j, struct failure *failure);

#endif
