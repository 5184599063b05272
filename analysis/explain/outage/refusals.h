/* Why an election took more than one round, or why its first candidate lost: the votes that were
 * refused, with the voters' reasons. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_REFUSALS_H
#define CONCLAVE_EXPLAIN_OUTAGE_REFUSALS_H

#include "analysis/base/failure.h"
#include "analysis/explain/election/chain.h"

/* Inserts the refused votes after the first step of chain_add_election(). Repeats the run if the
 * election had several rounds or candidates, or no winner. False: *failure says why; that includes
 * an earlier allocation failure in the chain. */
bool chain_add_refusals(struct chain *chain, const struct run_record *record,
                        const struct election_row *row, struct failure *failure);

#endif
