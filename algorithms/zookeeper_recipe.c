/* ZooKeeper's recipe for leader election. Each candidate is a client of ZooKeeper and creates an
 * ephemeral node with a sequence number. */
#include "algorithms/zookeeper_recipe.h"
#include "algorithms/shared/family_facts.h"
#include "algorithms/shared/needs.h"
#include "sim/words.h"

/* ---- Following and leading ----------------------------------------------------------------- */

static void learn(struct recipe_candidate *c, struct node *self, const struct zookeeper_response *m)
{
    bool news = m->term > c->term || (m->term == c->term && m->leader != c->client.leader);
    if (m->term == 0 || !news)
        return;
    sim_assert(m->leader != NODE_NONE); /* the smallest node has an owner */
    c->term = m->term;
    c->client.leader = m->leader;
    if (c->client.role == ROLE_FOLLOWER)
        node_follow(self, c->term, zookeeper_client_leader(&c->client));
}

static void campaign(struct recipe_candidate *c, struct node *self)
{
    sim_assert(c->client.role != ROLE_LEADER);
    if (c->client.role == ROLE_CANDIDATE)
        return;
    sim_assert(c->czxid != 0); /* its term */
    c->client.role = ROLE_CANDIDATE;
    node_campaign(self, c->czxid, CAMPAIGN_TIMEOUT);
}

static void lead(struct recipe_candidate *c, struct node *self)
{
    if (c->client.role == ROLE_LEADER)
        return;
    sim_assert(c->client.session.phase == SESSION_CONNECTED);
    campaign(c, self);
    c->client.role = ROLE_LEADER;
    node_lead(self, c->czxid);
}

static void stop_leading(void *state, struct node *self, enum step_down_reason why)
{
    struct recipe_candidate *c = state;
    enum role before = c->client.role;
    sim_assert(before == ROLE_FOLLOWER || c->czxid != 0);
    c->client.role = ROLE_FOLLOWER;
    if (before == ROLE_LEADER)
        node_step_down(self, c->czxid, why);
    else if (before == ROLE_CANDIDATE)
        node_follow(self, c->term, zookeeper_client_leader(&c->client));
}

/* ---- The recipe ---------------------------------------------------------------------------- */

static void create(struct recipe_candidate *c, struct node *self)
{
    sim_assert(c->czxid == 0); /* one node a session */
    c->asked = true;
    session_ask(&c->client.session, self, RECIPE_CREATE, ZOOKEEPER_CREATE, 0, 0);
}

static void get_children(struct recipe_candidate *c, struct node *self)
{
    sim_assert(c->asked);
    session_ask(&c->client.session, self, RECIPE_GET_CHILDREN, ZOOKEEPER_CHILDREN, 0, 0);
}

/* "If z is the smallest node in C, then execute leader procedure. Otherwise, watch for changes" on
 * the next smaller node. In the trivial variant all candidates watch the smallest node. */
static void on_children(struct recipe_candidate *c, struct node *self,
                        const struct zookeeper_response *m)
{
    sim_assert((m->czxid == 0) == (m->sequence == 0));
    sim_assert(c->czxid == 0 || m->czxid == 0 || c->czxid == m->czxid);
    c->czxid = m->czxid;
    if (m->sequence == 0) { /* the server never got the request to create the node */
        create(c, self);
        return;
    }
    learn(c, self, m);
    c->next_in_line = false;
    /* an earlier watch is no longer needed */
    c->client.session.watch = (struct zookeeper_watch){0};
    if (m->before == 0) {
        /* Not in the recipe: a busy candidate goes to the end of the line. */
        if (!zookeeper_client_gives_way(&c->client, self))
            lead(c, self);
        return;
    }
    stop_leading(c, self, STEP_DOWN_HIGHER_TERM);
    sim_assert(m->before < m->sequence);
    c->next_in_line = m->before == m->first;
    uint32_t watched = c->client.config->watch == WATCH_HERD ? m->first : m->before;
    session_ask(&c->client.session, self, RECIPE_EXISTS, ZOOKEEPER_EXISTS, watched, 0);
}

