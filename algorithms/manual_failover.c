/* Manual failover. The service s1 is the monitoring together with its operator. It checks all
 * members. If the primary misses several checks in a row, the operator is paged. After a reaction
 * time, the operator checks again, and names the next member in line that answers as the primary.
 *
 * The operator cannot tell a dead node from a node that is cut off, just like a health check. So an
 * old primary that the message does not reach goes on as a second primary. */
#include "algorithms/manual_failover.h"
#include "algorithms/shared/family_facts.h"
#include "algorithms/shared/needs.h"
#include "algorithms/shared/succession.h"
#include "sim/words.h"

#define ANSWER_MAX SECOND /* the operator takes a check for missed after this time */

static const struct field options[] = {
    FIELD(struct manual_failover_config, check_interval, FIELD_DURATION, "10s",
          "time between two checks by the monitoring", NULL),
    FIELD(struct manual_failover_config, failures, FIELD_COUNT, "3",
          "if the primary misses this many checks in a row, the operator is paged", NULL),
    FIELD(
        struct manual_failover_config, reaction_time, FIELD_RANGE, "5m..30m",
        "time between the page and the failover: the operator wakes up, logs in, and looks at the "
        "problem",
        NULL),
};

static const struct field check_fields[] = {
    MESSAGE_FIELD(struct manual_check, epoch, FIELD_TERM),
    MESSAGE_FIELD(struct manual_check, primary, FIELD_NODE),
};
static const struct field reply_fields[] = {
    MESSAGE_FIELD(struct manual_check_reply, epoch, FIELD_TERM),
};
static const struct field handover_fields[] = {
    MESSAGE_FIELD(struct manual_handover, target, FIELD_NODE),
};
static const struct message_kind messages[MANUAL_MESSAGE_COUNT] = {
    [MANUAL_CHECK] = MESSAGE("Check", struct manual_check, check_fields, false),
    [MANUAL_CHECK_REPLY] = MESSAGE("CheckReply", struct manual_check_reply, reply_fields, false),
    [MANUAL_HANDOVER] = MESSAGE("Handover", struct manual_handover, handover_fields, true),
    [MANUAL_SWITCHOVER] = MESSAGE("Switchover", struct manual_check, check_fields, false),
};

static const char *const timers[] = {"check", "reaction"};
static_assert(sizeof timers / sizeof *timers == MANUAL_TIMER_REACTION + 1, "each has a name");
static_assert(sizeof(struct manual_durable) % 8 == 0, "durable states lie side by side");

/* ---- The operator ---------------------------------------------------------------------------- */

static void tell(struct manual_failover_state *s, struct node *self, node_id member,
                 enum manual_failover_message kind)
{
    sim_assert(member < s->count);
    sim_assert(s->primary != NODE_NONE);
    struct manual_check m = {.epoch = s->epoch, .primary = s->primary};
    node_send_after_sync(self, member, kind, &m);
}

/* Names a new primary. All members learn it at once, and again with every later check. */
static void name_primary(struct manual_failover_state *s, struct node *self, node_id primary,
                         enum manual_failover_message kind)
{
    sim_assert(node_is_service(self));
    sim_assert(primary < s->count);
    s->epoch++;
    s->primary = primary;
    s->paged = false;
    node_clear_timer(self, MANUAL_TIMER_REACTION);
    struct manual_durable notes = {.epoch = s->epoch, .primary = s->primary};
    node_persist(self, &notes);
    for (node_id id = 0; id < s->count; id++)
        tell(s, self, id, kind);
}

/* A check that has just been sent is not missed yet: its answer may be on the way. */
static bool is_dead(const struct manual_failover_state *s, const struct node *self, node_id member)
{
    sim_assert(member < s->count);
    const sim_ns age = node_monotonic(self) - s->checked_at;
    const bool is_pending = age < ANSWER_MAX && age < s->config->check_interval / 2;
    return s->missed[member] >= (uint64_t) s->config->failures + is_pending;
}

/* The first member in line that answers, apart from `except`. NODE_NONE: no member answers. */
static node_id next_in_line(const struct manual_failover_state *s, const struct node *self,
                            node_id except)
{
    node_id best = NODE_NONE;
    for (node_id id = 0; id < s->count; id++)
        if (id != except && !is_dead(s, self, id)
            && (best == NODE_NONE || precedes_in_line(self, id, best)))
            best = id;
    return best;
}

