/* What the stored runs of `--runs auto` still need; see series_run_auto(). */
#include "analysis/compare/answer/answer.h"
#include "analysis/search/sweep/sweep.h"
#include "analysis/store/read/runs.h"
#include "analysis/store/stored_rates.h"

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
                  < s->series.sums[variant_of_run(s, id)].wanted;
}

static bool count_events(struct sweep *s)
{
    struct database *d = database_open(s->db, &s->failure);
    if (d == NULL)
        return false;
    struct listed_run run;
    struct selection runs = select_runs(d, &run, &s->failure);
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        s->series.sums[v].events = 0;
    while (selection_next(&runs))
        if (is_reached(s, run.id) && run.events > 0)
            s->series.sums[variant_of_run(s, run.id)].events += (uint64_t) run.events;
    const bool good = selection_close(&runs);
    database_close(d);
    return good;
}

bool sweep_end_step(void *sweep)
{
    struct sweep *s = sweep;
    return !s->failure.set && store_queue_flush(&s->queue) && count_events(s);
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

/* The choice between the variants can need runs, too. False with s->failure. */
static bool look(struct series *series, enum sequence_need *need)
{
    struct sweep *s = series->context;
    struct arena arena = {0};
    struct run_groups groups = {0};
    struct answer answer;
    struct database *d = database_open(s->db, &s->failure);
    const bool has_groups = d != NULL && sweep_read_groups(s, d, &groups, &s->failure);
    const unsigned *variants = has_groups ? keep_reached(s, &groups, &arena) : NULL;
    const bool good = has_groups
                      && answer_read(d, &groups, &(struct answer_question){.is_shard = true},
                                     &arena, &answer, &s->failure)
                      && stored_rates_write(s->store, d, &s->failure);
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        s->series.sums[v].is_decided = true;
    for (uint32_t i = 0; good && i < groups.count; i++) {
        struct run_sums *share = &s->series.sums[variants[i]];
        const enum sequence_need own = answer.needs_runs[i]
                                           ? SEQUENCE_NEEDS_DECISION
                                           : checks_need(&answer.checks, i, share->wanted);
        share->is_decided &= own == SEQUENCE_NEEDS_NOTHING;
        *need = own > *need ? own : *need;
    }
    arena_free(&arena);
    groups_free(&groups);
    database_close(d);
    return good;
}

enum pool_end sweep_run_sequence(struct sweep *s)
{
    const enum pool_end end = series_run_auto(&s->series, series_events_max(&s->series), look);
    return end != POOL_DONE || sweep_store_plan(s, SEEDS_CHOSEN) ? end : POOL_STOPPED;
}
