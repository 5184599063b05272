#include "analysis/rate/nominal_run.h"

#include <stdlib.h>

#include "analysis/base/array.h"
#include "analysis/base/memory.h"
#include "analysis/rate/likelihood.h"
#include "analysis/rate/stalls.h"
#include "analysis/runner/runtime.h"

static constexpr sim_ns EPISODES = 32;
static constexpr uint64_t EVENTS_MAX = 2'000'000;
/* A degradation of some nodes loses its effect when the leader moves, so the window follows it. */
static constexpr sim_ns DEGRADED_UNITS_MIN = 8;
static constexpr sim_ns DEGRADED_UNITS_MAX = 256;
/* Without copies, a cluster has one episode, at its end. So many clusters share the window. */
static constexpr sim_ns UNCOPIED_CLUSTERS = 16;

struct window {
    struct nominal_run *run;
    struct sampled_cluster cluster;
    struct proposal proposal;
    sim_ns begin, length;
    double episodes_per_ns;
    double covered; /* the share of a degradation that fits into the window; otherwise 1 */
};

/* ---- Hits ------------------------------------------------------------------------------------ */

/* If a degradation outlasts the window, the second half stands for all of its rest. The first half
 * comes only once, and often has the one false failover that moves the leader away. */
static double extrapolation(const struct window *w, sim_ns at)
{
    return at < w->begin + w->length / 2 ? w->covered : 2 - w->covered;
}

/* One false failover often entails others. They share its weight, because no draw after it is
 * biased. */
static void take_hit(struct window *w, sim_ns lattice)
{
    struct sampled_cluster *c = &w->cluster;
    const struct log_state *state = &c->log.state;
    const struct time_scale *scale = &c->model->scale;
    struct hit hit = {.suspect = state->suspect};
    const double time = likelihood_time(&c->log, &w->proposal, lattice, &hit.blame);
    const sim_ns latest = state->failover_at + scale->episode_max;
    while (!c->has_ended && cluster_now(c) < latest
           && cluster_now(c) < state->quiet_at + scale->calm)
        cluster_run(c, state->quiet_at + scale->calm < latest ? state->quiet_at + scale->calm
                                                              : latest);
    hit.weight = extrapolation(w, state->failover_at) * state->failover_count
                 / (1 + w->episodes_per_ns * time);
    w->run->weight += hit.weight;
    ARRAY_APPEND(NULL, w->run->hits, w->run->hit_count, hit);
}

/* Can end after `until`, if a false failover comes shortly before it. */
static void run_nominal(struct window *w, sim_ns until)
{
    struct sampled_cluster *c = &w->cluster;
    const uint32_t campaigns = c->log.state.campaigns;
    while (cluster_run_to_failover(c, until)) {
        take_hit(w, rng_between(c->random, 0, c->model->scale.cell - 1));
        draw_log_forget(&c->log, cluster_now(c));
    }
    w->run->has_campaigns |= c->log.state.campaigns != campaigns;
}

static void run_episode(struct window *w)
{
    struct sampled_cluster *c = &w->cluster;
    const sim_ns begin = cluster_now(c);
    world_reseed(c->world, rng_next(c->random));
    proposal_draw(&w->proposal, &c->log, begin);
    while (!c->has_ended && cluster_now(c) < draw_log_episode_end(&c->log, begin)) {
        if (cluster_run_to_failover(c, draw_log_episode_end(&c->log, begin))) {
            take_hit(w, begin);
            return;
        }
    }
}

/* An instant that falls between a false failover and the calm after it has no episode. The log
 * begins after that calm, so the weights allow for this. */
static bool can_begin_episode(const struct window *w, sim_ns at)
{
    return cluster_now(&w->cluster) == at && !w->cluster.has_ended && w->proposal.count > 0;
}

/* ---- The window ------------------------------------------------------------------------------ */

static bool selects_nodes(const struct fault_arguments *a)
{
    return a->target.count + a->from.count + a->between.ends[0].count > 0;
}

/* Its length beyond the start, which every regime has. */
static sim_ns draw_rest(const struct recurrence *r, struct rng *random)
{
    return tail_draw(r->lengths, tail_step_of(r->lengths, r->length_max), random) - r->length_max;
}

