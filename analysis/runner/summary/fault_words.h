/* Describes a fault and the nodes that it hit. A fault may hit no node, for example `crash: leader`
 * without a leader, or a cut with the same node on both sides. */
#ifndef CONCLAVE_RUNNER_SUMMARY_FAULT_WORDS_H
#define CONCLAVE_RUNNER_SUMMARY_FAULT_WORDS_H

#include <stdio.h>

#include "analysis/base/phrase.h"
#include "analysis/runner/run_one.h"
#include "sim/faults/fault.h"

/* Whether faults of this kind have one of these effects (enum fault_effect). `name` is a column of
 * the database. False for a kind that only a newer version knows. */
bool fault_named_does(const char *name, uint32_t effects);
/* The label of a fault in a picture: "crash n1", "loss 30%", "isolate n2 (cannot send)" or "crash
 * had no target". `kind` and `target` are columns of the database. Without `arguments`, which
 * belong to the scenario, it has no direction and no value. */
struct phrase fault_words_label(const char *kind, const char *target,
                                const struct scenario *scenario,
                                const struct fault_arguments *arguments);
struct phrase fault_words_label_in_run(const struct run_record *record,
                                       const struct fault_row *fault);
/* Writes model_fault() for a fault of a run, with the nodes that it hit: "n1 crashes". False: the
 * fault needs a node, but hit none: "crash had no target (there was no acting leader)". */
bool fault_words_write(FILE *out, const struct run_record *record, const struct fault_row *fault);
/* The value of the fault's `direction`; DIRECTION_BOTH if it has none. */
enum fault_direction fault_direction_of(const struct run_record *record,
                                        const struct fault_row *fault);

#endif
