/* What the public tables, their indexes and their columns are called in one file.
 *
 * A user can have taken a name before a release needed it, and the user's SQL must keep working. So
 * from version 4 on, a new table, index or column whose name is taken gets NAMES_PREFIX. */
#ifndef CONCLAVE_STORE_NAMES_H
#define CONCLAVE_STORE_NAMES_H

#include "analysis/store/schema.h"

#define NAMES_PREFIX "conclave_"
#define NAMES_YIELD_SINCE 4 /* for older tables, a name that is taken stops the conversion */
#define NAME_SIZE 48

struct sqlite3;

struct names {
    char table[TABLE_COUNT][NAME_SIZE];
    char index[TABLE_COUNT][NAME_SIZE]; /* on `run_id`; only tables without a key have it */
    bool is_parameter_view_taken;       /* then a conversion leaves that view out */
    unsigned prefixed_columns[TABLE_COUNT]; /* a bit for each column that has NAMES_PREFIX */
};

/* The names in a new file. */
void names_usual(struct names *names);
/* The names in a file of this version. A table that the version lacks has the names that a
 * conversion gives it. False after an error that SQLite knows. */
bool names_read(struct names *names, struct sqlite3 *db, int version);
/* NAMES_PREFIX or "": what stands before the usual name of a column. */
const char *names_column_prefix(const struct names *names, enum table_id id, unsigned column);
/* Whether a table has a column of this name, in any case of letters. False: as above. */
bool names_find_column(struct sqlite3 *db, const char *table, const char *prefix, const char *name,
                       bool *found);

#endif
