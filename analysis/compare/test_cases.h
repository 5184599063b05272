/* The stored runs as test cases, like those of the sweep that made them. `compare` and `report`
 * take their status with --strict from these cases, so it always agrees with the JUnit file. */
#ifndef CONCLAVE_COMPARE_TEST_CASES_H
#define CONCLAVE_COMPARE_TEST_CASES_H

#include "analysis/base/junit.h"
#include "analysis/base/status.h"
#include "analysis/compare/variants/groups.h"

/* Adds the invariants, expectations and objectives of each group, what it left untested, and the
 * runs that the sweep lacks. The cases borrow from the groups. False with *failure. */
bool test_cases_read(struct database *database, const struct run_groups *groups,
                     struct junit *tests, struct failure *failure);
/* The first case that has failed, or else the first that `strict` rejects; or NULL. */
const struct junit_case *test_cases_failure(const struct junit *tests);
/* EXIT_FAILED if a case has failed. Then it names that one on standard error. */
enum exit_status test_cases_status(const struct junit *tests);

#endif
