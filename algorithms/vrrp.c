/* Follows keepalived 2.4.3. Differs from it:
 * - VRRP does not number its masters, but Conclave's reports need a number. So routers count them,
 *   and tell a master that does not know the latest number. No router decides anything by it.
 * - A router tracks at most one script, which takes no time.
 * - Sync groups, authentication and gratuitous ARP are not modelled. All clients learn
 *   about a new master at once.
 *
 * VRRP gives an address to one of several routers. Only the master speaks. Each backup waits for
 * the master's advertisements, and routers with a higher priority wait for a shorter time. Nobody
 * votes, so a backup that cannot hear a healthy master becomes a second one. Of two masters that
 * hear each other, the one with the lower priority gives up. Names in parentheses are functions in
 * keepalived's vrrp.c; RFC 5798, 6.4 has the same states. */
#include "algorithms/vrrp.h"
#include "algorithms/shared/family_facts.h"
#include "algorithms/shared/needs.h"
#include "sim/words.h"

static const char *const version_words[] = {"2", "3", NULL};

static const struct field options[] = {
    FIELD(struct vrrp_config, advert_int, FIELD_DURATION, "1s",
          "time between two advertisements of the master; whole seconds with version 2",
          "keepalived advert_int"),
    FIELD(struct vrrp_config, down_timer_adverts, FIELD_COUNT, "3",
          "a backup takes over if it hears nothing for this many advertisements and its skew: "
          "(256 - priority) / 256 of a second, or of advert_int with version 3. The priority comes "
          "from cluster.priorities, from 1 to 255; without one, it is 100",
          "keepalived down_timer_adverts; RFC 5798, 6.1"),
    FIELD_WORDS(struct vrrp_config, version, FIELD_CHOICE, "2", version_words,
                "version of VRRP. Routers with version 2 ignore a master with another advert_int; "
                "with version 3, they take over the master's advert_int",
                "keepalived vrrp_version; RFC 3768, RFC 5798"),
    FIELD(struct vrrp_config, preempt, FIELD_BOOL, "true",
          "a recovered router preempts a master with a lower priority",
          "keepalived nopreempt; RFC 5798, 6.1"),
    FIELD(struct vrrp_config, preempt_delay, FIELD_DURATION, "0s",
          "how long a router accepts a master with a lower priority before it takes over",
          "keepalived preempt_delay"),
    FIELD(struct vrrp_config, track_script, FIELD_BOOL, "false",
          "a script checks the local service, and the fault `unhealthy` makes it fail. Without a "
          "bonus or a penalty, the router then releases the virtual IP (state FAULT)",
          "keepalived track_script"),
    FIELD(struct vrrp_config, script_interval, FIELD_DURATION, "1s",
          "time between two runs of the script", "keepalived vrrp_script: interval"),
    FIELD(struct vrrp_config, script_fall, FIELD_COUNT, "1",
          "the script counts as failed after this many failures in a row",
          "keepalived vrrp_script: fall"),
    FIELD(struct vrrp_config, script_rise, FIELD_COUNT, "1",
          "the script passes again after this many successes in a row",
          "keepalived vrrp_script: rise"),
    FIELD(struct vrrp_config, script_bonus, FIELD_COUNT, "0",
          "the priority is this much higher while the script passes",
          "keepalived vrrp_script: a positive weight"),
    FIELD(struct vrrp_config, script_penalty, FIELD_COUNT, "0",
          "the priority is this much lower while the script fails",
          "keepalived vrrp_script: a negative weight"),
};

static const struct field advertisement_fields[] = {
    MESSAGE_FIELD(struct vrrp_advertisement, number, FIELD_TERM),
    MESSAGE_FIELD(struct vrrp_advertisement, priority, FIELD_COUNT),
    MESSAGE_FIELD(struct vrrp_advertisement, advert_int, FIELD_DURATION),
};
static const struct field newer_fields[] = {
    MESSAGE_FIELD(struct vrrp_newer_master, number, FIELD_TERM),
};
static const struct message_kind messages[VRRP_MESSAGE_COUNT] = {
    [VRRP_ADVERTISEMENT]
    = MESSAGE("Advertisement", struct vrrp_advertisement, advertisement_fields, false),
    [VRRP_NEWER_MASTER] = MESSAGE("NewerMaster", struct vrrp_newer_master, newer_fields, false),
};

