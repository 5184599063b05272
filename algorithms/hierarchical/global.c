/* The election among the regional leaders: candidates, votes, and the global leader (see
 * hierarchical.c). */
#include "algorithms/hierarchical/hierarchical.h"

static struct hierarchical_peer *peer_of(struct hierarchical *h, struct node *self, node_id id)
{
    sim_assert(id < h->count);
    return hierarchical_work(h, self).peers + id;
}

/* Remembers that `from` leads its region and has so many members. */
static void note_relay(struct hierarchical *h, struct node *self, node_id from, uint32_t members)
{
    sim_assert(members > 0);
    sim_assert(from != h->self);
    struct hierarchical_workspace w = hierarchical_work(h, self);
    w.peers[from].at = node_monotonic(self);
    w.peers[from].members = members;
    w.peers[from].relay = true;
    w.gateways[hierarchical_region(h, self, from)] = from;
}

static bool is_fresh(const struct node *self, const struct hierarchical_peer *peer, sim_ns within)
{
    sim_assert(within > 0);
    return peer->members > 0 && peer->at >= sim_add(node_monotonic(self), -within);
}

static bool is_live_relay(const struct hierarchical *h, const struct node *self,
                          const struct hierarchical_peer *peer)
{
    return peer->relay && is_fresh(self, peer, h->config->global_election_timeout.max);
}

/* ---- Terms and leaders ----------------------------------------------------------------------- */

void global_wait(struct hierarchical *h, struct node *self)
{
    sim_assert(h->role != ROLE_LEADER); /* a leader's timer sends heartbeats */
    struct sim_range range = h->config->global_election_timeout;
    node_set_timer(self, HIERARCHICAL_TIMER_GLOBAL,
                   detector_draw(&h->detector, self, range, h->role, h->leader));
}

static void become_follower(struct hierarchical *h, struct node *self, enum step_down_reason why)
{
    sim_assert(h->role != ROLE_LEADER || h->leader == h->self);
    if (h->role == ROLE_LEADER)
        node_step_down(self, h->durable.term, why);
    h->role = ROLE_FOLLOWER;
    h->leader = NODE_NONE;
    node_clear_timer(self, HIERARCHICAL_TIMER_QUORUM);
    global_wait(h, self);
    hierarchical_release(h, self);
}

void global_adopt(struct hierarchical *h, struct node *self, uint64_t term)
{
    sim_assert(term > h->durable.term);
    become_follower(h, self, STEP_DOWN_HIGHER_TERM);
    detector_election(&h->detector, self);
    h->durable.term = term;
    h->durable.voted_for = h->ballot = NODE_NONE;
    h->gathering = false;
    node_clear_timer(self, HIERARCHICAL_TIMER_GATHER);
    hierarchical_persist(h, self);
    node_follow(self, term, NODE_NONE);
}

static void follow(struct hierarchical *h, struct node *self, node_id leader)
{
    sim_assert(h->role != ROLE_LEADER);
    bool news = h->leader != leader || h->role != ROLE_FOLLOWER;
    h->role = ROLE_FOLLOWER;
    h->leader = leader;
    h->heard_at = node_monotonic(self);
    h->tries = 0;
    detector_leader(&h->detector, self);
    if (!news)
        return;
    node_follow(self, h->durable.term, leader);
    if (h->regional_role == ROLE_LEADER)
        regional_beat(h, self);
}

void global_hear(struct hierarchical *h, struct node *self, node_id leader)
{
    sim_assert(leader == NODE_NONE || leader < h->count);
    if (h->role == ROLE_LEADER || leader == h->self)
        return; /* a message from before this node restarted */
    if (leader != NODE_NONE) {
        follow(h, self, leader);
        node_set_timer(self, HIERARCHICAL_TIMER_GLOBAL, h->config->global_election_timeout.max);
    } else if (h->leader != NODE_NONE) {
        h->leader = NODE_NONE;
        node_follow(self, h->durable.term, NODE_NONE);
    }
}

