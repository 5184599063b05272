/* Swarm testing (Groce and others, ISSTA 2012) with time scales: a run has few kinds of faults, so
 * that each of them comes often. */
#include "analysis/search/fuzz/strategy.h"

static void draw(struct draft *d)
{
    draft_hardships(d);
    draft_rhythms(d, 1 + draft_below(d, 4));
}

const struct strategy rhythm_strategy
    = {"rhythm", "one to four faults that each repeat at their own rate", 5, 0, draw};
