/* A primary and standbys, which have a line of succession. A standby checks the primary and the
 * nodes before it in the line. If all of them have missed several checks in a row, it promotes
 * itself. It asks nobody: so a standby that cannot reach a healthy primary becomes a second
 * primary. When two primaries meet again, the one with the older epoch steps down. */
#include "algorithms/health_check.h"
#include "algorithms/shared/family_facts.h"
#include "algorithms/shared/needs.h"
#include "algorithms/shared/succession.h"
#include "sim/words.h"

static const struct field options[] = {
    FIELD(struct health_check_config, check_interval, FIELD_DURATION, "1s",
          "time between two health checks of a node", "common practice of load balancers"),
    FIELD(struct health_check_config, failures, FIELD_COUNT, "3",
          "a node that misses this many checks in a row counts as dead", NULL),
    FIELD(struct health_check_config, failback, FIELD_BOOL, "false",
          "a node that comes before the primary in the line of succession takes over when it is "
          "back",
          NULL),
};

static const struct field check_fields[] = {
    MESSAGE_FIELD(struct health_check, epoch, FIELD_TERM),
    MESSAGE_FIELD(struct health_check, primary, FIELD_NODE),
};
static const struct field reply_fields[] = {
    MESSAGE_FIELD(struct health_check_reply, epoch, FIELD_TERM),
    MESSAGE_FIELD(struct health_check_reply, is_primary, FIELD_BOOL),
};
static const struct field promoted_fields[] = {
    MESSAGE_FIELD(struct health_promoted, epoch, FIELD_TERM),
};
static const struct message_kind messages[HEALTH_MESSAGE_COUNT] = {
    [HEALTH_CHECK] = MESSAGE("Check", struct health_check, check_fields, false),
    [HEALTH_CHECK_REPLY] = MESSAGE("CheckReply", struct health_check_reply, reply_fields, false),
    [HEALTH_PROMOTED] = MESSAGE("Promoted", struct health_promoted, promoted_fields, true),
    [HEALTH_RESIGNED] = MESSAGE("Resigned", struct health_promoted, promoted_fields, true),
};

static const char *const timers[] = {"check"};
static_assert(sizeof timers / sizeof *timers == HEALTH_TIMER_CHECK + 1, "each timer has a name");

static void send_to_all(struct health_check_state *s, struct node *self, unsigned kind,
                        const void *body)
{
    for (node_id id = 0; id < s->count; id++)
        if (id != s->self)
            node_send(self, id, kind, body);
}

/* ---- The primary ----------------------------------------------------------------------------- */

static void become_primary(struct health_check_state *s, struct node *self, uint64_t epoch)
{
    sim_assert(epoch > s->epoch);
    struct health_promoted m = {.epoch = epoch};
    s->epoch = epoch;
    s->primary = s->self;
    node_lead(self, epoch);
    send_to_all(s, self, HEALTH_PROMOTED, &m);
}

static void promote(struct health_check_state *s, struct node *self, enum campaign_reason why)
{
    sim_assert(s->primary != s->self);
    node_campaign(self, s->epoch + 1, why);
    become_primary(s, self, s->epoch + 1);
}

static void follow(struct health_check_state *s, struct node *self, uint64_t epoch, node_id primary)
{
    sim_assert(epoch >= s->epoch);
    sim_assert(primary < s->count);
    sim_assert(primary != s->self);
    if (s->primary == s->self)
        node_step_down(self, s->epoch, STEP_DOWN_HIGHER_TERM);
    s->epoch = epoch;
    s->primary = primary;
    s->rounds_without = 0;
    s->missed[primary] = 0;
    node_follow(self, epoch, primary);
}

/* Node `primary` is said to be the primary. A newer epoch wins; if the epochs are equal, the node
 * that comes first in the line of succession wins. */
static void hear_of_primary(struct health_check_state *s, struct node *self, uint64_t epoch,
                            node_id primary)
{
    sim_assert(primary != NODE_NONE);
    if (primary == s->self || primary == s->primary) {
        if (epoch > s->epoch && primary == s->primary && primary != s->self)
            follow(s, self, epoch, primary);
        return;
    }
    bool newer = epoch > s->epoch
                 || (epoch == s->epoch
                     && (s->primary == NODE_NONE || precedes_in_line(self, primary, s->primary)));
    if (!newer)
        return;
    follow(s, self, epoch, primary);
    if (s->config->failback && precedes_in_line(self, s->self, primary))
        promote(s, self, CAMPAIGN_TAKEOVER);
}

/* ---- Checks ---------------------------------------------------------------------------------- */

