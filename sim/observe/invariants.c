#include "sim/observe/invariants.h"

#include <string.h>

#include "sim/base/apart.h"
#include "sim/cluster/membership.h"
#include "sim/engine/world_state.h"
#include "sim/observe/clients.h"
#include "sim/observe/invariants_state.h"
#include "sim/observe/liveness.h"
#include "sim/observe/properties.h"

#define ROWS_MAX 1000u /* of invariants, and of properties that were never guaranteed */

static const struct ballot no_ballot = {.candidate = NODE_NONE, .receiver = NODE_NONE};

/* An excuse can end, so an excused violation does not stand for a later one that counts. */
static bool covers(const struct violation_row *earlier, const struct violation_row *later)
{
    return earlier->promised || !later->promised;
}

static void add_row(struct invariants *i, struct violation_row row)
{
    sim_assert(row.detail != NULL);
    struct violation_row *rows = i->rows;
    if (i->rows_of[row.promised] == ROWS_MAX)
        return; /* before the search, which would take long each time */
    for (uint32_t k = i->row_count; k-- > 0;) /* usually, it repeats the last one */
        if (rows[k].property == row.property && rows[k].node == row.node
            && rows[k].other_node == row.other_node && rows[k].term == row.term
            && covers(&rows[k], &row))
            return;
    if (!memory_reserve(i->memory, &i->rows, &i->row_capacity, sizeof *rows, i->row_count + 1)) {
        i->out_of_memory = true;
        return;
    }
    rows = i->rows;
    i->rows_of[row.promised]++;
    rows[i->row_count++] = row;
    sim_assert(i->rows_of[false] + i->rows_of[true] == i->row_count);
}

static void violate(struct invariants *i, uint32_t property, sim_ns at, node_id node, node_id other,
                    uint64_t term, const char *detail)
{
    const bool is_promised = assumptions_note_violation(&i->assumptions, property);
    add_row(i, (struct violation_row){.property = property,
                                      .at = at,
                                      .node = node,
                                      .other_node = other,
                                      .term = term,
                                      .detail = detail,
                                      .promised = is_promised});
}

/* ---- Leaders of a term ----------------------------------------------------------------------- */

static void check_election_safety(struct invariants *i, sim_ns at, node_id leader, uint64_t term)
{
    sim_assert(leader < i->scenario->nodes);
    node_id other = terms_note(&i->terms, term, leader);
    if (other != NODE_NONE)
        violate(i, ELECTION_SAFETY, at, leader, other, term, "two leaders in one term");
}

/* Together with election_safety, this means that all members that follow a leader in a term follow
 * the same one. */
static void check_followed(struct invariants *i, const struct record *r)
{
    sim_assert(r->peer < i->scenario->nodes);
    if (!terms_has(&i->terms, r->term, r->peer))
        violate(i, LEADER_OF_TERM, r->at, r->node, r->peer, r->term,
                "the node follows a node that has not led in this term");
}

/* ---- Votes ----------------------------------------------------------------------------------- */

static void on_vote(struct invariants *i, const struct record *r)
{
    sim_assert(r->node < i->scenario->nodes);
    if (!voters_vote(&i->voters, r->node, r->term, r->peer))
        violate(i, VOTE_ONCE, r->at, r->node, r->peer, r->term, "a second vote in one term");
    i->members[r->node].unsettled = true;
    i->ballot.term = r->term;
    i->ballot.candidate = r->peer;
}

static bool is_sent(const struct ballot *b)
{
    return b->receiver != NODE_NONE && b->receiver == b->candidate;
}

APART void invariants_note_sent(struct invariants *i, node_id node, node_id to, unsigned kind)
{
    if (node < i->scenario->nodes && to != node && !is_sent(&i->ballot)
        && i->scenario->algorithm->messages[kind].for_election)
        i->ballot.receiver = to;
}

