/* The result of `fuzz` as text, JSON and JUnit XML. */
#ifndef CONCLAVE_SEARCH_FUZZ_REPORT_H
#define CONCLAVE_SEARCH_FUZZ_REPORT_H

#include "analysis/search/fuzz/checkup.h"
#include "analysis/search/fuzz/finding.h"

struct fuzz_result {
    struct checkup checkup;
    struct search search;
    struct finding bugs[TEST_COUNT + 2]; /* different failures */
    uint32_t bug_count;
    struct finding failed_start, unsupported; /* `text` is NULL if there is none */
    bool interrupted;
    double seconds; /* of real time */
};

/* What is about to be tested. */
void fuzz_tell_plan(const struct target *t);
/* The latest row. */
void fuzz_tell_row(const struct checkup *c);
void fuzz_tell_search(const struct search *s);
void fuzz_tell_bug(const struct finding *f, bool quiet);
/* The conclusion. With `quiet`, only warnings. */
void fuzz_tell(const struct fuzz_result *r, bool quiet);
void fuzz_put_json(const struct fuzz_result *r);
void fuzz_write_junit(const struct fuzz_result *r, FILE *out);

#endif
