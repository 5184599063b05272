/* The option `connections`: how a request reaches another voter (Kafka 4.1, NetworkClient,
 * InterBrokerSendThread and KafkaRaftManager.buildNetworkClient).
 *
 * A node has a connection of its own to each voter that it asks. It opens the connection only for a
 * request, which costs two round trips: TCP's handshake, and ApiVersions. It sends one request at a
 * time. It closes the connection if a request times out, and after ten idle minutes.
 *
 * This decides many elections. Followers send nothing to each other, so often only one of them has
 * a connection to the other. Both time out together, but that one is elected before the other can
 * ask for a vote.
 *
 * Differs from Kafka:
 * - A request that still waits is dropped when the node changes its state. Kafka sends it.
 * - The wait before the next attempt to connect has no random part.
 * - Both directions share the simulator's TCP connection. So a timeout does not end the
 *   retransmissions of that connection, and a paused node does not answer a handshake. */
#include "algorithms/kraft/kraft.h"

#define IDLE_MAX (600 * SECOND)     /* connections.max.idle.ms */
#define SETUP_TIMEOUT (10 * SECOND) /* socket.connection.setup.timeout.ms */
#define SETUP_REPETITION SECOND     /* Linux's first timeout of a handshake */
#define BACKOFF_MIN (50 * MILLISECOND)
#define BACKOFF_MAX (500 * MILLISECOND)
#define SETUP_ROUND_TRIPS 2u

enum connection_state { CLOSED, OPENING, IDLE, BUSY };

struct kraft_connection {
    /* CLOSED: the next attempt is allowed. OPENING: the step is repeated. IDLE, BUSY: it closes. */
    sim_ns due;
    sim_ns opened_at;
    sim_ns backoff;               /* the latest wait; 0 while the connection works */
    struct kraft_request sent;    /* BUSY: the request that has no answer yet */
    struct kraft_request waiting; /* if has_waiting */
    uint32_t step;                /* counts the steps of all attempts to connect */
    uint8_t round_trips;          /* OPENING: how many are left */
    uint8_t state;                /* enum connection_state */
    bool has_waiting;
};

size_t kraft_connections_size(const struct kraft_config *c, unsigned nodes)
{
    return c->connections ? nodes * sizeof(struct kraft_connection) : 0;
}

static struct kraft_connection *connection_to(struct kraft *k, node_id peer)
{
    sim_assert(k->config->connections);
    sim_assert(peer < k->count);
    void *behind_detector = (char *) k->room + detector_size(&k->config->detector);
    return (struct kraft_connection *) behind_detector + peer;
}

static void fail(struct kraft_connection *c, sim_ns at)
{
    c->backoff = c->backoff == 0 ? BACKOFF_MIN : 2 * c->backoff;
    c->backoff = c->backoff < BACKOFF_MAX ? c->backoff : BACKOFF_MAX;
    c->state = CLOSED;
    c->due = sim_add(at, c->backoff);
}

/* A timeout matters only to the next request or answer, so it needs no timer of its own. */
static void expire(struct kraft_connection *c, sim_ns now)
{
    bool is_open = c->state == IDLE || c->state == BUSY;
    if (is_open && now >= c->due)
        fail(c, c->due);
    else if (c->state == OPENING && now - c->opened_at >= SETUP_TIMEOUT)
        fail(c, now);
}

static void become_idle(struct kraft_connection *c, sim_ns now)
{
    c->state = IDLE;
    c->backoff = 0;
    c->due = sim_add(now, IDLE_MAX);
}

static void send_step(struct kraft_connection *c, struct node *self, node_id peer)
{
    sim_assert(c->state == OPENING);
    node_send(self, peer, KRAFT_CONNECT, &(struct kraft_connect){.step = c->step});
    c->due = sim_add(node_monotonic(self), SETUP_REPETITION);
}

