/* Chooses the election that `why` explains, and tests its cause. Prints nothing. */
#ifndef CONCLAVE_EXPLAIN_WHY_ELECTION_H
#define CONCLAVE_EXPLAIN_WHY_ELECTION_H

#include "analysis/explain/blame/blame.h"
#include "analysis/explain/cause_counts/breakdown.h"
#include "analysis/explain/election/chain.h"
#include "analysis/explain/election/explain.h"
#include "analysis/explain/history/printed.h"
#include "analysis/explain/outage/account.h"
#include "analysis/explain/outage/quorum_loss.h"
#include "analysis/explain/ranking/ranking.h"
#include "analysis/explain/why/subject.h"

struct why_election {
    struct breakdown breakdown; /* empty if there are few elections, or with --election */
    struct history history;
    struct explanation explanation;
    struct blame blame;
    struct account account; /* of the outage that the election ended; can be empty */
    struct chain chain;
    /* Only after why_election_find_details(). */
    struct quorum_loss quorum;
    const char *obstacles; /* of obstacles_print(); in the arena of `chain` */
    struct printed printed;
};

/* `number` counts from 1. NULL asks for the election that matters most: one of the scope, and
 * one that `cause` led to, unless that is NULL. If the run has none, *found stays empty, and
 * its `explanation.election` is NULL. False: *failure says why.
 * Call why_election_clear() in any case. */
bool why_election_find(const struct scope *scope, const uint64_t *number,
                       const struct ranked_entry *cause, struct why_election *found,
                       struct failure *failure);
/* Adds what only the text shows. It can repeat the run. */
bool why_election_find_details(const struct run_record *record, struct why_election *found,
                               struct failure *failure);
void why_election_clear(struct why_election *found);

#endif
