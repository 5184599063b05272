/* Lease: the node that holds a lease in a shared store leads, as in Kubernetes. This file contains
 * the table of the algorithm. elector.c contains the candidates, and replica.c the nodes of the
 * store. */
#include "algorithms/lease/lease.h"
#include "algorithms/lease/elector.h"
#include "algorithms/lease/replica.h"
#include "algorithms/shared/needs.h"
#include "sim/words.h"

static const char *const on_loss_words[] = {"retry", "exit", NULL};
static const char *const identity_words[] = {"process", "node", NULL};
static const char *const expiry_words[] = {"observed", "wall_clock", NULL};

/* A node is either a candidate or a node of the store. */
struct lease_node {
    bool is_store;
    union {
        struct elector elector;
        struct lease_replica replica;
    };
};

bool lease_outlasts(sim_ns lease, sim_ns held, int64_t drift_ppb)
{
    sim_assert(lease >= 0);
    sim_assert(drift_ppb >= 0);
    /* held (1+e) <= lease (1-e), computed in whole seconds and the rest, so that nothing overflows
     */
    sim_ns sum = sim_add(lease, held);
    sim_ns drift = sim_add(sim_times(sum / SECOND, drift_ppb),
                           (sum % SECOND * drift_ppb + SECOND - 1) / SECOND);
    return sim_add(held, drift) <= lease;
}

static unsigned lease_services(const void *config)
{
    const struct lease_config *c = config;
    return object_store_nodes(c->store, c->store_nodes);
}

static size_t lease_state_size(const void *, unsigned)
{
    return sizeof(struct lease_node);
}

/* NewLeaderElector() of client-go, in its order. */
static const char *lease_check(const void *config, unsigned, const char **option)
{
    const struct lease_config *c = config;
    *option = "enforce_deadline";
    if (c->validate && !c->enforce_deadline)
        return "must be true for client-go; `algorithm: lease` can simulate other clients";
    *option = "expiry";
    if (c->validate && c->expiry != EXPIRY_OBSERVED)
        return "must be `observed` for client-go; `algorithm: lease` can simulate other clients";
    *option = "lease_duration";
    if (c->validate && c->lease_duration <= c->renew_deadline)
        return "must be greater than renew_deadline";
    if (c->lease_duration < MILLISECOND && !c->whole_seconds)
        return "must be at least 1ms";
    if (c->lease_duration < SECOND && c->whole_seconds)
        return "must be at least 1s: below that, leaseDurationSeconds is 0, which the Kubernetes "
               "API refuses; `algorithm: lease` with `whole_seconds: false` counts milliseconds";
    if (c->lease_duration / SECOND > INT32_MAX)
        return "too long for leaseDurationSeconds, a 32 bit number";
    *option = "renew_deadline";
    if (c->renew_deadline <= sim_times(c->retry_period, c->jitter_factor) / 1000)
        return "must be greater than retry_period times jitter_factor";
    *option = "retry_period";
    if (c->retry_period < 1)
        return "must be longer than 0ms";
    *option = "drift_bound";
    if (c->drift_bound < 0 || c->drift_bound >= SECOND)
        return "must lie between 0 and 100%";
    return object_store_check(c->store, c->store_nodes, c->store_election_timeout,
                              c->store_heartbeat_interval, option);
}

sim_ns lease_request_timeout(const struct lease_config *config)
{
    if (config->request_timeout > 0)
        return config->request_timeout;
    /* client-go resourcelock/interface.go, NewFromKubeconfig */
    sim_ns half = config->renew_deadline / 2;
    return half < SECOND ? SECOND : half;
}

/* An attempt has up to three requests: an update, a read, and the update again. */
static sim_ns longest_attempt(const struct lease_config *config)
{
    return sim_times(lease_request_timeout(config), 3);
}

sim_ns lease_longest_renewal(const struct lease_config *config)
{
    return sim_add(config->renew_deadline, config->enforce_deadline ? 0 : longest_attempt(config));
}

sim_ns lease_holder_gives_up_after(const struct lease_config *c)
{
    return sim_add(lease_longest_renewal(c), c->retry_period);
}

/* How long a leader acts after the answer to its last renewal. A release may take another
 * RenewDeadline, and the leader's work goes on meanwhile. */
