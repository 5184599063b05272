#include "analysis/store/statements.h"

#include <string.h>

static sqlite3_stmt *remove_idle(struct statements *s, unsigned at)
{
    sqlite3_stmt *statement = s->idle[at];
    s->count--;
    for (unsigned i = at; i < s->count; i++)
        s->idle[i] = s->idle[i + 1];
    return statement;
}

sqlite3_stmt *statements_acquire(struct statements *s, sqlite3 *db, const char *sql)
{
    for (unsigned i = 0; i < s->count; i++)
        if (strcmp(sqlite3_sql(s->idle[i]), sql) == 0)
            return remove_idle(s, i);
    sqlite3_stmt *statement;
    return sqlite3_prepare_v2(db, sql, -1, &statement, NULL) == SQLITE_OK ? statement : NULL;
}

void statements_release(struct statements *s, sqlite3_stmt *statement)
{
    (void) sqlite3_reset(statement);
    (void) sqlite3_clear_bindings(statement);
    if (s->count == IDLE_STATEMENTS_MAX)
        (void) sqlite3_finalize(remove_idle(s, 0));
    s->idle[s->count++] = statement;
}

void statements_close(struct statements *s)
{
    while (s->count > 0)
        (void) sqlite3_finalize(s->idle[--s->count]);
}
