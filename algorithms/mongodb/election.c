/* When a member becomes a candidate, how members vote, and why a primary steps down
 * (replication_coordinator_impl_elect_v1.cpp, topology_coordinator.cpp). */
#include "algorithms/mongodb/mongodb.h"

#define FRESH_ENOUGH                                                                               \
    1000u /* for a priority takeover, a member may be this many operations behind */

/* ---- Election timeouts ----------------------------------------------------------------------- */

static sim_ns draw_offset(const struct mongodb *m, struct node *self, sim_ns timeout)
{
    uint64_t offsets = mongodb_offsets(m->config, timeout);
    return offsets == 0 ? 0 : (sim_ns) node_random(self, offsets) * MILLISECOND;
}

static void arm(struct mongodb *m, struct node *self, sim_ns timeout)
{
    if (m->role == ROLE_LEADER || !mongodb_may_lead(m, self, m->self))
        return;
    timeout = sim_add(timeout, draw_offset(m, self, timeout));
    node_set_timer(self, MONGODB_TIMER_ELECTION,
                   load_lengthened(&m->config->detector.load, self, timeout));
}

void mongodb_arm_election(struct mongodb *m, struct node *self)
{
    arm(m, self, m->config->election_timeout);
}

/* Batches show that the primary is alive, but they are no heartbeats, because they come when
 * clients write. A member that hears about the primary only from another member has nothing to
 * estimate its timeout from, and uses the configured one. */
void mongodb_hear_primary(struct mongodb *m, struct node *self, node_id from, bool heartbeat)
{
    sim_assert(m->role != ROLE_LEADER);
    sim_assert(m->rhythm > 0);
    m->noop_shift = 0; /* another member is the first primary */
    if (from != m->primary) {
        detector_leader(&m->detector, self);
        mongodb_arm_election(m, self);
        return;
    }
    detector_expect(&m->detector, m->rhythm);
    /* The interval that the seed has shortened is no sample. */
    const enum detector_sign beat = m->was_shifted ? DETECTOR_RESTART : DETECTOR_HEARTBEAT;
    detector_heard(&m->detector, self, m->term * m->count + m->primary,
                   heartbeat ? beat : DETECTOR_WORD);
    arm(m, self, detector_silence(&m->detector, m->config->election_timeout));
}

/* False: the circuit breaker is open. Then the election timer is set for the end of its cool-down,
 * plus a random time, so that the members do not all become candidates together. */
static bool breaker_allows(struct mongodb *m, struct node *self)
{
    sim_ns wait = detector_held_back(&m->detector, self);
    if (wait == 0)
        return true;
    sim_ns offset = draw_offset(m, self, m->config->election_timeout);
    node_set_timer(self, MONGODB_TIMER_ELECTION, sim_add(wait, offset));
    return false;
}

/* ---- Who may become a candidate -------------------------------------------------------------- */

static bool majority_is_up(const struct mongodb *m)
{
    uint32_t up = 1;
    for (node_id id = 0; id < m->count; id++)
        up += id != m->self && m->members[id].up;
    return 2 * up > m->count;
}

bool mongodb_electable(const struct mongodb *m, const struct node *self)
{
    return mongodb_may_lead(m, self, m->self) && majority_is_up(m)
           && node_monotonic(self) >= m->step_down_until;
}

/* ---- Takeovers ------------------------------------------------------------------------------- */

void mongodb_cancel_takeover(struct mongodb *m, struct node *self)
{
    m->takeover = 0;
    node_clear_timer(self, MONGODB_TIMER_TAKEOVER);
}

/* The number of members with a higher priority. The member with the highest priority waits for one
 * election timeout before it takes over, the next one for two, and so on. */
static uint32_t rank(const struct mongodb *m, const struct node *self)
{
    uint32_t higher = 0;
    for (node_id id = 0; id < m->count; id++)
        higher += mongodb_may_lead(m, self, id)
                  && node_priority(self, id) > node_priority(self, m->self);
    return higher;
}

/* Called after each answer of the primary. If this member has operations of the present term, the
 * primary has finished its catch-up, and a catch-up takeover makes no sense any more. */