static sim_ns time_after_answer(const struct lease_config *c)
{
    return sim_add(lease_holder_gives_up_after(c), c->release_on_cancel ? c->renew_deadline : 0);
}

static sim_ns written_duration(const void *config)
{
    const struct lease_record record = lease_record_blank(config);
    return lease_record_duration(&record);
}

static sim_ns written_unit(const struct lease_config *c)
{
    const struct lease_record record = lease_record_blank(c);
    return lease_record_unit(&record);
}

/* Others do not notice a renewal within the same second or millisecond as the one before (see
 * store.h), so with short periods their time may start that much early. An expiry time is rounded
 * down, so it is that much early with any period. */
static sim_ns unnoticed_time(const struct lease_config *c)
{
    const bool is_early = c->expiry == EXPIRY_WALL_CLOCK || c->retry_period < written_unit(c);
    return is_early ? written_unit(c) : 0;
}

/* How much earlier or later another wall clock may see the lease expire. */
static sim_ns assumed_skew(const struct lease_config *c)
{
    return c->expiry == EXPIRY_WALL_CLOCK ? c->skew_bound : 0;
}

/* Whether an expiry time can pass on another wall clock between two successful renewals. */
static bool expires_between_renewals(const struct lease_config *c)
{
    const sim_ns request = sim_min(lease_request_timeout(c), lease_longest_renewal(c));
    const sim_ns cycle = sim_add(c->retry_period, request);
    const sim_ns early = sim_add(unnoticed_time(c), assumed_skew(c));
    return c->expiry == EXPIRY_WALL_CLOCK && sim_add(cycle, early) >= written_duration(c);
}

/* The longest time for which a leader acts after the last change of the lease that others can see.
 * That is the first write of an attempt, which may succeed only with its third request.
 * RenewDeadline limits an attempt to renew, but not one to acquire. The first renewal follows the
 * acquisition without a RetryPeriod, so it may fall into the same unit of time. */
static sim_ns longest_leadership(const struct lease_config *c)
{
    const sim_ns attempt = longest_attempt(c);
    const sim_ns unnoticed = sim_min(sim_add(unnoticed_time(c), attempt), written_unit(c));
    const sim_ns renewing = sim_add(unnoticed, sim_min(attempt, lease_longest_renewal(c)));
    const sim_ns acquiring = sim_add(unnoticed_time(c), attempt) - c->retry_period;
    return sim_add(renewing > acquiring ? renewing : acquiring, lease_holder_gives_up_after(c));
}

/* The lease is exclusive only if the configured times guarantee that. client-go's defaults do not:
 * one lost answer delays a renewal by 5 s, and 5 s + 2 s + 10 s is more than 15 s. With
 * ReleaseOnCancel no times do: the store applies a release, and the holder works on until the
 * answer comes. */
static uint32_t lease_promises_with(const void *config, unsigned)
{
    const struct lease_config *c = config;
    if (expires_between_renewals(c))
        return ELECTION_SAFETY;
    uint32_t invariants = ELECTION_SAFETY | EVENTUAL_LEADER | EVENTUAL_AGREEMENT;
    const sim_ns held = sim_add(longest_leadership(c), assumed_skew(c));
    if (!c->release_on_cancel && lease_outlasts(written_duration(c), held, c->drift_bound))
        invariants |= LEASE_EXCLUSIVE;
    return invariants;
}

static int64_t lease_drift_bound(const void *config)
{
    const struct lease_config *c = config;
    return c->drift_bound;
}

static sim_ns lease_skew_bound(const void *config)
{
    const struct lease_config *c = config;
    return c->expiry == EXPIRY_WALL_CLOCK ? c->skew_bound : SIM_FOREVER;
}

/* A failed holder's lease must expire. Other candidates may have seen its last renewal late, and
 * may try again late. */
static sim_ns lease_election_timeout(const void *config, unsigned)
{
    const struct lease_config *c = config;
    return c->lease_duration;
}

