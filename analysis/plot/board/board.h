/* A board is the body of the plot `overview` and of its presets: panels that show the
 * same variants, as rows or as curves. It has all values and words, but no size. reading.h makes
 * it, and rows.c and curves.c lay it out for the width of a sheet. All of it lives in the chart. */
#ifndef CONCLAVE_PLOT_BOARD_H
#define CONCLAVE_PLOT_BOARD_H

#include "analysis/plot/chart.h"
#include "analysis/plot/sheet.h"

#define BOARD_PANELS_MAX 7u /* for the metrics, and for a problem */
#define BOARD_GUIDES 3u
#define BOARD_SHAPES 6u
#define BOARD_ENDS_MAX 8u /* more curves get a key, and no names at their ends */

enum cell_state {
    CELL_ABSENT,    /* there is no such variant */
    CELL_EMPTY,     /* its runs have no value; `text` says why */
    CELL_NO_LEADER, /* none of its runs elected a leader */
    CELL_VALUE
};

/* What a panel shows of one variant. Values are in the base unit. */
struct board_cell {
    enum cell_state state;
    double value, low, high; /* with its interval; NAN without a value */
    const char *text;        /* "1.13 s", "16 of 40" */
    double size;             /* the mean one of a problem, in the runs that had it; or NAN */
    const char *sign;        /* beside its point: "≥" for a bound, "†" if it is not fully tested */
    double limit;            /* of an objective; or NAN */
    const char *limit_style;
    bool fails;        /* that objective */
    bool is_bound;     /* its value is a lower bound */
    bool has_interval; /* else `low` and `high` are only its value again */
    unsigned runs;     /* that gave its value */
};

extern const struct board_cell absent_cell;

struct board_point { /* of an overlay; in rows, `x` is the value, and `y` counts the rows from 1 */
    double x, y;
    const char *style;
};

struct board_range { /* the user's; both 0: the data choose it */
    double from, to;
};

enum panel_kind {
    PANEL_METRIC,
    PANEL_SHARE, /* of the runs that had a problem */
    PANEL_RATE   /* false failovers a day */
};

struct board_panel {
    enum panel_kind kind;
    const char *title, *gloss;        /* the gloss follows the title; it can be "" */
    const struct metric_info *metric; /* of PANEL_METRIC, and of a rate that the user named */
    struct board_cell *cells;         /* see board_cell() */
    const char *name;                 /* in the CSV */
    const char *problem;              /* its name follows "runs with" */
    const char *size_name;            /* of that problem: "time" or "count"; or NULL */
    const char *fill;                 /* of its bars; NULL: the colours of the rows */
    bool adds_split_brain;            /* its bars continue in red, by that time */
    bool counts_missed_goals;         /* its problem is a failed expectation or step */
    bool is_logarithmic;
    bool has_guides; /* for growth with n, n log n and n² */
    struct board_range range;
    struct board_point *overlay;
    unsigned overlay_count;
    double common_limit; /* of PANEL_RATE, if all variants have the same one; or 0 */
    double period_days; /* of PANEL_RATE: as in struct rate_limit */
};

struct board_series {
    const char *name;       /* "" for the only curve */
    const char *full_name;  /* "Lease (no fencing)"; of a curve also "Bully (split brain)" */
    bool is_unsafe;         /* in some cell */
    const char *colour;     /* "#RRGGBB" */
    unsigned letter, shape; /* of its marker, in a terminal and elsewhere; from 0 */
};

struct board_facet {     /* or a block of rows */
    const char *heading; /* "" for the only one */
    const char *colour;  /* of all its series; or NULL */
};

/* What makes a variant unsafe. All panels show it. */
struct board_hazard {
    const char *name; /* "split brain"; NULL: no run was unsafe */
    double time;      /* with two leaders, as the mean of all runs */
    const char *text; /* that time in words */
    bool is_worse;    /* than split brain, so `name` is not that of the time */
};

struct board {
    bool has_curves;
    const struct board_hazard *hazards; /* by board_index() */
    unsigned choice;                    /* the same index of the chosen variant; or UINT_MAX */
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
    const char **x_hazards; /* " (split brain)" or "" after each name on that axis; or NULL */
    bool joins_points;      /* something lies between two values of x */
    const char *no_leader, *never_elects; /* the short and the long words for CELL_NO_LEADER */
    bool is_bare;          /* the user named its metrics, so no problem gets a panel */
    bool shows_untested;   /* such cells have all runs that did not test the scenario */
    bool describes_faults; /* each block has one failure, and it or a note says what that does */
    bool omits_runs;       /* some of the chosen runs are in no cell */
    bool divides_variants; /* a cell has only a part of a variant's runs */
    double timeout;        /* its place on an axis of fault lengths; or 0 */
};

unsigned board_cell_count(const struct board *b);
unsigned board_index(const struct board *b, unsigned facet, unsigned series, unsigned x);
struct board_cell *board_cell(const struct board *b, const struct board_panel *p, unsigned facet,
                              unsigned series, unsigned x);
const char *board_colour(const struct board *b, unsigned facet, unsigned series);
bool cell_has_value(const struct board_cell *cell);
/* Whether the panel has anything to show of a series in a facet. */
bool board_shows(const struct board *b, const struct board_panel *p, unsigned facet,
                 unsigned series);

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
