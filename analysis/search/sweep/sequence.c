/* `--runs auto`: doubles the seeds of the variants that are not decided. Each step depends only on
 * the stored runs of the steps before it, so neither jobs nor interruptions change the result. */
#include "analysis/compare/answer/verdict.h"
#include "analysis/runner/sequence.h"
#include "analysis/search/sweep/sweep.h"
#include "analysis/store/read/runs.h"

static unsigned variant_of_run(const struct sweep *s, int64_t id)
{
    return plan_variant(s->plan, (uint64_t) (id - s->offset - 1));
}

/* After --resume, the database can have runs of a later step. */
static bool is_reached(const struct sweep *s, int64_t id)
{
    const bool is_own = id > s->offset && (uint64_t) (id - s->offset) <= plan_run_count(s->plan);
    return is_own
           && (uint64_t) (id - s->offset - 1) % s->plan->seed_count
                  < s->shares[variant_of_run(s, id)].wanted;
}

static bool count_events(struct sweep *s)
{
    struct database *d = database_open(s->db, &s->failure);
    if (d == NULL)
        return false;
    struct listed_run run;
    struct selection runs = select_runs(d, &run, &s->failure);
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        s->shares[v].events = 0;
    while (selection_next(&runs))
        if (is_reached(s, run.id) && run.events > 0)
            s->shares[variant_of_run(s, run.id)].events += (uint64_t) run.events;
    const bool good = selection_close(&runs);
    database_close(d);
    return good;
}

enum pool_end sweep_extend(struct sweep *s, uint64_t seeds)
{
    enum pool_end end = POOL_DONE;
    for (unsigned v = 0; end == POOL_DONE && v < s->plan->variant_count; v++) {
        struct seed_share *own = &s->shares[v];
        struct pool_options options = s->options;
        own->wanted = own->is_decided ? own->wanted : seeds;
        const uint64_t stored = s->ledgers[v].runs;
        options.first = v * s->plan->seed_count + stored;
        options.end = v * s->plan->seed_count + own->wanted;
        if (options.first < options.end)
            end = pool_run(s->plan, &options, sweep_consume, s, &s->run_failure);
    }
    const bool is_stored = !s->failure.set && store_queue_flush(&s->queue) && count_events(s);
    return end == POOL_DONE && !is_stored ? POOL_STOPPED : end;
}

uint64_t sweep_next_events(const struct sweep *s, uint64_t seeds)
{
    uint64_t events = 0;
    for (const struct seed_share *v = s->shares; v < s->shares + s->plan->variant_count; v++)
        events += v->is_decided ? v->events : v->events * (2 * seeds / v->wanted);
    return events;
}

/* Keeps the runs that the steps so far have asked for. Returns the variant of each group. */
static unsigned *keep_reached(const struct sweep *s, struct run_groups *groups, struct arena *arena)
{
    size_t kept = 0;
    unsigned *variants = arena_array(arena, groups->count + 1, sizeof *variants);
    for (size_t i = 0; i < groups->run_count; i++) {
        const struct grouped_run run = groups->runs[i];
        if (!is_reached(s, run.id)) {
            groups->groups[run.group].runs--;
            continue;
        }
        variants[run.group] = variant_of_run(s, run.id);
        groups->runs[kept++] = run;
    }
    groups->run_count = kept;
    return variants;
}

/* Sets `is_decided` of each variant, and the strongest need. False with s->failure. */
static bool look(struct sweep *s, enum sequence_need *need)
{
    struct arena arena = {0};
    struct run_groups groups = {0};
    struct verdict verdict;
    struct database *d = database_open(s->db, &s->failure);
    const bool has_groups = d != NULL && sweep_read_groups(s, d, &groups, &s->failure);
    const unsigned *variants = has_groups ? keep_reached(s, &groups, &arena) : NULL;
    const bool good = has_groups
                      && verdict_read(d, &groups, &(struct verdict_question){.is_shard = true},
                                      &arena, &verdict, &s->failure);
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        s->shares[v].is_decided = true;
    *need = SEQUENCE_NEEDS_NOTHING;
    for (uint32_t i = 0; good && i < groups.count; i++) {
        struct seed_share *share = &s->shares[variants[i]];
        const enum sequence_need own = verdict.needs_runs[i]
                                           ? SEQUENCE_NEEDS_DECISION
                                           : checks_need(&verdict.checks, i, share->wanted);
        share->is_decided &= own == SEQUENCE_NEEDS_NOTHING;
        *need = own > *need ? own : *need;
    }
    arena_free(&arena);
    groups_free(&groups);
    database_close(d);
    return good;
}

uint64_t sweep_events_max(const struct sweep *s)
{
    uint64_t most = SEQUENCE_EVENTS_MAX;
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        if (sequence_events_max(s->plan->scenarios[v]) < most)
            most = sequence_events_max(s->plan->scenarios[v]);
    return most;
}

enum pool_end sweep_run_sequence(struct sweep *s)
{
    const uint64_t most = sweep_events_max(s);
    for (uint64_t seeds = 1;; seeds *= 2) {
        const enum pool_end end = sweep_extend(s, seeds);
        if (end != POOL_DONE)
            return end;
        if (seeds < SEQUENCE_FIRST_LOOK && sweep_next_events(s, seeds) <= most)
            continue;
        enum sequence_need need;
        if (!look(s, &need))
            return POOL_STOPPED;
        const enum sequence_limit limit
            = sequence_limit_of(seeds, sweep_next_events(s, seeds), most);
        progress_end(&s->progress);
        if (!sequence_goes_on(need, limit, seeds, most))
            return sweep_store_plan(s, SEEDS_CHOSEN) ? POOL_DONE : POOL_STOPPED;
    }
}
