/* A member: Patroni's loop (ha.py, _run_cycle()), and PostgreSQL as a primary or a replica. */
#include "algorithms/patroni/patroni.h"
#include "algorithms/shared/race.h"

#define REPLICATION_SILENCE (10 * SECOND)
#define API_PERIOD (500 * MILLISECOND) /* the REST API looks whether it shall end: socketserver */
#define STOP_PERIOD SECOND             /* the same for PostgreSQL: STOP_POLLING_INTERVAL */

static const struct lagging_kinds kinds = {.ack = PATRONI_ACK, .writes = PATRONI_WRITES};

/* ---- PostgreSQL ------------------------------------------------------------------------------ */

static void acknowledge(struct patroni_member *m, struct node *self, bool asks)
{
    sim_assert(m->primary != m->self);
    const struct lagging_ack ack = {.position = m->durable.position, .asks = asks};
    if (m->primary == NODE_NONE)
        return;
    if (m->config->synchronous_mode)
        node_send_after_sync(self, m->primary, PATRONI_ACK, &ack);
    else
        node_send(self, m->primary, PATRONI_ACK, &ack);
}

static void on_ack(struct patroni_member *m, struct node *self, node_id from,
                   const struct lagging_ack *ack)
{
    sim_assert(m->leads);
    patroni_streams(m, self)[from].position = ack->position.index;
    if (!m->config->synchronous_mode) {
        lagging_on_ack(m->durable.position, self, m->led, &kinds, patroni_replicas(self), from,
                       ack);
        return;
    }
    if (from != m->self)
        lagging_answer(m->durable.position, self, m->led, &kinds, patroni_replicas(self), from,
                       ack);
    patroni_sync_on_ack(m, self, from, ack->position);
}

static void on_writes(struct patroni_member *m, struct node *self, const struct lagging_writes *w)
{
    sim_assert(!m->leads);
    m->heard_at = node_monotonic(self);
    if (!m->is_empty && lagging_is_same(m->durable.position, w->position))
        return;
    m->is_empty = false;
    m->durable.position = w->position;
    node_persist(self, &m->durable);
    acknowledge(m, self, false);
}

static void on_replication(struct patroni_member *m, struct node *self)
{
    node_set_timer(self, PATRONI_TIMER_REPLICATION, PATRONI_REPLICATION_PERIOD);
    if (!m->leads)
        acknowledge(m, self,
                    m->is_empty || node_monotonic(self) - m->heard_at >= REPLICATION_SILENCE);
    sim_assert(!m->leads || m->primary == NODE_NONE);
}

void patroni_member_on_operation(struct patroni_member *m, struct node *self, uint64_t operation)
{
    sim_assert(m->leads);
    lagging_write(&m->durable.position, self, m->led, operation);
    node_persist(self, &m->durable);
    lagging_send(m->durable.position, self, &kinds, patroni_replicas(self));
    if (m->config->synchronous_mode) /* its own disk confirms the write like a replica */
        node_send_after_sync(self, m->self, PATRONI_ACK,
                             &(struct lagging_ack){.position = m->durable.position});
    else if (m->count == 1) /* it is a majority by itself, and no replica will acknowledge */
        node_log_committed(self, m->durable.position.index);
}

/* Announces whom the member follows now. */
static void announce(struct patroni_member *m, struct node *self, node_id leader)
{
    sim_assert(leader != m->self);
    if (leader == m->followed && m->cluster.term == m->followed_term)
        return;
    m->followed = leader;
    m->followed_term = m->cluster.term;
    node_follow(self, m->followed_term, leader);
}

void patroni_demote(struct patroni_member *m, struct node *self, enum step_down_reason why)
{
    sim_assert(m->leads);
    m->leads = false;
    node_step_down(self, m->led, why);
    node_log_lost(self, 0);
    node_return_workspace(self);
    m->followed_term = 0;
    announce(m, self, NODE_NONE);
}

/* All loops count from the race for the leader key (schedule_next_run()). The first race of a real
 * cluster lies any time back, so the seed shifts the loops once, and all by the same time. */