static void on_answer(void *state, struct node *self, const struct zookeeper_response *m)
{
    struct recipe_candidate *c = state;
    sim_assert(c->client.session.phase == SESSION_CONNECTED);
    switch ((enum zookeeper_operation) m->operation) {
    case ZOOKEEPER_CREATE:
        get_children(c, self);
        return;
    case ZOOKEEPER_CHILDREN:
        on_children(c, self, m);
        return;
    case ZOOKEEPER_EXISTS:
        if (m->status == ZOOKEEPER_NO_NODE) /* the node went before the watch was set */
            get_children(c, self);
        return;
    case ZOOKEEPER_CREATE_SESSION:
    case ZOOKEEPER_CLOSE:
    case ZOOKEEPER_GET_CONTROLLER:
    case ZOOKEEPER_GET_EPOCH:
    case ZOOKEEPER_REGISTER:
        break;
    }
    sim_unreachable();
}

/* ---- Events of the session ------------------------------------------------------------------- */

static void on_new_session(void *state, struct node *)
{
    struct recipe_candidate *c = state;
    sim_assert(c->client.role == ROLE_FOLLOWER);
    c->asked = c->next_in_line = false;
    c->czxid = 0;
    c->term = 0; /* the next server may know less than the last one */
}

static void on_connected(void *state, struct node *self)
{
    struct recipe_candidate *c = state;
    sim_assert(c->asked || c->client.role == ROLE_FOLLOWER);
    if (c->client.role == ROLE_LEADER)
        return; /* the session lives, so the leader's node is still the smallest */
    if (c->asked)
        get_children(c, self); /* its guid tells whether the node exists */
    else
        create(c, self);
}

static void on_notified(void *state, struct node *self)
{
    struct recipe_candidate *c = state;
    sim_assert(c->client.role != ROLE_LEADER); /* a leader watches no node */
    if (c->next_in_line)
        campaign(c, self);
    c->next_in_line = false;
    get_children(c, self);
}

/* No notification tells a candidate that its predecessor has become the leader. */
static bool watches_leading_predecessor(const struct recipe_candidate *c,
                                        const struct zookeeper_response *m)
{
    const struct zookeeper_watch *watch = &c->client.session.watch;
    return watch->kind == WATCHES_NODE && watch->seen == m->first && m->before == m->first;
}

static void on_pong(void *state, struct node *self, const struct zookeeper_response *m)
{
    struct recipe_candidate *c = state;
    learn(c, self, m);
    if (watches_leading_predecessor(c, m))
        c->next_in_line = true;
    if (c->client.role == ROLE_LEADER)
        (void) zookeeper_client_gives_way(&c->client, self);
}

static void queue_again(void *state, struct node *self)
{
    struct recipe_candidate *c = state;
    sim_assert(c->client.role == ROLE_FOLLOWER);
    zookeeper_client_begin_session(&c->client, self);
}

static const struct zookeeper_rules rules = {.ping_reads = ZOOKEEPER_CHILDREN,
                                             .begin_session = on_new_session,
                                             .connected = on_connected,
                                             .notified = on_notified,
                                             .answered = on_answer,
                                             .pinged = on_pong,
                                             .stop_leading = stop_leading,
                                             .gave_way = queue_again};

/* ---- Callbacks ----------------------------------------------------------------------------- */

static size_t recipe_state_size(const void *, unsigned)
{
    return sizeof(struct recipe_candidate);
}

static void recipe_on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct recipe_candidate *c = state;
    zookeeper_client_start(&c->client, self, config, durable, &rules);
}

static struct node_view recipe_view(const void *state)
{
    const struct recipe_candidate *c = state;
    sim_assert(c->client.role == ROLE_FOLLOWER || c->czxid != 0);
    return zookeeper_client_view(&c->client, c->client.role == ROLE_FOLLOWER ? c->term : c->czxid);
}

/* ---- Tables -------------------------------------------------------------------------------- */

