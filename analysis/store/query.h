/* Reads a database of results, row by row. Queries see the public tables of schema.h, whatever
 * version of Conclave made the file. Nothing outside analysis/store includes SQLite. */
#ifndef CONCLAVE_STORE_QUERY_H
#define CONCLAVE_STORE_QUERY_H

#include <stdint.h>

#include "analysis/base/distinct.h"
#include "analysis/base/failure.h"

struct database;
struct database_row;
struct database_cursor;

/* Opens a database for reading. The file never changes. NULL: *failure says why. It is a user
 * error if the file is not a database of Conclave, or one of a later version. */
struct database *database_open(const char *path, struct failure *failure);
/* database_open() refuses observed runs, which come from logs. This one accepts them. */
struct database *database_open_any(const char *path, struct failure *failure);
const char *database_path(const struct database *d); /* as it was opened */
[[nodiscard]] bool database_is_observed(const struct database *d);
[[nodiscard]] bool database_has_one_run(struct database *d); /* false after an error, too */
void database_close(struct database *d);       /* NULL is fine */
/* The metric that a command shows if the user names none. It is `name`, except that a database of
 * an earlier version may have the nearest metric under another name. */
const char *database_usual_metric(const struct database *d, const char *name);
/* SQL for a number of the row `run`. Runs with the same number differ only in their seed. Only
 * version 2 has such a number; the SQL for the others gives NULL. */
const char *database_configuration(const struct database *d);
/* For analysis/store only: the connection, and the version of the file's schema. */
struct sqlite3 *database_connection(const struct database *d, int *version);
/* For read/kept_values.c only. The database owns that one block of memory. NULL: it has none. */
struct kept_values;
void database_keep(struct database *d, struct kept_values *kept);
const struct kept_values *database_kept(const struct database *d);
/* See stored_rates.h. */
struct kept_rates *database_rates(struct database *d);
/* For runner/stored_text.c only: what it has found out about runs. */
struct distinct *database_repeated_runs(struct database *d);

/* Is called for each row. Returning false ends the query, which is no failure. */
typedef bool database_visitor(void *context, const struct database_row *row);

/* Runs a query. `number` is the value of ?9. False: *failure says why. */
[[nodiscard]] bool database_each(struct database *d, const char *sql, int64_t number,
                                 database_visitor *visitor, void *context, struct failure *failure);

/* The same for callers with a loop of their own: open, bind (the first parameter is 1), call
 * cursor_next() until it returns false, and close. NULL: *failure says why. */
struct database_cursor *cursor_open(struct database *d, const char *sql, struct failure *failure);
void cursor_bind_number(struct database_cursor *cursor, int index, int64_t number);
/* Begins the query again. Bind other numbers after this call. */
void cursor_again(struct database_cursor *cursor);
/* False at the end, or after an error. cursor_close() reports the error. */
[[nodiscard]] bool cursor_next(struct database_cursor *cursor);
const struct database_row *cursor_row(const struct database_cursor *cursor);
/* False if reading failed. NULL is fine, and counts as failed. */
[[nodiscard]] bool cursor_close(struct database_cursor *cursor, struct failure *failure);

/* The first column is 0. A text is valid until the next row; it is NULL if the column is NULL. */
const char *row_text(const struct database_row *row, int column);
int64_t row_number(const struct database_row *row, int column);
double row_real(const struct database_row *row, int column);
[[nodiscard]] bool row_is_null(const struct database_row *row, int column);

#endif
