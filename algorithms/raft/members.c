/* How configurations travel with the log, and when a server acts on them. */
#include "algorithms/raft/members.h"

#include "algorithms/raft/server_loop.h"
#include "sim/base/apart.h"

void raft_members_begin(struct raft *r, struct node *self, const void *durable)
{
    r->members_change = true;
    struct raft_members *m = raft_members_of(r);
    m->log = (struct raft_configurations){.count = 1, .list[0].set = node_first_members(self)};
    if (durable != NULL)
        m->log = *(const struct raft_configurations *) (const void *) ((const struct raft_durable *)
                                                                           durable
                                                                       + 1);
    m->set = m->log.list[0].set; /* until raft_members_apply() */
    m->newcomer = NODE_NONE;
    m->leads_since = NEVER_HEARD;
    for (node_id id = 0; id < node_count(self); id++)
        m->contacts[id] = (struct raft_contact){NEVER_HEARD, node_monotonic(self)};
}

/* ---- The log --------------------------------------------------------------------------------- */

static void drop_oldest(struct raft_configurations *log)
{
    sim_assert(log->count > 1);
    for (uint32_t i = 1; i < log->count; i++)
        log->list[i - 1] = log->list[i];
    log->list[--log->count] = (struct raft_configuration){0};
}

static void push(struct raft_configurations *log, struct raft_configuration c)
{
    if (log->count == RAFT_CONFIGURATIONS_MAX)
        drop_oldest(log); /* a leader appends one only when the one before is committed */
    log->list[log->count++] = c;
}

/* A server whose configuration is overwritten falls back to the one before (thesis 4.1). */
APART void raft_members_stored(struct raft *r, uint32_t kept, uint32_t last)
{
    struct raft_members *m = raft_members_of(r);
    while (m->log.count > 1 && raft_newest_members(r)->index > kept)
        m->log.list[--m->log.count] = (struct raft_configuration){0};
    for (uint32_t i = 0; m->offered != NULL && i < m->offered->count; i++) {
        const struct raft_configuration *c = &m->offered->list[i];
        if (c->index > raft_newest_members(r)->index && c->index <= last)
            push(&m->log, *c);
    }
}

APART bool raft_members_send_entries(struct raft *r, struct node *self, node_id to,
                                     const struct append_entries *m)
{
    /* Committed entries replace the follower's whole log, as a snapshot does: see progress.h. */
    const uint32_t kept = m->leader_commit > m->prev_log_index ? 0 : m->prev_log_index;
    if (raft_newest_members(r)->index <= kept)
        return false;
    const struct append_members whole = {*m, raft_members_of(r)->log};
    (r->rules.writes_in_parallel ? node_send : node_send_after_sync)(self, to, APPEND_MEMBERS,
                                                                     &whole);
    return true;
}

APART bool raft_members_send_snapshot(struct raft *r, struct node *self, node_id to,
                                      const struct install_snapshot *m)
{
    if (raft_newest_members(r)->index == 0)
        return false;
    node_send(self, to, SNAPSHOT_MEMBERS, &(struct snapshot_members){*m, raft_members_of(r)->log});
    return true;
}

/* ---- Acting on a configuration --------------------------------------------------------------- */

/* Until its removal is committed, the cluster may need a server as its leader (thesis 4.2.2). */
APART bool raft_members_may_campaign(const struct raft *r)
{
    return raft_is_voter(r, r->self)
           || (!r->rules.only_voters_campaign
               && member_is_in(raft_members_seen(r)->log.list[0].set.voters, r->self));
}

static void take_set(struct raft *r, struct node *self, struct member_set set)
{
    struct raft_members *m = raft_members_of(r);
    const uint32_t peers = member_set_all(set) | member_bit(m->newcomer), added = peers & ~m->peers;
    if (added == 0 && peers == m->peers && member_set_equals(set, m->set))
        return;
    m->set = set;
    m->peers = peers;
    node_members_known(self, set);
    if (r->role != ROLE_LEADER)
        return;
    for (node_id id = 0; id < r->count; id++)
        if (id != r->self && member_is_in(added, id)) {
            /* etcd counts a new member as active, so that the next check does not fail at once. */
            raft_work(r)->peers[id]
                = (struct raft_peer){.next_index = raft_log_last(&r->durable.log) + 1,
                                     .probes = r->rules.tracks_progress,
                                     .active = true};
            m->contacts[id] = (struct raft_contact){node_monotonic(self), SIM_FOREVER};
        }
    if (r->transfer_target != NODE_NONE && !raft_is_voter(r, r->transfer_target))
        r->transfer_target = NODE_NONE;
    raft_count_again(r, self);
    if (added != 0) /* a single server may have had no reason for heartbeats */
        raft_set_timer(r, self, TIMER_HEARTBEAT, 0);
}