static void shift_loop(struct patroni_member *m, struct node *self)
{
    if (m->loop_phase > 0 && m->cluster.term == 1)
        node_set_timer(self, PATRONI_TIMER_LOOP, m->config->loop_wait - m->loop_phase);
    m->loop_phase = 0;
}

void patroni_promote(struct patroni_member *m, struct node *self)
{
    sim_assert(m->cluster.leader == m->self);
    sim_assert(m->cluster.term >= m->led);
    if (m->leads && m->cluster.term == m->led)
        return;
    if (!m->leads)
        m->standby = NODE_NONE;
    m->failsafe_until = 0;
    m->leads = true;
    m->led = m->cluster.term;
    m->primary = NODE_NONE;
    node_lead(self, m->led);
    shift_loop(m, self);
}

/* follow(): a replica of the member that the leader key names. Without a leader key, it stays with
 * its primary. */
void patroni_follow(struct patroni_member *m, struct node *self)
{
    node_id leader = m->cluster.leader == m->self ? NODE_NONE : m->cluster.leader;
    if (m->leads)
        patroni_demote(m, self, STEP_DOWN_HIGHER_TERM);
    announce(m, self, leader);
    if (leader == NODE_NONE || leader == m->primary)
        return;
    m->primary = leader;
    m->heard_at = node_monotonic(self);
    acknowledge(m, self, true);
}

/* ---- The loop -------------------------------------------------------------------------------- */

/* touch_member() ends each loop. Its answer also shows changes that the member has missed.
 * Differs from Patroni: a member's tag goes straight to the others, not through the store. */
void patroni_end_loop(struct patroni_member *m, struct node *self)
{
    m->step = PATRONI_IDLE;
    node_clear_timer(self, PATRONI_TIMER_REQUEST);
    if (!m->leads)
        patroni_tell_store(m, self, PATRONI_GET, NODE_NONE);
    for (node_id id = 0; m->config->nofailover && id < m->count; id++)
        if (id != m->self)
            node_send(self, id, PATRONI_NOFAILOVER, &(struct patroni_status){0});
    if (m->wakes)
        node_set_timer(self, PATRONI_TIMER_LOOP, 0);
}

/* bootstrap(): without data, a member can only copy that of a leader. It creates a new database
 * only if the store knows no cluster. */
static void bootstrap(struct patroni_member *m, struct node *self)
{
    sim_assert(!m->leads);
    if (m->cluster.term == 0) {
        m->is_empty = false;
        node_persist(self, &m->durable);
        patroni_race(m, self);
        return;
    }
    if (m->cluster.leader == m->self)
        patroni_tell_store(m, self, PATRONI_RELEASE, NODE_NONE);
    patroni_follow(m, self);
    patroni_end_loop(m, self);
}

static void begin_loop(struct patroni_member *m, struct node *self)
{
    sim_assert(m->step == PATRONI_IDLE);
    m->wakes = false;
    node_set_timer(self, PATRONI_TIMER_LOOP, m->config->loop_wait);
    /* Failsafe.update_cluster(): the call of a primary counts like its key. */
    const bool key_is_implied
        = m->cluster.leader == NODE_NONE && node_monotonic(self) < m->failsafe_until;
    if (m->cluster.revision == 0 || key_is_implied) { /* 0: it has not read the store yet */
        patroni_end_loop(m, self);
    } else if (m->is_empty) {
        bootstrap(m, self);
    } else if (m->cluster.leader == m->self) {
        patroni_ask_store(m, self, PATRONI_RENEW, NODE_NONE);
    } else if (m->cluster.leader == NODE_NONE) {
        patroni_race(m, self);
    } else {
        shift_loop(m, self);
        patroni_follow(m, self);
        patroni_end_loop(m, self);
    }
}

