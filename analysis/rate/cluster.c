#include "analysis/rate/cluster.h"

#include "analysis/base/interrupt.h"
#include "analysis/rate/stalls.h"
#include "analysis/record/origins.h"
#include "scenarios/language/language.h"
#include "sim/engine/run_end.h"

static constexpr sim_ns SETTLE_UNITS_MAX = 24;
static constexpr sim_ns FIRST_LEADER_UNITS_MAX = 200;
static constexpr sim_ns CRASH_UNITS = 4;
/* The work of making and of copying a world, in events. */
static constexpr uint64_t OPEN_EVENTS = 100;
static constexpr uint64_t EPISODE_EVENTS = 20;

static void take_draw(void *context, struct sampled_draw *draw)
{
    struct sampled_cluster *c = context;
    draw_log_take_sampled(&c->log, draw, world_now(c->world));
}

void cluster_open(struct sampled_cluster *c, const struct rate_model *model, struct rng *random,
                  uint64_t events_max)
{
    const uint64_t seed = rng_next(random);
    *c = (struct sampled_cluster){model,
                                  random,
                                  everyday_scenario(&model->everyday, seed),
                                  .sampler = {c, take_draw, model->samples_packets},
                                  .episode_events = OPEN_EVENTS,
                                  .events_max = events_max};
    draw_log_open(&c->log, model, random);
    const struct sim_memory memory = checkpoint_memory(&c->memory);
    const struct observer observer = draw_log_observer(&c->log);
    const struct world_options options
        = {.without_checks = true,
           .reports_broken_rules = plugin_file_of_scenario(c->scenario) != NULL,
           .without_hash = true};
    c->world = world_create(&memory, c->scenario, &observer, 1, &options);
    c->has_ended = c->world == NULL;
    if (c->world != NULL)
        world_use_sampler(c->world, &c->sampler, seed);
}

uint64_t cluster_close(struct sampled_cluster *c)
{
    const uint64_t events = c->world != NULL ? world_event_count(c->world) : 0;
    world_destroy(c->world);
    checkpoint_close(&c->memory);
    draw_log_close(&c->log);
    scenario_free(c->scenario);
    return events + c->episode_events;
}

sim_ns cluster_now(const struct sampled_cluster *c)
{
    return c->world != NULL ? world_now(c->world) : 0;
}

node_id cluster_leader(const struct sampled_cluster *c)
{
    const node_id newest = c->world != NULL ? world_newest_leader(c->world) : NODE_NONE;
    return newest != NODE_NONE && world_acts(c->world, newest) ? newest : NODE_NONE;
}

/* ---- Letting time pass ----------------------------------------------------------------------- */

static void run_world(struct sampled_cluster *c, sim_ns until)
{
    const uint64_t events_max
        = c->events_max > c->episode_events ? c->events_max - c->episode_events : 0;
    c->has_ended = world_run(c->world, until, events_max) != WORLD_RUNNING || interrupt_came();
}

void cluster_run(struct sampled_cluster *c, sim_ns until)
{
    while (!c->has_ended && cluster_now(c) < until) {
        const struct next_stall next = stalls_next(&c->log);
        run_world(c, next.at < until ? next.at : until);
        if (next.at < until && !c->has_ended)
            stalls_begin(&c->log, c->world, next);
    }
}

bool cluster_run_to_failover(struct sampled_cluster *c, sim_ns until)
{
    while (!c->has_ended && cluster_now(c) < until && c->log.state.failover_count == 0) {
        const sim_ns step_end = cluster_now(c) + c->model->scale.unit;
        cluster_run(c, step_end < until ? step_end : until);
    }
    return c->log.state.failover_count > 0;
}

void cluster_settle(struct sampled_cluster *c)
{
    const struct time_scale *scale = &c->model->scale;
    const sim_ns begin = cluster_now(c);
    while (!c->has_ended) {
        const sim_ns now = cluster_now(c), calm_at = c->log.state.quiet_at + scale->calm;
        const bool has_led = world_newest_leader(c->world) != NODE_NONE;
        const sim_ns units_max = has_led ? SETTLE_UNITS_MAX : FIRST_LEADER_UNITS_MAX;
        const bool is_settled = now >= calm_at && cluster_leader(c) != NODE_NONE;
        if (is_settled || now - begin >= units_max * scale->unit + scale->calm)
            return;
        cluster_run(c, now < calm_at ? calm_at : now + scale->unit);
    }
}

void cluster_crash_leader(struct sampled_cluster *c)
{
    if (c->has_ended)
        return;
    const struct time_scale *scale = &c->model->scale;
    const sim_ns down = CRASH_UNITS * scale->unit + scale->calm;
    /* The time of the crash decides whose turn it is. */
    cluster_run(c, cluster_now(c) + rng_between(c->random, 0, scale->unit));
    world_begin_fault(c->world, everyday_crash_spec(&c->model->everyday), down, c->random);
    cluster_run(c, cluster_now(c) + down + scale->calm);
    cluster_settle(c);
}

/* ---- Episodes -------------------------------------------------------------------------------- */

void cluster_save(struct sampled_cluster *c)
{
    sim_assert(c->model->can_copy);
    checkpoint_save(&c->memory);
    draw_log_save(&c->log);
    c->saved_events = world_event_count(c->world);
}

void cluster_restore(struct sampled_cluster *c)
{
    c->episode_events += world_event_count(c->world) - c->saved_events + EPISODE_EVENTS;
    checkpoint_restore(&c->memory);
    draw_log_restore(&c->log);
    c->has_ended = false; /* the next step finds out whether that also holds for the original */
}
