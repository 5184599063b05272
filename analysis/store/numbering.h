/* The numbers of a sweep's runs. They begin at 1 in a new database. After `sweep --replace` they
 * begin above all earlier numbers, so that no row of a user's table joins to another run.
 *
 * The n-th run of the sweep has the number `offset + n`. Runs up to the offset belong to the
 * variants that --replace has kept, or to the seeds after which --resume has added more. The
 * private table exists only if the offset is not 0. */
#ifndef CONCLAVE_STORE_NUMBERING_H
#define CONCLAVE_STORE_NUMBERING_H

#include <stdint.h>

#define NUMBERING_TABLE "conclave_numbering"
#define NUMBERING_OFFSET_MAX (INT64_MAX / 2) /* leaves room for every sweep */

struct database;
struct failure;
struct sqlite3;

/* These functions return false after an error that SQLite knows. */
[[nodiscard]] bool numbering_read(struct sqlite3 *db, int64_t *offset);
[[nodiscard]] bool numbering_write(struct sqlite3 *db, int64_t offset);
/* The highest number that the database holds, or that its sweep has planned. All shards of a sweep
 * get the same answer. A number above NUMBERING_OFFSET_MAX can come out lower, but stays above it.
 */
[[nodiscard]] bool numbering_last(struct sqlite3 *db, int64_t *last);

/* numbering_read() for a database that is open for reading. False with *failure. */
[[nodiscard]] bool numbering_of(struct database *database, int64_t *offset,
                                struct failure *failure);

#endif
