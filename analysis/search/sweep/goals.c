#include "analysis/search/sweep/goals.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/text.h"
#include "analysis/runner/sequence.h"

bool sweep_goals_need_figures(const struct sweep *s)
{
    bool has_open_outage = false;
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        has_open_outage |= s->gaps[v].untested.open > 0;
    if (s->excused_runs > 0 || s->before > 0) /* only the database knows the earlier runs */
        return true;
    if (s->width > 0)
        return has_open_outage || s->unsafe_runs > 0;
    return has_open_outage && s->request->strict;
}

static void excuse_group(struct sweep *s, const struct checks *checks, uint32_t group,
                         unsigned variant)
{
    const struct scenario *scenario = s->plan->scenarios[variant];
    for (size_t k = 0; k < checks->expectation_count; k++) {
        const struct checked_expectation *e = &checks->expectations[k];
        for (uint32_t i = 0; e->of[group].is_excused && i < scenario->expectation_count; i++) {
            const struct expectation *own = &scenario->expectations[i];
            /* Otherwise the variant has more groups, such as runs of another version. */
            const bool has_all = sweep_tally_of(s, variant, i)->failures == e->of[group].undecided;
            if (!own->sometimes && has_all && strcmp(own->text, e->text) == 0)
                sweep_excuse(s, variant, i);
        }
    }
}

static void add_failed_goals(struct sweep *s, const struct figures *figures, unsigned v)
{
    const struct scenario *scenario = s->plan->scenarios[v];
    const struct objective_verdicts *objectives = &figures->objectives[v];
    /* What a failed step or a limit has cut short has no cause of its own. */
    const bool may_be_cut_short = scenario->step_count > 0 || s->gaps[v].untested.ended_early > 0;
    for (uint32_t i = 0; i < scenario_expect_count(scenario); i++) {
        const struct tally *tally = sweep_tally_of(s, v, i);
        if (scenario->expectations[i].sometimes || tally->failures == 0
            || (may_be_cut_short && tally->undecided > 0))
            continue;
        struct sweep_goal own
            = {v, failed_expectation(&s->arena, scenario, i, tally->first_failed)};
        failed_goal_count(&s->arena, tally, &own.goal);
        if (tally->failures > 1) /* unlike `run`, a sweep does not know the worst one */
            own.goal.runs = arena_format(&s->arena, "%s (the first is shown)", own.goal.runs);
        ARRAY_APPEND(&s->arena, s->failed_goals, s->failed_goal_count, own);
    }
    for (size_t i = 0; i < objectives->count; i++) {
        if (objectives->all[i].result != OBJECTIVE_FAIL)
            continue;
        const struct sweep_goal own
            = {v, failed_objective(&s->arena, scenario, &objectives->all[i])};
        ARRAY_APPEND(&s->arena, s->failed_goals, s->failed_goal_count, own);
    }
}

/* The table of several variants has no room for causes, and JSON has none. */
static bool prints_causes(const struct sweep *s)
{
    return !s->request->json && (s->plan->variant_count == 1 || s->request->quiet);
}

bool sweep_goals_judge(struct sweep *s, const struct figures *figures, struct failure *failure)
{
    for (uint32_t group = 0; group < figures->groups.count; group++)
        if (figures->variants[group] != GROUP_NONE)
            excuse_group(s, &figures->verdict.checks, group, figures->variants[group]);
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        if (!s->request->is_sequential) /* figures_read() has done more for those */
            gaps_excuse_open(&s->gaps[v].untested, &figures->problems[v]);
        if (prints_causes(s) || s->request->junit != NULL)
            add_failed_goals(s, figures, v);
    }
    for (size_t i = 0; i < s->failed_goal_count && i < FAILED_GOALS_EXPLAINED; i++) {
        struct sweep_goal *own = &s->failed_goals[i];
        if (!failed_goal_repeat(&s->arena, s->plan->scenarios[own->variant], &s->options,
                                &own->goal, failure))
            return false;
    }
    return true;
}

struct caveats sweep_caveats(struct sweep *s, const struct figures *figures, unsigned variant)
{
    struct problem_table table = {.runs = s->invariants[variant].shown};
    if (figures->problems[variant].runs > 0)
        table = figures_summary(figures, variant);
    return caveats_of(&s->arena, s->plan->scenarios[variant], &table);
}

uint64_t sweep_bounding_runs(const struct sweep *s)
{
    uint64_t fewest = UINT64_MAX;
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        for (uint32_t i = 0; i < s->plan->scenarios[v]->expectation_count; i++) {
            const struct tally *tally = sweep_tally_of(s, v, i);
            const uint64_t runs = tally->failures > 0 ? 0 : tally->shown;
            if (!s->plan->scenarios[v]->expectations[i].sometimes && runs < fewest)
                fewest = runs;
        }
    return fewest == UINT64_MAX ? 0 : fewest;
}

void sweep_print_causes(const struct sweep *s)
{
    for (size_t i = 0; prints_causes(s) && i < s->failed_goal_count; i++) {
        const struct failed_goal *goal = &s->failed_goals[i].goal;
        const char *name = s->plan->names[s->failed_goals[i].variant];
        if (*goal->cause != '\0')
            text_printf("Cause of `%s`%s%s%s: %s\n  %s\n", goal->text, *name != '\0' ? " in " : "",
                        name, goal->hint, goal->cause, goal->command);
    }
}

/* The table of several variants shows their split brain, and a note would stand for each one. */
static void print_caveats(struct sweep *s, const struct figures *figures)
{
    const char *notes = "";
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        struct caveats own = sweep_caveats(s, figures, v);
        const char *name = s->plan->names[v];
        if (!s->request->quiet) { /* the rest stands above, in the warnings and the summary */
            own.notes = caveats_of_bases(&s->arena, s->plan->scenarios[v]).notes;
            own.excused = NULL;
        }
        notes = caveats_join_notes(&s->arena, notes, own.notes);
        own.notes = "";
        const char *before = *name != '\0' ? arena_format(&s->arena, "%s: ", name) : "conclave: ";
        if (prints_causes(s))
            fputs(caveats_lines(&s->arena, own, before), text_err());
    }
    fputs(notes, text_err());
}

void sweep_print_pass(struct sweep *s, const struct figures *figures)
{
    const uint64_t runs = sweep_bounding_runs(s);
    const struct palette p = palette_for(text_out());
    (void) fflush(text_out());
    print_caveats(s, figures);
    if (runs > 1 && !s->request->quiet && s->plan->shard_count == 1)
        text_printf("%sPASS%s: %s%s fail an expectation\n", p.good, p.plain,
                    sequence_bound_words(runs).text,
                    s->plan->variant_count > 1 ? " of each variant" : "");
}
