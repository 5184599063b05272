/* `conclave compare --against`: a regression test of two databases. */
#ifndef CONCLAVE_COMPARE_AGAINST_H
#define CONCLAVE_COMPARE_AGAINST_H

#include "analysis/base/status.h"
#include "analysis/compare/regression/regression.h"

struct against_outputs {
    const char *junit;   /* a file, or NULL */
    bool json, markdown; /* the form on standard output; neither: text */
};

/* Prints what got better and worse. EXIT_FAILED: something is worse or undecided; with `files`,
 * also if a sweep of the new one would fail. */
enum exit_status compare_against(const struct regression_request *request,
                                 const struct against_outputs *to);

#endif
