/* Lock: the member that holds a lock in a store leads, and the store expires the lock. This file
 * contains the table of the algorithm. client.c contains the members, and store.c the store. */
#include "algorithms/lock/lock.h"
#include "algorithms/lock/client.h"
#include "algorithms/lock/store.h"
#include "algorithms/shared/needs.h"
#include "sim/words.h"

/* lease_exclusive assumes that no clock is more than 200 ppm too fast or too slow. */
#define DRIFT_BOUND_PPB 200000
/* The client of a lock that never expires has the same pace as with the default TTL. */
#define DEFAULT_TTL (15 * SECOND)

struct lock_node {
    bool is_store;
    union {
        struct lock_client client;
        struct lock_store store;
    };
};

/* ---- What follows from the options --------------------------------------------------------- */

static sim_ns base_time(const struct lock_config *c)
{
    return c->ttl > 0 ? c->ttl : DEFAULT_TTL;
}

sim_ns lock_renew_interval(const void *config)
{
    const struct lock_config *c = config;
    return c->renew_interval > 0 ? c->renew_interval : base_time(c) / 3;
}

sim_ns lock_renew_deadline(const void *config)
{
    const struct lock_config *c = config;
    if (lock_counts_from_answer(c))
        return c->answer_deadline.max;
    return c->renew_deadline > 0 ? c->renew_deadline : base_time(c) / 10 * 9;
}

sim_ns lock_retry_interval(const void *config)
{
    const struct lock_config *c = config;
    return c->retry_interval > 0 ? c->retry_interval : base_time(c) / 10;
}

bool lock_never_expires(const struct algorithm *algorithm, const void *config)
{
    return algorithm == &lock_algorithm && ((const struct lock_config *) config)->ttl == 0;
}

/* From the last renewal until another member can get a lock that expires. */
static sim_ns free_after(const void *config)
{
    const struct lock_config *c = config;
    return sim_add(base_time(c), c->lock_delay);
}

static sim_ns expires_after(const void *config)
{
    const struct lock_config *c = config;
    return c->ttl > 0 ? c->ttl : SIM_FOREVER;
}

static sim_ns gives_up_after(const void *config)
{
    const struct lock_config *c = config;
    if (c->steps_down != STEPS_DOWN_AT_DEADLINE)
        return SIM_FOREVER;
    return lock_counts_from_answer(c) ? c->answer_deadline.min : lock_renew_deadline(c);
}

static size_t lock_state_size(const void *, unsigned)
{
    return sizeof(struct lock_node);
}

static unsigned lock_services(const void *config)
{
    const struct lock_config *c = config;
    return object_store_nodes(c->store, c->store_nodes);
}

static const char *lock_check(const void *config, unsigned, const char **option)
{
    const struct lock_config *c = config;
    *option = "ttl";
    if (c->ttl > 0 && c->ttl < MILLISECOND)
        return "must be at least 1ms, or 0s for a lock that never expires";
    *option = "answer_deadline";
    if (c->answer_deadline.max > 0 && c->answer_deadline.min < MILLISECOND)
        return "must be at least 1ms, or 0s for none";
    *option = "store";
    if (c->stored_as == STORED_AS_VOLATILE_KEY && c->store == STORE_REPLICATED)
        return "must be single with `stored_as: volatile_key`";
    return object_store_check(c->store, c->store_nodes, c->store_election_timeout,
                              c->store_heartbeat_interval, option);
}

/* Even if the holder's clock is slow, and the store's is fast. An answer can be late by any
 * time. */
static bool stops_before_successor(const struct lock_config *c)
{
    const sim_ns margin = free_after(c) / (SECOND / DRIFT_BOUND_PPB / 2) + 1;
    if (c->ttl == 0)
        return true;
    return !lock_counts_from_answer(c) && lock_renew_deadline(c) <= free_after(c) - margin;
}

/* A key depends on the store's wall clock, and a connection can close at any time. Clients that
 * stay with a failed server never get the lock. */
