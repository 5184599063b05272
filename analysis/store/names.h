/* What the public tables, their indexes and their columns are called in one file.
 *
 * A user can have taken a name before a release needed it, and the user's SQL must keep working. So
 * from version 4 on, a new table, index or column whose name is taken gets NAMES_PREFIX. A column
 * also gets the name of its table if another table has that prefixed name already. */
#ifndef CONCLAVE_STORE_NAMES_H
#define CONCLAVE_STORE_NAMES_H

#include "analysis/store/removed_tables.h"
#include "analysis/store/schema.h"

#define NAMES_PREFIX "conclave_"
#define NAMES_YIELD_SINCE 4 /* for older tables, a name that is taken stops the conversion */
#define NAME_SIZE 48
#define NAMES_COLUMNS_MAX 40 /* of one table */

struct sqlite3;

enum column_naming {
    COLUMN_USUAL,     /* fault */
    COLUMN_PREFIXED,  /* conclave_fault */
    COLUMN_QUALIFIED, /* conclave_outage_fault */
};

struct names {
    char table[TABLE_COUNT][NAME_SIZE];
    char index[TABLE_COUNT][NAME_SIZE]; /* on `run_id`; only tables without a key have it */
    char removed[REMOVED_TABLE_COUNT][NAME_SIZE];
    bool is_parameter_view_taken;       /* then a conversion leaves that view out */
    char qualified_prefix[TABLE_COUNT][NAME_SIZE];
    enum column_naming column[TABLE_COUNT][NAMES_COLUMNS_MAX];
};

/* The names in a new file. */
void names_usual(struct names *names);
/* The names in a file of this version. A table that the version lacks has the names that a
 * conversion gives it. False after an error that SQLite knows. */
[[nodiscard]] bool names_read(struct names *names, struct sqlite3 *db, int version);
/* What stands before the usual name of a column; "" in most files. */
const char *names_column_prefix(const struct names *names, enum table_id id, unsigned column);
/* The same by the column's usual name, which the table must have. */
const char *names_prefix_of(const struct names *names, enum table_id id, const char *column);

#endif
