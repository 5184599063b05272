/* The changes that a review proposes: the search's choice, and then its additions. Each one has run
 * together with those before it. */
#ifndef CONCLAVE_REVIEW_CHANGES_H
#define CONCLAVE_REVIEW_CHANGES_H

#include "analysis/operate/review/steps.h"
#include "analysis/operate/survive/survey.h"

#define CHANGES_SHOWN 3u

struct review;

/* The search's arena owns the texts. */
struct change {
    const struct candidate *candidate;  /* with this change and the earlier ones */
    const struct fix_changes *settings; /* of this change alone */
    const char *name;                   /* "failsafe_mode true" */
    const char *reason;                 /* what it does and costs, in sentences */
    const char *source;                 /* who recommends it; or NULL */
    enum problem_kind problem;          /* that it is against */
    unsigned trial;                     /* of the search, whose runs have that problem */
    /* The user must decide: it is a trade-off, or the system accepts the problem by design. */
    bool is_optional;
    unsigned number; /* from 1; changes and options count apart */
    struct change_steps steps;
};

struct changes {
    struct change list[1 + ADDITIONS_MAX];
    unsigned count;
};

/* Fills in review->changes, after adviser_add_adjustments(). */
void changes_list(struct review *review);

/* The number of changes that are not optional. */
unsigned changes_needed(const struct changes *changes);
/* The change that fixes the finding; or NULL. */
const struct change *changes_find(const struct changes *changes, const struct finding *finding);

#endif
