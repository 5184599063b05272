/* How a Kubernetes API server spreads its requests over the servers of etcd: in turn over all open
 * connections (gRPC's round_robin). A request that times out does not close its connection. */
#ifndef CONCLAVE_ALGORITHMS_LEASE_BALANCER_H
#define CONCLAVE_ALGORITHMS_LEASE_BALANCER_H

#include "algorithms/lease/lease.h"
#include "algorithms/shared/replica.h"

/* Filled with zeros, all connections are open. Servers have the numbers of replica_number(). */
struct balancer {
    sim_ns closes_at[REPLICAS_MAX]; /* unless the server answers before; 0: it owes no answer */
};

/* The server for the next request. Also tries to reach the servers whose connections are closed. */
uint32_t balancer_choose(struct balancer *b, struct node *self);
void balancer_answered(struct balancer *b, uint32_t server);
void balancer_closed(struct balancer *b, uint32_t server);

/* With `redial`: the candidate's process ends; or a new request replaces an unanswered dial. */
void balancer_close(const struct lease_config *c, struct node *self);
void balancer_end_dial(const struct lease_config *c, struct node *self);

#endif
