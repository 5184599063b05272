/* What the public tables and their indexes are called in one file.
 *
 * A user can have taken a name before a release needed it, and the user's SQL must keep working. So
 * from version 4 on, a new table or index whose name is taken gets NAMES_PREFIX before it. */
#ifndef CONCLAVE_STORE_NAMES_H
#define CONCLAVE_STORE_NAMES_H

#include "analysis/store/schema.h"

#define NAMES_PREFIX "conclave_"
#define NAMES_YIELD_SINCE 4 /* for older tables, a name that is taken stops the conversion */
#define NAME_SIZE 40

struct sqlite3;

struct names {
    char table[TABLE_COUNT][NAME_SIZE];
    char index[TABLE_COUNT][NAME_SIZE]; /* on `run_id`; only tables without a key have it */
    bool is_parameter_view_taken;       /* then a conversion leaves that view out */
};

/* The names in a new file. */
void names_usual(struct names *names);
/* The names in a file of this version. A table that the version lacks has the names that a
 * conversion gives it. False after an error that SQLite knows. */
bool names_read(struct names *names, struct sqlite3 *db, int version);

#endif
