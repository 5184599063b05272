#include "analysis/search/sweep/goals.h"

#include <string.h>

#include "analysis/base/array.h"
#include "analysis/base/text.h"
#include "analysis/runner/sequence.h"
#include "scenarios/language/advice/unmeasured.h"

bool sweep_goals_need_evaluation(const struct sweep *s)
{
    bool has_goals = false;
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        has_goals |= s->ledgers[v].goal_count > 0;
    /* Only the database knows the earlier runs. */
    return s->excused_runs > 0 || s->before > 0 || (has_goals && s->unsafe_runs > 0);
}

static const char *why_always_true(const struct scenario *sc, const struct ledger_goal *goal)
{
    for (uint32_t i = 0; goal->tally.unmeasured > 0 && i < sc->expectation_count; i++)
        if (!sc->expectations[i].sometimes && strcmp(sc->expectations[i].text, goal->text) == 0)
            return expectation_cannot_fail(sc, i);
    return NULL;
}

void sweep_judge(struct sweep *s, const struct evaluation *evaluation)
{
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        const struct scenario *sc = s->plan->scenarios[v];
        struct ledger *own = &s->ledgers[v];
        for (uint32_t i = 0; own->runs == 0 && i < sc->expectation_count; i++)
            (void) ledger_goal(own, sc->expectations[i].text, sc->expectations[i].sometimes);
        for (size_t i = 0; i < own->goal_count; i++)
            own->goals[i].cannot_fail = why_always_true(sc, &own->goals[i]);
    }
    const struct check_rules rules = {.is_shard = s->plan->shard_count > 1,
                                      .lacks_variants = s->request->plan.variants.count > 0,
                                      .is_warned = load_is_warned(&s->request->plan.load)};
    s->checks = checks_judge(&s->arena, s->ledgers, evaluation->objectives, s->plan->variant_count,
                             rules);
}

static void add_failed_goals(struct sweep *s, unsigned v)
{
    const struct scenario *scenario = s->plan->scenarios[v];
    const struct objective_verdicts *objectives = &s->checks.objectives[v];
    /* What a failed step or a limit has cut short has no cause of its own. */
    const bool may_be_cut_short
        = scenario->step_count > 0 || s->ledgers[v].untested.ended_early > 0;
    for (size_t i = 0; i < s->ledgers[v].goal_count; i++) {
        const struct checked_goal *goal = &s->checks.variants[v].goals[i];
        const struct tally *tally = &goal->tally;
        if (goal->kind != EXPECTED_ALWAYS || !checked_goal_blames_runs(goal)
            || (may_be_cut_short && tally->undecided > 0))
            continue;
        struct sweep_goal own
            = {v, failed_expectation(&s->arena, scenario, goal->text, tally->first_seed)};
        failed_goal_count(&s->arena, tally, &own.goal);
        if (tally_unmet(tally) > 1) /* unlike `run`, a sweep does not know the worst one */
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

bool sweep_goals_explain(struct sweep *s, struct failure *failure)
{
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        if (prints_causes(s) || s->request->junit != NULL)
            add_failed_goals(s, v);
    for (size_t i = 0; i < s->failed_goal_count && i < FAILED_GOALS_EXPLAINED; i++) {
        struct sweep_goal *own = &s->failed_goals[i];
        if (!failed_goal_repeat(&s->arena, s->plan->scenarios[own->variant], &s->options,
                                &own->goal, failure))
            return false;
    }
    return true;
}

struct caveats sweep_caveats(struct sweep *s, const struct evaluation *evaluation, unsigned variant)
{
    struct problem_table table = {.runs = s->ledgers[variant].runs};
    if (evaluation->problems[variant].runs > 0)
        table = evaluation_summary(evaluation, variant);
    return caveats_of(&s->arena, s->plan->scenarios[variant], &table);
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
static void print_caveats(struct sweep *s, const struct evaluation *evaluation)
{
    const char *notes = "";
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        struct caveats own = sweep_caveats(s, evaluation, v);
        const char *name = s->plan->names[v];
        if (!s->request->quiet) { /* the rest stands above, in the warnings and the summary */
            own.notes = caveats_of_bases(&s->arena, s->plan->scenarios[v]).notes;
            own.excused = NULL;
        }
        notes = caveats_join_notes(&s->arena, notes, own.notes);
        own.notes = s->request->quiet ? caveats_tail_notes(&s->arena, &s->ledgers[v].untested) : "";
        const char *before = *name != '\0' ? arena_format(&s->arena, "%s: ", name) : "conclave: ";
        if (prints_causes(s))
            fputs(caveats_lines(&s->arena, own, before), text_err());
    }
    fputs(notes, text_err());
}

void sweep_print_pass(struct sweep *s, const struct evaluation *evaluation)
{
    const uint64_t runs = s->checks.bounding_runs;
    (void) fflush(text_out());
    print_caveats(s, evaluation);
    if (s->request->quiet || s->checks.rules.is_shard)
        return;
    if (s->checks.is_undecided)
        check_print_result(text_out(), MARK_UNDECIDED, "UNDECIDED", "; one seed cannot decide it");
    else if (runs > 1)
        check_print_result(text_out(), MARK_PASS, "PASSED",
                           arena_format(&s->arena, "; %s %s",
                                        s->plan->variant_count > 1 ? "each variant's" : "the",
                                        sequence_rate_words(runs).text));
}
