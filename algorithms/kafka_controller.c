/* Kafka's controller election on ZooKeeper, as in Kafka 3.9, the last version that has it:
 * KafkaController.scala and KafkaZkClient.scala. Each broker is a client of ZooKeeper. Only
 * ZooKeeper can tell a controller that it was replaced. */
#include "algorithms/kafka_controller.h"
#include "algorithms/shared/family_facts.h"
#include "algorithms/shared/guard.h"
#include "algorithms/shared/needs.h"
#include "sim/words.h"

static void follow(struct kafka_broker *b, struct node *self, node_id controller, uint64_t epoch)
{
    sim_assert(b->client.role != ROLE_LEADER);
    sim_assert(controller == NODE_NONE || controller < node_count(self));
    bool news
        = b->client.role != ROLE_FOLLOWER || controller != b->client.leader || epoch > b->epoch;
    b->client.role = ROLE_FOLLOWER;
    b->client.leader = controller;
    if (epoch > b->epoch)
        b->epoch = epoch;
    if (news)
        node_follow(self, b->epoch, zookeeper_client_leader(&b->client));
}

/* ---- The controller ------------------------------------------------------------------------ */

/* Differs from Kafka: there, a controller sends UpdateMetadata and LeaderAndIsr when something
 * changes, and when a broker registers. Here, the controller repeats one message to all brokers.
 * The message stands for these requests, and it reaches brokers that were down. */
static void send_metadata(struct kafka_broker *b, struct node *self)
{
    sim_assert(b->client.role == ROLE_LEADER);
    struct kafka_update_metadata m = {.controller_epoch = b->own_epoch};
    for (node_id id = 0; id < node_count(self); id++)
        if (id != b->client.self)
            node_send(self, id, KAFKA_UPDATE_METADATA, &m);
    node_set_timer(self, TIMER_KAFKA_METADATA, b->client.config->metadata_interval);
}

/* onControllerFailover() */
static void control(struct kafka_broker *b, struct node *self, uint64_t epoch)
{
    if (b->client.role == ROLE_LEADER)
        return;
    sim_assert(epoch > 0);
    sim_assert(b->client.session.phase == SESSION_CONNECTED);
    b->client.role = ROLE_LEADER;
    b->client.leader = b->client.self;
    b->own_epoch = epoch;
    if (epoch > b->epoch)
        b->epoch = epoch;
    node_lead(self, epoch);
    send_metadata(b, self);
}

/* onControllerResignation(). The broker does not know the next controller yet. */
static void resign(void *state, struct node *self, enum step_down_reason why)
{
    struct kafka_broker *b = state;
    if (b->client.role == ROLE_LEADER) {
        sim_assert(b->own_epoch > 0);
        node_clear_timer(self, TIMER_KAFKA_METADATA);
        b->client.role = ROLE_FOLLOWER;
        b->client.leader = NODE_NONE;
        node_step_down(self, b->own_epoch, why);
    }
    if (b->client.role == ROLE_CANDIDATE)
        follow(b, self, NODE_NONE, b->epoch);
}

/* Not in Kafka, where an operator would delete /controller: a busy controller ends its session. */
static void on_metadata_timer(struct kafka_broker *b, struct node *self)
{
    sim_assert(b->client.role == ROLE_LEADER);
    if (!zookeeper_client_gives_way(&b->client, self))
        send_metadata(b, self);
}

/* When this timer fires, the brokers that are not busy have registered. */
static void let_others_register(void *state, struct node *self)
{
    const struct kafka_broker *b = state;
    sim_assert(b->client.role == ROLE_FOLLOWER);
    const struct zookeeper_config *config = b->client.config;
    node_set_timer(self, TIMER_KAFKA_LOAD,
                   load_lengthened(&config->load, self, config->retransmission));
}

/* ---- Elections ----------------------------------------------------------------------------- */

static void get_controller(void *state, struct node *self)
{
    struct kafka_broker *b = state;
    sim_assert(b->client.server == NULL);
    session_ask(&b->client.session, self, KAFKA_GET_CONTROLLER, ZOOKEEPER_GET_CONTROLLER, 0, 0);
}

/* registerControllerAndIncrementControllerEpoch(): creates /controller and increases
 * /controller_epoch, if its version is still the one that the broker read. Both happen, or neither.
 */
