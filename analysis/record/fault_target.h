/* Writes the nodes that a fault hit, in the form of the database: "n1 n2 | n3". */
#ifndef CONCLAVE_RECORD_FAULT_TARGET_H
#define CONCLAVE_RECORD_FAULT_TARGET_H

#include <stdio.h>

#include "analysis/record/run_record.h"
#include "scenarios/language/text/arena.h"

/* The fault's target_count nodes; NODE_NONE separates lists. NULL if there are none. */
const node_id *fault_target_nodes(const struct run_result *result, const struct fault_row *fault);

void fault_target_write(FILE *out, const struct run_record *record, const struct fault_row *fault);
/* The same as a text of builder.h. */
const char *fault_target_text(struct arena *arena, const struct run_record *record,
                              const struct fault_row *fault);

#endif
