/* Raft with a log that is compacted to its last entry. */
#include "algorithms/shared/object_store.h"

#include <string.h>

struct entry {
    uint64_t term, index;
    unsigned char object[OBJECT_SIZE_MAX];
};

const char *const object_store_words[] = {"single", "replicated", NULL};

const struct field object_store_vote_request_fields[] = {
    MESSAGE_FIELD(struct replica_vote_request, term, FIELD_TERM),
    MESSAGE_FIELD(struct replica_vote_request, last_term, FIELD_TERM),
    MESSAGE_FIELD(struct replica_vote_request, last_index, FIELD_UINT64),
};
const struct field object_store_vote_fields[] = {
    MESSAGE_FIELD(struct replica_vote, term, FIELD_TERM),
    MESSAGE_FIELD(struct replica_vote, granted, FIELD_BOOL),
};
const struct field object_store_append_response_fields[] = {
    MESSAGE_FIELD(struct replica_append_response, term, FIELD_TERM),
    MESSAGE_FIELD(struct replica_append_response, index, FIELD_UINT64),
};

unsigned object_store_nodes(uint32_t store, uint32_t store_nodes)
{
    return store_nodes != 0 ? store_nodes : store == STORE_REPLICATED ? 3 : 1;
}

const char *object_store_check(uint32_t store, uint32_t store_nodes,
                               struct sim_range election_timeout, sim_ns heartbeat_interval,
                               const char **option)
{
    const unsigned nodes = object_store_nodes(store, store_nodes);
    *option = "store_nodes";
    const char *wrong = replica_check_count(store == STORE_REPLICATED, nodes);
    if (wrong != NULL)
        return wrong;
    *option = "store_election_timeout";
    if (election_timeout.min <= heartbeat_interval)
        return "must be longer than store_heartbeat_interval";
    *option = "store_heartbeat_interval";
    if (heartbeat_interval <= 0)
        return "must be positive";
    *option = NULL;
    return NULL;
}

/* ---- Entries ------------------------------------------------------------------------------- */

static const struct object_host *host_of(const struct object_store *s)
{
    return (const struct object_host *) (const void *) s->raft.host;
}

static void send_entry(const struct object_store *s, struct node *self)
{
    sim_assert(s->raft.role == ROLE_LEADER);
    struct entry m = {.term = s->raft.ballot->term, .index = s->raft.ballot->last_index};
    memcpy(m.object, s->object, host_of(s)->object_size);
    replica_send_to_others(self, host_of(s)->append, &m, false);
}

/* Appends an entry with the present object. The leader's own disk confirms it by a message, like
 * the other nodes. */
void object_store_replicate(struct object_store *s, struct node *self)
{
    sim_assert(s->raft.role == ROLE_LEADER);
    sim_assert(s->raft.ballot->last_term <= s->raft.ballot->term);
    s->raft.ballot->last_term = s->raft.ballot->term;
    s->raft.ballot->last_index++;
    s->raft.host->persist(&s->raft, self);
    send_entry(s, self);
    struct replica_append_response own
        = {.term = s->raft.ballot->term, .index = s->raft.ballot->last_index};
    node_send_after_sync(self, node_self(self), host_of(s)->append_response, &own);
}

/* ---- Replication --------------------------------------------------------------------------- */

static void on_append(struct object_store *s, struct node *self, node_id from,
                      const struct entry *m)
{
    sim_assert(from != node_self(self));
    if (m->term == s->raft.ballot->term && s->raft.role == ROLE_LEADER)
        return; /* two leaders in one term: a disk has lost a vote */
    if (m->term >= s->raft.ballot->term) {
        replica_follow(&s->raft, self, m->term, from);
        replica_arm_election(&s->raft, self);
        bool newer = m->term > s->raft.ballot->last_term || m->index > s->raft.ballot->last_index;
        if (newer) {
            memcpy(s->object, m->object, host_of(s)->object_size);
            s->raft.ballot->last_term = m->term;
            s->raft.ballot->last_index = m->index;
            s->raft.host->persist(&s->raft, self);
        }
    }
    bool has_entry = m->term == s->raft.ballot->term && s->raft.ballot->last_term == m->term;
    struct replica_append_response response
        = {.term = s->raft.ballot->term, .index = has_entry ? s->raft.ballot->last_index : 0};
    node_send_after_sync(self, from, host_of(s)->append_response, &response);
}

