/* Invitation: elections without any assumption about time (the second algorithm of Garcia-Molina
 * 1982). Nodes form groups. Each group has a number and a coordinator, and all its members agree
 * about both. Coordinators look for each other and invite each other's groups into one group. If a
 * partition separates nodes, each side has a coordinator; the groups merge when it heals.
 *
 * Differs from Garcia-Molina 1982:
 *  - The number of a group is its term. The paper pairs a counter with the coordinator's number.
 *    Here one integer holds both: counter * nodes + coordinator. So two coordinators never have the
 *    same term, whatever the network does.
 *  - The counter also rises above every counter that the node hears of, and a node accepts only an
 *    invitation into a group with a higher number than its own. So a node's term never goes back,
 *    and the term can serve as a fencing token: a later group of the same nodes has the higher
 *    number. Numbers of groups that never exchanged messages say nothing about which group is
 *    newer.
 *  - Ready is not acknowledged. A member that misses it recovers by itself, or learns from the
 *    coordinator's next answer that the group has a leader.
 *  - A coordinator that is inviting does not answer AreYouThere. In the paper it says no, and the
 *    member founds a group of its own.
 *  - A node that is alone leads its group of one, and keeps its term until a merge. With
 *    `require_majority`, a group without a majority stays together and waits for more members; in
 *    IceStorm it dissolves, and the first group needs all nodes.
 *  - Off by default: timeouts by phi accrual, a circuit breaker that holds back invitations, and a
 *    coordinator that announces its stop.
 *
 * Sources for the details: the manual of ZeroC's IceStorm and its implementation (zeroc-ice/ice,
 * cpp/src/IceStorm/NodeI.cpp, commit 007823b0), the page about this algorithm in RISC's DAJ, and
 * Stoller 2000 (IEEE ToC 49(3)), who describes a flaw in the paper's specification for asynchronous
 * systems. */
#include "algorithms/invitation/invitation.h"

static const char *const timers[] = {"check", "watch", "merge", "answer", "members"};
static_assert(sizeof timers / sizeof *timers == INVITATION_TIMER_MEMBERS + 1, "each has a name");
static_assert(sizeof(struct invitation_durable) % 8 == 0, "durable states lie side by side");

/* ---- Groups ---------------------------------------------------------------------------------- */

static uint64_t group_number(const struct invitation *v, uint64_t counter, node_id coordinator)
{
    sim_assert(coordinator < v->count);
    return counter * v->count + coordinator;
}

static bool is_coordinator(const struct invitation *v)
{
    return v->phase == INVITATION_NORMAL && v->coordinator == v->self;
}

/* Whether the group is large enough to have a leader. */
static bool is_large_enough(const struct invitation *v)
{
    sim_assert(v->up_count < v->count);
    return !v->config->require_majority || v->up_count + 1 > v->count / 2;
}

static void hear_counter(struct invitation *v, struct node *self, uint64_t counter)
{
    if (counter <= v->durable.counter)
        return;
    v->durable.counter = counter;
    node_persist(self, &v->durable);
}

/* Leaves the present group. The caller decides which group comes next. */
static void leave_group(struct invitation *v, struct node *self, enum step_down_reason why)
{
    sim_assert(!v->leads || v->group > 0);
    if (v->coordinator == v->self && v->leads)
        node_step_down(self, v->group, why);
    v->leads = false;
    v->unanswered = 0;
    for (unsigned timer = 0; timer < sizeof timers / sizeof *timers; timer++)
        node_clear_timer(self, timer);
}

/* Founds a group of one node, with a new number. */
static void found_group(struct invitation *v, struct node *self, enum campaign_reason why)
{
    sim_assert(!v->leads);
    detector_election(&v->detector, self);
    hear_counter(v, self, v->durable.counter + 1);
    sim_assert(v->group / v->count < v->durable.counter); /* group numbers only rise */
    v->group = group_number(v, v->durable.counter, v->self);
    v->coordinator = v->self;
    v->up_count = 0;
    invitation_clear(v, INVITATION_UP);
    invitation_clear(v, INVITATION_HEARD);
    node_campaign(self, v->group, why);
    node_vote(self, v->group, v->self);
}

