#include "analysis/rate/leaders.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/interrupt.h"
#include "analysis/rate/stalls.h"
#include "analysis/runner/batch.h"
#include "analysis/runner/runtime.h"

static constexpr unsigned TRIALS_MAX = 400;
static constexpr unsigned TRIALS_MIN = 40;
static constexpr unsigned TRIALS_PER_BATCH = 20;
static constexpr double SHARE_MIN = 0.1;     /* of the trials, in which a group must lead */
static constexpr double STANDARD_ERRORS = 2; /* a share that is farther from it is clear */
static constexpr uint64_t TRIAL_EVENTS_MAX = 1'000'000;
static constexpr uint64_t SURVEY_EVENTS = 1'000'000; /* then it begins no further batch */
static constexpr unsigned ATTEMPTS_MAX = 64;
static constexpr unsigned CRASH_COST = 3; /* of a crash, in starts */
static constexpr unsigned AGEING_PASSES = 2;
static constexpr sim_ns AGEING_UNITS_MAX = 6; /* of a pass */

/* ---- Members that are alike ------------------------------------------------------------------ */

static uint64_t mixed(uint64_t a, uint64_t b)
{
    return rng_stream(a, RNG_SWARM, b, 0).state_high;
}

/* Adds instead of mixing, because the machines of `pause: all` each have a source of their own. */
static void sign_selected(uint64_t *signatures, const struct scenario *s, struct selector selector,
                          uint64_t key)
{
    for (const struct selector_item *item = selector.items; item < selector.items + selector.count;
         item++) {
        if (item->kind == SELECTOR_NODE && item->index < s->nodes)
            signatures[item->index] += mixed(key, selector.count);
        for (node_id id = 0; item->kind == SELECTOR_REGION && id < s->nodes; id++)
            if (s->region_of[id] == item->index)
                signatures[id] += mixed(key, selector.count);
    }
}

static void sign_fault(uint64_t *signatures, const struct scenario *s,
                       const struct fault_arguments *a, uint64_t entry)
{
    const struct selector selectors[]
        = {a->target, a->from, a->to, a->between.ends[0], a->between.ends[1], a->groups.of};
    uint64_t place = 0;
    for (; place < sizeof selectors / sizeof *selectors; place++)
        if (selectors[place].count > 0)
            sign_selected(signatures, s, selectors[place], mixed(entry, place));
    for (uint32_t i = 0; i < a->groups.count && a->groups.listed != NULL; i++)
        sign_selected(signatures, s, a->groups.listed[i], mixed(entry, place + i));
}

/* Members are alike if they have the same links, stalls, machine and options. So regions that
 * differ in none of these share one estimate. Returns NULL if all members are alike. */
static uint64_t *signatures_of(const struct rate_model *m, struct arena *arena)
{
    const struct everyday *e = &m->everyday;
    const struct scenario *s = e->written;
    uint64_t *signatures = arena_array(arena, s->nodes, sizeof *signatures);
    struct rng random = rng_stream(0, RNG_SWARM, 0, 0);
    struct sampled_cluster c;
    cluster_open(&c, m, &random, 0);
    for (node_id id = 0; id < s->nodes; id++) {
        const bool has_own_machine = s->machines != NULL && s->machines[id] != NULL;
        const bool is_unique = has_own_machine || s->configs[id] != s->config;
        const uint32_t links = c.world != NULL ? world_link_class(c.world, id) : 0;
        signatures[id] = mixed(links, is_unique ? id + 1 : 0);
    }
    (void) cluster_close(&c);
    for (uint32_t i = 0; i < e->lasting_count; i++)
        sign_fault(signatures, s, &e->lasting[i].arguments, UINT64_MAX - i);
    for (uint32_t i = 0; i < e->source_count; i++)
        sign_fault(signatures, s, &e->sources[i].fault.arguments, e->sources[i].entry);
    for (node_id id = 1; id < s->nodes; id++)
        if (signatures[id] != signatures[0])
            return signatures;
    return NULL;
}

