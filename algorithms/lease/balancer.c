/* Differs from Kubernetes: each candidate keeps this state, because no node is the API server. */
#include "algorithms/lease/balancer.h"

#define SILENCE_MAX (40 * SECOND) /* factory/etcd3.go: keepaliveTime + keepaliveTimeout */

/* The requests of other clients take turns, too. So for a candidate the turn is random. */
uint32_t balancer_choose(struct balancer *b, struct node *self)
{
    const sim_ns now = node_monotonic(self);
    uint32_t open[REPLICAS_MAX], count = 0;
    for (uint32_t i = 0; i < node_service_count(self); i++)
        if (b->closes_at[i] == 0 || b->closes_at[i] > now)
            open[count++] = i;
        else
            node_send(self, node_count(self) + i, GET_LEASE, &(struct lease_get){0});
    if (count == 0)
        return (uint32_t) node_random(self, node_service_count(self));
    const uint32_t server = open[node_random(self, count)];
    if (b->closes_at[server] == 0)
        b->closes_at[server] = sim_add(now, SILENCE_MAX);
    return server;
}

void balancer_answered(struct balancer *b, uint32_t server)
{
    b->closes_at[server] = 0;
}

void balancer_closed(struct balancer *b, uint32_t server)
{
    b->closes_at[server] = INT64_MIN;
}

/* The connections to a replicated store are those of the API server, which outlives a candidate. */
void balancer_close(const struct lease_config *c, struct node *self)
{
    if (c->redial && replica_is_alone(self))
        node_disconnect(self, node_count(self));
}

void balancer_end_dial(const struct lease_config *c, struct node *self)
{
    if (c->redial && node_is_connecting(self, node_count(self)))
        balancer_close(c, self);
}
