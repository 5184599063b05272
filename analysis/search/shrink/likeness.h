/* How a smaller run must resemble the original one, besides showing the same problem: the elections
 * have the same main cause, and the settings that cure the original also cure the smaller run. */
#ifndef CONCLAVE_SEARCH_SHRINK_LIKENESS_H
#define CONCLAVE_SEARCH_SHRINK_LIKENESS_H

#include "analysis/explain/cause.h"
#include "analysis/explain/switches.h"
#include "analysis/search/shrink/goal.h"
#include "scenarios/language/language.h"

struct likeness {
    bool has_cause; /* the problem is about elections, and most of them have this cause and role */
    enum root_cause cause;
    enum candidate_role role;

    bool has_outage; /* the problem is a time or a share, and the longest outage has this cause */
    enum outage_cause outage;
    bool outage_ends; /* before the run does */

    struct technique_switch cures[SWITCHES_MAX]; /* with each of them, the problem disappears */
    unsigned cure_count;

    /* The changes of --twin, which cure the problem together; borrowed. Then `cures` is empty. */
    const struct override *twin;
    unsigned twin_count;
};

/* Finds the likeness of the original run, which shows the problem. `twin` can be NULL. False: the
 * run shows the problem with the changes of `twin`, too, or its cluster then does not work. */
bool likeness_find(struct likeness *likeness, const struct goal *goal,
                   const struct run_record *original, const struct override *twin,
                   unsigned twin_count);
/* Whether a run that shows the problem also has the likeness. False if memory is out, too. */
bool likeness_holds(const struct likeness *likeness, const struct goal *goal,
                    const struct run_record *record, uint64_t events_max);
/* Writes a line about the outage and one about --twin, if there are any. */
void likeness_tell(FILE *out, const struct likeness *likeness);

#endif
