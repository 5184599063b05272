/* The CSV of the plot `overview`. Scripts read it, so its rows do not follow the panels of the
 * picture: they are those of the metrics that the data have always chosen. */
#ifndef CONCLAVE_PLOT_OVERVIEW_CSV_H
#define CONCLAVE_PLOT_OVERVIEW_CSV_H

#include "analysis/plot/board/plan.h"

/* `key` is that of plan_find_axis(). Groups the plan's runs by variant. False: *failure says
 * why. */
bool overview_csv_write(struct database *database, const struct board_plan *plan, const char *key,
                        struct chart *chart, struct failure *failure);

#endif
