/* A review in words, for the terminal, the report and JSON. The review's arena owns all texts. */
#ifndef CONCLAVE_REVIEW_ANSWER_H
#define CONCLAVE_REVIEW_ANSWER_H

#include "analysis/operate/review/input.h"
#include "analysis/operate/review/review.h"
#include "analysis/operate/survive/print.h"

struct reviews {
    struct surveys surveys;
    struct review list[SURVEYS_MAX]; /* as many as surveys */
    struct review_input input;
};

#define REVIEW_PREMISE                                                                             \
    "This review assumes that the members can reach and authenticate each other. For an ongoing "  \
    "incident, run `conclave logs` first."

/* The worst problems and their fixes, or "nothing to change". It follows a title and a colon, so it
 * has no capital and no last full stop. */
const char *review_headline(const struct review *r, const struct review_input *input);
/* The lines of the survey, with what only a review says. */
struct advice_lines review_lines(const struct review *r);

/* "Change" or "Option" */
const char *change_kind(const struct change *c);
const char *check_evidence(const struct review *r, enum check check);
const char *check_question(const struct review *r, enum check check);

/* Returns the first line of *text without its line break, and moves *text on; NULL at the end. */
const char *review_next_line(const char **text, struct arena *arena);

/* print.c: prints and flushes one of several variants. reviews_print() then only compares them. */
void reviews_print_variant(const struct reviews *all, const struct review *r);
/* Both write to standard output. `has_page`: the user gets the report, too. */
void reviews_print(const struct reviews *all, bool has_page);
void reviews_print_json(const struct reviews *all);
/* One entry of "checklist". */
void review_json_check(struct json *j, const struct review *r, enum check check,
                       enum check_answer answer, const char *evidence);

#endif