static void check_members(struct manual_failover_state *s, struct node *self)
{
    sim_assert(node_is_service(self));
    for (node_id id = 0; id < s->count; id++) {
        s->missed[id] += s->missed[id] < UINT32_MAX;
        tell(s, self, id, MANUAL_CHECK);
    }
    s->checked_at = node_monotonic(self);
    node_set_timer(self, MANUAL_TIMER_CHECK, s->config->check_interval);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    sim_assert(node_is_service(self));
    struct manual_failover_state *s = state;
    if (timer == MANUAL_TIMER_CHECK) {
        if (is_dead(s, self, s->primary) && !s->paged) {
            s->paged = true;
            node_set_timer(self, MANUAL_TIMER_REACTION,
                           node_random_range(self, s->config->reaction_time));
        }
        check_members(s, self);
        return;
    }
    sim_assert(timer == MANUAL_TIMER_REACTION);
    sim_assert(s->paged);
    s->paged = false;
    node_id next = next_in_line(s, self, s->primary);
    if (is_dead(s, self, s->primary) && next != NODE_NONE)
        name_primary(s, self, next, MANUAL_CHECK);
}

static void operator_hears(struct manual_failover_state *s, struct node *self,
                           const struct message *m)
{
    sim_assert(m->from < s->count);
    if (m->kind == MANUAL_CHECK_REPLY) {
        s->missed[m->from] = 0;
        return;
    }
    if (m->kind != MANUAL_HANDOVER || m->from != s->primary)
        return;
    node_id target = ((const struct manual_handover *) m->body)->target;
    if (target == NODE_NONE || is_dead(s, self, target))
        target = next_in_line(s, self, s->primary);
    if (target != NODE_NONE)
        name_primary(s, self, target, MANUAL_SWITCHOVER);
}

/* At first, the first member in line is the primary. After a restart, the operator's notes say
 * which member it is. */
static void operator_starts(struct manual_failover_state *s, struct node *self,
                            const struct manual_durable *notes)
{
    sim_assert(s->primary == NODE_NONE);
    if (notes == NULL) {
        name_primary(s, self, first_in_line(self), MANUAL_CHECK);
    } else {
        s->epoch = notes->epoch;
        s->primary = notes->primary;
    }
    sim_assert(s->epoch > 0);
    sim_assert(s->primary < s->count);
    check_members(s, self);
    const sim_ns phase = notes == NULL ? node_phase(self, s->config->check_interval) : 0;
    if (phase == 0)
        return;
    /* The seed shortens the first interval, so its check may still be on its way afterwards. */
    node_set_timer(self, MANUAL_TIMER_CHECK, s->config->check_interval - phase);
    for (node_id id = 0; id < s->count; id++)
        s->missed[id] = 0;
}

/* ---- A member -------------------------------------------------------------------------------- */

/* A member accepts the operator's latest decision, and ignores older messages. */
static void obey(struct manual_failover_state *s, struct node *self, const struct manual_check *m,
                 bool is_planned)
{
    sim_assert(s->self < s->count);
    sim_assert(m->primary < s->count);
    sim_assert(m->epoch > 0);
    if (m->epoch < s->epoch || (m->epoch == s->epoch && m->primary == s->primary))
        return;
    bool led = s->primary == s->self;
    if (led)
        node_step_down(self, s->epoch,
                       is_planned || m->primary == s->self ? STEP_DOWN_TRANSFER
                                                           : STEP_DOWN_HIGHER_TERM);
    s->epoch = m->epoch;
    s->primary = m->primary;
    if (m->primary == s->self) {
        node_campaign(self, m->epoch, is_planned ? CAMPAIGN_TRANSFER : CAMPAIGN_TIMEOUT);
        node_lead(self, m->epoch);
    } else {
        node_follow(self, m->epoch, m->primary);
    }
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct manual_failover_state *s = state;
    if (node_is_service(self)) {
        operator_hears(s, self, m);
        return;
    }
    if (m->kind != MANUAL_CHECK && m->kind != MANUAL_SWITCHOVER)
        return;
    obey(s, self, m->body, m->kind == MANUAL_SWITCHOVER);
    struct manual_check_reply reply = {.epoch = s->epoch};
    node_send(self, m->from, MANUAL_CHECK_REPLY, &reply);
}