/* The group is complete. Its coordinator leads it, if the group is large enough. */
static void begin_group(struct invitation *v, struct node *self)
{
    sim_assert(!v->leads);
    sim_assert(v->coordinator == v->self);
    v->phase = INVITATION_NORMAL;
    v->leads = is_large_enough(v);
    if (v->leads)
        node_lead(self, v->group);
    else
        node_follow(self, v->group, NODE_NONE);
    node_set_timer(self, INVITATION_TIMER_CHECK, v->config->check_interval);
    if (v->config->require_majority && v->leads)
        node_set_timer(self, INVITATION_TIMER_MEMBERS,
                       invitation_shifted(v, invitation_members_timeout(v->config)));
}

/* "Recovery": a node that has lost its coordinator founds a group of its own. */
static void recover(struct invitation *v, struct node *self, enum step_down_reason why)
{
    v->shift = 0;
    leave_group(v, self, why);
    found_group(v, self, CAMPAIGN_TIMEOUT);
    begin_group(v, self);
    sim_assert(is_coordinator(v));
}

/* ---- A coordinator looks for others ---------------------------------------------------------- */

static void check_for_others(struct invitation *v, struct node *self)
{
    sim_assert(is_coordinator(v));
    struct invitation_ask m = {.counter = v->durable.counter};
    for (node_id id = 0; id < v->count; id++)
        if (id != v->self)
            node_send(self, id, INVITATION_ARE_YOU_COORDINATOR, &m);
    node_set_timer(self, INVITATION_TIMER_ANSWER, v->config->answer_timeout);
}

static void on_are_you_coordinator(struct invitation *v, struct node *self, node_id from,
                                   const struct invitation_ask *m)
{
    sim_assert(from != v->self);
    hear_counter(v, self, m->counter);
    struct invitation_coordinator_answer answer
        = {.counter = v->durable.counter, .coordinator = is_coordinator(v)};
    node_send(self, from, INVITATION_COORDINATOR_ANSWER, &answer);
}

static void on_coordinator_answer(struct invitation *v, struct node *self, node_id from,
                                  const struct invitation_coordinator_answer *m)
{
    /* A restarted node must not use its group's number again. */
    sim_assert(v->group / v->count <= v->durable.counter);
    sim_assert(from != v->self);
    hear_counter(v, self, m->counter);
    bool before_it_joined
        = invitation_has(v, INVITATION_UP, from) && m->counter <= v->group / v->count;
    if (m->coordinator && is_coordinator(v) && !before_it_joined)
        (void) invitation_add(v, INVITATION_FOUND, from);
}

/* The answers have arrived. The further a coordinator ranks below the best one, the longer it
 * waits, so that the best one invites first. */
static void plan_merge(struct invitation *v, struct node *self)
{
    sim_assert(is_coordinator(v));
    node_id best = NODE_NONE;
    for (node_id id = 0; id < v->count; id++)
        if (invitation_has(v, INVITATION_FOUND, id)
            && (best == NODE_NONE || invitation_outranks(self, id, best)))
            best = id;
    if (best == NODE_NONE)
        node_set_timer(self, INVITATION_TIMER_CHECK, invitation_next_search(v));
    else
        node_set_timer(self, INVITATION_TIMER_MERGE,
                       sim_times(v->config->merge_delay, invitation_ranks_below(self, best)));
}

/* ---- Merging --------------------------------------------------------------------------------- */

static void send_ready(struct invitation *v, struct node *self, node_id to)
{
    sim_assert(to != v->self);
    sim_assert(v->coordinator == v->self);
    struct invitation_ready m = {.group = v->group, .leads = v->leads};
    node_send(self, to, INVITATION_READY, &m);
}

static void complete(struct invitation *v, struct node *self)
{
    sim_assert(v->coordinator == v->self);
    node_clear_timer(self, INVITATION_TIMER_ANSWER);
    begin_group(v, self);
    if (v->leads && v->up_count > 0)
        detector_leader(&v->detector, self);
    for (node_id id = 0; id < v->count; id++)
        if (invitation_has(v, INVITATION_UP, id))
            send_ready(v, self, id);
}