void mongodb_consider_takeover(struct mongodb *m, struct node *self)
{
    sim_assert(m->role != ROLE_LEADER);
    sim_assert(m->primary != NODE_NONE);
    const struct mongodb_config *c = m->config;
    struct mongodb_optime last = mongodb_last(m);
    if (m->takeover != 0 || !mongodb_may_lead(m, self, m->self)
        || load_is_high(&c->detector.load, self))
        return;
    bool ahead = c->catchup_timeout != 0 && c->catchup_takeover_delay >= 0 && last.term != m->term
                 && mongodb_before(m->members[m->primary].applied, last);
    bool higher = node_priority(self, m->self) > node_priority(self, m->primary);
    if (higher && (!ahead || rank(m, self) == 0)) {
        m->takeover = MONGODB_PRIORITY_TAKEOVER;
        sim_ns delay = sim_times(c->election_timeout, rank(m, self) + 1);
        sim_ns offset = draw_offset(m, self, c->election_timeout);
        node_set_timer(self, MONGODB_TIMER_TAKEOVER, sim_add(delay, offset));
    } else if (ahead) {
        m->takeover = MONGODB_CATCHUP_TAKEOVER;
        node_set_timer(self, MONGODB_TIMER_TAKEOVER, c->catchup_takeover_delay);
    }
}

static struct mongodb_optime latest_known(const struct mongodb *m)
{
    struct mongodb_optime latest = mongodb_last(m);
    for (node_id id = 0; id < m->count; id++)
        if (m->members[id].up && mongodb_before(latest, m->members[id].applied))
            latest = m->members[id].applied;
    return latest;
}

static bool fresh_enough(const struct mongodb *m, enum mongodb_reason reason)
{
    struct mongodb_optime last = mongodb_last(m), latest = latest_known(m);
    switch (reason) {
    case MONGODB_PRIORITY_TAKEOVER:
        return last.term == latest.term && latest.index - last.index <= FRESH_ENOUGH;
    case MONGODB_CATCHUP_TAKEOVER:
        return m->primary != NODE_NONE && mongodb_same(last, latest) && last.term < m->term
               && mongodb_before(m->members[m->primary].applied, last);
    case MONGODB_ELECTION_TIMEOUT:
    case MONGODB_STEP_UP_REQUEST:
        return true;
    }
    sim_unreachable();
}

/* ---- Candidates ------------------------------------------------------------------------------ */

/* The requests leave only when the candidate's own vote is durable. So the own vote can be counted
 * at once. But a single member needs no other vote: it sends itself the answer when its vote is
 * durable. */
static void begin_candidacy(struct mongodb *m, struct node *self, bool dry_run)
{
    sim_assert(m->role == (dry_run ? ROLE_PRE_CANDIDATE : ROLE_CANDIDATE));
    m->sequence++;
    for (node_id id = 0; id < m->count; id++)
        m->members[id].answered = m->members[id].granted = id == m->self && m->count > 1;
    struct mongodb_request_votes request = {
        .term = m->term, .applied = mongodb_last(m), .sequence = m->sequence, .dry_run = dry_run};
    struct mongodb_vote own = {m->term, m->sequence, dry_run, true, VOTE_GRANTED};
    for (node_id id = 0; id < m->count; id++)
        if (id != m->self)
            node_send_after_sync(self, id, MONGODB_REQUEST_VOTES, &request);
    if (m->count == 1)
        node_send_after_sync(self, m->self, MONGODB_VOTE, &own);
    node_set_timer(self, MONGODB_TIMER_VOTES, m->config->election_timeout);
}

static void begin_dry_run(struct mongodb *m, struct node *self)
{
    sim_assert(m->role == ROLE_FOLLOWER);
    sim_assert(m->config->dry_run);
    m->role = ROLE_PRE_CANDIDATE;
    m->required = m->reason == MONGODB_CATCHUP_TAKEOVER ? m->primary : NODE_NONE;
    node_pre_campaign(self, m->term + 1);
    begin_candidacy(m, self, true);
}

static void begin_election(struct mongodb *m, struct node *self)
{
    sim_assert(m->role == ROLE_FOLLOWER || m->role == ROLE_PRE_CANDIDATE);
    sim_assert(!m->stopping);
    m->role = ROLE_CANDIDATE;
    m->primary = m->required = NODE_NONE;
    detector_election(&m->detector, self);
    m->term++;
    sim_assert(m->durable.vote_term < m->term); /* it has not voted in this term yet */
    m->durable.vote_term = m->term;
    m->durable.voted_for = m->self;
    node_persist(self, &m->durable);
    enum campaign_reason why = m->reason == MONGODB_STEP_UP_REQUEST    ? CAMPAIGN_TRANSFER
                               : m->reason == MONGODB_ELECTION_TIMEOUT ? CAMPAIGN_TIMEOUT
                                                                       : CAMPAIGN_TAKEOVER;
    mongodb_arm_election(m, self);
    node_campaign(self, m->term, why);
    node_vote(self, m->term, m->self);
    begin_candidacy(m, self, false);
}

