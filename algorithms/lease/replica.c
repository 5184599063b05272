/* A store node: alone, or replicated by Raft with a log that is compacted to its last entry. */
#include "algorithms/lease/replica.h"

#include <string.h>

static_assert(sizeof(struct lease_object) <= OBJECT_SIZE_MAX, "the store has room");
static_assert(sizeof(struct lease_response) <= OBJECT_SIZE_MAX, "the store has room");

static void persist(struct replica *raft, struct node *self)
{
    struct lease_replica *r = (void *) raft;
    const struct lease_object *object = &r->durable.object;
    if (object->resource_version != r->seen_version)
        r->expires_at = sim_add(node_monotonic(self), lease_record_duration(&object->record));
    r->seen_version = object->resource_version;
    node_persist(self, &r->durable);
}

/* If the outcome is unknown, the client may ask again, and the version shows what happened. */
static void answer(struct node *self, node_id client, const void *bytes, bool committed)
{
    struct lease_response m;
    memcpy(&m, bytes, sizeof m);
    if (!committed)
        m = (struct lease_response){
            .request = m.request, .status = LEASE_UNAVAILABLE, .redirect = NODE_NONE};
    node_send(self, client, LEASE_RESPONSE, &m);
}

static const struct object_host host = {
    .raft = {.vote_request = STORE_REQUEST_VOTE,
             .vote = STORE_REQUEST_VOTE_RESPONSE,
             .election_timer = TIMER_STORE_ELECTION,
             .heartbeat_timer = TIMER_STORE_HEARTBEAT,
             .persist = persist,
             .lead = object_store_lead,
             .deposed = object_store_deposed},
    .append = STORE_APPEND_ENTRIES,
    .append_response = STORE_APPEND_ENTRIES_RESPONSE,
    .object_size = sizeof(struct lease_object),
    .answer_size = sizeof(struct lease_response),
    .answer = answer,
};

/* ---- Clients ------------------------------------------------------------------------------- */

static void serve_alone(struct lease_replica *r, struct node *self,
                        const struct lease_operation *op)
{
    sim_assert(replica_is_alone(self));
    uint64_t before = r->durable.object.resource_version;
    struct lease_response response = lease_apply(&r->durable.object, op);
    if (r->durable.object.resource_version != before)
        persist(&r->shared.raft, self);
    /* Reads wait for the disk too: what they return must not be lost. */
    node_send_after_sync(self, op->client, LEASE_RESPONSE, &response);
}

static void on_request(struct lease_replica *r, struct node *self, const struct message *message)
{
    struct lease_operation op = lease_operation_of(message);
    if (replica_is_alone(self)) {
        serve_alone(r, self, &op);
        return;
    }
    if (!object_store_accepts(&r->shared, 1)) {
        node_id other = r->shared.raft.role == ROLE_LEADER ? NODE_NONE : r->shared.raft.leader;
        struct lease_response m
            = {.request = op.request, .status = LEASE_UNAVAILABLE, .redirect = other};
        node_send(self, op.client, LEASE_RESPONSE, &m);
        return;
    }
    struct lease_response response = lease_apply(&r->durable.object, &op);
    object_store_commit(&r->shared, self, op.client, &response);
}

/* ---- Events -------------------------------------------------------------------------------- */

void lease_replica_start(struct lease_replica *r, struct node *self,
                         const struct lease_config *config, const struct replica_durable *durable)
{
    sim_assert(node_is_service(self));
    r->is_alone = replica_is_alone(self);
    r->shared.raft.host = &host.raft;
    r->shared.object = &r->durable.object;
    r->shared.raft.election_timeout = config->store_election_timeout;
    r->shared.raft.heartbeat_interval = config->store_heartbeat_interval;
    r->durable.ballot.voted_for = NODE_NONE;
    if (durable != NULL)
        r->durable = *durable;
    r->seen_version = r->durable.object.resource_version;
    replica_init(&r->shared.raft, self, &r->durable.ballot);
}

void lease_replica_on_message(struct lease_replica *r, struct node *self,
                              const struct message *message)
{
    if (message->kind <= UPDATE_LEASE)
        on_request(r, self, message);
    else
        object_store_on_message(&r->shared, self, message);
}

struct node_view lease_replica_view(const struct lease_replica *r)
{
    const struct lease_object *object = &r->durable.object;
    const bool serves = r->is_alone || r->shared.raft.role == ROLE_LEADER;
    const node_id holder
        = serves && object->resource_version != 0 ? object->record.holder : NODE_NONE;
    return (struct node_view){.role = ROLE_FOLLOWER,
                              .leader = holder,
                              .voted_for = NODE_NONE,
                              .lease_until = holder == NODE_NONE ? 0 : r->expires_at};
}