void global_join(struct hierarchical *h, struct node *self, node_id leader)
{
    sim_assert(leader != h->self);
    struct global_ack m = {.term = h->durable.term, .members = regional_members(h, self)};
    node_send(self, leader, GLOBAL_ACK, &m);
}

/* ---- Asking ---------------------------------------------------------------------------------- */

/* Sends one message per region: to its leader if known, otherwise to a member, which passes it on.
 * If the last attempt failed, the next one goes to all nodes. */
static void ask_regions(struct hierarchical *h, struct node *self, unsigned kind, uint64_t term)
{
    sim_assert(h->role != ROLE_LEADER);
    struct hierarchical_workspace w = hierarchical_work(h, self);
    struct global_request m = {.term = term, .candidate = h->self};
    bool all = h->tries > 1 && kind == GLOBAL_PRE_VOTE;
    for (node_id id = 0; id < h->count; id++) {
        if (id == h->self || hierarchical_is_mate(h, self, id))
            continue;
        bool known = id == w.gateways[hierarchical_region(h, self, id)] || w.peers[id].answered;
        if (all || known)
            node_send_after_sync(self, id, kind, &m);
    }
}

static void campaign(struct hierarchical *h, struct node *self, enum campaign_reason why)
{
    sim_assert(h->role != ROLE_LEADER);
    detector_election(&h->detector, self);
    h->durable.term++;
    h->durable.voted_for = h->ballot = NODE_NONE;
    h->role = ROLE_CANDIDATE;
    h->leader = NODE_NONE;
    node_clear_timer(self, HIERARCHICAL_TIMER_GATHER);
    node_campaign(self, h->durable.term, why);
    global_wait(h, self);
    ballot_begin(h, self, h->self);
    ask_regions(h, self, GLOBAL_REQUEST_VOTE, h->durable.term);
    if (ballot_is_won(h, self))
        global_lead(h, self);
}

static bool would_win(struct hierarchical *h, struct node *self)
{
    sim_assert(h->role == ROLE_PRE_CANDIDATE);
    struct hierarchical_workspace w = hierarchical_work(h, self);
    for (uint32_t region = 0; region <= h->count; region++)
        w.have[region] = 0;
    w.have[hierarchical_region(h, self, h->self)] = regional_members(h, self);
    for (node_id id = 0; id < h->count; id++)
        if (w.peers[id].answered)
            w.have[hierarchical_region(h, self, id)] += w.peers[id].members;
    return ballot_is_quorum(h, self);
}

/* The circuit breaker holds this node back. The random part makes the wait end at a different time
 * on each node, like the timeouts. */
static void wait_longer(struct hierarchical *h, struct node *self, sim_ns wait)
{
    sim_assert(wait > 0);
    h->role = ROLE_FOLLOWER;
    h->leader = NODE_NONE;
    node_follow(self, h->durable.term, NODE_NONE);
    struct sim_range range = h->config->global_election_timeout;
    sim_ns drawn = detector_draw(&h->detector, self, range, h->role, h->leader);
    node_set_timer(self, HIERARCHICAL_TIMER_GLOBAL, sim_add(wait, drawn));
}

/* A pre-vote must not change the term. Otherwise a region that was cut off would depose a healthy
 * leader when it returns (Ongaro 2014, section 9.6). */
static void pre_campaign(struct hierarchical *h, struct node *self)
{
    sim_assert(h->role != ROLE_LEADER);
    sim_assert(h->regional_role == ROLE_LEADER);
    sim_ns wait = detector_held_back(&h->detector, self);
    if (wait > 0) {
        wait_longer(h, self, wait);
        return;
    }
    h->role = ROLE_PRE_CANDIDATE;
    h->leader = NODE_NONE;
    h->tries++;
    for (node_id id = 0; id < h->count; id++)
        peer_of(h, self, id)->answered = false;
    node_pre_campaign(self, h->durable.term + 1);
    global_wait(h, self);
    if (would_win(h, self))
        campaign(h, self, CAMPAIGN_TIMEOUT);
    else
        ask_regions(h, self, GLOBAL_PRE_VOTE, h->durable.term + 1);
}

