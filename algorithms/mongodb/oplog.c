/* The oplog, as far as elections need it. Secondaries fetch it from a sync source, and report their
 * position. The primary commits the operations that a majority holds. A new primary first fetches
 * newer operations from other members (Zhou and Mu, NSDI 2021; topology_coordinator.cpp; repl
 * README, "Life as a Secondary"). */
#include "algorithms/mongodb/mongodb.h"

/* oplog_fetcher.cpp */
#define AWAIT_DATA_MAX (30 * SECOND)
#define NETWORK_BUFFER (5 * SECOND) /* oplogNetworkTimeoutBufferSeconds */
#define RETRIED_FIND (2 * SECOND)   /* oplogRetriedFindMaxSeconds */

#define CLEARLY_NEARER (5 * MILLISECOND) /* changeSyncSourceThresholdMillis */

uint32_t mongodb_write_majority(const struct mongodb *m)
{
    sim_assert(m->config->arbiters < m->count);
    uint32_t majority = m->count / 2 + 1, holders = m->count - m->config->arbiters;
    return majority < holders ? majority : holders;
}

/* ---- The choice of a sync source ------------------------------------------------------------- */

static bool usable(const struct mongodb *m, const struct node *self, node_id id)
{
    return id != m->self && !mongodb_is_arbiter(m, id) && m->members[id].up
           && m->members[id].denied_until <= node_monotonic(self);
}

/* Whether member `id` can provide newer operations: it has some, or it is the present sync source
 * and itself syncs from a third member. */
static bool has_more(const struct mongodb *m, node_id id)
{
    const struct mongodb_member *member = &m->members[id];
    bool goes_on = id == m->sync_source && member->sync_source != NODE_NONE
                   && member->sync_source != m->self;
    return goes_on || mongodb_before(mongodb_last(m), member->applied);
}

/* A new primary is no reason to leave a sync source that works (shouldChangeSyncSource()). A nearer
 * one is (shouldChangeSyncSourceDueToPingTime()). */
static bool keeps_source(const struct mongodb *m, const struct node *self)
{
    const node_id source = m->sync_source;
    if (!m->config->keep_sync_source || !m->config->chaining || source == NODE_NONE)
        return false;
    return usable(m, self, source) && has_more(m, source)
           && m->members[source].ping - m->members[m->primary].ping <= CLEARLY_NEARER;
}

static node_id best_source(const struct mongodb *m, const struct node *self)
{
    bool catching_up = m->mode == MONGODB_CATCHING_UP;
    if (mongodb_is_arbiter(m, m->self) || m->mode == MONGODB_WRITABLE)
        return NODE_NONE;
    if (!catching_up && m->primary != NODE_NONE && usable(m, self, m->primary))
        return m->sync_source == m->primary || keeps_source(m, self) ? m->sync_source : m->primary;
    if (!catching_up && !m->config->chaining)
        return NODE_NONE;
    node_id best = m->sync_source;
    if (best != NODE_NONE && usable(m, self, best) && has_more(m, best))
        return best;
    best = NODE_NONE;
    for (node_id id = 0; id < m->count; id++)
        if (usable(m, self, id) && has_more(m, id)
            && (best == NODE_NONE
                || mongodb_before(m->members[best].applied, m->members[id].applied)))
            best = id;
    return best;
}

static void fetch(struct mongodb *m, struct node *self, bool again)
{
    sim_assert(m->sync_source < m->count);
    sim_assert(m->sync_source != m->self);
    m->request++;
    struct mongodb_fetch f
        = {.term = m->term, .after = m->fetched, .request = m->request, .again = again};
    node_send(self, m->sync_source, MONGODB_FETCH, &f);
}

static void arm_sync(const struct mongodb *m, struct node *self)
{
    const sim_ns left = m->fetch_fails_at - node_monotonic(self),
                 half = m->config->election_timeout / 2;
    node_set_timer(self, MONGODB_TIMER_SYNC, left < half ? left : half);
}

static void await_batch(struct mongodb *m, struct node *self)
{
    const sim_ns half = m->config->election_timeout / 2;
    m->closed = 0;
    m->fetch_restarted = false;
    m->fetch_fails_at = sim_add(node_monotonic(self),
                                (half < AWAIT_DATA_MAX ? half : AWAIT_DATA_MAX) + NETWORK_BUFFER);
    arm_sync(m, self);
}

