/* The one layout of all advice: labelled lines, and a table between them. The search's arena owns
 * all texts.
 *
 *     FAIL     split_brain == 0
 *     Cause    …
 *     Fix      --set workload.guard=fencing
 *                                              now         with the fix
 *       runs that fail split_brain == 0
 *         in your scenario                     200 of 200  0 of 200
 *       write outage after a crash (median)    16 s        16 s
 *     Cost     …
 */
#ifndef CONCLAVE_ADVISER_PRINT_H
#define CONCLAVE_ADVISER_PRINT_H

#include "analysis/adviser/line_labels.h"
#include "analysis/adviser/of_run.h"
#include "analysis/adviser/words.h"
#include "analysis/base/grid.h"

#define ADVICE_LINES_MAX (24u + RIVALS_MAX)
#define SHOWN_CANDIDATES_MAX 5u

/* All zero: no lines, and no table. */
struct advice_lines {
    struct advice_line {
        enum line_label label;
        const char *text; /* it has no last full stop, and no line break */
    } all[ADVICE_LINES_MAX];
    unsigned count;
    unsigned before_grid; /* so many lines stand above the table */
    unsigned printed;     /* by advice_print_ahead() */
    /* the table omits the stress tests that the choice passes, except the more severe faults */
    bool is_brief;
    bool omits_keep;                 /* the settings can stay, but the user must still act */
    const struct candidate *shorter; /* its column has that heading; or NULL */
    struct grid grid;
};

/* A value that a command has measured itself. */
struct value_line {
    const char *label;
    struct phrase cells[SHOWN_CANDIDATES_MAX]; /* by candidate */
};

/* Adds nothing for an empty text. A further line joins those with the same label. */
void advice_add_line(struct advice_lines *lines, enum line_label label, const char *text);

/* What is wrong, or that nothing is. */
void advice_add_verdict(struct advice_lines *lines, struct advice_search *search);
/* What to change, or why Conclave names no change. */
void advice_add_fix(struct advice_lines *lines, struct advice_search *search);
/* The table of these candidates: their problems, and then the values. */
void advice_add_grid(struct advice_lines *lines, struct advice_search *search,
                     struct candidate *const *candidates, unsigned candidate_count,
                     const struct value_line *values, unsigned value_count);
/* What the choice costs and leaves, and what was not tried. */
void advice_add_caveats(struct advice_lines *lines, struct advice_search *search);

/* How many runs of the choice have this mark of the summary, and the seed of the first. */
const char *advice_mark_words(struct advice_search *search, enum problem_topic topic);

/* `out` is text_out(), or a stream of a builder. */
void advice_print_lines(FILE *out, const struct advice_lines *lines);

/* Prints and flushes the lines so far, while the table is still being measured.
 * advice_print_lines() then prints the rest. */
void advice_print_ahead(FILE *out, struct advice_lines *lines);

/* "Fix: …", without a full stop. */
const char *advice_line_words(struct advice_search *search, const struct advice_line *line);
/* The lines from `first` to before `end` as sentences, "Fix: …. Cost: ….", with `between` them. */
const char *advice_sentences(struct advice_search *search, const struct advice_lines *lines,
                             unsigned first, unsigned end, const char *between);

/* What was not tried against these findings: the longer timeouts that no candidate
 * had; "" if they cannot help. */
const char *advice_longer_timeouts(struct advice_search *search, uint64_t findings);

#endif
