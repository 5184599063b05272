/* `conclave check`: prints a scenario's model, and the mistakes and warnings of its variants. */
#ifndef CONCLAVE_RUNNER_CHECK_H
#define CONCLAVE_RUNNER_CHECK_H

#include "analysis/runner/load.h"

struct check_request {
    struct load_request load;
    bool json, quiet, strict;
};

/* EXIT_USAGE: there are mistakes. EXIT_FAILED: there are warnings, and the request is strict. */
enum exit_status check_variants(const struct check_request *request);
/* The same for a suite: it prints only warnings, and counts them. The mistakes go to *wrong. It
 * never returns EXIT_FAILED. */
enum exit_status check_loaded(const struct check_request *request, const struct loaded *loaded,
                              struct diagnostics *wrong, unsigned *warnings);

#endif
