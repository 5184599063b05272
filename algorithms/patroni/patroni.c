/* Differs from Patroni:
 * - Patroni and its PostgreSQL live and die together. Crash recovery, base backups and promotions
 *   take no time.
 * - In a store of several etcd servers, renewals pass through the log, and the leader serves all
 *   watches.
 * - Positions count writes, not bytes.
 * - Synchronous mode has one standby. Quorum commit, `check_timeline`, the watchdog, and
 *   `primary_race_backoff` (off by default in Patroni) are missing.
 *
 * Patroni: PostgreSQL servers whose leader holds a key in a store. The leader renews the lease of
 * the key once in each loop. When the lease has run out, the store tells all members at once. A
 * replica that is not behind another one may then take the key. */
#include "algorithms/patroni/patroni.h"

#include "sim/words.h"

static const struct field options[] = {
    FIELD(struct patroni_config, ttl, FIELD_DURATION, "30s",
          "the store deletes the leader key when it has not been renewed for this long", "ttl"),
    FIELD(struct patroni_config, loop_wait, FIELD_DURATION, "10s",
          "interval of the HA loop; the leader renews its key in each cycle", "loop_wait"),
    FIELD(struct patroni_config, retry_timeout, FIELD_DURATION, "10s",
          "a leader that cannot renew its key steps down within this time; it begins no attempt in "
          "the last second",
          "retry_timeout"),
    FIELD(struct patroni_config, maximum_lag_on_failover, FIELD_COUNT, "1024",
          "a replica that lags by more writes than this behind the leader's last position in the "
          "store is not promoted; Patroni's 1 MiB is 1024 writes of 1 KiB",
          "maximum_lag_on_failover"),
    FIELD(struct patroni_config, failsafe_mode, FIELD_BOOL, "false",
          "a leader that loses its store stays primary as long as all other members respond",
          "failsafe_mode"),
    FIELD(
        struct patroni_config, compare_leader_key, FIELD_BOOL, "true",
        "a leader renews the key only if the key still names it; false: Patroni 3.0.2 with etcd3, "
        "where a leader that was paused steals the key from the next one",
        "dcs/etcd3.py, _update_leader()"),
    FIELD(struct patroni_config, nofailover, FIELD_BOOL, "false",
          "the member never becomes leader; set it for single members in cluster.overrides",
          "tags: nofailover"),
    FIELD(struct patroni_config, failover_priority, FIELD_BOOL, "true",
          "among replicas with the same WAL position, the highest of `cluster.priorities` is "
          "promoted. These are one lower than Patroni's tag: 0 is the default, and a member with a "
          "negative priority never leads, even with false. For the former leader, see "
          "ignore_former_leader",
          "tags: failover_priority, from Patroni 3.2 on"),
    FIELD(struct patroni_config, ignore_former_leader, FIELD_BOOL, "true",
          "the former leader's higher priority stops no replica; false: if it still answers but "
          "cannot reach the store, nobody is promoted",
          "_is_healthiest_node(), from Patroni 3.3.7 and 4.0.6 on"),
    FIELD(struct patroni_config, synchronous_mode, FIELD_BOOL, "false",
          "the leader chooses one synchronous standby, and only that one can be promoted. A write "
          "then waits for this replica, unless the leader alone acknowledges it "
          "(workload.acknowledged_by)",
          "synchronous_mode"),
    FIELD(struct patroni_config, synchronous_mode_strict, FIELD_BOOL, "false",
          "in synchronous_mode, a leader without a replica acknowledges no writes",
          "synchronous_mode_strict"),
    FIELD(struct patroni_config, check_data_directory, FIELD_BOOL, "true",
          "a wiped member releases the leader key, and cannot lead until it has copied a leader's "
          "data; false: it acts like a member that has no writes yet",
          "ha.py, _run_cycle() and bootstrap()"),
    OBJECT_STORE_OPTIONS(struct patroni_config),
};

