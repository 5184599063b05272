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

/* headline.c: the worst problems and their fixes, or "nothing to change". It follows a title and a
 * colon, so it has no capital and no last full stop. */
const char *review_headline(const struct review *r, const struct review_input *input);
/* The open questions about whether the cluster can form, as a line; or "". */
const char *review_question(const struct review *r);
/* The findings that are not normal, or those that are; the worst first, and one in each line. */
const char *review_findings(const struct review *r, bool normal);
/* What was not tried or cannot be reported, and the goals that fail; a sentence in each line. */
const char *review_gaps(const struct review *r);
/* What it survives, and at what cost; a sentence in each line. */
const char *review_survival(const struct review *r);

/* "Change" or "Option" */
const char *change_kind(const struct change *c);
/* "failsafe_mode true" */
const char *change_name(const struct review *r, const struct change *c);
/* What the change is for, what it does, and what it costs, in sentences. */
const char *change_reason(const struct review *r, const struct change *c);
/* What the scenario shows with all changes, as a line; or "". */
const char *changes_outcome(const struct review *r);
/* Who recommends it; or NULL. */
const char *change_source(const struct change *c);
/* The options that repeat the review with the change: "--set etcd.pre-vote=true". */
const char *change_options(const struct review *r, const struct change *c);
const char *check_evidence(const struct review *r, enum check check);
const char *check_question(const struct review *r, enum check check);

/* Returns the first line of *text without its line break, and moves *text on; NULL at the end. */
const char *review_next_line(const char **text, struct arena *arena);

/* print.c: both write to standard output. `has_page`: the user gets the report, too. */
void reviews_print(const struct reviews *all, bool has_page);
void reviews_print_json(const struct reviews *all);
/* One entry of "checklist". */
void review_json_check(struct json *j, const struct review *r, enum check check,
                       enum check_answer answer, const char *evidence);

#endif
