/* The tables of earlier schemas that today's schema lacks, and the columns that have their data.
 * Reading, merging and converting an earlier file all take that data from here. */
#ifndef CONCLAVE_STORE_REMOVED_TABLES_H
#define CONCLAVE_STORE_REMOVED_TABLES_H

#include "analysis/store/schema.h"

struct sqlite3_str;

struct removed_table {
    const char *name;         /* the usual one; see names.h */
    int since, until;         /* the first and the last version that had it */
    const char *column_count; /* SQL */
    bool has_index;           /* on `run_id` */
};
#define REMOVED_TABLE_COUNT 18u
extern const struct removed_table removed_tables[REMOVED_TABLE_COUNT];

/* Whether a file of this version has removed_tables[removed]. */
[[nodiscard]] bool removed_table_exists(unsigned removed, int version);

/* Whether a file of this version has the data of today's column in a removed table. */
[[nodiscard]] bool removed_has_column(enum table_id id, const char *column, int version);
/* Appends the SQL for the value of such a column, in a query of the table `id` under its name in
 * `names`. The value is NULL where the run has no row in the removed table. */
void removed_write_value(struct sqlite3_str *sql, enum table_id id, const char *column,
                         const struct names *names);

/* Moves the data of the removed tables into today's columns, which must exist. Free the SQL with
 * sqlite3_free(). */
char *removed_move_sql(int version, const struct names *names);

#endif