void mongodb_campaign(struct mongodb *m, struct node *self, enum mongodb_reason reason)
{
    mongodb_cancel_takeover(m, self);
    mongodb_arm_election(m, self);
    if (m->role != ROLE_FOLLOWER || m->stopping || !mongodb_electable(m, self)
        || !fresh_enough(m, reason))
        return;
    if (reason != MONGODB_STEP_UP_REQUEST && (!node_may_campaign(self) || !breaker_allows(m, self)))
        return;
    m->reason = (uint8_t) reason;
    if (reason == MONGODB_STEP_UP_REQUEST || !m->config->dry_run)
        begin_election(m, self);
    else
        begin_dry_run(m, self);
}

/* Unlike a timeout, the command does not wait until heartbeats show a majority. */
void mongodb_on_campaign(void *state, struct node *self)
{
    struct mongodb *m = state;
    if (m->stopping || !mongodb_may_lead(m, self, m->self))
        return;
    if (m->role != ROLE_FOLLOWER)
        mongodb_lose(m, self);
    mongodb_cancel_takeover(m, self);
    m->reason = MONGODB_ELECTION_TIMEOUT;
    if (m->config->dry_run)
        begin_dry_run(m, self);
    else
        begin_election(m, self);
}

void mongodb_lose(struct mongodb *m, struct node *self)
{
    sim_assert(m->role == ROLE_CANDIDATE || m->role == ROLE_PRE_CANDIDATE);
    sim_assert(m->primary != m->self);
    m->role = ROLE_FOLLOWER;
    node_clear_timer(self, MONGODB_TIMER_VOTES);
    node_follow(self, m->term, m->primary);
}

static void win(struct mongodb *m, struct node *self)
{
    sim_assert(m->role == ROLE_CANDIDATE);
    sim_assert(m->durable.voted_for == m->self);
    sim_assert(m->durable.vote_term == m->term);
    sim_assert(!m->stepping_down);
    m->role = ROLE_LEADER;
    m->primary = m->self;
    detector_leader(&m->detector, self);
    node_clear_timer(self, MONGODB_TIMER_VOTES);
    node_clear_timer(self, MONGODB_TIMER_ELECTION);
    mongodb_cancel_takeover(m, self);
    for (node_id id = 0; id < m->count; id++) { /* restartHeartbeat() */
        struct mongodb_member *member = &m->members[id];
        member->heard_at = node_monotonic(self);
        member->stale = member->updated = false;
    }
    node_lead(self, m->term);
    mongodb_arm_liveness(m, self);
    mongodb_send_heartbeats(m, self);
    mongodb_begin_catchup(m, self);
}

void mongodb_on_vote(struct mongodb *m, struct node *self, node_id from,
                     const struct mongodb_vote *v)
{
    sim_assert(from < m->count);
    mongodb_update_term(m, self, v->term);
    enum role asked = v->dry_run ? ROLE_PRE_CANDIDATE : ROLE_CANDIDATE;
    if (m->role != asked || v->term != m->term || v->sequence != m->sequence)
        return;
    m->members[from].answered = true;
    m->members[from].granted = m->members[from].granted || v->granted;
    uint32_t granted = 0, answered = 0;
    for (node_id id = 0; id < m->count; id++) {
        granted += m->members[id].granted;
        answered += m->members[id].answered;
    }
    sim_assert(granted <= answered);
    bool refused = m->required == from && !v->granted;
    bool agreed = m->required == NODE_NONE || m->members[m->required].granted;
    if (2 * granted > m->count && agreed) {
        if (v->dry_run)
            begin_election(m, self);
        else
            win(m, self);
    } else if (refused || answered == m->count) {
        mongodb_lose(m, self);
    }
}

/* ---- Voters ---------------------------------------------------------------------------------- */

static bool sees_as_good_a_primary(const struct mongodb *m, const struct node *self,
                                   node_id candidate)
{
    sim_assert(mongodb_is_arbiter(m, m->self));
    for (node_id id = 0; id < m->count; id++)
        if (id != candidate && m->members[id].up && m->members[id].is_primary
            && node_priority(self, id) >= node_priority(self, candidate))
            return true;
    return false;
}