static void answer_committed(struct object_store *s, struct node *self)
{
    sim_assert(s->pending_count <= REPLICA_PENDING_MAX);
    sim_assert(s->raft.role == ROLE_LEADER);
    uint64_t index = replica_majority_index(self, s->matched); /* of this term */
    uint32_t kept = 0;
    for (uint32_t i = 0; i < s->pending_count; i++) {
        const struct replica_pending *p = &s->pending[i];
        if (p->index <= index)
            host_of(s)->answer(self, p->client, p->answer, true);
        else
            s->pending[kept++] = *p;
    }
    s->pending_count = kept;
}

static void on_append_response(struct object_store *s, struct node *self, node_id from,
                               const struct replica_append_response *m)
{
    if (m->term > s->raft.ballot->term)
        replica_follow(&s->raft, self, m->term, NODE_NONE);
    if (s->raft.role != ROLE_LEADER || m->term != s->raft.ballot->term)
        return;
    uint64_t *matched = &s->matched[replica_number(self, from)];
    if (m->index <= *matched)
        return;
    *matched = m->index;
    answer_committed(s, self);
}

/* ---- Events -------------------------------------------------------------------------------- */

void object_store_lead(struct replica *raft, struct node *self)
{
    struct object_store *s = (struct object_store *) (void *) raft;
    memset(s->matched, 0, sizeof s->matched);
    object_store_replicate(s, self); /* commits the entries of earlier terms (section 3.6.2) */
}

void object_store_deposed(struct replica *raft, struct node *self)
{
    struct object_store *s = (struct object_store *) (void *) raft;
    for (uint32_t i = 0; i < s->pending_count; i++)
        host_of(s)->answer(self, s->pending[i].client, s->pending[i].answer, false);
    s->pending_count = 0;
}

bool object_store_accepts(const struct object_store *s, uint32_t count)
{
    return s->raft.role == ROLE_LEADER && s->pending_count + count <= REPLICA_PENDING_MAX;
}

void object_store_commit(struct object_store *s, struct node *self, node_id client,
                         const void *answer)
{
    sim_assert(object_store_accepts(s, 1));
    struct replica_pending *p = &s->pending[s->pending_count++];
    *p = (struct replica_pending){.index = s->raft.ballot->last_index + 1, .client = client};
    memcpy(p->answer, answer, host_of(s)->answer_size);
    object_store_replicate(s, self);
}

void object_store_on_message(struct object_store *s, struct node *self, const struct message *m)
{
    const struct object_host *host = host_of(s);
    if (m->kind == host->raft.vote_request) {
        replica_on_vote_request(&s->raft, self, m->from, m->body);
    } else if (m->kind == host->raft.vote) {
        replica_on_vote(&s->raft, self, m->from, m->body);
    } else if (m->kind == host->append) {
        struct entry entry;
        memcpy(&entry, m->body, offsetof(struct entry, object) + host->object_size);
        on_append(s, self, m->from, &entry);
    } else {
        sim_assert(m->kind == host->append_response);
        on_append_response(s, self, m->from, m->body);
    }
}

void object_store_on_timer(struct object_store *s, struct node *self, unsigned timer)
{
    if (timer == s->raft.host->election_timer) {
        replica_stand(&s->raft, self);
        return;
    }
    sim_assert(timer == s->raft.host->heartbeat_timer);
    /* a heartbeat carries the newest entry, so it also replaces lost messages */
    send_entry(s, self);
    node_set_timer(self, timer, s->raft.heartbeat_interval);
}
