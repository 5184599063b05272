/* What a reader must know before trusting a run: invariants that do not hold in it, and a guard
 * that its workload has switched off. */
#ifndef CONCLAVE_RUNNER_SUMMARY_CAVEATS_H
#define CONCLAVE_RUNNER_SUMMARY_CAVEATS_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/record/run_record.h"

/* Writes one paragraph for each caveat, each after an empty line; usually nothing. */
void caveats_print(const struct run_record *record, FILE *out);
/* Writes the key "void_promises": the names of the invariants that do not hold. */
void caveats_write_json(struct json *j, const struct run_record *record);

#endif
