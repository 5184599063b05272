/* The part of `why` about a run with many elections. */
#ifndef CONCLAVE_EXPLAIN_WHY_BREAKDOWN_H
#define CONCLAVE_EXPLAIN_WHY_BREAKDOWN_H

#include "analysis/base/json.h"
#include "analysis/explain/breakdown.h"
#include "analysis/explain/prevention.h"

/* Prints the breakdown: as members of a JSON object if `j` is not NULL, else as text. False: *failure
 * says why. */
bool why_breakdown(const struct run_record *record, const struct breakdown *breakdown,
                   const struct prevention *prevention, struct json *j, struct failure *failure);

#endif
