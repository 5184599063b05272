/* The part of `why` about a run with many elections. */
#ifndef CONCLAVE_EXPLAIN_WHY_BREAKDOWN_H
#define CONCLAVE_EXPLAIN_WHY_BREAKDOWN_H

#include "analysis/base/json.h"
#include "analysis/explain/breakdown.h"
#include "analysis/explain/prevention.h"

/* Prints the groups as a table, and an empty line. */
void why_breakdown_print(const struct run_record *record, const struct breakdown *breakdown);
/* Writes the member `storm`. False: *failure says why. */
bool why_breakdown_json(struct json *j, const struct run_record *record,
                        const struct breakdown *breakdown, const struct prevention *prevention,
                        struct failure *failure);

#endif
