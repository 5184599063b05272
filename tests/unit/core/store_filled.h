/* Databases for tests of plots and tables. Plain SQL fills their public tables. */
#ifndef CONCLAVE_TESTS_STORE_FILLED_H
#define CONCLAVE_TESTS_STORE_FILLED_H

#include "analysis/plot/plot.h"

/* A new database with the rows that `sql` inserts. It is open for reading, and its file is already
 * deleted. */
struct database *plot_database(const char *sql);

/* SQL that inserts a run with this id, variant, number of nodes, and parameters. The run has
 * had a leader, but for no time that a picture would show. */
#define RUN_ROW(id, variant, nodes, parameters)                                                    \
    "INSERT INTO run VALUES (" #id ", 'A test', '" variant "', '', 'raft', " #id ", " #nodes       \
    ", 60000000000, '" parameters "', '', '1', 1, 1, '0', 'completed', NULL);"                     \
    "INSERT INTO leadership VALUES (" #id ", 'n1', 0, 0, 0, 'crash', NULL);"

/* The contents of a plot. Free it with chart_free(). The test fails on errors. */
struct chart plot_chart(const char *kind, struct database *database,
                        const struct plot_request *request);

#endif