static const struct message_kind messages[] = {
    ZOOKEEPER_MESSAGES,
    [RECIPE_CREATE] = MESSAGE("Create", struct zookeeper_request, zookeeper_request_fields, true),
    [RECIPE_GET_CHILDREN]
    = MESSAGE("GetChildren", struct zookeeper_request, zookeeper_request_fields, true),
    [RECIPE_EXISTS] = MESSAGE("Exists", struct zookeeper_request, zookeeper_request_fields, true),
};

static const char *const timers[] = {ZOOKEEPER_TIMERS};

static const char *const watch_words[] = {"predecessor", "herd", NULL};

static const struct field options[] = {
    ZOOKEEPER_OPTIONS("6s", "2s", "stop", "true"),
    FIELD_WORDS(
        struct zookeeper_config, watch, FIELD_CHOICE, "predecessor", watch_words,
        "predecessor: each candidate watches the next lower znode; herd: all candidates watch the "
        "leader's znode, so all are notified and read the list when it disappears",
        "ZooKeeper Recipes, Leader Election: herd effect"),
    LOAD_OPTIONS(struct zookeeper_config, load,
                 "a candidate with a load of at least load_threshold closes its session when its "
                 "turn comes, or while it leads, and goes to the end of the line"),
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
    .without_terms = true,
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
    {"session_timeout", .sensible = "4s..40s"},
    {"tick_time", .share = "1/20..1/2"},
    {0},
};

static const struct algorithm_facts facts = {
    .techniques = technique_notes,
    .waits = zookeeper_client_waits,
    .timing = timing_facts,
};

const struct algorithm zookeeper_recipe_algorithm = {
    .name = "zookeeper_recipe",
    .title = "ZooKeeper's recipe",
    .origin = "Apache ZooKeeper",
    .about = "Each candidate creates an ephemeral sequential znode. The candidate with the lowest "
             "sequence number leads; every other candidate watches its predecessor. A znode "
             "disappears when its owner's session ends: at once if the owner is stopped, after "
             "session_timeout if it is silent. The czxid of the znode is the fencing token. Two "
             "candidates may both act as leader for a while. A leader stops after 2/3 of "
             "session_timeout without an answer, but it counts from the arrival of the last "
             "answer. So an answer that is late by more than 1/3 of the timeout, a pause, or a "
             "clock that is far off can lead to two leaders; with `on_disconnect: act` a partition "
             "is enough. The invariant lease_exclusive checks this. The ZooKeeper servers of this "
             "model elect their leader by Raft, and only this leader serves clients.",
    .source = "ZooKeeper Recipes, Leader Election; ZooKeeper Programmer's Guide, ZooKeeper "
              "Sessions; ClientCnxn.java, ExpiryQueue.java, Leader.java of Apache ZooKeeper 3.9.3; "
              "Curator TN10",
    .tolerates = "crashes and isolation of candidates; pauses, late answers and clock errors only "
                 "with fencing",

    .options = options,
    .tunable = "session_timeout+tick_time on_disconnect=stop on_disconnect=act",
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct zookeeper_config),

    .messages = messages,
    .message_count = sizeof messages / sizeof *messages,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,

    .promises = ELECTION_SAFETY | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions
    = ASSUMES_NO_PAUSE | ASSUMES_BOUNDED_DRIFT | ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,

    .state_size = recipe_state_size,
    .workspace_size = zookeeper_workspace_size,
    .durable_size_with = zookeeper_durable_size,
    .service_title = "ZooKeeper",
    .lease_title = "session",
    .services = zookeeper_services,
    .check = zookeeper_check,
    .drift_bound = zookeeper_drift_bound,
    .patience = zookeeper_election_timeout,
    .liveness_bound = zookeeper_liveness_bound,

    .on_start = recipe_on_start,
    .on_message = zookeeper_client_on_message,
    .on_timer = zookeeper_client_on_timer,
    .on_disconnect = zookeeper_client_on_disconnect,
    .on_admin = zookeeper_client_on_admin,
    .view = recipe_view,
    .needs = needs_store,
    .store_term = zookeeper_store_term,
    .serves_without_store = true,
    .timing = zookeeper_timing,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .facts = &facts,
};