/* Whether the circuit breaker allows invitations. If not, the next search for others begins when it
 * does. A node that has lost its coordinator still founds its own group at once, because that
 * cannot wait. */
static bool may_invite(struct invitation *v, struct node *self)
{
    sim_assert(is_coordinator(v));
    sim_ns wait = detector_held_back(&v->detector, self);
    if (wait == 0)
        return true;
    invitation_clear(v, INVITATION_FOUND);
    node_set_timer(self, INVITATION_TIMER_CHECK, wait);
    return false;
}

/* "Merge": invites the coordinators that were found, and its own members, into a new group. */
static void merge(struct invitation *v, struct node *self)
{
    sim_assert(is_coordinator(v));
    if (!may_invite(v, self))
        return;
    leave_group(v, self, STEP_DOWN_HIGHER_TERM);
    /* the coordinators that were found, and its own members */
    for (uint32_t i = 0; i < invitation_words(v->count); i++)
        v->sets[INVITATION_FOUND * invitation_words(v->count) + i]
            |= v->sets[INVITATION_UP * invitation_words(v->count) + i];
    v->phase = INVITATION_ELECTION;
    /* No leader has failed: this coordinator takes over the others' groups. */
    found_group(v, self, CAMPAIGN_TAKEOVER);
    struct invitation_invite m = {.group = v->group, .coordinator = v->self};
    v->expected = 0;
    for (node_id id = 0; id < v->count; id++) {
        if (!invitation_has(v, INVITATION_FOUND, id))
            continue;
        v->expected++;
        node_send_after_sync(self, id, INVITATION_INVITE, &m);
    }
    invitation_clear(v, INVITATION_FOUND);
    /* An invitation to another coordinator's members takes one more step, and their disks need
     * time. */
    node_set_timer(self, INVITATION_TIMER_ANSWER, sim_times(v->config->answer_timeout, 2));
}

static uint32_t forward(struct invitation *v, struct node *self, const struct invitation_invite *m)
{
    sim_assert(m->coordinator != v->self);
    uint32_t forwarded = 0;
    if (!is_coordinator(v))
        return 0;
    for (node_id id = 0; id < v->count; id++) {
        if (!invitation_has(v, INVITATION_UP, id) || id == m->coordinator)
            continue;
        node_send(self, id, INVITATION_INVITE, m);
        forwarded++;
    }
    return forwarded;
}

/* A node that is inviting others, or has already accepted an invitation, ignores further ones.
 * Nobody moves to a group with a lower number. */
static void on_invite(struct invitation *v, struct node *self, const struct invitation_invite *m)
{
    sim_assert(m->coordinator < v->count);
    sim_assert(m->group % v->count == m->coordinator); /* the number names the coordinator */
    hear_counter(v, self, m->group / v->count);
    if (v->phase != INVITATION_NORMAL || m->group <= v->group || m->coordinator == v->self)
        return;
    struct invitation_accept answer = {.group = m->group, .forwarded = forward(v, self, m)};
    leave_group(v, self, STEP_DOWN_HIGHER_TERM);
    detector_election(&v->detector, self);
    v->phase = INVITATION_REORGANIZATION;
    v->coordinator = m->coordinator;
    v->group = m->group;
    v->up_count = 0;
    invitation_clear(v, INVITATION_UP);
    invitation_clear(v, INVITATION_FOUND); /* outdated by the time it is a coordinator again */
    node_vote(self, v->group, v->coordinator);
    node_follow(self, v->group, NODE_NONE);
    node_send_after_sync(self, v->coordinator, INVITATION_ACCEPT, &answer);
    node_set_timer(self, INVITATION_TIMER_ANSWER, sim_times(v->config->answer_timeout, 3));
}

/* Differs from the paper: a coordinator still takes an Accept after its group has begun. Otherwise
 * slow disks could keep two groups from ever merging. */
