/* The metric stuck_without_leader: an outage went on although a quorum was healthy and fully
 * connected for STUCK_TIMEOUTS. It needs only roles. In doubt, an outage does not count. */
#ifndef CONCLAVE_SIM_STUCK_H
#define CONCLAVE_SIM_STUCK_H

#include "sim/observe/member_history.h"
#include "sim/observer.h"

#define STUCK_TIMEOUTS 100

struct stuck {
    sim_ns timeout;    /* see times_timeout() */
    sim_ns young_till; /* until then, a change of the cluster only moves `since` */
    sim_ns since;      /* a quorum may have been healthy from then on */
    sim_ns changed_at; /* the last call of stuck_before_change() */
    bool counted;      /* the present outage */
    uint64_t count;
    /* By node: the healthy nodes that it has reached from `since` to `changed_at`. */
    uint64_t peers[HISTORY_NODES_MAX];
};

/* An outage begins. Most are short, and need no look at the links. */
static inline void stuck_begin(struct stuck *s, sim_ns now)
{
    s->since = s->changed_at = now;
    s->young_till = now + STUCK_TIMEOUTS / 10 * s->timeout;
    s->counted = false;
}

void stuck_review(struct stuck *s, const struct world *w, const struct member_history *members);

/* Call this during an outage before a fault begins or ends, after a node has started, and at the
 * end of the outage. */
static inline void stuck_before_change(struct stuck *s, const struct world *w,
                                       const struct member_history *members, sim_ns now)
{
    if (now < s->young_till)
        s->since = s->changed_at = now;
    else
        stuck_review(s, w, members);
}

#endif
