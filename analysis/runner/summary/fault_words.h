/* Describes a fault and the nodes that it hit. A fault may hit no node, for example `crash: leader`
 * without a leader, or a cut with the same node on both sides. */
#ifndef CONCLAVE_RUNNER_SUMMARY_FAULT_WORDS_H
#define CONCLAVE_RUNNER_SUMMARY_FAULT_WORDS_H

#include <stdbool.h>
#include <stdio.h>

#include "analysis/base/phrase.h"
#include "analysis/runner/run_one.h"
#include "sim/faults/fault.h"

/* Whether faults of this kind have one of these effects (enum fault_effect). `name` is a column of
 * the database. False for a kind that only a newer version knows. */
bool fault_named_does(const char *name, uint32_t effects);
/* Writes the label of a fault in a plot into a text of `size` bytes: "crash n1", "loss" or "crash
 * had no target". `kind` and `target` are columns of the database. */
void fault_words_short(char *text, size_t size, const char *kind, const char *target);
/* Writes model_fault() for a fault of a run, with the nodes that it hit: "n1 crashes". False: the
 * fault needs a node, but hit none: "crash had no target (there was no acting leader)". */
bool fault_words_write(FILE *out, const struct run_record *record, const struct fault_row *fault);
/* model_fault_has_value() for the name of a kind. */
bool fault_named_has_value(const char *name);
/* That value of an entry of `faults:`, as in " 100..250 ms". Empty if there is no such entry, or
 * the scenario is NULL. */
struct phrase fault_words_value(const struct scenario *scenario, const char *kind, int64_t entry);
/* What follows the nodes in the label of a cut: " (cannot receive)", " (cannot send)" or "". */
const char *fault_words_direction(enum fault_direction direction);
/* The value of the fault's `direction`; DIRECTION_BOTH if it has none. */
enum fault_direction fault_direction_of(const struct run_record *record,
                                        const struct fault_row *fault);

#endif
