/* The names of metrics in the databases of earlier releases. */
#ifndef CONCLAVE_STORE_EARLIER_METRICS_H
#define CONCLAVE_STORE_EARLIER_METRICS_H

#include "scenarios/language/expression/renamed_metrics.h"

struct sqlite3;
struct sqlite3_str;

/* The n-th name in the table `metric` of this schema that has changed since; then NULL. */
const struct renamed_metric *earlier_metric_at(int version, unsigned n);
/* The present name of a metric that schema 1 called `name`. */
const char *earlier_metric_name(const char *name);
/* The nearest metric of runs that are too old to have this one; or else `name`. */
const char *earlier_substitute(const char *name);
/* Appends an SQL expression for the present name of the metric in the column `name`. */
void earlier_metrics_write_name(struct sqlite3_str *sql, int version);

/* SQL: a stored text, such as a scenario or an expectation, with the present names of metrics. A
 * conversion leaves these texts as they were written, so any database can have old names in them.
 * The connection needs earlier_metrics_define(). */
#define WITH_PRESENT_NAMES(text) "conclave_present_names(" text ")"
/* False after an error that SQLite knows. */
[[nodiscard]] bool earlier_metrics_define(struct sqlite3 *db);

#endif
