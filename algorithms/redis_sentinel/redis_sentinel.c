/* Differs from Redis:
 * - The sentinels know all servers and each other from the start. They monitor one master.
 * - Copying all data takes no time, and a server that has restarted has all its data.
 * - Epochs begin with 1, and a master knows the epoch of its promotion. It is the fencing token of
 *   the master's writes. Redis has none.
 * - Each replica acknowledges each write at once, but a shutdown does not count that. A replica of
 *   a replica gets no data.
 * - Clients find a new master as soon as one sentinel names it. The message ClientsArrive stands
 *   for them.
 * - All priorities are turned round: a higher one is better, and a negative one is Redis's 0.
 *
 * Redis Sentinel. The members are Redis servers: one master and its replicas. The services are the
 * sentinels. Sentinels vote, but cannot be masters. Servers obey, and have no vote. A master leads
 * until a sentinel tells it to be a replica, so a master that is cut off goes on. */
#include "algorithms/redis_sentinel/redis_sentinel.h"

#include "sim/words.h"

static const struct field options[] = {
    FIELD(struct redis_sentinel_config, sentinels, FIELD_COUNT, "3",
          "number of sentinels; a majority of them elects the one that performs the failover",
          "redis.io, High availability with Redis Sentinel: at least 3"),
    FIELD(struct redis_sentinel_config, quorum, FIELD_COUNT, "2",
          "number of sentinels that must agree that the master is down (ODOWN) before a failover "
          "begins",
          "sentinel monitor NAME HOST PORT QUORUM"),
    FIELD(struct redis_sentinel_config, down_after, FIELD_DURATION, "30s",
          "time without a reply to PING after which a sentinel considers a server down (SDOWN)",
          "sentinel down-after-milliseconds"),
    FIELD(struct redis_sentinel_config, failover_timeout, FIELD_DURATION, "3m",
          "a sentinel that began a failover, or voted for another sentinel, begins the next one "
          "after twice this time; a promotion that takes longer than this time is given up",
          "sentinel failover-timeout"),
    FIELD(struct redis_sentinel_config, parallel_syncs, FIELD_COUNT, "1",
          "number of replicas that are reconfigured for the new master at the same time",
          "sentinel parallel-syncs"),
    FIELD(struct redis_sentinel_config, min_replicas_to_write, FIELD_COUNT, "0",
          "a master refuses writes if fewer replicas than this are connected; 0: it never does",
          "redis.conf: min-replicas-to-write"),
    FIELD(struct redis_sentinel_config, min_replicas_max_lag, FIELD_DURATION, "10s",
          "for min_replicas_to_write: a replica whose last acknowledgement is older than this does "
          "not count; 0: the master never refuses writes",
          "redis.conf: min-replicas-max-lag"),
    FIELD(struct redis_sentinel_config, election_timeout, FIELD_DURATION, "10s",
          "a sentinel that has no majority after this time, or after failover_timeout if that is "
          "shorter, gives up",
          "sentinel.c: sentinel_election_timeout"),
    FIELD(struct redis_sentinel_config, info_period, FIELD_DURATION, "10s",
          "time between two INFO commands to a server; 1 s to replicas during a failover",
          "sentinel.c: sentinel_info_period"),
    FIELD(struct redis_sentinel_config, publish_period, FIELD_DURATION, "2s",
          "interval between the hello messages in which a sentinel publishes its configuration",
          "sentinel.c: sentinel_publish_period"),
    FIELD(struct redis_sentinel_config, tilt_period, FIELD_DURATION, "30s",
          "length of TILT mode: after a clock jump or a pause of two seconds, a sentinel only "
          "monitors for this long",
          "sentinel.c: sentinel_tilt_period"),
    FIELD(
        struct redis_sentinel_config, clients_use_wait, FIELD_BOOL, "false",
        "each write is followed by WAIT, so a master that shuts down knows that its replicas have "
        "it; false: the master waits for their next acknowledgements, which come once a second",
        "server.c: isReadyToShutdown(); replication.c: replicationCron()"),
};

