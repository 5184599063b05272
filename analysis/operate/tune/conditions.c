#include "analysis/operate/tune/conditions.h"

#include "analysis/operate/tune/answer.h"

#define FEW_RUNS 30u /* fewer runs can miss a kind of run that decides an objective */

/* Each look at the verdicts can err, so there are only a few: after so many runs. */
static const uint64_t looks[] = {10, FEW_RUNS, 100, 400, 2000};

void tune_watch_requirement(const struct tune *t, struct tune_candidate *c, unsigned requirement,
                            const struct run_record *record)
{
    const struct expression *e = t->request.required.list[requirement];
    const struct metric_value *metrics = record->result.metrics;
    const enum truth truth = expression_evaluate(e, metrics);
    const bool is_shown = truth == TRUTH_TRUE && expression_is_measured(e, &record->result);
    if (c->required == NULL)
        c->required = arena_array(t->request.arena, t->request.required.count, sizeof *c->required);
    if (c->required == NULL || (truth != TRUTH_FALSE && !is_shown))
        return;
    struct requirement_tally *tally = &c->required[requirement];
    double margin;
    tally->runs++;
    tally->failed += !is_shown;
    c->unmet |= is_shown ? 0 : UNMET_REQUIRE;
    if (expression_margin(e, metrics, &margin) && (!tally->has_value || margin < tally->margin)) {
        tally->has_value = expression_value(e, metrics, &tally->worst);
        tally->margin = margin;
    }
}

static bool take_run(void *context, const struct run_record *record)
{
    objective_runs_add(context, record);
    return true;
}

static bool is_rejected(const struct tune_candidate *c)
{
    return objectives_worst(&c->objectives) == OBJECTIVE_FAIL;
}

bool tune_seeks_objective(const struct tune *t)
{
    return is_rejected(t->now);
}

/* Settings are no better than the present ones only because they had fewer runs. */
static bool proves_gain(const struct tune *t, const struct tune_candidate *c)
{
    for (size_t i = 0; i < c->objectives.count && i < t->now->objectives.count; i++)
        if (t->now->objectives.all[i].result == OBJECTIVE_FAIL
            && c->objectives.all[i].result != OBJECTIVE_PASS
            && c->objectives.all[i].runs < t->now->objectives.all[i].runs)
            return false;
    return true;
}

/* Nor are they better if they leave less to measure, as when a crash finds no leader yet. */
static bool evades_objective(const struct tune *t, const struct tune_candidate *c)
{
    for (size_t i = 0; i < c->objectives.count && i < t->now->objectives.count; i++) {
        const struct objective_verdict *own = &c->objectives.all[i];
        const struct objective_verdict *now = &t->now->objectives.all[i];
        const bool had_enough_runs
            = own->runs >= now->runs
              || (own->result == OBJECTIVE_NOT_TESTED && own->runs >= FEW_RUNS);
        const bool shows_less = own->result != OBJECTIVE_PASS && own->samples < now->samples;
        if (now->result == OBJECTIVE_FAIL && had_enough_runs && shows_less)
            return true;
    }
    return false;
}

static bool needs_more_runs(const struct objective_verdicts *verdicts)
{
    for (size_t i = 0; i < verdicts->count; i++)
        if (verdicts->all[i].result == OBJECTIVE_TOO_FEW_RUNS || verdicts->all[i].runs < FEW_RUNS)
            return true;
    return false;
}

/* Each candidate leaves half of the budget to the later ones. */
static bool run_until_decided(struct tune *t, struct tune_candidate *c, const struct scenario *s,
                              struct failure *failure)
{
    struct objective_runs runs = {.objectives = t->objectives};
    struct budget *budget = &t->objective_budget;
    bool good = true, goes_on = true;
    budget->kept = budget->left / 2;
    for (size_t i = 0; goes_on && i < sizeof looks / sizeof *looks; i++) {
        struct batch batch = {s,
                              {s->seed + runs.count, looks[i] - runs.count},
                              .jobs = t->request.jobs,
                              .events_max = budget->total / 2,
                              .finds_prognoses = true};
        good = budget_run(budget, &batch, take_run, &runs, failure);
        c->objectives = objectives_judge(t->request.arena, &runs);
        goes_on = good && !is_rejected(c) && needs_more_runs(&c->objectives);
    }
    t->search->runs += runs.count;
    objective_runs_free(&runs);
    return budget_optional(budget, PART_TIMEOUTS, good, failure);
}

