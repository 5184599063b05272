/* Stores finished runs in an SQLite database: each run with all its rows, or not at all. */
#ifndef CONCLAVE_STORE_WRITER_H
#define CONCLAVE_STORE_WRITER_H

#include "analysis/base/failure.h"
#include "analysis/record/run_record.h"
#include "analysis/store/old_runs.h"
#include "analysis/store/sweep_plan.h"

struct planned_variants;
struct store;

/* Opens a database for adding runs, or makes a new file. A database of an earlier version is
 * converted by the first store_begin(). NULL: *failure says why. It is a user error if the
 * file is not a database of Conclave, or one of a later version, or if a sweep is writing to it. */
struct store *store_open(const char *path, struct failure *failure);
/* The same for a sweep, which numbers its runs itself. No other store may have the file open. */
struct store *store_open_alone(const char *path, struct failure *failure);

/* Begins and ends a transaction, in which runs are written. False: *failure says why, and nothing
 * of the transaction is stored. */
[[nodiscard]] bool store_begin(struct store *s, struct failure *failure);
[[nodiscard]] bool store_commit(struct store *s, struct failure *failure);

/* Writes one run inside a transaction. `id` is the run's number; 0 means the next one that is free,
 * and that no sweep with fixed seeds has planned. *given becomes the number; `given` may be NULL.
 * Some rows wait in memory until store_commit(), so that function can report a failure of this one.
 * The run's scenario must not change until store_close(), unless the record owns the scenario. Only
 * a run that had the option `with_candidacies` gets those rows. */
[[nodiscard]] bool store_write(struct store *s, const struct run_record *record, int64_t id,
                               int64_t *given, struct failure *failure);

/* Inside a transaction: sets `election.cause`, `election.fault` and `outage.fault` of the stored
 * run `id`, which `record` repeats. */
[[nodiscard]] bool store_causes(struct store *s, const struct run_record *record, int64_t id,
                                struct failure *failure);

/* Adds a run that was observed in logs, in a transaction of its own. `write` writes its rows.
 * Observed and simulated runs never share a database: store_begin() and this function refuse. */
struct rows;
[[nodiscard]] bool store_write_observed(struct store *s, bool (*write)(struct rows *, const void *),
                                        const void *context, struct failure *failure);

/* Prepares a sweep, which stores its runs in the order of their numbers. *first becomes the highest
 * number that is stored, less store_offset(). Without `resume` the database must be empty. With
 * `resume`, the stored runs must have the same scenario text and the same build of the program.
 * This function and the next ones return false with *failure. */
[[nodiscard]] bool store_resume(struct store *s, const struct sweep_scope *scope, bool resume,
                                uint64_t *first, struct failure *failure);
/* After store_resume(): what the sweep adds to the numbers of its runs; see numbering.h. */
int64_t store_offset(const struct store *s);
/* Whether the database has no runs, and no sweep has planned any. */
[[nodiscard]] bool store_is_unused(struct store *s, bool *is_unused, struct failure *failure);

/* After store_resume(): whether an earlier replacement has kept runs that `scope` replaces. */
[[nodiscard]] bool store_has_kept(struct store *s, const struct sweep_scope *scope, bool *has_kept,
                                  struct failure *failure);

/* Says what store_replace() would do, or why it would refuse; see old_runs.h. The words of
 * *replacement are valid until store_close(). */
[[nodiscard]] bool store_may_replace(struct store *s, const struct sweep_scope *scope,
                                     struct replacement *replacement, struct failure *failure);
/* Puts the runs and the plan of `from` in the place of the old runs, in one transaction. The new
 * runs get numbers that the database has not used. `from` has today's schema, and stays. */
[[nodiscard]] bool store_replace(struct store *s, const struct sweep_scope *scope,
                                 struct store *from, struct replacement *replacement,
                                 struct failure *failure);

/* Stores what a sweep is going to run; a `plan` of NULL removes it. `variants` can be NULL, which
 * leaves the stored ones. Call it outside a transaction. */
[[nodiscard]] bool store_plan(struct store *s, const struct sweep_plan *plan,
                              const struct planned_variants *variants, struct failure *failure);
/* The same for the next seeds of a complete sweep. Their numbers begin above `offset`. */
[[nodiscard]] bool store_next_plan(struct store *s, const struct sweep_plan *plan, int64_t offset,
                                   struct failure *failure);
/* All fields become 0 if the database has no plan. */
[[nodiscard]] bool store_read_plan(struct store *s, struct sweep_plan *plan,
                                   struct failure *failure);

/* For analysis/store only: lets `write` add something to the stored runs, in a transaction of its
 * own. `doing` is for the message of a failure, as in "writing advice". */
[[nodiscard]] bool store_note(struct store *s, bool (*write)(struct rows *, const void *),
                              const void *context, const char *doing, struct failure *failure);

/* How long to wait for another process that holds the database; 10 s at first. */
void store_set_busy_timeout(struct store *s, int milliseconds);
/* Whether the last function failed only because another process holds the database. The caller can
 * then write the same runs again. */
[[nodiscard]] bool store_is_locked(const struct store *s);

/* Makes store_close() keep a new file, even without runs. */
void store_keep(struct store *s);
/* Closes the database, and rolls an open transaction back. Removes a file that store_open() made if
 * nothing was committed to it, and no other store has it open. NULL is fine. */
void store_close(struct store *s);
/* Removes the file with all its runs, and closes the store in any case. */
[[nodiscard]] bool store_remove(struct store *s, struct failure *failure);

#endif
