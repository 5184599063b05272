/* The part of `why` about an outage: `why --outage N`. */
#ifndef CONCLAVE_EXPLAIN_WHY_OUTAGE_H
#define CONCLAVE_EXPLAIN_WHY_OUTAGE_H

#include "analysis/base/failure.h"
#include "analysis/base/json.h"
#include "analysis/explain/ranking/ranking.h"
#include "analysis/explain/why/screen.h"
#include "analysis/explain/why/subject.h"

#define NO_OUTAGE UINT32_MAX

/* Explains an outage and prints the result: as a JSON object if `j` is not NULL, else as text.
 * False: *failure says why. If there is no such outage, *failure lists all outages.
 * `known`: see blame_print(). `screen` gets the short form, and can be NULL. */
bool why_outage(FILE *out, struct why_screen *screen, const struct run_record *record,
                uint64_t number, uint32_t known, struct json *j, struct failure *failure);
/* The same for an outage that exists, to be followed by more text or members. */
bool why_outage_before_more(FILE *out, const struct run_record *record, uint32_t number,
                            struct json *j, struct failure *failure);
/* Whether the cluster stays down, and this outage lasts to the end. */
bool why_outage_is_final(const struct run_record *record, uint64_t number);
/* The outage that `why` explains in detail: the final one; or else the longest one of the scope
 * near a fault of `cause`, if it is far longer than a failover or no election followed the start.
 * The start counts only if it failed. If `cause` is NULL, any outage of the scope counts, but only
 * in a run with few elections. NO_OUTAGE if there is none. */
uint32_t why_main_outage(const struct scope *scope, const struct ranked_entry *cause);
/* The longest outage of the scope, however ordinary it is; or NO_OUTAGE. Those near a fault of
 * `cause`, which can be NULL, come first. */
uint32_t why_longest_outage(const struct scope *scope, const struct ranked_entry *cause);
/* Prints the account of the other outages, or writes it as the member `other_outages`. */
bool why_other_outages(FILE *out, const struct run_record *record, uint32_t number, struct json *j,
                       struct failure *failure);

#endif
