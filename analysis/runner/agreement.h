/* Compares a stored run with a repetition of it: leaders, elections, faults, violations and
 * metrics. */
#ifndef CONCLAVE_RUNNER_AGREEMENT_H
#define CONCLAVE_RUNNER_AGREEMENT_H

#include <stdio.h>

#include "analysis/runner/run_one.h"
#include "analysis/store/stored_run.h"

struct agreement {
    const struct stored_run *stored;
    int64_t id; /* of the stored run */
    const struct run_record *now;
    bool quiet; /* print only differences that count */
};

/* Prints the first different event and all different metrics to `out`. A metric whose meaning a
 * later version changed is named, but does not count. *agree: nothing differs. False: *failure says
 * why. */
bool agreement_check(const struct agreement *a, struct database *d, FILE *out, bool *agree,
                     struct failure *failure);

#endif