static void take_best_source(struct mongodb *m, struct node *self)
{
    node_id source = best_source(m, self);
    if (source == m->sync_source)
        return;
    sim_assert(source != m->self);
    m->sync_source = source;
    m->taken = m->request;
    m->fetched = mongodb_last(m);
    node_clear_timer(self, MONGODB_TIMER_SYNC);
    if (source == NODE_NONE)
        return;
    fetch(m, self, true);
    await_batch(m, self);
}

/* The fetcher of a secondary blocks on its socket, and looks for a better source only after a batch
 * or an error (_runQuery()). So it does not leave a frozen source. Without `keep_sync_source`, it
 * asks for that batch at once. */
void mongodb_choose_sync_source(struct mongodb *m, struct node *self)
{
    if (m->sync_source == NODE_NONE || m->mode != MONGODB_SECONDARY)
        take_best_source(m, self);
    else if (!(m->config->keep_sync_source && m->config->chaining)
             && best_source(m, self) != m->sync_source)
        fetch(m, self, true);
}

void mongodb_fetch_again(struct mongodb *m, struct node *self)
{
    sim_assert(m->mode != MONGODB_WRITABLE);
    fetch(m, self, true);
}

/* ---- Positions ------------------------------------------------------------------------------- */

static_assert(MONGODB_MEMBERS_MAX <= 64, "alive() needs one bit for each member");
static uint64_t alive(const struct mongodb *m, const struct node *self)
{
    const sim_ns since = node_monotonic(self) - m->config->election_timeout;
    uint64_t bits = UINT64_C(1) << m->self;
    for (node_id id = 0; id < m->count; id++)
        if (id != m->self && m->members[id].heard_at > since)
            bits |= UINT64_C(1) << id;
    return bits;
}

/* A member has one report in flight, and turns to a new sync source only when that has ended
 * (SyncSourceFeedback::run()). */
static bool report_hangs(const struct mongodb *m, const struct node *self)
{
    return m->reported_to != NODE_NONE && m->reported_to != m->sync_source
           && node_monotonic(self) < m->report_fails_at;
}

/* A position contains the sender's term. So a deposed primary learns of the new term before it
 * counts the position for its own operations (SERVER-22136). */
static void report(struct mongodb *m, struct node *self, node_id to, node_id member,
                   struct mongodb_optime durable)
{
    sim_assert(to < m->count);
    sim_assert(member < m->count);
    if (to != m->self && report_hangs(m, self))
        return;
    struct mongodb_update_position u
        = {.term = m->term, .member = member, .durable = durable, .alive = alive(m, self)};
    node_send_after_sync(self, to, MONGODB_UPDATE_POSITION, &u);
}

void mongodb_end_report(struct mongodb *m, struct node *self, node_id id)
{
    if (id != m->reported_to)
        return;
    const bool hung = id != m->sync_source;
    m->reported_to = NODE_NONE;
    if (hung && m->sync_source != NODE_NONE)
        report(m, self, m->sync_source, m->self, mongodb_last(m));
}

/* The primary also commits by the positions in heartbeats (_handleHeartbeatResponse()). */
void mongodb_answer_with_position(struct mongodb *m, struct node *self, node_id to)
{
    const struct mongodb_update_position u
        = {.term = m->term, .member = m->self, .durable = mongodb_last(m)};
    if (report_hangs(m, self))
        node_send_after_sync(self, to, MONGODB_UPDATE_POSITION, &u);
    else if (m->reported_to != m->sync_source)
        mongodb_end_report(m, self, m->reported_to);
}

static void leave_source(struct mongodb *m, struct node *self)
{
    m->members[m->sync_source].denied_until
        = sim_add(node_monotonic(self), m->config->election_timeout);
    take_best_source(m, self);
}

/* The sync source is silent. The member reports its position, which shows that it is alive, and
 * asks again. When the socket times out, the fetcher restarts once, unless it must change to a new
 * primary anyway (oplogFetcherSteadyStateMaxFetcherRestarts, shouldStopFetchingOnError()). */
void mongodb_sync_timeout(struct mongodb *m, struct node *self)
{
    sim_assert(m->sync_source != NODE_NONE);
    if (node_monotonic(self) >= m->fetch_fails_at) {
        const bool other_primary = m->primary != NODE_NONE && m->primary != m->sync_source;
        if (m->fetch_restarted || (other_primary && !m->config->chaining)) {
            leave_source(m, self);
            return;
        }
        m->fetch_restarted = true;
        m->fetch_fails_at = sim_add(node_monotonic(self), RETRIED_FIND + NETWORK_BUFFER);
    }
    const sim_ns now = node_monotonic(self), timeout = m->config->update_position_timeout;
    if (timeout > 0 && (m->reported_to == NODE_NONE || now >= m->report_fails_at)) {
        m->reported_to = m->sync_source;
        m->report_fails_at = sim_add(now, timeout);
    }
    report(m, self, m->sync_source, m->self, mongodb_last(m));
    fetch(m, self, true);
    arm_sync(m, self);
}

