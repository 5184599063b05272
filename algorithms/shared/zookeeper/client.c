/* What all elections on ZooKeeper have in common on the client: sessions, graceful stops, load. */
#include "algorithms/shared/zookeeper/client.h"

node_id zookeeper_client_leader(const struct zookeeper_client *c)
{
    sim_assert(c->server == NULL);
    if (c->role == ROLE_LEADER)
        return c->self;
    /* A client that does not lead cannot follow itself: the node that it saw is left over from an
     * earlier session, or is not yet known to be the leader's. */
    return c->leader == c->self || c->role == ROLE_CANDIDATE ? NODE_NONE : c->leader;
}

/* ---- Sessions ------------------------------------------------------------------------------ */

static void stop_leading(struct zookeeper_client *c, struct node *self, enum step_down_reason why)
{
    c->rules->stop_leading(c, self, why);
    sim_assert(c->role == ROLE_FOLLOWER);
}

void zookeeper_client_begin_session(struct zookeeper_client *c, struct node *self)
{
    sim_assert(c->session.phase == SESSION_CLOSED);
    sim_assert(c->role == ROLE_FOLLOWER);
    c->gives_way = false;
    if (c->rules->begin_session != NULL)
        c->rules->begin_session(c, self);
    session_open(&c->session, self);
}

bool zookeeper_client_gives_way(struct zookeeper_client *c, struct node *self)
{
    sim_assert(!c->gives_way);
    if (c->session.phase != SESSION_CONNECTED
        || !load_gives_way(&c->config->load, self, &c->has_given))
        return false;
    stop_leading(c, self, STEP_DOWN_TRANSFER);
    c->gives_way = session_close(&c->session, self);
    sim_assert(c->gives_way);
    return true;
}

static void on_event(struct zookeeper_client *c, struct node *self,
                     enum zookeeper_session_event event, const struct zookeeper_response *m)
{
    switch (event) {
    case SESSION_NOTHING:
        return;
    case SESSION_SYNC_CONNECTED:
        c->rules->connected(c, self);
        return;
    case SESSION_DISCONNECTED:
        /* Another client may lead by now, and this one cannot find out (Curator, TN10). */
        if (c->role != ROLE_LEADER || c->config->on_disconnect == ON_DISCONNECT_STOP)
            stop_leading(c, self, STEP_DOWN_LOST_QUORUM);
        return;
    case SESSION_EXPIRED:
        stop_leading(c, self, STEP_DOWN_LEASE_EXPIRED);
        zookeeper_client_begin_session(c, self);
        return;
    case SESSION_ANSWERED:
        sim_assert(m != NULL); /* only a message can answer */
        c->rules->answered(c, self, m);
        return;
    case SESSION_PONG:
        sim_assert(m != NULL);
        if (c->rules->pinged != NULL)
            c->rules->pinged(c, self, m);
        return;
    case SESSION_NOTIFIED:
        c->rules->notified(c, self);
        return;
    case SESSION_ENDED:
        if (c->gives_way)
            c->rules->gave_way(c, self);
        else
            node_exit(self);
        return;
    }
    sim_unreachable();
}

/* ---- Callbacks ----------------------------------------------------------------------------- */

void zookeeper_client_start(struct zookeeper_client *c, struct node *self,
                            const struct zookeeper_config *config, const void *durable,
                            const struct zookeeper_rules *rules)
{
    if (node_is_service(self)) {
        c->server = zookeeper_server_start(self, config, durable);
        return;
    }
    sim_assert(durable == NULL); /* only servers have a disk */
    c->rules = rules;
    c->config = config;
    c->self = node_self(self);
    c->leader = NODE_NONE;
    session_init(&c->session, self, config, rules->ping_reads);
    zookeeper_client_begin_session(c, self);
}

void zookeeper_client_on_message(void *state, struct node *self, const struct message *message)
{
    struct zookeeper_client *c = state;
    if (c->server != NULL)
        zookeeper_server_on_message(c->server, self, message);
    else
        on_event(c, self, session_on_message(&c->session, self, message), message->body);
}

void zookeeper_client_on_timer(void *state, struct node *self, unsigned timer)
{
    struct zookeeper_client *c = state;
    enum zookeeper_timer which = (enum zookeeper_timer) timer;
    if (c->server != NULL)
        zookeeper_server_on_timer(c->server, self, which);
    else
        on_event(c, self, session_on_timer(&c->session, self, which), NULL);
}

void zookeeper_client_on_disconnect(void *state, struct node *self, node_id peer)
{
    struct zookeeper_client *c = state;
    sim_assert(peer != node_self(self));
    if (c->server == NULL && peer >= node_count(self))
        on_event(c, self, session_on_disconnect(&c->session, self, peer), NULL);
}

void zookeeper_client_on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct zookeeper_client *c = state;
    switch (command) {
    case ADMIN_TRANSFER: /* only ZooKeeper decides which client is next */
    case ADMIN_FORGET_LEADER:
        return;
    case ADMIN_STOP:
        if (c->server != NULL) {
            node_exit(self);
            return;
        }
        stop_leading(c, self, STEP_DOWN_STOP);
        if (!session_close(&c->session, self))
            node_exit(self);
        return;
    }
    sim_unreachable();
}

struct node_view zookeeper_client_view(const struct zookeeper_client *c, uint64_t term)
{
    if (c->server != NULL)
        return (struct node_view){.leader = NODE_NONE, .voted_for = NODE_NONE};
    bool bounded = c->role == ROLE_LEADER && c->config->on_disconnect == ON_DISCONNECT_STOP;
    sim_assert(!bounded || c->session.phase == SESSION_CONNECTED);
    return (struct node_view){.role = c->role,
                              .leader = zookeeper_client_leader(c),
                              .voted_for = NODE_NONE,
                              .term = term,
                              .lease_until = bounded ? c->session.disconnects_at : 0};
}

uint64_t zookeeper_store_term(const void *state)
{
    const struct zookeeper_client *c = state;
    sim_assert(c->server != NULL);
    return replica_led_term(&c->server->raft);
}
