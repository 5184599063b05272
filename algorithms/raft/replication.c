/* Log replication: leaders send AppendEntries and InstallSnapshot, and followers receive them
 * (paper 5.3 and 5.4.2; figures 2 and 13). */
#include "algorithms/raft/members.h"
#include "algorithms/raft/progress.h"
#include "algorithms/raft/raft.h"
#include "algorithms/raft/server_loop.h"
#include "algorithms/raft/timing.h"
#include "sim/base/apart.h"

static uint32_t smaller(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

/* ---- The leader sends ------------------------------------------------------------------------ */

static APART void send_missing(struct raft *r, struct node *self, node_id to)
{
    struct raft_workspace *w = raft_work(r);
    struct raft_peer *p = &w->peers[to];
    const struct raft_log *log = &r->durable.log;
    if (r->rules.tracks_progress) {
        (void) raft_progress_send(r, self, to, true);
        return;
    }
    /* The leader has already discarded the next entry for this follower (figure 13). */
    if (p->next_index <= log->commit) {
        struct install_snapshot s = {r->durable.term, log->commit, log->commit_term};
        if (!r->members_change || !raft_members_send_snapshot(r, self, to, &s))
            node_send(self, to, INSTALL_SNAPSHOT, &s);
        p->next_index = log->commit + 1;
    }
    struct append_entries m = {.term = r->durable.term,
                               .prev_log_index = p->next_index - 1,
                               .prev_log_term = raft_log_term(log, self, p->next_index - 1),
                               .leader_commit = log->commit,
                               .round = w->round};
    if (p->next_index > raft_log_last(log)) {
        node_send(self, to, APPEND_ENTRIES, &m);
        return;
    }
    if (raft_waits_for_disk(r, self, TIMER_DISK))
        return;
    m.entries = raft_log_run_end(log, self, p->next_index) - m.prev_log_index;
    m.entries_term = raft_log_term(log, self, p->next_index);
    p->next_index += m.entries;
    /* The leader's own copy is durable before any follower can acknowledge an entry. */
    if (!r->members_change || !raft_members_send_entries(r, self, to, &m))
        node_send_after_sync(self, to, APPEND_ENTRIES, &m);
}

/* A heartbeat, unless the follower lacks entries. */
void raft_send_append(struct raft *r, struct node *self, node_id to)
{
    const struct raft_workspace *w = raft_work(r);
    const struct raft_log *log = &r->durable.log;
    uint32_t last = raft_log_last(log);
    sim_assert(r->role == ROLE_LEADER);
    struct append_entries heartbeat = {.term = r->durable.term, .round = w->round};
    if (r->config->replication) {
        if (r->rules.tracks_progress || w->peers[to].next_index <= last) {
            send_missing(r, self, to);
            return;
        }
        heartbeat.prev_log_index = last;
        heartbeat.prev_log_term = raft_log_last_term(log);
        heartbeat.leader_commit = log->commit;
    }
    node_send(self, to, APPEND_ENTRIES, &heartbeat);
}

/* The first entry that this leader may commit by counting copies. */
static uint32_t first_undecided(const struct raft *r, const struct raft_workspace *w)
{
    uint32_t next = r->durable.log.commit + 1;
    return next < w->first_own ? w->first_own : next;
}

/* The leader counts its own copy at once: the copy is durable before another server can acknowledge
 * the entry. But if the leader alone is a quorum, or if it sends entries before they are durable,
 * it must wait for the disk: then it sends itself an acknowledgement. */
bool raft_append_own(struct raft *r, struct node *self)
{
    struct raft_workspace *w = raft_work(r);
    sim_assert(r->role == ROLE_LEADER);
    if (!raft_log_append(&r->durable.log, self, (uint32_t) r->durable.term, 1))
        return false;
    uint32_t index = raft_log_last(&r->durable.log);
    node_persist(self, &r->durable);
    uint64_t own_weight = raft_weight(r, self, r->self);
    bool must_be_durable = r->rules.writes_in_parallel || own_weight >= w->threshold;
    if (must_be_durable) {
        struct append_response own
            = {.term = r->durable.term, .index = index, .round = w->round, .success = true};
        node_send_after_sync(self, r->self, APPEND_ENTRIES_RESPONSE, &own);
    } else {
        w->peers[r->self].match_index = index;
    }
    if (w->counted == index - 1 && index - first_undecided(r, w) < RAFT_COUNTED_MAX) {
        w->weights[index % RAFT_COUNTED_MAX] = must_be_durable ? 0 : own_weight;
        w->counted = index;
    }
    return true;
}

/* ---- Followers ------------------------------------------------------------------------------- */

/* Figure 2, "AppendEntries RPC", rules 3 and 4: delete the first entry that conflicts with the
 * leader's log, and all entries after it; then append the new entries. Returns the last index up to
 * which this log now equals the leader's. */
static uint32_t store_entries(struct raft *r, struct node *self, const struct append_entries *m)
{
    struct raft_log *log = &r->durable.log;
    uint32_t prev = m->prev_log_index, end = prev + m->entries;
    sim_assert(end > prev);
    uint32_t agreed = raft_log_agrees_to(log, self, prev < log->commit ? log->commit : prev, end,
                                         m->entries_term);
    if (agreed >= end)
        return end;
    raft_log_truncate(log, self, agreed);
    if (!raft_log_append(log, self, m->entries_term, end - agreed))
        end = agreed;
    sim_assert(raft_log_last(log) == end);
    if (r->members_change)
        raft_members_stored(r, agreed, end);
    node_persist(self, &r->durable);
    node_log_committed(self, log->commit);
    node_log_lost(self, agreed);
    return end;
}

/* Takes over committed entries of which only the last one is known. */
static void store_committed(struct raft *r, struct node *self, uint32_t index, uint32_t term)
{
    struct raft_log *log = &r->durable.log;
    if (index <= log->commit)
        return;
    if (raft_log_has(log, self, index, term)) { /* figure 13, rule 6 */
        raft_log_commit(log, self, index);
    } else { /* rule 7 */
        /* Nobody tells which entries these are. So the operations in this server's uncommitted
         * entries fail. */
        node_log_lost(self, log->commit);
        if (r->members_change)
            raft_members_stored(r, log->commit, index);
        raft_log_replace(log, self, index, term);
    }
    sim_assert(log->commit == index);
    node_persist(self, &r->durable);
    node_log_committed(self, log->commit);
}

/* Only leaders with tracks_progress send such messages: see progress.h. Returns what remains to be
 * done, as an AppendEntries of the paper. */
static struct append_entries without_committed(struct raft *r, struct node *self,
                                               const struct append_entries *m)
{
    struct append_entries rest = *m;
    struct raft_log *log = &r->durable.log;
    sim_assert(m->leader_commit > m->prev_log_index);
    if (m->entries == 0) {
        raft_log_commit(log, self, smaller(m->leader_commit, raft_log_last(log)));
        rest.leader_commit = 0;
    } else if (m->prev_log_index < log->commit) {
        /* handleAppendEntries() only answers how much is committed. It ignores even entries that
         * are new. */
        rest.prev_log_index = log->commit;
        rest.entries = 0;
    } else if (m->prev_log_index <= raft_log_last(log)) {
        sim_assert(m->prev_log_index + m->entries >= m->leader_commit);
        store_committed(r, self, m->leader_commit, m->prev_log_term);
        rest.entries -= m->leader_commit - m->prev_log_index;
        rest.prev_log_index = m->leader_commit;
    }
    return rest;
}

/* The sender is the leader of the current term. The wait for its next message begins now (5.2). */
static void hear_leader(struct raft *r, struct node *self, node_id leader)
{
    raft_follow(r, self, leader);
    sim_assert(r->leader == leader);
    r->heard_at = node_monotonic(self);
}

void raft_on_append_entries(struct raft *r, struct node *self, node_id from,
                            const struct append_entries *m)
{
    struct raft_log *log = &r->durable.log;
    sim_assert(m->term <= r->durable.term);
    if (m->term < r->durable.term) { /* rule 1 (5.1) */
        /* Another term counts its rounds from 1: do not acknowledge one. */
        struct append_response refusal = {.term = r->durable.term, .round = 0};
        raft_send(r, self, from, APPEND_ENTRIES_RESPONSE, &refusal);
        return;
    }
    hear_leader(r, self, from);
    r->denied_rounds = 0;
    if (r->rules.uses_detector)
        raft_timing_heard(r, self, from, m->round);
    raft_restart_election_timer(r, self);

    struct append_entries rest;
    if (m->leader_commit > m->prev_log_index) {
        rest = without_committed(r, self, m);
        m = &rest;
    }
    uint32_t prev = m->prev_log_index;
    bool logs_agree = prev <= log->commit || raft_log_has(log, self, prev, m->prev_log_term);
    if (!logs_agree) { /* rule 2 (5.3) */
        struct append_response refusal = {.term = r->durable.term,
                                          .index = smaller(raft_log_last(log), prev - 1),
                                          .round = m->round,
                                          .refused = prev};
        node_send_after_sync(self, from, APPEND_ENTRIES_RESPONSE, &refusal);
        return;
    }
    /* Rule 5 is first applied to the older entries, so that the log has room for the new ones. */
    raft_log_commit(log, self, smaller(m->leader_commit, prev));
    uint32_t last_new = m->entries > 0 ? store_entries(r, self, m) : prev; /* rules 3, 4 */
    sim_assert(last_new >= prev);
    raft_log_commit(log, self, smaller(m->leader_commit, last_new)); /* rule 5 */
    node_log_committed(self, log->commit);
    struct append_response response
        = {.term = r->durable.term, .index = last_new, .round = m->round, .success = true};
    node_send_after_sync(self, from, APPEND_ENTRIES_RESPONSE, &response);
}

/* Figure 13, "InstallSnapshot RPC". */
void raft_on_install_snapshot(struct raft *r, struct node *self, node_id from,
                              const struct install_snapshot *m)
{
    sim_assert(m->term <= r->durable.term);
    if (m->term < r->durable.term) /* rule 1 */
        return;
    hear_leader(r, self, from);
    raft_restart_election_timer(r, self);
    store_committed(r, self, m->last_included_index, m->last_included_term);
}

/* ---- The leader receives the answers --------------------------------------------------------- */

/* During a cut, more entries can wait than `weights` has room for. The leader counts the copies of
 * the next entries when all entries before them are committed. */
static void count_copies(struct raft *r, struct node *self, uint32_t first)
{
    struct raft_workspace *w = raft_work(r);
    sim_assert(w->counted == first - 1);
    w->counted = smaller(raft_log_last(&r->durable.log), first + RAFT_COUNTED_MAX - 1);
    for (uint32_t i = first; i <= w->counted; i++)
        w->weights[i % RAFT_COUNTED_MAX] = 0;
    for (node_id id = 0; id < r->count; id++)
        for (uint32_t i = first; i <= smaller(w->peers[id].match_index, w->counted); i++)
            w->weights[i % RAFT_COUNTED_MAX] += raft_weight(r, self, id);
}

/* Figure 2, "Leaders": an entry of the leader's own term is committed when a majority has it. The
 * entries of earlier terms are committed together with it, never by counting (5.3, 5.4.2). */
static bool advance_commit_index(struct raft *r, struct node *self)
{
    struct raft_workspace *w = raft_work(r);
    struct raft_log *log = &r->durable.log;
    uint32_t before = log->commit, next = first_undecided(r, w);
    uint32_t last
        = r->rules.writes_in_parallel ? w->peers[r->self].match_index : raft_log_last(log);
    for (;;) {
        while (next <= w->counted && next <= last
               && w->weights[next % RAFT_COUNTED_MAX] >= w->threshold)
            raft_log_commit(log, self, next++);
        if (next <= w->counted || next > last)
            break;
        count_copies(r, self, next);
    }
    if (log->commit == before)
        return false;
    sim_assert(log->commit_term == r->durable.term);
    node_log_committed(self, log->commit);
    return true;
}

void raft_count_again(struct raft *r, struct node *self)
{
    struct raft_workspace *w = raft_work(r);
    w->total_weight = member_count(raft_members_of(r)->set.voters);
    w->threshold = quorum_threshold(&r->config->quorum, w->total_weight);
    w->counted = first_undecided(r, w) - 1;
    if (r->rules.writes_in_parallel) /* only durable copies count; etcd's switchToConfig() */
        (void) advance_commit_index(r, self);
    else if (w->threshold == 1) /* the own copies may not be durable yet: see raft_append_own() */
        w->peers[r->self].match_index = r->durable.log.commit;
}

static void raise_match_index(struct raft *r, struct node *self, node_id from, uint32_t index)
{
    struct raft_workspace *w = raft_work(r);
    struct raft_peer *p = &w->peers[from];
    uint32_t first = p->match_index + 1, undecided = first_undecided(r, w);
    sim_assert(index > p->match_index);
    if (first < undecided)
        first = undecided;
    for (uint32_t i = first; i <= index && i <= w->counted; i++)
        w->weights[i % RAFT_COUNTED_MAX] += raft_weight(r, self, from);
    p->match_index = index;
    p->retries = 0;
    if (p->next_index <= index)
        p->next_index = index + 1;
}

/* The follower's log differs already before the entries that were sent. So the leader tries again
 * from an earlier index (5.3). */
static void on_mismatch(struct raft *r, struct node *self, node_id from,
                        const struct append_response *m)
{
    sim_assert(from != r->self);
    struct raft_peer *p = &raft_work(r)->peers[from];
    p->next_index = smaller(m->index + 1, p->next_index);
    if (p->next_index <= p->match_index)
        p->next_index = p->match_index + 1;
    /* The leader tries only once per heartbeat. A log cannot be repaired if its disk lost entries
     * that it had reported as durable. Then each duplicated failure would cause more failures,
     * without end. Failures of several heartbeats can also arrive in turn, so after many retries
     * only the newest heartbeat counts. */
    if ((uint16_t) m->round == p->denied_round
        || (p->retries == UINT8_MAX && m->round < p->acked_round))
        return;
    if (p->retries < UINT8_MAX)
        p->retries++;
    p->denied_round = (uint16_t) m->round;
    sim_assert(p->next_index > p->match_index);
    raft_send_append(r, self, from);
}

/* A leader whose log is full (see RAFT_RUNS_MAX) has no entry of its term, so no majority can
 * commit anything. But an entry that every server stores is committed, too (5.4.2). */
static APART void make_room(struct raft *r, struct node *self)
{
    struct raft_log *log = &r->durable.log;
    uint32_t everywhere = raft_log_last(log);
    for (node_id id = 0; id < r->count; id++)
        if (id != r->self)
            everywhere = smaller(everywhere, raft_work(r)->peers[id].match_index);
    raft_log_commit(log, self, everywhere);
    node_log_committed(self, log->commit);
    (void) raft_append_own(r, self);
}

/* The follower has entries that it has not acknowledged before. */
static void on_copied(struct raft *r, struct node *self, node_id from, uint32_t index)
{
    struct raft_peer *p = &raft_work(r)->peers[from];
    raise_match_index(r, self, from, index);
    if (raft_log_is_full(&r->durable.log, r->durable.term))
        make_room(r, self);
    bool committed = advance_commit_index(r, self);
    if (r->rules.tracks_progress)
        raft_progress_acknowledged(r, self, from, committed);
    else if (p->next_index <= raft_log_last(&r->durable.log) && from != r->self)
        raft_send_append(r, self, from);
    if (from == r->transfer_target)
        raft_finish_transfer(r, self);
}

/* The answer may say more than that the follower is alive. */
static APART void on_news(struct raft *r, struct node *self, node_id from,
                          const struct append_response *m, bool is_of_new_round)
{
    const struct raft_peer *p = &raft_work(r)->peers[from];
    if (is_of_new_round)
        raft_extend_lease(r, self);
    if (!m->success) {
        if (r->rules.tracks_progress)
            raft_progress_refused(r, self, from, m);
        else
            on_mismatch(r, self, from, m);
        return;
    }
    if (m->index <= p->match_index || m->index > raft_log_last(&r->durable.log)) {
        if (r->rules.tracks_progress && m->index == 0)
            raft_progress_heard(r, self, from);
        return;
    }
    on_copied(r, self, from, m->index);
}

void raft_on_append_response(struct raft *r, struct node *self, node_id from,
                             const struct append_response *m)
{
    sim_assert(m->term <= r->durable.term);
    if (m->term < r->durable.term || r->role != ROLE_LEADER)
        return;
    struct raft_peer *p = &raft_work(r)->peers[from];
    p->active = true;
    bool is_of_new_round = m->round > p->acked_round;
    if (is_of_new_round)
        p->acked_round = m->round;
    const bool tells_of_log = !m->success || m->index > p->match_index;
    if (tells_of_log || r->rules.tracks_progress || r->config->leader_lease)
        on_news(r, self, from, m, is_of_new_round);
}