static sim_ns lease_liveness_bound(const void *config, unsigned)
{
    const struct lease_config *c = config;
    sim_ns retry = sim_add(c->retry_period, sim_times(c->retry_period, c->jitter_factor) / 1000);
    /* a busy candidate waits up to twice as long, and so does a leader that gave the lease back */
    if (c->load.aware)
        retry = sim_times(retry, 3);
    sim_ns cycle = sim_add(retry, longest_attempt(c));
    sim_ns held
        = sim_add(sim_add(lease_request_timeout(c), unnoticed_time(c)), time_after_answer(c));
    sim_ns store = sim_times(c->store_election_timeout.max, lease_services(c) == 1 ? 0 : 10);
    sim_ns lease = sim_add(c->lease_duration, assumed_skew(c));
    return sim_add(store, sim_add(sim_add(lease, held), sim_times(cycle, 3)));
}

/* ---- Callbacks ----------------------------------------------------------------------------- */

static void lease_on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct lease_node *n = state;
    n->is_store = node_is_service(self);
    sim_assert(n->is_store || durable == NULL); /* candidates have no disk */
    if (!n->is_store)
        elector_start(&n->elector, self, config);
    else
        lease_replica_start(&n->replica, self, config, durable);
}

static void lease_on_message(void *state, struct node *self, const struct message *message)
{
    struct lease_node *n = state;
    if (n->is_store) {
        lease_replica_on_message(&n->replica, self, message);
        return;
    }
    sim_assert(message->kind == LEASE_RESPONSE);
    balancer_answered(&n->elector.balancer, replica_number(self, message->from));
    elector_on_response(&n->elector, self, message->body);
}

static void lease_on_timer(void *state, struct node *self, unsigned timer)
{
    struct lease_node *n = state;
    if (n->is_store)
        object_store_on_timer(&n->replica.shared, self, timer);
    else
        elector_on_timer(&n->elector, self, (enum lease_timer) timer);
}

/* A request fails at once if the server's process has died, or does not listen. */
static void lease_on_disconnect(void *state, struct node *self, node_id peer)
{
    struct lease_node *n = state;
    sim_assert(peer != node_self(self));
    if (n->is_store || peer < node_count(self))
        return;
    balancer_closed(&n->elector.balancer, replica_number(self, peer));
    if (n->elector.step == STEP_NONE || peer != node_count(self) + n->elector.server)
        return;
    node_clear_timer(self, TIMER_REQUEST);
    elector_on_timer(&n->elector, self, TIMER_REQUEST);
}

static void lease_on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct lease_node *n = state;
    switch (command) {
    /* client-go has no transfer, and followers follow the record in the store */
    case ADMIN_TRANSFER:
    case ADMIN_FORGET_LEADER:
        return;
    case ADMIN_STOP:
        if (n->is_store)
            node_exit(self);
        else
            elector_stop(&n->elector, self);
        return;
    }
    sim_unreachable();
}

static void lease_on_campaign(void *state, struct node *self)
{
    struct lease_node *n = state;
    sim_assert(!n->is_store);
    elector_campaign(&n->elector, self);
}

static struct node_view lease_view(const void *state)
{
    const struct lease_node *n = state;
    return n->is_store ? lease_replica_view(&n->replica) : elector_view(&n->elector);
}

static uint64_t lease_store_term(const void *state)
{
    const struct lease_node *n = state;
    sim_assert(n->is_store);
    return replica_led_term(&n->replica.shared.raft);
}

#define RECORD_FIELDS(type_)                                                                       \
    MESSAGE_FIELD(type_, record.holder, FIELD_NODE),                                               \
        MESSAGE_FIELD(type_, record.incarnation, FIELD_UINT64),                                    \
        MESSAGE_FIELD(type_, record.duration_seconds, FIELD_COUNT),                                \
        MESSAGE_FIELD(type_, record.acquire_time, FIELD_SIGNED),                                   \
        MESSAGE_FIELD(type_, record.renew_time, FIELD_SIGNED),                                     \
        MESSAGE_FIELD(type_, record.transitions, FIELD_UINT64)

static const struct field get_fields[] = {
    MESSAGE_FIELD(struct lease_get, request, FIELD_UINT64),
};
static const struct field create_fields[] = {
    MESSAGE_FIELD(struct lease_create, request, FIELD_UINT64),
    RECORD_FIELDS(struct lease_create),
};
static const struct field update_fields[] = {
    MESSAGE_FIELD(struct lease_update, request, FIELD_UINT64),
    MESSAGE_FIELD(struct lease_update, resource_version, FIELD_UINT64),
    RECORD_FIELDS(struct lease_update),
};
static const struct field response_fields[] = {
    MESSAGE_FIELD(struct lease_response, request, FIELD_UINT64),
    MESSAGE_FIELD(struct lease_response, status, FIELD_COUNT),
    MESSAGE_FIELD(struct lease_response, resource_version, FIELD_UINT64),
    MESSAGE_FIELD(struct lease_response, redirect, FIELD_NODE),
    RECORD_FIELDS(struct lease_response),
};