static const struct field request_fields[] = {
    MESSAGE_FIELD(struct patroni_request, request, FIELD_UINT64),
    MESSAGE_FIELD(struct patroni_request, term, FIELD_TERM),
    MESSAGE_FIELD(struct patroni_request, last_index, FIELD_UINT64),
    MESSAGE_FIELD(struct patroni_request, revision, FIELD_COUNT),
    MESSAGE_FIELD(struct patroni_request, candidate, FIELD_NODE),
    MESSAGE_FIELD(struct patroni_request, lease_lost, FIELD_BOOL),
    MESSAGE_FIELD(struct patroni_request, hands_over, FIELD_BOOL),
    MESSAGE_FIELD(struct patroni_request, is_primary, FIELD_BOOL),
};
static const struct field cluster_fields[] = {
    MESSAGE_FIELD(struct patroni_cluster, request, FIELD_UINT64),
    MESSAGE_FIELD(struct patroni_cluster, revision, FIELD_COUNT),
    MESSAGE_FIELD(struct patroni_cluster, leader, FIELD_NODE),
    MESSAGE_FIELD(struct patroni_cluster, term, FIELD_TERM),
    MESSAGE_FIELD(struct patroni_cluster, last_index, FIELD_UINT64),
    MESSAGE_FIELD(struct patroni_cluster, released_by, FIELD_NODE),
    MESSAGE_FIELD(struct patroni_cluster, candidate, FIELD_NODE),
    MESSAGE_FIELD(struct patroni_cluster, sync_leader, FIELD_NODE),
    MESSAGE_FIELD(struct patroni_cluster, sync_standby, FIELD_NODE),
    MESSAGE_FIELD(struct patroni_cluster, members, FIELD_COUNT),
    MESSAGE_FIELD(struct patroni_cluster, granted, FIELD_BOOL),
};
static const struct field status_fields[] = {
    MESSAGE_FIELD(struct patroni_status, request, FIELD_UINT64),
    MESSAGE_FIELD(struct patroni_status, failsafe, FIELD_BOOL),
};
static const struct field status_reply_fields[] = {
    MESSAGE_FIELD(struct patroni_status_reply, request, FIELD_UINT64),
    MESSAGE_FIELD(struct patroni_status_reply, index, FIELD_UINT64),
    MESSAGE_FIELD(struct patroni_status_reply, is_primary, FIELD_BOOL),
};
static const struct field ack_fields[] = {
    LAGGING_POSITION_FIELDS(struct lagging_ack),
    MESSAGE_FIELD(struct lagging_ack, asks, FIELD_BOOL),
};
static const struct field writes_fields[] = {
    LAGGING_POSITION_FIELDS(struct lagging_writes),
};
static const struct field forward_fields[] = {
    MESSAGE_FIELD(struct patroni_forward, request.request, FIELD_UINT64),
    MESSAGE_FIELD(struct patroni_forward, request.term, FIELD_TERM),
    MESSAGE_FIELD(struct patroni_forward, request.last_index, FIELD_UINT64),
    MESSAGE_FIELD(struct patroni_forward, request.revision, FIELD_COUNT),
    MESSAGE_FIELD(struct patroni_forward, request.candidate, FIELD_NODE),
    MESSAGE_FIELD(struct patroni_forward, request.lease_lost, FIELD_BOOL),
    MESSAGE_FIELD(struct patroni_forward, request.hands_over, FIELD_BOOL),
    MESSAGE_FIELD(struct patroni_forward, request.is_primary, FIELD_BOOL),
    MESSAGE_FIELD(struct patroni_forward, kind, FIELD_COUNT),
    MESSAGE_FIELD(struct patroni_forward, member, FIELD_NODE),
};
#define CLUSTER_FIELDS(type_)                                                                      \
    MESSAGE_FIELD(type_, cluster.request, FIELD_UINT64),                                           \
        MESSAGE_FIELD(type_, cluster.revision, FIELD_COUNT),                                       \
        MESSAGE_FIELD(type_, cluster.leader, FIELD_NODE),                                          \
        MESSAGE_FIELD(type_, cluster.term, FIELD_TERM),                                            \
        MESSAGE_FIELD(type_, cluster.last_index, FIELD_UINT64),                                    \
        MESSAGE_FIELD(type_, cluster.released_by, FIELD_NODE),                                     \
        MESSAGE_FIELD(type_, cluster.candidate, FIELD_NODE),                                       \
        MESSAGE_FIELD(type_, cluster.sync_leader, FIELD_NODE),                                     \
        MESSAGE_FIELD(type_, cluster.sync_standby, FIELD_NODE),                                    \
        MESSAGE_FIELD(type_, cluster.members, FIELD_COUNT),                                        \
        MESSAGE_FIELD(type_, cluster.granted, FIELD_BOOL)
