#include "analysis/suite/series.h"

#include "analysis/checks/test_cases.h"
#include "analysis/runner/sequence.h"
#include "scenarios/language/read/objectives.h"

void series_open(struct series *s)
{
    const unsigned count = s->plan->variant_count;
    s->sums = arena_array(s->arena, count, sizeof *s->sums);
    s->ledgers = arena_array(s->arena, count, sizeof *s->ledgers);
    s->objectives = arena_array(s->arena, count, sizeof *s->objectives);
    for (unsigned v = 0; v < count; v++) {
        s->ledgers[v] = (struct ledger){s->arena, .keeps_details = s->keeps_details};
        s->sums[v] = (struct run_sums){s->arena,
                                       s->plan->scenarios[v],
                                       &s->ledgers[v],
                                       s->options.events_max,
                                       .has_goals = scenario_has_goals(s->plan->scenarios[v]),
                                       .first_seed = s->plan->seed_first};
    }
}

void series_close(struct series *s)
{
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        objective_runs_free(&s->sums[v].objectives);
        distributions_close(&s->sums[v].distributions);
        ledger_close(&s->ledgers[v]);
    }
}

/* ---- The runs -------------------------------------------------------------------------------- */

static bool consume(void *context, uint64_t index, struct run_record *record)
{
    struct series *s = context;
    if (record != NULL) {
        run_sums_add(&s->sums[plan_variant(s->running, index)], record);
        s->failed_runs += run_record_failed(record);
        progress_count_runs(&s->progress, ++s->done, s->wanted, s->failed_runs);
    }
    return s->keep == NULL || s->keep(s->context, index, record);
}

enum pool_end series_run(struct series *s, const struct plan *part,
                         const struct pool_options *options)
{
    s->running = part;
    const enum pool_end end = pool_run(part, options, consume, s, s->failure);
    s->running = NULL;
    return end;
}

enum pool_end series_extend(struct series *s, uint64_t seeds)
{
    enum pool_end end = POOL_DONE;
    for (unsigned v = 0; end == POOL_DONE && v < s->plan->variant_count; v++) {
        struct run_sums *own = &s->sums[v];
        struct plan part = *s->plan;
        struct pool_options options = s->options;
        own->wanted = own->is_decided ? own->wanted : seeds;
        part.seed_first = own->first_seed;
        options.first = v * part.seed_count + own->ledger->runs;
        options.end = v * part.seed_count + own->wanted;
        if (options.first < options.end)
            end = series_run(s, &part, &options);
    }
    const bool has_ended = s->end_step == NULL || s->end_step(s->context);
    return end == POOL_DONE && !has_ended ? POOL_STOPPED : end;
}

uint64_t series_next_events(const struct series *s, uint64_t seeds)
{
    uint64_t events = 0;
    for (const struct run_sums *v = s->sums; v < s->sums + s->plan->variant_count; v++)
        events += v->is_decided ? v->events : v->events * (2 * seeds / v->wanted);
    return events;
}

uint64_t series_events_max(const struct series *s)
{
    uint64_t most = SEQUENCE_EVENTS_MAX;
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        if (sequence_events_max(s->plan->scenarios[v]) < most)
            most = sequence_events_max(s->plan->scenarios[v]);
    return most;
}

enum pool_end series_run_auto(struct series *s, uint64_t events_max, series_look *look)
{
    for (uint64_t seeds = 1;; seeds *= 2) {
        const enum pool_end end = series_extend(s, seeds);
        if (end != POOL_DONE)
            return end;
        if (seeds < SEQUENCE_FIRST_LOOK && series_next_events(s, seeds) <= events_max)
            continue;
        enum sequence_need need = SEQUENCE_NEEDS_NOTHING;
        if (!look(s, &need))
            return POOL_STOPPED;
        const enum sequence_limit limit
            = sequence_limit_of(seeds, series_next_events(s, seeds), events_max);
        progress_end(&s->progress); /* a note may follow */
        if (!sequence_goes_on(need, limit, seeds, events_max))
            return POOL_DONE;
    }
}

/* ---- The verdict ----------------------------------------------------------------------------- */

void series_judge(struct series *s, struct check_rules rules)
{
    s->checks = checks_judge(s->arena, s->ledgers, s->objectives, s->plan->variant_count, rules);
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        struct run_sums *own = &s->sums[v];
        own->checks = checks_of_variant(s->arena, &s->checks, v);
        if (own->problems.runs > 0)
            own->table = problem_table_of(s->arena, &own->scenario->wording, &own->problems,
                                          &own->summary);
    }
}

bool series_explain(struct series *s, const struct run_record *first, struct failure *failure)
{
    unsigned explained = 0;
    bool good = true;
    for (unsigned v = 0; good && v < s->plan->variant_count; v++) {
        struct run_sums *own = &s->sums[v];
        run_sums_list_failed_goals(own);
        for (size_t i = 0; good && i < own->goal_count; i++) {
            struct failed_goal *goal = &own->goals[i];
            const bool gets_cause = explained++ < FAILED_GOALS_EXPLAINED;
            if (v == 0 && first != NULL)
                good = !gets_cause || failed_goal_explain(s->arena, first, goal, failure);
            else if (gets_cause || goal->metric == NULL) /* a stored run has left no value */
                good = failed_goal_repeat(s->arena, own->scenario, &s->options, gets_cause, goal,
                                          failure);
        }
    }
    return good;
}

static void add_variant(const struct series *s, unsigned variant, struct junit *tests)
{
    const struct run_sums *own = &s->sums[variant];
    const struct scenario *scenario = own->scenario;
    const bool has_all_seeds = !s->checks.rules.is_shard && own->ledger->runs > 0;
    const struct case_texts texts
        = {.classname = arena_format(
               s->arena, "%s", *scenario->variant == '\0' ? scenario->title : scenario->variant),
           .caveats = caveats_text(s->arena, run_sums_caveats(own)),
           .command = has_all_seeds ? run_sums_repeat(own) : NULL,
           .gap_command = own->gap_command,
           .scenario = scenario,
           .events_max = own->events_max};
    const size_t first = tests->count;
    test_cases_add(tests, &own->checks, 0, &texts);
    for (size_t i = 0; i < own->goal_count; i++)
        failed_goal_describe(tests, first, &own->goals[i]);
}

void series_add_cases(const struct series *s, struct junit *tests)
{
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        add_variant(s, v, tests);
    if (s->checks.rules.is_warned)
        test_cases_add_warnings(tests, arena_format(s->arena, "%s", s->plan->scenarios[0]->title),
                                s->warnings);
}