static const struct field append_fields[] = {
    MESSAGE_FIELD(struct replica_append, term, FIELD_TERM),
    MESSAGE_FIELD(struct replica_append, index, FIELD_UINT64),
    MESSAGE_FIELD(struct replica_append, object.resource_version, FIELD_UINT64),
    MESSAGE_FIELD(struct replica_append, object.record.holder, FIELD_NODE),
    MESSAGE_FIELD(struct replica_append, object.record.incarnation, FIELD_UINT64),
    MESSAGE_FIELD(struct replica_append, object.record.duration_seconds, FIELD_COUNT),
    MESSAGE_FIELD(struct replica_append, object.record.acquire_time, FIELD_SIGNED),
    MESSAGE_FIELD(struct replica_append, object.record.renew_time, FIELD_SIGNED),
    MESSAGE_FIELD(struct replica_append, object.record.transitions, FIELD_UINT64),
};

static const struct message_kind messages[] = {
    [GET_LEASE] = MESSAGE("GetLease", struct lease_get, get_fields, true),
    [CREATE_LEASE] = MESSAGE("CreateLease", struct lease_create, create_fields, true),
    [UPDATE_LEASE] = MESSAGE("UpdateLease", struct lease_update, update_fields, true),
    [LEASE_RESPONSE] = MESSAGE("LeaseResponse", struct lease_response, response_fields, true),
    [STORE_REQUEST_VOTE] = OBJECT_STORE_MESSAGES(struct replica_append, append_fields),
};

static const char *const timers[] = {[TIMER_RETRY] = "retry",
                                     [TIMER_REQUEST] = "request",
                                     [TIMER_DEADLINE] = "renew deadline",
                                     [TIMER_STORE_ELECTION] = "store election",
                                     [TIMER_STORE_HEARTBEAT] = "store heartbeat"};
static_assert(sizeof timers / sizeof *timers == LEASE_TIMER_COUNT, "each timer has a name");
static_assert(sizeof messages / sizeof *messages == LEASE_MESSAGE_COUNT, "each has a row");
static_assert(sizeof(struct replica_durable) % 8 == 0, "durable states lie side by side");

static const char elector_source[] = "Kubernetes client-go 0.34, tools/leaderelection";