static void on_accept(struct invitation *v, struct node *self, node_id from,
                      const struct invitation_accept *m)
{
    sim_assert(from != v->self);
    if (v->phase == INVITATION_REORGANIZATION || v->coordinator != v->self || m->group != v->group)
        return;
    if (invitation_add(v, INVITATION_UP, from)) {
        v->expected += m->forwarded;
        v->up_count++;
        sim_assert(v->up_count < v->count);
    }
    (void) invitation_add(v, INVITATION_HEARD, from);
    bool late = v->phase == INVITATION_NORMAL;
    if (late && v->leads == is_large_enough(v))
        send_ready(v, self, from);
    else if (late || v->up_count >= v->expected) /* every invited node has accepted */
        complete(v, self);
}

static void join(struct invitation *v, struct node *self, bool leads)
{
    sim_assert(v->coordinator != v->self);
    v->phase = INVITATION_NORMAL;
    v->leads = leads;
    node_clear_timer(self, INVITATION_TIMER_ANSWER);
    if (v->leads)
        detector_leader(&v->detector, self);
    node_follow(self, v->group, v->leads ? v->coordinator : NODE_NONE);
    node_set_timer(self, INVITATION_TIMER_WATCH, invitation_shifted(v, v->config->watch_interval));
}

static void on_ready(struct invitation *v, struct node *self, const struct invitation_ready *m)
{
    bool waits = v->phase == INVITATION_REORGANIZATION;
    bool news = v->phase == INVITATION_NORMAL && m->leads && !v->leads;
    if (m->group == v->group && (waits || news))
        join(v, self, m->leads);
}

/* ---- Members watch their coordinator, and a coordinator its majority ------------------------- */

/* Phi accrual measures the time from a question to its answer, so each question starts a
 * measurement. After an unanswered question the measurement does not restart, because the next
 * answer may be a late answer to the first question. */
static void ask_coordinator(struct invitation *v, struct node *self)
{
    sim_assert(v->coordinator != v->self);
    struct invitation_group m = {.group = v->group};
    v->unanswered++;
    node_send(self, v->coordinator, INVITATION_ARE_YOU_THERE, &m);
    detector_measure(&v->detector, self, v->group,
                     v->unanswered == 1 ? DETECTOR_RESTART : DETECTOR_WORD);
    node_set_timer(self, INVITATION_TIMER_WATCH,
                   detector_silence(&v->detector, v->config->answer_timeout));
}

static void on_watch_timer(struct invitation *v, struct node *self)
{
    sim_assert(v->coordinator != v->self);
    sim_assert(v->phase == INVITATION_NORMAL);
    if (v->unanswered >= v->config->attempts)
        recover(v, self, STEP_DOWN_HIGHER_TERM);
    else
        ask_coordinator(v, self);
}

/* A coordinator that is between two groups does not answer yet: its members may be on their way to
 * the same new group. */
static void on_are_you_there(struct invitation *v, struct node *self, node_id from,
                             const struct invitation_group *m)
{
    sim_assert(from != v->self);
    if (v->phase != INVITATION_NORMAL)
        return;
    bool there
        = is_coordinator(v) && m->group == v->group && invitation_has(v, INVITATION_UP, from);
    if (there)
        (void) invitation_add(v, INVITATION_HEARD, from);
    struct invitation_there_answer answer
        = {.group = m->group, .there = there, .leads = there && v->leads};
    node_send(self, from, INVITATION_THERE_ANSWER, &answer);
}

static void on_there_answer(struct invitation *v, struct node *self,
                            const struct invitation_there_answer *m)
{
    if (v->phase != INVITATION_NORMAL || v->coordinator == v->self || m->group != v->group)
        return;
    sim_assert(v->group % v->count == v->coordinator);
    if (!m->there) {
        recover(v, self, STEP_DOWN_HIGHER_TERM);
        return;
    }
    /* With `require_majority`, a group may grow until it has a leader. A member that missed this
     * Ready would otherwise follow nobody for ever, because its coordinator still answers. */
    if (m->leads && !v->leads)
        join(v, self, true);
    v->unanswered = 0;
    if (v->leads)
        detector_heard(&v->detector, self, v->group, DETECTOR_HEARTBEAT);
    node_set_timer(self, INVITATION_TIMER_WATCH, v->config->watch_interval);
}