static uint32_t lock_promises_with(const void *config, unsigned)
{
    const struct lock_config *c = config;
    uint32_t invariants = c->stored_as == STORED_AS_VOLATILE_KEY ? 0 : ELECTION_SAFETY;
    const bool checks_owner = c->renewal_checks_owner && c->release_checks_owner;
    if (c->steps_down != STEPS_DOWN_AT_DEADLINE || !checks_owner)
        return invariants;
    const bool expires_reliably = c->ttl > 0 && !lock_is_key(c);
    const sim_ns interval = lock_renew_interval(c);
    const bool renews_in_time = interval < expires_after(c) && interval < gives_up_after(c);
    if (expires_reliably && renews_in_time && !lock_stays_with_server(c))
        invariants |= EVENTUAL_LEADER;
    if (c->stored_as == STORED_AS_SESSION && stops_before_successor(c))
        invariants |= LEASE_EXCLUSIVE;
    return invariants;
}

static int64_t lock_drift_bound(const void *)
{
    return DRIFT_BOUND_PPB;
}

static sim_ns lock_election_timeout(const void *config, unsigned)
{
    return free_after(config);
}

/* The lock of a failed holder must expire, and so must one that a late request has taken. A waiter
 * can miss the notification, and then try each node of the store. In a queue, each failed waiter
 * has its turn. */
static sim_ns lock_liveness_bound(const void *config, unsigned nodes)
{
    const struct lock_config *c = config;
    const unsigned rounds = c->queue ? 3 + nodes : 3;
    const sim_ns search = sim_times(lock_retry_interval(c), lock_services(c));
    const sim_ns round = sim_add(sim_add(free_after(c), lock_renew_interval(c)), search);
    const sim_ns store = sim_times(c->store_election_timeout.max, lock_services(c) == 1 ? 0 : 10);
    return sim_add(sim_add(store, lock_renew_deadline(c)), sim_times(round, rounds));
}

/* ---- Callbacks ----------------------------------------------------------------------------- */

static void lock_on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct lock_node *n = state;
    n->is_store = node_is_service(self);
    if (n->is_store)
        lock_store_start(&n->store, self, config, durable);
    else
        lock_client_start(&n->client, self, config);
}

static void lock_on_message(void *state, struct node *self, const struct message *message)
{
    struct lock_node *n = state;
    if (n->is_store)
        lock_store_on_message(&n->store, self, message);
    else
        lock_client_on_message(&n->client, self, message);
}

static void lock_on_timer(void *state, struct node *self, unsigned timer)
{
    struct lock_node *n = state;
    if (n->is_store)
        lock_store_on_timer(&n->store, self, (enum lock_timer) timer);
    else
        lock_client_on_timer(&n->client, self, (enum lock_timer) timer);
}

static void lock_on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct lock_node *n = state;
    if (command != ADMIN_STOP)
        return;
    if (n->is_store)
        node_exit(self);
    else
        lock_client_stop(&n->client, self);
}

static void lock_on_disconnect(void *state, struct node *self, node_id peer)
{
    struct lock_node *n = state;
    if (n->is_store)
        lock_store_on_disconnect(&n->store, self, peer);
    else
        lock_client_on_disconnect(&n->client, self, peer);
}

static void lock_on_campaign(void *state, struct node *self)
{
    struct lock_node *n = state;
    sim_assert(!n->is_store);
    lock_client_campaign(&n->client, self);
}

static struct node_view lock_view(const void *state)
{
    const struct lock_node *n = state;
    if (n->is_store)
        return (struct node_view){.leader = NODE_NONE, .voted_for = NODE_NONE};
    return n->client.view;
}

static uint64_t lock_store_term(const void *state)
{
    const struct lock_node *n = state;
    sim_assert(n->is_store);
    return replica_led_term(&n->store.shared.raft);
}

static const char *lock_obstacle(const void *state, const struct node *self)
{
    const struct lock_node *n = state;
    return n->is_store ? NULL : lock_client_obstacle(&n->client, self);
}

static sim_ns lock_candidacy_age(const void *state, const struct node *self)
{
    const struct lock_node *n = state;
    sim_assert(!n->is_store);
    return node_monotonic(self) - n->client.confirmed;
}

struct lock_report lock_report_of(const void *state)
{
    const struct lock_node *n = state;
    if (n->is_store)
        return lock_store_report(&n->store);
    return (struct lock_report){.last = n->client.incident, .holder = NODE_NONE};
}

