/* Converts a database of an earlier version (earlier.h). The first command that stores a run in
 * such a file does this.
 *
 * The user's own tables, columns, views, indexes and triggers stay, and no trigger fires. Rows that
 * a deleted run left behind in version 1 go, because a new run could get its number. */
#ifndef CONCLAVE_STORE_CONVERT_H
#define CONCLAVE_STORE_CONVERT_H

#include "analysis/base/failure.h"

struct sqlite3;

/* The caller has called rows_configure() and begun a transaction, and must roll it back if this
 * function returns false: then the file stays as it was. If something of the user's would be lost
 * or would stop working, *failure names it as a user error. */
[[nodiscard]] bool convert_file(struct sqlite3 *db, int version, const char *path,
                                struct failure *failure);

#endif
