/* A picture over time: strips below each other, which share the time axis. A kind of plot chooses
 * its runs, and adds strips with spans. Labels are placed later, when the width is known. */
#ifndef CONCLAVE_PLOT_STRIPS_H
#define CONCLAVE_PLOT_STRIPS_H

#include "analysis/plot/history.h"
#include "analysis/plot/plot.h"

/* The budget of marks: a strip has at most so many of a kind. Closer ones are merged. */
#define STRIP_COLUMNS 600u

struct strip_curve {
    const char *name;
    double values[STRIP_COLUMNS]; /* at the end of each column; NAN: none */
    int named_at;                 /* the column that gets the name; -1: none */
    bool lags;                    /* it is below the others there */
};

struct strip {
    const char *name;                 /* at its left, or NULL */
    double height;                    /* in lines of text */
    struct spans spans;               /* each kind is sorted by begin */
    struct spans shade;               /* faults behind them */
    double least, most;               /* its scale, for bars and curves; both 0: none */
    const struct strip_curve *curves; /* the last one is what several of the others share */
    unsigned curve_count;
    bool has_total; /* a line of text sums up its outages, so groups of them need no label */
};

struct shown_run {
    const struct plot_run *run;
    const char *name, *label; /* in the picture, and in the CSV */
    struct history history;
};

struct strips { /* everything lives in the chart */
    struct chart *chart;
    struct shown_run *runs; /* valid while the chart is built */
    unsigned run_count;
    double from, to;  /* in s */
    const char *unit; /* of the time axis */
    bool is_observed;
    bool has_leader_rows; /* with SPAN_ACTING */
    bool has_names_above; /* of the lanes, which then get the whole width */
    struct spans faults;  /* those that were named last */
    struct strip *all;
    unsigned count;
    double height;
};

/* Reads the run of --run, or else the runs of at most `runs_max` variants with one seed. NULL:
 * *failure says why. */
struct strips *strips_begin(struct database *database, struct plot_runs *runs,
                            const struct plot_request *request, unsigned runs_max,
                            struct chart *chart, struct failure *failure);
/* Names the faults, unless the strips above have the same. They shade the strips that follow. */
void strips_add_faults(struct strips *s, struct spans faults);
void strips_add(struct strips *s, struct strip strip);
/* A line of text; `brief`, which can be NULL, stands in if it does not fit. */
void strips_add_text(struct strips *s, const char *text, const char *brief);
/* The run's storms and its lane. */
void strips_add_lane(struct strips *s, const struct history *history, const char *name);
/* Makes the panel and the legend. */
void strips_end(struct strips *s, const char *y_label);

bool strips_show(const struct strips *s, const struct span *span);
/* A round number of at least `value`, whose half is round, too. */
double strips_round_up(double value);

/* ---- strips_draw.c --------------------------------------------------------------------------- */

void strips_explain(const struct strips *s);
/* Writes the data for strips.gp. */
void strips_write(const struct chart *chart, const struct panel_box *box, FILE *out);
/* Draws the whole chart with characters. This needs no gnuplot. */
void strips_print(const struct chart *chart, FILE *out);

#endif
