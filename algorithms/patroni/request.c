/* A member's requests to the store, and how it repeats them (dcs/etcd.py, api_execute()).
 *
 * The member tries each node of the store in turn. If all fail, it asks them for the list of etcd's
 * members, sleeps, and tries again in the rest of retry_timeout. It gives up if less than a second
 * would be left after the sleep.
 *
 * After a failure, the member drops its connections (_do_http_request()). It waits only half of an
 * attempt's time for a new one, but at least a second. A store of one or two nodes is then asked
 * again at once (_prepare_common_parameters()).
 *
 * If the store has closed the member's watch, the loop first waits for a new one, and that for the
 * whole retry_timeout (dcs/etcd3.py, _wait_cache()).
 *
 * Differs from Patroni: the member gives up after retry_timeout at the latest. Patroni first
 * finishes its request for the list, which can take as long again. */
#include "algorithms/patroni/patroni.h"

#define ATTEMPT_MIN SECOND /* _calculate_timeouts() */
#define CONNECT_MIN SECOND /* _prepare_common_parameters() */
/* utils.py, Retry: each sleep is twice as long as the one before, plus some hundredths. */
#define FIRST_DELAY (100 * MILLISECOND)
#define DELAY_MAX SECOND
#define JITTER_STEP (10 * MILLISECOND)
#define JITTER_STEPS 80u
/* A node of etcd that knows no leader keeps a request until it knows one. Here it forgets the
 * request, so the member sends it again. */
#define REMINDER_PERIOD SECOND

static void next_server(struct patroni_member *m, const struct node *self)
{
    m->server = (m->server + 1) % node_service_count(self);
    m->unanswered = false;
}

/* Leaves a node of the store that has been silent for its share of retry_timeout. */
static void choose_server(struct patroni_member *m, const struct node *self)
{
    if (m->unanswered
        && node_monotonic(self) - m->asked_at
               >= m->config->retry_timeout / node_service_count(self))
        next_server(m, self);
}

static void send_request(struct patroni_member *m, struct node *self, enum patroni_message kind,
                         node_id candidate)
{
    const sim_ns now = node_monotonic(self);
    const struct patroni_request r
        = {.request = m->request,
           .term = m->cluster.term,
           .last_index = m->is_empty ? m->cluster.last_index : m->durable.position.index,
           .revision = m->retry.revision,
           .candidate = candidate,
           .lease_lost = m->renewed_at == 0 || now - m->renewed_at > m->config->ttl,
           .hands_over = kind == PATRONI_RELEASE && !m->exits && !m->is_empty,
           .is_primary = m->leads};
    sim_assert(kind < PATRONI_CLUSTER);
    if (!m->unanswered)
        m->asked_at = now;
    m->unanswered = true;
    node_send(self, m->count + m->server, kind, &r);
}

void patroni_tell_store(struct patroni_member *m, struct node *self, enum patroni_message kind,
                        node_id candidate)
{
    sim_assert(kind == PATRONI_GET || kind == PATRONI_RELEASE);
    m->request++;
    choose_server(m, self);
    send_request(m, self, kind, candidate);
}

/* ---- Attempts -------------------------------------------------------------------------------- */

/* _calculate_timeouts(): each node gets a share of the time, and a store of one or two nodes keeps
 * time for more attempts. Returns how many nodes get a second or more. */
static uint32_t share_time(struct patroni_retry *r, uint32_t nodes, sim_ns time)
{
    const sim_ns attempts = time / ATTEMPT_MIN;
    const sim_ns each_max = nodes < 3 ? 4 - nodes : 1;
    sim_assert(nodes > 0);
    if (attempts < nodes) {
        r->connects = 1;
        r->timeout = attempts > 0 ? time / attempts : time;
        return attempts > 0 ? (uint32_t) attempts : 0;
    }
    r->connects = (uint32_t) (attempts / nodes < each_max ? attempts / nodes : each_max);
    r->timeout = time / nodes / r->connects;
    return nodes;
}

static void go_on(struct patroni_member *m, struct node *self)
{
    struct patroni_retry *r = &m->retry;
    if (r->phase != PATRONI_SLEEPING)
        send_request(m, self, r->phase == PATRONI_LISTING ? PATRONI_GET : r->kind, r->standby);
    if (r->phase == PATRONI_SLEEPING || !node_is_connecting(self, m->count + m->server))
        r->connect_by = SIM_FOREVER;
    const sim_ns end = r->until < r->deadline ? r->until : r->deadline;
    const sim_ns left = (r->connect_by < end ? r->connect_by : end) - node_monotonic(self);
    const bool reminds = r->phase != PATRONI_SLEEPING && left > REMINDER_PERIOD;
    node_set_timer(self, PATRONI_TIMER_REQUEST, reminds ? REMINDER_PERIOD : left > 0 ? left : 0);
}

static void begin_wait(struct patroni_member *m, struct node *self, sim_ns length)
{
    const sim_ns now = node_monotonic(self);
    m->retry.until = sim_add(now, length);
    m->retry.connect_by = sim_add(now, length / 2 > CONNECT_MIN ? length / 2 : CONNECT_MIN);
    go_on(m, self);
}