static void begin_opening(struct kraft_connection *c, struct node *self, node_id peer)
{
    c->state = OPENING;
    c->opened_at = node_monotonic(self);
    c->step++;
    send_step(c, self, peer);
    /* If the simulator has no TCP connection either, it makes the handshake itself. */
    c->round_trips = node_is_connecting(self, peer) ? SETUP_ROUND_TRIPS - 1 : SETUP_ROUND_TRIPS;
}

static void send_waiting(const struct kraft *k, struct kraft_connection *c, struct node *self,
                         node_id peer)
{
    c->sent = c->waiting;
    c->has_waiting = false;
    c->state = BUSY;
    c->due = sim_add(node_monotonic(self), k->config->request_timeout);
    node_send_after_sync(self, peer, c->sent.kind, &c->sent.body);
}

/* Takes the step that is due, and sets the timer for the next one. */
static void advance(struct kraft *k, struct node *self, node_id peer)
{
    struct kraft_connection *c = connection_to(k, peer);
    sim_ns now = node_monotonic(self);
    expire(c, now);
    bool may_open = c->state == CLOSED && (c->backoff == 0 || now >= c->due);
    if (c->state == OPENING && now >= c->due)
        send_step(c, self, peer);
    else if (c->has_waiting && may_open)
        begin_opening(c, self, peer);
    else if (c->has_waiting && c->state == IDLE)
        send_waiting(k, c, self, peer);
    bool has_next_step = c->has_waiting || c->state == OPENING;
    if (has_next_step && c->due < k->connections_due) {
        k->connections_due = c->due;
        node_set_timer(self, KRAFT_TIMER_CONNECT, c->due - now);
    }
}

static bool is_sent(const struct kraft_connection *c, enum kraft_message kind, uint64_t number)
{
    return c->state == BUSY && c->sent.kind == kind && c->sent.number == number;
}

void kraft_request(struct kraft *k, struct node *self, node_id to, const struct kraft_request *r)
{
    sim_assert(to != k->self);
    if (!k->config->connections) {
        node_send_after_sync(self, to, r->kind, &r->body);
        return;
    }
    struct kraft_connection *c = connection_to(k, to);
    expire(c, node_monotonic(self));
    if (is_sent(c, r->kind, r->number)) { /* a repetition stands for one by TCP */
        node_send_after_sync(self, to, r->kind, &r->body);
        return;
    }
    c->waiting = *r;
    c->has_waiting = true;
    advance(k, self, to);
}

void kraft_request_answered(struct kraft *k, struct node *self, node_id from,
                            enum kraft_message kind, uint64_t number)
{
    if (!k->config->connections || from == k->self)
        return;
    struct kraft_connection *c = connection_to(k, from);
    expire(c, node_monotonic(self));
    if (!is_sent(c, kind, number))
        return;
    become_idle(c, node_monotonic(self));
    advance(k, self, from);
}

void kraft_drop_requests(struct kraft *k)
{
    for (node_id id = 0; k->config->connections && id < k->count; id++)
        connection_to(k, id)->has_waiting = false;
}

void kraft_on_connected(struct kraft *k, struct node *self, node_id from,
                        const struct kraft_connect *m)
{
    struct kraft_connection *c = connection_to(k, from);
    if (c->state != OPENING || m->step != c->step)
        return;
    sim_assert(c->round_trips > 0);
    c->step++;
    if (--c->round_trips > 0)
        send_step(c, self, from);
    else
        become_idle(c, node_monotonic(self));
    advance(k, self, from);
}

void kraft_on_connect_timer(struct kraft *k, struct node *self)
{
    k->connections_due = SIM_FOREVER;
    for (node_id id = 0; id < k->count; id++)
        advance(k, self, id);
}

void kraft_connection_closed(struct kraft *k, struct node *self, node_id peer)
{
    if (!k->config->connections || connection_to(k, peer)->state == CLOSED)
        return;
    fail(connection_to(k, peer), node_monotonic(self));
    advance(k, self, peer);
}