/* Whether this node checks node `id`. A primary checks all nodes, to find other primaries. A
 * standby checks the primary and the nodes before itself in the line; without a primary, it checks
 * all. */
static bool watches(const struct health_check_state *s, const struct node *self, node_id id)
{
    sim_assert(id < s->count);
    if (id == s->self)
        return false;
    return s->primary == s->self || s->primary == NODE_NONE || id == s->primary
           || precedes_in_line(self, id, s->self);
}

/* A check that has just been sent is not missed yet: its answer may be on the way. */
static bool is_dead(const struct health_check_state *s, const struct node *self, node_id id)
{
    sim_assert(id < s->count);
    sim_assert(s->config->failures > 0);
    const bool is_pending = node_monotonic(self) - s->checked_at < s->config->check_interval / 2;
    return s->missed[id] >= (uint64_t) s->config->failures + is_pending;
}

/* Whether all nodes before this one in the line of succession are dead. */
static bool is_next(const struct health_check_state *s, const struct node *self)
{
    sim_assert(s->primary == NODE_NONE);
    for (node_id id = 0; id < s->count; id++)
        if (id != s->self && precedes_in_line(self, id, s->self) && !is_dead(s, self, id))
            return false;
    return true;
}

static void send_checks(struct health_check_state *s, struct node *self)
{
    sim_assert(s->config->check_interval > 0);
    struct health_check m = {.epoch = s->epoch, .primary = s->primary};
    for (node_id id = 0; id < s->count; id++) {
        if (!watches(s, self, id))
            continue;
        s->missed[id] += s->missed[id] < UINT32_MAX;
        node_send(self, id, HEALTH_CHECK, &m);
    }
    s->checked_at = node_monotonic(self);
    node_set_timer(self, HEALTH_TIMER_CHECK, s->config->check_interval);
}

static void forget_primary(struct health_check_state *s, struct node *self)
{
    sim_assert(s->primary != NODE_NONE);
    sim_assert(s->primary != s->self);
    s->primary = NODE_NONE;
    s->rounds_without = s->config->failures;
    node_follow(self, s->epoch, NODE_NONE);
}

static void on_timer(void *state, struct node *self, unsigned)
{
    struct health_check_state *s = state;
    if (s->primary != NODE_NONE && s->primary != s->self && is_dead(s, self, s->primary))
        forget_primary(s, self);
    if (s->primary == NODE_NONE) {
        if (s->rounds_without >= s->config->failures && is_next(s, self))
            promote(s, self, CAMPAIGN_TIMEOUT);
        else
            s->rounds_without++;
    }
    send_checks(s, self);
}

/* Another node knows an epoch without a primary. It will not follow a primary of an older epoch. So
 * a primary must take a newer epoch. */
static void hear_of_epoch(struct health_check_state *s, struct node *self, uint64_t epoch)
{
    if (epoch <= s->epoch)
        return;
    if (s->primary == s->self)
        become_primary(s, self, epoch + 1);
    else if (s->primary == NODE_NONE)
        s->epoch = epoch;
}

static void on_check(struct health_check_state *s, struct node *self, node_id from,
                     const struct health_check *m)
{
    sim_assert(from != s->self);
    if (m->primary != NODE_NONE)
        hear_of_primary(s, self, m->epoch, m->primary);
    else
        hear_of_epoch(s, self, m->epoch);
    struct health_check_reply reply = {.epoch = s->epoch, .is_primary = s->primary == s->self};
    node_send(self, from, HEALTH_CHECK_REPLY, &reply);
}

static void on_resigned(struct health_check_state *s, struct node *self, node_id from)
{
    sim_assert(from != s->self);
    s->missed[from] = UINT32_MAX; /* it exits now, so it counts as dead at once */
    if (s->primary != from)
        return;
    forget_primary(s, self);
    if (is_next(s, self))
        promote(s, self, CAMPAIGN_TRANSFER);
}

static void on_message(void *state, struct node *self, const struct message *m)
{
    struct health_check_state *s = state;
    switch ((enum health_check_message) m->kind) {
    case HEALTH_CHECK:
        on_check(s, self, m->from, m->body);
        return;
    case HEALTH_CHECK_REPLY: {
        const struct health_check_reply *reply = m->body;
        /* If the primary has restarted and is no longer primary, it fails the check. */
        if (reply->is_primary || m->from != s->primary)
            s->missed[m->from] = 0;
        if (reply->is_primary)
            hear_of_primary(s, self, reply->epoch, m->from);
        return;
    }
    case HEALTH_PROMOTED:
        hear_of_primary(s, self, ((const struct health_promoted *) m->body)->epoch, m->from);
        return;
    case HEALTH_RESIGNED:
        on_resigned(s, self, m->from);
        return;
    case HEALTH_MESSAGE_COUNT:
        break;
    }
    sim_unreachable();
}

