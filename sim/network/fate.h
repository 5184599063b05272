/* What the rules of a link and all active faults do to a message or packet that leaves now. This is
 * the same for datagrams and TCP. Any cut loses it. Otherwise it gets the longest latency, the
 * highest loss, and then waits for any hold. */
#ifndef CONCLAVE_SIM_FATE_H
#define CONCLAVE_SIM_FATE_H

#include "sim/network/holds.h"

#define LOSS_TOTAL (UINT64_C(1) << 32) /* the rate of 100 % */

struct fate {
    struct packet packet;
    struct hold hold;  /* none if the packet is lost */
    struct rng stream; /* for further draws about a message that is not lost */
};

/* Decides about a message that `n` sends to another node. With TCP, this is its first packet. For
 * other packets, see network_packet(). */
void fate_decide(struct world *w, struct node *n, node_id to, unsigned kind, struct fate *fate);
/* The same for an acknowledgement of TCP. The next one replaces a lost one, so only a cut or a
 * total loss drops it. It takes the least latency, and draws nothing. */
struct packet fate_of_acknowledgement(const struct world *w, node_id from, node_id to);
/* A lost packet if the loss in force on the link is total. Cuts do not count. */
struct packet fate_total_loss(const struct world *w, node_id from, node_id to);
/* Whether these rules lose every message. */
bool fate_loses_all(const struct link_conditions *link);

#endif
