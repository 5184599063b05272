/* Election by a lease, as in Kubernetes. Read it beside client-go's leaderelection.go.
 *
 * Members talk only to a store, which has one record and changes it by compare-and-swap. The holder
 * keeps rewriting the record. A rival that sees no change for lease_duration writes its own name.
 * A holder that cannot write for renew_deadline steps down, usually before that happens.
 *
 * No two clocks are ever compared: the record's renew time only serves to make it change. */
#include "sim/plugin.h"

struct options {
    sim_ns lease_duration, renew_deadline, retry_period, request_timeout;
    bool whole_seconds;
};

struct record {
    uint64_t version; /* the store counts the writes; 0: there is no record yet */
    uint64_t term;    /* counts the holders */
    sim_ns renewed;
    node_id holder;
};

enum { GET, UPDATE, OK, CONFLICT };
struct packet {
    uint64_t request; /* a reply repeats this number */
    struct record record;
};

/* An attempt reads the record, and then may write it. The holder first tries without reading. */
enum step { IDLE, WRITING_BLINDLY, READING, WRITING };

struct elector {
    const struct options *options;
    struct node_view known;        /* its role, the leader, and the leader's term */
    struct record record;          /* as last seen; in the store, the true one */
    sim_ns changed_at;             /* when this node saw it change */
    sim_ns renewal_at, attempt_at; /* when the present renewal and attempt began */
    sim_ns renew_time;             /* what this attempt writes */
    enum step step;
    uint64_t request;
    bool has_renewed;
};

enum { RETRY_TIMER, RENEW_TIMER, REQUEST_TIMER, DEADLINE_TIMER };

/* ---- The store ---- */

/* Of two writers that have read the same version, only the first succeeds. */
static void serve(struct record *stored, struct node *self, const struct message *m)
{
    const struct packet *p = m->body;
    bool conflicts = m->kind == UPDATE && p->record.version != stored->version;
    if (m->kind == UPDATE && !conflicts) {
        *stored = p->record;
        stored->version++;
        node_persist(self, stored);
    }
    node_send_after_sync(self, m->from, conflicts ? CONFLICT : OK,
                         &(struct packet){p->request, *stored});
}

/* ---- An attempt begins: tryAcquireOrRenew() ---- */

static bool leads(const struct elector *e)
{
    return e->known.role == ROLE_LEADER;
}

static void ask_store(struct elector *e, struct node *self, enum step step, struct record record)
{
    node_id store = node_count(self); /* it comes after the members */
    e->step = step;
    node_send(self, store, step == READING ? GET : UPDATE, &(struct packet){++e->request, record});
    node_set_timer(self, REQUEST_TIMER, e->options->request_timeout);
}

static void claim(struct elector *e, struct node *self, enum step step)
{
    node_id me = node_self(self);
    uint64_t term = e->record.holder == me ? e->record.term : e->record.term + 1;
    if (!leads(e)) {
        e->known = (struct node_view){ROLE_CANDIDATE, NODE_NONE, NODE_NONE, .term = term};
        node_campaign(self, term, CAMPAIGN_TIMEOUT);
    }
    ask_store(e, self, step, (struct record){e->record.version, term, e->renew_time, me});
}

static bool is_valid(const struct elector *e)
{
    return e->record.version > 0 && e->attempt_at - e->changed_at < e->options->lease_duration;
}

/* The clock is read once, so two writes of one attempt look the same to rivals. They count from
 * the first and the holder from the second: a lost reply can cause split brain. */
static void begin_attempt(struct elector *e, struct node *self)
{
    e->attempt_at = node_monotonic(self);
    e->renew_time = node_wall(self);
    if (e->options->whole_seconds) /* client-go compares no fractions */
        e->renew_time -= e->renew_time % SECOND;
    if (e->record.holder == node_self(self) && is_valid(e))
        claim(e, self, WRITING_BLINDLY);
    else
        ask_store(e, self, READING, e->record);
}

