/* How a leader with the rule tracks_progress keeps track of its followers' logs. */
#include "algorithms/raft/progress.h"

#include "algorithms/raft/members.h"
#include "algorithms/raft/server_loop.h"

static struct raft_peer *peer(const struct raft *r, node_id id)
{
    sim_assert(r->rules.tracks_progress);
    sim_assert(r->role == ROLE_LEADER);
    return &raft_work(r)->peers[id];
}

bool raft_progress_send(struct raft *r, struct node *self, node_id to, bool even_if_empty)
{
    struct raft_peer *p = peer(r, to);
    const struct raft_log *log = &r->durable.log;
    uint32_t prev = p->next_index - 1, known = prev < log->commit ? log->commit : prev;
    sim_assert(to != r->self);
    if (p->probes && p->probed)
        return false;
    struct append_entries m = {.term = r->durable.term,
                               .prev_log_index = prev,
                               .prev_log_term = raft_log_term(log, self, known),
                               .leader_commit = log->commit,
                               .round = raft_work(r)->round};
    if (prev == raft_log_last(log)) {
        if (even_if_empty)
            raft_send(r, self, to, APPEND_ENTRIES, &m);
        return false;
    }
    if (raft_waits_for_disk(r, self, TIMER_DISK))
        return false;
    uint32_t end = known == raft_log_last(log) ? known : raft_log_run_end(log, self, known + 1);
    sim_assert(end > prev);
    m.entries = end - prev;
    m.entries_term = raft_log_term(log, self, end);
    if (p->probes)
        p->probed = true;
    else
        p->next_index = end + 1;
    /* The leader writes to its own disk at the same time (thesis 10.2.1). */
    if (!r->members_change || !raft_members_send_entries(r, self, to, &m))
        node_send(self, to, APPEND_ENTRIES, &m);
    return !p->probes;
}

void raft_progress_heartbeat(struct raft *r, struct node *self, node_id to)
{
    uint32_t match = peer(r, to)->match_index, commit = r->durable.log.commit;
    /* A commit index above `match` could concern entries that differ. */
    struct append_entries m = {.term = r->durable.term,
                               .leader_commit = match < commit ? match : commit,
                               .round = raft_work(r)->round};
    sim_assert(to != r->self);
    node_send(self, to, APPEND_ENTRIES, &m);
}

void raft_progress_heard(struct raft *r, struct node *self, node_id from)
{
    struct raft_peer *p = peer(r, from);
    p->probed = false;
    if (r->config->replication && p->match_index < raft_log_last(&r->durable.log))
        (void) raft_progress_send(r, self, from, true);
}

/* MaybeDecrTo(). Several messages may be under way when the first one is refused. The leader
 * ignores the other refusals. */
void raft_progress_refused(struct raft *r, struct node *self, node_id from,
                           const struct append_response *m)
{
    struct raft_peer *p = peer(r, from);
    sim_assert(!m->success);
    if (p->probes ? m->refused != p->next_index - 1 : m->refused <= p->match_index)
        return;
    p->next_index = p->probes ? m->index + 1 : p->match_index + 1;
    p->probes = true;
    p->probed = false;
    (void) raft_progress_send(r, self, from, true);
}

void raft_progress_acknowledged(struct raft *r, struct node *self, node_id from, bool committed)
{
    struct raft_peer *p = peer(r, from);
    bool waited = p->probes && p->probed;
    if (p->probes)
        p->next_index = p->match_index + 1;
    p->probes = p->probed = false;
    for (node_id id = 0; id < r->count; id++)
        if (raft_is_peer(r, id) && (committed || (waited && id == from)))
            (void) raft_progress_send(r, self, id, true);
    while (from != r->self && raft_progress_send(r, self, from, false))
        ;
    sim_assert(p->match_index > 0);
}