static void close_ballot(struct invariants *i, const struct world *w, node_id node)
{
    if (is_sent(&i->ballot) && world_disk_done(w, node) > world_now(w)
        && assumptions_guarantee(&i->assumptions, VOTE_ONCE))
        voters_send_early(&i->voters, node, i->ballot.term, i->ballot.candidate);
    i->ballot.candidate = i->ballot.receiver = NODE_NONE;
}

static void check_quorum(struct invariants *i, const struct world *w, const struct record *r)
{
    if (i->scenario->members_change
            ? !voters_are_majority_of(&i->voters, r->node, r->term, membership_known(w, r->node))
            : !voters_are_majority(&i->voters, r->node, r->term))
        violate(i, LEADER_HAS_QUORUM, r->at, r->node, NODE_NONE, r->term,
                "the leader's voters are no quorum: others could elect a second leader");
}

/* ---- Logs ------------------------------------------------------------------------------------ */

/* The log before a leader's own entries is the log that the leader had until its first own entry.
 * If the leader got other entries in the same callback, this log is not known: a primary of MongoDB
 * first fetches the entries that others have. */
static void note_own_entry(struct invariants *i, const struct watched_member *m,
                           const struct node_view *now)
{
    sim_assert(now->role == ROLE_LEADER);
    if (now->last_term == now->term && now->term > i->last_committed.term
        && now->last_index - m->last.index <= 1)
        log_chain_note(&i->chain, now->term, m->last);
}

static void report_lost_writes(struct invariants *i, sim_ns at, node_id node, uint64_t term)
{
    writes_note_losses(&i->writes, at);
    if (workload_asks_majority(&i->scenario->workload))
        violate(i, WRITE_DURABILITY, at, node, NODE_NONE, term,
                "a later leader's log lacks a write that a quorum acknowledged");
}

static void check_writes(struct invariants *i, const struct world *w, node_id node,
                         const struct node_view *now)
{
    const struct log_position *last = &i->members[node].last;
    sim_assert(now->role == ROLE_LEADER);
    if (now->last_term != now->term)
        return;
    struct log_position before = *last;
    /* ZooKeeper's leader shows its epoch before it has an entry of its own. A primary of MongoDB
     * may have fetched other entries in the same callback. */
    if (now->last_index - last->index > 1)
        before = (struct log_position){now->last_index - 1, now->term};
    if (writes_note_sidelined(&i->writes, w, node, now->term))
        return;
    if (writes_is_later(&i->writes, now->term))
        i->writes.leader = node;
    if (writes_lead(&i->writes, now->term, before) > 0)
        report_lost_writes(i, world_now(w), node, now->term);
}

static void on_operation(struct invariants *i, const struct record *r)
{
    if (r->entry == NULL || r->detail != OPERATION_ACCEPTED || clients_gave_up(i->scenario, r))
        return;
    const bool is_sidelined = r->node == i->writes.sidelined;
    i->writes.lost += is_sidelined;
    if (is_sidelined || !writes_acknowledge(&i->writes, *r->entry))
        report_lost_writes(i, r->at, r->node, r->entry->term);
}

/* Every later leader must have the last entry that a leader has committed, and with it all entries
 * before it. */
static void note_commit(struct invariants *i, const struct node_view *now)
{
    sim_assert(now->role == ROLE_LEADER);
    sim_assert(now->commit_index > i->last_committed.index);
    uint64_t term = now->commit_term != 0 ? now->commit_term : now->term;
    if (term < i->last_committed.term)
        return; /* learned late, by a node that no longer leads */
    i->last_committed = (struct log_position){now->commit_index, term};
    i->committed_in = now->term;
    log_chain_forget(&i->chain, term);
}

/* A later term at the end of the log is not enough. The committed entry can be of an earlier term
 * than its leader, and the entries after it too (Raft paper, figure 8). */
