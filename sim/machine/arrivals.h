/* Messages that arrive in the instant in which their receiver's pause ends. */
#ifndef CONCLAVE_SIM_ARRIVALS_H
#define CONCLAVE_SIM_ARRIVALS_H

#include "sim/faults/fault.h"

/* Call this before these nodes resume. Their parked messages then go to the end of the scheduler's
 * present instant, so a message that is due now would overtake them. If the network delivers in
 * order, this parks such a message, too. All other events keep their order. */
void arrivals_keep_order(struct world *w, const struct node_set *resuming);

#endif
