/* Reads the evidence about all variants from a database of any version. */
#ifndef CONCLAVE_VARIANTS_CONTENDERS_H
#define CONCLAVE_VARIANTS_CONTENDERS_H

#include "analysis/variants/evidence.h"
#include "analysis/variants/fairness.h"
#include "analysis/variants/study.h"
#include "analysis/variants/table.h"
#include "scenarios/language/language.h"

/* What one run left untested. */
struct run_gaps {
    bool skips; /* see untested_skips() */
    bool never_led, ended_early;
};

struct run_gaps run_gaps_of(const struct untested *one);

struct group_facts;

struct contenders {
    struct contender *all; /* one for each group; they borrow its name */
    size_t count;
    double z;         /* of all intervals */
    uint64_t limited; /* runs that a limit of events or memory ended */
    struct wording wording;
    struct handicaps handicaps;    /* none if all groups have the same algorithm */
    bool had_crash, had_partition; /* such a fault took effect in some run */
    bool differ_in_algorithm;
    bool are_lone_failures;    /* all groups come from --each-fault */
    bool is_selection;         /* see struct run_groups */
    struct group_facts *facts; /* one for each group */
    struct untested untested;  /* of all runs */
    struct run_gaps *run_gaps; /* one for each run of the groups, in their order */
    const char *doubt;         /* the first of contenders_doubt(); or NULL */
    struct study study;
    struct arena arena;
};

/* False with *failure. Call contenders_free() in any case. */
bool contenders_read(struct database *database, const struct run_groups *groups,
                     struct contenders *into, struct failure *failure);
void contenders_free(struct contenders *contenders);

/* A sentence that says why the stored text of the group does not count; or NULL. With a doubt, its
 * traits have only what its rows show. See runner/stored_text.h. */
const char *contenders_doubt(const struct contenders *contenders, uint32_t group);

/* Whether the runs of two groups differ in their length by more than a tie. */
bool contenders_differ_in_duration(const struct contenders *contenders);

/* Whether a selection omits a group, or the file of the first group has a variant without runs. */
bool contenders_lack_variants(const struct contenders *c);

/* Whether each run of the group must meet an expectation with this text. */
bool contenders_is_binding(const struct contenders *contenders, uint32_t group,
                           const char *expectation);

/* The order of a contender's runs, for qsort() and bsearch(). */
int scores_by_seed(const void *a, const void *b);

/* Whether some leaders write to a resource outside, and all variants measure write outages. An
 * isolated leader then still works, but `downtime` credits only some algorithms for that. */
bool contenders_write_outside(const struct contenders *contenders);

#endif
