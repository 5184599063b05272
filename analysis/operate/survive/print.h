/* Writes surveys to standard output. Call surveys_check() afterwards. */
#ifndef CONCLAVE_SURVIVE_PRINT_H
#define CONCLAVE_SURVIVE_PRINT_H

#include "analysis/base/grid.h"
#include "analysis/operate/survive/answer.h"
#include "analysis/runner/assumptions.h"

#define SURVEYS_MAX (GRID_COLUMNS_MAX - 1u)

struct surveys {
    struct survey list[SURVEYS_MAX]; /* one for each variant */
    unsigned count;
    const char *path; /* of the scenario, for commands */
    struct arena *arena;
};

/* Lists the kinds of cases that at least one variant has, and returns their number. */
unsigned surveys_kinds(const struct surveys *all, enum case_kind kinds[CASE_KIND_COUNT]);

/* The worst outage of each kind of case, and the stalls, with a column for each variant. The table
 * borrows `alignment`. */
struct grid surveys_side_by_side(const struct surveys *all, char alignment[GRID_COLUMNS_MAX + 1]);
struct assumptions surveys_assumptions(const struct surveys *all);

struct survey_style {
    bool several, markdown, details;
};

/* Prints and flushes one variant. If it is one of `several`, the table of its cases appears only
 * with `details`. */
void surveys_print_one(const struct surveys *all, const struct survey *survey,
                       struct survey_style style);
/* Follows the last of several variants. */
void surveys_print_comparison(const struct surveys *all, bool markdown);
void surveys_print_json(const struct surveys *all);
/* The same keys, into an open object. */
void surveys_write_json(struct json *j, const struct surveys *all);

/* plot.c: the ending of `path` names the format. False: *failure says why. */
bool survive_draw(const struct surveys *all, const char *path, FILE *file, struct failure *failure);

#endif
