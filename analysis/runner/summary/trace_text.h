/* Writes a run as text, with one line for every record, for people, diff and grep. */
#ifndef CONCLAVE_RUNNER_SUMMARY_TRACE_TEXT_H
#define CONCLAVE_RUNNER_SUMMARY_TRACE_TEXT_H

#include <stdio.h>

#include "sim/observer.h"
#include "sim/result.h"
#include "sim/scenario.h"

struct trace_text {
    FILE *out;
    const struct scenario *scenario;
    uint32_t violations; /* how many rows the trace has passed */
};

/* Returns an observer that writes each record to trace->out. *trace must outlive the observer. */
struct observer trace_text_observer(struct trace_text *trace);

/* The file of such an observer in this list, or NULL. */
FILE *trace_text_file(const struct observer *observers, uint32_t count);

/* The name of a record's `detail`, such as a message, a timer or a reason; or "". */
const char *trace_detail_text(const struct scenario *scenario, const struct record *record);

/* Writes what happened at the record's node, in the words of the scenario's system: "sent n2
 * AppendEntries term=3". */
void trace_event_write(FILE *out, const struct scenario *scenario, const struct record *record);

/* Writes one record as a line. */
void trace_text_write(FILE *out, const struct scenario *scenario, const struct record *record);

/* Writes a line for each violation from row *next on that is not later than `until`, and moves
 * *next on. */
void trace_text_mark(FILE *out, const struct scenario *scenario, const struct violation_row *rows,
                     uint32_t count, uint32_t *next, sim_ns until);

#endif
