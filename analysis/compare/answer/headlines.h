/* The lines above a grid: for each mark of its cells, which variants have it, and under which
 * conditions. They count nothing. Text, Markdown and the report lay out the same lines. */
#ifndef CONCLAVE_COMPARE_ANSWER_HEADLINES_H
#define CONCLAVE_COMPARE_ANSWER_HEADLINES_H

#include "analysis/compare/answer/marks.h"
#include "analysis/compare/answer/naming.h"
#include "scenarios/language/text/arena.h"

#define HEADLINE_ENTRIES_MAX 5u /* the last one then stands for all further variants */

struct headline {
    const char *label; /* "Split brain" */
    bool is_failure;   /* false for "Split brain: none" */
    /* Such as `raft and bully with 5% to 30% loss`, in the order of the table. These are plain
     * texts with users' names in them. There is at least one. */
    const char *entries[HEADLINE_ENTRIES_MAX];
    unsigned count;
};

/* The failures, worst first; split brain has a line even if no run had it. */
struct headlines {
    struct headline all[FAILURE_MARK_COUNT];
    unsigned count;
};

/* No lines unless a factor is a condition, and a cell has a failure or a star. Needs the answer's
 * facts, factors and outcome. All texts live in the arena. */
struct headlines headlines_find(struct arena *arena, const struct answer *answer);
/* "raft with 0% to 10% loss; lease with 20% loss": who has the stars. NULL if there are none.
 * `naming` can be NULL. */
const char *headlines_of_stars(struct arena *arena, const struct answer *answer,
                               const struct naming *naming);
/* For the title of a plot: a line for the worst failure, and further unsafe ones that have room.
 * NULL if no cell has a failure, or no factor is a condition. */
const char *headlines_title(struct arena *arena, const struct answer *answer,
                            const struct naming *naming);

/* The entries of a line, with semicolons between them. */
const char *headline_joined(struct arena *arena, const struct headline *line);

#endif