static void name_group(struct leader_group *g, const struct leaders *l, const struct scenario *s)
{
    node_id first = 0, second = NODE_NONE;
    while (l->signatures[first] != g->signature)
        first++;
    const uint32_t region = s->region_count > 0 ? s->region_of[first] : NODE_NONE;
    bool is_region = region != NODE_NONE && strlen(s->regions[region].name) < sizeof g->name;
    unsigned members = 0;
    for (node_id id = 0; id < s->nodes; id++) {
        const bool belongs = l->signatures[id] == g->signature;
        is_region = is_region && belongs == (s->region_of[id] == region);
        if (belongs && members++ == 1)
            second = id;
    }
    if (is_region)
        snprintf(g->name, sizeof g->name, "%s", s->regions[region].name);
    else if (members == 2)
        snprintf(g->name, sizeof g->name, "n%u or n%u", first + 1, second + 1);
    else
        snprintf(g->name, sizeof g->name, "n%u%s", first + 1, members > 1 ? " or its like" : "");
}

/* ---- Who leads ------------------------------------------------------------------------------- */

struct winner {
    node_id member; /* or NODE_NONE */
    bool is_deposed;
};

/* A leader that a false failover deposes at once has led, too; it is the worst kind. */
static struct winner winner_of(const struct sampled_cluster *c)
{
    const bool is_deposed = c->log.state.failover_count > 0 && c->log.state.deposed != NODE_NONE;
    return (struct winner){is_deposed ? c->log.state.deposed : cluster_leader(c), is_deposed};
}

static void crash_leader(struct sampled_cluster *c)
{
    draw_log_forget(&c->log, cluster_now(c));
    cluster_crash_leader(c);
}

struct leader_trial {
    const struct rate_model *model;
    unsigned number;
    struct winner at_start, after_crash;
    uint64_t events;
};

static void simulate_trial(void *context)
{
    struct leader_trial *t = context;
    struct rng random
        = rng_stream(0, RNG_SWARM, rng_key("leaders", sizeof "leaders" - 1), t->number);
    struct sampled_cluster c;
    cluster_open(&c, t->model, &random, TRIAL_EVENTS_MAX);
    cluster_settle(&c);
    t->at_start = winner_of(&c);
    t->after_crash = (struct winner){.member = NODE_NONE};
    if (cluster_leader(&c) != NODE_NONE) {
        crash_leader(&c);
        t->after_crash = winner_of(&c);
    }
    t->events = cluster_close(&c);
}

static bool run_trial(void *context, size_t number, struct failure *failure)
{
    run_in_runtime(simulate_trial, (struct leader_trial *) context + number);
    return !interrupt_came() || run_failed(failure);
}

static struct leader_group *group_of(struct leaders *l, node_id member, struct arena *arena)
{
    for (struct leader_group *g = l->groups; g != NULL && g < l->groups + l->count; g++)
        if (g->signature == l->signatures[member])
            return g;
    ARRAY_APPEND(arena, l->groups, l->count,
                 (struct leader_group){.signature = l->signatures[member]});
    return &l->groups[l->count - 1];
}

static void count_trial(struct leaders *l, const struct leader_trial *t, struct arena *arena)
{
    l->events += t->events;
    if (t->at_start.member == NODE_NONE)
        return;
    struct leader_group *first = group_of(l, t->at_start.member, arena);
    first->at_start++;
    first->trials++;
    first->deposed += t->at_start.is_deposed;
    if (t->after_crash.member == NODE_NONE)
        return;
    struct leader_group *later = group_of(l, t->after_crash.member, arena);
    later->after_crash++;
    later->trials += later->signature != l->signatures[t->at_start.member];
    later->deposed += t->after_crash.is_deposed;
}

/* How far the group's share lies above SHARE_MIN, in standard errors. */
static double excess_share(const struct leader_group *g, unsigned trials)
{
    return (g->trials - SHARE_MIN * trials) / sqrt(SHARE_MIN * (1 - SHARE_MIN) * trials);
}

/* After TRIALS_MIN, a group that has never led is clearly too rare. */
static bool is_clear(const struct leaders *l, unsigned trials)
{
    bool all_are_clear = trials >= TRIALS_MIN;
    for (unsigned i = 0; i < l->count; i++)
        all_are_clear &= fabs(excess_share(&l->groups[i], trials)) >= STANDARD_ERRORS;
    return all_are_clear || trials >= TRIALS_MAX || l->events >= SURVEY_EVENTS;
}