static const char *const timers[] = {"master down", "advertisement", "script"};
static_assert(sizeof timers / sizeof *timers == VRRP_TIMER_COUNT, "each timer has a name");

/* ---- Timers ---------------------------------------------------------------------------------- */

/* VRRP_TIMER_SKEW */
static sim_ns skew(const struct vrrp *v)
{
    sim_assert(v->priority <= VRRP_PRIORITY_OWNER);
    sim_ns whole = v->config->version == VRRP_VERSION_3 ? v->master_advert_int : SECOND;
    return sim_times(whole, 256 - (int64_t) v->priority) / 256;
}

static void take_over_after(struct vrrp *v, struct node *self, sim_ns wait)
{
    v->master_down_at = sim_add(node_monotonic(self), wait);
    node_set_timer(self, VRRP_TIMER_MASTER_DOWN, wait > 0 ? wait : 0);
}

/* VRRP_MS_DOWN_TIMER */
static void wait_for_master(struct vrrp *v, struct node *self)
{
    sim_ns adverts = sim_times(v->master_advert_int, v->config->down_timer_adverts);
    sim_assert(v->master != v->self);
    take_over_after(v, self, sim_add(adverts, skew(v)));
}

/* ---- Masters --------------------------------------------------------------------------------- */

static void advertise(const struct vrrp *v, struct node *self, uint32_t priority)
{
    struct vrrp_advertisement m
        = {.number = v->number, .priority = priority, .advert_int = v->config->advert_int};
    sim_assert(v->config->advert_int > 0);
    for (node_id id = 0; id < node_count(self); id++)
        if (id != v->self)
            node_send(self, id, VRRP_ADVERTISEMENT, &m);
}

static void lead(struct vrrp *v, struct node *self, enum campaign_reason why)
{
    v->number++;
    v->master = v->self;
    node_campaign(self, v->number, why);
    node_lead(self, v->number);
    sim_assert(v->number > 0);
}

/* vrrp_state_master_tx(). A real first master has been running for any time, so the seed draws the
 * phase of its advertisements. */
static void become_master(struct vrrp *v, struct node *self)
{
    sim_assert(v->master != v->self);
    lead(v, self, v->reason);
    v->preempt_at = 0;
    advertise(v, self, v->priority);
    const sim_ns interval = v->config->advert_int;
    const sim_ns phase = v->number == 1 ? node_phase(self, interval) : 0;
    node_set_timer(self, VRRP_TIMER_ADVERT, interval - phase);
}

static void follow(struct vrrp *v, struct node *self, node_id master, uint64_t number)
{
    sim_assert(master != v->self);
    if (v->master == v->self) {
        node_step_down(self, v->number, STEP_DOWN_HIGHER_TERM);
        node_clear_timer(self, VRRP_TIMER_ADVERT);
    } else if (v->master == master && number <= v->number) {
        return;
    }
    v->master = master;
    v->number = number > v->number ? number : v->number;
    node_follow(self, v->number, master);
}

/* Equal priorities: the higher address wins, which here is the higher number of the node. */
static bool outranks(const struct vrrp *v, node_id from, uint32_t priority)
{
    sim_assert(from != v->self);
    return priority != v->priority ? priority > v->priority : from > v->self;
}

