/* Messages that have arrived, but wait until a busy process handles them. Each waits as long as
 * any fault demands, and dies with that process. sim/faults/fault.h begins and ends the fault. */
#ifndef CONCLAVE_SIM_INBOX_H
#define CONCLAVE_SIM_INBOX_H

#include "sim/workload/leader_lease.h"

/* An event cannot be taken back, so the slot stays taken until the last one has come. */
struct late_message {
    uint32_t previous, next; /* in its receiver's inbox, by arrival; or NO_SLOT */
    uint32_t parcel;         /* NO_SLOT: it has left the inbox */
    uint32_t occurrence;     /* of the fault that makes it wait */
    uint32_t event_count;    /* that name this slot */
    sim_ns arrived;
    sim_ns due; /* when that fault lets it go; SIM_FOREVER: at its end */
};

/* A parcel has reached a node that is awake and busy. Returns true if the inbox keeps it. */
bool inbox_catch(struct world *w, const struct node *n, uint32_t slot);
/* Handles the event that a message has waited long enough. */
void inbox_due(struct world *w, uint32_t late);
/* How long this `busy` fault makes every message wait at least. SIM_FOREVER: until its end. */
sim_ns inbox_least_delay(const struct fault_arguments *busy);
/* Loses all messages that wait for this node. */
void inbox_process_ended(struct world *w, const struct node *n);

#endif