/* In doubt, a group counts. */
static void keep_frequent_groups(struct leaders *l, unsigned trials)
{
    unsigned most = 0, kept = 0;
    for (unsigned i = 1; i < l->count; i++)
        most = l->groups[i].trials > l->groups[most].trials ? i : most;
    for (unsigned i = 0; i < l->count; i++)
        if (i == most || excess_share(&l->groups[i], trials) > -STANDARD_ERRORS)
            l->groups[kept++] = l->groups[i];
    l->count = kept;
}

bool leaders_find(struct leaders *l, const struct rate_model *m, unsigned jobs, struct arena *arena,
                  struct failure *failure)
{
    *l = (struct leaders){.signatures = signatures_of(m, arena)};
    unsigned done = 0;
    for (; l->signatures != NULL && !is_clear(l, done); done += TRIALS_PER_BATCH) {
        struct leader_trial trials[TRIALS_PER_BATCH];
        for (unsigned i = 0; i < TRIALS_PER_BATCH; i++)
            trials[i] = (struct leader_trial){m, .number = done + i};
        if (!batch_run_tasks(
                &(struct batch_tasks){run_trial, trials, TRIALS_PER_BATCH, .jobs = jobs}, failure))
            return false;
        for (unsigned i = 0; i < TRIALS_PER_BATCH; i++)
            count_trial(l, &trials[i], arena);
    }
    keep_frequent_groups(l, done);
    for (unsigned i = 0; i < l->count; i++)
        name_group(&l->groups[i], l, m->everyday.written);
    if (l->count == 0) {
        l->signatures = NULL;
        ARRAY_APPEND(arena, l->groups, l->count, (struct leader_group){});
    }
    return true;
}

/* ---- A cluster with such a leader ------------------------------------------------------------ */

/* Stalls shift a leader's timers against each other for good, so a fresh leader is not a usual
 * one. */
static void age_leader(struct sampled_cluster *c)
{
    const uint32_t count = c->model->everyday.source_count;
    const sim_ns unit = c->model->scale.unit;
    for (uint32_t i = 0; i < AGEING_PASSES * count && !c->has_ended; i++) {
        const sim_ns gap = count > AGEING_UNITS_MAX ? unit * AGEING_UNITS_MAX / count : unit;
        stalls_begin_short(&c->log, c->world, i % count);
        cluster_run(c, cluster_now(c) + rng_between(c->random, gap / 2, 3 * gap / 2));
    }
    cluster_settle(c);
    /* With regular gaps, a machine that has just had its stall is less likely to lead. So the
     * leader's next stall comes sooner than that of any machine. */
    stalls_draw_past(&c->log);
    for (sim_ns age = SIM_FOREVER; !c->has_ended && stalls_repeat_past(&c->log, c->world, &age);) {
        cluster_run(c, c->log.state.stalls_end);
        cluster_settle(c);
    }
}

static bool is_led_by(const struct sampled_cluster *c, const struct leaders *l, unsigned group)
{
    const node_id leader = cluster_leader(c);
    return l->signatures == NULL
           || (leader != NODE_NONE && l->signatures[leader] == l->groups[group].signature);
}

bool leaders_is_deposed(const struct sampled_cluster *c, const struct leaders *l, unsigned group)
{
    const struct leader_group *g = &l->groups[group];
    const struct winner winner = winner_of(c);
    return 2 * g->deposed > g->at_start + g->after_crash && winner.is_deposed
           && l->signatures[winner.member] == g->signature;
}

uint64_t leaders_open_cluster(struct sampled_cluster *c, const struct rate_model *m,
                              const struct leaders *l, unsigned group, struct rng *random,
                              uint64_t events_max)
{
    const struct leader_group *g = &l->groups[group];
    const bool needs_crash = g->at_start * CRASH_COST < g->after_crash;
    uint64_t discarded = 0;
    for (unsigned attempt = 1;; attempt++) {
        const bool is_last = attempt == ATTEMPTS_MAX || discarded > events_max;
        cluster_open(c, m, random, events_max);
        cluster_settle(c);
        if (needs_crash && !is_led_by(c, l, group))
            crash_leader(c);
        if (leaders_is_deposed(c, l, group))
            return discarded;
        if (is_last || is_led_by(c, l, group))
            age_leader(c);
        if (is_last || is_led_by(c, l, group))
            return discarded;
        discarded += cluster_close(c);
    }
}