/* vrrp_state_master_rx() */
static void master_receives(struct vrrp *v, struct node *self, node_id from,
                            const struct vrrp_advertisement *m)
{
    sim_assert(v->master == v->self);
    if (m->priority > 0 && outranks(v, from, m->priority)) {
        v->master_advert_int = m->advert_int;
        v->reason = CAMPAIGN_TIMEOUT;
        follow(v, self, from, m->number);
        wait_for_master(v, self);
        return;
    }
    if (m->number >= v->number) { /* this router is the only master again */
        v->number = m->number;
        lead(v, self, CAMPAIGN_TAKEOVER);
    }
    advertise(v, self, v->priority);
}

/* ---- Backups --------------------------------------------------------------------------------- */

/* The state FAULT: a script without a weight has failed. */
static bool is_in_fault(const struct vrrp *v)
{
    return v->script_failed && v->config->script_bonus == 0 && v->config->script_penalty == 0;
}

/* A master with a lower priority is accepted without `preempt`, and during preempt_delay. */
static bool accepts(struct vrrp *v, const struct node *self, uint32_t priority)
{
    sim_ns now = node_monotonic(self), delay = v->config->preempt_delay;
    if (priority >= v->priority) {
        v->preempt_at = 0;
        return true;
    }
    if (!v->config->preempt)
        return true;
    if (delay > 0 && v->preempt_at == 0)
        v->preempt_at = sim_add(now, delay);
    return delay > 0 && v->preempt_at > now;
}

/* Notes an advertisement. Returns whether two masters advertise in turn at their usual pace,
 * because one cannot hear the other. Neither takes over then, so neither needs a new number. */
static bool hears_two_masters(struct vrrp *v, const struct node *self, node_id from)
{
    const sim_ns now = node_monotonic(self), silence = now - v->rival_heard_at;
    const sim_ns interval = v->master_advert_int;
    const bool takes_turns = from != v->master && from == v->rival && silence > interval / 2
                             && silence < sim_times(interval, v->config->down_timer_adverts);
    if (from != v->master) {
        v->rival = v->master;
        v->rival_heard_at = v->master_heard_at;
    }
    v->master_heard_at = now;
    return takes_turns;
}

/* vrrp_state_backup(). After an advertisement that does not count, the wait goes on. A router in
 * the state FAULT waits for nothing; it notes the master only for Conclave's reports. */
static void backup_receives(struct vrrp *v, struct node *self, node_id from,
                            const struct vrrp_advertisement *m)
{
    sim_assert(v->master != v->self);
    if (m->priority == 0) { /* the master has stopped */
        v->reason = CAMPAIGN_TRANSFER;
        follow(v, self, NODE_NONE, m->number);
        if (!is_in_fault(v))
            take_over_after(v, self, skew(v));
        return;
    }
    const bool has_rival = hears_two_masters(v, self, from);
    follow(v, self, from, m->number);
    if (m->number < v->number && !has_rival)
        node_send(self, from, VRRP_NEWER_MASTER, &(struct vrrp_newer_master){v->number});
    if (is_in_fault(v))
        return;
    if (!accepts(v, self, m->priority)) {
        v->reason = CAMPAIGN_TAKEOVER;
        return;
    }
    v->reason = CAMPAIGN_TIMEOUT;
    v->master_advert_int = m->advert_int;
    wait_for_master(v, self);
}

/* All routers start as backups. Only the owner of the address leads at once. */
static void come_up(struct vrrp *v, struct node *self)
{
    v->master_advert_int = v->config->advert_int;
    v->reason = CAMPAIGN_TIMEOUT;
    v->preempt_at = 0;
    if (v->priority == VRRP_PRIORITY_OWNER)
        take_over_after(v, self, MICROSECOND);
    else
        wait_for_master(v, self);
}

/* ---- The script: vrrp_track.c ---------------------------------------------------------------- */

static int32_t limited(int32_t priority, int32_t most)
{
    return priority < 1 ? 1 : priority > most ? most : priority;
}

