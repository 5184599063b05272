/* Plots of a database. Each kind has a file NAME.c, which reads the data into a chart, and a
 * gnuplot script NAME.gp, which draws the chart. A new kind also needs one line in plot.c.
 * A kind that only chooses options of another one is a row in presets.c. */
#ifndef CONCLAVE_PLOT_PLOT_H
#define CONCLAVE_PLOT_PLOT_H

#include "analysis/plot/canvas.h"
#include "analysis/plot/overlay.h"
#include "analysis/plot/source.h"

#define PLOT_METRICS_MAX 6u

enum plot_style { STYLE_BOX, STYLE_HISTOGRAM, STYLE_CDF, STYLE_TAIL };

enum plot_curves {
    CURVES_IF_USEFUL,    /* else the variants are rows */
    CURVES_OVER_SETTING, /* --x, or a varied one */
    CURVES_OVER_SIZE     /* of the cluster, however it was set; with guides for its growth */
};

struct plot_request {
    enum plot_curves curves;    /* of the plot `overview` */
    enum plot_style style;      /* of the plot `distribution` */
    bool has_style;             /* the user has chosen it */
    const char *const *metrics; /* --metric, in order */
    unsigned metric_count;
    bool has_usual_metric; /* a preset has chosen it, and not the user */
    const char *x, *y;     /* --x and --y, or NULL */
    const char *series;    /* --series, or NULL */
    enum interval_kind interval;
    bool has_interval;           /* as in struct view */
    const char *const *variants; /* --variant, ended by NULL; NULL: all */
    bool one_run;                /* --run is given */
    int64_t run;                 /* the id after --run */
    const char *path;            /* of the database, for plots that repeat a run; or NULL */
    bool has_seed;               /* --seed is given */
    int64_t seed;
    const char *title, *x_label; /* NULL: the usual one; "": none */
    const char *const *y_labels; /* one for each panel; the last one also for further panels */
    unsigned y_label_count;
    enum chart_log x_log, y_log;
    const char *x_range;         /* A..B, or NULL */
    const char *const *y_ranges; /* like `y_labels` */
    unsigned y_range_count;
    const char *const *labels; /* VARIANT=TEXT */
    unsigned label_count;
    const struct overlay *overlay; /* or NULL */
    bool prefers_seed; /* like `has_seed`, but a variant without that seed shows its first one */
    /* Runs that are already read; or NULL. With them, only a plot over time takes `variants`. */
    const struct plot_source *source;
};

struct plot_preset {
    const struct plot_kind *kind;
    const char *metric;     /* unless --metric is given; NULL: that of metric_choose() */
    const char *with_start; /* replaces it if no run has a re-election; or NULL */
    enum plot_style style;
    enum plot_curves curves;
    enum chart_log log; /* of both axes, unless --log is given */
};

struct plot_kind {
    const char *name;
    const char *about;
    const char *script;   /* the text of NAME.gp; NULL: build() chooses it */
    unsigned metrics_max; /* how often --metric can be given; 0: not at all */
    bool takes_x, takes_y, takes_style, takes_series;
    bool has_intervals;  /* of means, so it takes --interval */
    bool needs_all_runs; /* it takes no --run */
    bool in_panels;      /* each --metric gets a panel */
    bool logs_y;         /* the y axis can be logarithmic */
    bool has_scales;     /* it takes ranges, an overlay, and a logarithmic x axis */
    bool names_variants; /* it takes labels */
    bool over_time;      /* it shows single runs, and takes --seed and --x-range */
    /* Fills the chart, or calls chart_empty() with the reason why there is nothing to draw. There
     * is at least one run. False: *failure says why. */
    bool (*build)(struct database *database, struct plot_runs *runs,
                  const struct plot_request *request, struct chart *chart, struct failure *failure);
    struct plot_preset preset; /* for a kind without build() */
};

extern const struct plot_kind *const plot_kinds[]; /* all kinds; ends with NULL */

/* The kind with this name, or NULL. */
const struct plot_kind *plot_find(const char *name);

/* Reads the data of a plot. False: *failure says why. If there is nothing to draw, chart->empty has
 * the reason. Call chart_free() in any case. */
bool plot_build(const struct plot_kind *kind, struct database *database,
                const struct plot_request *request, struct chart *chart, struct failure *failure);

/* An output format of a picture. */
struct plot_format {
    const char *name; /* the ending of the file name, such as "svg"; "terminal" for the screen */
    enum canvas_medium medium;
    enum output_kind output; /* OUTPUT_GNUPLOT: write the gnuplot program itself */
    struct canvas_size size;
};

/* The format with this name or, if `name` has a dot, with this ending. NULL: unknown. */
const struct plot_format *plot_format_find(const char *name);

/* Writes the whole gnuplot program: terminal, data, style and script. The program uses no files. */
void plot_write_program(const struct plot_kind *kind, const struct chart *chart,
                        const struct plot_format *format, FILE *out);

/* Draws the chart with gnuplot, or writes the gnuplot program for the format `gp`. */
bool plot_draw(const struct plot_kind *kind, const struct chart *chart,
               const struct plot_format *format, FILE *out, struct failure *failure);

/* ---- The ranges and the overlay of a request: wishes.c --------------------------------------- */

/* What --log says about this axis. Without it, a range or an overlay with a 0 keeps the axis
 * linear; else it is `usual`. */
enum chart_log wishes_log(const struct plot_request *request, enum overlay_column axis,
                          enum chart_log usual);

/* Changes a finished chart as the user wishes: the points of an overlay, and the ranges of the
 * axes. False: a value does not fit its axis, and *failure says why. */
bool wishes_apply(struct chart *chart, const struct plot_request *request, struct failure *failure);

/* Sets the axis `name` to the range A..B. False: *failure says why. */
bool wishes_set_range(struct chart *chart, struct chart_axis *axis, char name, const char *text,
                      struct failure *failure);

#endif
