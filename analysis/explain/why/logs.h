/* What `why` says first about a scenario from `logs`: whether the run has the incident of the real
 * cluster, and which faults are guesses. */
#ifndef CONCLAVE_EXPLAIN_WHY_LOGS_H
#define CONCLAVE_EXPLAIN_WHY_LOGS_H

#include "analysis/base/json.h"
#include "analysis/record/run_record.h"

/* Writes a paragraph and an empty line; nothing for other scenarios. False: the run lacks the
 * incident and has only its start, which would explain nothing. */
bool why_logs_print(FILE *out, const struct run_record *record);
/* Writes the member `assumptions`. */
void why_logs_json(struct json *j, const struct scenario *scenario);

#endif
