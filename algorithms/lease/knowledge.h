/* What a candidate concludes from the records that it has seen. Only elector.c includes this. */
#ifndef CONCLAVE_ALGORITHMS_LEASE_KNOWLEDGE_H
#define CONCLAVE_ALGORITHMS_LEASE_KNOWLEDGE_H

#include "algorithms/lease/elector.h"
#include "algorithms/lease/store.h"

/* IsLeader(): the last observed record names this process, which may not act as leader yet. */
static inline bool is_holder(const struct elector *e)
{
    return e->has_observed && e->observed.holder == e->self
           && e->observed.incarnation == e->incarnation;
}

/* tryRelease() fetches the newest record, but then asks IsLeader(), which looks at the record that
 * this process observed last. The update names the newest version. So if another process has taken
 * the lease meanwhile, a late release clears the other one's lease. Before 0.34, the update named
 * the old version, and failed. client-go never yields for load, so that release lacks the bug. */
static inline bool may_release(const struct elector *e, const struct lease_record *newest)
{
    const bool has_successor = newest->transitions != e->observed.transitions;
    return is_holder(e) && !(e->yields && has_successor);
}

/* isLeaseValid(), at the start of the present attempt: for the holder's duration, counted on this
 * node's monotonic clock from the moment when this node saw the record change. At the exact end the
 * lease is no longer valid. EXPIRY_WALL_CLOCK is not in client-go. */
static inline bool is_lease_valid(const struct elector *e)
{
    if (!e->has_observed)
        return false;
    if (e->config->expiry == EXPIRY_WALL_CLOCK)
        return lease_record_expiry(&e->observed) > e->try_started_wall;
    return sim_add(e->observed_time, lease_record_duration(&e->observed)) > e->try_started;
}

static inline node_id leader_seen(const struct elector *e)
{
    /* This node cannot follow its own earlier process. */
    if (!e->has_observed || e->observed.holder == e->self)
        return NODE_NONE;
    return e->observed.holder;
}

/* The first Create has 0 transitions, but terms begin at 1. */
static inline uint64_t term_of(const struct lease_record *record)
{
    return record->transitions + 1;
}

/* Has asked for the lease, but does not lead yet. */
static inline bool is_candidate(const struct elector *e)
{
    return e->phase == ELECTOR_ACQUIRING && e->step != STEP_NONE && e->step != STEP_GET;
}

/* The term in which it leads, or has led last, or is candidate; or else the observed term. */
static inline uint64_t present_term(const struct elector *e)
{
    if (e->phase != ELECTOR_ACQUIRING)
        return e->term;
    if (is_candidate(e))
        return term_of(&e->proposed);
    return e->has_observed ? term_of(&e->observed) : 0;
}

/* setObservedRecord() */
static inline void set_observed(struct elector *e, struct node *self,
                                const struct lease_record *record)
{
    e->observed = *record;
    e->has_observed = true;
    e->observed_time = node_monotonic(self);
}

#endif
