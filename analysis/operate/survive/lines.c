/* The answer of `survive` and `review`, in the layout of all advice. */
#include <math.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/join.h"
#include "analysis/operate/survive/answer.h"
#include "analysis/problems/words.h"
#include "scenarios/language/text/wording.h"

#define FATAL_LINES_MAX 5u /* so that the answer fits on one screen */

uint64_t survey_problems(const struct survey *survey)
{
    const struct advice_search *search = &survey->adviser->search;
    return rule_findings(search, STANDING_ASKED) | rule_findings(search, STANDING_OTHER);
}

bool survey_is_complete(const struct survey *survey)
{
    const struct advice_search *search = &survey->adviser->search;
    bool is_complete = (survey->adviser->budget.untried & ((1u << PART_FIXES) - 1)) == 0;
    for (unsigned trial = 0; trial < search->trial_count; trial++)
        is_complete &= !search->trials[trial].is_late
                       || candidate_has_depth(search->present, trial, DEPTH_SCREEN);
    return is_complete;
}

static void add_written(struct advice_lines *lines, enum line_label label, const struct survey *v,
                        void (*write)(FILE *out, const struct survey *v))
{
    struct builder b;
    write(builder_open(&b, v->arena), v);
    advice_add_line(lines, label, builder_close(&b));
}

/* ---- Before the advice ----------------------------------------------------------------------- */

static const char *question_of(const struct survey *v)
{
    return scenario_provenance(v->testbed.source)->observed.question;
}

static void write_question(FILE *out, const struct survey *v)
{
    if (question_of(v) != NULL)
        fprintf(out,
                "%s What follows holds only if the cluster can form and fail over. If it can, add "
                "`--set 'observed.question=\"\"'`",
                question_of(v));
}

static void write_unmet(FILE *out, const struct survey *v)
{
    fputs(answer_unmet(v).text, out);
    for (unsigned i = 0; survey_unmet(v) > 0 && i < v->required.count; i++)
        fprintf(out, "%s%s", i == 0 ? ": " : " and ", v->required.texts[i]);
}

/* ---- What the cluster survives --------------------------------------------------------------- */

static void write_instability(FILE *out, const struct survey *v)
{
    if (v->is_unstable)
        wording_print(out, &v->testbed.source->wording,
                      "which failures the cluster survives: even without any, %u of %u short runs "
                      "had no stable leader that could write; rerun this command after the fix",
                      v->starts.unstable, v->starts.plain);
}

static bool survives(const struct outcome *outcome)
{
    return outcome->problems.runs > 0 && !outcome_is_fatal(outcome);
}

/* Names the first line that the cluster survives now, but not with the fix. */
static void write_lost_with_fix(FILE *out, const struct survey *v)
{
    const struct candidate *fix = survey_needed_candidate(v);
    for (size_t i = 0; i < v->case_count; i++) {
        const unsigned trial = v->outcomes[i].trial;
        if (trial == 0 || !survives(&v->outcomes[i]) || v->cases[i].kind != CASE_STORE)
            continue;
        const struct outcome with_fix = {.problems = candidate_result(fix, trial)->problems};
        if (outcome_is_fatal(&with_fix)) {
            fputs("; with the fix, it does not survive ", out);
            case_write_line(out, v, i);
            return;
        }
    }
}

static void write_survived(FILE *out, const struct survey *v)
{
    static const enum case_kind kinds[] = {CASE_MACHINE, CASE_REGION, CASE_STORE, CASE_MAINTENANCE};
    const struct outcome partitions = survey_partitions(v);
    const struct fault_groups *faults = &v->adviser->faults;
    const char *survived[sizeof kinds / sizeof *kinds + 1], *opening = "survives ";
    unsigned count = 0;
    for (unsigned i = 0; i < faults->count; i++)
        if (fault_group_is_death(&faults->list[i]))
            opening = "with all members up, it survives ";
    if (question_of(v) != NULL)
        opening = "on that condition, it survives ";
    for (size_t i = 0; i < sizeof kinds / sizeof *kinds; i++) {
        const struct outcome all = survey_outcome(v, kinds[i]);
        if (survives(&all))
            survived[count++] = case_words[kinds[i]].all;
    }
    if (survives(&partitions))
        survived[count++] = "each partition that was tried";
    for (unsigned i = 0; i < count; i++)
        fprintf(out, "%s%s", i == 0 ? opening : join_separator(i, count, ", and "), survived[i]);
    if (count > 0)
        write_lost_with_fix(out, v);
}

