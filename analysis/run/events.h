/* The few events on the screen of one run. */
#ifndef CONCLAVE_RUN_EVENTS_H
#define CONCLAVE_RUN_EVENTS_H

#include "analysis/problems/problem_table.h"
#include "analysis/runner/summary/endings.h"

/* Prints at most `lines_max` lines. If the run has more events, they show its worst incident with
 * its fault and its end, and count the rest. */
void events_print(FILE *out, const struct run_record *record, const struct endings *endings,
                  const struct problem_table *table, unsigned lines_max);

#endif
