/* One candidate: leaderelection.go of client-go 0.34, function by function. An attempt there makes
 * up to three synchronous requests; here it is a chain of steps, one for each answer. */
#include "algorithms/lease/elector.h"
#include "algorithms/lease/knowledge.h"
#include "algorithms/lease/store.h"
#include "algorithms/shared/race.h"

/* With `campaigns: manual`, a candidate still reads the lease, so that it knows the leader and the
 * end of the lease. */
static bool may_write(const struct elector *e, const struct node *self)
{
    return e->phase != ELECTOR_ACQUIRING || e->is_asked || node_may_campaign(self);
}

/* ---- Requests ------------------------------------------------------------------------------ */

static void send_request(struct elector *e, struct node *self, enum elector_step step,
                         unsigned kind, const void *body)
{
    sim_assert(step != STEP_NONE);
    sim_assert(e->server < node_service_count(self));
    e->step = step;
    if (e->config->round_robin && e->redirects == 0 && !replica_is_alone(self))
        e->server = balancer_choose(&e->balancer, self);
    balancer_end_dial(e->config, self);
    node_send(self, node_count(self) + e->server, kind, body);
    if (e->redirects == 0)
        node_set_timer(self, TIMER_REQUEST, lease_request_timeout(e->config));
}

static void send_get(struct elector *e, struct node *self)
{
    sim_assert(e->phase != ELECTOR_LOST);
    send_request(e, self, STEP_GET, GET_LEASE, &(struct lease_get){++e->last_request});
}

static void send_create(struct elector *e, struct node *self)
{
    sim_assert(e->proposed.holder == e->self);
    struct lease_create m = {.request = ++e->last_request, .record = e->proposed};
    send_request(e, self, STEP_CREATE, CREATE_LEASE, &m);
}

static void send_update(struct elector *e, struct node *self, enum elector_step step)
{
    sim_assert(e->resource_version != 0);
    struct lease_update m = {.request = ++e->last_request,
                             .resource_version = e->resource_version,
                             .record = e->proposed};
    send_request(e, self, step, UPDATE_LEASE, &m);
}

/* A store node has named another node that answers: sends the same request to that node. For
 * client-go this is still one request with one timeout, because it only knows the API server. */
static void follow_redirect(struct elector *e, struct node *self, node_id to)
{
    sim_assert(to - node_count(self) < node_service_count(self));
    sim_assert(to >= node_count(self));
    e->server = to - node_count(self);
    e->redirects++;
    switch (e->step) {
    case STEP_GET:
        send_get(e, self);
        return;
    case STEP_CREATE:
        send_create(e, self);
        return;
    case STEP_FAST_UPDATE:
    case STEP_UPDATE:
        send_update(e, self, e->step);
        return;
    case STEP_NONE:
        break;
    }
    sim_unreachable();
}

static void cancel_request(struct elector *e, struct node *self)
{
    e->step = STEP_NONE;
    e->redirects = 0;
    e->last_request++; /* ignores the answer to the cancelled request */
    node_clear_timer(self, TIMER_REQUEST);
}

/* A record with which this process holds the lease from now on. client-go reads the clock once for
 * each attempt. So a write that is repeated after a lost answer has the same renew time, and other
 * candidates count from the first one. */
static struct lease_record fresh_record(const struct elector *e, const struct node *self)
{
    struct lease_record record = lease_record_blank(e->config);
    record.holder = node_self(self);
    record.incarnation = e->incarnation;
    record.acquire_time = record.renew_time = e->try_started_wall;
    return record;
}

/* Keeps the acquire time and the transitions of `old`, as a renewal does. */
static void propose_renewal(struct elector *e, struct node *self, const struct lease_record *old)
{
    sim_assert(e->phase != ELECTOR_RELEASING);
    e->proposed = fresh_record(e, self);
    e->proposed.acquire_time = old->acquire_time;
    e->proposed.transitions = old->transitions;
}

/* ---- acquire() and renew() ----------------------------------------------------------------- */

static void begin_try(struct elector *e, struct node *self);
static void begin_release(struct elector *e, struct node *self);
static void stop_leading(struct elector *e, struct node *self, enum step_down_reason why);

