/* Writes rows into the public tables. The writer of finished runs and the merge both use these
 * functions. Those that return false leave the error in SQLite. */
#ifndef CONCLAVE_STORE_ROWS_H
#define CONCLAVE_STORE_ROWS_H

#include <stdint.h>

#include "analysis/store/bulk.h"
#include "analysis/store/schema.h"
#include "sim/result.h"

struct rows {
    struct sqlite3 *db; /* borrowed */
    struct bulk tables[TABLE_COUNT];
    int64_t run;       /* set it to the number of the run whose rows come next */
    uint32_t *metrics; /* their indexes, in the order of their names */
    bool failed;       /* a row was not accepted, and no later one is until rows_forget() */
};

/* Executes SQL and frees it with sqlite3_free(). NULL counts as a failure. */
[[nodiscard]] bool rows_execute(struct sqlite3 *db, char *sql);
/* Sets a connection up for writing. Call it before the first transaction. */
[[nodiscard]] bool rows_configure(struct sqlite3 *db);
/* Prepares to write into a database of today's version. `rows` is zeroed memory, and stays where it
 * is. rows_close() is fine in any case. */
[[nodiscard]] bool rows_open(struct rows *rows, struct sqlite3 *db);
void rows_close(struct rows *rows);
/* Writes the rows that wait. Call it before each COMMIT. */
[[nodiscard]] bool rows_flush(struct rows *rows);
/* Drops the rows that wait. Call it after a rollback. */
void rows_forget(struct rows *rows);

/* One row. Give its values in the order of the columns after the number of the run. */
struct row {
    struct rows *rows;
    struct bulk *table;
    struct bulk_value *next, *end; /* of its values */
    bool bad;                      /* a value was not accepted */
};
struct row row_begin(struct rows *rows, enum table_id table);
void row_integer(struct row *row, int64_t value);
void row_real_number(struct row *row, double value);
void row_copied_text(struct row *row, const char *text);
void row_text_or_null(struct row *row, const char *text);     /* it is copied */
void row_fixed_text(struct row *row, const char *text);       /* which stays until rows_flush() */
void row_value(struct row *row, struct sqlite3_value *value); /* of any type; it is copied */
void row_null(struct row *row);
void row_time(struct row *row, sim_ns time); /* NULL for TIME_NONE */
/* False, and sets `failed`, if the row was not accepted. So one check after many rows is enough. */
bool row_end(const struct row *row);

#endif