static void check_completeness(struct invariants *i, const struct world *w, const struct record *r)
{
    if (r->term <= i->last_committed.term)
        return; /* votes that came late: a leader of an older term, and of no later entries */
    struct node_view v = world_view(w, r->node);
    struct log_position last = {v.last_index, v.last_term};
    if (last.term == r->term)
        last = i->members[r->node].last; /* the leader already shows an entry of its own */
    if (last.term > i->last_committed.term && r->term <= i->committed_in)
        return; /* the leader was elected before this was committed */
    if (log_chain_lacks(&i->chain, last, i->last_committed))
        violate(i, LEADER_COMPLETENESS, r->at, r->node, NODE_NONE, r->term,
                "the new leader's log lacks a committed entry");
}

static void check_committed(struct invariants *i, const struct world *w, node_id node,
                            const struct node_view *now)
{
    sim_assert(node < i->scenario->nodes);
    struct watched_member *m = &i->members[node];
    m->commit_index = now->commit_index;
    m->commit_term = now->commit_term;
    /* The leader may show later what it has counted: etcd applies entries after its disk has
     * them. */
    bool counted = m->leads || now->role == ROLE_LEADER
                   || (now->commit_term != 0 && now->commit_term == m->led_term);
    const char *wrong = committed_note(&i->committed, now, counted);
    if (wrong != NULL)
        violate(i, STATE_MACHINE_SAFETY, world_now(w), node, NODE_NONE, now->commit_term, wrong);
}

/* ---- Terms and leases ------------------------------------------------------------------------ */

static void check_term(struct invariants *i, const struct world *w, node_id node,
                       const struct node_view *now)
{
    struct watched_member *m = &i->members[node];
    sim_assert(now->term != m->term);
    if (now->term < m->term)
        violate(i, TERM_MONOTONIC, world_now(w), node, NODE_NONE, now->term,
                "the term of the node decreased");
    m->term = now->term;
    m->unsettled = true;
}

static void check_exclusive(struct invariants *i, const struct world *w, node_id node)
{
    sim_assert(node < i->scenario->nodes);
    sim_ns at = world_now(w);
    node_id other = leases_rival(&i->leases, at, node, 0);
    for (; other != NODE_NONE; other = leases_rival(&i->leases, at, node, other + 1)) {
        assumptions_note_rivals(&i->assumptions, w, node, other);
        violate(i, LEASE_EXCLUSIVE, at, node, other, i->members[node].term,
                "two nodes hold the lease at the same time");
    }
}

static void report_two_leaders(void *context, const struct violation_row *v)
{
    invariants_report(context, v);
}

/* Callbacks announce intermediate states. Only at their end is it known which leader a member
 * follows. */
static void note_following(struct invariants *i, const struct world *w, node_id node,
                           const struct node_view *now)
{
    struct watched_member *m = &i->members[node];
    bool same = now->leader == m->leader && (now->role == ROLE_LEADER) == m->leads;
    sim_assert(node < i->scenario->nodes);
    m->leader = now->leader;
    if (!same && i->settled_at != TIME_NONE)
        following_note(&i->following, w, now->leader < i->scenario->nodes ? now->leader : node);
}

bool invariants_after_callback(struct invariants *i, const struct world *w, node_id node,
                               const struct node_view *now)
{
    sim_assert(node < i->scenario->nodes);
    struct watched_member *m = &i->members[node];
    if (now->term != m->term)
        check_term(i, w, node, now);
    m->lease_until = now->lease_until;
    if (now->lease_until != leases_local_end(&i->leases, node)) {
        leases_note(&i->leases, w, node, now->lease_until);
        check_exclusive(i, w, node);
    }
    if (now->role == ROLE_LEADER && now->last_term != m->last.term) {
        check_writes(i, w, node, now);
        note_own_entry(i, m, now);
    }
    m->last = (struct log_position){now->last_index, now->last_term};
    if (now->role == ROLE_LEADER && now->commit_index > i->last_committed.index)
        note_commit(i, now);
    if (now->commit_index != m->commit_index || now->commit_term != m->commit_term)
        check_committed(i, w, node, now);
    note_following(i, w, node, now);
    m->leads = now->role == ROLE_LEADER;
    if (m->leads && m->led_term != now->term) {
        m->led_term = now->term; /* it may have continued into this term without an election */
        check_election_safety(i, world_now(w), node, now->term);
    }
    close_ballot(i, w, node);
    if (m->unsettled)
        m->unsettled = voters_follow_disk(&i->voters, w, node, m->term);
    return m->unsettled;
}