/* wait.Jitter: up to jitter_factor times the period, in addition to the period. */
static sim_ns longest_jitter(const struct elector *e)
{
    sim_assert(e->config->retry_period > 0);
    return sim_times(e->config->retry_period, e->config->jitter_factor) / 1000;
}

static sim_ns jittered(struct elector *e, struct node *self)
{
    sim_assert(e->phase == ELECTOR_ACQUIRING);
    sim_ns extra = longest_jitter(e), wait = e->config->retry_period;
    if (extra != 0)
        wait = sim_add(wait, (sim_ns) node_random(self, (uint64_t) extra));
    return load_lengthened(&e->config->load, self, wait);
}

static void lead_for(struct elector *e, struct node *self, sim_ns time)
{
    e->lease_until = sim_add(node_monotonic(self), time);
    node_view_changed(self);
}

/* One poll of renew(): attempts every RetryPeriod within RenewDeadline, the first one at once. */
static void begin_renewal(struct elector *e, struct node *self)
{
    sim_assert(e->phase == ELECTOR_RENEWING);
    e->polling = true;
    e->tick = node_monotonic(self);
    lead_for(e, self, lease_longest_renewal(e->config));
    node_set_timer(self, TIMER_DEADLINE, e->config->renew_deadline);
    begin_try(e, self);
}

static void lead(struct elector *e, struct node *self)
{
    sim_assert(e->phase == ELECTOR_ACQUIRING);
    sim_assert(is_holder(e));
    e->phase = ELECTOR_RENEWING;
    e->term = term_of(&e->observed);
    e->was_idle = !load_is_high(&e->config->load, self);
    node_lead(self, e->term);
    begin_renewal(e, self);
}

static void renewed(struct elector *e, struct node *self)
{
    sim_assert(e->phase == ELECTOR_RENEWING);
    sim_assert(is_holder(e));
    sim_assert(e->polling);
    if (term_of(&e->observed) != e->term) {
        /* It lost the lease and won it back within one RenewDeadline, without stopping. That is a
         * new transition, so a new term. */
        node_step_down(self, e->term, STEP_DOWN_LEASE_EXPIRED);
        e->term = term_of(&e->observed);
        node_lead(self, e->term);
    }
    node_clear_timer(self, TIMER_DEADLINE);
    /* A real first leader has been renewing for any time, so the seed draws its phase. */
    sim_ns wait = e->config->retry_period;
    if (e->term == 1 && !e->has_renewed)
        wait -= node_phase(self, wait);
    node_set_timer(self, TIMER_RETRY, wait);
    e->has_renewed = true;
    e->polling = e->overdue = false;
    lead_for(e, self, sim_add(wait, lease_longest_renewal(e->config)));
}

static void end_try(struct elector *e, struct node *self, bool success)
{
    cancel_request(e, self);
    e->is_asked = false;
    if (e->phase == ELECTOR_ACQUIRING) {
        if (success)
            lead(e, self);
        else /* JitterUntil, sliding: the wait begins when the attempt has ended */
            node_set_timer(self, TIMER_RETRY, jittered(e, self));
        return;
    }
    sim_assert(e->phase == ELECTOR_RENEWING);
    if (success) {
        renewed(e, self);
        return;
    }
    if (e->overdue) {
        stop_leading(e, self, STEP_DOWN_LEASE_EXPIRED);
        return;
    }
    /* PollUntilContextTimeout waits for a ticker, which keeps one tick that the attempt missed. */
    const sim_ns period = e->config->retry_period;
    e->tick = sim_add(e->tick, period);
    sim_ns next = e->tick - node_monotonic(self);
    if (next < 0)
        e->tick += -next / period * period;
    node_set_timer(self, TIMER_RETRY, next > 0 ? next : 0);
}

static void follow_observed(struct elector *e, struct node *self)
{
    sim_assert(e->phase == ELECTOR_ACQUIRING);
    node_follow(self, present_term(e), leader_seen(e));
}

static void campaign(struct elector *e, struct node *self)
{
    sim_assert(e->step != STEP_NONE);
    if (is_candidate(e))
        node_campaign(self, present_term(e), CAMPAIGN_TIMEOUT);
}

