/* Says whether quorum was lost at one instant of a finished run, and how. */
#ifndef CONCLAVE_EXPLAIN_OUTAGE_QUORUM_LOSS_H
#define CONCLAVE_EXPLAIN_OUTAGE_QUORUM_LOSS_H

#include <stdio.h>

#include "analysis/base/phrase.h"
#include "analysis/runner/quorum.h"
#include "analysis/runner/run_one.h"

/* Repeats the run, and counts just after `at`. False: *failure says why. */
bool quorum_loss_find(const struct run_record *record, sim_ns at, struct quorum_loss *q,
                      struct failure *failure);
/* A short clause: "quorum lost (1 of 3 members available)". `nodes` must not be NULL. */
struct phrase quorum_loss_reason(const struct quorum_loss *q);
/* Writes `before` and a sentence, or nothing if there were enough nodes. */
void quorum_loss_print(FILE *out, const char *before, const struct quorum_loss *q);
/* Writes `before` and a sentence if there was a quorum, but only just, because members were down.
 * It leaves out the targets of the fault `named`, which can be NO_FAULT. */
void quorum_print_margin(FILE *out, const char *before, const struct quorum_loss *q,
                         const struct run_result *result, uint32_t named);

#endif
