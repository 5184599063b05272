/* The result of `fuzz` as text, JSON and JUnit XML. */
#ifndef CONCLAVE_SEARCH_FUZZ_REPORT_H
#define CONCLAVE_SEARCH_FUZZ_REPORT_H

#include "analysis/search/fuzz/finding.h"

struct fuzz_result {
    const struct search *search;
    const struct finding *bug;  /* or NULL */
    const struct finding *exit; /* without a bug: a run in which a server exited; or NULL */
    bool interrupted;
    double seconds; /* of real time */
};

/* What is about to be tested. */
void fuzz_tell_plan(const struct search *s);
/* With `quiet`, only problems. */
void fuzz_tell(const struct fuzz_result *r, bool quiet);
void fuzz_put_json(const struct fuzz_result *r);
/* False: *failure says why. */
bool fuzz_write_junit(const struct fuzz_result *r, FILE *out, struct failure *failure);

#endif