static void on_members_timer(struct invitation *v, struct node *self)
{
    sim_assert(v->leads);
    sim_assert(is_coordinator(v));
    for (node_id id = 0; id < v->count; id++)
        if (invitation_has(v, INVITATION_UP, id) && !invitation_has(v, INVITATION_HEARD, id)) {
            *invitation_word_of(v, INVITATION_UP, id) &= ~(UINT64_C(1) << (id % 64));
            sim_assert(v->up_count > 0);
            v->up_count--;
        }
    invitation_clear(v, INVITATION_HEARD);
    if (!is_large_enough(v))
        recover(v, self, STEP_DOWN_LOST_QUORUM);
    else
        node_set_timer(self, INVITATION_TIMER_MEMBERS, invitation_members_timeout(v->config));
}

/* ---- A coordinator that stops ---------------------------------------------------------------- */

static void send_resignations(struct invitation *v, struct node *self)
{
    sim_assert(is_coordinator(v));
    node_id next = NODE_NONE;
    for (node_id id = 0; id < v->count; id++)
        if (invitation_has(v, INVITATION_UP, id)
            && (next == NODE_NONE || invitation_outranks(self, id, next)))
            next = id;
    for (node_id id = 0; id < v->count; id++) {
        struct invitation_resignation m = {.group = v->group, .next = id == next};
        if (invitation_has(v, INVITATION_UP, id))
            node_send(self, id, INVITATION_RESIGNATION, &m);
    }
}

/* Each member founds a group of its own, as after a silence. One member looks for the others at
 * once. A member that has not heard of the stop is no coordinator yet; the next search finds it. */
static void on_resignation(struct invitation *v, struct node *self,
                           const struct invitation_resignation *m)
{
    if (v->phase != INVITATION_NORMAL || v->coordinator == v->self || m->group != v->group)
        return;
    sim_assert(v->coordinator != NODE_NONE);
    recover(v, self, STEP_DOWN_HIGHER_TERM);
    if (!m->next)
        return;
    node_clear_timer(self, INVITATION_TIMER_CHECK);
    check_for_others(v, self);
}

/* ---- Events ---------------------------------------------------------------------------------- */

static void on_answer_timer(struct invitation *v, struct node *self)
{
    switch ((enum invitation_phase) v->phase) {
    case INVITATION_NORMAL:
        plan_merge(v, self);
        return;
    case INVITATION_ELECTION:
        complete(v, self);
        return;
    case INVITATION_REORGANIZATION:
        recover(v, self, STEP_DOWN_HIGHER_TERM);
        return;
    }
    sim_unreachable();
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    static void (*const handlers[])(struct invitation *, struct node *)
        = {[INVITATION_TIMER_CHECK] = check_for_others,
           [INVITATION_TIMER_WATCH] = on_watch_timer,
           [INVITATION_TIMER_MERGE] = merge,
           [INVITATION_TIMER_ANSWER] = on_answer_timer,
           [INVITATION_TIMER_MEMBERS] = on_members_timer};
    sim_assert(timer < sizeof handlers / sizeof *handlers);
    handlers[timer](state, self);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct invitation *v = state;
    switch ((enum invitation_message) m->kind) {
    case INVITATION_ARE_YOU_COORDINATOR:
        on_are_you_coordinator(v, self, m->from, m->body);
        return;
    case INVITATION_COORDINATOR_ANSWER:
        on_coordinator_answer(v, self, m->from, m->body);
        return;
    case INVITATION_ARE_YOU_THERE:
        on_are_you_there(v, self, m->from, m->body);
        return;
    case INVITATION_THERE_ANSWER:
        on_there_answer(v, self, m->body);
        return;
    case INVITATION_INVITE:
        on_invite(v, self, m->body);
        return;
    case INVITATION_ACCEPT:
        on_accept(v, self, m->from, m->body);
        return;
    case INVITATION_READY:
        on_ready(v, self, m->body);
        return;
    case INVITATION_RESIGNATION:
        on_resignation(v, self, m->body);
        return;
    case INVITATION_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct invitation *v = state;
    v->config = config;
    v->self = node_self(self);
    v->count = node_count(self);
    v->coordinator = NODE_NONE;
    detector_begin(&v->detector, &v->config->detector, v->config->answer_timeout,
                   v->sets + (size_t) INVITATION_SETS * invitation_words(v->count));
    if (durable != NULL)
        v->durable = *(const struct invitation_durable *) durable;
    else
        v->shift = node_phase(self, SIM_FOREVER);
    found_group(v, self, durable != NULL ? CAMPAIGN_TAKEOVER : CAMPAIGN_TIMEOUT);
    begin_group(v, self);
}

/* The coordinator is the node that invited the others, so there is no leadership to transfer and no
 * leader to forget. */
static void on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct invitation *v = state;
    if (command != ADMIN_STOP)
        return;
    if (is_coordinator(v) && v->config->handoff)
        send_resignations(v, self);
    leave_group(v, self, STEP_DOWN_STOP);
    node_exit(self);
}