static void register_controller(struct kafka_broker *b, struct node *self,
                                const struct zookeeper_response *m)
{
    sim_assert(b->client.role != ROLE_LEADER);
    b->own_epoch = m->term + 1;
    b->client.role = ROLE_CANDIDATE;
    node_campaign(self, b->own_epoch, CAMPAIGN_TIMEOUT);
    session_ask(&b->client.session, self, KAFKA_REGISTER_CONTROLLER, ZOOKEEPER_REGISTER,
                b->own_epoch, m->version);
}

/* elect(), and maybeResign() before it */
static void on_controller(struct kafka_broker *b, struct node *self,
                          const struct zookeeper_response *m)
{
    bool own = m->sequence != 0;
    sim_assert(!own || m->leader == b->client.self);
    if (own && m->term >= b->epoch) {
        /* checkControllerAndEpoch(): the registration succeeded and its answer was lost, or the
         * broker had stopped leading for a while in a session that still lives. */
        control(b, self, m->term);
        return;
    }
    resign(b, self, STEP_DOWN_HIGHER_TERM);
    if (own) /* the server lags behind: the broker knows of a newer controller */
        return;
    if (m->leader != NODE_NONE) {
        follow(b, self, m->leader, b->epoch);
    } else if (load_gives_way(&b->client.config->load, self, &b->client.has_given)) {
        follow(b, self, NODE_NONE, b->epoch);
        let_others_register(b, self);
    } else {
        session_ask(&b->client.session, self, KAFKA_GET_CONTROLLER_EPOCH, ZOOKEEPER_GET_EPOCH, 0,
                    0);
    }
}

static void on_answer(void *state, struct node *self, const struct zookeeper_response *m)
{
    struct kafka_broker *b = state;
    sim_assert(b->client.session.phase == SESSION_CONNECTED);
    switch ((enum zookeeper_operation) m->operation) {
    case ZOOKEEPER_GET_CONTROLLER:
        on_controller(b, self, m);
        return;
    case ZOOKEEPER_GET_EPOCH:
        register_controller(b, self, m);
        return;
    case ZOOKEEPER_REGISTER:
        sim_assert(b->client.role != ROLE_LEADER);
        if (m->status == ZOOKEEPER_OK)
            control(b, self, b->own_epoch);
        else /* NODEEXISTS, BADVERSION: ControllerMovedException */
            get_controller(b, self);
        return;
    case ZOOKEEPER_CREATE_SESSION:
    case ZOOKEEPER_CLOSE:
    case ZOOKEEPER_CREATE:
    case ZOOKEEPER_CHILDREN:
    case ZOOKEEPER_EXISTS:
        break;
    }
    sim_unreachable();
}

/* The broker has given the others time to register. */
static void on_load_timer(struct kafka_broker *b, struct node *self)
{
    sim_assert(b->client.server == NULL);
    if (b->client.session.phase == SESSION_CLOSED)
        zookeeper_client_begin_session(&b->client, self);
    else if (b->client.session.phase == SESSION_CONNECTED && b->client.role == ROLE_FOLLOWER)
        get_controller(b, self);
}

/* Brokers learn the epoch from the controller, so they do not need the answers to pings. */
static const struct zookeeper_rules rules = {.ping_reads = ZOOKEEPER_GET_CONTROLLER,
                                             .connected = get_controller,
                                             .notified = get_controller,
                                             .answered = on_answer,
                                             .stop_leading = resign,
                                             .gave_way = let_others_register};

/* ---- Brokers ------------------------------------------------------------------------------- */

/* ReplicaManager.scala: maybeUpdateMetadataCache(), becomeLeaderOrFollower(). An old controller is
 * also a broker. As a broker it learns the newer epoch, but its KafkaController does not. */
static void on_update_metadata(struct kafka_broker *b, struct node *self, node_id from,
                               const struct kafka_update_metadata *m)
{
    sim_assert(b->client.server == NULL); /* controllers write to brokers only */
    sim_assert(from != b->client.self);
    bool stale = m->controller_epoch < b->epoch;
    if (!stale) {
        if (m->controller_epoch > b->epoch && b->client.role == ROLE_CANDIDATE)
            resign(b, self, STEP_DOWN_HIGHER_TERM);
        if (b->client.role == ROLE_FOLLOWER)
            follow(b, self, from, m->controller_epoch);
        else if (m->controller_epoch > b->epoch)
            b->epoch = m->controller_epoch;
    }
    struct kafka_update_metadata_response response
        = {.controller_epoch = m->controller_epoch, .newest_epoch = b->epoch, .stale = stale};
    node_send(self, from, KAFKA_UPDATE_METADATA_RESPONSE, &response);
}

