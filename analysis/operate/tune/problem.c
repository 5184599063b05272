/* What the answer says about the scenario's problem, and about its fixes. */

#include "analysis/explain/changes/print.h"
#include "analysis/operate/tune/answer.h"
#include "analysis/operate/tune/candidate.h"
#include "analysis/operate/tune/marks.h"
#include "analysis/problems/words.h"

/* How to remove the root cause. The first row that fits counts. */
static const struct {
    uint32_t effects;
    const char *text;
} repairs[] = {
    {FAULT_STALLS, "eliminate the disk stalls"},
    {FAULT_PAUSES, "eliminate the machine stalls"},
    {FAULT_CUTS | FAULT_HOLDS | FAULT_LOSES | FAULT_DELAYS, "repair the network"},
};

static bool is_of_answer(const struct tune *t, const struct finding *one)
{
    const bool is_problem = !one->is_normal && !one->is_of_survey && finding_is_reported(one);
    return one == t->finding || (is_problem && !finding_adds_nothing(t->findings, one));
}

/* The decision is about t->finding, so it comes right after that. */
static void write_findings(const struct tune *t, bool after_decision, FILE *out)
{
    const struct findings *f = t->findings;
    bool is_after = false;
    for (const struct finding *one = findings_next_to_report(f, NULL);
         one != NULL && !tune_is_other_incident(t); one = findings_next_to_report(f, one)) {
        if (is_of_answer(t, one) && is_after == after_decision) {
            fputs(is_after ? " There is another problem. " : "", out);
            finding_write(out, f, one);
            fputs(is_after ? "" : " ", out);
        }
        is_after |= one == t->finding;
    }
}

void tune_write_problem(const struct tune *t, FILE *out)
{
    if (!tune_is_other_incident(t))
        findings_write_unblamed(out, t->findings, " ");
    write_findings(t, false, out);
}

void tune_write_other_problems(const struct tune *t, FILE *out)
{
    write_findings(t, true, out);
    if (!tune_keeps_settings(t))
        tune_write_marks(t, out, " ", "");
}

static bool is_about_faults(const struct tune *t)
{
    return t->finding != NULL && t->finding->kind == FINDING_SCENARIO;
}

/* NULL if the faults need different repairs, or have none. */
static const char *repair_of(const struct tune *t)
{
    const uint64_t kinds
        = is_about_faults(t) && blamed_defects(t->search) == 0 ? blamed_fault_kinds(t->search) : 0;
    uint32_t effects = 0;
    for (unsigned i = 0; i < 64; i++)
        effects |= (kinds >> i & 1) != 0 ? fault_kinds[i]->effects : 0;
    for (size_t i = 0; effects != 0 && i < sizeof repairs / sizeof *repairs; i++)
        if ((effects & ~(repairs[i].effects | (i == 1 ? FAULT_STALLS : 0))) == 0)
            return repairs[i].text;
    return NULL;
}

void tune_write_fix(FILE *out, const struct fix_search *search, const struct fix *c)
{
    fix_write_name(out, c);
    fputs(": ", out);
    fix_write_effect(out, search, c);
    fix_write_cost(out, ". But ", search, c);
    fputc('.', out);
    fix_write_last_runs(out, search, c);
}

void tune_write_finding_fix(FILE *out, const struct finding *one)
{
    fix_write_name(out, one->fix);
    fputs(": ", out);
    finding_write_effect(out, one);
    fix_write_last_runs(out, one->search, one->fix);
}

void tune_write_trade_off(const struct tune *t, FILE *out)
{
    if (t->taken != NULL) {
        fprintf(out, "%s. ", tune_lack_of_fix(t));
        change_write_row(out, &t->marks, t->taken);
        return;
    }
    if (t->is_over_budget || t->finding->search != t->search) {
        fputs("A possible trade-off is ", out);
        tune_write_finding_fix(out, t->finding);
        return;
    }
    const struct impact *was = &t->now->fix->impact;
    const struct fix *c = t->other->fix;
    const double saved = was->of[PROBLEM_LEADER_CHANGES] - c->impact.of[PROBLEM_LEADER_CHANGES];
    const double change_cost = t->search->weights.change_cost;
    const char *expectation = tune_lost_expectation(t, t->other);
    if (t->verdict == FIX_KEEP)
        SAY(t, out, "Keep %s settings, because of %s. The alternative is ", tune_your(t),
            t->search->verdict == FIX_KEEP ? "your cost of a leader change" : "your options");
    else
        fputs("A possible trade-off is ", out);
    tune_write_fix(out, t->search, c);
    if (expectation != NULL && c->evaluation.drawback != DRAWBACK_EXPECTATION)
        fprintf(out, " It fails the expectation `%s`.", expectation);
    if (c->evaluation.drawback == DRAWBACK_LOST_TIME && t->search->problem >= PROBLEM_OUTAGE
        && saved > 0 && c->evaluation.gain < 0)
        SAY(t, out, " It is worthwhile if a leader change costs you more than %s.",
            phrase_estimate(change_cost - c->evaluation.gain / saved, ROUND_UP).text);
    if (repair_of(t) != NULL)
        fprintf(out, " The real fix is to %s.", repair_of(t));
}