/* tryAcquireOrRenew(), step 1: a holder updates what it wrote last, without a Get. */
static void begin_try(struct elector *e, struct node *self)
{
    sim_assert(e->step == STEP_NONE);
    e->try_started = node_monotonic(self);
    e->try_started_wall = node_wall(self);
    if (is_holder(e) && is_lease_valid(e) && may_write(e, self)) {
        propose_renewal(e, self, &e->observed);
        send_update(e, self, STEP_FAST_UPDATE);
        campaign(e, self);
    } else {
        send_get(e, self); /* step 2 */
    }
}

/* Step 2, if the lease does not exist yet. */
static void create_lease(struct elector *e, struct node *self)
{
    sim_assert(e->step == STEP_GET);
    sim_assert(e->phase != ELECTOR_RELEASING);
    e->proposed = fresh_record(e, self);
    send_create(e, self);
    campaign(e, self);
}

/* Step 3: a record of another holder counts from the moment when this node sees it. */
static void observe(struct elector *e, struct node *self, const struct lease_record *record)
{
    if (e->has_observed_raw && lease_record_looks_the_same(&e->observed_raw, record))
        return;
    bool other = !e->has_observed || e->observed.holder != record->holder
                 || e->observed.transitions != record->transitions;
    set_observed(e, self, record);
    e->observed_raw = *record;
    e->has_observed_raw = true;
    if (other && e->phase == ELECTOR_ACQUIRING)
        follow_observed(e, self);
}

/* Steps 3 and 4, with the record that Get returned. */
static void try_update(struct elector *e, struct node *self, const struct lease_record *record)
{
    sim_assert(e->step == STEP_GET);
    sim_assert(e->phase != ELECTOR_RELEASING);
    observe(e, self, record);
    bool holder = is_holder(e);
    bool is_taken = record->holder != NODE_NONE && is_lease_valid(e) && !holder;
    if (is_taken || !may_write(e, self)) {
        end_try(e, self, false);
        return;
    }
    propose_renewal(e, self, record);
    if (!holder) {
        e->proposed.acquire_time = e->proposed.renew_time;
        e->proposed.transitions++;
    }
    send_update(e, self, STEP_UPDATE);
    campaign(e, self);
}

static void fail_write(struct elector *e, struct node *self)
{
    sim_assert(e->phase != ELECTOR_RELEASING);
    bool candidate = is_candidate(e);
    end_try(e, self, false);
    if (candidate)
        follow_observed(e, self);
}

/* ---- Losing and releasing ------------------------------------------------------------------ */

/* Starts a new process: it remembers nothing and has a new identity. */
static void begin_process(struct elector *e, struct node *self)
{
    *e = (struct elector){
        .config = e->config, .self = node_self(self), .server = e->server, .balancer = e->balancer};
    /* Random, like a uuid. Request numbers start here too, so that no process mistakes an answer to
     * an earlier process for its own. */
    uint64_t drawn = 1 + node_random(self, UINT64_MAX - 1);
    e->last_request = drawn;
    e->incarnation = e->config->identity == IDENTITY_PROCESS ? drawn : 0;
    e->phase = ELECTOR_ACQUIRING;
}

/* The work of a leader whose release is under way ends now. */
static void end_work(struct elector *e, struct node *self, enum step_down_reason why)
{
    sim_assert(!e->works_on || e->phase == ELECTOR_RELEASING);
    if (e->works_on)
        node_step_down(self, e->term, why);
    e->works_on = false;
}

/* What happens after Run() has returned. */
static void after_run(struct elector *e, struct node *self)
{
    sim_assert(e->phase != ELECTOR_RENEWING);
    cancel_request(e, self);
    node_clear_timer(self, TIMER_DEADLINE);
    end_work(e, self, STEP_DOWN_LEASE_EXPIRED);
    if (e->exiting || (e->config->on_loss == LOSS_EXIT && !e->yields)) {
        node_exit(self);
        return;
    }
    e->phase = ELECTOR_LOST;
    balancer_close(e->config, self);
    sim_ns wait = e->config->retry_period;
    if (e->yields) /* by then each other candidate that is not busy has tried */
        wait = load_lengthened(&e->config->load, self, sim_add(wait, longest_jitter(e)));
    else
        node_note_exit(self);
    node_set_timer(self, TIMER_RETRY, wait);
}

