/* The contents of a picture, for gnuplot and for CSV: its title, axes, legend and caption, and the
 * numbers and blocks of rows that its script draws. A chart has no size; frame.h lays it out.
 *
 * A name or title from the user cannot run a gnuplot command. It is written as a double-quoted
 * string with octal escapes, or as a quoted cell of a data block. */
#ifndef CONCLAVE_PLOT_CHART_H
#define CONCLAVE_PLOT_CHART_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "analysis/base/builder.h"
#include "analysis/base/output_kinds.h"
#include "analysis/variants/view.h"
#include "scenarios/language/text/wording.h"
#include "sim/metrics.h"

#define CHART_COLOURS 8u /* of style.gp */
#define CHART_LOOKS 24u  /* beyond its colours, style.gp combines them with other shapes */
#define CHART_PANELS_MAX 6u
#define CHART_SETUPS 5u

struct chart_mark {
    double at;
    const char *text;
    const char *remark; /* what is unsafe, below the name of a row; or NULL */
    const char *colour; /* of that name, "#RRGGBB"; NULL: COLOUR_INK */
};

enum chart_marks {
    MARKS_ROUND,  /* round numbers, as many as fit */
    MARKS_VALUES, /* the given numbers; only on a board */
    MARKS_NAMES   /* the given names, 1 apart; each has its text */
};

struct chart_axis {
    const char *label; /* or NULL */
    double from, to;   /* at the left or the bottom, and at the other end */
    bool logarithmic;
    double zero; /* a place left of the logarithmic scale, which has the label 0; 0: none */
    enum chart_marks kind;
    struct chart_mark *marks;
    unsigned mark_count;
    enum metric_unit unit; /* of an axis with numbers, for the user's ranges and points */
    double factor;         /* from the base unit to places on the axis */
    bool has_units;        /* its numbers have the unit, and its label has none */
    bool has_rates;        /* false failovers a day, whose numbers read "1/month" */
    bool shows_rest;       /* the place of a share is what it lacks to 100 % */
};

enum tag_place {
    TAG_ABOVE,
    TAG_ON,     /* x NAN: in the middle of the panel */
    TAG_BESIDE, /* at the right if there is room */
    TAG_LEFT,
    TAG_CORNER /* at a free corner of its point; without one, it is left out */
};

/* A short text that belongs to a place. */
struct chart_tag {
    double x, y;
    const char *text;
    enum tag_place place;
    const char *style; /* gnuplot's words after `textcolor`; or NULL */
};

/* A point that the script does not draw. */
struct chart_dot {
    double x, y;
    const char *style; /* in gnuplot's words */
    const char *signs; /* stand beside its place, instead of a symbol; or NULL */
};

/* Half of an error bar: from the estimate to one end of its interval. */
struct chart_bar {
    double x, y, end_x, end_y;
};

/* The script runs once for each panel. Lengths are in em, the size of the font. */
struct chart_panel {
    size_t begin;        /* of its part of the program */
    const char *heading; /* or NULL */
    struct chart_axis x, y;
    double height, least_height, least_width; /* between the axes */
    double right;                             /* room for what the script draws there */
    struct chart_tag *tags;
    unsigned tag_count;
    struct chart_dot *dots;
    unsigned dot_count;
    struct chart_bar *bars; /* the script draws them; one that leaves the axes gets an arrowhead */
    unsigned bar_count;
    struct chart_bar *lines; /* that the script draws between points; TAG_CORNER avoids them */
    unsigned line_count;
    const char *metric;        /* the name of what the y axis shows; or NULL */
    const struct board *board; /* the panel is this, and has no axes of its own; or NULL */
};

struct chart_entry { /* of the legend */
    const char *text;
    /* Its sample: gnuplot's words for the style of a line, a point or a box. Each can be NULL. */
    const char *line, *point, *box;
    const char *letter; /* its sample for strips_print(); or NULL */
};

struct chart_label {
    const char *given; /* VARIANT=TEXT */
    bool used;
};

enum chart_log { LOG_AUTOMATIC, LOG_NO, LOG_YES };

