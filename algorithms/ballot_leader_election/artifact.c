/* The takeover of the paper's artifact (ble.rs, check_leader): a server that reaches a majority but
 * not the leader raises its own ballot, whatever its neighbours say. So one lost reply deposes a
 * healthy leader. */
#include "algorithms/ballot_leader_election/ballot_leader_election.h"

/* Whether this server has raised its own ballot above the leader's. */
static bool has_raised(const struct ble *b)
{
    return b->durable.seen.pid != NODE_NONE
           && ble_term_of(b, b->durable.seen) < ble_term_of(b, ble_own_ballot(b));
}

static uint64_t present_term(const struct ble *b)
{
    return ble_term_of(b, has_raised(b) ? ble_own_ballot(b) : b->durable.seen);
}

static void leave(struct ble *b, struct node *self, enum step_down_reason why)
{
    sim_assert(b->leader == NODE_NONE || b->leader == b->durable.seen.pid);
    if (b->leader == b->self)
        node_step_down(self, ble_term_of(b, b->durable.seen), why);
    b->leader = NODE_NONE;
}

/* The leader is not among the candidates that this server reaches. So this server raises its own
 * ballot above the leader's. */
static void raise_ballot(struct ble *b, struct node *self)
{
    sim_assert(b->reached >= b->quorum);
    leave(b, self, STEP_DOWN_LOST_QUORUM);
    breaker_election(&b->breaker, node_monotonic(self));
    b->candidate = true;
    b->durable.n = b->durable.seen.pid == NODE_NONE ? 0 : b->durable.seen.n + 1;
    sim_assert(b->durable.seen.pid == NODE_NONE || has_raised(b));
    node_persist(self, &b->durable);
    node_campaign(self, ble_term_of(b, ble_own_ballot(b)), CAMPAIGN_TIMEOUT);
}

/* If the circuit breaker holds the server back, the server follows nobody, and is no candidate with
 * its old ballot either. */
static void raise_ballot_or_wait(struct ble *b, struct node *self)
{
    sim_assert(b->reached >= b->quorum);
    if (breaker_wait(&b->breaker, node_monotonic(self)) == 0) {
        raise_ballot(b, self);
        return;
    }
    bool followed = b->leader != NODE_NONE;
    leave(b, self, STEP_DOWN_LOST_QUORUM);
    b->candidate = false;
    if (followed)
        node_follow(self, present_term(b), NODE_NONE);
}

static void elect(struct ble *b, struct node *self, struct ballot top)
{
    sim_assert(top.pid < b->count);
    top.place = ble_place_of(self, top.pid);
    leave(b, self, STEP_DOWN_HIGHER_TERM);
    b->leader = top.pid;
    b->candidate = top.pid == b->self;
    if (ble_is_lower(self, b->durable.seen, top)) {
        if (b->durable.seen.pid != NODE_NONE && b->leader != b->self)
            breaker_election(&b->breaker, node_monotonic(self));
        b->durable.seen = top;
        node_persist(self, &b->durable);
    }
    if (b->leader == b->self) {
        ble_set_clear(b, ble_promised(b));
        node_lead(self, ble_term_of(b, top));
    } else {
        node_follow(self, ble_term_of(b, top), top.pid);
    }
}

/* Differs from ble.rs, which forgets the ballot together with the leader. Here, `seen` stays. So no
 * leader with a lower ballot can follow (the paper's LE3), even if this server has not reached a
 * majority in between. */
static void check_leader(struct ble *b, struct node *self)
{
    sim_assert(b->reached >= b->quorum);
    if (b->candidate)
        ble_consider(b, self, ble_own_ballot(b));
    if (b->top.pid == NODE_NONE || ble_is_lower(self, b->top, b->durable.seen))
        raise_ballot_or_wait(b, self);
    else if (b->leader == NODE_NONE || ble_is_lower(self, b->durable.seen, b->top))
        elect(b, self, b->top);
}

static void end_round(struct ble *b, struct node *self)
{
    sim_assert(b->reached > 0);
    bool led = b->leader == b->self;
    if (b->leader != NODE_NONE)
        breaker_leader(&b->breaker, node_monotonic(self));
    if (b->reached >= b->quorum)
        check_leader(b, self);
    else
        b->candidate = false; /* if it is the leader, it goes on, as in ble.rs */
    if (b->leader == b->self)
        ble_prepare(b, self, !led);
    ble_begin_round(b, self);
}

static void on_reply(struct ble *b, const struct node *self, node_id from, const void *reply)
{
    const struct heartbeat_reply *m = reply;
    sim_assert(from != b->self);
    if (m->round != b->round || ble_set_has(ble_replied(b), from))
        return;
    ble_set_add(ble_replied(b), from);
    b->reached += quorum_weight(&b->config->quorum, self, from);
    if (m->candidate)
        ble_consider(b, self, (struct ballot){.n = m->n, .pid = from});
}

/* Ignores ballots that are lower than the one that this server has promised, or than its own raised
 * ballot. */
static void on_prepare(struct ble *b, struct node *self, node_id from, const struct prepare *m)
{
    sim_assert(from != b->self);
    struct ballot ballot = {.n = m->n, .pid = from, .place = ble_place_of(self, from)};
    if (ble_term_of(b, ballot) < present_term(b))
        return;
    if (b->leader != from || ble_is_lower(self, b->durable.seen, ballot))
        elect(b, self, ballot);
    sim_assert(present_term(b) >= ble_term_of(b, ballot));
    node_send_after_sync(self, from, BLE_PROMISE, &(struct promise){.n = m->n});
}

static void on_promise(struct ble *b, struct node *, node_id from, const struct promise *m)
{
    sim_assert(from != b->self);
    if (b->leader == b->self && m->n == b->durable.seen.n)
        ble_set_add(ble_promised(b), from);
}

static void on_request(struct ble *b, struct node *self, node_id from,
                       const struct heartbeat_request *m)
{
    sim_assert(from != b->self);
    struct heartbeat_reply reply
        = {.n = b->durable.n, .round = m->round, .candidate = b->candidate};
    node_send_after_sync(self, from, BLE_HEARTBEAT_REPLY, &reply);
}

/* Differs from ble.rs, which keeps nothing on disk. A restarted server must not use an old ballot
 * again. Omni-Paxos gets the ballot from the storage of its replicated log. */
static void start(struct ble *b, struct node *self, const struct ble_durable *durable)
{
    b->candidate = true;
    if (durable != NULL)
        b->durable = *durable;
    sim_assert(b->durable.seen.pid == NODE_NONE || b->durable.seen.pid < b->count);
    node_follow(self, ble_term_of(b, b->durable.seen), NODE_NONE);
    ble_begin_round(b, self);
}

static void stop(struct ble *b, struct node *self)
{
    leave(b, self, STEP_DOWN_STOP);
    sim_assert(b->leader == NODE_NONE);
}

static struct node_view view(const struct ble *b)
{
    enum role role = b->leader == b->self ? ROLE_LEADER : ROLE_FOLLOWER;
    if (b->leader == NODE_NONE && b->candidate && has_raised(b))
        role = ROLE_CANDIDATE;
    return (struct node_view){
        .role = role, .leader = b->leader, .voted_for = NODE_NONE, .term = present_term(b)};
}

const struct ble_rule ble_artifact = {.start = start,
                                      .end_round = end_round,
                                      .on_request = on_request,
                                      .on_reply = on_reply,
                                      .on_prepare = on_prepare,
                                      .on_promise = on_promise,
                                      .stop = stop,
                                      .view = view};
