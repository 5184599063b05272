/* How many elections of one run the technique of a fix prevents, for `storm` in JSON. */
#ifndef CONCLAVE_EXPLAIN_PREVENTION_H
#define CONCLAVE_EXPLAIN_PREVENTION_H

#include "analysis/explain/switches.h"
#include "analysis/runner/run_one.h"

struct prevention {
    struct technique_switch technique;
    uint32_t prevented; /* as breakdown_size() counts; 0: there is no such technique */
};

/* Repeats the run with the first technique that `fixed` turns on, if breakdown_applies(). False:
 * *failure says why. */
bool prevention_find(const struct run_record *record, const struct scenario *fixed,
                     struct prevention *prevention, struct failure *failure);

#endif