/* _handle_dcs_error(): a leader steps down, unless all members allow it to go on. */
void patroni_lose_store(struct patroni_member *m, struct node *self)
{
    sim_assert(patroni_waits_for_store(m));
    node_clear_timer(self, PATRONI_TIMER_REQUEST);
    if (m->step == PATRONI_SYNCING) { /* the next loop tries again */
        patroni_end_loop(m, self);
        return;
    }
    if (m->leads && m->config->failsafe_mode) {
        patroni_ask_failsafe(m, self);
        return;
    }
    if (m->leads)
        patroni_demote(m, self, STEP_DOWN_LEASE_EXPIRED);
    m->followed_term = 0; /* a candidate has to say that it is one no longer */
    announce(m, self, NODE_NONE);
    patroni_end_loop(m, self);
}

/* An answer to RENEW, ACQUIRE or SYNC. */
static void on_answer(struct patroni_member *m, struct node *self, bool granted)
{
    const bool was_primary = m->leads;
    sim_assert(patroni_waits_for_store(m));
    if (m->step == PATRONI_SYNCING) {
        m->wakes = m->wakes || m->cluster.leader != m->self;
    } else if (granted) {
        m->renewed_at = node_monotonic(self);
        patroni_promote(m, self);
    } else if (m->step == PATRONI_RENEWING && m->cluster.leader == NODE_NONE) {
        /* _update_leader(): the lease has run out, but nobody has taken the key. */
        patroni_ask_store(m, self, PATRONI_ACQUIRE, NODE_NONE);
        return;
    } else {
        m->followed_term = 0;
        patroni_follow(m, self);
    }
    if (granted && was_primary && m->config->synchronous_mode)
        patroni_review_standby(m, self);
    else
        patroni_end_loop(m, self);
}

/* An answer of the store, or news of the leader key. News end the wait for the next loop. */
static void on_cluster(struct patroni_member *m, struct node *self, const struct patroni_cluster *c)
{
    const bool is_answer = c->request == m->request;
    m->watch_closed = false;
    if (c->request != 0)
        m->unanswered = false;
    if (!is_answer && c->revision < m->cluster.revision)
        return;
    const bool same_key
        = c->leader != NODE_NONE && c->leader == m->cluster.leader && c->term == m->cluster.term;
    const bool news = c->revision != m->cluster.revision && !same_key;
    m->cluster = *c;
    sim_assert(m->cluster.revision > 0);
    if (is_answer && patroni_waits_for_store(m) && patroni_ends_request(m, self)) {
        on_answer(m, self, c->granted);
        return;
    }
    if (news && m->step == PATRONI_IDLE)
        begin_loop(m, self);
    else if (news && c->leader != m->self) /* its own name is the end of this loop's work */
        m->wakes = true;
}

static void on_status(struct patroni_member *m, struct node *self, node_id from,
                      const struct patroni_status *question)
{
    if (question->failsafe && !m->leads)
        m->failsafe_until = sim_add(node_monotonic(self), m->config->ttl);
    const uint64_t index = m->is_empty ? PATRONI_NO_POSITION : m->durable.position.index;
    node_send(self, from, PATRONI_STATUS_REPLY,
              &(struct patroni_status_reply){
                  .request = question->request, .index = index, .is_primary = m->leads});
}

/* ---- Handing over ---------------------------------------------------------------------------- */

/* No loop begins until PostgreSQL has ended. */
static void stop_postgresql(struct patroni_member *m, struct node *self, enum step_down_reason why)
{
    sim_assert(m->step != PATRONI_STOPPING);
    patroni_demote(m, self, why);
    node_clear_timer(self, PATRONI_TIMER_REQUEST);
    node_clear_timer(self, PATRONI_TIMER_ASK);
    m->step = PATRONI_STOPPING;
    node_set_timer(self, PATRONI_TIMER_SHUTDOWN, STOP_PERIOD);
}

/* Deletes the leader key. */
static void release(struct patroni_member *m, struct node *self)
{
    sim_assert(m->step == PATRONI_STOPPING);
    sim_assert(!m->leads);
    patroni_tell_store(m, self, PATRONI_RELEASE, m->candidate);
    if (m->exits) {
        node_exit(self);
        return;
    }
    m->step = PATRONI_IDLE;
    /* What the store will say; so the next loop does not renew the key that this one gives back. */
    m->cluster.leader = NODE_NONE;
    m->cluster.released_by = m->self;
    m->cluster.candidate = m->candidate;
    node_set_timer(self, PATRONI_TIMER_LOOP, m->config->loop_wait);
}