void mongodb_source_closed(struct mongodb *m, struct node *self)
{
    const node_id source = m->sync_source;
    const bool was_silent = source == m->reported_to;
    if (++m->closed > 1)
        leave_source(m, self);
    else
        mongodb_sync_timeout(m, self);
    if (!was_silent)
        mongodb_end_report(m, self, source);
}

static void commit(struct mongodb *m, struct node *self, uint32_t index)
{
    if (index <= m->durable.log.commit)
        return;
    raft_log_commit(&m->durable.log, self, index);
    node_log_committed(self, index);
}

/* Commits the latest operation that a majority holds. It must be of the present term, because
 * operations of earlier terms may still be rolled back. */
static void advance_commit_point(struct mongodb *m, struct node *self)
{
    sim_assert(m->mode == MONGODB_WRITABLE);
    uint32_t committed = 0;
    for (node_id at = 0; at < m->count; at++) {
        struct mongodb_optime held = m->members[at].durable;
        uint32_t holders = 0;
        if (held.term != m->term || held.index <= committed)
            continue;
        for (node_id id = 0; id < m->count; id++)
            holders += m->members[id].durable.term == held.term
                       && m->members[id].durable.index >= held.index;
        if (holders >= mongodb_write_majority(m))
            committed = held.index;
    }
    commit(m, self, committed);
    sim_assert(committed == 0 || m->durable.log.commit_term == m->term);
}

void mongodb_on_update_position(struct mongodb *m, struct node *self, node_id from,
                                const struct mongodb_update_position *u)
{
    sim_assert(u->member < m->count);
    mongodb_update_term(m, self, u->term);
    for (node_id id = 0; id < m->count; id++)
        if (id != m->self && (u->alive >> id & 1) != 0)
            mongodb_touch(m, self, id);
    if (u->member == m->self && from != m->self)
        return; /* a node knows its own position best */
    struct mongodb_member *member = &m->members[u->member];
    if (!mongodb_before(member->durable, u->durable))
        return;
    member->durable = u->durable;
    if (m->mode == MONGODB_WRITABLE) {
        advance_commit_point(m, self);
        mongodb_try_step_down(m, self);
    } else if (m->sync_source != NODE_NONE && from != m->self && from != m->sync_source
               && u->member != m->sync_source) {
        report(m, self, m->sync_source, u->member, u->durable);
    }
}

/* ---- The sync source ------------------------------------------------------------------------- */

/* This member's last operation whose index and term are not greater than those of `other`. */
static struct mongodb_optime not_after(const struct mongodb *m, struct node *self,
                                       struct mongodb_optime other)
{
    const struct raft_log *log = &m->durable.log;
    uint32_t index = raft_log_last(log) < other.index ? raft_log_last(log) : other.index;
    while (index > log->commit && raft_log_term(log, self, index) > other.term)
        index--;
    if (index < log->commit)
        index = log->commit;
    return (struct mongodb_optime){raft_log_term(log, self, index), index};
}

static void serve(struct mongodb *m, struct node *self, node_id to, bool again)
{
    sim_assert(to != m->self);
    const struct raft_log *log = &m->durable.log;
    struct mongodb_member *member = &m->members[to];
    struct mongodb_batch b = {.term = m->term,
                              .after = member->awaits,
                              .request = member->request,
                              .committed = {log->commit_term, log->commit},
                              .last = mongodb_last(m),
                              .primary = m->primary};
    struct mongodb_optime here = not_after(m, self, b.after);
    b.known = mongodb_same(here, b.after);
    /* If the last common operation lies before the commit point, it is no longer in this oplog. */
    b.snapshot = !b.known && (b.after.index < log->commit || here.term > b.after.term);
    if (b.known && here.index < b.last.index) {
        b.operations = raft_log_run_end(log, self, here.index + 1) - here.index;
        b.operations_term = raft_log_term(log, self, here.index + 1);
    }
    if (!b.snapshot)
        b.after = here;
    member->awaiting = b.known && b.operations == 0 && !again;
    if (member->awaiting)
        return;
    /* Operations are durable here before another member gets them. So the primary's own copy is
     * always the first durable one. */
    if (b.operations > 0 || b.snapshot)
        node_send_after_sync(self, to, MONGODB_BATCH, &b);
    else
        node_send(self, to, MONGODB_BATCH, &b);
}

