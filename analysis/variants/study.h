/* What a set of runs is a study of. All tables and plots ask here which metrics they show unless
 * the user names some. */
#ifndef CONCLAVE_VARIANTS_STUDY_H
#define CONCLAVE_VARIANTS_STUDY_H

#include "analysis/base/text_list.h"
#include "analysis/variants/groups.h"
#include "sim/scenario.h"

enum study_kind {
    STUDY_OF_OUTAGES,
    STUDY_OF_MESSAGES, /* there are several variants, and downtime would be a table of zeros */
    /* Some variant has a topology or `campaigns: manual`, none has services, and no run lost a
     * leader. Nobody operates such a cluster, so the answer has no advice. */
    STUDY_OF_ELECTION
};

struct study { /* all zero: of outages */
    enum study_kind kind;
    struct text_list costs; /* the metrics that take the place of downtime, the main one first */
};

struct contenders;
struct stored_scenario;

/* Whether the scenario has a topology or `campaigns: manual`, and no services. */
bool study_suits_election(const struct scenario *s);
/* For a stored scenario that cannot be rebuilt, as without its program: whether its text and its
 * settings have a topology or `campaigns: manual`. */
bool study_text_suits_election(struct stored_scenario *stored);
/* The metrics of one election. */
extern const struct text_list study_election_metrics;

/* `all` has the runs of the groups. False with *failure. */
bool study_read(struct database *database, const struct run_groups *groups,
                const struct contenders *all, struct study *into, struct failure *failure);

#endif
