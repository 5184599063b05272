/* The settings that the user has changed, which are the first suspects for any problem. */
#ifndef CONCLAVE_EXPLAIN_CHANGES_SUSPECTS_H
#define CONCLAVE_EXPLAIN_CHANGES_SUSPECTS_H

#include "analysis/explain/changes/remedies.h"

struct suspect {
    struct tune_setting setting;
    /* For a safety or placement setting: what is lost if it is weakened. Else NULL. */
    const char *weakened;
};

struct suspects {
    struct suspect *list; /* of the whole cluster */
    unsigned count;
    /* Restores all defaults except safety and placement settings, on all members. NULL: there are
     * none to restore. */
    const struct remedy *defaults;
    const struct remedy *equal; /* only makes the members equal; NULL: they are */
};

/* Finds the suspects, and adds remedies for them: each one back to its default, values in between,
 * equal settings on all members, all of that together, and other values of each setting that a
 * warning names. The list's arena owns everything. */
void suspects_find(struct suspects *suspects, struct remedies *list,
                   const struct scenario *scenario);

/* The suspect that is farthest from its default, if that is ten times or more; else NULL. */
const struct tune_setting *suspects_extreme(const struct suspects *suspects);

#endif
