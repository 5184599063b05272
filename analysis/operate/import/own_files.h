/* The rules of `must_fit` that the files of a single member can break. */
#ifndef CONCLAVE_IMPORT_OWN_FILES_H
#define CONCLAVE_IMPORT_OWN_FILES_H

#include "analysis/operate/import/fit.h"

/* Whether this test needs no second member and no second machine. */
bool is_test_of_own_files(enum fit_test test);

/* Whether the claim breaks a rule with such a test. False also if the files leave that open. */
bool claim_breaks_own_files(struct cluster *c, const struct misfit *rule,
                            const struct claim *claim);

#endif
