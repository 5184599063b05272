/* What became of the steps of a run, in words and as JSON. */
#ifndef CONCLAVE_SUMMARY_STEPS_H
#define CONCLAVE_SUMMARY_STEPS_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/base/palette.h"
#include "analysis/record/run_record.h"
#include "sim/steps/step.h"

/* "passed", "failed" or "not reached"; "unfinished" if a limit has ended the run. */
const char *steps_outcome_word(enum step_outcome outcome);
/* "step 2 passed: wait: 1s", without the end of the line. A failure also has its reason. */
void steps_write_outcome(FILE *out, const struct run_record *record, uint32_t index);

/* These need a run in which a step has failed. */

/* One line without its end: "FILE:LINE: at 1.200 s, `check: …` failed: the condition was false". */
void steps_write_failure_line(FILE *out, const struct run_record *record);
/* Only its last part: "the condition was false". */
void steps_write_reason(FILE *out, const struct run_record *record);
/* A table with the state of every node at that moment. Each line begins with `indent`. */
void steps_write_nodes(FILE *out, const struct run_record *record, const char *indent);
/* The key `failed_step`. */
void steps_put_failure(struct json *j, const struct run_record *record);

/* These do nothing if the scenario has no steps. */

/* The section of the summary: every step with its time. */
void steps_print(FILE *out, const struct run_record *record, struct palette colours);
/* Only the failure, if there is one. */
void steps_print_failure(FILE *out, const struct run_record *record);

/* The key `steps`, and `failed_step` if one has failed. */
void steps_put_json(struct json *j, const struct run_record *record);

#endif
