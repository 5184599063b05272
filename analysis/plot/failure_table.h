/* What the plot `overview` draws for conditions that have names, as with `sweep --each-fault`: the
 * grid of `compare`, with a colour for each problem. It needs no other text beside it. */
#ifndef CONCLAVE_PLOT_FAILURE_TABLE_H
#define CONCLAVE_PLOT_FAILURE_TABLE_H

#include "analysis/plot/plot.h"

/* Adds the table as the chart's panel. It adds none if the runs form no such grid, or if the
 * request asks for axes or for several metrics. False: *failure says why. */
bool failure_table_draw(struct database *database, const struct plot_runs *runs,
                        const struct factors *factors, const struct plot_request *request,
                        struct chart *chart, struct failure *failure);
/* False if the request has several metrics, or options that need axes. */
bool failure_table_suits(const struct plot_request *request);

#endif
