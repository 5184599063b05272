/* The summary's list of events: leaders, faults and ended processes, in the order of time. */
#ifndef CONCLAVE_RUNNER_SUMMARY_HAPPENINGS_H
#define CONCLAVE_RUNNER_SUMMARY_HAPPENINGS_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/runner/run_one.h"
#include "analysis/runner/summary/endings.h"
#include "scenarios/language/text/arena.h"

/* Prints at most 40 events and the number of further ones. A process that ended by itself is always
 * printed. `endings` may be NULL. */
void happenings_print(struct arena *arena, const struct run_record *record,
                      const struct endings *endings, bool brief, FILE *out);
/* Writes all events as the JSON list `happenings`. */
void happenings_write_json(struct arena *arena, struct json *j, const struct run_record *record,
                           const struct endings *endings);

#endif