static const struct field question_fields[] = {
    MESSAGE_FIELD(struct redis_question, number, FIELD_COUNT),
};
static const struct field info_fields[] = {
    LAGGING_POSITION_FIELDS(struct redis_info_reply),
    MESSAGE_FIELD(struct redis_info_reply, master, FIELD_NODE),
    MESSAGE_FIELD(struct redis_info_reply, link_up, FIELD_BOOL),
    MESSAGE_FIELD(struct redis_info_reply, link_down, FIELD_SIGNED),
    MESSAGE_FIELD(struct redis_info_reply, run_id, FIELD_COUNT),
};
static const struct field replicaof_fields[] = {
    MESSAGE_FIELD(struct redis_replicaof, epoch, FIELD_TERM),
    MESSAGE_FIELD(struct redis_replicaof, master, FIELD_NODE),
    MESSAGE_FIELD(struct redis_replicaof, requested, FIELD_BOOL),
};
static const struct field psync_fields[] = {
    LAGGING_POSITION_FIELDS(struct lagging_ack),
    MESSAGE_FIELD(struct lagging_ack, asks, FIELD_BOOL),
};
static const struct field writes_fields[] = {
    LAGGING_POSITION_FIELDS(struct lagging_writes),
};
static const struct field hello_fields[] = {
    MESSAGE_FIELD(struct sentinel_hello, sentinel, FIELD_NODE),
    MESSAGE_FIELD(struct sentinel_hello, current_epoch, FIELD_TERM),
    MESSAGE_FIELD(struct sentinel_hello, master, FIELD_NODE),
    MESSAGE_FIELD(struct sentinel_hello, config_epoch, FIELD_TERM),
};
static const struct field is_master_down_fields[] = {
    MESSAGE_FIELD(struct sentinel_is_master_down, master, FIELD_NODE),
    MESSAGE_FIELD(struct sentinel_is_master_down, epoch, FIELD_TERM),
    MESSAGE_FIELD(struct sentinel_is_master_down, candidate, FIELD_NODE),
};
static const struct field master_down_reply_fields[] = {
    MESSAGE_FIELD(struct sentinel_master_down_reply, down, FIELD_BOOL),
    MESSAGE_FIELD(struct sentinel_master_down_reply, leader, FIELD_NODE),
    MESSAGE_FIELD(struct sentinel_master_down_reply, epoch, FIELD_TERM),
};
static const struct field failover_fields[] = {
    MESSAGE_FIELD(struct sentinel_failover, master, FIELD_NODE),
};

static const struct message_kind messages[REDIS_SENTINEL_MESSAGE_COUNT] = {
    [REDIS_PING] = MESSAGE("Ping", struct redis_question, question_fields, false),
    [REDIS_PONG] = MESSAGE("Pong", struct redis_question, question_fields, false),
    [REDIS_INFO] = MESSAGE("Info", struct redis_question, question_fields, false),
    [REDIS_INFO_REPLY] = MESSAGE("InfoReply", struct redis_info_reply, info_fields, false),
    [REDIS_REPLICAOF] = MESSAGE("ReplicaOf", struct redis_replicaof, replicaof_fields, true),
    [REDIS_PSYNC] = MESSAGE("PSync", struct lagging_ack, psync_fields, false),
    [REDIS_WRITES] = MESSAGE("Writes", struct lagging_writes, writes_fields, false),
    [SENTINEL_HELLO] = MESSAGE("Hello", struct sentinel_hello, hello_fields, false),
    [SENTINEL_IS_MASTER_DOWN]
    = MESSAGE("IsMasterDown", struct sentinel_is_master_down, is_master_down_fields, true),
    [SENTINEL_MASTER_DOWN_REPLY]
    = MESSAGE("MasterDownReply", struct sentinel_master_down_reply, master_down_reply_fields, true),
    [SENTINEL_FAILOVER] = MESSAGE("Failover", struct sentinel_failover, failover_fields, true),
    [SENTINEL_CLIENTS_ARRIVE]
    = MESSAGE("ClientsArrive", struct sentinel_failover, failover_fields, false),
};

