/* Joins the databases of a sharded sweep. The result is the same as that of an undivided sweep. */
#ifndef CONCLAVE_STORE_MERGE_H
#define CONCLAVE_STORE_MERGE_H

#include <stdint.h>

#include "analysis/base/failure.h"

/* Makes the file `output`, which must not exist yet, from `count` databases, and sets *runs to the
 * number of its runs. Refuses databases of different scenarios, builds, settings or variants, and
 * databases that have the same run numbers, or in which `sweep --replace` has not ended. False:
 * *failure says why, and there is no file `output`.
 *
 * Tables, columns, views, indexes and triggers that the user added are not copied. A warning on
 * standard error names them.
 *
 * Runs that were observed in logs can only be copied, from one database; that sets *is_observed.
 *
 * *missing becomes a text that says which runs of the sweep are in no database. The caller frees
 * it. NULL: all runs are there, or the databases do not know what was planned. */
[[nodiscard]] bool store_merge(const char *output, const char *const *inputs, unsigned count,
                               int64_t *runs, bool *is_observed, char **missing,
                               struct failure *failure);

#endif
