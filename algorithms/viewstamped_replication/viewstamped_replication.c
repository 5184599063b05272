/* Differs from VR Revisited:
 * - A primary that is stopped, or told to hand over, starts the next view itself.
 * - There is no log. It does not affect who leads: a new primary gets the best log from the
 * replicas that answer.
 * - By default, replicas keep the view number on disk. In section 4.3 they have no disk: `recovery:
 *   replicas` (recovery.c).
 * - The primary of the first view also waits for DoViewChange from a majority. So a majority has
 *   confirmed every primary.
 *
 * View changes of Viewstamped Replication. Views are numbered, and the replicas are primary in
 * turn: the view number decides which one. So there are no candidates and no split votes. But if
 * the next replica in turn is also down, the view change costs another timeout.
 *
 * Options, off by default:
 * - Leases (section 6.3). Replicas answer the primary's Commits. A replica that has answered joins
 * no view change for view_change_timeout. If the primary itself joins a view change, it first gives
 * up its lease, and its message releases the others from their promise.
 * - Load. A busy primary starts the next view of the least busy replica.
 * - Pre-vote (not in the paper). Before a replica starts a new view, it asks whether a quorum hears
 *   from no primary. A replica in an earlier view always agrees, because only a later view can
 * bring the two together. */
#include "algorithms/viewstamped_replication/viewstamped_replication.h"

#include "sim/words.h"

