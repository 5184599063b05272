/* Carries out the library's answers in the same order as etcd's own server (etcdserver/raft.go). A
 * leader sends its messages while it writes; a follower and a single voter send them afterwards.
 * The library gives its next Ready only when the last one is durable. */
#include "analysis/program/foreign/etcd_raft_server.h"

#define BOOTSTRAP_INDEX 1 /* the snapshot that holds the members: committed by no leader */

/* ---- Announcements --------------------------------------------------------------------------- */

static node_id member(uint32_t number)
{
    return number == 0 ? NODE_NONE : number - 1;
}

/* Reports the end of a leadership at once, without waiting for the disk. */
static void report_lost_leadership(struct etcd_raft *e, struct node *self)
{
    struct etcd_raft_server *s = e->server;
    if (!e->told.leads || (s->state == ETCD_LEADER && s->live_term == e->told.led_term))
        return;
    announce_loss(&e->told, self, s->live_term);
    s->told_state = ETCD_FOLLOWER;
    s->told_lead = 0;
}

/* A single voter elects itself before its vote is durable. */
static enum role role_of(const struct etcd_raft_server *s)
{
    switch ((enum etcd_state) s->told_state) {
    case ETCD_LEADER:
        return s->term > s->term_durable ? ROLE_CANDIDATE : ROLE_LEADER;
    case ETCD_CANDIDATE:
        return ROLE_CANDIDATE;
    case ETCD_PRE_CANDIDATE:
        return ROLE_PRE_CANDIDATE;
    case ETCD_FOLLOWER:
        break;
    }
    return ROLE_FOLLOWER;
}

static void announce_candidacy(struct etcd_raft_server *s, struct node *self, uint64_t term,
                               bool transfer)
{
    if (s->stood_term >= term)
        return;
    s->stood_term = term;
    node_campaign(self, term, transfer ? CAMPAIGN_TRANSFER : CAMPAIGN_TIMEOUT);
    node_vote(self, term, node_self(self));
}

/* Messages show candidacies and votes. One Ready can have several of them. */
static void announce_message(struct etcd_raft *e, struct node *self, const struct etcd_message *m)
{
    struct etcd_raft_server *s = e->server;
    if (m->type == ETCD_PRE_VOTE && s->pre_stood_term < m->term) {
        s->pre_stood_term = m->term;
        node_pre_campaign(self, m->term);
    }
    if (m->type == ETCD_VOTE)
        announce_candidacy(s, self, m->term, m->transfer);
    if (m->type == ETCD_VOTE_RESP && !m->reject)
        node_vote(self, m->term, member(m->to));
    if (m->type == ETCD_TIMEOUT_NOW)
        e->told.handed_over_term = m->term;
}

/* The last applied entry. The first snapshot, which names the members, is committed from the start.
 */
static struct disk_position committed(const struct etcd_raft_server *s)
{
    if (s->applied <= BOOTSTRAP_INDEX)
        return (struct disk_position){0};
    return disk_log_at(&s->disk.log, s->applied);
}

static struct node_view look(const struct etcd_raft_server *s)
{
    enum role role = role_of(s);
    bool not_yet = s->told_state == ETCD_LEADER && role != ROLE_LEADER;
    struct disk_position last = disk_log_last(&s->disk.log), commit = committed(s);
    return (struct node_view){.role = role,
                              .leader = not_yet ? NODE_NONE : member(s->told_lead),
                              .voted_for = member(s->disk.log.voted_for),
                              .term = s->term,
                              .last_index = last.index,
                              .last_term = last.term,
                              .commit_index = commit.index,
                              .commit_term = commit.term};
}

/* ---- Operations ------------------------------------------------------------------------------ */

void etcd_raft_apply(struct etcd_raft_server *s, struct node *self, uint32_t up_to)
{
    const struct disk_log *d = &s->disk.log;
    uint32_t kept = 0;
    if (up_to > s->applied)
        s->applied = up_to;
    for (uint32_t i = 0; i < s->operation_count; i++) {
        const struct etcd_raft_operation *o = &s->operations[i];
        if (o->index > s->applied) {
            s->operations[kept++] = *o;
            continue;
        }
        bool in_log = o->index >= d->first && o->index <= disk_log_last(d).index;
        bool is_it = in_log && disk_run_term(disk_log_run(d, o->index)) == o->term;
        node_operation_done(self, o->number, is_it);
    }
    s->operation_count = kept;
}

/* ---- Disk ------------------------------------------------------------------------------------ */

static void append(struct etcd_raft_server *s, const struct etcd_call *a)
{
    struct disk_log *d = &s->disk.log;
    disk_log_truncate(d, a->entries_from);
    uint32_t index = a->entries_from;
    for (uint32_t run = 0; run < a->run_count; run++)
        for (; index <= a->runs[run].last; index++)
            if (!disk_log_append(d, a->runs[run].term_and_type / 4, 0)) { /* with its contents */
                s->defect = DEFECT_DISK_FULL;
                return;
            }
}