static bool hears_leader(const struct hierarchical *h, const struct node *self)
{
    if (h->role == ROLE_LEADER || h->leader == NODE_NONE)
        return h->role == ROLE_LEADER;
    struct sim_range range = h->config->global_election_timeout;
    /* Only the regions' leaders hear its heartbeats themselves. */
    bool itself = h->regional_role == ROLE_LEADER;
    sim_ns least = itself ? detector_least(&h->detector, range) : range.min;
    return h->heard_at > sim_add(node_monotonic(self), -least);
}

static void on_pre_vote(struct hierarchical *h, struct node *self, const struct global_request *m)
{
    sim_assert(m->candidate != h->self);
    bool granted = m->term > h->durable.term && !hears_leader(h, self);
    struct global_pre_vote_answer answer = {.term = granted ? m->term : h->durable.term,
                                            .leader = h->leader,
                                            .members = regional_members(h, self),
                                            .granted = granted};
    node_send(self, m->candidate, GLOBAL_PRE_VOTE_ANSWER, &answer);
}

static void on_pre_vote_answer(struct hierarchical *h, struct node *self, node_id from,
                               const struct global_pre_vote_answer *m)
{
    if (!m->granted && m->term > h->durable.term)
        global_adopt(h, self, m->term);
    if (h->role != ROLE_PRE_CANDIDATE)
        return;
    note_relay(h, self, from, m->members);
    if (!m->granted) {
        if (m->leader != NODE_NONE && m->leader != h->self)
            global_join(h, self, m->leader); /* that leader does not know this region yet */
        return;
    }
    if (m->term != h->durable.term + 1)
        return;
    peer_of(h, self, from)->answered = true;
    if (would_win(h, self))
        campaign(h, self, CAMPAIGN_TIMEOUT);
}

static void on_request_vote(struct hierarchical *h, struct node *self,
                            const struct global_request *m)
{
    sim_assert(m->candidate != h->self);
    if (m->term > h->durable.term)
        global_adopt(h, self, m->term);
    if (m->term == h->durable.term && h->role == ROLE_FOLLOWER) {
        ballot_begin(h, self, m->candidate);
        return;
    }
    struct global_votes none = {.term = h->durable.term};
    node_send_after_sync(self, m->candidate, GLOBAL_VOTES, &none);
}

/* ---- Leading --------------------------------------------------------------------------------- */

static void beat(struct hierarchical *h, struct node *self)
{
    sim_assert(h->role == ROLE_LEADER);
    struct hierarchical_workspace w = hierarchical_work(h, self);
    struct global_heartbeat m = {.term = h->durable.term, .leader = h->self};
    uint32_t own = hierarchical_region(h, self, h->self);
    for (uint32_t region = 0; region <= h->count; region++)
        w.have[region] = region == own && h->regional_role == ROLE_LEADER;
    for (node_id id = 0; id < h->count; id++) {
        if (id == h->self || !is_live_relay(h, self, &w.peers[id]))
            continue;
        w.have[hierarchical_region(h, self, id)]++;
        node_send(self, id, GLOBAL_HEARTBEAT, &m);
    }
    for (node_id id = 0; id < h->count; id++) { /* a silent region: tries its members in turn */
        uint32_t region = hierarchical_region(h, self, id);
        if (w.have[region] > 0 || w.gateways[region] != id)
            continue;
        w.have[region] = 1;
        if (id != h->self)
            node_send(self, id, GLOBAL_HEARTBEAT, &m);
        node_id next = id;
        do
            next = (next + 1) % h->count;
        while (hierarchical_region(h, self, next) != region);
        w.gateways[region] = next;
    }
    node_set_timer(self, HIERARCHICAL_TIMER_GLOBAL, h->config->global_heartbeat_interval);
}