static enum vote_mark decide_vote(const struct mongodb *m, const struct node *self, node_id from,
                                  const struct mongodb_request_votes *v)
{
    const bool is_arbiter = mongodb_is_arbiter(m, m->self);
    if (v->term != m->term)
        return VOTE_OLDER_TERM;
    if (m->stopping)
        return VOTE_REFUSED;
    if (is_arbiter && sees_as_good_a_primary(m, self, from))
        return VOTE_HAS_LEADER;
    if (!is_arbiter && mongodb_before(v->applied, mongodb_last(m)))
        return VOTE_OLDER_LOG;
    return v->dry_run || m->durable.vote_term < v->term ? VOTE_GRANTED : VOTE_ALREADY_CAST;
}

/* A voter that holds data may vote against a healthy primary. So the dry run stops candidates that
 * could not win, but not candidates that are not needed. */
void mongodb_on_request_votes(struct mongodb *m, struct node *self, node_id from,
                              const struct mongodb_request_votes *v)
{
    sim_assert(from != m->self);
    mongodb_update_term(m, self, v->term);
    const enum vote_mark mark = decide_vote(m, self, from, v);
    const bool granted = mark == VOTE_GRANTED;
    if (granted && !v->dry_run) {
        sim_assert(m->role != ROLE_LEADER); /* a primary has voted for itself */
        m->durable.vote_term = v->term;
        m->durable.voted_for = from;
        node_persist(self, &m->durable);
        node_vote(self, v->term, from);
    }
    struct mongodb_vote answer = {m->term, v->sequence, v->dry_run, granted, (uint8_t) mark};
    node_send_after_sync(self, from, MONGODB_VOTE, &answer);
}

/* ---- A primary without a majority ------------------------------------------------------------ */

void mongodb_arm_liveness(struct mongodb *m, struct node *self)
{
    sim_assert(m->role == ROLE_LEADER);
    sim_ns now = node_monotonic(self), first = INT64_MAX;
    for (node_id id = 0; id < m->count; id++)
        if (id != m->self && !m->members[id].stale && m->members[id].heard_at < first)
            first = m->members[id].heard_at;
    if (first != INT64_MAX) {
        sim_ns after = sim_add(first, m->config->election_timeout) - now;
        node_set_timer(self, MONGODB_TIMER_LIVENESS, after > 0 ? after : 0);
    }
}

/* Finds members that have been silent for an election timeout. Only if there is a new one, the
 * primary checks whether it still hears a majority. */
void mongodb_check_liveness(struct mongodb *m, struct node *self)
{
    sim_assert(m->role == ROLE_LEADER);
    sim_ns now = node_monotonic(self);
    bool fewer = false;
    for (node_id id = 0; id < m->count; id++) {
        struct mongodb_member *member = &m->members[id];
        if (id == m->self || member->stale || now - member->heard_at < m->config->election_timeout)
            continue;
        member->stale = fewer = member->updated = true;
        member->up = false;
    }
    if (fewer && !majority_is_up(m))
        mongodb_follow(m, self, m->term, STEP_DOWN_LOST_QUORUM);
    else
        mongodb_arm_liveness(m, self);
}

/* ---- A primary that is asked to step down ---------------------------------------------------- */

static struct mongodb_optime applied_by(const struct mongodb *m, node_id id)
{
    const struct mongodb_member *member = &m->members[id];
    return mongodb_before(member->applied, member->durable) ? member->durable : member->applied;
}

static bool can_take_over(const struct mongodb *m, const struct node *self, node_id id)
{
    return id != m->self && mongodb_may_lead(m, self, id) && m->members[id].up
           && m->members[id].electable && !mongodb_before(applied_by(m, id), mongodb_last(m));
}

/* The member that the operator named; else the one with the highest priority, and among equals the
 * one with the lowest number. NODE_NONE: nobody can take over yet. */
static node_id successor(const struct mongodb *m, const struct node *self)
{
    sim_assert(m->role == ROLE_LEADER);
    node_id best = NODE_NONE;
    for (node_id id = 0; id < m->count; id++)
        if (can_take_over(m, self, id)
            && (best == NODE_NONE || node_priority(self, id) > node_priority(self, best)))
            best = id;
    sim_assert(best != m->self);
    if (m->handoff_target == NODE_NONE)
        return best;
    return can_take_over(m, self, m->handoff_target) ? m->handoff_target : NODE_NONE;
}