/* ---- Tokens ---------------------------------------------------------------------------------- */

static void check_token(struct invariants *i, const struct record *r)
{
    sim_assert(r->kind == RECORD_OPERATION || r->kind == RECORD_LOCK);
    uint32_t broken = tokens_note(&i->tokens, r);
    if (broken != 0)
        violate(i, broken, r->at, r->node, NODE_NONE, r->term,
                broken == FENCING_MONOTONIC ? "an older token was accepted after a newer one"
                                            : "a lock was granted with a token that is not new");
}

/* ---- Liveness, at the end -------------------------------------------------------------------- */

static void on_end(void *context, const struct world *w, sim_ns at)
{
    struct invariants *i = context;
    struct liveness found = {0};
    assumptions_note_end(&i->assumptions, w);
    i->liveness = liveness_check(&found, &i->following, w, i->settled_at, at);
    i->liveness_time = found.time;
    if (i->liveness != LIVENESS_CHECKED)
        return;
    i->liveness_checks = (uint32_t) assumptions_guarantee(&i->assumptions, EVENTUAL_LEADER)
                         + assumptions_guarantee(&i->assumptions, EVENTUAL_AGREEMENT)
                         + assumptions_guarantee(&i->assumptions, HIGHEST_LEADS);
    if (i->liveness_checks == 0)
        i->liveness = LIVENESS_EXCUSED;
    for (const struct violation_row *v = found.rows; v < found.rows + found.count; v++)
        violate(i, v->property, v->at, v->node, v->other_node, 0, v->detail);
}

/* ---- Records --------------------------------------------------------------------------------- */

/* A member can start with data that it has never written: a database, or the scenario's initial
 * state. Code from outside may keep files, which the simulated disk does not show. */
static bool may_have_data(const struct invariants *i, const struct world *w, node_id member)
{
    const struct watched_member *m = &i->members[member];
    const bool has_written = m->has_disk || m->lied_to;
    const bool starts_with_data
        = i->scenario->algorithm->on_operation != NULL || i->scenario->initial != NULL;
    return has_written || starts_with_data || w->options.reports_broken_rules;
}

static void on_crash(struct invariants *i, const struct world *w, const struct record *r)
{
    sim_assert(r->detail <= CRASH_KILL);
    struct watched_member *m = &i->members[r->node];
    leases_forget(&i->leases, r->node);
    m->lease_until = 0;
    const bool loses_data = r->detail == CRASH_WIPE && may_have_data(i, w, r->node);
    if (loses_data) {
        assumptions_break(&i->assumptions, ASSUMES_DURABLE_STORAGE, false);
        writes_forget_terms(&i->writes);
    }
    m->term = voters_crash(&i->voters, w, r->node); /* later ones that the disk had not reported
                                                     * yet */
    m->unsettled = false;
    if (!loses_data && !world_has_durable(w, r->node))
        m->term = 0; /* the invariant covers nothing after this */
    m->leads = false;
    m->commit_index = m->commit_term = m->led_term = 0;
    if (i->settled_at != TIME_NONE)
        following_note(&i->following, w, r->node);
}

/* A disk that lied, or that was wiped while its node was down, violates no invariant until the node
 * starts again without the data. The next write that completes also stores what the disk lied
 * about. */
static void on_start(struct invariants *i, const struct world *w, const struct record *r)
{
    sim_assert(world_is_running(w, r->node));
    struct watched_member *m = &i->members[r->node];
    if (m->lied_to || (m->has_disk && !world_has_durable(w, r->node))) {
        assumptions_note_loss(&i->assumptions, r->node);
        writes_forget_terms(&i->writes);
    }
    assumptions_note_clock(&i->assumptions, w, r->node, 0);
    m->leader = NODE_NONE;
    m->has_disk = world_has_durable(w, r->node);
    m->lied_to = false;
}

