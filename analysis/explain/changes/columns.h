/* The columns of a table of changes: the figures on which the verdicts of its rows rest. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_COLUMNS_H
#define CONCLAVE_EXPLAIN_CHANGES_COLUMNS_H

#include "analysis/base/phrase.h"
#include "analysis/explain/changes/table.h"

struct change_column {
    enum change_figure figure;
    enum change_probe_kind probe; /* PROBE_COUNT: the scenario's own faults */
    const char *heading[2];       /* the first line may be empty */
};

struct change_columns {
    struct change_column list[FIGURE_COUNT + 3];
    unsigned count;
};

struct change_columns change_columns_of(const struct change_table *table);
/* The heading in one line, in the system's own words. */
struct phrase change_column_label(const struct change_table *table,
                                  const struct change_column *column);
/* A mean of the runs; NAN if there is none, and see change_probes_failover(). */
double change_column_value(const struct change_column *column, const struct change_row *row);
struct phrase change_column_text(const struct change_column *column, const struct change_row *row);
bool change_column_is_worse(const struct change_table *table, const struct change_column *column,
                            const struct change_row *row);

#endif
