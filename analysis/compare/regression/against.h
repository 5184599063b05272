/* `conclave compare --against`: a regression test of two databases. */
#ifndef CONCLAVE_COMPARE_AGAINST_H
#define CONCLAVE_COMPARE_AGAINST_H

#include "analysis/base/status.h"
#include "analysis/compare/regression/regression.h"

struct against_outputs {
    const char *junit;   /* a file, or NULL */
    bool json, markdown; /* the form on standard output; neither: text */
    bool all;            /* a suite also shows the comparison of each test */
};

/* Adds the test cases of the new side's sweep, and one for each metric. The cases borrow from `r`.
 * False with *failure. */
bool against_judge(struct regression *r, struct junit *tests, struct failure *failure);

/* Prints what got better and worse. EXIT_FAILED: one of those cases has failed, or is undecided.
 * With `strict_warnings` (see struct load_request), it checks the scenarios of the new database. */
enum exit_status against_answer(struct regression *r, const struct against_outputs *to,
                                unsigned *strict_warnings);
/* The same, but it reads the databases first. */
enum exit_status compare_against(const struct regression_request *request,
                                 const struct against_outputs *to, unsigned *strict_warnings);

#endif