static const struct field options[] = {
    FIELD(struct lease_config, lease_duration, FIELD_DURATION, "15s",
          "how long other candidates wait after the last renewal, see expiry; rounded down, see "
          "whole_seconds",
          elector_source),
    FIELD(struct lease_config, renew_deadline, FIELD_DURATION, "10s",
          "time without a successful renewal after which a leader gives up", elector_source),
    FIELD(struct lease_config, retry_period, FIELD_DURATION, "2s",
          "time between two attempts to acquire or renew the lease", elector_source),
    FIELD(struct lease_config, jitter_factor, FIELD_FACTOR, "1.2x",
          "random extra time between two attempts to acquire: up to this many retry periods",
          elector_source),
    FIELD(struct lease_config, request_timeout, FIELD_DURATION, "0s",
          "how long a candidate waits for an answer; 0: half of renew_deadline, but at least 1s",
          "Kubernetes client-go, resourcelock/interface.go, NewFromKubeconfig"),
    FIELD(struct lease_config, release_on_cancel, FIELD_BOOL, "false",
          "a leader that is stopped, or cannot renew the lease, releases the lease "
          "(ReleaseOnCancel). If it cannot renew, it keeps working while the release waits for an "
          "answer, and a late release can clear the lease of the next leader",
          "Kubernetes client-go 0.34, leaderelection.go: renew() and tryRelease()"),
    FIELD_WORDS(struct lease_config, on_loss, FIELD_CHOICE, "retry", on_loss_words,
                "a leader that has lost its lease restarts after retry_period, as under a "
                "supervisor (retry); or its process ends and stays down (exit)",
                "Kubernetes components end their process"),
    FIELD_WORDS(
        struct lease_config, identity, FIELD_CHOICE, "process", identity_words,
        "the lease belongs to a process, so a restarted node waits until its own old lease expires "
        "(process); or to a node, which continues with its old lease after a restart (node)",
        "kube-controller-manager: hostname_uuid"),
    FIELD(struct lease_config, drift_bound, FIELD_DRIFT, "200ppm",
          "largest assumed deviation of clock rates; it only decides which invariants a run checks",
          "Gray and Cheriton 1989"),
    FIELD_WORDS(struct lease_config, expiry, FIELD_CHOICE, "observed", expiry_words,
                "how a candidate decides that the lease has expired. observed: it counts "
                "lease_duration on its monotonic clock, from the last change that it saw. "
                "wall_clock: the holder writes an expiry time, and each candidate compares that "
                "with its own wall clock. The holder's renew_deadline always runs on its monotonic "
                "clock",
                "observed: client-go, isLeaseValid(). wall_clock: Gray and Cheriton 1989"),
    FIELD(struct lease_config, skew_bound, FIELD_DURATION, "100ms",
          "with `expiry: wall_clock`: largest assumed difference between wall clocks, or jump of "
          "one; it only decides which invariants a run checks",
          "Gray and Cheriton 1989"),
    OBJECT_STORE_OPTIONS(struct lease_config),
    FIELD(struct lease_config, round_robin, FIELD_BOOL, "false",
          "requests go to all nodes of a replicated store in turn, as from an API server with "
          "several --etcd-servers, so a frozen node drops its share of them for 40 s; false: a "
          "candidate stays with a node that answers",
          "etcd client/v3, resolver.go; Kubernetes apiserver, storagebackend/factory/etcd3.go"),
    FIELD(struct lease_config, redial, FIELD_BOOL, "false",
          "with `transport: tcp` and a single store: a request that finds no open connection dials "
          "anew, and so does a restarted candidate; false: they wait for TCP's back-off",
          "Go net/http, Transport.getConn()"),
    FIELD(struct lease_config, enforce_deadline, FIELD_BOOL, "true",
          "renew_deadline cancels a request in flight; false: the leader waits for the end of its "
          "attempt, which has up to three requests, and keeps leading meanwhile",
          "Kubernetes, issue 44887"),
    FIELD(struct lease_config, validate, FIELD_BOOL, "false",
          "refuse what client-go does not allow: a lease_duration of at most renew_deadline, "
          "`enforce_deadline: false`, and `expiry: wall_clock`",
          elector_source),
    FIELD(struct lease_config, whole_seconds, FIELD_BOOL, "true",
          "the lease's duration and timestamps are rounded down to seconds, so other candidates "
          "miss further renewals within a second; false: to milliseconds",
          elector_source),
    LOAD_OPTIONS(
        struct lease_config, load,
        "a candidate with a load of at least load_threshold waits longer, by its load; a leader "
        "that reaches this load releases the lease and becomes a candidate again later"),
};

static sim_ns holder_acts_for(const void *config)
{
    const struct lease_config *c = config;
    return sim_add(c->renew_deadline, c->retry_period);
}

static sim_ns hung_holder_acts_for(const void *config)
{
    return lease_holder_gives_up_after(config);
}

static sim_ns unnoticed_holder_acts_for(const void *config)
{
    const struct lease_config *c = config;
    const bool applies = c->whole_seconds && c->expiry == EXPIRY_OBSERVED;
    return sim_add(lease_holder_gives_up_after(c), applies ? unnoticed_time(c) : 0);
}

static sim_ns rounded_holder_acts_for(const void *config)
{
    const struct lease_config *c = config;
    const bool applies = c->whole_seconds && c->expiry == EXPIRY_WALL_CLOCK;
    return sim_add(lease_holder_gives_up_after(c), applies ? unnoticed_time(c) : 0);
}