/* ---- An attempt ends: acquire() and renew() ---- */

static void rest(struct elector *e, struct node *self, unsigned timer, sim_ns time)
{
    e->step = IDLE;
    node_clear_timer(self, REQUEST_TIMER);
    node_set_timer(self, timer, time > 0 ? time : 0);
}

static void follow_holder(struct elector *e, struct node *self)
{
    node_id leader = e->record.holder == node_self(self) ? NODE_NONE : e->record.holder;
    e->known = (struct node_view){ROLE_FOLLOWER, leader, NODE_NONE, .term = e->record.term};
    node_follow(self, e->record.term, leader);
}

static void on_failure(struct elector *e, struct node *self)
{
    sim_ns period = e->options->retry_period;
    if (e->step == WRITING_BLINDLY) {
        ask_store(e, self, READING, e->record);
    } else if (leads(e)) { /* tries at each tick until its deadline, even if it sees a successor */
        sim_ns tick = e->attempt_at - (e->attempt_at - e->renewal_at) % period;
        rest(e, self, RETRY_TIMER, tick - node_monotonic(self) + period);
    } else { /* waits for 1 to 2.2 periods, which keeps the rivals apart */
        struct sim_range wait = {period, sim_add(sim_times(period, 2), period / 5)};
        follow_holder(e, self);
        rest(e, self, RETRY_TIMER, node_random_range(self, wait));
    }
}

static void on_read(struct elector *e, struct node *self, struct record seen)
{
    if (seen.term != e->record.term || seen.renewed != e->record.renewed)
        e->changed_at = node_monotonic(self);
    e->record = seen;
    if (seen.holder == node_self(self) || !is_valid(e))
        claim(e, self, WRITING);
    else
        on_failure(e, self);
}

static void on_written(struct elector *e, struct node *self, struct record written)
{
    bool acquired = !leads(e);
    if (acquired || written.term > e->known.term) {
        e->known = (struct node_view){ROLE_LEADER, written.holder, NODE_NONE, .term = written.term};
        node_lead(self, written.term);
    }
    e->record = written;
    e->changed_at = node_monotonic(self);
    node_clear_timer(self, DEADLINE_TIMER);
    sim_ns wait = acquired ? 0 : e->options->retry_period;
    if (written.term == 1 && !e->has_renewed) /* the seed draws the first leader's phase */
        wait -= node_phase(self, wait);
    e->has_renewed |= !acquired;
    rest(e, self, RENEW_TIMER, wait);
}

/* A real program exits now, and its supervisor starts it again. So it forgets the record. */
static void give_up(struct elector *e, struct node *self)
{
    node_step_down(self, e->known.term, STEP_DOWN_LEASE_EXPIRED);
    e->record = (struct record){.holder = NODE_NONE};
    follow_holder(e, self);
    rest(e, self, RETRY_TIMER, e->options->retry_period);
}

/* ---- Events ---- */

static void on_start(void *state, struct node *self, const void *options, const void *durable)
{
    struct elector *e = state;
    e->options = options;
    e->record.holder = e->known.leader = e->known.voted_for = NODE_NONE;
    e->request = node_random(self, UINT32_MAX); /* so no reply from before a crash matches */
    if (!node_is_service(self))
        begin_attempt(e, self);
    else if (durable)
        e->record = *(const struct record *) durable;
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct elector *e = state;
    const struct packet *p = m->body;
    if (node_is_service(self))
        serve(&e->record, self, m);
    else if (e->step == IDLE || p->request != e->request)
        return; /* late, or a duplicate */
    else if (m->kind == CONFLICT)
        on_failure(e, self);
    else if (e->step == READING)
        on_read(e, self, p->record);
    else
        on_written(e, self, p->record);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct elector *e = state;
    switch (timer) {
    case RENEW_TIMER: /* all attempts of one renewal share the deadline */
        e->renewal_at = node_monotonic(self);
        node_set_timer(self, DEADLINE_TIMER, e->options->renew_deadline);
        begin_attempt(e, self);
        break;
    case RETRY_TIMER:
        begin_attempt(e, self);
        break;
    case REQUEST_TIMER:
        on_failure(e, self);
        break;
    case DEADLINE_TIMER:
        give_up(e, self);
        break;
    }
}