void global_lead(struct hierarchical *h, struct node *self)
{
    sim_assert(h->durable.voted_for == h->self);
    sim_assert(h->ballot == h->self);
    sim_assert(h->role == ROLE_CANDIDATE);
    h->role = ROLE_LEADER;
    h->leader = h->self;
    h->tries = 0;
    detector_leader(&h->detector, self);
    node_lead(self, h->durable.term);
    /* The seed draws the phase of the first leader's checks. An earlier one could miss answers. */
    const sim_ns window = h->config->global_election_timeout.min;
    const sim_ns phase = h->durable.term == 1 ? node_phase(self, window) : 0;
    node_set_timer(self, HIERARCHICAL_TIMER_QUORUM, sim_add(window, phase));
    beat(h, self);
    if (h->regional_role == ROLE_LEADER)
        regional_beat(h, self);
}

/* Whether this node is one of the members that the leader of its region has reported. */
static bool is_reported(struct hierarchical *h, struct node *self, sim_ns within)
{
    if (h->regional_role == ROLE_LEADER || h->regional_leader == NODE_NONE)
        return false;
    const struct hierarchical_peer *relay = peer_of(h, self, h->regional_leader);
    return relay->members > 1 && is_fresh(self, relay, within);
}

void global_check_quorum(struct hierarchical *h, struct node *self)
{
    sim_assert(h->role == ROLE_LEADER);
    struct hierarchical_workspace w = hierarchical_work(h, self);
    sim_ns window = h->config->global_election_timeout.min;
    for (uint32_t region = 0; region <= h->count; region++)
        w.have[region] = 0;
    w.have[hierarchical_region(h, self, h->self)] = is_reported(h, self, window) ? 0 : 1;
    for (node_id id = 0; id < h->count; id++)
        if (id != h->self && is_fresh(self, &w.peers[id], window))
            w.have[hierarchical_region(h, self, id)] += w.peers[id].members;
    node_set_timer(self, HIERARCHICAL_TIMER_QUORUM, window);
    if (ballot_is_quorum(h, self))
        return;
    become_follower(h, self, STEP_DOWN_LOST_QUORUM);
    node_follow(self, h->durable.term, NODE_NONE);
}

static void on_heartbeat(struct hierarchical *h, struct node *self,
                         const struct global_heartbeat *m)
{
    sim_assert(m->leader != h->self);
    sim_assert(m->term > 0);
    if (m->term > h->durable.term)
        global_adopt(h, self, m->term);
    if (m->term == h->durable.term && h->role != ROLE_LEADER) {
        follow(h, self, m->leader);
        detector_heard(&h->detector, self, h->durable.term, DETECTOR_HEARTBEAT);
        global_wait(h, self);
    }
    /* tells a leader of an earlier term that its leadership is over */
    global_join(h, self, m->leader);
}

static void on_ack(struct hierarchical *h, struct node *self, node_id from,
                   const struct global_ack *m)
{
    sim_assert(from != h->self);
    if (m->term > h->durable.term)
        global_adopt(h, self, m->term);
    if (h->role != ROLE_LEADER)
        return;
    struct hierarchical_peer *peer = peer_of(h, self, from);
    bool joins = !is_live_relay(h, self, peer) || m->term < h->durable.term;
    note_relay(h, self, from, m->members);
    if (!joins)
        return;
    struct global_heartbeat answer = {.term = h->durable.term, .leader = h->self};
    node_send(self, from, GLOBAL_HEARTBEAT, &answer);
}

/* ---- Handing over ---------------------------------------------------------------------------- */

static node_id any_relay(struct hierarchical *h, struct node *self)
{
    sim_assert(h->role == ROLE_LEADER);
    struct hierarchical_workspace w = hierarchical_work(h, self);
    for (node_id id = 0; id < h->count; id++)
        if (id != h->self && is_live_relay(h, self, &w.peers[id]))
            return id;
    return NODE_NONE;
}