/* ---- Start and stop -------------------------------------------------------------------------- */

static void on_start(void *state, struct node *self, const void *config, const void *)
{
    struct health_check_state *s = state;
    s->config = config;
    s->self = node_self(self);
    s->count = node_count(self);
    s->primary = NODE_NONE;
    node_follow(self, 0, NODE_NONE);
    send_checks(s, self);
    const sim_ns interval = s->config->check_interval;
    node_set_timer(self, HEALTH_TIMER_CHECK, interval - node_phase(self, interval));
}

static void on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct health_check_state *s = state;
    /* the line of succession decides who is next */
    if (command != ADMIN_STOP)
        return;
    if (s->primary == s->self) {
        struct health_promoted m = {.epoch = s->epoch};
        node_step_down(self, s->epoch, STEP_DOWN_STOP);
        s->primary = NODE_NONE;
        send_to_all(s, self, HEALTH_RESIGNED, &m);
    }
    node_exit(self);
}

static struct node_view view(const void *state)
{
    const struct health_check_state *s = state;
    return (struct node_view){.role = s->primary == s->self ? ROLE_LEADER : ROLE_FOLLOWER,
                              .leader = s->primary,
                              .voted_for = NODE_NONE,
                              .term = s->epoch};
}

static size_t state_size(const void *, unsigned nodes)
{
    return sizeof(struct health_check_state) + nodes * sizeof(uint32_t);
}

static const char *check(const void *config, unsigned, const char **option)
{
    const struct health_check_config *c = config;
    *option = "check_interval";
    if (c->check_interval <= 0)
        return "must be greater than 0";
    *option = "failures";
    return c->failures == 0 ? "must be at least 1" : NULL;
}

static sim_ns patience(const void *config, unsigned)
{
    const struct health_check_config *c = config;
    return sim_times(c->check_interval, c->failures);
}

/* First, the standbys must notice which nodes are dead, or two primaries must meet. */
static sim_ns liveness_bound(const void *config, unsigned)
{
    const struct health_check_config *c = config;
    return sim_times(c->check_interval, 3 * ((int64_t) c->failures + 2));
}

static const struct timing_advice timing[] = {
    {.rule = TIMING_INTERVAL, .time.option = "check_interval"},
    {.rule = TIMING_END},
};

static const struct timer_words timer_words[] = {
    {.timer = "check", .event = "{node} checked the other members", .detects = true, .polls = true},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
    .silence = "{node} got no answer from the leader for {failures} times {check_interval}.",
};

/* ---- Facts ----------------------------------------------------------------------------------- */

static const struct technique_note technique_notes[] = {
    NOTES_OF_BASELINES,
    {"randomized_timeouts", TECHNIQUE_UNFIT,
     "only the next standby in the line of succession promotes itself"},
    NOTE_NO_QUORUM_TWO_PRIMARIES,
    NOTE_NO_VOTE_TO_ASK_FOR,
    {"leadership_transfer", TECHNIQUE_UNFIT,
     "the line of succession decides who leads; manual_failover has transfers"},
    NOTE_NO_QUORUM_FOR_LEASE,
    {0},
};

static const struct wait_rule waits[] = {
    {"check", WAITED_FOR("{check_interval} × {failures}"), .repeats = true, .most = 250},
    {0},
};

static const struct timing_fact timing_facts[] = {
    {.name = "check_interval"},
    {"failures", .sensible = "2..10"},
    {0},
};

static const struct algorithm_facts facts = {
    .techniques = technique_notes,
    .waits = waits,
    .timing = timing_facts,
};

const struct algorithm health_check_algorithm = {
    .name = "health_check",
    .title = "Health checks",
    .about
    = "Standbys check the primary. If it misses several checks in a row, the next standby in "
      "line promotes itself without asking the others.",
    .origin = "keepalived, load balancers",
    .source = "common practice, similar to keepalived and load balancers",
    .tolerates = "crashes; a partition causes two primaries",
    .tunable = "check_interval",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct health_check_config),
    .messages = messages,
    .message_count = HEALTH_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = sizeof timers / sizeof *timers,
    .words = &words,
    .promises = EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_CLEAN_CUT,
    .state_size = state_size,
    .check = check,
    .all_to_all = true,
    .patience = patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .view = view,
    .needs = needs_nobody,
    .timing = timing,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .facts = &facts,
};