static bool majority_has_applied_all(const struct mongodb *m)
{
    sim_assert(m->role == ROLE_LEADER);
    struct mongodb_optime last = mongodb_last(m);
    if (last.term != m->term)
        return true; /* nothing was written in this term */
    uint32_t holders = 1;
    for (node_id id = 0; id < m->count; id++)
        holders += id != m->self && !mongodb_is_arbiter(m, id)
                   && !mongodb_before(applied_by(m, id), last);
    return holders >= mongodb_write_majority(m);
}

/* Differs from MongoDB: the operator may name the next primary. In MongoDB, that needs a
 * replSetStepUp command to that member.
 *
 * A primary that is stepping down refuses the command (prepareForStepDownAttempt()). */
void mongodb_begin_step_down(struct mongodb *m, struct node *self, node_id target)
{
    bool nobody
        = target != NODE_NONE
          && (target == m->self || target >= m->count || !mongodb_may_lead(m, self, target));
    if (m->role != ROLE_LEADER || m->stepping_down || nobody)
        return;
    sim_assert(m->primary == m->self);
    m->handoff_target = target;
    m->stepping_down = true;
    if (!m->stopping)
        node_set_timer(self, MONGODB_TIMER_STEP_DOWN, m->config->secondary_catchup_period);
    mongodb_try_step_down(m, self);
}

void mongodb_try_step_down(struct mongodb *m, struct node *self)
{
    if (m->role != ROLE_LEADER || !m->stepping_down || !majority_has_applied_all(m))
        return;
    node_id next = successor(m, self);
    if (next == NODE_NONE)
        return;
    sim_assert(mongodb_may_lead(m, self, next));
    struct mongodb_step_up s = {.term = m->term};
    m->step_down_until = sim_add(node_monotonic(self), m->config->step_down_period);
    if (m->config->election_handoff)
        node_send(self, next, MONGODB_STEP_UP, &s);
    mongodb_follow(m, self, m->term, STEP_DOWN_TRANSFER);
}

void mongodb_give_up_step_down(struct mongodb *m)
{
    sim_assert(m->role == ROLE_LEADER);
    sim_assert(m->stepping_down);
    m->stepping_down = false;
}

/* shutdownTask() in mongod_main.cpp. A primary hands over, which may take shutdown_timeout. For the
 * rest of that time, the process is a secondary in quiesce mode: it answers the other members, but
 * neither votes nor becomes a candidate. A set of one and an arbiter end at once. */
void mongodb_begin_shutdown(struct mongodb *m, struct node *self)
{
    if (m->stopping)
        return;
    m->stopping = true;
    if (m->count == 1 || mongodb_is_arbiter(m, m->self)) {
        mongodb_end_shutdown(m, self);
        return;
    }
    node_set_timer(self, MONGODB_TIMER_SHUTDOWN, m->config->shutdown_timeout);
    /* The shutdown replaces an earlier step-down, with its target and its time limit. */
    m->stepping_down = false;
    node_clear_timer(self, MONGODB_TIMER_STEP_DOWN);
    if (m->role == ROLE_LEADER)
        mongodb_begin_step_down(m, self, NODE_NONE);
    else if (m->role == ROLE_CANDIDATE || m->role == ROLE_PRE_CANDIDATE)
        mongodb_lose(m, self);
}

void mongodb_end_shutdown(struct mongodb *m, struct node *self)
{
    sim_assert(m->stopping);
    if (m->role == ROLE_LEADER)
        mongodb_follow(m, self, m->term, STEP_DOWN_STOP);
    node_exit(self);
}

/* A busy primary steps down as soon as it knows a member that can lead and is not busy. After that,
 * it cannot become primary again for step_down_period. */
void mongodb_yield_if_loaded(struct mongodb *m, struct node *self)
{
    if (m->mode != MONGODB_WRITABLE || m->stepping_down
        || !load_is_high(&m->config->detector.load, self))
        return;
    sim_assert(m->role == ROLE_LEADER);
    for (node_id id = 0; id < m->count; id++)
        if (id != m->self && mongodb_may_lead(m, self, id) && m->members[id].up
            && m->members[id].electable) {
            mongodb_begin_step_down(m, self, NODE_NONE);
            return;
        }
}