/* process_script_update_priority(). The owner of the address ignores a script with a weight. */
static struct health_rule health_rule(const void *config, int32_t given)
{
    const struct vrrp_config *c = config;
    const int32_t base = given == 0 ? VRRP_PRIORITY_DEFAULT : limited(given, VRRP_PRIORITY_OWNER);
    struct health_rule rule = {HEALTH_IGNORED, "track_script", base, base, c->preempt};
    if (!c->track_script)
        return rule;
    if (c->script_bonus == 0 && c->script_penalty == 0) {
        rule.reaction = HEALTH_WITHDRAWS;
        return rule;
    }
    rule.reaction = HEALTH_RANKS_LOWER;
    rule.option = c->script_bonus > 0 ? "script_bonus" : "script_penalty";
    if (base != VRRP_PRIORITY_OWNER) {
        rule.rank = limited(base + (int32_t) c->script_bonus, VRRP_PRIORITY_OWNER - 1);
        rule.failed_rank = limited(base - (int32_t) c->script_penalty, VRRP_PRIORITY_OWNER - 1);
    }
    return rule;
}

static uint32_t priority_of(const struct vrrp *v, const struct node *self)
{
    const struct health_rule rule = health_rule(v->config, node_priority(self, v->self));
    return (uint32_t) (v->script_failed ? rule.failed_rank : rule.rank);
}

/* Priority 0 tells the backups that they need not wait. */
static void give_address_up(struct vrrp *v, struct node *self, enum step_down_reason why)
{
    if (v->master != v->self)
        return;
    node_step_down(self, v->number, why);
    v->master = NODE_NONE;
    advertise(v, self, 0);
}

/* vrrp_script_child_thread(). A new priority moves the end of a backup's wait by the change of its
 * skew (vrrp_set_effective_priority()). */
static void run_script(struct vrrp *v, struct node *self)
{
    const struct vrrp_config *c = v->config;
    const bool fails = !node_is_healthy(self), was_in_fault = is_in_fault(v);
    const sim_ns old_skew = skew(v);
    node_set_timer(self, VRRP_TIMER_SCRIPT, c->script_interval);
    v->other_results = fails == v->script_failed ? 0 : v->other_results + 1;
    if (v->other_results < (fails ? c->script_fall : c->script_rise))
        return;
    v->other_results = 0;
    v->script_failed = fails;
    v->priority = priority_of(v, self);
    if (is_in_fault(v)) {
        give_address_up(v, self, STEP_DOWN_TRANSFER);
        node_clear_timer(self, VRRP_TIMER_ADVERT);
        node_clear_timer(self, VRRP_TIMER_MASTER_DOWN);
    } else if (was_in_fault) {
        come_up(v, self);
    } else if (v->master != v->self) {
        take_over_after(v, self, v->master_down_at - node_monotonic(self) + skew(v) - old_skew);
    }
}

/* ---- Callbacks ------------------------------------------------------------------------------- */

/* The first run of the script decides, whatever `fall` and `rise` say (vrrp_init_script()). */
static void on_start(void *state, struct node *self, const void *config, const void *)
{
    struct vrrp *v = state;
    v->config = config;
    v->self = node_self(self);
    v->master = v->rival = NODE_NONE;
    v->script_failed = v->config->track_script && !node_is_healthy(self);
    v->priority = priority_of(v, self);
    sim_assert(v->priority > 0);
    node_follow(self, 0, NODE_NONE);
    if (!is_in_fault(v))
        come_up(v, self);
    const sim_ns interval = v->config->script_interval;
    if (v->config->track_script)
        node_set_timer(self, VRRP_TIMER_SCRIPT, interval - node_phase(self, interval));
}

static void on_message(void *state, struct node *self, const struct message *message)
{
    struct vrrp *v = state;
    if (message->kind == VRRP_NEWER_MASTER) {
        const struct vrrp_newer_master *m = message->body;
        if (v->master != v->self || m->number < v->number)
            return;
        v->number = m->number;
        lead(v, self, CAMPAIGN_TAKEOVER);
        return;
    }
    const struct vrrp_advertisement *m = message->body;
    sim_assert(message->kind == VRRP_ADVERTISEMENT);
    if (v->config->version == VRRP_VERSION_2 && m->advert_int != v->config->advert_int)
        return;
    if (v->master == v->self)
        master_receives(v, self, message->from, m);
    else
        backup_receives(v, self, message->from, m);
}