/* Only messages inside the healthy core count. If the core cannot hear another node, this has the
 * same effect as if that node were down, and assumptions_settle() checks it once. */
static bool is_of_core(const struct world *w, const struct record *r)
{
    sim_assert(r->peer != NODE_NONE);
    return world_in_core(w, r->node) && world_in_core(w, r->peer);
}

static void on_drift(struct invariants *i, const struct world *w, const struct record *r)
{
    assumptions_note_drift(&i->assumptions, r->value);
    assumptions_note_clock(&i->assumptions, w, r->node, 0);
    if (r->node >= i->scenario->nodes)
        return;
    leases_move(&i->leases, w, r->node);
    check_exclusive(i, w, r->node);
}

static void on_settled(struct invariants *i, const struct world *w, const struct record *r)
{
    sim_assert(i->settled_at == TIME_NONE); /* once in a run */
    i->settled_at = r->at;
    following_look(&i->following, w);
    assumptions_settle(&i->assumptions, w);
}

/* The records of which an election consists. */
static void on_record_of_member(struct invariants *i, const struct world *w, const struct record *r)
{
    sim_assert(r->node < i->scenario->nodes);
    if (r->kind == RECORD_LED) {
        check_election_safety(i, r->at, r->node, r->term);
        check_quorum(i, w, r);
        check_completeness(i, w, r);
    } else if (r->kind == RECORD_VOTED) {
        on_vote(i, r);
    } else if (r->kind == RECORD_CRASHED) {
        on_crash(i, w, r);
    } else {
        sim_assert(r->kind == RECORD_FOLLOWED);
        if (r->peer < i->scenario->nodes)
            check_followed(i, r);
    }
}

static APART void on_rare_record(struct invariants *i, const struct world *w,
                                 const struct record *r)
{
    switch (r->kind) {
    case RECORD_SETTLED:
        on_settled(i, w, r);
        return;
    case RECORD_MEMBER:
        if (i->settled_at != TIME_NONE)
            following_look(&i->following, w);
        return;
    case RECORD_OPERATION:
        on_operation(i, r);
        check_token(i, r);
        return;
    case RECORD_LOCK:
        check_token(i, r);
        return;
    case RECORD_STARTED:
        on_start(i, w, r);
        return;
    case RECORD_CLOCK_DRIFTED:
        on_drift(i, w, r);
        return;
    case RECORD_CLOCK_JUMPED:
        assumptions_note_clock(&i->assumptions, w, r->node, r->value);
        return;
    case RECORD_PAUSED:
        assumptions_break(&i->assumptions, ASSUMES_NO_PAUSE | ASSUMES_SYNCHRONY, true);
        return;
    case RECORD_LOST:
    case RECORD_HELD:
    case RECORD_RETRANSMITTED:
        assumptions_break(&i->assumptions, ASSUMES_SYNCHRONY, is_of_core(w, r));
        return;
    case RECORD_CONNECTIVITY:
    case RECORD_FAULT_BEGAN: /* it may slow what is sent */
        assumptions_break(&i->assumptions, ASSUMES_SYNCHRONY, true);
        return;
    default:
        sim_unreachable();
    }
}

static void on_record(void *context, const struct world *w, const struct record *r)
{
    struct invariants *i = context;
    bool of_election = r->kind == RECORD_VOTED || r->kind == RECORD_FOLLOWED
                       || r->kind == RECORD_LED || r->kind == RECORD_CRASHED;
    if (!of_election)
        on_rare_record(i, w, r);
    else if (r->node < i->scenario->nodes)
        on_record_of_member(i, w, r);
}

/* ---- Outside --------------------------------------------------------------------------------- */

static size_t members_size(const struct scenario *s)
{
    return scenario_node_total(s) * sizeof(struct watched_member);
}

