/* Finds when the cluster has recovered after the last heal, for the metric `recovery_time`. */
#ifndef CONCLAVE_SIM_RECOVERY_H
#define CONCLAVE_SIM_RECOVERY_H

#include "sim/observer.h"

enum recovery_state {
    RECOVERY_NO_HEAL,
    RECOVERY_UNDER_WAY,
    RECOVERY_CONTESTED, /* there is a leader, but a member that does not follow it may depose it */
    RECOVERY_DONE
};

/* All zero before the first heal. */
struct recovery {
    enum recovery_state state;
    sim_ns healed_at, recovered_at;
    bool kept_leader; /* the leader of `recovered_at` had led during the fault */
};

struct collector;

/* Call this with the records FAULT_ENDED, SETTLED and STARTED. If the record is a heal, the
 * measurement begins anew. */
void recovery_note_heal(struct recovery *recovery, const struct world *w, const struct record *r);
/* This record has begun the last outage. If the healed fault has caused it, the recovery goes
 * on. */
void recovery_note_outage(struct collector *c, const struct world *w, const struct record *r,
                          enum outage_cause cause);
/* Call this after each change of a role or of the connectivity. */
void recovery_look(struct collector *c, const struct world *w, sim_ns now);

#endif