static void stop_leading(struct elector *e, struct node *self, enum step_down_reason why)
{
    sim_assert(e->phase == ELECTOR_RENEWING);
    sim_assert(e->term > 0);
    cancel_request(e, self);
    node_clear_timer(self, TIMER_RETRY);
    node_clear_timer(self, TIMER_DEADLINE);
    bool releases = e->config->release_on_cancel || e->yields;
    e->phase = ELECTOR_LOST;
    /* The context of the leader's work is cancelled with the caller's context, or else when renew()
     * has returned. renew() calls release() first. So if the renewals have failed, the work goes on
     * while the release waits for an answer (leaderelection.go, Run() and renew()). */
    e->works_on = releases && why == STEP_DOWN_LEASE_EXPIRED;
    if (!e->works_on)
        node_step_down(self, e->term, why);
    if (releases)
        begin_release(e, self);
    else
        after_run(e, self);
}

/* Not in client-go. A leader gives the lease back once, when it becomes busy. A leader that was
 * already busy when it won keeps the lease, because no better candidate was there. */
static bool yields_for_load(struct elector *e, struct node *self)
{
    sim_assert(e->phase == ELECTOR_RENEWING);
    if (!load_is_high(&e->config->load, self)) {
        e->was_idle = true;
        return false;
    }
    if (!e->was_idle)
        return false;
    e->yields = true;
    stop_leading(e, self, STEP_DOWN_TRANSFER);
    return true;
}

/* release(): a Get, then an Update that names no holder; both within RenewDeadline. */
static void begin_release(struct elector *e, struct node *self)
{
    sim_assert(e->phase == ELECTOR_LOST);
    e->phase = ELECTOR_RELEASING;
    lead_for(e, self, e->config->renew_deadline);
    node_set_timer(self, TIMER_DEADLINE, e->config->renew_deadline);
    send_get(e, self);
}

/* tryRelease(), with the record that Get returned. */
static void release_update(struct elector *e, struct node *self, const struct lease_record *record)
{
    sim_assert(e->phase == ELECTOR_RELEASING);
    if (!may_release(e, record)) {
        after_run(e, self);
        return;
    }
    sim_ns now = node_wall(self);
    e->proposed = (struct lease_record){.holder = NODE_NONE,
                                        .duration_seconds = 1,
                                        .transitions = record->transitions,
                                        .acquire_time = now,
                                        .renew_time = now};
    send_update(e, self, STEP_UPDATE);
}

static void on_release_response(struct elector *e, struct node *self, enum elector_step step,
                                const struct lease_response *response)
{
    sim_assert(e->phase == ELECTOR_RELEASING);
    if (response->status == LEASE_OK && step == STEP_GET) {
        e->resource_version = response->resource_version;
        release_update(e, self, &response->record);
    } else if (response->status == LEASE_CONFLICT) {
        send_get(e, self); /* since March 2026; 0.34 gives up here */
    } else {
        after_run(e, self);
    }
}

/* ---- Events -------------------------------------------------------------------------------- */

static void on_error(struct elector *e, struct node *self, enum elector_step step)
{
    sim_assert(step != STEP_NONE);
    switch (step) {
    case STEP_FAST_UPDATE:       /* "falling back to slow path" */
        node_view_changed(self); /* a candidate is none any more */
        send_get(e, self);
        return;
    case STEP_GET:
        end_try(e, self, false);
        return;
    case STEP_CREATE:
    case STEP_UPDATE:
        fail_write(e, self);
        return;
    case STEP_NONE:
        break;
    }
    sim_unreachable();
}

static void on_success(struct elector *e, struct node *self, enum elector_step step,
                       const struct lease_response *response)
{
    sim_assert(response->status == LEASE_OK);
    sim_assert(e->phase != ELECTOR_LOST);
    e->resource_version = response->resource_version;
    if (step == STEP_GET) {
        try_update(e, self, &response->record);
        return;
    }
    set_observed(e, self, &e->proposed);
    end_try(e, self, true);
}

static void next_server(struct elector *e, const struct node *self)
{
    sim_assert(node_service_count(self) > 0);
    e->server = (e->server + 1) % node_service_count(self);
}