/* on_message() reads the view before it looks at the kind of a message. */
#define VIEW_COMES_FIRST(type)                                                                     \
    static_assert(offsetof(struct type, view) == 0, #type " does not begin with its view")
VIEW_COMES_FIRST(vr_view);
VIEW_COMES_FIRST(vr_timed_commit);
VIEW_COMES_FIRST(vr_commit_ok);
VIEW_COMES_FIRST(vr_hand_over);
VIEW_COMES_FIRST(vr_recovery_response);

static const struct field view_fields[] = {MESSAGE_FIELD(struct vr_view, view, FIELD_TERM)};
static const struct field timed_fields[] = {
    MESSAGE_FIELD(struct vr_timed_commit, view, FIELD_TERM),
    MESSAGE_FIELD(struct vr_timed_commit, sent, FIELD_DURATION),
};
static const struct field ok_fields[] = {
    MESSAGE_FIELD(struct vr_commit_ok, view, FIELD_TERM),
    MESSAGE_FIELD(struct vr_commit_ok, sent, FIELD_DURATION),
    MESSAGE_FIELD(struct vr_commit_ok, load, FIELD_FACTOR),
};
static const struct field hand_over_fields[] = {
    MESSAGE_FIELD(struct vr_hand_over, view, FIELD_TERM),
    MESSAGE_FIELD(struct vr_hand_over, released, FIELD_TERM),
};
static const struct field question_fields[] = {
    MESSAGE_FIELD(struct vr_question, nonce, FIELD_DURATION),
    MESSAGE_FIELD(struct vr_question, earlier, FIELD_COUNT),
};
static const struct field response_fields[] = {
    MESSAGE_FIELD(struct vr_recovery_response, view, FIELD_TERM),
    MESSAGE_FIELD(struct vr_recovery_response, nonce, FIELD_DURATION),
};
static const struct message_kind messages[VR_MESSAGE_COUNT] = {
    [VR_COMMIT] = MESSAGE("Commit", struct vr_view, view_fields, false),
    [VR_START_VIEW_CHANGE] = MESSAGE("StartViewChange", struct vr_view, view_fields, true),
    [VR_DO_VIEW_CHANGE] = MESSAGE("DoViewChange", struct vr_view, view_fields, true),
    [VR_START_VIEW] = MESSAGE("StartView", struct vr_view, view_fields, true),
    [VR_TIMED_COMMIT] = MESSAGE("TimedCommit", struct vr_timed_commit, timed_fields, false),
    [VR_COMMIT_OK] = MESSAGE("CommitOk", struct vr_commit_ok, ok_fields, false),
    [VR_HAND_OVER] = MESSAGE("HandOver", struct vr_hand_over, hand_over_fields, true),
    [VR_PRE_VIEW_CHANGE] = MESSAGE("PreViewChange", struct vr_view, view_fields, true),
    [VR_PRE_VIEW_CHANGE_OK] = MESSAGE("PreViewChangeOk", struct vr_view, view_fields, true),
    [VR_RECOVERY] = MESSAGE("Recovery", struct vr_question, question_fields, false),
    [VR_RECOVERY_RESPONSE]
    = MESSAGE("RecoveryResponse", struct vr_recovery_response, response_fields, false),
};

static const char *const timers[] = {"commit", "view_change", "recovery"};
static_assert(sizeof timers / sizeof *timers == VR_TIMER_RECOVERY + 1, "each timer has a name");

node_id vr_primary_of(const struct vr *v, uint64_t view)
{
    sim_assert(v->count > 0);
    return (node_id) (view % v->count);
}

bool vr_leads(const struct vr *v)
{
    return v->status == VR_NORMAL && vr_primary_of(v, v->durable.view) == v->self;
}

void vr_send_to_others(struct vr *v, struct node *self, unsigned kind)
{
    struct vr_view m = {.view = v->durable.view};
    for (node_id id = 0; id < v->count; id++)
        if (id != v->self)
            node_send_after_sync(self, id, kind, &m);
}

/* ---- Sets of senders ------------------------------------------------------------------------- */

bool vr_add_sender(struct vr *v, uint32_t set, node_id id)
{
    sim_assert(set < 3);
    sim_assert(id < v->count);
    uint64_t *word = &v->sets[set * vr_set_words(v->count) + id / 64], bit = UINT64_C(1)
                                                                             << (id % 64);
    bool fresh = (*word & bit) == 0;
    *word |= bit;
    return fresh;
}

static void clear_sets(struct vr *v)
{
    for (uint32_t i = 0; i < 2 * vr_set_words(v->count); i++)
        v->sets[i] = 0;
    v->start_weight = v->do_weight = 0;
    v->asked = false;
}

/* ---- A view change --------------------------------------------------------------------------- */

static void become_primary(struct vr *v, struct node *self)
{
    sim_assert(v->status == VR_VIEW_CHANGE);
    sim_assert(v->do_weight >= v->quorum);
    sim_assert(vr_primary_of(v, v->durable.view) == v->self);
    sim_assert(v->lease_until == 0);
    v->status = VR_NORMAL;
    v->held = true;
    v->asking = false;
    vr_recount_recovering(v);
    for (node_id id = 0; v->peers != NULL && id < v->count; id++)
        v->peers[id] = (struct vr_peer){.known = false};
    detector_leader(&v->detector, self);
    node_clear_timer(self, VR_TIMER_VIEW_CHANGE);
    node_lead(self, vr_term_of(v->durable.view));
    vr_send_to_others(v, self, VR_START_VIEW);
    const sim_ns interval = v->config->commit_interval;
    node_set_timer(self, VR_TIMER_COMMIT, interval - node_phase(self, interval));
}

static void on_do_view_change(struct vr *v, struct node *self, node_id from)
{
    if (v->status != VR_VIEW_CHANGE || vr_primary_of(v, v->durable.view) != v->self
        || !vr_add_sender(v, 1, from))
        return;
    v->do_weight += quorum_weight(&v->config->quorum, self, from);
    if (v->do_weight >= v->quorum)
        become_primary(v, self);
}

static void do_view_change(struct vr *v, struct node *self)
{
    sim_assert(v->status == VR_VIEW_CHANGE);
    sim_assert(!v->asked);
    node_id primary = vr_primary_of(v, v->durable.view);
    struct vr_view m = {.view = v->durable.view};
    v->asked = true;
    node_vote(self, vr_term_of(v->durable.view), primary);
    node_send_after_sync(self, primary, VR_DO_VIEW_CHANGE, &m);
}

/* Whether this replica has promised a primary to join no view change yet. */
static bool is_bound(const struct vr *v, const struct node *self)
{
    return v->config->leader_lease && !v->held && node_monotonic(self) < v->promised_until;
}

/* Ends everything that belongs to the present view. */
static void leave_view(struct vr *v, struct node *self)
{
    sim_assert(v->held || !vr_leads(v));
    if (vr_leads(v))
        node_step_down(self, vr_term_of(v->durable.view), STEP_DOWN_HIGHER_TERM);
    node_clear_timer(self, VR_TIMER_COMMIT);
    v->held = v->asking = false;
    v->lease_until = 0;
}

/* `held`: this replica was the primary of the view `before`, so its lease ends. */
static void announce_view_change(struct vr *v, struct node *self, bool held, uint64_t before)
{
    sim_assert(v->status == VR_VIEW_CHANGE);
    sim_assert(before < v->durable.view);
    if (!held || !v->config->leader_lease) {
        vr_send_to_others(v, self, VR_START_VIEW_CHANGE);
        return;
    }
    struct vr_hand_over m = {.view = v->durable.view, .released = before};
    for (node_id id = 0; id < v->count; id++)
        if (id != v->self)
            node_send_after_sync(self, id, VR_HAND_OVER, &m);
}

/* Joins the change to a later view: after its own timeout, or because another replica started it.
 */
static void join_view_change(struct vr *v, struct node *self, uint64_t view)
{
    sim_assert(view > v->durable.view);
    bool held = v->held;
    uint64_t before = v->durable.view;
    leave_view(v, self);
    detector_election(&v->detector, self);
    v->durable.view = view;
    v->status = VR_VIEW_CHANGE;
    clear_sets(v);
    vr_keep_view(v, self);
    node_follow(self, vr_term_of(view), NODE_NONE);
    announce_view_change(v, self, held, before);
    node_set_timer(self, VR_TIMER_VIEW_CHANGE, v->config->view_change_timeout);
    v->start_weight = quorum_weight(&v->config->quorum, self, v->self);
    if (v->start_weight >= v->quorum)
        do_view_change(v, self);
}

/* Replica `to` has just joined the view change. If a promise had prevented it from joining earlier,
 * it has ignored the earlier messages. */
static void repeat_view_change(struct vr *v, struct node *self, node_id to)
{
    sim_assert(v->status == VR_VIEW_CHANGE);
    sim_assert(to != v->self);
    struct vr_view m = {.view = v->durable.view};
    node_send_after_sync(self, to, VR_START_VIEW_CHANGE, &m);
    if (v->asked && to == vr_primary_of(v, v->durable.view))
        node_send_after_sync(self, to, VR_DO_VIEW_CHANGE, &m);
}

/* `known`: this replica had already joined the view change. */
static void on_start_view_change(struct vr *v, struct node *self, node_id from, bool known)
{
    sim_assert(from != v->self);
    if (v->status != VR_VIEW_CHANGE || !vr_add_sender(v, 0, from))
        return;
    if (v->config->leader_lease && known)
        repeat_view_change(v, self, from);
    v->start_weight += quorum_weight(&v->config->quorum, self, from);
    if (v->start_weight >= v->quorum && !v->asked)
        do_view_change(v, self);
}

void vr_follow(struct vr *v, struct node *self, uint64_t view)
{
    sim_assert(view >= v->durable.view);
    bool known = v->status == VR_NORMAL && view == v->durable.view && !v->asking;
    if (vr_primary_of(v, view) == v->self)
        return; /* a message of this replica's own leadership, from before it crashed */
    if (!known) {
        leave_view(v, self);
        if (view != v->durable.view) {
            detector_election(&v->detector, self);
            v->durable.view = view;
            v->asked = false;
            vr_keep_view(v, self);
        }
        v->status = VR_NORMAL;
        node_follow(self, vr_term_of(view), vr_primary_of(v, view));
    }
    detector_heard(&v->detector, self, vr_term_of(view), DETECTOR_HEARTBEAT);
    sim_ns silence = detector_silence(&v->detector, v->config->view_change_timeout);
    v->silent_at = sim_add(node_monotonic(self), silence);
    node_set_timer(self, VR_TIMER_VIEW_CHANGE, silence);
}

void vr_start_view_change(struct vr *v, struct node *self, uint64_t view, enum campaign_reason why)
{
    sim_assert(view > v->durable.view);
    sim_assert(why != CAMPAIGN_TAKEOVER); /* no replica has a better claim than a healthy primary */
    node_campaign(self, vr_term_of(view), why);
    join_view_change(v, self, view);
}

uint64_t vr_next_view_of(const struct vr *v, node_id id)
{
    uint64_t view = v->durable.view + 1;
    uint64_t next = view + (id + v->count - view % v->count) % v->count;
    sim_assert(vr_primary_of(v, next) == id % v->count);
    return next;
}

/* ---- Events ---------------------------------------------------------------------------------- */

/* A message of a view change. If the view is later, this replica joins, unless it has promised not
 * to.
 */
static void on_change(struct vr *v, struct node *self, const struct message *m)
{
    uint64_t view = ((const struct vr_view *) m->body)->view;
    sim_assert(view >= v->durable.view);
    if (m->kind == VR_HAND_OVER
        && v->durable.view <= ((const struct vr_hand_over *) m->body)->released)
        v->promised_until = 0;
    bool known = view == v->durable.view;
    if (!known) {
        if (is_bound(v, self))
            return;
        join_view_change(v, self, view);
    }
    if (m->kind == VR_DO_VIEW_CHANGE)
        on_do_view_change(v, self, m->from);
    else
        on_start_view_change(v, self, m->from, known);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct vr *v = state;
    if (m->kind == VR_RECOVERY) {
        vr_on_recovery(v, self, m->from, m->body);
        return;
    }
    if (v->status == VR_RECOVERING) { /* it takes part in nothing else */
        if (m->kind == VR_RECOVERY_RESPONSE)
            vr_on_recovery_response(v, self, m->from, m->body);
        return;
    }
    uint64_t view = ((const struct vr_view *) m->body)->view;
    if (view < v->durable.view)
        return; /* that view has ended */
    switch ((enum vr_message) m->kind) {
    case VR_COMMIT:
    case VR_START_VIEW:
        vr_follow(v, self, view);
        return;
    case VR_START_VIEW_CHANGE:
    case VR_DO_VIEW_CHANGE:
    case VR_HAND_OVER:
        on_change(v, self, m);
        return;
    case VR_TIMED_COMMIT:
        vr_on_timed_commit(v, self, m->from, m->body);
        return;
    case VR_COMMIT_OK:
        vr_on_commit_ok(v, self, m->from, m->body);
        return;
    case VR_PRE_VIEW_CHANGE:
        vr_on_pre_view_change(v, self, m->from, m->body);
        return;
    case VR_PRE_VIEW_CHANGE_OK:
        vr_on_pre_view_change_ok(v, self, m->from, m->body);
        return;
    case VR_RECOVERY_RESPONSE: /* this replica has recovered since it asked */
        return;
    case VR_RECOVERY:
    case VR_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

/* The primary is silent, or the view change takes too long. */
static void on_silence(struct vr *v, struct node *self)
{
    sim_assert(!vr_leads(v));
    sim_ns wait = detector_held_back(&v->detector, self);
    if (wait > 0)
        node_set_timer(self, VR_TIMER_VIEW_CHANGE, wait);
    else if (v->config->pre_vote)
        vr_ask(v, self);
    else
        vr_start_view_change(v, self, v->durable.view + 1, CAMPAIGN_TIMEOUT);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct vr *v = state;
    if (timer == VR_TIMER_VIEW_CHANGE) {
        on_silence(v, self);
        return;
    }
    if (timer == VR_TIMER_RECOVERY) {
        vr_recover(v, self);
        return;
    }
    sim_assert(timer == VR_TIMER_COMMIT);
    vr_recount_recovering(v);
    vr_commit(v, self);
    node_set_timer(self, VR_TIMER_COMMIT, v->config->commit_interval);
    vr_move_on_if_loaded(v, self);
}

/* The peers lie behind the three sets and the memory of `detector`. */
static struct vr_peer *peers_of(struct vr *v)
{
    sim_assert(vr_answers(v->config));
    char *room = (char *) (v->sets + (size_t) 3 * vr_set_words(v->count));
    return (struct vr_peer *) (void *) (room + detector_size(&v->config->detector));
}

/* A lease is safe only if all replicas wait for at least view_change_timeout. */
static void begin_detector(struct vr *v)
{
    const struct vr_config *c = v->config;
    detector_begin(&v->detector, &c->detector, c->commit_interval,
                   v->sets + (size_t) 3 * vr_set_words(v->count));
    v->detector.least = c->leader_lease ? c->view_change_timeout : 0;
}

/* After a crash, a replica is still in its last view, but it no longer leads: it waits for a
 * message of that view, or for the next view change. It does not know whether it had promised a
 * lease. So it behaves as if it had promised one right before the crash. */
static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct vr *v = state;
    v->config = config;
    v->self = node_self(self);
    v->count = node_count(self);
    v->status = VR_VIEW_CHANGE;
    v->quorum = quorum_of(&v->config->quorum, self);
    sim_assert(v->quorum > 0);
    begin_detector(v);
    if (vr_answers(v->config))
        v->peers = peers_of(v);
    if (durable != NULL)
        v->durable = *(const struct vr_durable *) durable;
    if (durable != NULL || vr_has_forgotten(v, self))
        v->promised_until = sim_add(node_monotonic(self), v->config->view_change_timeout);
    node_follow(self, vr_term_of(v->durable.view), NODE_NONE);
    if (durable == NULL && vr_has_forgotten(v, self)) {
        vr_recover(v, self);
        return;
    }
    node_set_timer(self, VR_TIMER_VIEW_CHANGE, v->config->view_change_timeout);
    if (durable == NULL) {
        vr_keep_view(v, self);
        do_view_change(v, self);
    }
}

static void on_admin(void *state, struct node *self, enum admin_command command, node_id target)
{
    struct vr *v = state;
    uint64_t view = v->durable.view + 1;
    if (command == ADMIN_TRANSFER && target != NODE_NONE)
        view = vr_next_view_of(v, target);
    if (vr_leads(v) && command != ADMIN_FORGET_LEADER) {
        if (command == ADMIN_STOP)
            node_step_down(self, vr_term_of(v->durable.view), STEP_DOWN_STOP);
        v->status = command == ADMIN_STOP ? VR_VIEW_CHANGE : v->status;
        vr_start_view_change(v, self, view, CAMPAIGN_TRANSFER);
    }
    if (command == ADMIN_STOP)
        node_exit(self);
}

static struct node_view view(const void *state)
{
    const struct vr *v = state;
    if (v->count == 0) /* it has not started yet */
        return (struct node_view){.leader = NODE_NONE, .voted_for = NODE_NONE};
    node_id primary = vr_primary_of(v, v->durable.view);
    enum role role = vr_leads(v)                   ? ROLE_LEADER
                     : v->status == VR_VIEW_CHANGE ? ROLE_CANDIDATE
                     : v->asking                   ? ROLE_PRE_CANDIDATE
                                                   : ROLE_FOLLOWER;
    return (struct node_view){.role = role,
                              .leader = v->status == VR_NORMAL && !v->asking ? primary : NODE_NONE,
                              .voted_for = v->asked ? primary : NODE_NONE,
                              .term = vr_term_of(v->durable.view),
                              .lease_until = v->lease_until};
}

static size_t state_size(const void *config, unsigned nodes)
{
    const struct vr_config *c = config;
    return sizeof(struct vr) + (size_t) 3 * vr_set_words(nodes) * sizeof(uint64_t)
           + detector_size(&c->detector) + (vr_answers(c) ? nodes * sizeof(struct vr_peer) : 0);
}

static enum operation_guard natural_guard(const void *config, unsigned nodes)
{
    const struct vr_config *c = config;
    return quorum_guard(&c->quorum, nodes);
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_ROUND_TRIP, .time.option = "view_change_timeout"},
    {.rule = TIMING_INTERVAL, .time.option = "commit_interval"},
    {.rule = TIMING_END},
};

static const struct timer_words timer_words[] = {
    {.timer = "view_change", .event = "the view change timer of {node} fired", .detects = true},
    {.timer = "commit"},
    {.timer = "recovery"},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
    .silence = "{node} heard from no leader for {view_change_timeout}.",
};

const struct algorithm viewstamped_replication_algorithm = {
    .name = "viewstamped_replication",
    .title = "Viewstamped Replication",
    .about
    = "The role of primary rotates among the replicas: the view number decides which one. If the "
      "primary is silent, a majority moves to the next view. There is no log, because it does not "
      "affect who leads. By default, replicas keep the view on disk, so that a restarted one takes "
      "part at once. In the paper they need no disk: with `recovery: replicas`, a restarted one "
      "first learns the view from the others. Then a group whose majority has crashed at the same "
      "time is lost for ever, and a vote from before a crash can still elect a second primary.",
    .origin = "Liskov, Cowling 2012",
    .source = "Liskov and Cowling 2012, Viewstamped Replication Revisited, sections 4.2 "
              "and 4.3",
    .tolerates = "crashes of a minority, loss, delay, full partitions",
    .tunable = "view_change_timeout+commit_interval commit_interval",
    .options = vr_options,
    .option_count = VR_OPTIONS,
    .config_size = sizeof(struct vr_config),
    .messages = messages,
    .message_count = VR_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,
    .durable_size = sizeof(struct vr_durable),
    .promises = ELECTION_SAFETY | VOTE_ONCE | TERM_MONOTONIC | LEADER_HAS_QUORUM | LEASE_EXCLUSIVE
                | EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT | ASSUMES_BOUNDED_DRIFT,
    .state_size = state_size,
    .check = vr_check,
    .promises_with = vr_promises_with,
    .drift_bound = vr_drift_bound,
    .patience = vr_election_timeout,
    .liveness_bound = vr_liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .view = view,
    .needs = vr_needs,
    .natural_guard = natural_guard,
    .timing = timing,
    .obeys = OBEYS_TRANSFER,
    .view_lacks = VIEW_LOG,
    .facts = &viewstamped_replication_facts,
};
