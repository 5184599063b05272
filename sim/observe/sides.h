/* Without a quorum, each side of a partition can have a leader. This notes when each member lost
 * the leader of its side, which need not be the newest leader. Only links define a side: members
 * that are down belong to it, too. */
#ifndef CONCLAVE_SIM_SIDES_H
#define CONCLAVE_SIM_SIDES_H

#include "sim/observer.h"
#include "sim/result.h"

struct side {
    node_id leader; /* the last node that acted as leader within its reach; or NODE_NONE */
    sim_ns lost_at; /* TIME_NONE: the member still has that leader, or has had none */
    enum election_trigger lost_by;
};

bool side_has_leader(const struct side *side);

/* Whether the member has links to a majority, and whether any member has. */
bool sides_is_in_majority(const struct world *w, node_id member);
bool sides_have_majority(const struct world *w);

/* `sides` has an entry for each member. */
void sides_reset(struct side *sides, uint32_t members);
/* Call this after each event that can separate members from leaders. `by` names that event. */
void sides_look(struct side *sides, const struct world *w, enum election_trigger by, sim_ns at);
/* The same for a record STEPPED_DOWN. A leader that yields to another node is no loss. */
void sides_note_step_down(struct side *sides, const struct world *w, const struct record *r);
/* The latest loss within the member's reach. Its time is TIME_NONE if the member has a leader. */
struct side sides_latest_loss(const struct side *sides, const struct world *w, node_id member);

#endif
