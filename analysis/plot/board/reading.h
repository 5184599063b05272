/* Makes a board from the runs of a database. */
#ifndef CONCLAVE_PLOT_BOARD_READING_H
#define CONCLAVE_PLOT_BOARD_READING_H

#include "analysis/plot/board/board.h"
#include "analysis/plot/board/plan.h"

/* Gives the chart its only panel, which is the board, and its notes. False: *failure says why. */
bool board_read(struct database *database, struct board_plan *plan,
                const struct plot_request *request, struct chart *chart, struct failure *failure);

/* ---- Its parts ------------------------------------------------------------------------------- */

struct board_problem {
    struct board_panel panel; /* the share of each cell's runs that had it */
    bool is_unsafe;
    bool is_minor; /* it is rare and not unsafe, or a cell already says "no leader" */
    bool has_rates; /* the panel of the estimated rates replaces this one */
    bool yields_to_rates; /* it is no worse than false failovers */
};

struct board_reading {
    struct database *database;
    const struct board_plan *plan;
    const struct plot_request *request;
    struct chart *chart;
    struct failure *failure;
    struct board *board;
    const uint32_t *places;         /* the cell of each of the plan's runs; or GROUP_NONE */
    const struct scores **scores;   /* of each of these runs */
    const struct caveats *caveats;  /* of each cell */
    struct board_problem *problems; /* those that occurred, the worst first */
    unsigned problem_count;
    struct board_panel outages; /* for the CSV, if the panels of a choice replace them */
};

/* panels.c: chooses the panels, and notes what needs none. False with r->failure. */
bool panels_choose(struct board_reading *r);

/* measures.c: reads a metric. Call table_free() in any case. False with r->failure. */
bool measure_read(const struct board_reading *r, uint32_t metric, struct points *p);
/* Only the values of such points, which no picture shows. */
struct board_panel measure_values(const struct board_reading *r, const struct points *p);
/* Appends the panel of such points, with its notes. */
struct board_panel *measure_add(const struct board_reading *r, const struct points *p);

/* A text of ours in the system's words, which lives in the chart. */
const char *board_words(struct chart *chart, const char *text);

/* failures.c: sets the board's hazards, and the names of the series that have any. */
void failures_find_hazards(const struct board_reading *r);
/* If the x axis or the facets have the designs, their names take the hazards from the series. */
void failures_blame_designs(const struct board_reading *r);
/* Sets r->problems, and counts them in the notes. The board's first panel must be there. */
void failures_count(struct board_reading *r);
/* Whether estimated rates replace the counts of false failovers; and the panel of these rates. */
bool failures_have_rates(const struct board_reading *r);
struct board_panel failures_rates(const struct board_reading *r);

/* faults.c: names each block by what happens in it, if that is one failure of --each-fault.
 * False with r->failure. */
bool faults_describe_blocks(const struct board_reading *r);

/* goals.c: names the missed goals in the notes, and warns of a failure that none of the chosen
 * panels shows. */
void goals_tell_missed(const struct board_reading *r);

/* csv.c: writes the values of the finished board into the chart's CSV. */
void board_write_csv(const struct board_reading *r);

#endif
