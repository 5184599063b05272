/* What a board is to show: the roles of the factors, its form, and the user's metrics. */
#ifndef CONCLAVE_PLOT_BOARD_PLAN_H
#define CONCLAVE_PLOT_BOARD_PLAN_H

#include "analysis/plot/plot.h"
#include "analysis/plot/points.h"

#define CURVE_VALUES_MIN 3u /* two points show no shape */

struct board_plan {
    struct plot_runs *runs;
    struct factors factors;
    const char *kept; /* the key of a factor whose facets all stay; or NULL */
    struct axis x;    /* without values, the variants are rows */
    uint32_t metrics[PLOT_METRICS_MAX];
    unsigned metric_count; /* 0: the data choose the panels */
    enum chart_log x_log, y_log;
    const struct objective_verdicts *objectives; /* by group */
    const struct answer *answer;   /* NULL: the user's own view, which gets no answer */
    bool shows_timeouts;           /* the answer has put them on the x axis */
    bool has_guides;               /* for growth with n, n log n and n², whatever the metric */
};

/* Sets `factors`. `x` is the key of the x axis; NULL: the usual one. False: *failure says why. */
bool plan_assign(struct board_plan *plan, const struct plot_request *request, const char *x,
                 struct failure *failure);
/* The key of the setting that has got the x axis; or NULL. */
const char *plan_x_key(const struct board_plan *plan);

/* Checks the request's keys, and sets *key to the setting that can take the x axis; or to NULL.
 * False: *failure says why. */
bool plan_find_axis(struct board_plan *plan, const struct plot_request *request, const char **key,
                    struct failure *failure);
/* Chooses curves if a number has three or more values, or if the request needs the axis of that
 * `key`; otherwise rows. False: *failure says why. */
bool plan_choose_form(struct board_plan *plan, const struct plot_request *request, const char *key,
                      struct failure *failure);

/* Replaces plan_find_axis() and plan_choose_form() if the request insists on `curves`. It can call
 * chart_empty(). False: *failure says why. */
bool plan_curves(struct board_plan *plan, const struct plot_request *request, struct chart *chart,
                 struct failure *failure);

/* Divides the runs into series and facets. Leaves out the variants that only repeat others, or that
 * find no room, and says so in the chart. The runs must have their answer. */
void plan_group(struct board_plan *plan, struct chart *chart);

#endif