/* Every regime has the start and the end of each degradation, so these never end. */
static void begin_degradations(struct window *w)
{
    struct sampled_cluster *c = &w->cluster;
    const struct rate_model *m = c->model;
    bool *goes_on = memory_array(m->everyday.source_count, sizeof *goes_on);
    regime_draw(m, &m->regimes[w->run->regime], c->random, goes_on);
    sim_ns rest = SIM_FOREVER; /* the shortest one of those that select nodes */
    for (uint32_t i = 0; i < m->everyday.source_count; i++) {
        if (!goes_on[i])
            continue;
        world_begin_fault(c->world, everyday_source_spec(&m->everyday, i), DISTRIBUTION_MAX,
                          c->random);
        if (selects_nodes(&m->everyday.sources[i].fault.arguments)) {
            const sim_ns own = draw_rest(&m->recurrences[i], c->random);
            rest = own < rest ? own : rest;
        }
    }
    free(goes_on);
    if (rest == SIM_FOREVER || !m->can_copy)
        return;
    const sim_ns units = rest / m->scale.unit;
    if (units > DEGRADED_UNITS_MAX) {
        w->length = DEGRADED_UNITS_MAX * m->scale.unit;
        w->covered = (double) w->length / (double) rest;
    } else {
        w->length = (units > DEGRADED_UNITS_MIN ? units : DEGRADED_UNITS_MIN) * m->scale.unit;
    }
}

/* Gives the first episodes a past, in which others could have begun. */
static void lead_in(struct window *w, sim_ns phase)
{
    struct sampled_cluster *c = &w->cluster;
    const sim_ns unit = c->model->scale.unit;
    const sim_ns length = LEAD_IN_UNITS * unit;
    cluster_run(c, cluster_now(c) + rng_between(c->random, 0, unit));
    w->begin = cluster_now(c) + length;
    stalls_start(&c->log, world_newest_leader(c->world), cluster_now(c), phase - length);
    if (w->run->regime > 0 && !c->has_ended)
        begin_degradations(w);
    stalls_set_hazards(&c->log, length + w->length);
    do
        draw_log_forget(&c->log, cluster_now(c));
    while (cluster_run_to_failover(c, w->begin));
}

/* Each slot has one episode, at a random instant. */
static void run_slot(struct window *w, sim_ns begin, sim_ns slot)
{
    struct sampled_cluster *c = &w->cluster;
    const sim_ns at = begin + rng_between(c->random, 0, slot - 1);
    run_nominal(w, at);
    w->run->episodes += !c->has_ended;
    if (can_begin_episode(w, at)) {
        cluster_save(c);
        run_episode(w);
        cluster_restore(c);
    }
    run_nominal(w, begin + slot);
}

/* Returns the nominal time that counts. */
static sim_ns run_with_copies(struct window *w)
{
    struct sampled_cluster *c = &w->cluster;
    const sim_ns slot = w->length / EPISODES, calm = c->model->scale.calm;
    w->episodes_per_ns = 1 / (double) slot;
    sim_ns at = w->begin;
    for (sim_ns i = 0; i < EPISODES && !c->has_ended; i++, at += slot)
        run_slot(w, at, slot);
    const sim_ns time = cluster_now(c) - w->begin, stalls_end = c->log.state.stalls_end;
    /* The window has no stalls from long before it. Those that outlast it make up for them. */
    if (stalls_end > cluster_now(c) + calm)
        for (; at < stalls_end + calm && !c->has_ended; at += slot)
            run_slot(w, at, slot);
    return time;
}

static sim_ns run_without_copies(struct window *w)
{
    const sim_ns end = w->begin + w->length;
    w->episodes_per_ns = 1 / (double) w->length;
    run_nominal(w, end);
    const sim_ns time = cluster_now(&w->cluster) - w->begin;
    w->run->episodes += !w->cluster.has_ended;
    if (can_begin_episode(w, end))
        run_episode(w);
    return time;
}

static void run_cluster(struct nominal_run *run, sim_ns length, sim_ns phase, uint64_t events_max)
{
    struct window w = {run, .length = length, .covered = 1};
    struct sampled_cluster *c = &w.cluster;
    run->events
        += leaders_open_cluster(c, run->model, run->leaders, run->group, &run->random, events_max);
    /* A cluster without a leader has no false failover, and that says nothing good about it. */
    const bool works = cluster_leader(c) != NODE_NONE || c->log.state.last_failover > 0;
    if (leaders_is_deposed(c, run->leaders, run->group)) {
        take_hit(&w, 0);
        run->time += cluster_now(c);
    } else if (works) {
        lead_in(&w, phase);
        if (!c->has_ended) {
            w.proposal = proposal_of(&c->log, world_newest_leader(c->world), run->learning);
            run->time += run->model->can_copy ? run_with_copies(&w) : run_without_copies(&w);
        }
    }
    run->events += cluster_close(c);
}

static void simulate(void *context)
{
    struct nominal_run *run = context;
    const sim_ns clusters = run->model->can_copy ? 1 : UNCOPIED_CLUSTERS;
    const sim_ns length = run->window / clusters;
    for (sim_ns i = 0; i < clusters && run->events < EVENTS_MAX; i++)
        run_cluster(run, length, run->phase + i * length, EVENTS_MAX);
}

void nominal_run_simulate(struct nominal_run *run)
{
    run_in_runtime(simulate, run);
}
