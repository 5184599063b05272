/* The client of `lock`, with the classic bugs of such clients as options. */
#include "algorithms/lock/client.h"

static bool leads(const struct lock_client *c)
{
    return c->view.role == ROLE_LEADER;
}

static bool has_deadline(const struct lock_client *c)
{
    return c->config->steps_down == STEPS_DOWN_AT_DEADLINE;
}

static void note(struct lock_client *c, const struct node *self, enum lock_incident_kind kind)
{
    c->incident = (struct lock_incident){c->incident.number + 1, kind, node_self(self), NODE_NONE,
                                         c->owner};
}

/* ---- Requests ------------------------------------------------------------------------------ */

/* Answers to earlier requests no longer count. */
static void draw_owner(struct lock_client *c, struct node *self)
{
    c->owner = node_random(self, INT64_MAX);
    c->asks_since = SIM_FOREVER;
}

static enum lock_message present_request(const struct lock_client *c, const struct node *self)
{
    if (c->exiting)
        return RELEASE_LOCK;
    if (leads(c))
        return RENEW_LOCK;
    return c->is_asked || node_may_campaign(self) ? ACQUIRE_LOCK : READ_LOCK;
}

static void send_request(const struct lock_client *c, struct node *self, enum lock_message kind)
{
    const struct lock_config *config = c->config;
    const struct lock_request request = {
        .owner = c->owner,
        .token = c->view.term,
        .sent = node_monotonic(self),
        .ttl = config->ttl,
        .lock_delay = config->lock_delay,
        .checks_owner
        = kind == RELEASE_LOCK ? config->release_checks_owner : config->renewal_checks_owner,
        .client = node_self(self),
        .watches = config->watch,
        .holder_watches = config->holder_watches,
        .queues = config->queue && node_may_campaign(self),
        .stays = lock_stays_with_server(config),
    };
    node_send(self, c->server, kind, &request);
}

/* Real processes poll neither in step with each other, nor with the expiry of a lock. */
static void begin_attempt(struct lock_client *c, struct node *self)
{
    const struct sim_range phase = {0, lock_retry_interval(c->config) - 1};
    draw_owner(c, self);
    node_set_timer(self, LOCK_TIMER_RETRY, node_random_range(self, phase));
}

/* Otherwise a waiter that can send but not receive would keep the lock for ever. If the store has
 * granted the abandoned request, nobody leads until the lock expires, or its connection ends. */
static bool abandon_if_overdue(struct lock_client *c, struct node *self)
{
    const sim_ns now = node_monotonic(self);
    if (c->asks_since == SIM_FOREVER)
        c->asks_since = now;
    if (now - c->asks_since < lock_renew_deadline(c->config))
        return false;
    note(c, self, LOCK_REQUEST_ABANDONED);
    if (c->config->stored_as == STORED_AS_CONNECTION)
        node_disconnect(self, c->server);
    begin_attempt(c, self);
    return true;
}

static void try_next_server(struct lock_client *c, const struct node *self)
{
    const uint32_t next = (replica_number(self, c->server) + 1) % node_service_count(self);
    c->server = node_count(self) + next;
    c->was_refused = false;
}

static void retry_later(const struct lock_client *c, struct node *self)
{
    node_set_timer(self, LOCK_TIMER_RETRY, lock_retry_interval(c->config));
}

static void ask(struct lock_client *c, struct node *self)
{
    sim_assert(!c->exiting);
    const enum lock_message kind = present_request(c, self);
    if (kind == ACQUIRE_LOCK && has_deadline(c) && abandon_if_overdue(c, self))
        return;
    if (c->unanswered && !lock_stays_with_server(c->config))
        try_next_server(c, self);
    c->unanswered = true;
    c->redirected = false;
    send_request(c, self, kind);
    retry_later(c, self);
}

/* ---- The end of a leadership --------------------------------------------------------------- */

/* Like `finally: unlock()`, it also releases a lock that it has lost. */
static void step_down(struct lock_client *c, struct node *self, enum step_down_reason why)
{
    sim_assert(leads(c));
    c->view.role = ROLE_FOLLOWER;
    c->view.leader = NODE_NONE;
    c->view.lease_until = 0;
    node_step_down(self, c->view.term, why);
    node_clear_timer(self, LOCK_TIMER_RENEWAL);
    node_clear_timer(self, LOCK_TIMER_DEADLINE);
    send_request(c, self, RELEASE_LOCK);
}

