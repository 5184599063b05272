#include "analysis/program/store/store.h"

#include <string.h>

/* A request, or its reply. */
struct letter {
    struct json_message json; /* comes first */
    uint64_t id;
    node_id client;
    uint32_t life;
    bool is_unavailable; /* of a reply */
};

struct append {
    uint64_t term, index;
    struct keys keys;
};

static_assert(sizeof(struct keys) <= OBJECT_SIZE_MAX, "the store has room");
static_assert(sizeof(struct letter) <= OBJECT_SIZE_MAX, "the store has room");

static const struct field append_fields[] = {
    MESSAGE_FIELD(struct append, term, FIELD_TERM),
    MESSAGE_FIELD(struct append, index, FIELD_UINT64),
    MESSAGE_FIELD(struct append, keys.version, FIELD_UINT64),
};

const struct message_kind store_messages[STORE_MESSAGE_COUNT] = {
    [STORE_REQUEST] = MESSAGE("StoreRequest", struct letter, json_message_fields, true),
    [STORE_REPLY] = MESSAGE("StoreReply", struct letter, json_message_fields, true),
    [STORE_VOTE_REQUEST] = OBJECT_STORE_MESSAGES(struct append, append_fields),
};

/* ---- A node of the store --------------------------------------------------------------------- */

static void persist(struct replica *raft, struct node *self)
{
    node_persist(self, &((struct store_node *) (void *) raft)->durable);
}

static void lead(struct replica *raft, struct node *self)
{
    struct store_node *s = (struct store_node *) (void *) raft;
    if (keys_restart_times(hosting_present(), self, &s->durable.keys))
        object_store_lead(raft, self);
}

static void answer(struct node *self, node_id client, const void *bytes, bool committed)
{
    struct hosting *h = hosting_present();
    struct letter reply;
    struct json_span body;
    memcpy(&reply, bytes, sizeof reply);
    reply.is_unavailable = !committed;
    if (!committed) {
        bytes_add_number(&h->scratch, "{\"id\":", (int64_t) reply.id);
        bytes_add_text(&h->scratch, ",\"ok\":false,\"error\":\"unavailable\"}");
        if (!hosting_keep_scratch(h, &body) || !hosting_keep_message(h, body, &reply.json))
            return;
    }
    node_send(self, client, STORE_REPLY, &reply);
}

static const struct object_host host = {
    .raft = {.vote_request = STORE_VOTE_REQUEST,
             .vote = STORE_VOTE,
             .election_timer = TIMER_STORE_ELECTION,
             .heartbeat_timer = TIMER_STORE_HEARTBEAT,
             .persist = persist,
             .lead = lead,
             .deposed = object_store_deposed},
    .append = STORE_APPEND,
    .append_response = STORE_APPEND_RESPONSE,
    .object_size = sizeof(struct keys),
    .answer_size = sizeof(struct letter),
    .answer = answer,
};

/* Turns the request into its reply. */
static bool apply(struct store_node *s, const struct node *self, struct letter *letter)
{
    struct hosting *h = hosting_present();
    struct key_request request;
    struct json_span body;
    return keys_read_request(letter->json.body, &request, &h->failure)
           && keys_apply(h, self, &s->durable.keys, letter->client, &request, &body)
           && hosting_keep_message(h, body, &letter->json);
}

static void serve_alone(struct store_node *s, struct node *self, struct letter *letter)
{
    const uint64_t before = s->durable.keys.version;
    if (!apply(s, self, letter))
        return;
    if (s->durable.keys.version != before)
        node_persist(self, &s->durable);
    /* Reads wait for the disk too: what they return must not be lost. */
    node_send_after_sync(self, letter->client, STORE_REPLY, letter);
}

/* As in etcd, a follower passes a request on to its leader, but only once. */
static void on_request(struct store_node *s, struct node *self, const struct message *message)
{
    const struct replica *raft = &s->shared.raft;
    struct letter letter;
    memcpy(&letter, message->body, sizeof letter);
    if (replica_is_alone(self)) {
        serve_alone(s, self, &letter);
    } else if (object_store_accepts(&s->shared, 1)) {
        if (apply(s, self, &letter))
            object_store_commit(&s->shared, self, letter.client, &letter);
    } else if (raft->role == ROLE_FOLLOWER && raft->leader != NODE_NONE
               && message->from == letter.client) {
        node_send(self, raft->leader, STORE_REQUEST, &letter);
    } else {
        answer(self, letter.client, &letter, false);
    }
}

void store_start(struct store_node *s, struct node *self, const struct program_config *config,
                 const void *durable)
{
    s->shared.raft.host = &host.raft;
    s->shared.object = &s->durable.keys;
    s->shared.raft.election_timeout = config->store_election_timeout;
    s->shared.raft.heartbeat_interval = config->store_heartbeat_interval;
    s->durable.ballot.voted_for = NODE_NONE;
    if (durable != NULL)
        memcpy(&s->durable, durable, sizeof s->durable);
    replica_init(&s->shared.raft, self, &s->durable.ballot);
}

void store_on_message(struct store_node *s, struct node *self, const struct message *message)
{
    if (message->kind == STORE_REQUEST)
        on_request(s, self, message);
    else
        object_store_on_message(&s->shared, self, message);
}

/* As in etcd, the leader replicates the end of a key without waiting for a request. Otherwise the
 * next leader would give the key its whole time again, however long ago it expired. */
void store_on_timer(struct store_node *s, struct node *self, unsigned timer)
{
    const uint64_t before = s->durable.keys.version;
    if (timer == TIMER_STORE_HEARTBEAT && !keys_expire(hosting_present(), self, &s->durable.keys))
        return;
    if (s->durable.keys.version != before)
        object_store_replicate(&s->shared, self);
    object_store_on_timer(&s->shared, self, timer);
}

/* ---- A member -------------------------------------------------------------------------------- */

static void try_next(struct store_client *c, const struct node *self)
{
    c->server = (c->server + 1) % node_service_count(self);
    c->waits = false;
}

bool store_ask(struct hosting *h, struct store_client *c, struct node *self,
               struct json_span request)
{
    struct key_request read;
    struct letter letter = {.client = node_self(self), .life = c->life};
    if (!h->program->hello.has_store)
        return failure_set_user(&h->failure,
                                "made a request, but its first line lacks \"needs\": \"store\"");
    if (!keys_read_request(request, &read, &h->failure)
        || !hosting_keep_message(h, request, &letter.json))
        return false;
    if (c->waits && c->asked_at < node_monotonic(self))
        try_next(c, self);
    letter.id = read.id;
    c->waits = true;
    c->asked_at = node_monotonic(self);
    node_send(self, node_count(self) + c->server, STORE_REQUEST, &letter);
    return true;
}

bool store_take_reply(struct store_client *c, const struct node *self, const struct message *reply)
{
    const struct letter *letter = reply->body;
    if (letter->life != c->life)
        return false;
    c->server = replica_number(self, reply->from);
    c->waits = false;
    if (letter->is_unavailable)
        try_next(c, self);
    return true;
}

bool store_lose_connection(struct store_client *c, const struct node *self, node_id peer)
{
    if (replica_number(self, peer) != c->server)
        return false;
    try_next(c, self);
    return true;
}