void raft_members_apply(struct raft *r, struct node *self)
{
    struct raft_members *m = raft_members_of(r);
    const struct raft_log *log = &r->durable.log;
    const uint32_t before = m->log.list[0].index;
    while (m->log.count > 1 && m->log.list[1].index <= log->commit)
        drop_oldest(&m->log);
    const struct raft_configuration committed = m->log.list[0];
    if (r->role != ROLE_LEADER) {
        m->newcomer = NODE_NONE;
        m->leads_since = NEVER_HEARD;
    } else if (m->leads_since == NEVER_HEARD) {
        m->leads_since = node_monotonic(self);
    }
    const bool is_news = r->role == ROLE_LEADER && log->commit_term == r->durable.term
                         && (committed.index != before || m->announced_term != r->durable.term);
    if (is_news) {
        m->announced_term = r->durable.term;
        node_members_committed(self, log->commit, log->commit_term, committed.set);
    }
    /* A restart must not undo what the server has applied. */
    if (r->rules.acts_on_committed_members && committed.index != before)
        node_persist(self, &r->durable);
    take_set(r, self,
             r->rules.acts_on_committed_members ? committed.set : raft_newest_members(r)->set);
    /* A leader that is removed leads until that is committed (thesis 4.2.2). */
    if (is_news && !member_is_in(committed.set.voters | m->set.voters, r->self))
        raft_step_down(r, self, STEP_DOWN_STOP);
}

/* ---- Messages -------------------------------------------------------------------------------- */

static bool offers_entries(const struct message *m)
{
    const struct append_entries *a = m->body;
    return m->kind == INSTALL_SNAPSHOT
           || (m->kind == APPEND_ENTRIES && (a->prev_log_index > 0 || a->entries > 0));
}

void raft_members_receive(struct raft *r, struct node *self, const struct message *m,
                          void (*handle)(void *, struct node *, const struct message *))
{
    struct raft_members *members = raft_members_of(r);
    struct message plain = *m;
    struct append_entries heartbeat;
    if (m->kind == APPEND_MEMBERS) {
        plain.kind = APPEND_ENTRIES;
        members->offered = &((const struct append_members *) m->body)->configurations;
    } else if (m->kind == SNAPSHOT_MEMBERS) {
        plain.kind = INSTALL_SNAPSHOT;
        members->offered = &((const struct snapshot_members *) m->body)->configurations;
    }
    members->contacts[m->from].last = node_monotonic(self);
    const bool is_answer
        = m->kind == APPEND_ENTRIES_RESPONSE || m->kind == TUNED_HEARTBEAT_RESPONSE;
    bool is_ignored = is_answer && m->from != r->self && !raft_is_peer(r, m->from);
    if (offers_entries(&plain) && node_catches_up(self)) {
        /* Meanwhile the server answers only heartbeats. With tracks_progress, those are separate
         * messages. */
        is_ignored = r->rules.tracks_progress || plain.kind == INSTALL_SNAPSHOT;
        if (!is_ignored) {
            const struct append_entries *a = m->body;
            heartbeat = (struct append_entries){.term = a->term, .round = a->round};
            plain.body = &heartbeat;
        }
    }
    if (!is_ignored)
        handle(r, self, &plain);
    members->offered = NULL;
    raft_members_apply(r, self);
}

/* ---- A leader changes the members ------------------------------------------------------------ */

enum member_answer raft_members_ready(const struct raft *r)
{
    const struct raft_log *log = &r->durable.log;
    sim_assert(r->role == ROLE_LEADER);
    if (r->transfer_target != NODE_NONE || r->stopping)
        return MEMBER_ANSWER_HANDS_OVER;
    /* The majorities of two configurations overlap only if these differ by one server (4.1). */
    if (raft_newest_members(r)->index > log->commit)
        return MEMBER_ANSWER_OTHER_CHANGE;
    /* An earlier leader may have begun a change that this one does not know. A committed entry of
     * this term keeps that leader from winning again (Ongaro's correction of 2015). If nobody acts
     * on uncommitted changes, the leader only waits for the entries that it has inherited. */
    const uint32_t awaited = raft_work(r)->first_own - (r->rules.acts_on_committed_members ? 1 : 0);
    if (log->commit < awaited)
        return MEMBER_ANSWER_NEW_LEADER;
    return MEMBER_ANSWER_ACCEPTED;
}

enum member_answer raft_members_append(struct raft *r, struct node *self, struct member_set set,
                                       uint32_t former)
{
    struct raft_members *m = raft_members_of(r);
    if (r->durable.log.last_term != r->durable.term) /* the log is full: see RAFT_RUNS_MAX */
        return MEMBER_ANSWER_DROPPED;
    push(&m->log, (struct raft_configuration){raft_log_last(&r->durable.log) + 1, set, former});
    m->newcomer = NODE_NONE;
    if (!r->rules.acts_on_committed_members)
        take_set(r, self, set);
    (void) raft_append_own(r, self);
    for (node_id id = 0; id < r->count; id++)
        if (raft_is_peer(r, id))
            raft_send_append(r, self, id);
    return MEMBER_ANSWER_ACCEPTED;
}
