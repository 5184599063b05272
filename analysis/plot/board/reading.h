/* Makes a board from the runs of a database. */
#ifndef CONCLAVE_PLOT_BOARD_READING_H
#define CONCLAVE_PLOT_BOARD_READING_H

#include "analysis/plot/board/board.h"
#include "analysis/plot/board/plan.h"

/* Gives the chart its only panel, which is the board, and its notes. False: *failure says why. */
bool board_read(struct database *database, struct board_plan *plan,
                const struct plot_request *request, struct chart *chart, struct failure *failure);

/* ---- Its parts ------------------------------------------------------------------------------- */

struct board_reading {
    struct database *database;
    const struct board_plan *plan;
    const struct plot_request *request;
    struct chart *chart;
    struct failure *failure;
    struct board *board;
    const uint32_t *places;        /* the cell of each of the plan's runs; or GROUP_NONE */
    const struct scores **scores;  /* of each of these runs */
    const struct caveats *caveats; /* of each cell */
    const struct verdict *verdict; /* NULL for rows */
    const struct causes *causes;   /* of the outages; see faults.c */
};

/* panels.c: chooses the panels, and notes what needs none. False with r->failure. */
bool panels_choose(const struct board_reading *r);

/* measures.c: reads a metric. Call table_free() in any case. False with r->failure. */
bool measure_read(const struct board_reading *r, uint32_t metric, struct points *p);
/* Appends the panel of such points, with its notes. */
struct board_panel *measure_add(const struct board_reading *r, const struct points *p);

/* A time in the unit of the panel's longest one. */
struct phrase measure_time(double seconds, bool is_bound, double longest);

/* A text of ours in the system's words, which lives in the chart. */
const char *board_words(struct chart *chart, const char *text);

/* failures.c: gives curves their strip, and rows a panel for each failure that occurred.
 * The first panel must be there, if the board gets one for a metric. Returns whether split brain
 * was possible, but did not occur. */
bool failures_add(const struct board_reading *r);
/* A cell of such a panel: "3 of 40". */
struct board_cell share_cell(struct chart *chart, unsigned hits, unsigned runs);

/* faults.c: sets r->causes. False with r->failure. */
bool faults_read(struct board_reading *r);
/* Says what happens in each block, if that is one failure of --each-fault.
 * False with r->failure. */
bool faults_describe_blocks(const struct board_reading *r);
/* Whether several faults differ in their downtime, so that each gets a block.
 * The first panel must be there. */
bool faults_have_blocks(const struct board_reading *r);
/* Adds these blocks if rows begin with the downtime, or a panel for the runs in which the only
 * fault began an outage. That moves the cells, so all panels must be there. */
void faults_split(struct board_reading *r);
/* measures.c: gives the cell its dots. */
void measure_take_dots(const struct board_reading *r, const struct run_value *values, size_t all,
                       struct board_cell *cell);

/* csv.c: writes what the finished board draws into the chart's CSV. */
void board_write_csv(const struct board_reading *r);

/* key.c: explains the marks of the finished panels in the footer. */
void key_write(const struct board *b, struct chart *chart);

#endif
