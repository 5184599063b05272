/* The changes that a review proposes: the fixes of its findings and the choice of `tune`, each
 * once, and the most important first. They have run together (findings/retest.h). */
#ifndef CONCLAVE_REVIEW_CHANGES_H
#define CONCLAVE_REVIEW_CHANGES_H

#include "analysis/operate/advice/findings/retest.h"
#include "analysis/operate/review/steps.h"
#include "analysis/operate/survive/survey.h"

#define CHANGES_SHOWN 3u
#define CHANGES_MAX 16u

struct review;

struct change {
    const struct finding *finding; /* that it fixes; NULL: only `tune` asks for it */
    struct fix_search *search;
    const struct fix *fix;
    enum problem_kind problem; /* that it is against */
    /* The user must decide: it is a trade-off, or the system accepts the problem by design. */
    bool is_optional;
    bool is_of_tune; /* its answer gives the reason */
    unsigned number; /* from 1; changes and options count apart */
    struct change_steps steps;
    /* Of the runs with all changes; for an option, also with this and the earlier options. */
    uint32_t remains;
    enum retest_result result;
};

struct changes {
    struct change list[CHANGES_MAX];
    unsigned count;
    struct advice_set needed; /* those that are not optional */
    struct advice_set all;
};

/* Fills in review->changes; the findings must have their fixes. A fix that fails together with an
 * earlier one is dropped. False: *failure says why. */
bool changes_find(struct review *review, struct failure *failure);

/* The number of changes that are not optional. */
unsigned changes_needed(const struct changes *changes);
/* Whether the changes for other problems also fix this one, so that it has none of its own. */
bool changes_also_fix(const struct changes *changes, const struct finding *finding);
/* The change that sets each key of this fix; or NULL. */
const struct change *changes_find_fix(const struct changes *changes, const struct fix *fix);

#endif