struct invariants *invariants_create(const struct sim_memory *memory,
                                     const struct scenario *scenario)
{
    struct invariants *i = memory_zeroed(memory, sizeof *i);
    if (i == NULL)
        return NULL;
    i->memory = memory;
    i->scenario = scenario;
    committed_open(&i->committed, memory);
    log_chain_open(&i->chain, memory);
    writes_open(&i->writes, memory);
    terms_open(&i->terms, memory);
    leases_open(&i->leases, memory, scenario->nodes);
    i->members = memory_zeroed(memory, members_size(scenario));
    bool room = voters_open(&i->voters, memory, scenario);
    room = tokens_open(&i->tokens, memory, scenario) && room && i->members != NULL;
    if (!room) {
        invariants_destroy(i);
        return NULL;
    }
    assumptions_open(&i->assumptions, scenario);
    invariants_reset(i);
    return i;
}

void invariants_reset(struct invariants *i)
{
    memset(i->members, 0, members_size(i->scenario));
    voters_reset(&i->voters);
    i->ballot = no_ballot;
    committed_reset(&i->committed);
    log_chain_reset(&i->chain);
    writes_reset(&i->writes);
    leases_reset(&i->leases);
    terms_reset(&i->terms);
    following_reset(&i->following, i->scenario->nodes);
    tokens_reset(&i->tokens);
    one_leader_reset(&i->one_leader);
    i->row_count = i->rows_of[false] = i->rows_of[true] = 0;
    i->last_committed = (struct log_position){0};
    i->committed_in = 0;
    i->settled_at = TIME_NONE;
    i->liveness_checks = 0;
    i->out_of_memory = false;
    assumptions_reset(&i->assumptions);
}

void invariants_destroy(struct invariants *i)
{
    if (i == NULL)
        return;
    voters_close(&i->voters);
    tokens_close(&i->tokens);
    committed_close(&i->committed);
    log_chain_close(&i->chain);
    writes_close(&i->writes);
    terms_close(&i->terms);
    memory_release(i->memory, i->rows, i->row_capacity * sizeof(struct violation_row));
    leases_close(&i->leases);
    memory_release(i->memory, i->members, members_size(i->scenario));
    memory_release(i->memory, i, sizeof *i);
}

struct observer invariants_observer(struct invariants *i)
{
    struct observer usual
        = {.context = i,
           .interest = INTEREST(LED) | INTEREST(FOLLOWED) | INTEREST(VOTED) | INTEREST(STARTED)
                       | INTEREST(CRASHED) | INTEREST(OPERATION) | INTEREST(SETTLED)
                       | INTEREST(PAUSED) | INTEREST(CLOCK_DRIFTED) | INTEREST(LOST)
                       | INTEREST(HELD) | INTEREST(FAULT_BEGAN) | INTEREST(CONNECTIVITY)
                       | INTEREST(LOCK) | INTEREST(MEMBER) | INTEREST(CLOCK_JUMPED),
           .on_record = on_record,
           .on_end = on_end};
    if ((i->assumptions.properties & ONE_LEADER) == 0)
        return usual;
    return one_leader_observer(&i->one_leader, &i->assumptions, usual, report_two_leaders);
}

void invariants_note_synced(struct invariants *i, node_id node, bool lied)
{
    sim_assert(node < scenario_node_total(i->scenario));
    struct watched_member *m = &i->members[node];
    m->lied_to = lied;
    m->has_disk = m->has_disk || !lied;
}

void invariants_report(struct invariants *i, const struct violation_row *v)
{
    violate(i, v->property, v->at, v->node, v->other_node, v->term, v->detail);
}

void invariants_report_call(struct invariants *i, sim_ns at, node_id node, uint64_t term,
                            const char *detail)
{
    violate(i, LEGAL_CALLS, at, node, NODE_NONE, term, detail);
}

bool invariants_report_crash(struct invariants *i, sim_ns at, node_id node, uint64_t term,
                             const char *detail)
{
    const bool is_excused = assumptions_excuse_crash(&i->assumptions);
    add_row(i, (struct violation_row){.property = LEGAL_CALLS,
                                      .at = at,
                                      .node = node,
                                      .other_node = NODE_NONE,
                                      .term = term,
                                      .detail = detail,
                                      .promised = !is_excused});
    return is_excused;
}