static struct node_view view(const void *state)
{
    const struct invitation *v = state;
    if (v->count == 0) /* the node has not started yet */
        return (struct node_view){.leader = NODE_NONE, .voted_for = NODE_NONE};
    sim_assert(v->phase == INVITATION_NORMAL || !v->leads); /* no group, no leader */
    enum role role = ROLE_FOLLOWER;
    if (v->phase == INVITATION_ELECTION)
        role = ROLE_CANDIDATE;
    else if (is_coordinator(v) && v->leads)
        role = ROLE_LEADER;
    return (struct node_view){.role = role,
                              .leader = v->phase == INVITATION_NORMAL && v->leads ? v->coordinator
                                                                                  : NODE_NONE,
                              .voted_for = v->coordinator,
                              .term = v->group};
}

static size_t state_size(const void *config, unsigned nodes)
{
    const struct invitation_config *c = config;
    return sizeof(struct invitation)
           + (size_t) INVITATION_SETS * invitation_words(nodes) * sizeof(uint64_t)
           + detector_size(&c->detector);
}

static struct leader_needs invitation_needs(const void *config, unsigned)
{
    const struct invitation_config *c = config;
    return (struct leader_needs){.what = c->require_majority ? NEEDS_MAJORITY : NEEDS_NOBODY};
}

const struct algorithm invitation_algorithm = {
    .name = "invitation",
    .title = "Invitation",
    .origin = "Garcia-Molina 1982",
    .about = "Nodes form groups, and coordinators merge their groups by invitations. During a "
             "partition each side has a coordinator; the groups merge when the partition heals. "
             "Differs from the paper: a node never moves to a group with a lower number.",
    .source = "Garcia-Molina, Elections in a Distributed Computing System, IEEE ToC C-31(1), 1982, "
              "second algorithm; details from ZeroC's IceStorm (manual; NodeI.cpp), RISC's DAJ and "
              "Stoller, IEEE ToC 49(3), 2000",
    .tolerates = "crashes, loss, any delay; a partition has a coordinator on each side",
    .tunable = "check_interval+watch_interval",
    .options = invitation_options,
    .option_count = INVITATION_OPTIONS,
    .config_size = sizeof(struct invitation_config),
    .messages = invitation_messages,
    .message_count = INVITATION_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .durable_size = sizeof(struct invitation_durable),
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | EVENTUAL_LEADER | EVENTUAL_AGREEMENT
                | LEADER_OF_TERM,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .check = invitation_check,
    .promises_with = invitation_promises_with,
    .patience = invitation_election_timeout,
    .liveness_bound = invitation_liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .view = view,
    .needs = invitation_needs,
    .timing = invitation_timing,
    .view_lacks = VIEW_LOG,
    .facts = &invitation_facts,
};