static const struct field forward_reply_fields[] = {
    CLUSTER_FIELDS(struct patroni_forward_reply),
    MESSAGE_FIELD(struct patroni_forward_reply, member, FIELD_NODE),
};
static const struct field append_fields[] = {
    MESSAGE_FIELD(struct patroni_append, term, FIELD_TERM),
    MESSAGE_FIELD(struct patroni_append, index, FIELD_UINT64),
    CLUSTER_FIELDS(struct patroni_append),
};

static const struct message_kind messages[PATRONI_MESSAGE_COUNT] = {
    [PATRONI_GET] = MESSAGE("Get", struct patroni_request, request_fields, false),
    [PATRONI_RENEW] = MESSAGE("Renew", struct patroni_request, request_fields, false),
    [PATRONI_ACQUIRE] = MESSAGE("Acquire", struct patroni_request, request_fields, true),
    [PATRONI_RELEASE] = MESSAGE("Release", struct patroni_request, request_fields, true),
    [PATRONI_SYNC] = MESSAGE("Sync", struct patroni_request, request_fields, false),
    [PATRONI_CLUSTER] = MESSAGE("Cluster", struct patroni_cluster, cluster_fields, false),
    [PATRONI_STATUS] = MESSAGE("Status", struct patroni_status, status_fields, true),
    [PATRONI_STATUS_REPLY]
    = MESSAGE("StatusReply", struct patroni_status_reply, status_reply_fields, true),
    [PATRONI_ACK] = MESSAGE("Ack", struct lagging_ack, ack_fields, false),
    [PATRONI_WRITES] = MESSAGE("Writes", struct lagging_writes, writes_fields, false),
    [PATRONI_NOFAILOVER] = MESSAGE("NoFailover", struct patroni_status, status_fields, false),
    [PATRONI_FORWARD] = MESSAGE("StoreForward", struct patroni_forward, forward_fields, false),
    [PATRONI_FORWARD_REPLY]
    = MESSAGE("StoreForwardReply", struct patroni_forward_reply, forward_reply_fields, false),
    [PATRONI_STORE_REQUEST_VOTE] = OBJECT_STORE_MESSAGES(struct patroni_append, append_fields),
};

static const char *const timers[]
    = {"loop",           "request",        "ask", "replication", "shutdown", "standby", "leases",
       "store election", "store heartbeat"};
static_assert(sizeof timers / sizeof *timers == PATRONI_TIMER_COUNT, "each has a name");
static_assert(sizeof(struct patroni_durable) % 8 == 0, "durable states lie side by side");

struct patroni_node {
    bool is_store;
    union {
        struct patroni_store store;
        struct patroni_member member;
    };
    bool tagged[]; /* of `member` */
};

static size_t state_size(const void *, unsigned nodes)
{
    return sizeof(struct patroni_node) + nodes * sizeof(bool);
}

static size_t workspace_size(const void *, unsigned nodes)
{
    return nodes * (sizeof(struct lagging_replica) + sizeof(struct patroni_stream) + sizeof(bool));
}

