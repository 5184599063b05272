/* The estimated rates of false failovers in a plot. They replace the counts of the runs, which are
 * too short to show a rate near the limit. All rates are per day. */
#ifndef CONCLAVE_PLOT_RATES_H
#define CONCLAVE_PLOT_RATES_H

#include "analysis/plot/caveats.h"
#include "analysis/rate/rule.h"

#define RATES_NAME "false failovers per day" /* in the CSV */
#define RATES_NO_ESTIMATE "no estimate"
#define RATES_LIMIT_STYLE "linecolor rgb needless_colour linewidth 1 dashtype solid"

bool rates_are_about(const struct metric_info *metric);
/* Whether some variant has an estimate, and something can disturb it. */
bool rates_exist(const struct answer *answer);
/* The rate of the variant with these runs. NULL if it has none, or if they are only some of its
 * runs. */
const struct rate *rates_find(const struct plot_runs *runs, const struct caveats *caveats);
/* The limit that gives all rates their unit, as in the tables. */
struct rate_limit rates_unit(const struct answer *answer);
/* 0 if the variants have different limits. */
double rates_common_limit(const struct answer *answer);
/* Whether the tables give its value, and not "<1/year" or "none found". */
bool rates_have_number(const struct answer *answer, const struct rate *rate);

/* Every plot that shows rates calls this. */
void rates_note(struct chart *chart);

/* Writes gnuplot's commands that shade the rates above the limit, along the axis 'x' or 'y'. */
void rates_write_excess(FILE *out, char axis, double limit, bool has_words);

#endif
