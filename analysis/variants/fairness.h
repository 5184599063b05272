/* Warnings that make a comparison of algorithms unfair: the scenario does not suit one of them, so
 * its values say little about the algorithm. */
#ifndef CONCLAVE_VARIANTS_FAIRNESS_H
#define CONCLAVE_VARIANTS_FAIRNESS_H

#include "analysis/variants/groups.h"
#include "sim/scenario.h"

struct warning_kind;

struct handicap { /* one kind of warning about the variants of one algorithm */
    const struct warning_kind *kind;
    const char *algorithm;
    const char *words; /* about the first of these variants */
    uint32_t group;    /* that variant */
    uint32_t variants; /* how many have the warning */
};

struct handicaps { /* all zero is an empty list */
    struct handicap *all;
    unsigned count;
    struct arena arena;
};

/* Adds the warnings about the scenario of a group. */
void handicaps_add(struct handicaps *list, const struct run_groups *groups, uint32_t group,
                   const struct scenario *scenario);

/* Names the first handicap, and counts the others; NULL if there are none. A warning that all
 * variants have is no handicap. */
const char *handicaps_sentence(const struct handicaps *list, const struct run_groups *groups,
                               struct arena *arena);
/* That sentence without the warning: "The comparison may be unfair to lease". */
const char *handicaps_opening(const struct handicaps *list, const struct run_groups *groups,
                              struct arena *arena);

#endif
