/* Finds the best of some candidates with few runs. Each strategy lists candidates for contests
 * (contest.h). The winner must also win with fresh seeds. */
#ifndef CONCLAVE_ADVISER_STRATEGIES_H
#define CONCLAVE_ADVISER_STRATEGIES_H

#include "analysis/adviser/rule.h"

/* Which adjustments a strategy may make. */
struct allowance {
    bool values, layouts;
    bool weakens;          /* it may give up a protection */
    bool storm_timeouts;   /* values with `is_for_storm` */
    bool only_corrections; /* of bugs, and no other switch */
};

/* These functions return false if *failure says why. *best is the candidate to begin with, and then
 * the result, which has passed all stages. If the budget ends, they note PART_FIXES. */

/* Aim: find two causes. Tries each adjustment and each pair with a switch or a layout. Then it
 * adds, replaces or drops one adjustment while that is better, and rounds the values up for a
 * margin. */
bool search_pairs(struct advice_search *search, struct aim aim, struct allowance allowance,
                  struct candidate **best, struct failure *failure);

/* Adds, replaces or drops one adjustment while that is better. */
bool search_steps(struct advice_search *search, struct aim aim, struct allowance allowance,
                  struct candidate **best, struct failure *failure);

/* Adds at most one adjustment, and changes none. */
bool search_one_more(struct advice_search *search, struct aim aim, struct allowance allowance,
                     struct candidate **best, struct failure *failure);

/* Sets search->undone, after the choice. */
bool search_undone(struct advice_search *search, struct failure *failure);

#endif