/* ---- Tables -------------------------------------------------------------------------------- */

static const char *const stored_as_words[] = {"session", "key", "volatile_key", "connection", NULL};
static const char *const steps_down_words[]
    = {"at_deadline", "at_first_error", "when_refused", "never", NULL};
static const char *const changes_server_words[]
    = {"when_unanswered", "when_disconnected", "never", NULL};

static const struct field options[] = {
    FIELD(struct lock_config, ttl, FIELD_DURATION, "15s",
          "time without a renewal after which the store frees the lock; 0: never", NULL),
    FIELD(struct lock_config, renew_interval, FIELD_DURATION, "0s",
          "time between two renewals; 0: a third of ttl, or 5s without one", NULL),
    FIELD(struct lock_config, renew_deadline, FIELD_DURATION, "0s",
          "how long the holder leads after sending its last good renewal; a waiter abandons an "
          "unanswered request after it, too; only with `steps_down: at_deadline`; 0: "
          "answer_deadline if that is set, else 90 % of ttl, or 13.5s without one",
          NULL),
    FIELD(struct lock_config, retry_interval, FIELD_DURATION, "0s",
          "time until a refused or unanswered request is repeated; 0: a tenth of ttl, or 1.5s "
          "without one",
          NULL),
    FIELD(struct lock_config, lock_delay, FIELD_DURATION, "0s",
          "how long nobody gets a lock that has ended without a release", NULL),
    FIELD(struct lock_config, watch, FIELD_BOOL, "true",
          "the store tells the waiters when the lock is free; false: they poll", NULL),
    FIELD_WORDS(struct lock_config, stored_as, FIELD_CHOICE, "session", stored_as_words,
                "what the store keeps the lock in; after its restart or failover, a session gets a "
                "new ttl, a key keeps its expiry on the store's wall clock, and a volatile_key is "
                "lost; a connection loses the lock whenever it closes",
                NULL),
    FIELD_WORDS(struct lock_config, steps_down, FIELD_CHOICE, "at_deadline", steps_down_words,
                "when the holder stops leading; when_refused: the store refuses a renewal; "
                "at_deadline: also after renew_deadline; at_first_error: also when its connection "
                "closes or the store has no leader; never: it ignores the loss",
                NULL),
    FIELD(struct lock_config, renewal_checks_owner, FIELD_BOOL, "true",
          "false: a renewal extends anybody's lock, and counts as a success", NULL),
    FIELD(struct lock_config, release_checks_owner, FIELD_BOOL, "true",
          "false: a holder that steps down deletes anybody's lock", NULL),
    OBJECT_STORE_OPTIONS(struct lock_config),
    FIELD(struct lock_config, answer_deadline, FIELD_RANGE, "0s",
          "a deadline that counts from the answer to the last good renewal, and so is unsafe; a "
          "renew_deadline replaces it; 0: none",
          "etcd: lessor.recvKeepAlive"),
    FIELD(struct lock_config, queue, FIELD_BOOL, "false",
          "the first waiter gets a free lock, even if it has failed; it leaves the queue when its "
          "connection closes",
          NULL),
    FIELD_WORDS(struct lock_config, changes_server, FIELD_CHOICE, "when_unanswered",
                changes_server_words,
                "when a client leaves its server of a replicated store; when_unanswered: after "
                "retry_interval, and it follows the store's leader; when_disconnected: it begins "
                "with a random one; never: n1 uses s1, n2 uses s2, and so on; not with `stored_as: "
                "connection`",
                NULL),
    FIELD(struct lock_config, holder_watches, FIELD_BOOL, "false",
          "the store tells the holder when its lock ends", "Consul: Lock.monitorLock"),
    FIELD(struct lock_config, watch_timeout, FIELD_RANGE, "10s..40s",
          "time until a holder's watch fails that its server has forwarded to a leader that fell "
          "silent",
          "Consul: yamux pings every 30 s, and waits for 10 s"),
    FIELD(struct lock_config, failover_restarts_delay, FIELD_BOOL, "true",
          "a new leader of the store begins lock_delay anew; false: each server counts it from "
          "when it learns of the lock's end",
          NULL),
    FIELD(struct lock_config, forward_timeout, FIELD_DURATION, "0s",
          "how long a server waits for the answer to a renewal that it has forwarded, even if the "
          "store elects another leader; the holder's later renewals are lost meanwhile; 0: it "
          "forwards each renewal at once",
          "etcd: EtcdServer.LeaseRenew, LeaseServer.leaseKeepAlive"),
};