void elector_on_response(struct elector *e, struct node *self,
                         const struct lease_response *response)
{
    if (e->step == STEP_NONE || response->request != e->last_request)
        return;
    sim_assert(e->phase != ELECTOR_LOST); /* a lost lease ends all requests */
    if (response->status == LEASE_UNAVAILABLE) {
        if (response->redirect != NODE_NONE && e->redirects < node_service_count(self)) {
            follow_redirect(e, self, response->redirect);
            return;
        }
        next_server(e, self);
    }
    node_clear_timer(self, TIMER_REQUEST);
    e->redirects = 0;
    enum elector_step step = e->step;
    if (e->phase == ELECTOR_RELEASING)
        on_release_response(e, self, step, response);
    else if (response->status == LEASE_OK)
        on_success(e, self, step, response);
    else if (step == STEP_GET && response->status == LEASE_NOT_FOUND && may_write(e, self))
        create_lease(e, self);
    else
        on_error(e, self, step);
}

static void on_request_timeout(struct elector *e, struct node *self)
{
    sim_assert(e->phase != ELECTOR_LOST);
    sim_assert(e->step != STEP_NONE);
    next_server(e, self);
    e->redirects = 0;
    if (e->phase == ELECTOR_RELEASING)
        after_run(e, self);
    else
        on_error(e, self, e->step);
}

static void on_retry(struct elector *e, struct node *self)
{
    sim_assert(e->step == STEP_NONE);
    switch (e->phase) {
    case ELECTOR_LOST:
        begin_process(e, self);
        node_follow(self, 0, NODE_NONE);
        begin_try(e, self);
        return;
    case ELECTOR_ACQUIRING:
        begin_try(e, self);
        return;
    case ELECTOR_RENEWING:
        if (e->polling)
            begin_try(e, self);
        else if (!yields_for_load(e, self))
            begin_renewal(e, self);
        return;
    case ELECTOR_RELEASING:
        break;
    }
    sim_unreachable();
}

void elector_on_timer(struct elector *e, struct node *self, enum lease_timer timer)
{
    switch (timer) {
    case TIMER_RETRY:
        on_retry(e, self);
        return;
    case TIMER_REQUEST:
        on_request_timeout(e, self);
        return;
    case TIMER_DEADLINE:
        if (e->phase == ELECTOR_RELEASING)
            after_run(e, self);
        else if (e->step != STEP_NONE && !e->config->enforce_deadline)
            e->overdue = true;
        else
            stop_leading(e, self, STEP_DOWN_LEASE_EXPIRED);
        return;
    case TIMER_STORE_ELECTION:
    case TIMER_STORE_HEARTBEAT:
    case LEASE_TIMER_COUNT:
        break;
    }
    sim_unreachable();
}

void elector_start(struct elector *e, struct node *self, const struct lease_config *config)
{
    sim_assert(!node_is_service(self));
    e->config = config;
    begin_process(e, self);
    const sim_ns delay = race_delay(self);
    if (delay > 0)
        node_set_timer(self, TIMER_RETRY, delay);
    else
        begin_try(e, self);
}

void elector_campaign(struct elector *e, struct node *self)
{
    sim_assert(e->phase != ELECTOR_RENEWING);
    if (e->phase == ELECTOR_RELEASING || is_candidate(e))
        return;
    if (e->phase == ELECTOR_LOST) {
        begin_process(e, self);
        node_follow(self, 0, NODE_NONE);
    }
    cancel_request(e, self);
    node_clear_timer(self, TIMER_RETRY);
    e->is_asked = true;
    begin_try(e, self);
}

void elector_stop(struct elector *e, struct node *self)
{
    e->exiting = true;
    if (e->phase == ELECTOR_RENEWING)
        stop_leading(e, self, STEP_DOWN_STOP);
    else if (e->phase == ELECTOR_RELEASING)
        end_work(e, self, STEP_DOWN_STOP); /* the process ends when the release has ended */
    else
        node_exit(self);
}

struct node_view elector_view(const struct elector *e)
{
    struct node_view v = {.role = ROLE_FOLLOWER,
                          .leader = NODE_NONE,
                          .voted_for = NODE_NONE,
                          .term = present_term(e)};
    sim_assert(e->phase != ELECTOR_RENEWING || e->term > 0);
    if (e->phase == ELECTOR_RENEWING || e->works_on) {
        v.role = ROLE_LEADER;
        v.leader = e->self;
        v.lease_until = e->lease_until;
    } else if (is_candidate(e)) {
        v.role = ROLE_CANDIDATE;
    } else if (e->phase == ELECTOR_ACQUIRING) {
        v.leader = leader_seen(e);
    }
    return v;
}
