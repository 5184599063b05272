/* --strict for the commands that judge a database. */
#ifndef CONCLAVE_CHECKS_STORED_WARNINGS_H
#define CONCLAVE_CHECKS_STORED_WARNINGS_H

#include "analysis/base/junit.h"
#include "analysis/runner/load.h"
#include "analysis/variants/groups.h"

/* With --strict, prints the warnings about the scenarios of the groups, and adds a failed case for
 * each file that has some. The request names the database. The status is not EXIT_WELL if a
 * scenario cannot be loaded; standard error then says why. */
enum exit_status stored_warnings_add(const struct load_request *request,
                                     const struct run_groups *groups, struct junit *tests);

#endif
