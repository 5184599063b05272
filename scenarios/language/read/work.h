/* The keys of `workload` that separate a leader's work from its role, and the faults `hang` and
 * `busy` and the key `while_leading`: refuses the combinations that have no meaning. With
 * `chaos.subset`, it leaves out the random kinds that it would refuse. */
#ifndef CONCLAVE_LANGUAGE_WORK_H
#define CONCLAVE_LANGUAGE_WORK_H

#include "scenarios/language/read/reader.h"

/* The workload, the faults and the steps must be complete. With a warm-up, this also sets a
 * `leader_change_cost` that the user has not written to 0, because both stand for the same time. */
void finish_work(struct reader *r);

#endif