static const char *const timers[] = {"replication", "tick"};
static_assert(sizeof timers / sizeof *timers == SENTINEL_TIMER_TICK + 1, "each has a name");
static_assert(sizeof(union redis_sentinel_durable) % 8 == 0, "durable states lie side by side");

struct redis_sentinel_node {
    bool is_sentinel;
    union {
        struct redis_server server;
        struct sentinel sentinel;
    };
};

static size_t state_size(const void *, unsigned)
{
    return sizeof(struct redis_sentinel_node);
}

/* A sentinel knows all servers and sentinels. A master knows its replicas. */
static size_t workspace_size(const void *config, unsigned nodes)
{
    const struct redis_sentinel_config *c = config;
    static_assert(sizeof(struct lagging_replica) <= sizeof(struct sentinel_instance), "fits");
    return ((size_t) nodes + c->sentinels) * sizeof(struct sentinel_instance);
}

static unsigned services(const void *config)
{
    return ((const struct redis_sentinel_config *) config)->sentinels;
}

static const char *check(const void *config, unsigned nodes, const char **option)
{
    const struct redis_sentinel_config *c = config;
    *option = "sentinels";
    if (c->sentinels < 1 || c->sentinels > 100)
        return "must be from 1 to 100";
    *option = "quorum";
    if (c->quorum < 1)
        return "must be at least 1";
    *option = "down_after";
    if (c->down_after < MILLISECOND)
        return "must be at least 1ms";
    *option = "failover_timeout";
    if (c->failover_timeout < MILLISECOND)
        return "must be at least 1ms";
    *option = "min_replicas_to_write";
    if (c->min_replicas_to_write >= nodes)
        return "must be less than the number of nodes, because one of them is the master";
    *option = "info_period";
    return c->info_period < MILLISECOND ? "must be at least 1ms" : NULL;
}

/* After a failover, a sentinel may connect to the new master only a second later. If that is longer
 * than `down_after`, the next failover follows, and so on (see sentinel_switch_master()). */
static uint32_t promises_with(const void *config, unsigned)
{
    const struct redis_sentinel_config *c = config;
    if (c->quorum > c->sentinels || c->parallel_syncs == 0)
        return 0; /* Redis accepts both, but then no failover begins, or none ends in time */
    return c->down_after >= 1500 * MILLISECOND ? EVENTUAL_LEADER | EVENTUAL_AGREEMENT : 0;
}

static struct leader_needs needs(const void *config, unsigned nodes)
{
    const struct redis_sentinel_config *c = config;
    sim_assert(c->min_replicas_to_write < nodes);
    if (!redis_needs_replicas(c))
        return (struct leader_needs){.what = NEEDS_NOBODY};
    return (struct leader_needs){.what = NEEDS_COUNT, .count = c->min_replicas_to_write + 1};
}

static sim_ns patience(const void *config, unsigned)
{
    return ((const struct redis_sentinel_config *) config)->down_after;
}

/* Sentinels may still be in TILT mode, and wait after a failover that failed. Then there may be a
 * split vote, a promotion that gets lost, and replicas that follow a wrong master. */
static sim_ns liveness_bound(const void *config, unsigned)
{
    const struct redis_sentinel_config *c = config;
    sim_ns watching = sim_add(sim_add(c->tilt_period, c->down_after), 4 * c->info_period);
    sim_ns failing = sim_add(2 * c->election_timeout, sim_times(c->failover_timeout, 8));
    return sim_add(sim_add(watching, failing), sim_add(4 * c->publish_period, 10 * SECOND));
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct redis_sentinel_node *n = state;
    n->is_sentinel = node_is_service(self);
    if (n->is_sentinel)
        sentinel_start(&n->sentinel, self, config, durable);
    else
        redis_server_start(&n->server, self, config, durable);
}

