/* The part of `why` about a violation. */
#ifndef CONCLAVE_EXPLAIN_WHY_VIOLATION_H
#define CONCLAVE_EXPLAIN_WHY_VIOLATION_H

#include "analysis/explain/blame/blame.h"
#include "analysis/explain/history/printed.h"
#include "analysis/explain/violation/explain.h"
#include "analysis/explain/why/screen.h"
#include "analysis/problems/problem_table.h"

struct why_violation {
    uint64_t number; /* from 1 */
    struct violation_explained explained;
    struct printed printed;
    struct blame blame;
    const struct ranking *ranking; /* borrowed from the overview */
};

/* Explains a violation, and tests the faults and the contributors behind it. Sets the overview's
 * ranking. False: *failure says why. */
bool why_violation_find(const struct run_record *record, uint64_t number, struct why_overview *o,
                        struct why_violation *v, struct failure *failure);
/* Writes the whole text, which also names the other safety problems, and adds its short form to
 * `screen` unless that is NULL. */
void why_violation_print(FILE *out, struct why_screen *screen, const struct run_record *record,
                         struct why_overview *o, const struct why_violation *v);
/* Writes the member `violation`. */
void why_violation_json(struct json *j, const struct why_violation *v);

#endif
