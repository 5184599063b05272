/* Compares a stored run with a repetition of it: leaders, elections, faults, violations and
 * metrics. */
#ifndef CONCLAVE_RUNNER_AGREEMENT_H
#define CONCLAVE_RUNNER_AGREEMENT_H

#include <stdio.h>

#include "analysis/runner/run_one.h"
#include "analysis/runner/version_changes.h"
#include "analysis/store/stored_run.h"

struct agreement {
    const struct stored_run *stored;
    int64_t id; /* of the stored run */
    const struct run_record *now;
    const char *version;                  /* the version that made `now` */
    const struct version_change *changes; /* version_changes, or a list of a test */
    bool quiet;                           /* print only differences that count */
};

/* Prints the first different event and all different metrics to `out`. A metric whose meaning a
 * later version changed is named, but does not count. *agree: nothing differs. False: *failure says
 * why. */

bool agreement_check(const struct agreement *a, struct database *d, FILE *out, bool *agree,
                     struct failure *failure);
/* The first change of a rule, from `from` on, that concerns the run; or NULL. */
const struct version_change *agreement_changed_rule(const struct agreement *a,
                                                    const struct version_change *from);

#endif