static const struct field acquire_fields[] = {
    MESSAGE_FIELD(struct lock_request, owner, FIELD_UINT64),
    MESSAGE_FIELD(struct lock_request, ttl, FIELD_DURATION),
};
static const struct field request_fields[] = {
    MESSAGE_FIELD(struct lock_request, owner, FIELD_UINT64),
    MESSAGE_FIELD(struct lock_request, token, FIELD_UINT64),
};
static const struct field answer_fields[] = {
    MESSAGE_FIELD(struct lock_answer, token, FIELD_UINT64),
    MESSAGE_FIELD(struct lock_answer, holder, FIELD_NODE),
};
static const struct field unavailable_fields[] = {
    MESSAGE_FIELD(struct lock_answer, redirect, FIELD_NODE),
};
static const struct field freed_fields[] = {
    MESSAGE_FIELD(struct lock_freed, token, FIELD_UINT64),
};
static const struct field append_fields[] = {
    MESSAGE_FIELD(struct lock_append, term, FIELD_TERM),
    MESSAGE_FIELD(struct lock_append, index, FIELD_UINT64),
    MESSAGE_FIELD(struct lock_append, lock.token, FIELD_UINT64),
    MESSAGE_FIELD(struct lock_append, lock.holder, FIELD_NODE),
    MESSAGE_FIELD(struct lock_append, lock.delayed, FIELD_BOOL),
};

static const struct message_kind messages[] = {
    [ACQUIRE_LOCK] = MESSAGE("Acquire", struct lock_request, acquire_fields, true),
    [RENEW_LOCK] = MESSAGE("Renew", struct lock_request, request_fields, false),
    [RELEASE_LOCK] = MESSAGE("Release", struct lock_request, request_fields, true),
    [READ_LOCK] = MESSAGE("Read", struct lock_request, request_fields, false),
    [LOCK_ANSWER_GRANTED] = MESSAGE("Granted", struct lock_answer, answer_fields, true),
    [LOCK_ANSWER_REFUSED] = MESSAGE("Refused", struct lock_answer, answer_fields, true),
    [LOCK_ANSWER_HOLDER] = MESSAGE("Holder", struct lock_answer, answer_fields, false),
    [LOCK_ANSWER_UNAVAILABLE]
    = MESSAGE("Unavailable", struct lock_answer, unavailable_fields, false),
    [LOCK_FREED] = MESSAGE("Freed", struct lock_freed, freed_fields, true),
    [LOCK_STORE_REQUEST_VOTE] = OBJECT_STORE_MESSAGES(struct lock_append, append_fields),
};

static const char *const timers[] = {
    [LOCK_TIMER_RETRY] = "retry",
    [LOCK_TIMER_RENEWAL] = "renewal",
    [LOCK_TIMER_DEADLINE] = "renew deadline",
    [LOCK_TIMER_EXIT] = "exit",
    [LOCK_TIMER_EXPIRY] = "expiry",
    [LOCK_TIMER_DELAY] = "lock delay",
    [LOCK_TIMER_STORE_ELECTION] = "store election",
    [LOCK_TIMER_STORE_HEARTBEAT] = "store heartbeat",
    [LOCK_TIMER_HALF_OPEN] = "half-open connection",
    [LOCK_TIMER_WATCH] = "watch",
};
static_assert(sizeof timers / sizeof *timers == LOCK_TIMER_COUNT, "each timer has a name");
static_assert(sizeof messages / sizeof *messages == LOCK_MESSAGE_COUNT, "each has a row");
static_assert(sizeof(struct lock_durable) % 8 == 0, "durable states lie side by side");

/* 0 if there is no deadline or no expiry to compare. */
static sim_ns holder_acts_for(const void *config)
{
    const struct lock_config *c = config;
    return c->steps_down == STEPS_DOWN_AT_DEADLINE && c->ttl > 0 ? lock_renew_deadline(c) : 0;
}