static void on_timer(void *state, struct node *self, unsigned timer)
{
    struct vrrp *v = state;
    if (timer == VRRP_TIMER_SCRIPT) {
        run_script(v, self);
        return;
    }
    if (timer == VRRP_TIMER_MASTER_DOWN) {
        become_master(v, self);
        return;
    }
    sim_assert(v->master == v->self);
    advertise(v, self, v->priority);
    node_set_timer(self, VRRP_TIMER_ADVERT, v->config->advert_int);
}

static void on_admin(void *state, struct node *self, enum admin_command command, node_id)
{
    struct vrrp *v = state;
    /* the priorities decide who is next */
    if (command != ADMIN_STOP)
        return;
    give_address_up(v, self, STEP_DOWN_STOP);
    node_exit(self);
}

static struct node_view view(const void *state)
{
    const struct vrrp *v = state;
    return (struct node_view){.role = v->master == v->self ? ROLE_LEADER : ROLE_FOLLOWER,
                              .leader = v->master,
                              .voted_for = NODE_NONE,
                              .term = v->number};
}

/* ---- What it declares ------------------------------------------------------------------------ */

static size_t state_size(const void *, unsigned)
{
    return sizeof(struct vrrp);
}

static const char *check(const void *config, unsigned, const char **option)
{
    const struct vrrp_config *c = config;
    *option = "advert_int";
    if (c->version == VRRP_VERSION_2 && (c->advert_int < SECOND || c->advert_int % SECOND != 0))
        return "must be whole seconds; or use version 3";
    if (c->advert_int < 10 * MILLISECOND)
        return "must be at least 10ms";
    *option = "down_timer_adverts";
    if (c->down_timer_adverts < 1 || c->down_timer_adverts > 100)
        return "must be from 1 to 100";
    *option = "script_interval";
    if (c->script_interval < MILLISECOND)
        return "must be at least 1ms";
    *option = c->script_fall < 1 ? "script_fall" : "script_rise";
    if (c->script_fall < 1 || c->script_rise < 1)
        return "must be at least 1";
    *option = c->script_bonus > VRRP_WEIGHT_MAX ? "script_bonus" : "script_penalty";
    if (c->script_bonus > VRRP_WEIGHT_MAX || c->script_penalty > VRRP_WEIGHT_MAX)
        return "must not change the priority by more than 253";
    *option = "script_interval";
    if (c->script_interval > SIM_FOREVER / 4 / ((int64_t) c->script_fall + c->script_rise))
        return "is too long for so many runs of the script";
    *option = "preempt_delay";
    return c->preempt_delay < 0 ? "must not be negative" : NULL;
}

static sim_ns patience(const void *config, unsigned)
{
    const struct vrrp_config *c = config;
    return sim_add(sim_times(c->advert_int, c->down_timer_adverts),
                   c->version == VRRP_VERSION_3 ? c->advert_int : SECOND);
}

/* First a backup takes over. Then a router with a higher priority may take the address back. */
static sim_ns liveness_bound(const void *config, unsigned nodes)
{
    const struct vrrp_config *c = config;
    const int64_t runs = c->track_script ? (int64_t) c->script_fall + c->script_rise : 0;
    return sim_add(sim_add(sim_times(patience(config, nodes), 3), c->preempt_delay),
                   sim_times(c->script_interval, runs));
}

static const struct timer_words timer_words[] = {
    {.timer = "master down", .detects = true},
    {.timer = "advertisement", .event = "{node} sent an advertisement"},
    {.timer = NULL},
};

static const struct algorithm_words words = {
    .timers = timer_words,
    .silence = "{node} accepted no advertisement for {down_timer_adverts} times {advert_int}.",
    .without_terms = true,
};

