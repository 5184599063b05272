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
};

/* Explains a violation, and tests the fault that its steps point at. False: *failure says why. */
bool why_violation_find(const struct run_record *record, uint64_t number, struct why_violation *v,
                        struct failure *failure);
/* Prints the member `violation` of a JSON object if `j` is not NULL, else text, which also names
 * the other safety problems. The text goes to `screen`, unless that is NULL. */
void why_violation_print(struct why_screen *screen, const struct run_record *record,
                         const struct problem_table *summary, const struct why_violation *v,
                         struct json *j);

#endif
