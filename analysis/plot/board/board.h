/* A board is the body of the plot `overview` and of its presets: panels that show the
 * same variants, as rows or as curves. It has all values and words, but no size. reading.h makes
 * it, and rows.c and curves.c lay it out for the width of a sheet. All of it lives in the chart. */
#ifndef CONCLAVE_PLOT_BOARD_H
#define CONCLAVE_PLOT_BOARD_H

#include "analysis/plot/chart.h"
#include "analysis/plot/sheet.h"

#define BOARD_PANELS_MAX 24u /* for the metrics, and for every kind of failure */
#define BOARD_GUIDES 3u
#define BOARD_SHAPES 6u
#define BOARD_ENDS_MAX 8u /* with more curves, the ends have no texts */

enum cell_state {
    CELL_ABSENT,    /* there is no such variant */
    CELL_EMPTY,     /* its runs have no value; `text` says why */
    CELL_NO_LEADER, /* none of its runs elected a leader */
    CELL_VALUE
};

struct board_dot {
    double value;
    bool is_hollow; /* its run had split brain */
};

/* What a panel shows of one variant. Values are in the base unit. */
struct board_cell {
    enum cell_state state;
    double value, low, high;      /* with its interval; NAN without a value */
    const struct board_dot *dots; /* the values behind `value`, ascending; only in rows */
    unsigned dot_count;
    const char *text;   /* "1.13 s", "16 of 40" */
    double size;        /* the mean one of a problem, in the runs that had it; or NAN */
    const char *detail; /* that size in words, such as "28 s"; or "" */
    const char *sign;   /* beside its point: "≥" for a bound, "†" if it is not fully tested */
    double limit;       /* of an objective; or NAN */
    const char *limit_style;
    bool fails;           /* that objective */
    bool is_chosen;       /* by the board's answer */
    bool is_hollow;       /* some run had split brain */
    bool may_look_better; /* because of that split brain, so a "!" follows its value */
    bool is_bound;        /* its value is a lower bound */
    bool has_interval;    /* else `low` and `high` are only its value again */
    unsigned runs;        /* that gave its value */
};

extern const struct board_cell absent_cell;

struct board_point { /* of an overlay; in rows, `x` is the value, and `y` counts the rows from 1 */
    double x, y;
    const char *style;
};

struct board_range { /* the user's; both 0: the data choose it */
    double from, to;
};

struct board_panel {
    const char *title, *gloss;
    const struct metric_info *metric; /* NULL: the share of each row's runs with a problem */
    struct board_cell *cells;         /* see board_cell() */
    const char *problem, *fill;       /* its name follows "runs with"; the colour of its cells */
    const char *size_name;            /* of that problem: "time" or "count"; or NULL */
    bool shows_means;                 /* and not percentiles or maxima */
    bool pools_events;                /* a dot is an event such as a failover, and not a run */
    bool uses_student;                /* for its intervals */
    bool lacks_interval;              /* a cell has too few values for one */
    bool is_logarithmic;
    bool has_guides; /* for growth with n, n log n and n² */
    struct board_range range;
    struct board_point *overlay;
    unsigned overlay_count;
};

struct board_series {
    const char *name;       /* "" for the only curve */
    const char *timeout;    /* of a row, if the rows have unequal ones; or NULL */
    const char *colour;     /* "#RRGGBB" */
    unsigned letter, shape; /* of its marker, in a terminal and elsewhere; from 0 */
};

struct board_facet {     /* or a block of rows */
    const char *heading; /* "" for the only one */
    const char *remark;  /* on a block; or "" */
    const char *colour;  /* of all its series; or NULL */
};

/* ---- The strip below curves, which counts the runs with a problem ---- */

struct strip_problem {
    const char *title, *gloss; /* its heading */
    const char *name;          /* follows "runs with" */
    const char *fill;          /* "#RRGGBB" */
    bool counts_runs;          /* else its cells have only verdicts */
};

struct strip_cell {
    const char *text; /* the number of runs; NULL: nothing is drawn */
    double share;     /* of the cell's runs */
    bool is_verdict;  /* on all runs together, so `share` counts none */
};

struct strip_row { /* one for each problem, and each series that had it */
    const struct strip_problem *problem;
    unsigned series;
    struct strip_cell *cells; /* for each facet, those of all values of x */
};

struct board_strip {
    struct strip_problem *problems; /* those that a row shows, the worst first */
    unsigned problem_count;
    struct strip_row *rows;
    unsigned row_count; /* 0: the board has no strip */
};

struct board {
    bool has_curves;
    bool has_answer; /* its x axis is the timeout, and a ring marks the choice */
    struct board_strip strip;
    struct board_panel panels[BOARD_PANELS_MAX];
    unsigned panel_count;
    struct board_series *series; /* the curves of a facet, or the rows of a block */
    unsigned series_count;
    const char *series_heading; /* what their names leave out; or NULL */
    struct board_facet *facets;
    unsigned facet_count;
    unsigned facet_columns; /* so many successive facets differ only in one factor */
    struct chart_axis x;    /* of curves, with a mark for each value; rows have only a label */
    unsigned x_count;       /* 1 for rows */
    bool joins_points;      /* something lies between two values of x */
    const char *no_leader, *never_elects; /* the short and the long words for CELL_NO_LEADER */
    bool is_bare;          /* the user named its metrics, so only the notes count problems */
    bool shows_untested;   /* such cells have all runs that did not test the scenario */
    bool describes_faults; /* each block has one failure, and says what that does */
    bool omits_runs;       /* some of the chosen runs are in no cell */
    bool divides_variants; /* a cell has only a part of a variant's runs */
    double timeout;        /* its place on an axis of fault lengths; or 0 */
};

unsigned board_cell_count(const struct board *b);
struct board_cell *board_cell(const struct board *b, const struct board_panel *p, unsigned facet,
                              unsigned series, unsigned x);
const char *board_colour(const struct board *b, unsigned facet, unsigned series);
bool cell_has_value(const struct board_cell *cell);
/* Whether its curves have texts at their ends. */
bool board_has_ends(const struct board *b);
/* Whether the panel has anything to show of a series in a facet. */
bool board_shows(const struct board *b, const struct board_panel *p, unsigned facet,
                 unsigned series);
bool board_shows_facet(const struct board *b, const struct board_panel *p, unsigned facet);

/* The height of a guide at n. */
double board_guide(unsigned guide, double n);
extern const char *const board_guide_names[BOARD_GUIDES];

/* ---- Layout; lengths are those of sheet.h ---------------------------------------------------- */

/* The width that suits the board, and the least one at which no texts touch. */
double board_usual_width(const struct board *b);
double board_least_width(const struct board *b, const struct sheet *s);
/* Its usual height; or its least one if the sheet has a height. */
double board_height(const struct board *b, const struct sheet *s);
/* Writes gnuplot's commands for a multiplot. */
void board_write(const struct board *b, const struct sheet *s, double top, double height);

#endif
