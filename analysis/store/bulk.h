/* Inserts rows into one table in groups. A single INSERT then writes hundreds of rows, which takes
 * SQLite less than half the time of a statement for each row. */
#ifndef CONCLAVE_STORE_BULK_H
#define CONCLAVE_STORE_BULK_H

#include <stddef.h>
#include <stdint.h>

struct sqlite3;
struct sqlite3_stmt;
struct sqlite3_value;

struct bulk_value {
    enum { BULK_NULL, BULK_INTEGER, BULK_REAL, BULK_FIXED_TEXT, BULK_TEXT, BULK_ANY } type;
    union {
        int64_t integer;
        double real;
        const char *fixed_text;    /* borrowed */
        char *text;                /* from malloc(), and owned by the row */
        struct sqlite3_value *any; /* from sqlite3_value_dup(), and owned by the row */
    };
};

/* The rows that wait for the next INSERT. SQLite reads them through a virtual table that exists
 * only in this connection. Start with zeroed memory, and do not move it before bulk_close(). */
struct bulk {
    struct sqlite3 *db; /* borrowed */
    char *source;       /* the name of the virtual table */
    struct sqlite3_stmt *insert;
    struct bulk_value *values;
    unsigned columns, rows, rows_max;
    size_t owned_bytes; /* add at least 1 for each value that a row owns */
};

/* Prepares for so many columns of a table. `target` is its name, and may name the columns in
 * brackets. Each table needs a `name` of its own. This function and the others return false after
 * an error that SQLite knows. bulk_close() is fine in any case. */
[[nodiscard]] bool bulk_open(struct bulk *bulk, struct sqlite3 *db, const char *name,
                             const char *target, unsigned columns);
void bulk_close(struct bulk *bulk);

/* Whether bulk_flush() must come before the next row. */
[[nodiscard]] bool bulk_is_full(const struct bulk *bulk);
/* The values of one more row, all NULL at first. They may be set until the next call. */
struct bulk_value *bulk_add(struct bulk *bulk);
/* Writes the rows that wait. Call it before each COMMIT. */
[[nodiscard]] bool bulk_flush(struct bulk *bulk);
/* Drops the rows that wait. Call it after a rollback. */
void bulk_forget(struct bulk *bulk);

#endif