static void on_shutdown(struct patroni_member *m, struct node *self)
{
    if (m->step == PATRONI_CLOSING)
        stop_postgresql(m, self, STEP_DOWN_STOP);
    else
        release(m, self);
}

/* Differs from Patroni, which asks the member's REST API: the primary knows from the replication
 * whether the member responds. */
static bool responds(struct node *self, node_id id)
{
    const sim_ns heard_at = patroni_replicas(self)[id].heard_at;
    return heard_at != 0
           && node_monotonic(self) - heard_at <= PATRONI_REPLICATION_PERIOD + PATRONI_ANSWER_MAX;
}

/* is_failover_possible() */
static bool can_take_over(const struct patroni_member *m, struct node *self, node_id id)
{
    return patroni_may_lead(m, self, id) && responds(self, id)
           && !patroni_is_lagging(m, patroni_streams(m, self)[id].position);
}

/* Whether a whole loop has passed without a renewal, as in failsafe_mode. */
static bool has_lost_store(const struct patroni_member *m, const struct node *self)
{
    return node_monotonic(self) - m->renewed_at
           > sim_add(m->config->loop_wait, m->config->retry_timeout);
}

/* `patronictl switchover`. The request passes through the store, and needs a member that can take
 * over. */
void patroni_member_switchover(struct patroni_member *m, struct node *self, node_id candidate)
{
    sim_assert(candidate != m->self);
    if (!m->leads || m->step == PATRONI_CLOSING || has_lost_store(m, self))
        return;
    bool possible = false;
    for (node_id id = 0; id < m->count; id++)
        possible |= id != m->self && (candidate >= m->count || candidate == id)
                    && can_take_over(m, self, id);
    if (!possible)
        return;
    m->candidate = candidate;
    stop_postgresql(m, self, STEP_DOWN_TRANSFER);
}

void patroni_member_stop(struct patroni_member *m, struct node *self)
{
    m->exits = true;
    if (m->step == PATRONI_STOPPING || m->step == PATRONI_CLOSING)
        return;
    if (!m->leads) {
        node_exit(self);
        return;
    }
    m->candidate = NODE_NONE;
    m->step = PATRONI_CLOSING;
    node_clear_timer(self, PATRONI_TIMER_REQUEST);
    node_clear_timer(self, PATRONI_TIMER_ASK);
    node_set_timer(self, PATRONI_TIMER_SHUTDOWN, (sim_ns) node_random(self, API_PERIOD));
}

/* ---- Events ---------------------------------------------------------------------------------- */

void patroni_member_on_timer(struct patroni_member *m, struct node *self, enum patroni_timer timer)
{
    switch (timer) {
    case PATRONI_TIMER_LOOP:
        if (m->step == PATRONI_IDLE)
            begin_loop(m, self);
        else
            m->wakes = true;
        return;
    case PATRONI_TIMER_REQUEST:
        patroni_on_request_timer(m, self);
        return;
    case PATRONI_TIMER_ASK:
        patroni_end_questions(m, self);
        return;
    case PATRONI_TIMER_REPLICATION:
        on_replication(m, self);
        return;
    case PATRONI_TIMER_SHUTDOWN:
        on_shutdown(m, self);
        return;
    case PATRONI_TIMER_STANDBY:
        if (m->leads && m->step == PATRONI_IDLE)
            patroni_review_standby(m, self);
        return;
    case PATRONI_TIMER_LEASES:
    case PATRONI_TIMER_STORE_ELECTION:
    case PATRONI_TIMER_STORE_HEARTBEAT:
    case PATRONI_TIMER_COUNT:
        break;
    }
    sim_unreachable();
}

