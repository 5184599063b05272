/* Whether the drills of a procedure for recovery have covered the reviewed cluster: the settings on
 * which its steps depend, and its version. */
#ifndef CONCLAVE_REVIEW_PROCEDURE_FIT_H
#define CONCLAVE_REVIEW_PROCEDURE_FIT_H

#include "analysis/operate/review/review.h"

struct dependency {
    const char *name;
    const char *matters; /* a clause that says why; or NULL */
    bool is_tried, is_set;
    const struct item *item; /* where the user's files set it; or NULL */
};

struct procedure_fit {
    struct dependency *settings;
    uint32_t setting_count;
    const char *untried_version;     /* of the system or its store: `etcd 3.4`; or NULL */
    const struct item *version_item; /* where the user's files show it; or NULL */
    bool fits;                       /* else the procedure has only words */
};

/* `entry` is one of `recovery` in the file of the review's system. */
struct procedure_fit procedure_fit_of(const struct review *review, const struct yaml *entry);

#endif