struct chart {
    struct builder program_builder, csv_builder;
    const char *program_text, *csv_text; /* after chart_finish() */
    size_t program_size, csv_size;
    FILE *program, *csv; /* NULL after chart_finish() */
    struct arena arena;  /* for the texts of the chart and of its plot */
    bool in_csv;         /* rows go to the CSV until the next chart_block() */
    bool has_caveats;    /* the CSV has the columns of chart_caveat_cells() */
    bool has_columns;    /* the CSV has its header */
    unsigned column;     /* of the open row */
    const char *empty;   /* the reason why there is nothing to draw, or NULL */
    const char *warning; /* how the plot differs from the request, or NULL */
    const char *missing; /* see missing_runs_read() */
    const char *title;   /* or NULL */
    const char *subject; /* the title if the scenario has none; or NULL */
    const char *scenario; /* its title, which stands below the answer; or NULL */
    /* The line below the title is the first of these that fits; each can be NULL. */
    const char *setups[CHART_SETUPS];
    const char *omission; /* which variants the picture leaves out; or NULL */
    enum interval_kind interval;
    const char *experiment, *notes; /* the sentences of the caption; each can be NULL */
    const char *answer;             /* see answer_quote(); or NULL */
    /* The caution that a shorter timeout, which looks better, has too many false failovers. NULL if
     * none has, or once the plot shows the rates. */
    const char *hidden_rates;
    /* The answer's objection to variants that the user's own view could favour; or NULL. */
    const char *objection;
    const char *title_warning;      /* the title's words, if they must outlast it; or NULL */
    const char **cautions;          /* see chart_caution() */
    unsigned caution_count;
    const char *legend_heading; /* what the names of the variants leave out; or NULL */
    struct chart_entry *legend;
    unsigned legend_count;
    const char *shades[CHART_LOOKS]; /* "#RRGGBB" replaces the colour of a look; or NULL */
    bool is_dotted[CHART_LOOKS];     /* its series is unsafe */
    struct chart_panel panels[CHART_PANELS_MAX];
    unsigned panel_count;
    /* If each panel shows another metric: that of the open panel. The CSV then has a column
     * `metric`, and the panels can stand side by side. Otherwise NULL. */
    const struct metric_info *panel_metric;
    const struct strips *strips; /* of a plot over time; or NULL */
    bool limits_legend;          /* unless its height is given, the panel grows with the legend */
    bool wide;                   /* it is made for a screen or a whole page, not for one column */
    bool has_large_letters;      /* it has few texts, and can stay legible on a phone */
    const char *script;          /* NULL: that of the kind of plot */
    struct wording wording;      /* of the texts, but not of their arguments */
    struct chart_label *own_labels;
    unsigned own_label_count;
    bool axes_may_change; /* after the data are written, so a line can have both ends outside */
    uint64_t left_out;    /* number of runs that were ignored because they are stored twice */
};

void chart_begin(struct chart *chart);
/* Closes both texts. */
void chart_finish(struct chart *chart);
void chart_free(struct chart *chart);

/* Notes that there is nothing to draw. The reason is a sentence without a full stop, in printf's
 * format. Returns true, because that is no failure. */
bool chart_empty(struct chart *chart, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Returns a text in the system's words, which lives in the chart. */
const char *chart_words(struct chart *chart, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Adds a sentence to the caption, unless that has it. */
void chart_note(struct chart *chart, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Adds an entry to the legend, unless it has an equal one. The texts must live as long as the
 * chart. */
void chart_entry(struct chart *chart, struct chart_entry entry);
void chart_remark(struct chart *chart, const char *text); /* an entry without a sample */
/* A warning, without its full stop, that the comparison is unfair or untested, or that a goal
 * fails. Only these stand below the plot. */
void chart_caution(struct chart *chart, const char *text);
/* What was simulated, and all notes; "" if there is nothing to say. It lives in the chart. */
const char *chart_caption(struct chart *chart);
/* If the present title is a warning, it moves below the plot. */
void chart_replace_title(struct chart *chart, const char *title);
/* Removes the line below the title. */
void chart_omit_setup(struct chart *chart);

/* Begins a panel of the usual height, before its numbers and blocks are written. */
struct chart_panel *chart_panel(struct chart *chart);
void chart_add_tag(struct chart *chart, struct chart_panel *panel, struct chart_tag tag);
/* Records half of an error bar, unless it lacks a coordinate. */
void chart_bar(struct chart *chart, struct chart_panel *panel, struct chart_bar bar);
void chart_mark(struct chart *chart, struct chart_axis *axis, double at, const char *text);
/* An axis for `count` names at 1, 2, 3 …, which chart_mark() adds; `downwards` from the top. */
struct chart_axis chart_names(unsigned count, bool downwards);

/* Sets a variable of the gnuplot program. */
void chart_number(struct chart *chart, const char *name, double value);

/* Begins gnuplot's data block $NAME, up to chart_block_end(). */
void chart_block(struct chart *chart, const char *name);
/* Sends the next rows to the CSV. The columns of chart_caveat_cells() follow `columns`. */
void chart_csv_block(struct chart *chart, const char *columns);
/* Writes the CSV's cells `metric`, `at_least` and `untested_runs`, as far as it has them. */
void chart_caveat_cells(struct chart *chart, bool at_least, unsigned untested);
void chart_csv_row_end(struct chart *chart);
/* A value that is not finite means a missing one. */
void chart_cell(struct chart *chart, double value);
void chart_cell_text(struct chart *chart, const char *text);
/* Writes numbers, and ends the row. */
void chart_row(struct chart *chart, const double *cells, size_t count);
#define CHART_ROW(chart, ...)                                                                      \
    chart_row(chart, (const double[]) {__VA_ARGS__},                                               \
              sizeof((const double[]) {__VA_ARGS__}) / sizeof(double))
/* Ends a series. The next rows belong to the next `index` of the block. */
void chart_series_end(struct chart *chart);
void chart_block_end(struct chart *chart);

/* Writes any bytes as a quoted gnuplot string. */
void chart_quote(FILE *out, const char *text, size_t length);

#endif