static void serve_all(struct mongodb *m, struct node *self)
{
    for (node_id id = 0; id < m->count; id++)
        if (m->members[id].awaiting)
            serve(m, self, id, false);
}

void mongodb_on_fetch(struct mongodb *m, struct node *self, node_id from,
                      const struct mongodb_fetch *f)
{
    sim_assert(from != m->self);
    mongodb_update_term(m, self, f->term);
    if (mongodb_is_arbiter(m, m->self))
        return;
    m->members[from].awaits = f->after;
    m->members[from].request = f->request;
    serve(m, self, from, f->again);
}

/* ---- The member that fetches ----------------------------------------------------------------- */

/* The source no longer has the entries before its commit point. That is harmless, because
 * committed entries are the same on all members. False: nothing has changed. */
static bool take_snapshot(struct mongodb *m, struct node *self, const struct mongodb_batch *b)
{
    sim_assert(m->mode == MONGODB_SECONDARY);
    sim_assert(b->snapshot);
    struct raft_log *log = &m->durable.log;
    struct mongodb_optime point = b->committed;
    if (point.index <= log->commit)
        return false;
    if (raft_log_has(log, self, point.index, point.term)) {
        commit(m, self, point.index);
        return true;
    }
    if (!mongodb_before(mongodb_last(m), b->last))
        return false;
    raft_log_truncate(log, self, log->commit);
    node_log_lost(self, log->commit);
    raft_log_replace(log, self, point.index, point.term);
    return true;
}

/* Appends the operations that this member lacks. If the oplogs differ, it first rolls its own back
 * to the last common operation, but only if the source has newer data. False: nothing has changed.
 */
static bool take_operations(struct mongodb *m, struct node *self, const struct mongodb_batch *b)
{
    struct raft_log *log = &m->durable.log;
    uint32_t end = b->after.index + b->operations;
    uint32_t first = b->after.index < log->commit ? log->commit : b->after.index;
    first = raft_log_agrees_to(log, self, first, end, b->operations_term);
    if (first >= end || !mongodb_before(mongodb_last(m), b->last))
        return false;
    raft_log_truncate(log, self, first);
    (void) raft_log_append(log, self, b->operations_term,
                           end - first); /* no room: fetched again later */
    sim_assert(raft_log_last(log) <= end);
    node_log_lost(self, first);
    return true;
}

static void changed(struct mongodb *m, struct node *self)
{
    sim_assert(m->sync_source != NODE_NONE);
    node_persist(self, &m->durable);
    report(m, self, m->sync_source, m->self, mongodb_last(m));
    serve_all(m, self);
}

/* A secondary learns the commit point from its source, but never beyond its own last operation
 * (SERVER-39831). A primary does not learn it from others. */
static void take_batch(struct mongodb *m, struct node *self, const struct mongodb_batch *b)
{
    sim_assert(m->mode != MONGODB_WRITABLE);
    uint32_t end = b->after.index + b->operations;
    if (b->snapshot ? take_snapshot(m, self, b) : take_operations(m, self, b))
        changed(m, self);
    uint32_t end_term = b->operations > 0 ? b->operations_term : b->after.term;
    if (!b->snapshot && m->role != ROLE_LEADER
        && raft_log_has(&m->durable.log, self, end, end_term))
        commit(m, self, b->committed.index < end ? b->committed.index : end);
    m->fetched = mongodb_last(m);
    if (m->taken == m->request)
        fetch(m, self, false);
}

void mongodb_on_batch(struct mongodb *m, struct node *self, node_id from,
                      const struct mongodb_batch *b)
{
    sim_assert(from != m->self);
    mongodb_update_term(m, self, b->term);
    if (from != m->sync_source || b->request <= m->taken)
        return;
    m->taken = b->request; /* a duplicated answer must not cause another fetch */
    m->members[from].applied = b->last;
    if (from == m->reported_to)
        m->reported_to = NODE_NONE;
    /* MongoDB's batch says whether its source has a sync source. Here new operations show that. */
    if (m->config->keep_sync_source && b->operations > 0 && b->primary != from
        && b->primary != NODE_NONE)
        m->members[from].sync_source = b->primary;
    /* A new primary may sync from a member that still names the former primary. */
    if (m->role != ROLE_LEADER && b->primary != NODE_NONE && b->primary != m->self)
        mongodb_hear_primary(m, self, from, false);
    await_batch(m, self);
    bool primary = m->mode == MONGODB_CATCHING_UP;
    if ((b->snapshot && !primary)
        || (b->known && raft_log_has(&m->durable.log, self, b->after.index, b->after.term))) {
        take_batch(m, self, b);
    } else if (primary) {
        mongodb_end_catchup(m, self); /* the oplogs differ, and a primary does not roll back */
    } else if (mongodb_before(mongodb_last(m), b->last)) {
        struct mongodb_optime nearer
            = not_after(m, self, b->after); /* to the last common operation */
        bool progress = nearer.index < m->fetched.index;
        m->fetched = nearer;
        if (progress)
            fetch(m, self, true);
    }
    take_best_source(m, self);
    mongodb_check_catchup(m, self);
}