/* Answers to earlier attempts no longer count. */
static void begin_phase(struct patroni_member *m, struct node *self, enum patroni_phase phase,
                        sim_ns length)
{
    m->request++;
    m->retry.phase = phase;
    m->retry.reconnects = m->retry.connects - 1;
    begin_wait(m, self, length);
}

static void ask_all_nodes(struct patroni_member *m, struct node *self, enum patroni_phase phase)
{
    m->retry.untried = node_service_count(self);
    (void) share_time(&m->retry, m->retry.untried, m->config->retry_timeout);
    begin_phase(m, self, phase, m->retry.timeout);
}

static void sleep_or_give_up(struct patroni_member *m, struct node *self)
{
    struct patroni_retry *r = &m->retry;
    const sim_ns sleep = r->delay + (sim_ns) node_random(self, JITTER_STEPS + 1) * JITTER_STEP;
    r->delay = 2 * r->delay < DELAY_MAX ? 2 * r->delay : DELAY_MAX;
    r->untried
        = share_time(r, node_service_count(self), r->deadline - sleep - node_monotonic(self));
    if (r->untried == 0 && r->waits_for_watch)
        r->untried = share_time(r, node_service_count(self), ATTEMPT_MIN);
    if (r->untried == 0)
        patroni_lose_store(m, self);
    else
        begin_phase(m, self, PATRONI_SLEEPING, sleep);
}

static void fail_attempt(struct patroni_member *m, struct node *self)
{
    struct patroni_retry *r = &m->retry;
    sim_assert(r->untried > 0);
    next_server(m, self);
    node_disconnect(self, m->count + m->server);
    if (node_monotonic(self) >= r->deadline)
        patroni_lose_store(m, self);
    else if (--r->untried > 0)
        begin_phase(m, self, r->phase, r->timeout);
    else if (r->phase == PATRONI_TRYING)
        ask_all_nodes(m, self, PATRONI_LISTING);
    else
        sleep_or_give_up(m, self);
}

static void fail_to_connect(struct patroni_member *m, struct node *self)
{
    node_disconnect(self, m->count + m->server);
    if (m->retry.reconnects == 0) {
        fail_attempt(m, self);
        return;
    }
    m->retry.reconnects--;
    begin_wait(m, self, m->retry.timeout);
}

/* ---- Events ---------------------------------------------------------------------------------- */

void patroni_ask_store(struct patroni_member *m, struct node *self, enum patroni_message kind,
                       node_id standby)
{
    /* A new key in place of an expired one is part of the renewal. */
    const sim_ns deadline = m->step == PATRONI_RENEWING && kind == PATRONI_ACQUIRE
                                ? m->retry.deadline
                                : sim_add(node_monotonic(self), m->config->retry_timeout);
    sim_assert(kind == PATRONI_RENEW || kind == PATRONI_ACQUIRE || kind == PATRONI_SYNC);
    if (kind == PATRONI_ACQUIRE && !m->leads)
        node_campaign(self, m->cluster.term + 1,
                      m->cluster.released_by != NODE_NONE ? CAMPAIGN_TRANSFER : CAMPAIGN_TIMEOUT);
    m->step = kind == PATRONI_RENEW     ? PATRONI_RENEWING
              : kind == PATRONI_ACQUIRE ? PATRONI_ACQUIRING
                                        : PATRONI_SYNCING;
    m->retry = (struct patroni_retry){.kind = kind,
                                      .standby = standby,
                                      .revision = m->cluster.revision,
                                      .deadline = deadline,
                                      .waits_for_watch = m->watch_closed,
                                      .delay = FIRST_DELAY};
    choose_server(m, self);
    ask_all_nodes(m, self, PATRONI_TRYING);
}

void patroni_on_request_timer(struct patroni_member *m, struct node *self)
{
    const struct patroni_retry *r = &m->retry;
    const sim_ns now = node_monotonic(self);
    sim_assert(patroni_waits_for_store(m));
    if (now >= r->connect_by && now < r->deadline && node_is_connecting(self, m->count + m->server))
        fail_to_connect(m, self);
    else if (now < r->until && now < r->deadline)
        go_on(m, self);
    else if (r->phase == PATRONI_SLEEPING && now < r->deadline)
        begin_phase(m, self, PATRONI_TRYING, r->timeout);
    else
        fail_attempt(m, self);
}

bool patroni_ends_request(struct patroni_member *m, struct node *self)
{
    sim_assert(patroni_waits_for_store(m));
    if (m->retry.phase == PATRONI_TRYING)
        return true;
    sleep_or_give_up(m, self);
    return false;
}

void patroni_lose_server(struct patroni_member *m, struct node *self)
{
    m->watch_closed = true;
    if (patroni_waits_for_store(m) && m->retry.phase != PATRONI_SLEEPING)
        fail_attempt(m, self);
    else
        next_server(m, self);
}