static const char *fatal_words(const struct survey *v, size_t index, const struct outcome *line)
{
    const struct wording *wording = &v->testbed.source->wording;
    const struct problem *worst = &line->problems.of[problems_worst(&line->problems)];
    struct builder b;
    FILE *out = builder_open(&b, v->arena);
    fputs("does not survive ", out);
    case_write_line(out, v, index);
    fputs(": ", out);
    wording_put(out, wording, outcome_reason(line));
    if (worst->by_design)
        wording_put(out, wording, phrase_format(", because %s", problem_design(worst)).text);
    const struct finding *f = survey_finding(v, index);
    if (f != NULL && f->fix != NULL && finding_is_fixed(&v->adviser->search, f))
        fputs(f->fix->adjustment_count <= survey_needed_candidate(v)->adjustment_count
                  ? "; with the fix, it does"
                  : "; with the option, it does",
              out);
    return builder_close(&b);
}

static void add_fatal(struct advice_lines *lines, const struct survey *v)
{
    struct outcome line;
    unsigned count = 0;
    for (size_t i = 0; i < v->case_count; i++)
        if (case_begins_line(v, i, &line) && outcome_is_fatal(&line) && case_repeated(v, i) == i
            && count++ < FATAL_LINES_MAX)
            advice_add_line(lines, LABELLED_NOTE, fatal_words(v, i, &line));
    if (count > FATAL_LINES_MAX)
        advice_add_line(lines, LABELLED_NOTE,
                        arena_format(v->arena,
                                     "does not survive %u more; see the table of failures",
                                     count - FATAL_LINES_MAX));
}

/* Of the failures that lose writes, it names the one that loses the most. */
static void write_lost_writes(FILE *out, const struct survey *v)
{
    const struct wording *wording = &v->testbed.source->wording;
    size_t most = 0;
    for (size_t i = 0; i < v->case_count; i++)
        if (outcome_lost_writes(&v->outcomes[i]) > outcome_lost_writes(&v->outcomes[most]))
            most = i;
    if (v->case_count == 0 || outcome_lost_writes(&v->outcomes[most]) == 0)
        return;
    if (isinf(outcome_lost_writes(&v->outcomes[most]))) {
        wording_put(out, wording,
                    "during split brain, the acknowledged writes of one leader are lost");
        return;
    }
    fputs("after ", out);
    case_write_line(out, v, most);
    fputs(", ", out);
    problem_write(out, wording, &v->outcomes[most].losing.problems, PROBLEM_LOST_WRITES);
}

/* A normal finding can be split brain. The lines above name only the survey's. */
static void write_unsafe_by_design(FILE *out, const struct survey *v)
{
    struct advice_search *search = &v->adviser->search;
    uint64_t unsafe = 0;
    for (unsigned i = 0; i < search->finding_count; i++) {
        const struct symptom *s = symptom_of(search, &search->findings[i]);
        if (s->rank == RANK_SAFETY && search->findings[i].fix == NULL
            && !problems_have(&v->problems, s->problem))
            unsafe |= FINDING_BIT(i) & rule_findings(search, STANDING_NORMAL);
    }
    if (unsafe != 0 && search->verdict != ADVICE_KEEP) /* else the first lines name them as risks */
        fprintf(out, "as with the defaults: %s", findings_words(search, unsafe));
}

static void write_crash(FILE *out, const struct survey *v)
{
    const struct scenario *s = v->testbed.source;
    const char *error = answer_crash_error(v);
    if (v->case_count == 0 || !crash_is_known(&v->crash) || crash_stays_down(&v->crash))
        return;
    wording_put(out, &s->wording, "a crash of the leader's machine ");
    if (s->workload.kind == WORKLOAD_OPERATIONS)
        fprintf(out, "stops %s", outage_stops(s));
    else
        fputs("causes an outage", out);
    fprintf(out, ": %s", crash_phrase(&v->crash).text);
    if (error != NULL)
        fprintf(out, ". %.*s", (int) strlen(error) - 1, error); /* without its full stop */
}

