/* The one printer of checks. Each goal, violation, problem and caveat is one record:
 *
 *     FAIL  downtime.max < 1s  is 6.04 s
 *             its details
 *     WARN  storms             1, with 108 rounds
 */
#ifndef CONCLAVE_BASE_CHECK_LIST_H
#define CONCLAVE_BASE_CHECK_LIST_H

#include <stdio.h>

#include "scenarios/language/text/arena.h"

/* In the order of the output. */
enum check_mark {
    MARK_FAIL,
    MARK_UNDECIDED,
    MARK_WARN,
    MARK_SKIP,
    MARK_NOTE,
    MARK_PASS,
    MARK_OK,
    CHECK_MARKS
};

struct check_line { /* the texts are borrowed; all but the subject can be NULL or empty */
    enum check_mark mark;
    const char *subject; /* a goal, a metric, or whole sentences */
    const char *value;
    const char *details; /* lines */
    const char *command; /* what to run next about it; the printer leaves it out */
};

/* Begins as {arena}. */
struct check_list {
    struct arena *arena;
    struct check_line *lines;
    size_t count;
    size_t marked[CHECK_MARKS];
};

void check_list_add(struct check_list *list, struct check_line line);
/* Adds a record for each line of the text that is not empty. */
void check_list_add_each(struct check_list *list, enum check_mark mark, const char *text);
/* Adds one record, unless the text is empty. The lines after the first are its details. */
void check_list_add_text(struct check_list *list, enum check_mark mark, const char *text);
/* Appends lines to the details. */
void check_line_explain(struct arena *arena, struct check_line *line, const char *more);

/* Prints the worst marks first, and otherwise keeps the order. */
void check_list_print(FILE *out, const struct check_list *list, int indent);
/* The command of the first printed record that has one; or NULL. */
const char *check_list_next(const struct check_list *list);

/* Prints "Result: " with a verdict in the colour of the mark, and the rest of that line. */
void check_print_result(FILE *out, enum check_mark mark, const char *verdict, const char *rest);
/* Prints nothing for NULL. */
void check_print_next(FILE *out, const char *command);

#endif