/* ---- The algorithm ends here. The rest describes it to Conclave. ---- */

static struct node_view view(const void *state)
{
    return ((const struct elector *) state)->known;
}

static size_t state_size(const void *options, unsigned nodes)
{
    (void) options, (void) nodes;
    return sizeof(struct elector);
}

static sim_ns timeout(const void *options, unsigned nodes)
{
    (void) nodes;
    return ((const struct options *) options)->lease_duration;
}

static const char *check(const void *options, unsigned nodes, const char **option)
{
    (void) nodes;
    *option = "retry_period";
    return ((const struct options *) options)->retry_period > 0 ? NULL : "must be positive";
}

static unsigned one_store(const void *options)
{
    (void) options;
    return 1;
}

static struct leader_needs needs(const void *options, unsigned nodes)
{
    (void) options, (void) nodes;
    return (struct leader_needs){.what = NEEDS_STORE};
}

static const struct field options[] = {
    FIELD(struct options, lease_duration, FIELD_DURATION, "15s", "wait for a change", NULL),
    FIELD(struct options, renew_deadline, FIELD_DURATION, "10s", "time limit of a renewal", NULL),
    FIELD(struct options, retry_period, FIELD_DURATION, "2s", "wait between attempts", NULL),
    FIELD(struct options, request_timeout, FIELD_DURATION, "5s", "wait for a reply", NULL),
    FIELD(struct options, whole_seconds, FIELD_BOOL, "true", "round the renew time down", NULL),
};
static const struct field fields[] = {
    FIELD_NAMED("version", struct packet, record.version, FIELD_UINT64, NULL, NULL, NULL),
    FIELD_NAMED("holder", struct packet, record.holder, FIELD_NODE, NULL, NULL, NULL),
    FIELD_NAMED("renewed", struct packet, record.renewed, FIELD_SIGNED, NULL, NULL, NULL),
};
static const struct message_kind messages[] = {
    [GET] = MESSAGE("GetLease", struct packet, fields, true),
    [UPDATE] = MESSAGE("UpdateLease", struct packet, fields, true),
    [OK] = MESSAGE("Ok", struct packet, fields, true),
    [CONFLICT] = MESSAGE("Conflict", struct packet, fields, true),
};
static const char *const timers[] = {"retry", "renew", "request", "deadline"};
static const struct scaled_time scaled_times[] = {
    {.option = "lease_duration", .percent = 100, .in_whole_seconds = true},
    {.option = "renew_deadline", .percent = 60},
    {.option = "retry_period", .percent = 20},
    {.option = "request_timeout", .percent = 20},
    {.option = NULL},
};
static const struct timing_advice timing[] = {
    {TIMING_ROUND_TRIP, .time.option = "request_timeout"},
    {.rule = TIMING_END},
};

static const struct algorithm lease = {
    .name = "textbook_lease",
    .title = "Textbook lease",
    .about = "The member that keeps renewing a record in a store leads.",
    .source = "Kubernetes client-go, tools/leaderelection",
    .tolerates = "crashes of all members but one",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct options),
    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .durable_size = sizeof(struct record),
    .promises = ELECTION_SAFETY,
    .assumptions = ASSUMES_DURABLE_STORAGE,
    .patience = timeout,
    .scaled_times = scaled_times,
    .timing = timing,
    .check = check,
    .services = one_store,
    .needs = needs,
    .state_size = state_size,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .view = view,
};

CONCLAVE_PLUGIN(&lease);
