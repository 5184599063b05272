/* The cure for the harms of one run, as the last part of the answers of `why` and `shrink`. */
#ifndef CONCLAVE_ADVICE_CURE_OF_RUN_H
#define CONCLAVE_ADVICE_CURE_OF_RUN_H

#include "analysis/base/json.h"
#include "analysis/runner/run_one.h"

/* With `j`, writes the list "cures". Else it writes `before` and a line to `out` if there is a
 * cure. The record must have its outlook. False: *failure says why. */
bool cure_of_run(const struct run_record *record, struct json *j, FILE *out, const char *before,
                 struct failure *failure);

#endif