void patroni_member_on_message(struct patroni_member *m, struct node *self,
                               const struct message *message)
{
    switch ((enum patroni_message) message->kind) {
    case PATRONI_CLUSTER:
        on_cluster(m, self, message->body);
        return;
    case PATRONI_STATUS:
        on_status(m, self, message->from, message->body);
        return;
    case PATRONI_STATUS_REPLY:
        patroni_on_status_reply(m, self, message->from, message->body);
        return;
    case PATRONI_ACK:
        if (m->leads)
            on_ack(m, self, message->from, message->body);
        return;
    case PATRONI_WRITES:
        if (!m->leads && message->from == m->primary)
            on_writes(m, self, message->body);
        return;
    case PATRONI_NOFAILOVER:
        m->tagged[message->from] = true;
        return;
    case PATRONI_GET:
    case PATRONI_FORWARD:
    case PATRONI_FORWARD_REPLY:
    case PATRONI_STORE_REQUEST_VOTE:
    case PATRONI_STORE_VOTE:
    case PATRONI_STORE_APPEND:
    case PATRONI_STORE_APPEND_RESPONSE:
    case PATRONI_RENEW:
    case PATRONI_ACQUIRE:
    case PATRONI_RELEASE:
    case PATRONI_SYNC:
    case PATRONI_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

void patroni_member_on_disconnect(struct patroni_member *m, struct node *self, node_id peer)
{
    if (peer == m->count + m->server)
        patroni_lose_server(m, self);
    if (peer >= m->count)
        return;
    if (m->leads && m->config->synchronous_mode)
        patroni_sync_on_disconnect(m, self, peer);
    if (m->leads)
        patroni_replicas(self)[peer].heard_at = 0;
    else if (peer == m->primary)
        m->heard_at = sim_add(node_monotonic(self), -REPLICATION_SILENCE);
    m->refused = m->refused || m->step == PATRONI_FAILSAFE;
    patroni_count_answer(m, self, peer);
}

/* ---- Start ----------------------------------------------------------------------------------- */

/* Differs from Patroni: a member that the leader key names after its restart leads again as soon as
 * it has renewed the key. Patroni needs several loops for crash recovery, a start as a replica, and
 * the promotion. */
void patroni_member_start(struct patroni_member *m, struct node *self,
                          const struct patroni_config *config,
                          const struct patroni_durable *durable)
{
    m->config = config;
    m->self = node_self(self);
    m->count = node_count(self);
    m->tagged[m->self] = config->nofailover;
    if (!replica_is_alone(self)) /* _get_machines_list() shuffles them */
        m->server = (uint32_t) node_random(self, node_service_count(self));
    m->primary = m->followed = NODE_NONE;
    m->cluster.leader = m->cluster.released_by = m->cluster.candidate = NODE_NONE;
    m->cluster.sync_leader = m->cluster.sync_standby = NODE_NONE;
    if (durable != NULL)
        m->durable = *durable;
    m->is_empty = config->check_data_directory && durable == NULL && node_was_wiped(self);
    m->request = 1 + node_random(self, UINT32_MAX); /* no answer to an earlier process counts */
    m->request <<= 20;
    m->loop_phase = durable == NULL ? node_phase(self, config->loop_wait) : 0;
    const sim_ns delay = race_delay(self);
    node_set_timer(self, PATRONI_TIMER_REPLICATION,
                   PATRONI_REPLICATION_PERIOD - race_own_phase(self, PATRONI_REPLICATION_PERIOD));
    if (delay > 0)
        node_set_timer(self, PATRONI_TIMER_LOOP, delay);
    else
        begin_loop(m, self);
}

struct node_view patroni_member_view(const struct patroni_member *m)
{
    sim_assert(!m->leads || m->led > 0);
    return (struct node_view){.role = m->leads                       ? ROLE_LEADER
                                      : m->step == PATRONI_ACQUIRING ? ROLE_CANDIDATE
                                                                     : ROLE_FOLLOWER,
                              .leader = m->leads ? m->self : m->followed,
                              .voted_for = NODE_NONE,
                              .term = m->leads ? m->led : m->followed_term,
                              .last_index = m->durable.position.index,
                              .last_term = m->durable.position.term};
}