static unsigned services(const void *config)
{
    const struct patroni_config *c = config;
    return object_store_nodes(c->store, c->store_nodes);
}

static const char *check(const void *config, unsigned nodes, const char **option)
{
    const struct patroni_config *c = config;
    *option = "synchronous_mode";
    if (c->synchronous_mode && nodes > PATRONI_SYNCHRONOUS_MAX)
        return "is limited to 32 members";
    *option = "loop_wait";
    if (c->loop_wait < MILLISECOND)
        return "must be at least 1ms";
    *option = "retry_timeout";
    if (c->retry_timeout < MILLISECOND)
        return "must be at least 1ms";
    *option = "ttl";
    if (c->ttl < MILLISECOND)
        return "must be at least 1ms";
    return object_store_check(c->store, c->store_nodes, c->store_election_timeout,
                              c->store_heartbeat_interval, option);
}

/* Before 3.2, Patroni accepts a ttl that runs out in each loop. In synchronous_mode, a majority
 * may lack both members that may lead. */
static uint32_t promises_with(const void *config, unsigned)
{
    const struct patroni_config *c = config;
    return c->ttl <= c->loop_wait || c->nofailover || c->synchronous_mode
               ? ELECTION_SAFETY
               : patroni_algorithm.promises;
}

/* With failsafe_mode, a leader can do without the store. */
static struct leader_needs needs(const void *config, unsigned)
{
    const struct patroni_config *c = config;
    return (struct leader_needs){.what = c->failsafe_mode ? NEEDS_NOBODY : NEEDS_STORE};
}

/* An old primary cannot commit once its standby has left it. */
static enum operation_guard natural_guard(const void *config, unsigned)
{
    return ((const struct patroni_config *) config)->synchronous_mode ? GUARD_QUORUM : GUARD_NONE;
}

static sim_ns patience(const void *config, unsigned)
{
    return ((const struct patroni_config *) config)->ttl;
}

/* The key of a dead leader runs out. Then there may be a lost race, and a store that does not
 * answer in time. */
static sim_ns liveness_bound(const void *config, unsigned)
{
    const struct patroni_config *c = config;
    const sim_ns each_node = sim_add(sim_times(c->store_election_timeout.max, 5), c->loop_wait);
    const sim_ns key = sim_add(c->ttl, sim_times(each_node, services(c) - 1));
    return sim_add(sim_add(key, sim_times(c->loop_wait, 4)),
                   sim_add(sim_times(c->retry_timeout, 3), 10 * SECOND));
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct patroni_node *n = state;
    n->is_store = node_is_service(self);
    if (n->is_store) {
        patroni_store_start(&n->store, self, config, durable);
        return;
    }
    n->member.tagged = n->tagged;
    patroni_member_start(&n->member, self, config, durable);
}

static void on_message(void *state, struct node *self, const struct message *message)
{
    struct patroni_node *n = state;
    if (n->is_store)
        patroni_store_on_message(&n->store, self, message);
    else
        patroni_member_on_message(&n->member, self, message);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct patroni_node *n = state;
    sim_assert(n->is_store == (timer >= PATRONI_TIMER_LEASES));
    if (n->is_store)
        patroni_store_on_timer(&n->store, self, (enum patroni_timer) timer);
    else
        patroni_member_on_timer(&n->member, self, (enum patroni_timer) timer);
}

static void on_disconnect(void *state, struct node *self, node_id peer)
{
    struct patroni_node *n = state;
    sim_assert(peer != node_self(self));
    if (!n->is_store)
        patroni_member_on_disconnect(&n->member, self, peer);
}

static void on_operation(void *state, struct node *self, uint64_t operation)
{
    struct patroni_node *n = state;
    sim_assert(!n->is_store);
    patroni_member_on_operation(&n->member, self, operation);
}

