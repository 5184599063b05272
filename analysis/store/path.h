/* Opens database files by their names. */
#ifndef CONCLAVE_STORE_PATH_H
#define CONCLAVE_STORE_PATH_H

#include "analysis/base/failure.h"

/* `sweep --replace` adds this to the name of a database, for the file in which its runs wait. */
#define PATH_NEW_RUNS ".new-runs"

struct sqlite3;

/* Opens a connection that may write, for one thread. The path always names a file, even `:memory:`.
 * `flags` and the result are those of sqlite3_open_v2(). From the first call on, SQLite reacts to a
 * lack of memory with memory_is_out(), so none of its results needs a check for that. */
[[nodiscard]] int path_open(const char *path, int flags, struct sqlite3 **db);

/* Whether results that are written to this path can be read again. False: *failure says why; it is
 * a user error. */
[[nodiscard]] bool path_keeps_results(const char *path, struct failure *failure);

/* The connection's last error. For SQLite's "disk I/O error", it is the cause that the system has
 * reported, such as "File too large". */
const char *path_error_text(struct sqlite3 *db);

/* `code` is SQLite's extended code of a failure with this database. If the reason is that SQLite
 * may not write beside the file, this function says so in *failure, and returns true. */
[[nodiscard]] bool path_explain_read_only(const char *path, int code, struct failure *failure);

#endif