/* Updates the contents of the disk. Writes them only if the library requires that. */
static void save(struct etcd_raft_server *s, struct node *self, const struct etcd_call *a)
{
    struct disk_log *d = &s->disk.log;
    if (a->installed_index > 0)
        disk_log_snapshot(d, (struct disk_position){a->installed_index, a->installed_term}, 0);
    if (a->entries > 0)
        append(s, a);
    if (a->installed_index + a->compacted_index > 0)
        s->disk.members = a->snapshot_members;
    if (a->compacted_index > a->installed_index)
        disk_log_snapshot(d, (struct disk_position){a->compacted_index, a->compacted_term},
                          s->config->snapshot_catch_up);
    if (!a->ready)
        return;
    d->term = a->term;
    d->voted_for = a->vote;
    s->disk.commit = a->commit;
    s->term = a->term;
    s->told_state = a->state;
    s->told_lead = a->lead;
    if (!a->write)
        return;
    node_persist(self, &s->disk);
    s->writing = true;
    struct etcd_raft_synced m = {.writes = ++s->writes};
    node_send_after_sync(self, node_self(self), MESSAGE_SYNCED, &m);
}

/* ---- Network --------------------------------------------------------------------------------- */

static enum etcd_raft_message kind_of(enum etcd_type type)
{
    switch (type) {
    case ETCD_APP:
        return MESSAGE_APP;
    case ETCD_APP_RESP:
        return MESSAGE_APP_RESP;
    case ETCD_VOTE:
        return MESSAGE_VOTE;
    case ETCD_VOTE_RESP:
        return MESSAGE_VOTE_RESP;
    case ETCD_SNAP:
        return MESSAGE_SNAP;
    case ETCD_HEARTBEAT:
        return MESSAGE_HEARTBEAT;
    case ETCD_HEARTBEAT_RESP:
        return MESSAGE_HEARTBEAT_RESP;
    case ETCD_TRANSFER_LEADER:
        return MESSAGE_TRANSFER_LEADER;
    case ETCD_TIMEOUT_NOW:
        return MESSAGE_TIMEOUT_NOW;
    case ETCD_PRE_VOTE:
        return MESSAGE_PRE_VOTE;
    case ETCD_PRE_VOTE_RESP:
        return MESSAGE_PRE_VOTE_RESP;
    }
    sim_unreachable();
}

static void send(struct etcd_raft *e, struct node *self, const struct etcd_call *a)
{
    struct etcd_raft_server *s = e->server;
    for (uint32_t i = 0; i < a->message_count; i++) {
        const struct etcd_message *m = &a->messages[i];
        node_id to = member(m->to);
        sim_assert(to < node_count(self));
        announce_message(e, self, m);
        if (m->type == ETCD_SNAP)
            s->snapshot_ticks[to] = s->config->snapshot_ticks;
        enum etcd_raft_message kind = kind_of((enum etcd_type) m->type);
        if (a->at_once)
            node_send(self, to, kind, m);
        else
            node_send_after_sync(self, to, kind, m);
    }
}

void etcd_raft_handle(struct etcd_raft *e, struct node *self, struct etcd_call *answer)
{
    struct etcd_raft_server *s = e->server;
    s->pre_stood_term = 0;
    while (s->defect == DEFECT_NONE) {
        report_lost_leadership(e, self);
        save(s, self, answer);
        if (answer->committed > 0 && answer->applies_when_written)
            s->applies_later = answer->committed;
        send(e, self, answer);
        if (answer->committed > 0 && !answer->applies_when_written)
            etcd_raft_apply(s, self, answer->committed);
        if (!answer->more)
            break;
        answer->request = ETCD_MORE;
        etcd_raft_ask(s, self, answer);
    }
    if (s->defect != DEFECT_NONE)
        return;
    if (!s->writing)
        s->term_durable = s->term;
    if (s->told_state == ETCD_LEADER)
        announce_candidacy(s, self, s->term, false); /* a single voter sends no requests */

    if (e->members_change)
        node_members_known(self, s->members);
    announce(&e->told, self, look(s));
    if (s->state == ETCD_LEADER && s->transferee == 0) /* the library has given any transfer up */
        e->told.handed_over_term = UINT64_MAX;
    if (!e->members_change || !e->told.leads)
        return;
    node_members_committed(self, s->members_at, disk_log_at(&s->disk.log, s->members_at).term,
                           s->members);
    if (!member_is_in(s->members.voters, node_self(self)))
        announce_exit(&e->told, self); /* the library lets a removed leader lead on; etcd ends it */
}
