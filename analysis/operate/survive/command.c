#include "analysis/operate/survive/command.h"

#include "algorithms/shared/facts.h"
#include "analysis/base/interrupt.h"
#include "analysis/base/output.h"
#include "analysis/base/text.h"
#include "analysis/operate/advice/judge.h"
#include "analysis/operate/survive/answer.h"
#include "analysis/plot/plot.h"
#include "analysis/runner/warnings.h"

/* Beyond these, the trials would take hours. */
#define PROCESSES_MAX 200u
#define REGIONS_MAX 12u

bool surveys_fit(const struct plan *plan, const char *command, struct failure *failure)
{
    if (plan->variant_count > SURVEYS_MAX)
        return failure_set_user(failure, "%s takes at most %u variants; choose with --variant",
                                command, SURVEYS_MAX);
    for (unsigned i = 0; i < plan->variant_count; i++) {
        const struct scenario *s = plan->scenarios[i];
        if (scenario_draws(s))
            return failure_set_user(failure,
                                    "%s has `draw:` or shuffled priorities, so each seed is "
                                    "another cluster; %s needs one",
                                    s->file, command);
        if (facts_of(s->algorithm)->holds_one_election)
            return failure_set_user(failure,
                                    "%s: `%s` holds only one election, but %s tests failovers",
                                    s->file, s->algorithm->name, command);
        if (s->nodes + s->services > PROCESSES_MAX || s->region_count > REGIONS_MAX)
            return failure_set_user(failure, "%s: %s takes at most %u processes in %u regions",
                                    s->file, command, PROCESSES_MAX, REGIONS_MAX);
    }
    return true;
}

bool survey_judge(struct survey *v, struct failure *failure)
{
    struct adviser *a = v->adviser;
    const struct candidate *present = a->search.present;
    const bool is_unsure = v->is_unstable || v->is_undecided;
    if (present != NULL && !adviser_judge(a, present, &v->verdict, failure))
        return false;
    if (problems_have(&v->problems, PROBLEM_VIOLATION))
        v->verdict = (struct test_verdict){"a trial violated an invariant", .is_violated = true};
    else if (survey_unmet(v) > 0)
        v->verdict = (struct test_verdict){arena_format(v->arena, "%s", answer_unmet(v).text),
                                           .is_violated = true};
    else if (is_unsure && v->required.count > 0 && v->verdict.failure == NULL)
        v->verdict.failure = "your goals were not tested in every failure";
    else if (is_unsure || present == NULL || a->search.verdict == ADVICE_CANNOT_TELL)
        adviser_doubt(a, present, &v->verdict);
    return true;
}

/* Each variant takes seconds, so its text does not wait for the others. */
static void print_variant(const struct survive_request *request, const struct surveys *all,
                          const struct survey *survey, bool several)
{
    if (survey == all->list)
        warnings_print_misconfigurations(
            request->json || request->markdown ? text_err() : text_out(), survey->testbed.source);
    if (!request->json)
        surveys_print_one(all, survey,
                          (struct survey_style){several, request->markdown, request->details});
}

static enum exit_status conclude(const struct survive_request *request, const struct surveys *all)
{
    if (request->json)
        surveys_print_json(all);
    else if (!request->quiet && all->count > 1)
        surveys_print_comparison(all, request->markdown);
    enum exit_status status = EXIT_WELL;
    for (const struct survey *v = all->list; v < all->list + all->count && status == EXIT_WELL; v++)
        status = advice_status(&v->verdict);
    return status;
}

/* The table of timeouts is the subject of `tune`, so it appears only beside a change. */
static bool survey_one(struct survey *survey, struct failure *failure)
{
    struct adviser *a = survey->adviser;
    if (!adviser_choose(a, failure) || !survey_make(survey, failure))
        return false;
    survey_add_trials(survey);
    return adviser_blame(a, true, failure) && adviser_add_adjustments(a, failure)
           && survey_retry_survived(survey, failure)
           && (a->search.choice == a->search.present
               || adviser_measure_candidates(a, false, &survey->crash, failure))
           && survey_judge(survey, failure);
}

static enum exit_status survey_all(const struct survive_request *request, const struct plan *plan,
                                   const struct requirements *required, struct arena *arena)
{
    struct progress progress = progress_begin(request->quiet);
    struct adviser_request each
        = {{.goals = requirements_as_goals(required), .jobs = request->jobs, .progress = &progress},
           .ignores_faults = true,
           .budget = request->budget};
    struct surveys *all = arena_take(arena, sizeof *all);
    all->path = request->plan.load.path;
    all->arena = arena;
    struct failure failure = {0};
    struct output picture = {0};
    interrupt_catch();
    bool good = surveys_fit(plan, "survive", &failure);
    for (; good && all->count < plan->variant_count; all->count++) {
        struct survey *survey = &all->list[all->count];
        each.search.scenario = plan->scenarios[all->count];
        survey_open(survey, plan->names[all->count], &each, arena);
        good = survey_one(survey, &failure);
        progress_end(&progress);
        if (good && !request->quiet)
            print_variant(request, all, survey, plan->variant_count > 1);
    }
    enum exit_status status = good ? conclude(request, all) : EXIT_MACHINE;
    if (status != EXIT_MACHINE && request->picture != NULL
        && output_open(&picture, request->picture, plot_format_find(request->picture)->output,
                       &failure)) {
        const bool drawn = survive_draw(all, request->picture, picture.file, &failure);
        (void) output_close(&picture, drawn, &failure);
    }
    if (failure.set)
        status = cli_fail_with(&failure);
    for (unsigned i = 0; i < all->count; i++)
        survey_close(&all->list[i]);
    return status;
}

enum exit_status survive_scenario(const struct survive_request *request)
{
    struct arena arena = {0};
    struct requirements required = {0};
    struct loaded loaded = {0};
    struct plan plan = {0};
    enum exit_status status = load_document(request->plan.load.path, &loaded);
    if (status == EXIT_WELL)
        status = requirements_read(&required, &request->require, &arena);
    if (status == EXIT_WELL)
        status = plan_make(&request->plan, &loaded, &plan);
    if (status == EXIT_WELL
        && !warnings_report_if_strict(&request->plan.load, &loaded, plan.scenarios,
                                      plan.variant_count)
        && !request->quiet)
        warnings_report_on_answer(plan.scenarios, plan.variant_count, false);
    if (status == EXIT_WELL)
        status = survey_all(request, &plan, &required, &arena);
    plan_free(&plan);
    load_free(&loaded);
    requirements_close(&required);
    arena_free(&arena);
    return status;
}
