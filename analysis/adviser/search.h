/* Finds the best of some rows with few runs. Only the most promising row is measured further: the
 * check, a few runs of each column, and a sample. The winner must also win with fresh seeds. */
#ifndef CONCLAVE_ADVISER_SEARCH_H
#define CONCLAVE_ADVISER_SEARCH_H

#include "analysis/adviser/rule.h"

/* Which moves a search may make. */
struct allowance {
    bool values, layouts;
    bool weakens;          /* it may give up a protection */
    bool only_corrections; /* of bugs, and no other switch */
};

/* These functions return false if *failure says why. *best is the row to begin with, and then the
 * result, which has passed all stages. If the budget ends, they note PART_FIXES. */

/* Aim: find two causes. Tries each move and each pair with a switch or a layout. Then it adds,
 * replaces or drops one move while that is better, and rounds the values up for a margin. */
bool search_pairs(struct advice_table *table, struct aim aim, struct allowance allowance,
                  struct row **best, struct failure *failure);

/* Adds, replaces or drops one move while that is better. */
bool search_steps(struct advice_table *table, struct aim aim, struct allowance allowance,
                  struct row **best, struct failure *failure);

/* Adds at most one move, and changes none. */
bool search_one_more(struct advice_table *table, struct aim aim, struct allowance allowance,
                     struct row **best, struct failure *failure);

/* Sets table->undone, after the choice. */
bool search_undone(struct advice_table *table, struct failure *failure);

#endif
