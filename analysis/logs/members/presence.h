/* Whether each member led or followed at some time, as far as its own lines show. */
#ifndef CONCLAVE_LOGS_PRESENCE_H
#define CONCLAVE_LOGS_PRESENCE_H

#include "analysis/logs/members/history.h"

/* What the logs show of one member up to some time. */
struct presence {
    sim_ns heard;                           /* its last line in all the logs; 0: there is no log */
    sim_ns joined;                          /* the last line in which it leads or follows; or 0 */
    sim_ns left;                            /* when it last ceased to take part; or 0 */
    bool is_in;                             /* it takes part, as far as its lines show */
    const struct log_event *start, *latest; /* its last start, and its last event; or NULL */
};
static inline bool presence_joins_after(const struct presence *p, sim_ns at)
{
    return p->joined != 0 && p->joined > at;
}
/* For each member, from 1. NULL: memory is out. */
const struct presence *presences_until(const struct log_events *log, const struct histories *all,
                                       sim_ns until);

#endif