static sim_ns acts_after_answer_for(const void *config)
{
    return lock_counts_from_answer(config) ? holder_acts_for(config) : 0;
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_LEASE,
     .time = {.option = "answer_deadline", .derived = acts_after_answer_for},
     .limit = {.option = "ttl", .derived = free_after}},
    {.rule = TIMING_LEASE,
     .time = {.option = "renew_deadline", .derived = holder_acts_for},
     .limit = {.option = "ttl", .derived = free_after}},
    {.rule = TIMING_HEARTBEAT,
     .time = {.option = "renew_interval", .derived = lock_renew_interval},
     .limit = {.option = "renew_deadline", .derived = gives_up_after}},
    {.rule = TIMING_HEARTBEAT,
     .time = {.option = "renew_interval", .derived = lock_renew_interval},
     .limit = {.option = "ttl", .derived = expires_after}},
    {.rule = TIMING_ROUND_TRIP, .time = {.option = "renew_deadline", .derived = gives_up_after}},
    {.rule = TIMING_ROUND_TRIP, .time = {.option = "ttl", .derived = expires_after}},
    {.rule = TIMING_INTERVAL, .time = {.option = "renew_interval", .derived = lock_renew_interval}},
    {.rule = TIMING_INTERVAL, .time = {.option = "retry_interval", .derived = lock_retry_interval}},
    {.rule = TIMING_END},
};

static const struct scaled_time scaled_times[] = {
    {.option = "ttl", .percent = 100},
    {.option = NULL},
};

static const struct timer_words timer_words[] = {
    {.timer = "expiry", .event = "the store expired the lock", .detects = true},
    {.timer = "lock delay",
     .event = "the store freed the lock after {lock_delay}",
     .detects = true,
     .polls = true},
    {.timer = "half-open connection",
     .event = "TCP closed the half-open connection that held the lock",
     .detects = true,
     .polls = true},
    {.timer = "retry", .event = "{node} asked for the lock", .detects = true, .polls = true},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
    .gave_up = "it could not renew the lock",
    .without_terms = true,
    .needs_tcp = true,
    .reads_before_campaign = true,
    .obstacle = lock_obstacle,
    .candidacy_age = lock_candidacy_age,
};

const struct algorithm lock_algorithm = {
    .name = "lock",
    .title = "Lock",
    .about
    = "The member that holds a lock in a store leads, and renews the lock. The store expires "
      "it after ttl; with `lease`, the other candidates measure that time. The fencing "
      "token is the number of acquisitions. The defaults guarantee lease_exclusive, and "
      "options add the classic mistakes of clients. Health checks, Redlock and "
      "asynchronous replicas are missing. For locks that a leader grants to its clients, "
      "see distributed_lock (technique).",
    .origin = "etcd, Consul, Redis",
    .source = "Gray and Cheriton 1989; the locks of etcd, Consul, Redis and PostgreSQL",
    .tolerates = "crashes and isolation of candidates; pauses and clock drift only with fencing",

    .options = options,
    .tunable = "ttl",
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct lock_config),

    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,

    .durable_size = sizeof(struct lock_durable),
    .promises = ELECTION_SAFETY | LEASE_EXCLUSIVE | EVENTUAL_LEADER,
    .assumptions
    = ASSUMES_NO_PAUSE | ASSUMES_BOUNDED_DRIFT | ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,

    .state_size = lock_state_size,
    .service_title = "store",
    .lease_title = "lock",
    .services = lock_services,
    .check = lock_check,
    .promises_with = lock_promises_with,
    .drift_bound = lock_drift_bound,
    .patience = lock_election_timeout,
    .liveness_bound = lock_liveness_bound,

    .on_start = lock_on_start,
    .on_message = lock_on_message,
    .on_timer = lock_on_timer,
    .on_admin = lock_on_admin,
    .on_disconnect = lock_on_disconnect,
    .on_campaign = lock_on_campaign,
    .view = lock_view,
    .tells_of_changes = true,
    .needs = needs_store,
    .store_term = lock_store_term,
    .serves_without_store = true,
    .only_holds_lock = true,
    .timing = timing,
    .scaled_times = scaled_times,
    .obeys = OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .facts = &lock_facts,
};