/* Leadership goes to the regional leader of the target's region. */
void global_transfer(struct hierarchical *h, struct node *self, node_id target)
{
    if (h->role != ROLE_LEADER)
        return;
    sim_assert(h->leader == h->self);
    struct global_timeout_now m = {.term = h->durable.term};
    node_id to = target == NODE_NONE ? any_relay(h, self) : target;
    /* Members pass on only what comes from other regions. */
    const bool is_member = h->regional_role != ROLE_LEADER && h->regional_leader != NODE_NONE;
    if (is_member && to != NODE_NONE && hierarchical_is_mate(h, self, to))
        to = h->regional_leader;
    if (to != NODE_NONE && to != h->self)
        node_send(self, to, GLOBAL_TIMEOUT_NOW, &m);
}

/* A busy leader asks the regional leaders in turn to take over. Nodes do not know each other's
 * load. A regional leader that is busy, too, does not answer, so the next one is asked after the
 * time that a takeover needs. */
static void yield_if_loaded(struct hierarchical *h, struct node *self)
{
    sim_assert(h->role == ROLE_LEADER);
    sim_ns now = node_monotonic(self);
    if (!load_is_high(&h->config->detector.load, self) || now < h->ask_at)
        return;
    for (uint32_t step = 1; step <= h->count; step++) {
        node_id id = (h->asked_last + step) % h->count;
        if (id == h->self || !is_live_relay(h, self, peer_of(h, self, id)))
            continue;
        h->asked_last = id;
        h->ask_at = sim_add(now, h->config->global_election_timeout.min);
        global_transfer(h, self, id);
        return;
    }
}

void global_stop(struct hierarchical *h, struct node *self)
{
    sim_assert(h->role != ROLE_LEADER || h->leader == h->self);
    if (h->role != ROLE_LEADER)
        return;
    global_transfer(h, self, NODE_NONE);
    become_follower(h, self, STEP_DOWN_STOP);
    node_follow(self, h->durable.term, NODE_NONE);
}

/* ---- Events ---------------------------------------------------------------------------------- */

void global_timer(struct hierarchical *h, struct node *self)
{
    if (h->role == ROLE_LEADER) {
        beat(h, self);
        yield_if_loaded(h, self);
    } else if (h->regional_role == ROLE_LEADER) {
        pre_campaign(h, self);
    } else {
        h->role = ROLE_FOLLOWER;
        h->leader = NODE_NONE;
        node_follow(self, h->durable.term, NODE_NONE);
    }
}

/* A message for the regional leader has reached a member: the member passes it on, once. */
static bool is_for_another(struct hierarchical *h, struct node *self, const struct message *m)
{
    if (h->regional_role == ROLE_LEADER)
        return false;
    sim_assert(h->regional_leader != h->self);
    bool from_outside = !hierarchical_is_mate(h, self, m->from);
    if (from_outside && h->regional_leader != NODE_NONE)
        node_send(self, h->regional_leader, m->kind, m->body);
    return true;
}

void global_on_message(struct hierarchical *h, struct node *self, const struct message *m)
{
    bool answer = m->kind == GLOBAL_PRE_VOTE_ANSWER || m->kind == GLOBAL_ACK;
    if (!answer && is_for_another(h, self, m))
        return;
    switch (m->kind) {
    case GLOBAL_PRE_VOTE:
        on_pre_vote(h, self, m->body);
        return;
    case GLOBAL_PRE_VOTE_ANSWER:
        on_pre_vote_answer(h, self, m->from, m->body);
        return;
    case GLOBAL_REQUEST_VOTE:
        on_request_vote(h, self, m->body);
        return;
    case GLOBAL_HEARTBEAT:
        on_heartbeat(h, self, m->body);
        return;
    case GLOBAL_ACK:
        on_ack(h, self, m->from, m->body);
        return;
    case GLOBAL_TIMEOUT_NOW:
        if (((const struct global_timeout_now *) m->body)->term == h->durable.term
            && h->role != ROLE_LEADER && !load_is_high(&h->config->detector.load, self))
            campaign(h, self, CAMPAIGN_TRANSFER);
        return;
    }
    sim_unreachable();
}
