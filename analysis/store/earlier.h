/* What the files of earlier releases contain, and how to read them as today's tables.
 *
 * Version 1 (Conclave 0.1.0) had ordinary tables without keys. In version 2 (0.2.0), the public
 * tables were views over compact tables. Version 3 (0.3.0) had today's form. Later
 * versions added tables and columns. Version 13 merged some tables (removed_tables.h), and renamed
 * metrics (earlier_metrics.h). */
#ifndef CONCLAVE_STORE_EARLIER_H
#define CONCLAVE_STORE_EARLIER_H

#include "analysis/store/names.h"

#define STORE_VERSION_COMPACT 2

/* How version 1 defined a table that it had, without the last bracket. */
const char *earlier_definition(enum table_id id);
/* How many columns the table had in a version; 0: that version did not have the table. */
unsigned earlier_column_count(enum table_id id, int version);
/* Whether a version has it as an ordinary table, which has row ids. */
[[nodiscard]] bool earlier_is_table(enum table_id id, int version);

/* These functions return SQL; free it with sqlite3_free(). */

/* Selects the first `count` of today's columns from a file of any version. `more` is empty, or
 * names further columns, each after a comma. WHERE or ORDER BY may follow. */
char *earlier_select_sql(enum table_id id, unsigned count, int version, const struct names *names,
                         const char *more);
/* Gives a connection today's tables, as temporary views. The file does not change. */
char *earlier_views_sql(int version, const struct names *names);
/* Selects type, name, tbl_name and sql of the tables, views, indexes and triggers that are no part
 * of this version's schema, in the order in which they were made. */
char *earlier_additions_sql(int version, const struct names *names);

#endif