/* At an error, the client has only lost contact with the store. Its lock may still be valid. */
static enum step_down_reason reason_for(enum lock_incident_kind why)
{
    const bool is_error = why == LOCK_QUITS_AT_CONNECTION_ERROR || why == LOCK_QUITS_AT_STORE_ERROR;
    return is_error ? STEP_DOWN_LOST_QUORUM : STEP_DOWN_LEASE_EXPIRED;
}

static void lose(struct lock_client *c, struct node *self, enum lock_incident_kind why)
{
    if (c->config->steps_down == STEPS_DOWN_NEVER) {
        note(c, self, LOCK_LOSS_IGNORED);
        node_clear_timer(self, LOCK_TIMER_RETRY);
        return;
    }
    note(c, self, why);
    step_down(c, self, reason_for(why));
    draw_owner(c, self);
    retry_later(c, self);
}

static void on_error(struct lock_client *c, struct node *self, enum lock_incident_kind why)
{
    c->was_refused = false;
    if (leads(c) && c->config->steps_down == STEPS_DOWN_AT_FIRST_ERROR)
        lose(c, self, why);
}

/* ---- Answers ------------------------------------------------------------------------------- */

static void lead(struct lock_client *c, struct node *self, const struct lock_answer *answer)
{
    c->view.role = ROLE_LEADER;
    c->view.leader = node_self(self);
    c->view.term = answer->token;
    c->disconnected = c->was_refused = c->is_asked = false;
    node_campaign(self, answer->token, CAMPAIGN_TIMEOUT);
    node_lead(self, answer->token);
}

/* The store's TTL began at some time after the request was sent. So a safe deadline counts from
 * the sending, and not from the answer. */
static sim_ns time_to_deadline(const struct lock_client *c, struct node *self, sim_ns age)
{
    if (lock_counts_from_answer(c->config))
        return node_random_range(self, c->config->answer_deadline);
    return lock_renew_deadline(c->config) - age;
}

static void on_granted(struct lock_client *c, struct node *self, const struct lock_answer *answer)
{
    const sim_ns age = node_monotonic(self) - answer->sent;
    const sim_ns left = time_to_deadline(c, self, age);
    const bool is_too_late = has_deadline(c) && left <= 0;
    if (is_too_late || answer->sent < c->confirmed)
        return;
    c->confirmed = answer->sent;
    c->view.lease_until = has_deadline(c) ? sim_add(node_monotonic(self), left) : SIM_FOREVER;
    node_view_changed(self);
    sim_ns interval = lock_renew_interval(c->config);
    if (!leads(c)) {
        lead(c, self, answer);
        /* Clients of etcd and Consul renew a session, which began before they got the lock. */
        interval -= node_phase(self, interval);
    }
    if (has_deadline(c))
        node_set_timer(self, LOCK_TIMER_DEADLINE, left);
    node_clear_timer(self, LOCK_TIMER_RETRY);
    node_set_timer(self, LOCK_TIMER_RENEWAL, age < interval ? interval - age : 0);
}

static void keep_waiting(struct lock_client *c, struct node *self, const struct lock_answer *answer)
{
    c->asks_since = SIM_FOREVER;
    c->is_asked = false;
    c->was_refused = answer->request == ACQUIRE_LOCK;
    c->refused_for = answer->holder;
    c->its_lock_expires = answer->expires;
    /* A node cannot follow its own earlier process or request. */
    const node_id leader = answer->holder == node_self(self) ? NODE_NONE : answer->holder;
    if (leader != c->view.leader || answer->token != c->view.term) {
        c->view.leader = leader;
        c->view.term = answer->token;
        node_follow(self, answer->token, leader);
    }
    if (c->config->watch) /* a slow poll replaces a lost notification */
        node_set_timer(self, LOCK_TIMER_RETRY, lock_renew_interval(c->config));
}

static void on_unavailable(struct lock_client *c, struct node *self, node_id redirect)
{
    if (redirect == NODE_NONE) {
        on_error(c, self, LOCK_QUITS_AT_STORE_ERROR);
    } else if (!c->redirected) {
        c->redirected = true;
        c->server = redirect;
        send_request(c, self, present_request(c, self));
    }
}

static void stay_with_server(struct lock_client *c, node_id server)
{
    c->server = server;
    c->unanswered = false;
}