static void on_message(void *state, struct node *self, const struct message *message)
{
    struct redis_sentinel_node *n = state;
    if (n->is_sentinel)
        sentinel_on_message(&n->sentinel, self, message);
    else
        redis_server_on_message(&n->server, self, message);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct redis_sentinel_node *n = state;
    sim_assert(n->is_sentinel == (timer == SENTINEL_TIMER_TICK));
    if (n->is_sentinel)
        sentinel_on_tick(&n->sentinel, self);
    else
        redis_server_on_timer(&n->server, self);
}

static void on_disconnect(void *state, struct node *self, node_id peer)
{
    struct redis_sentinel_node *n = state;
    sim_assert(peer != node_self(self));
    if (n->is_sentinel)
        sentinel_on_disconnect(&n->sentinel, self, peer);
    else
        redis_server_on_disconnect(&n->server, self, peer);
}

static void on_operation(void *state, struct node *self, uint64_t operation)
{
    struct redis_sentinel_node *n = state;
    sim_assert(!n->is_sentinel);
    redis_server_on_operation(&n->server, self, operation);
}

/* An operator tells the first sentinel to make a failover. The sentinel chooses the new master, and
 * asks nobody. */
static void on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct redis_sentinel_node *n = state;
    switch (command) {
    case ADMIN_FORGET_LEADER:
        return;
    case ADMIN_TRANSFER:
        sim_assert(!n->is_sentinel);
        if (n->server.writable)
            node_send(self, n->server.count, SENTINEL_FAILOVER,
                      &(struct sentinel_failover){.master = n->server.self});
        return;
    case ADMIN_STOP:
        if (n->is_sentinel)
            node_exit(self);
        else
            redis_server_stop(&n->server, self);
        return;
    }
    sim_unreachable();
}

static struct node_view view(const void *state)
{
    const struct redis_sentinel_node *n = state;
    if (!n->is_sentinel)
        return redis_server_view(&n->server);
    return (struct node_view){.role = ROLE_FOLLOWER, .leader = NODE_NONE, .voted_for = NODE_NONE};
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_ROUND_TRIP, .time.option = "down_after"},
    {.rule = TIMING_ROUND_TRIP, .time.option = "election_timeout"},
    {.rule = TIMING_END},
};

static const struct timer_words timer_words[] = {
    {.timer = "tick", .event = "the sentinel {node} promoted it", .detects = true, .polls = true},
    {.timer = NULL},
};

static const char *obstacle(const void *state, const struct node *self)
{
    const struct redis_sentinel_node *n = state;
    return n->is_sentinel ? sentinel_obstacle(&n->sentinel, self) : NULL;
}

static const struct algorithm_words words = {
    .obstacle = obstacle,
    .timers = timer_words,
    .silence = "The sentinels took the leader for dead after {down_after}.",
    .gave_up = "it had fewer replicas than {min_replicas_to_write}",
    .voting_services = "sentinels",
};

const struct algorithm redis_sentinel_algorithm = {
    .name = "redis_sentinel",
    .title = "Redis Sentinel",
    .about
    = "Sentinels monitor the master of a group of Redis servers. If `quorum` of them consider it "
      "down, a majority elects one sentinel, which promotes the most up-to-date replica. Clients "
      "learn of the new master up to a second later. Replication is asynchronous, so acknowledged "
      "writes can be lost. The sentinels know all servers from the start. Not modelled: several "
      "masters, and the time of a full resynchronisation.",
    .origin = "Redis",
    .source = "Redis 7.0.15, src/sentinel.c; version 7.4 has the same rules",
    .tolerates = "crashes, while a majority of the sentinels runs; a partition causes two masters",
    .tunable = "down_after",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct redis_sentinel_config),
    .messages = messages,
    .message_count = REDIS_SENTINEL_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,
    .durable_size = sizeof(union redis_sentinel_durable),
    .promises = EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .workspace_size = workspace_size,
    .service_title = "sentinel",
    .services = services,
    .check = check,
    .promises_with = promises_with,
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
    .refuses_clients = true,
    .tells_of_changes = true,
    .timing = timing,
    .obeys = OBEYS_TRANSFER,
    .view_lacks = VIEW_VOTE | VIEW_COMMIT,
    .facts = &redis_sentinel_facts,
};
