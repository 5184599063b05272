/* Why an election took more than one round, or why its first candidate lost: the votes that were
 * refused, with the voters' reasons. */
#ifndef CONCLAVE_EXPLAIN_REFUSALS_H
#define CONCLAVE_EXPLAIN_REFUSALS_H

#include "analysis/base/failure.h"
#include "analysis/explain/tell.h"

/* Adds the refused votes after the first line of tell_election(). Repeats the run if the election
 * had several rounds or candidates, or no winner. False: *failure says why. It is also false if an
 * earlier line had no memory. */
bool tell_refusals(struct told *told, const struct run_record *record, uint64_t events_max,
                   const struct election_row *row, struct failure *failure);

#endif
