/* Keeps the prepared statements of the latest queries. Commands repeat small queries for each
 * variant, and preparing one costs much more than running it. */
#ifndef CONCLAVE_STORE_STATEMENTS_H
#define CONCLAVE_STORE_STATEMENTS_H

#include <sqlite3.h>

#define IDLE_STATEMENTS_MAX 32

/* Of one connection. All zero is empty. */
struct statements {
    sqlite3_stmt *idle[IDLE_STATEMENTS_MAX]; /* the most recently used one is last */
    unsigned count;
};

/* A statement without bindings, which only the caller uses until statements_release(). NULL: the
 * connection has the error. */
sqlite3_stmt *statements_acquire(struct statements *s, sqlite3 *db, const char *sql);
/* Ends the query, so that it holds no lock. */
void statements_release(struct statements *s, sqlite3_stmt *statement);
/* Call this before closing the connection. */
void statements_close(struct statements *s);

#endif
