/* Applies inputs_changed() to the runs of a database. Each function sets *name to a file of samples
 * or a plug-in that has changed, or to NULL. False: SQLite has the error. */
#ifndef CONCLAVE_STORE_CHANGED_INPUTS_H
#define CONCLAVE_STORE_CHANGED_INPUTS_H

#include "analysis/store/old_runs.h"
#include "analysis/store/query.h"

/* Between the runs that meet the SQL condition, and those that the sweep is going to add. */
[[nodiscard]] bool changed_input_for_sweep(struct sqlite3 *db, const struct sweep_scope *scope,
                                           const char *condition, struct arena *arena,
                                           const char **name);

/* Between two runs that have the same value of this SQL expression, such as `variant`. */
[[nodiscard]] bool changed_input_among_runs(struct sqlite3 *db, const char *shared,
                                            struct arena *arena, const char **name);

/* The first function for all runs; without a `scope`, the second one for the runs of each scenario.
 * False with *failure. */
[[nodiscard]] bool changed_input_of(struct database *database, const struct sweep_scope *scope,
                                    struct arena *arena, const char **name,
                                    struct failure *failure);

#endif
