/* One account for the outages beside the one that `why` explains in detail. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_OTHERS_H
#define CONCLAVE_EXPLAIN_OUTAGE_OTHERS_H

#include "analysis/explain/outage/explain.h"

/* Accounts for the other outages of the same kind after the start. It repeats the run for each of
 * the longest ones. The account is empty if they are a negligible share of the total. False:
 * *failure says why. Call account_clear() in any case. */
bool other_outages_find(const struct run_record *record, const struct outage *explained,
                        struct account *account, struct failure *failure);

#endif