/* ---- All lines ------------------------------------------------------------------------------- */

/* The search's verdict is older than the late findings. */
static void add_late_problems(struct advice_lines *lines, const struct survey *v)
{
    struct advice_search *search = &v->adviser->search;
    uint64_t unfixed = 0;
    for (unsigned i = 0; i < search->finding_count; i++)
        unfixed |= search->findings[i].fix == NULL ? FINDING_BIT(i) & survey_problems(v) : 0;
    advice_add_line(lines, LABELLED_PROBLEM, findings_words(search, survey_problems(v)));
    if (search->addition_count > 0 && !search->additions[0].is_optional)
        advice_add_line(lines, LABELLED_FIX,
                        changes_options(search, &survey_needed_candidate(v)->changes));
    if (unfixed != 0)
        advice_add_line(
            lines,
            budget_left_out(search->bench.budget, PART_FIXES) ? LABELLED_UNSURE : LABELLED_NO_FIX,
            arena_format(v->arena, "no change that was tried fixes %s",
                         unfixed == survey_problems(v) ? "this" : findings_words(search, unfixed)));
    if (unfixed != 0)
        advice_add_line(lines, LABELLED_UNTRIED, advice_longer_timeouts(search, unfixed));
}

const struct candidate *survey_needed_candidate(const struct survey *survey)
{
    const struct advice_search *search = &survey->adviser->search;
    const struct candidate *candidate = search->choice;
    for (unsigned i = 0; i < search->addition_count && !search->additions[i].is_optional; i++)
        candidate = search->additions[i].candidate;
    return candidate;
}

struct advice_lines survey_lines(const struct survey *survey, const char *doubt)
{
    const struct advice_lines advice = adviser_lines(survey->adviser);
    struct advice_lines lines = {.count = 0};
    add_written(&lines, LABELLED_CONFIRM, survey, write_question);
    advice_add_line(&lines, LABELLED_UNSURE, doubt);
    /* A goal that fails in the user's own scenario comes first. */
    const bool fails_first = advice.count > 0 && advice.all[0].label == LABELLED_FAIL;
    if (fails_first)
        advice_add_line(&lines, advice.all[0].label, advice.all[0].text);
    add_written(&lines, LABELLED_FAIL, survey, write_unmet);
    if (survey->adviser->search.verdict == ADVICE_KEEP)
        add_late_problems(&lines, survey);
    const bool may_reassure = lines.count == 0 && survey->verdict.failure == NULL
                              && !survey->is_unstable && survey_is_complete(survey);
    /* The table would mark the present settings as the choice. */
    const bool is_outdated
        = survey->adviser->search.verdict == ADVICE_KEEP && survey_problems(survey) != 0;
    for (unsigned i = fails_first; i <= advice.count; i++) {
        if (i == advice.before_grid && !is_outdated)
            lines.grid = advice.grid;
        if (i < advice.count && (may_reassure || advice.all[i].label != LABELLED_KEEP))
            advice_add_line(&lines, advice.all[i].label, advice.all[i].text);
    }
    if (may_reassure)
        adviser_add_reassurance(&lines, survey->adviser);
    if (survey->adviser->request.ignores_faults
        && has_any_fault(survey->adviser->request.search.scenario))
        advice_add_line(&lines, LABELLED_UNTRIED,
                        "the scenario's own faults; `conclave review` runs them");
    if (survey->adviser->omits_rate_objective)
        advice_add_line(&lines, LABELLED_UNTRIED,
                        "the objective on false failovers; `conclave run` tests it");
    if (survey->adviser->budget.untried != 0)
        adviser_add_budget_hint(&lines, survey->adviser);
    adviser_add_additions(&lines, survey->adviser);
    add_written(&lines, LABELLED_UNSURE, survey, write_instability);
    add_written(&lines, LABELLED_NOTE, survey, write_survived);
    add_fatal(&lines, survey);
    add_written(&lines, LABELLED_NOTE, survey, write_lost_writes);
    add_written(&lines, LABELLED_NOTE, survey, write_unsafe_by_design);
    add_written(&lines, LABELLED_NOTE, survey, write_crash);
    return lines;
}