static void on_answer(struct lock_client *c, struct node *self, const struct message *m)
{
    const struct lock_answer *answer = m->body;
    if (answer->owner != c->owner || answer->request != present_request(c, self))
        return;
    if (m->kind == LOCK_ANSWER_UNAVAILABLE) {
        on_unavailable(c, self, answer->redirect);
        return;
    }
    stay_with_server(c, m->from);
    if (c->exiting)
        node_exit(self);
    else if (m->kind == LOCK_ANSWER_GRANTED)
        on_granted(c, self, answer);
    else if (leads(c))
        lose(c, self, LOCK_QUITS_REFUSED);
    else
        keep_waiting(c, self, answer);
}

static void on_freed(struct lock_client *c, struct node *self, const struct message *m)
{
    const struct lock_freed *freed = m->body;
    if (leads(c) && c->config->holder_watches && freed->token == c->view.term) {
        lose(c, self, LOCK_QUITS_NOTIFIED);
        return;
    }
    const bool waits = !leads(c) && !c->exiting;
    if (!waits || !c->config->watch)
        return;
    c->was_refused = false;
    stay_with_server(c, m->from);
    ask(c, self);
}

/* ---- Events -------------------------------------------------------------------------------- */

static uint32_t first_server(const struct lock_config *config, struct node *self)
{
    if (!lock_stays_with_server(config))
        return 0;
    if (config->changes_server == CHANGES_NEVER)
        return node_self(self) % node_service_count(self);
    return (uint32_t) node_random(self, node_service_count(self));
}

void lock_client_start(struct lock_client *c, struct node *self, const struct lock_config *config)
{
    c->config = config;
    c->view.leader = c->view.voted_for = NODE_NONE;
    c->server = node_count(self) + first_server(config, self);
    begin_attempt(c, self);
}

void lock_client_on_message(struct lock_client *c, struct node *self, const struct message *m)
{
    if (m->from != c->server && lock_stays_with_server(c->config))
        return;
    if (m->kind == LOCK_FREED)
        on_freed(c, self, m);
    else
        on_answer(c, self, m);
}

void lock_client_on_timer(struct lock_client *c, struct node *self, enum lock_timer timer)
{
    if (timer == LOCK_TIMER_EXIT)
        node_exit(self);
    else if (timer == LOCK_TIMER_DEADLINE)
        lose(c, self, LOCK_QUITS_AT_DEADLINE);
    else if (leads(c) && c->disconnected) /* only its next query shows that */
        lose(c, self, LOCK_QUITS_DISCONNECTED);
    else
        ask(c, self);
}

void lock_client_on_disconnect(struct lock_client *c, struct node *self, node_id peer)
{
    if (peer != c->server || c->exiting)
        return;
    c->disconnected = c->config->stored_as == STORED_AS_CONNECTION;
    const bool was_watching = c->config->watch && !leads(c) && !c->unanswered;
    if (was_watching)
        retry_later(c, self);
    if (lock_stays_with_server(c->config) && c->config->changes_server == CHANGES_WHEN_DISCONNECTED)
        try_next_server(c, self);
    on_error(c, self, LOCK_QUITS_AT_CONNECTION_ERROR);
}

void lock_client_campaign(struct lock_client *c, struct node *self)
{
    if (leads(c) || c->exiting)
        return;
    c->is_asked = true;
    ask(c, self);
}

void lock_client_stop(struct lock_client *c, struct node *self)
{
    if (!leads(c)) {
        node_exit(self);
        return;
    }
    c->exiting = true;
    c->redirected = false;
    step_down(c, self, STEP_DOWN_STOP);
    node_clear_timer(self, LOCK_TIMER_RETRY);
    node_set_timer(self, LOCK_TIMER_EXIT, lock_retry_interval(c->config));
}

const char *lock_client_obstacle(const struct lock_client *c, const struct node *self)
{
    if (!c->was_refused)
        return NULL;
    if (c->refused_for == NODE_NONE)
        return "nobody gets the lock during {lock_delay}";
    if (c->refused_for == node_self(self))
        return "the lock belongs to its own earlier process or request";
    if (c->its_lock_expires)
        return "the lock belongs to {node} until it expires";
    if (c->config->stored_as == STORED_AS_CONNECTION)
        return "the lock belongs to {node}, and never expires while the store keeps its connection "
               "open";
    return "the lock belongs to {node}, and never expires";
}
