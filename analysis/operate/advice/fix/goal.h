/* The goals of findings that no run shows, such as a warning. Settings must meet the goal, and add
 * no problem to the scenario. */
#ifndef CONCLAVE_ADVICE_FIX_GOAL_H
#define CONCLAVE_ADVICE_FIX_GOAL_H

#include "analysis/operate/advice/fix/search.h"
#include "scenarios/language/advice/advice.h"

struct fix_goal {
    enum goal_kind {
        GOAL_NONE,
        GOAL_RANGE,   /* no timeout is above the sensible range */
        GOAL_WARNING, /* `check` has no warning of this kind */
        GOAL_RENEWAL  /* the leader survives one lost renewal */
    } kind;
    const struct advice_kind *warning;
};

/* The leader's heartbeat or lease renewal. */
struct renewal {
    double to_outlast;     /* the length of the stall that stands for one lost renewal */
    double seconds;        /* between two; 0: not known */
    bool is_lease;         /* else the leader sends heartbeats */
    enum stall_type stall; /* the kind that drops renewals */
};
struct renewal renewal_of(const struct scenario *scenario);

/* These functions return false if *failure says why. */

/* Whether the defaults meet the goal. If the user has changed nothing, they do not. */
bool goal_is_met_by_defaults(struct fix_search *search, const struct fix_goal *goal, bool *met,
                             struct failure *failure);
/* The same for any changes. If the budget ends, they count as meeting it. */
bool goal_is_met_by(struct fix_search *search, const struct fix_goal *goal,
                    const struct fix_changes *changes, bool *met, struct failure *failure);
/* Searches the fixes of other findings, the upper end of the range, the suspects, the remedies,
 * longer timeouts, and other values of a setting that a warning names, in this order. The `count`
 * others are from any search of this cluster. *found can become NULL. */
bool goal_search(struct fix_search *search, const struct fix_goal *goal, struct fix *const *others,
                 size_t count, struct fix **found, struct failure *failure);

#endif
