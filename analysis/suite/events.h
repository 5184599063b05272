/* The few events on the screen of one run. */
#ifndef CONCLAVE_SUITE_EVENTS_H
#define CONCLAVE_SUITE_EVENTS_H

#include "analysis/problems/problem_table.h"
#include "analysis/runner/summary/endings.h"

/* If the run has more than `lines_max` events, the lines show each one-time fault, and the worst
 * incident with its fault and its end; they count the rest. Only one-time faults can make them more
 * than `lines_max`. */
void events_print(FILE *out, const struct run_record *record, const struct endings *endings,
                  const struct problem_table *table, unsigned lines_max);

#endif
