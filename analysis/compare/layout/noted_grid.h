/* A table with a title above it and notes below it, as text or Markdown. */
#ifndef CONCLAVE_COMPARE_NOTED_GRID_H
#define CONCLAVE_COMPARE_NOTED_GRID_H

#include "analysis/base/grid.h"
#include "analysis/compare/answer/answer.h"

#define NOTED_COLUMNS 80 /* notes are wrapped to this width */

enum grid_form { GRID_AS_TEXT, GRID_AS_MARKDOWN, GRID_AS_HTML };

struct noted_grid {
    enum grid_form form;
    const struct wording *wording;
    const char *title; /* without a colon */
    struct grid grid;
    const char *notes; /* one paragraph, with code in backquotes; or "" */
};

/* A heading in two parts, which text puts on two lines. `top` can be "". */
struct heading {
    const char *top, *bottom;
};

/* Begins a table. Its first column holds names, and `count` columns of values follow. */
struct noted_grid noted_grid_begin(struct arena *arena, enum grid_form form,
                                   const struct wording *wording, const char *first,
                                   const struct heading *headings, unsigned count);
/* Appends a sentence to the notes, in the system's own words. */
void noted_grid_note(struct noted_grid *table, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Writes an empty line and the table, whose form must not be HTML. Text continues in a second part
 * if it is wider than the terminal. */
void noted_grid_write(FILE *out, const struct noted_grid *table);

#endif