static bool judge(struct tune *t, struct tune_candidate *c, struct failure *failure)
{
    if (c->objectives.count == t->objectives.count)
        return true;
    struct diagnostics wrong = {0};
    const struct fix_changes *changes = &c->fix->changes;
    struct scenario *s
        = scenario_changed(t->request.scenario, changes->list, changes->count, &wrong);
    const bool good = s != NULL
                          ? run_until_decided(t, c, s, failure)
                          : failure_set(failure, "%s",
                                        wrong.count > 0 ? wrong.items[0].message : "out of memory");
    c->unmet |= is_rejected(c) ? UNMET_REQUIRE : 0;
    diagnostics_clear(&wrong);
    scenario_free(s);
    return good;
}

bool tune_judge_objectives(struct tune *t, struct tune_candidate *c, struct failure *failure)
{
    if (!judge(t, c, failure))
        return false;
    if (evades_objective(t, c)) {
        c->unmet |= UNMET_REQUIRE;
        return true;
    }
    if (is_rejected(c) || proves_gain(t, c))
        return true;
    c->unmet |= UNMET_REQUIRE;
    return budget_spend(&t->objective_budget, 0, failure);
}

/* ---- The answer ------------------------------------------------------------------------------ */

static struct tune_candidate *choice_of(const struct tune *t)
{
    return t->best != NULL ? t->best : t->now;
}

bool tune_judge_choice(struct tune *t, struct failure *failure)
{
    return judge(t, choice_of(t), failure);
}

void tune_write_open_objective(const struct tune *t, FILE *out)
{
    static const char *const states[]
        = {[OBJECTIVE_TOO_FEW_RUNS]
           = "is undecided: give a longer --budget, or compare nearby settings with `sweep`",
           [OBJECTIVE_NOT_TESTED] = "was not tested",
           [OBJECTIVE_FAIL] = "is not met"};
    for (size_t i = 0; t->best != NULL && i < t->best->objectives.count; i++) {
        const struct objective_verdict *v = &t->best->objectives.all[i];
        if (v->result != OBJECTIVE_PASS) {
            fprintf(out, " The objective `%s` %s.", v->text, states[v->result]);
            return;
        }
    }
}

static struct requirement_tally tally_of(const struct tune *t, unsigned requirement)
{
    const struct requirement_tally *all = choice_of(t)->required;
    return all != NULL ? all[requirement] : (struct requirement_tally){0};
}

static enum objective_result result_of(struct requirement_tally tally)
{
    if (tally.runs == 0)
        return OBJECTIVE_NOT_TESTED;
    return tally.failed > 0 ? OBJECTIVE_FAIL : OBJECTIVE_PASS;
}

static void print_requirement(const struct tune *t, unsigned i, FILE *out)
{
    const struct requirement_tally tally = tally_of(t, i);
    fputs("  ", out);
    palette_put_verdict(out, palette_for(out), objective_result_word(result_of(tally)), 0);
    fprintf(out, "  %s   (", t->request.required.texts[i]);
    if (tally.has_value)
        fprintf(out, "%s in the worst of ",
                phrase_value(t->request.required.list[i], tally.worst).text);
    fprintf(out, "%s)\n",
            tally.runs > 0 ? phrase_counted(tally.runs, "run").text : "no run measured it");
}

void tune_print_conditions(const struct tune *t, FILE *out)
{
    const struct tune_candidate *c = choice_of(t);
    const char *whose = c == t->now ? tune_your(t) : "the recommended";
    if (t->request.required.count > 0)
        fprintf(out, "\nRequirements for each run, with %s settings\n", whose);
    for (unsigned i = 0; i < t->request.required.count; i++)
        print_requirement(t, i, out);
    if (c->objectives.count > 0)
        fprintf(out, "\nObjectives over %s, with %s settings\n",
                phrase_counted(c->objectives.all[0].runs, "run").text, whose);
    objectives_print(out, palette_for(out), t->request.arena, &c->objectives, OBJECTIVE_PASS);
}

void tune_put_conditions(struct json *j, const struct tune *t)
{
    json_begin(j, "requirements", '[');
    for (unsigned i = 0; i < t->request.required.count; i++) {
        const struct requirement_tally tally = tally_of(t, i);
        json_begin(j, NULL, '{');
        json_text(j, "text", t->request.required.texts[i]);
        json_text(j, "verdict", objective_result_key(result_of(tally)));
        json_real(j, "worst", tally.has_value, tally.worst);
        json_unsigned(j, "runs", tally.runs);
        json_end(j, '}');
    }
    json_end(j, ']');
    objectives_put(j, &choice_of(t)->objectives);
}