/* `patronictl switchover`, and the end of the process. */
static void on_admin(void *state, struct node *self, enum admin_command command, node_id target)
{
    struct patroni_node *n = state;
    switch (command) {
    case ADMIN_FORGET_LEADER:
        return;
    case ADMIN_TRANSFER:
        if (!n->is_store && target != n->member.self)
            patroni_member_switchover(&n->member, self, target);
        return;
    case ADMIN_STOP:
        if (n->is_store)
            node_exit(self);
        else
            patroni_member_stop(&n->member, self);
        return;
    }
    sim_unreachable();
}

static uint64_t store_term(const void *state)
{
    const struct patroni_node *n = state;
    sim_assert(n->is_store);
    return replica_led_term(&n->store.shared.raft);
}

static struct node_view view(const void *state)
{
    const struct patroni_node *n = state;
    if (!n->is_store)
        return patroni_member_view(&n->member);
    const bool keeps_lease = services(n->store.config) == 1 || store_term(n) > 0;
    const node_id holder = keeps_lease ? n->store.durable.cluster.leader : NODE_NONE;
    return (struct node_view){.role = ROLE_FOLLOWER,
                              .leader = holder,
                              .voted_for = NODE_NONE,
                              .lease_until = holder == NODE_NONE ? 0 : n->store.expires_at};
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_ROUND_TRIP, .time.option = "retry_timeout"},
    {.rule = TIMING_END},
};

static const struct timer_words timer_words[] = {
    {.timer = "leases",
     .event = "the store removed an expired key",
     .detects = true,
     .polls = true},
    {.timer = "loop", .event = "{node} looked at the leader key", .detects = true, .polls = true},
    {.timer = "ask",
     .event = "{node} stopped waiting for the other members",
     .detects = true,
     .polls = true},
    {.timer = "request", .event = "{node} repeated a request to the store", .polls = true},
    {.timer = "shutdown", .event = "{node} gave up the leader key", .polls = true},
    {.timer = "standby", .event = "{node} checked its synchronous standby", .polls = true},
    {.timer = NULL},
};

static const char *obstacle(const void *state, const struct node *self)
{
    const struct patroni_node *n = state;
    return n->is_store ? NULL : patroni_obstacle(&n->member, self);
}

static const struct algorithm_words words = {
    .obstacle = obstacle,
    .timers = timer_words,
    .silence = "The leader key expired after {ttl}.",
    .gave_up = "it could not renew the leader key within {retry_timeout}",
    .without_terms = true,
};

const struct algorithm patroni_algorithm = {
    .name = "patroni",
    .title = "Patroni",
    .about
    = "A PostgreSQL server leads while it renews a key in a store. When the key expires, the most "
      "up-to-date replica acquires it. Replication is asynchronous, so acknowledged writes can be "
      "lost, except in synchronous_mode. Patroni and its PostgreSQL always fail together here, and "
      "crash recovery takes no time. Not modelled: more than one synchronous standby, "
      "check_timeline, the watchdog, and primary_race_backoff.",
    .origin = "Patroni",
    .source = "Patroni 3.0.2 and 4.1.5, ha.py, dcs/etcd.py and dcs/etcd3.py; etcd 3.4, lessor.go",
    .tolerates = "crashes and partitions, while the store is reachable",
    .tunable = "ttl+retry_timeout loop_wait failsafe_mode",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct patroni_config),
    .messages = messages,
    .message_count = PATRONI_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,
    .durable_size = sizeof(struct patroni_durable),
    .promises = ELECTION_SAFETY | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .workspace_size = workspace_size,
    .service_title = "etcd",
    .lease_title = "leader key",
    .services = services,
    .check = check,
    .promises_with = promises_with,
    .store_term = store_term,
    .patience = patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .on_operation = on_operation,
    .on_disconnect = on_disconnect,
    .view = view,
    .needs = needs,
    .natural_guard = natural_guard,
    .serves_without_store = true,
    .timing = timing,
    .obeys = OBEYS_TRANSFER,
    .view_lacks = VIEW_VOTE | VIEW_COMMIT,
    .facts = &patroni_facts,
};
