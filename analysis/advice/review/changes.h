/* The changes that a review proposes: the cures of its findings and the choice of `tune`, each
 * once, and the most important first. Each cure was tried alone, against the present settings. */
#ifndef CONCLAVE_ADVICE_REVIEW_CHANGES_H
#define CONCLAVE_ADVICE_REVIEW_CHANGES_H

#include "analysis/advice/review/steps.h"
#include "analysis/advice/survive/survey.h"

#define CHANGES_SHOWN 3u
#define CHANGES_MAX 16u

struct review;

struct change {
    const struct finding *finding; /* that it cures; NULL: only `tune` asks for it */
    struct cures *cures;
    const struct cure *cure;
    enum harm_kind harm; /* that it is against */
    /* The owner must decide: it is a trade, or the system accepts the harm by design. */
    bool is_optional;
    bool is_of_tune; /* its answer gives the reason */
    unsigned number; /* from 1; changes and options count apart */
    struct change_steps steps;
};

struct changes {
    struct change list[CHANGES_MAX];
    unsigned count;
};

/* Fills in review->changes; the findings must have their cures. */
void changes_find(struct review *review);

/* The number of changes that are not optional. */
unsigned changes_needed(const struct changes *changes);
/* The change that sets each key of this cure; or NULL. */
const struct change *changes_find_cure(const struct changes *changes, const struct cure *cure);

#endif