/* ---- A new primary --------------------------------------------------------------------------- */

void mongodb_begin_catchup(struct mongodb *m, struct node *self)
{
    sim_assert(m->role == ROLE_LEADER);
    sim_assert(m->mode == MONGODB_SECONDARY);
    m->mode = MONGODB_CATCHING_UP;
    m->sync_source = NODE_NONE;
    node_clear_timer(self, MONGODB_TIMER_SYNC);
    if (m->count == 1 || m->config->catchup_timeout == 0)
        mongodb_end_catchup(m, self);
    else if (m->config->catchup_timeout > 0)
        node_set_timer(self, MONGODB_TIMER_CATCHUP, m->config->catchup_timeout);
    if (m->mode == MONGODB_CATCHING_UP)
        mongodb_arm_silence(m, self);
}

/* The catch-up ends when no member has newer operations. To know that, the new primary needs an
 * answer to a heartbeat from each other member that is not down. */
void mongodb_check_catchup(struct mongodb *m, struct node *self)
{
    if (m->mode != MONGODB_CATCHING_UP)
        return;
    sim_assert(m->role == ROLE_LEADER);
    bool behind = false;
    for (node_id id = 0; id < m->count; id++) {
        const struct mongodb_member *member = &m->members[id];
        if (id != m->self && !member->updated) {
            mongodb_arm_silence(m, self);
            return;
        }
        behind = behind || (member->up && mongodb_before(mongodb_last(m), member->applied));
    }
    if (!behind)
        mongodb_end_catchup(m, self);
}

/* The primary counts its own copy at once, because no other member gets the operation before that
 * copy is durable. But if no other copy is needed, the primary must wait for the disk: then it
 * sends itself its position. False: the oplog has no room for another term. */
static bool append(struct mongodb *m, struct node *self)
{
    sim_assert(m->mode == MONGODB_WRITABLE);
    if (!raft_log_append(&m->durable.log, self, (uint32_t) m->term, 1))
        return false;
    node_persist(self, &m->durable);
    if (mongodb_write_majority(m) == 1)
        report(m, self, m->self, m->self, mongodb_last(m));
    else
        m->members[m->self].durable = mongodb_last(m);
    const sim_ns interval = m->config->noop_interval;
    if (interval > 0)
        node_set_timer(self, MONGODB_TIMER_NOOP, interval - m->noop_shift % interval);
    m->noop_shift = 0;
    serve_all(m, self);
    return true;
}

void mongodb_write_noop(struct mongodb *m, struct node *self)
{
    sim_assert(m->mode == MONGODB_WRITABLE);
    (void) append(m, self);
}

/* From now on, the primary accepts writes. Its first operation also commits the operations of
 * earlier terms. */
void mongodb_end_catchup(struct mongodb *m, struct node *self)
{
    sim_assert(m->role == ROLE_LEADER);
    sim_assert(m->mode == MONGODB_CATCHING_UP);
    m->mode = MONGODB_WRITABLE;
    node_clear_timer(self, MONGODB_TIMER_CATCHUP);
    node_clear_timer(self, MONGODB_TIMER_SILENCE);
    mongodb_choose_sync_source(m, self);
    sim_assert(m->sync_source == NODE_NONE); /* a writable primary syncs from nobody */
    (void) append(m, self);
}

void mongodb_on_operation(void *state, struct node *self, uint64_t operation)
{
    struct mongodb *m = state;
    if (m->mode != MONGODB_WRITABLE || m->stepping_down || !append(m, self)) {
        node_operation_done(self, operation, false);
        return;
    }
    struct mongodb_optime at = mongodb_last(m);
    sim_assert(at.term == m->term);
    node_operation_logged(self, operation, at.index, at.term);
}
