/* `conclave check`: prints a scenario's model, and the errors and warnings of its variants. */
#ifndef CONCLAVE_RUNNER_CHECK_H
#define CONCLAVE_RUNNER_CHECK_H

#include "analysis/base/json.h"
#include "analysis/runner/load.h"
#include "analysis/runner/warnings.h"

struct check_request {
    struct load_request load;
    bool json, quiet;
};

/* All that the check of one file has to say. All zero is empty. */
struct check_diagnostics {
    struct diagnostics errors;
    struct found_warnings advice;
};

/* Writes the keys "diagnostics" and "omitted". */
void check_diagnostics_put(struct json *j, const struct check_diagnostics *all);
void check_diagnostics_clear(struct check_diagnostics *all);

/* EXIT_USAGE: there are errors. */
enum exit_status check_variants(const struct check_request *request);
/* The same for a suite: it prints only warnings, and counts them. The caller clears *found. It
 * never returns EXIT_FAILED. */
enum exit_status check_loaded(const struct check_request *request, const struct loaded *loaded,
                              struct check_diagnostics *found, unsigned *warnings);

#endif
