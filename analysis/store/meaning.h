/* What a user's SQL means to SQLite, after it has resolved all names. Nothing here executes that
 * SQL, which can be slow, endless or random. */
#ifndef CONCLAVE_STORE_MEANING_H
#define CONCLAVE_STORE_MEANING_H

#include <stdbool.h>
#include <stdint.h>

struct sqlite3;

/* The meaning of a list of statements. Begin with {0}. Only the meanings of one connection are
 * comparable. */
struct meaning {
    uint64_t digest; /* of the bytecode and the names of the result columns */
    bool is_broken;  /* a statement does not compile */
};

/* Adds a statement. A result column called `prefix` + `name` counts as `name`. Returns a result
 * code of SQLite; a statement that does not compile is no error. */
int meaning_add(struct meaning *meaning, struct sqlite3 *db, const char *sql, const char *prefix,
                const char *name);
/* False if either is broken. */
bool meaning_is_same(const struct meaning *a, const struct meaning *b);
/* Whether the statement reads this column, also through `*`, a view or a trigger. */
bool meaning_reads(struct sqlite3 *db, const char *sql, const char *table, const char *column);

#endif