static sim_ns request_waits_for(const void *config)
{
    return lease_request_timeout(config);
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_LEASE,
     .time = {"renew_deadline", holder_acts_for, "`renew_deadline` + `retry_period`"},
     .limit = {.option = "lease_duration", .derived = written_duration}},
    {.rule = TIMING_LEASE,
     .time = {"request_timeout", hung_holder_acts_for,
              "with `enforce_deadline: false`, up to three requests hang beyond the deadline"},
     .limit = {.option = "lease_duration", .derived = written_duration}},
    {.rule = TIMING_LEASE,
     .time = {"retry_period", unnoticed_holder_acts_for,
              "including 1s, because others notice only the first renewal of each second"},
     .limit = {.option = "lease_duration", .derived = written_duration}},
    {.rule = TIMING_LEASE,
     .time = {"retry_period", rounded_holder_acts_for,
              "including 1s, because the expiry time is rounded down to seconds"},
     .limit = {.option = "lease_duration", .derived = written_duration}},
    {.rule = TIMING_ROUND_TRIP, .time.option = "renew_deadline"},
    {.rule = TIMING_ROUND_TRIP,
     .time = {.option = "request_timeout", .derived = request_waits_for}},
    {.rule = TIMING_END},
};

static const struct scaled_time scaled_times[] = {
    {.option = "lease_duration", .percent = 100, .in_whole_seconds = true},
    {.option = "renew_deadline", .percent = 60},
    {.option = "retry_period", .percent = 20},
    {.option = "request_timeout", .percent = 20},
    {.option = NULL},
};

static const struct timer_words timer_words[] = {
    {.timer = "retry",
     .event = "{node} saw that it could take the lease",
     .detects = true,
     .polls = true},
    {.timer = "request", .event = "{node} repeated a request", .polls = true},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
    .silence = "The lease expired after {lease_duration}.",
    .gave_up = "it could not renew the lease within {renew_deadline}",
    .without_terms = true,
    .needs_tcp = true,
    .reads_before_campaign = true,
};

const struct algorithm lease_algorithm = {
    .name = "lease",
    .title = "Lease",
    .about = "Candidates compete for a lease in a shared store by compare-and-swap. The holder "
             "leads and renews the lease. Others take the lease over when they have seen no change "
             "for lease_duration on their own clocks; with `expiry: wall_clock`, when their wall "
             "clocks pass its expiry time. The fencing token is the number of "
             "transitions of the lease, counted from 1. The defaults do not guarantee "
             "lease_exclusive: one lost answer and a partition can give two leaders for 2 s. That "
             "invariant needs a lease_duration of at least 26s, or a shorter request_timeout, and "
             "never holds with release_on_cancel. Coordinated leader election, in which "
             "Kubernetes itself chooses the next holder, is missing.",
    .origin = "Kubernetes client-go",
    .source = "Kubernetes client-go 0.34, tools/leaderelection; Gray and Cheriton 1989",
    .tolerates = "crashes and isolation of candidates; pauses and clock drift only with fencing",

    .options = options,
    .tunable = "lease_duration+renew_deadline+retry_period",
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct lease_config),

    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,

    .durable_size = sizeof(struct replica_durable),
    .promises = ELECTION_SAFETY | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    /* Others see a renewal only by its time stamp. A holder whose wall clock repeats a second
     * renews unnoticed, and they take its lease. */
    .assumptions = ASSUMES_NO_PAUSE | ASSUMES_BOUNDED_DRIFT | ASSUMES_DURABLE_STORAGE
                   | ASSUMES_CLEAN_CUT | ASSUMES_NO_CLOCK_ROLLBACK | ASSUMES_BOUNDED_SKEW,

    .state_size = lease_state_size,
    .service_title = "store",
    .services = lease_services,
    .check = lease_check,
    .promises_with = lease_promises_with,
    .drift_bound = lease_drift_bound,
    .patience = lease_election_timeout,
    .liveness_bound = lease_liveness_bound,

    .on_start = lease_on_start,
    .on_message = lease_on_message,
    .on_timer = lease_on_timer,
    .on_admin = lease_on_admin,
    .on_disconnect = lease_on_disconnect,
    .view = lease_view,
    .tells_of_changes = true,
    .needs = needs_store,
    .store_term = lease_store_term,
    .timing = timing,
    .scaled_times = scaled_times,
    .obeys = OBEYS_CAMPAIGN | OBEYS_MANUAL_CAMPAIGNS,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .on_campaign = lease_on_campaign,
    .facts = &lease_facts,
    .skew_bound = lease_skew_bound,
};
