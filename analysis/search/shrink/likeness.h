/* How a smaller run must resemble the original one, besides showing the same problem: it has the
 * same cause, and the changes of --twin fix it. */
#ifndef CONCLAVE_SEARCH_SHRINK_LIKENESS_H
#define CONCLAVE_SEARCH_SHRINK_LIKENESS_H

#include "analysis/explain/election/cause.h"
#include "analysis/search/shrink/goal.h"
#include "scenarios/language/language.h"

struct likeness {
    bool has_cause; /* the problem is about elections, and most of them have this cause and role */
    enum root_cause cause;
    enum candidate_role role;

    /* The problem is not about elections, and its costliest cause is a fault with this effect. Then
     * a smaller run must have such a fault, and must not show the problem without its faults. */
    bool has_fault;
    enum root_cause fault;

    bool has_outage;       /* the problem is a time or a share, and its outage has this cause */
    bool takes_any_outage; /* the fault is latency or loss, for which outages have no own cause */
    enum outage_cause outage;
    bool outage_ends; /* before the run does */

    /* The changes of --twin, which fix the problem together; borrowed. */
    const struct override *counterfactual;
    unsigned counterfactual_count;
};

/* Finds the likeness of the original run, which shows the problem. `counterfactual` can be NULL.
 * False: the run shows the problem with the changes of `counterfactual`, too, or its cluster then
 * does not work. */
bool likeness_find(struct likeness *likeness, const struct goal *goal,
                   const struct run_record *original, const struct override *counterfactual,
                   unsigned counterfactual_count);
/* Whether a run that shows the problem also has the likeness. */
bool likeness_holds(const struct likeness *likeness, const struct goal *goal,
                    const struct run_record *record, uint64_t events_max);
/* The most runs that likeness_holds() takes. */
unsigned likeness_runs(const struct likeness *likeness);
/* Writes a line about --twin, if it was given. */
void likeness_tell(FILE *out, const struct likeness *likeness);

#endif