/* processUpdateMetadataResponseReceived(): the controller only logs that a broker refused its
 * request (STALE_CONTROLLER_EPOCH). */
static void on_update_metadata_response(const struct kafka_broker *b,
                                        const struct kafka_update_metadata_response *m)
{
    sim_assert(b->client.server == NULL);
    sim_assert(m->stale == (m->newest_epoch > m->controller_epoch));
}

/* ---- Callbacks ----------------------------------------------------------------------------- */

static size_t kafka_state_size(const void *, unsigned)
{
    return sizeof(struct kafka_broker);
}

static const char *kafka_check(const void *config, unsigned nodes, const char **option)
{
    const struct zookeeper_config *c = config;
    *option = "metadata_interval";
    if (c->metadata_interval < MILLISECOND)
        return "must be at least 1ms";
    return zookeeper_check(config, nodes, option);
}

static sim_ns kafka_liveness_bound(const void *config, unsigned nodes)
{
    const struct zookeeper_config *c = config;
    return sim_add(zookeeper_liveness_bound(config, nodes), sim_times(c->metadata_interval, 2));
}

static void kafka_on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct kafka_broker *b = state;
    zookeeper_client_start(&b->client, self, config, durable, &rules);
}

static void kafka_on_message(void *state, struct node *self, const struct message *message)
{
    struct kafka_broker *b = state;
    if (message->kind == KAFKA_UPDATE_METADATA)
        on_update_metadata(b, self, message->from, message->body);
    else if (message->kind == KAFKA_UPDATE_METADATA_RESPONSE)
        on_update_metadata_response(b, message->body);
    else
        zookeeper_client_on_message(state, self, message);
}

static void kafka_on_timer(void *state, struct node *self, unsigned timer)
{
    struct kafka_broker *b = state;
    if (timer == TIMER_KAFKA_METADATA)
        on_metadata_timer(b, self);
    else if (timer == TIMER_KAFKA_LOAD)
        on_load_timer(b, self);
    else
        zookeeper_client_on_timer(state, self, timer);
}

static struct node_view kafka_view(const void *state)
{
    const struct kafka_broker *b = state;
    sim_assert(b->client.role != ROLE_LEADER || b->own_epoch <= b->epoch);
    return zookeeper_client_view(&b->client,
                                 b->client.role == ROLE_LEADER ? b->own_epoch : b->epoch);
}

/* ---- Tables -------------------------------------------------------------------------------- */

static const struct field update_metadata_fields[] = {
    MESSAGE_FIELD(struct kafka_update_metadata, controller_epoch, FIELD_TERM),
};
static const struct field update_metadata_response_fields[] = {
    MESSAGE_FIELD(struct kafka_update_metadata_response, controller_epoch, FIELD_TERM),
    MESSAGE_FIELD(struct kafka_update_metadata_response, newest_epoch, FIELD_TERM),
    MESSAGE_FIELD(struct kafka_update_metadata_response, stale, FIELD_BOOL),
};

static const struct message_kind messages[] = {
    ZOOKEEPER_MESSAGES,
    [KAFKA_GET_CONTROLLER]
    = MESSAGE("GetController", struct zookeeper_request, zookeeper_request_fields, true),
    [KAFKA_GET_CONTROLLER_EPOCH]
    = MESSAGE("GetControllerEpoch", struct zookeeper_request, zookeeper_request_fields, true),
    [KAFKA_REGISTER_CONTROLLER]
    = MESSAGE("RegisterController", struct zookeeper_request, zookeeper_request_fields, true),
    [KAFKA_UPDATE_METADATA]
    = MESSAGE("UpdateMetadata", struct kafka_update_metadata, update_metadata_fields, false),
    [KAFKA_UPDATE_METADATA_RESPONSE]
    = MESSAGE("UpdateMetadataResponse", struct kafka_update_metadata_response,
              update_metadata_response_fields, false),
};

static const char *const timers[]
    = {ZOOKEEPER_TIMERS, [TIMER_KAFKA_METADATA] = "metadata", [TIMER_KAFKA_LOAD] = "load"};

