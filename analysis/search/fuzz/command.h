/* conclave fuzz: searches for election bugs without a scenario or a condition, and writes a
 * regression test for each. */
#ifndef CONCLAVE_SEARCH_FUZZ_COMMAND_H
#define CONCLAVE_SEARCH_FUZZ_COMMAND_H

#include "analysis/runner/plan.h"

struct fuzz_request {
    struct plan_request plan; /* its `load.path` may be NULL; its seeds do not count */
    uint64_t seed;
    uint64_t runs; /* 0: as many as suit the code */
    unsigned jobs;
    const char *output, *junit; /* or NULL */
    bool json, quiet;
};

/* EXIT_FAILED: it checked nothing, or it found a bug, and has set *has_bug. */
enum exit_status fuzz_code(const struct fuzz_request *request, bool *has_bug);

#endif
