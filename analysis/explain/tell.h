/* An explanation as text: one line for each event, latest first. Each line has its cause below it.
 */
#ifndef CONCLAVE_EXPLAIN_TELL_H
#define CONCLAVE_EXPLAIN_TELL_H

#include <stdio.h>

#include "analysis/base/json.h"
#include "analysis/explain/cause.h"
#include "analysis/runner/run_one.h"
#include "scenarios/language/text/arena.h"

struct told_line {
    sim_ns at;
    const char *text;
};

/* All zero has no lines. Without memory, the arena's `failed` is set. End with told_clear(). */
struct told {
    struct arena arena;
    struct told_line *lines;
    size_t count;
};

/* Appends the lines of an explanation to *told. */
void tell_election(struct told *told, const struct history *h, const struct run_record *record,
                   const struct explanation *e);
/* Continues "n2 stepped down" with a blank and the reason. */
void tell_step_down(FILE *out, const struct history *h, const struct run_record *record,
                    const struct record *r);
/* Writes what happened to a message that was lost or late, without a full stop. */
void tell_missed(FILE *out, const struct history *h, const struct run_record *record,
                 struct missed_message message);
/* Writes the lines, each with its time. A line that repeats the one above it says "the same". */
void tell_lines(FILE *out, const struct told *told);
void tell_lines_json(struct json *j, const char *key, const struct told *told);
/* Writes the lines below a heading. */
void tell_text(FILE *out, const struct told *told);
/* Writes the lines as the JSON array `backwards`. */
void tell_json(struct json *j, const struct told *told);
void told_clear(struct told *told);

/* Writes a row of the run's faults, for example "fault 2: isolate n3 from 4 s to 6 s". */
void tell_fault(FILE *out, const struct run_record *record, uint32_t row);
/* Only the part behind the colon. */
void tell_fault_itself(FILE *out, const struct run_record *record, uint32_t row);
/* Only its time, after a blank: " from 4 s to 6 s". */
void tell_fault_time(FILE *out, const struct fault_row *f);

#endif
