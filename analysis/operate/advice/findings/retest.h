/* Validates fixes: each one runs with new seeds (fix/retest.h), with the failures that it is meant
 * to fix, and in the user's scenario. Then the fixes run together. A function with a `failure`
 * returns false if *failure says why. */
#ifndef CONCLAVE_ADVICE_FINDINGS_RETEST_H
#define CONCLAVE_ADVICE_FINDINGS_RETEST_H

#include "analysis/operate/advice/findings/findings.h"

/* Fills in c->last, once. `c` is a candidate of one->search that is meant to fix the finding. */
bool findings_retest_fix(struct findings *f, const struct finding *one, struct fix *c,
                         struct failure *failure);
/* The same for a candidate that fixes no problem of the runs: a warning or the user's options ask
 * for it. It only must add no problem to the scenario. */
bool findings_retest_choice(struct findings *f, struct fix *c, enum problem_kind against,
                            struct failure *failure);
/* Lets the finding's open search look for fixes, each of which must pass its retests. */
bool findings_search(struct findings *f, const struct finding *one, struct failure *failure);
/* The same for the finding's goal. Sets one->fix, and one->is_minor if it is another finding's. */
bool findings_search_goal(struct findings *f, struct finding *one, struct failure *failure);

#define ADVICE_FIXES_MAX 16u

/* Fixes that users apply together. All zero: none yet. */
struct advice_set {
    struct fix_changes changes;
    const struct finding *fixed[ADVICE_FIXES_MAX]; /* NULL: a fix without a finding */
    unsigned count, fix_count;                     /* one fix can serve several findings */
    enum problem_kind problem;                     /* the worst one that they are meant to fix */
    struct retests last;                           /* of all changes in the user's scenario */
    uint32_t remains; /* PROBLEM_BIT() of each problem of any of the runs */
};

/* Adds a retested fix if the scenario accepts all changes together, if each fix still helps, and if
 * they add no severe problem. *fits says whether it did. Its values replace earlier ones. `one` can
 * be NULL. */
bool advice_set_add(struct advice_set *set, struct findings *f, const struct finding *one,
                    const struct fix *c, bool *fits, struct failure *failure);
/* *helps: runs show that the changes of the set fix this finding, too. Later fixes must then keep
 * that so. */
bool advice_set_fixes(struct advice_set *set, struct findings *f, const struct finding *one,
                      bool *helps, struct failure *failure);

#endif
