/* The part of `why` about an outage: `why --outage N`. */
#ifndef CONCLAVE_EXPLAIN_WHY_OUTAGE_H
#define CONCLAVE_EXPLAIN_WHY_OUTAGE_H

#include "analysis/base/failure.h"
#include "analysis/base/json.h"
#include "analysis/runner/run_one.h"

#define NO_OUTAGE UINT32_MAX

/* Explains an outage and prints the result: as members of a JSON object if `j` is not NULL, else as
 * text. False: *failure says why. If there is no such outage, *failure lists all outages. */
bool why_outage(const struct run_record *record, uint64_t events_max, uint64_t number,
                struct json *j, struct failure *failure);
/* The same for an outage that exists, to be followed by more text or members. */
bool why_outage_before_more(const struct run_record *record, uint64_t events_max, uint32_t number,
                            struct json *j, struct failure *failure);
/* The outage in which the cluster stays down; NO_OUTAGE if it does not, or in no single outage. */
uint32_t why_final_outage(const struct run_record *record);
/* Whether the cluster stays down, and this outage lasts to the end. */
bool why_outage_is_final(const struct run_record *record, uint64_t number);
/* Finds the outage with which `why` begins: the final one, or else the longest one, if it is far
 * longer than a failover or no election followed the start. The start counts only if it failed.
 * *number is NO_OUTAGE if there is none, and for many elections without a final outage. */
bool why_main_outage(const struct run_record *record, uint32_t *number, struct failure *failure);

#endif