static void on_start(void *state, struct node *self, const void *config, const void *durable)
{
    struct manual_failover_state *s = state;
    s->config = config;
    s->self = node_self(self);
    s->count = node_count(self);
    s->primary = NODE_NONE;
    if (node_is_service(self))
        operator_starts(s, self, durable);
    else
        node_follow(self, 0, NODE_NONE);
}

static void on_admin(void *state, struct node *self, enum admin_command command, node_id target)
{
    struct manual_failover_state *s = state;
    bool leads = !node_is_service(self) && s->primary == s->self;
    if (leads && (command == ADMIN_TRANSFER || command == ADMIN_STOP)) {
        struct manual_handover m = {.target = command == ADMIN_STOP ? NODE_NONE : target};
        node_send(self, s->count, MANUAL_HANDOVER, &m);
    }
    if (command != ADMIN_STOP)
        return;
    if (leads) {
        node_step_down(self, s->epoch, STEP_DOWN_STOP);
        s->primary = NODE_NONE;
    }
    node_exit(self);
}

static struct node_view view(const void *state)
{
    const struct manual_failover_state *s = state;
    return (struct node_view){.role = s->primary == s->self ? ROLE_LEADER : ROLE_FOLLOWER,
                              .leader = s->primary,
                              .voted_for = NODE_NONE,
                              .term = s->epoch};
}

static size_t state_size(const void *, unsigned nodes)
{
    return sizeof(struct manual_failover_state) + nodes * sizeof(uint32_t);
}

static unsigned services(const void *)
{
    return 1;
}

static const char *check(const void *config, unsigned, const char **option)
{
    const struct manual_failover_config *c = config;
    *option = "check_interval";
    if (c->check_interval <= 0)
        return "must be greater than 0";
    *option = "failures";
    return c->failures == 0 ? "must be at least 1" : NULL;
}

static sim_ns patience(const void *config, unsigned)
{
    const struct manual_failover_config *c = config;
    return sim_add(sim_times(c->check_interval, c->failures), c->reaction_time.max);
}

static sim_ns liveness_bound(const void *config, unsigned)
{
    const struct manual_failover_config *c = config;
    return sim_add(sim_times(c->check_interval, 2 * ((int64_t) c->failures + 2)),
                   sim_times(c->reaction_time.max, 2));
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_INTERVAL, .time.option = "check_interval"},
    {.rule = TIMING_END},
};

static const struct timer_words timer_words[] = {
    {.timer = "reaction", .event = "the operator acted"},
    {.timer = "check", .event = "the monitoring checked the leader", .polls = true},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
};

/* ---- Facts ----------------------------------------------------------------------------------- */

static const struct technique_note technique_notes[] = {
    NOTES_OF_BASELINES,
    {"randomized_timeouts", TECHNIQUE_BUILT_IN, "reaction_time is a range"},
    NOTE_NO_QUORUM_TWO_PRIMARIES,
    NOTE_NO_VOTE_TO_ASK_FOR,
    NOTE_TRANSFERS_TO_ANY_NODE,
    NOTE_NO_QUORUM_FOR_LEASE,
    {0},
};

static const struct wait_rule waits[] = {
    {"reaction", "the operator needed {reaction_time}", LENGTH_FIXED},
    {"check", "the monitoring checked the leader every {check_interval}", .repeats = true},
    {0},
};

static const struct algorithm_facts facts = {
    .techniques = technique_notes,
    .waits = waits,
};

const struct algorithm manual_failover_algorithm = {
    .name = "manual_failover",
    .title = "Manual failover",
    .about
    = "If the primary does not answer, the monitoring pages an operator. After a reaction time, "
      "the operator names another primary.",
    .origin = "operators",
    .source = "common practice before a failover is automated",
    .tolerates = "crashes, if an operator is available; a partition causes two primaries",
    .failover_is = "mostly the operator's reaction time (option reaction_time)",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct manual_failover_config),
    .messages = messages,
    .message_count = MANUAL_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,
    .durable_size = sizeof(struct manual_durable),
    .promises = EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_DURABLE_STORAGE | ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .service_title = "operator",
    .services = services,
    .check = check,
    .patience = patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .view = view,
    .needs = needs_nobody,
    .timing = timing,
    .obeys = OBEYS_TRANSFER,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .facts = &facts,
};
