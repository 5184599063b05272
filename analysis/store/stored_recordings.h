/* The files that a scenario reads: samples, recordings of `hiccups:`, and a user's own system. With
 * them, a run can be repeated anywhere. A real configuration is never among them, because it can
 * hold passwords. Before schema 10, only recordings were stored.
 *
 * The private table `recording_text` exists only if a run has such a file. Its keys are the digests
 * in `origin.inputs`. Of a table, it holds only excerpts (see excerpt.h), each under the digest, a
 * blank and its name. Runs up to 0.14.0 stored whole tables, and their files can have UTF-16 or
 * Latin-1. Reading converts these, and keeps their digests. */
#ifndef CONCLAVE_STORE_STORED_RECORDINGS_H
#define CONCLAVE_STORE_STORED_RECORDINGS_H

#include "analysis/store/query.h"

struct document;
struct scenario;

/* These two return false if SQLite fails. */
[[nodiscard]] bool stored_recordings_write(struct sqlite3 *db, const struct scenario *scenario);
[[nodiscard]] bool stored_recordings_copy(struct sqlite3 *from, struct sqlite3 *to);
/* Gives the files of a run to the document of its scenario. False: *failure says why. */
[[nodiscard]] bool stored_recordings_read(struct database *d, int64_t run,
                                          struct document *document, struct failure *failure);

#endif
