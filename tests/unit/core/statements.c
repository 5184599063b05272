#include "analysis/store/statements.h"

#include <criterion/criterion.h>

#include "analysis/base/phrase.h"

static sqlite3 *db;
static struct statements statements;

static void open_connection(void)
{
    cr_assert_eq(sqlite3_open(":memory:", &db), SQLITE_OK);
}

/* SQLite refuses to close a connection that still has a statement. */
static void close_connection(void)
{
    statements_close(&statements);
    cr_assert_eq(sqlite3_close(db), SQLITE_OK);
}

Test(statements, a_reused_statement_has_one_user_and_starts_without_bindings)
{
    open_connection();
    sqlite3_stmt *first = statements_acquire(&statements, db, "SELECT ?1");
    sqlite3_bind_int(first, 1, 7);
    cr_assert_eq(sqlite3_step(first), SQLITE_ROW);
    statements_release(&statements, first);

    cr_assert_eq(statements_acquire(&statements, db, "SELECT ?1"), first);
    cr_assert_eq(sqlite3_step(first), SQLITE_ROW);
    cr_expect_eq(sqlite3_column_type(first, 0), SQLITE_NULL);
    sqlite3_stmt *second = statements_acquire(&statements, db, "SELECT ?1");
    cr_assert_neq(second, first);
    statements_release(&statements, first);
    statements_release(&statements, second);
    close_connection();
}

Test(statements, many_different_queries_leak_no_statement)
{
    open_connection();
    for (int i = 0; i < 2 * IDLE_STATEMENTS_MAX; i++)
        statements_release(&statements,
                           statements_acquire(&statements, db, phrase_format("SELECT %d", i).text));
    cr_expect_eq(statements.count, IDLE_STATEMENTS_MAX);
    close_connection();
}