/* ---- Facts ----------------------------------------------------------------------------------- */

static const struct technique_note technique_notes[] = {
    {"fixed_timeouts", TECHNIQUE_BUILT_IN,
     "down_timer_adverts times advert_int, and a skew that depends on the priority"},
    {"randomized_timeouts", TECHNIQUE_UNFIT,
     "different priorities already make the backups wait for different times"},
    {"phi_accrual", TECHNIQUE_UNFIT, "the timeouts of VRRP do not adapt"},
    {"dynatune", TECHNIQUE_UNFIT, "the timeouts of VRRP do not adapt"},
    NOTE_NO_QUORUM_TWO_PRIMARIES,
    NOTE_NO_VOTE_TO_ASK_FOR,
    {"leadership_transfer", TECHNIQUE_UNFIT, "the priorities decide who leads"},
    {"handoff", TECHNIQUE_BUILT_IN,
     "a master that stops sends priority 0, and the next backup waits only for its skew"},
    NOTE_NO_QUORUM_FOR_LEASE,
    {"circuit_breaker", TECHNIQUE_UNFIT, "VRRP has no such protection"},
    {"priorities", TECHNIQUE_BUILT_IN, "the router with the highest priority leads"},
    {"load_aware", TECHNIQUE_UNFIT, "only the priorities decide who leads"},
    {0},
};

static const struct wait_rule waits[] = {
    {"master down", WAITED_FOR("{advert_int} × {down_timer_adverts}"), LENGTH_DRAWN},
    {"master down", WAITED_FOR("its skew time"), .with = WAIT_AFTER_HANDOVER},
    {"advertisement", WAITED_FOR("{advert_int}"), LENGTH_ONE_PERIOD},
    {0},
};

static const struct timing_fact timing_facts[] = {
    {"advert_int", .sensible = "1s..3s"},
    {"down_timer_adverts", .sensible = "3..10"},
    {"script_fall", .sensible = "1..10"},
    {"script_rise", "1..30",
     .cost = "a router whose service has recovered can take over only later"},
    {0},
};

static const struct algorithm_fix fixes[] = {
    {"track_script", "true", "a false alarm of the script causes a failover"},
    {0},
};

static const struct algorithm_facts facts = {
    .techniques = technique_notes,
    .waits = waits,
    .timing = timing_facts,
    .fixes = fixes,
    .tying_priority = VRRP_PRIORITY_DEFAULT,
    .splits_in_false_failovers = true,
};

const struct algorithm vrrp_algorithm = {
    .name = "vrrp",
    .title = "VRRP",
    .about = "The master of a virtual IP sends advertisements; if they stop, the backup with the "
             "highest priority takes over without a vote. Not modelled: sync groups, "
             "authentication, and the time until clients learn about a new master.",
    .origin = "keepalived; RFC 5798",
    .source = "keepalived 2.4.3: vrrp.c, vrrp_scheduler.c, vrrp.h; RFC 5798, section 6",
    .tolerates = "crashes; a partition causes two masters",
    .tunable = "advert_int preempt=false",
    .options = options,
    .option_count = sizeof options / sizeof *options,
    .config_size = sizeof(struct vrrp_config),
    .messages = messages,
    .message_count = VRRP_MESSAGE_COUNT,
    .timers = timers,
    .timer_count = VRRP_TIMER_COUNT,
    .words = &words,
    .promises = EVENTUAL_LEADER | EVENTUAL_AGREEMENT,
    .assumptions = ASSUMES_CLEAN_CUT,
    .machine_keeps_office = true,
    .state_size = state_size,
    .check = check,
    .patience = patience,
    .liveness_bound = liveness_bound,
    .on_start = on_start,
    .on_message = on_message,
    .on_timer = on_timer,
    .on_admin = on_admin,
    .view = view,
    .needs = needs_nobody,
    .health_rule = health_rule,
    .view_lacks = VIEW_VOTE | VIEW_LOG,
    .facts = &facts,
};