void tune_write_no_fix(const struct tune *t, FILE *out)
{
    if (t->request.limit_count > 0)
        fputs("No value within --vary helps.", out);
    else
        fprintf(out, "%s.", tune_lack_of_fix(t));
    if (t->marks.row_count > 0 && tune_marks_of(t).problem_count == 0) {
        fputs(" A change helps with another problem. ", out);
        change_write_row(out, &t->marks, t->marks.rows[0]);
    }
    if (repair_of(t) != NULL)
        fprintf(out, " To remove the cause, %s.", repair_of(t));
}

void tune_write_inconclusive(const struct tune *t, FILE *out)
{
    const struct fix_search *search = t->finding != NULL ? t->finding->search : t->search;
    if (t->doubt == DOUBT_LOGS)
        fprintf(out,
                "Cannot tell whether the settings are good. %s When that is explained, delete "
                "`observed.unexplained`, and rerun this command.",
                scenario_provenance(t->request.scenario)->observed.unexplained);
    else if (t->doubt == DOUBT_OBJECTIVE)
        fputs("Cannot tell whether the settings are good.", out);
    else if (search != NULL && search->uncertainty == UNCERTAINTY_OBSERVED)
        fputs("The settings of the scenario meet your options.", out);
    else if (search == NULL || search->uncertainty == UNCERTAINTY_RARE)
        fputs("Too few runs have the problem to test a fix; `conclave hunt` and `conclave shrink` "
              "make a scenario that shows the problem more often.",
              out);
    else if (t->finding != NULL)
        fputs("The search ended before it found a fix.", out);
    else
        fputs("Cannot tell whether the settings are good: the trials did not finish.", out);
}

/* ---- Notes ----------------------------------------------------------------------------------- */

static void write_examples(const struct tune *t, FILE *out)
{
    const struct fix_search *search = &t->examples;
    const struct fix *fix = fix_search_best(search);
    for (unsigned kind = 0; kind < PROBLEM_OUTAGE && search->is_measured; kind++) {
        if (search->present->impact.of[kind] == 0)
            continue;
        fputs("With the example faults, ", out);
        problem_write(out, &t->request.scenario->wording, &search->present->problems, kind);
        fputs(".\n", out);
    }
    if (fix == NULL)
        return;
    fputs("If you expect faults like the examples, consider ", out);
    tune_write_fix(out, search, fix);
    fputc('\n', out);
}

static void write_plan(const struct tune *t, FILE *out)
{
    const struct fix_plan *plan = &t->search->plan;
    if (plan->is_truncated)
        fprintf(out, "The scenario is long, so only its first %s were searched for problems.\n",
                phrase_time(plan->duration).text);
    if (!is_about_faults(t))
        return;
    if (plan->as_year)
        fputs("A year also has the rare long stalls. A short sweep seldom includes them, so it "
              "can give another answer.\n",
              out);
    else if (plan->gap > 0 || plan->duration > t->request.scenario->duration)
        fprintf(out,
                "These runs took %s%s%s, so that every fault occurred. A sweep of the scenario as "
                "written has fewer, and can give another answer.\n",
                phrase_time(plan->duration).text, plan->gap > 0 ? ", with rare faults every " : "",
                plan->gap > 0 ? phrase_time(plan->gap).text : "");
}

void tune_write_other_fixes(const struct tune *t, FILE *out)
{
    const struct fix_search *search = t->search;
    for (const struct finding *one = t->findings->first; one != NULL; one = one->next) {
        if (!tune_names_other_fix(t, one))
            continue;
        fputs("Another problem has its own fix, ", out);
        tune_write_finding_fix(out, one);
        fputc('\n', out);
    }
    if (t->advice.fix_count > 1) {
        advice_set_write(out, &t->advice, t->findings->written.request.scenario);
        fputc('\n', out);
    }
    for (unsigned i = 0; i < search->count && search->verdict != FIX_CANNOT_TELL; i++) {
        const struct fix *c = search->list[i];
        const bool is_named
            = (t->best != NULL && c == t->best->fix) || (t->other != NULL && c == t->other->fix);
        if (is_named || tune_is_like_nearest(t, c))
            continue;
        fputs(search->verdict == FIX_NO_FIX || t->reason == REASON_FINDING
                  ? "It has a partial fix, "
                  : "Another option is ",
              out);
        tune_write_fix(out, search, c);
        fputc('\n', out);
    }
    const bool is_chosen = search->note != NULL && t->best != NULL
                           && fix_changes_are_equal(&search->note->changes, &t->best->fix->changes);
    if (search->note != NULL && !is_chosen) {
        fputs("More members would help, ", out);
        tune_write_fix(out, search, search->note);
        fputc('\n', out);
    }
    if (t->findings->real != NULL)
        write_examples(t, out);
    write_plan(t, out);
}