static const struct field options[] = {
    /* Kafka 3.9 contains the client of ZooKeeper 3.8 */
    ZOOKEEPER_OPTIONS("18s", "2s", "act", "false"),
    FIELD(struct zookeeper_config, metadata_interval, FIELD_DURATION, "2s",
          "how often the controller sends UpdateMetadata with its epoch to all brokers; stands for "
          "the requests that Kafka's controller sends when something changes",
          NULL),
    LOAD_OPTIONS(struct zookeeper_config, load,
                 "a broker with a load of at least load_threshold waits before it registers, "
                 "longer for a higher load, so that others can register first; a controller that "
                 "reaches this load ends its session"),
};

static const struct timer_words timer_words[] = {
    {.timer = "session expiry",
     .event = "ZooKeeper ended a session",
     .detects = true,
     .polls = true},
    {.timer = "reconnect", .event = "{node} connected to ZooKeeper again", .polls = true},
    {.timer = "retransmit", .event = "{node} repeated a request", .polls = true},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
    .silence = "The leader's session expired after {session_timeout}.",
    .gave_up = "it lost its contact with ZooKeeper",
};

/* ---- Facts ----------------------------------------------------------------------------------- */

static const struct technique_note technique_notes[] = {
    NOTES_OF_STORE_CLIENTS,
    NOTES_OF_ZOOKEEPER_CLIENTS,
    NOTE_STORE_BREAKS_TIES,
    NOTE_NO_VOTE_TO_ASK_FOR,
    NOTE_STORE_RULES_OUT_TRANSFER,
    NOTE_STORE_IGNORES_PRIORITIES,
    {0},
};

static const struct timing_fact timing_facts[] = {
    {"session_timeout", .sensible = "6s..60s"},
    {"tick_time", .share = "1/20..1/2"},
    {0},
};

static const struct algorithm_facts facts = {
    .techniques = technique_notes,
    .waits = zookeeper_client_waits,
    .timing = timing_facts,
};

const struct algorithm kafka_controller_algorithm = {
    .name = "kafka_controller",
    .title = "Kafka's controller on ZooKeeper",
    .origin = "Apache Kafka",
    .about
    = "All brokers watch the ephemeral znode /controller in ZooKeeper. When it disappears, each "
      "broker tries to create it and to raise /controller_epoch in one atomic step; one broker "
      "succeeds. Each request of the controller carries the epoch. Brokers refuse an older epoch, "
      "and the old controller only logs that. A controller that loses ZooKeeper remains a stale "
      "leader until the connection is back. Meanwhile two brokers act as controller, but brokers "
      "that know the newer epoch ignore the old one. The ZooKeeper servers of this model elect "
      "their leader by Raft, and only this leader serves clients.",
    .source = "KafkaController.scala, KafkaZkClient.scala, ReplicaManager.scala of apache/kafka "
              "3.9; KAFKA-6082; ClientCnxn.java of Apache ZooKeeper 3.8",
    .tolerates = "crashes and isolation of brokers; pauses and clock errors only with fencing",

    .options = options,
    .tunable = "session_timeout",
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct zookeeper_config),

    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,

    .promises = ELECTION_SAFETY | TERM_MONOTONIC | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions
    = ASSUMES_NO_PAUSE | ASSUMES_BOUNDED_DRIFT | ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,

    .state_size = kafka_state_size,
    .workspace_size = zookeeper_workspace_size,
    .durable_size_with = zookeeper_durable_size,
    .service_title = "ZooKeeper",
    .lease_title = "session",
    .services = zookeeper_services,
    .check = kafka_check,
    .drift_bound = zookeeper_drift_bound,
    .patience = zookeeper_election_timeout,
    .liveness_bound = kafka_liveness_bound,

    .on_start = kafka_on_start,
    .on_message = kafka_on_message,
    .on_timer = kafka_on_timer,
    .on_disconnect = zookeeper_client_on_disconnect,
    .on_admin = zookeeper_client_on_admin,
    .view = kafka_view,
    .needs = needs_store,
    .store_term = zookeeper_store_term,
    .natural_guard = guard_by_fencing, /* ZooKeeper and the brokers check the controller epoch */
    .timing = zookeeper_timing,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .facts = &facts,
};
