/* Without a quorum, each side of a partition can have a leader. This notes when each member lost
 * the leader of its side, which need not be the newest leader. */
#ifndef CONCLAVE_SIM_SIDES_H
#define CONCLAVE_SIM_SIDES_H

#include "sim/observer.h"
#include "sim/result.h"

struct side {
    node_id leader; /* the last other node that acted as leader within its reach; or NODE_NONE */
    sim_ns lost_at; /* TIME_NONE: the member still has that leader, or has had none */
    enum election_trigger lost_by;
};

/* `sides` has an entry for each member. */
void sides_reset(struct side *sides, uint32_t members);
/* Call this after each event that can separate members from leaders. `by` names that event. */
void sides_look(struct side *sides, const struct world *w, enum election_trigger by, sim_ns at);

#endif
