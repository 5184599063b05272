#include "analysis/operate/advice/answer.h"

#include <ctype.h>
#include <math.h>
#include <string.h>

#include "analysis/adviser/candidates.h"
#include "analysis/base/builder.h"
#include "analysis/operate/advice/faults/words.h"
#include "analysis/operate/advice/judge.h"
#include "analysis/rate/words.h"
#include "analysis/record/labels.h"
#include "analysis/record/observed.h"

const char *outage_stops(const struct scenario *scenario)
{
    return yaml_text_or(system_file_of(scenario), "outage_stops", "writes");
}

/* ---- Causes ---------------------------------------------------------------------------------- */

static const char *faults_words(struct adviser *a, uint8_t bits, bool with_times)
{
    struct builder b;
    faults_write(builder_open(&b, &a->search.arena), &a->faults, bits, a->scenario, with_times);
    return builder_close(&b);
}

/* A fault that `logs` has guessed needs no repair. */
static uint8_t defects_among(const struct adviser *a, uint8_t bits)
{
    return has_guessed_fault(a->scenario) ? 0 : bits & faults_defects(&a->faults, a->scenario);
}

bool adviser_needs_repair(const struct adviser *a)
{
    return defects_among(a, UINT8_MAX) != 0;
}

/* The user's own values that the candidate replaces. */
static struct fix_changes suspects_of(const struct candidate *candidate)
{
    struct fix_changes all = {0};
    for (unsigned i = 0; candidate != NULL && i < candidate->adjustment_count; i++) {
        const struct fix_changes *replaced = &candidate->adjustments[i]->fix.replaced;
        for (unsigned k = 0; k < replaced->count; k++)
            (void) fix_changes_add(&all, replaced->list[k]);
    }
    return all;
}

/* The bugs that the choice corrects. */
static struct fix_changes bugs_of(const struct advice_search *search)
{
    struct fix_changes all = {0};
    for (const struct adjustment *a = search->adjustments;
         a < search->adjustments + search->adjustment_count; a++)
        if (a->fix.corrects_bug
            && fix_changes_share_keys(&a->fix.changes, &search->choice->changes))
            (void) fix_changes_add(&all, a->fix.replaced.list[0]);
    return all;
}

static const char *suspects_words(struct advice_search *search)
{
    const uint64_t asked = rule_findings(search, STANDING_ASKED);
    const bool explains_all
        = search->undone != NULL && (asked & ~rule_judge(search, search->undone).fixed) == 0;
    const struct candidate *candidate = explains_all ? search->undone : search->choice;
    const struct adjustment present = {.fix.changes = suspects_of(candidate)};
    return adjustment_name(search, &present);
}

/* The groups behind the failed goals, or else behind the worst problem. `why` begins there, too.
 * A standard failure is its own cause. */
static uint8_t main_cause(const struct adviser *a)
{
    const struct advice_search *search = &a->search;
    const uint64_t shown = findings_distinct(search);
    uint8_t of_goals = 0, of_worst = 0;
    bool knows_worst = false;
    for (unsigned i = 0; i < search->finding_count; i++) {
        const struct finding *f = &search->findings[i];
        if ((shown & FINDING_BIT(i)) == 0)
            continue;
        of_goals |= symptom_of(search, f)->goal != NULL ? a->blamed[i] : 0;
        if (knows_worst)
            continue;
        of_worst = a->blamed[i];
        knows_worst = of_worst != 0
                      || (f->trial != TRIAL_CHECK && search->trials[f->trial].role != ROLE_OWN);
    }
    return of_goals != 0 ? of_goals : of_worst;
}

/* A fault that only another problem needs stands beside that problem. */
static void add_blamed_faults(struct advice_lines *lines, struct adviser *a)
{
    struct advice_search *search = &a->search;
    uint8_t named = main_cause(a);
    advice_add_line(lines, LABELLED_CAUSE, faults_words(a, named, true));
    for (unsigned i = 0; i < search->finding_count; i++) {
        const struct finding *f = &search->findings[i];
        if (f->standing != STANDING_ASKED || (a->blamed[i] & ~named) == 0)
            continue;
        advice_add_line(lines, LABELLED_CAUSE,
                        arena_format(&search->arena, "only for %s: %s",
                                     finding_name(search, f->trial, f->symptom),
                                     faults_words(a, a->blamed[i] & ~named, true)));
        named |= a->blamed[i];
    }
}

static void add_causes(struct advice_lines *lines, struct adviser *a)
{
    struct advice_search *search = &a->search;
    uint8_t blamed = 0;
    for (unsigned i = 0; i < search->finding_count; i++)
        blamed |= search->findings[i].standing == STANDING_ASKED ? a->blamed[i] : 0;
    const char *suspects = rule_findings(search, STANDING_ASKED) != 0 ? suspects_words(search) : "";
    const struct adjustment bugs = {.fix.changes = bugs_of(search)};
    if (blamed != 0) {
        advice_add_line(lines, LABELLED_CAUSE, adjustment_name(search, &bugs));
        add_blamed_faults(lines, a);
    }
    /* A watchdog ends leaderships by itself, like a fault. */
    if (blamed == 0 || fix_changes_value(&search->choice->changes, "workload.watchdog") != NULL)
        advice_add_line(lines, LABELLED_CAUSE, suspects);

    /* Logs show that members were down, but not that somebody restarted them. */
    if (!scenario_provenance(a->scenario)->observed.has_changes
        && faults_have_overlapping_restarts(&a->faults, blamed, a->scenario))
        advice_add_line(lines, LABELLED_REPAIR,
                        "restart one member at a time, and wait until it has rejoined");

    /* A defect uses up the reserve, even if the cluster tolerates it. */
    const uint8_t defects = defects_among(a, UINT8_MAX);
    struct builder b;
    if (defects == 0)
        return;
    FILE *out = builder_open(&b, &search->arena);
    faults_write_repairs(out, &a->faults, defects, a->scenario);
    if (a->outlasts_repair)
        fputs("; that alone does not remove the problem", out);
    advice_add_line(lines, LABELLED_REPAIR, builder_close(&b));
}

/* ---- The table ------------------------------------------------------------------------------- */

enum {
    VALUE_LINE_FAILOVER,
    VALUE_LINE_STALL,
    VALUE_LINE_TIME,
    VALUE_LINE_PREFERRED,
    VALUE_LINE_COUNT
};

static struct phrase tolerance_cell(const struct candidate_values *f)
{
    const double shortest = tolerance_shortest(&f->tolerance);
    if (!f->elects || (isinf(shortest) && crash_stays_down(&f->crash)))
        return phrase_format("-");
    if (isinf(shortest))
        return phrase_format("≥ %s", phrase_estimate(f->tolerance.longest, ROUND_DOWN).text);
    return phrase_estimate(shortest, ROUND_DOWN);
}

static struct phrase downtime_cell(const struct adviser *a, const struct candidate_values *f)
{
    const double downtime = adviser_downtime(a, f);
    return isnan(downtime) ? phrase_format("-") : phrase_estimate(downtime, ROUND_NEAREST);
}

static struct value_line preferred_line(struct adviser *a)
{
    struct advice_search *search = &a->search;
    const struct metric_info *metric = search->request.preferred;
    struct value_line line
        = {.label = arena_format(&search->arena, "%s (mean of the runs%s)", metric->name,
                                 search->preferred_trial == TRIAL_CRASH ? " with a crash" : "")};
    for (unsigned i = 0; i < a->shown_count; i++) {
        const double value = candidate_preferred(search, a->shown[i].candidate);
        line.cells[i] = isnan(value) ? phrase_format("-") : phrase_metric(metric->unit, value);
    }
    return line;
}

static void add_grid(struct advice_lines *lines, struct adviser *a)
{
    const bool is_of_runs = !adviser_shows_years(a), prefers = a->search.request.preferred != NULL;
    struct value_line values[VALUE_LINE_COUNT]
        = {[VALUE_LINE_FAILOVER] = {.label = crash_outage_label(&a->search)},
           [VALUE_LINE_STALL] = {.label = "no election for any stall up to"},
           [VALUE_LINE_TIME] = {.label = is_of_runs ? arena_format(&a->search.arena, "%s per run",
                                                                   downtime_label(&a->search))
                                                    : LABEL_DOWNTIME " per year (only failures)"}};
    struct candidate *shown[SHOWN_CANDIDATES_MAX];
    for (unsigned i = 0; i < a->shown_count; i++) {
        const struct candidate_values *f = &a->shown[i];
        shown[i] = f->candidate;
        if (!f->is_measured)
            continue;
        values[VALUE_LINE_STALL].cells[i] = tolerance_cell(f);
        values[VALUE_LINE_FAILOVER].cells[i] = crash_median_phrase(&f->crash);
        values[VALUE_LINE_TIME].cells[i] = downtime_cell(a, f);
    }
    if (prefers)
        values[VALUE_LINE_PREFERRED] = preferred_line(a);
    advice_add_grid(lines, &a->search, shown, a->shown_count, values,
                    prefers ? VALUE_LINE_COUNT : VALUE_LINE_PREFERRED);
}

/* ---- The lines ------------------------------------------------------------------------------- */

/* Runs cannot show that real machines allow a short timeout. */
static void add_remarks(struct advice_lines *lines, struct adviser *a)
{
    struct advice_search *search = &a->search;
    const struct value_range *main = search->bench.ranges.all;
    if (a->nearest != NULL && adviser_rides_out(a, a->nearest)
        && rule_judge(search, a->nearest).has_new)
        advice_add_line(lines, LABELLED_NOTE,
                        arena_format(&search->arena, "%s tolerates the stall; but %s",
                                     candidate_name(search, a->nearest),
                                     candidate_cost(search, a->nearest, search->present)));
    if (search->verdict != ADVICE_KEEP || search->bench.ranges.count == 0)
        return;
    if (main->present < main->low && a->request.min_tolerance == 0)
        advice_add_line(lines, LABELLED_NOTE,
                        arena_format(&search->arena,
                                     "the timeout (%s) is shorter than usual; state your "
                                     "longest stall with --ride-out",
                                     main->setting.name));
    const char *production = vendor_advice_of(a->scenario, "differs", &search->arena, NULL);
    if (production != NULL)
        advice_add_line(lines, LABELLED_NOTE,
                        arena_format(&search->arena, "the documentation advises: %s", production));
}

static const char *addition_words(struct adviser *a, const struct addition *one)
{
    struct advice_search *search = &a->search;
    const struct finding *f = one->finding;
    const char *cost = one->only_outlasts ? "it only outlasts these faults"
                                          : candidate_cost(search, one->candidate, one->before);
    const char *problem = finding_name(search, f->trial, f->symptom);
    if (f->trial == TRIAL_CHECK) /* it has no runs to count */
        problem = arena_format(&search->arena, "\"%s\"", problem);
    else
        problem = arena_format(&search->arena, "%s: from %s to %s", problem,
                               count_words(search, search->present, f->trial, f->symptom).text,
                               count_words(search, one->candidate, f->trial, f->symptom).text);
    return arena_format(&search->arena, "use %s against %s%s%s",
                        changes_options(search, &one->adjustment->fix.changes), problem,
                        *cost != '\0' ? "; but " : "", cost);
}

/* Kept settings must not hide a risk, so its option stands beside it. */
static bool answers_risk(const struct advice_search *search, const struct addition *one)
{
    return search->verdict == ADVICE_KEEP && rule_findings(search, STANDING_OTHER) == 0
           && (rule_risks(search) & FINDING_BIT(one->finding - search->findings)) != 0;
}

void adviser_add_answer(struct advice_lines *lines, struct adviser *a)
{
    struct advice_search *search = &a->search;
    const char *now = adviser_test_of(a, search->present).failure;
    const char *changed
        = search->choice != search->present ? adviser_test_of(a, search->choice).failure : NULL;
    advice_add_line(lines, LABELLED_FAIL, now != NULL ? now : "");
    lines->omits_keep = adviser_needs_repair(a);
    advice_add_verdict(lines, search);
    advice_add_line(lines, LABELLED_SEE_ONE, a->example != NULL ? a->example : "");
    add_causes(lines, a);
    advice_add_fix(lines, search);
    if (changed != NULL)
        advice_add_line(lines, LABELLED_FAIL,
                        arena_format(&search->arena, "with the change: %s", changed));
    for (const struct addition *one = search->additions;
         one < search->additions + search->addition_count; one++)
        if (answers_risk(search, one))
            advice_add_line(lines, LABELLED_OPTION, addition_words(a, one));
}

void adviser_add_evidence(struct advice_lines *lines, struct adviser *a)
{
    lines->shorter = adviser_values(a, a->shorter) != NULL ? a->shorter : NULL;
    if (a->shown_count > 0)
        add_grid(lines, a);
    advice_add_caveats(lines, &a->search);
    add_remarks(lines, a);
}

void adviser_add_reassurance(struct advice_lines *lines, const struct adviser *a)
{
    if (a->search.verdict == ADVICE_KEEP && adviser_needs_repair(a))
        advice_add_line(lines, LABELLED_NOTE, "the runs give no reason to change a setting");
}

void adviser_add_budget_hint(struct advice_lines *lines, const struct adviser *a)
{
    advice_add_line(lines, LABELLED_UNTRIED,
                    a->request.budget <= DAY ? "--budget 10d allows ten times the runs"
                                             : "a larger --budget allows more runs");
}

void adviser_add_rejections(struct advice_lines *lines, struct adviser *a)
{
    for (const struct candidate_values *f = a->shown; f != NULL && f < a->shown + a->shown_count;
         f++) {
        if (!adviser_passes_over(a, f))
            continue;
        const struct rival rival = rule_rival(&a->search, f->candidate);
        advice_add_line(lines, LABELLED_TRIED, rival_words(&a->search, &rival));
    }
}

struct advice_lines adviser_lines(struct adviser *a)
{
    struct advice_lines lines = {.count = 0};
    adviser_add_answer(&lines, a);
    adviser_add_evidence(&lines, a);
    return lines;
}

static const char *option_words(struct adviser *a)
{
    struct advice_search *search = &a->search;
    const char *doubt = rate_doubt(&search->arena, &a->option->pace.rate, search->bench.limit);
    return arena_format(&search->arena, "for a faster failover, use %s%s%.*s",
                        changes_options(search, &a->option->changes), doubt != NULL ? ". " : "",
                        doubt != NULL ? (int) strlen(doubt) - 1 : 0, doubt != NULL ? doubt : "");
}

void adviser_add_additions(struct advice_lines *lines, struct adviser *a)
{
    const struct advice_search *search = &a->search;
    for (const struct addition *one = search->additions;
         one < search->additions + search->addition_count; one++) {
        /* Without a choice, the line "Fix" has named the needed changes. */
        const bool follows_fix = !one->is_optional && search->verdict != ADVICE_KEEP;
        if (!answers_risk(search, one))
            advice_add_line(lines, follows_fix ? LABELLED_THEN : LABELLED_OPTION,
                            addition_words(a, one));
    }
    if (a->option != NULL)
        advice_add_line(lines, LABELLED_OPTION, option_words(a));
}

/* ---- JSON ------------------------------------------------------------------------------------ */

bool finding_is_fixed(const struct advice_search *search, const struct finding *f)
{
    if (search->verdict == ADVICE_TRADE && f->standing == STANDING_ASKED)
        return false;
    return f->fix != NULL
           && (rule_judge(search, f->fix).fixed & FINDING_BIT(f - search->findings)) != 0;
}

static const char *finding_sentence(struct adviser *a, const struct finding *f)
{
    struct advice_search *search = &a->search;
    const char *words = finding_words(search, f->trial, f->symptom);
    const char *count = "";
    const bool is_share = search->trials[f->trial].words == NULL && f->symptom != SYMPTOM_SLOW;
    if (f->trial != TRIAL_CHECK && f->trial != TRIAL_RATE)
        count = arena_format(&search->arena, ": %s%s",
                             count_words(search, search->present, f->trial, f->symptom).text,
                             is_share ? " runs" : "");
    if (symptom_of(search, f)->goal != NULL)
        return arena_format(&search->arena, "Failed goal %s%s.", words, count);
    return arena_format(&search->arena, "%c%s%s.", toupper((unsigned char) *words),
                        words + (*words != '\0'), count);
}

static const char *kind_of(const struct adviser *a, unsigned index)
{
    const struct finding *f = &a->search.findings[index];
    if (f->trial == TRIAL_CHECK)
        return f->symptom == SYMPTOM_RANGE ? "timeout" : "warning";
    if (a->search.trials[f->trial].role != ROLE_OWN)
        return a->search.trials[f->trial].role == ROLE_REMARK ? "checklist" : "failure";
    return has_any_fault(a->scenario) || f->trial != TRIAL_WRITTEN ? "scenario" : "calm";
}

void adviser_write_findings(struct json *j, struct adviser *a, const char *variant)
{
    struct advice_search *search = &a->search;
    /* The problems come before the normal findings. */
    for (unsigned k = 0; k < 2 * search->finding_count; k++) {
        const unsigned i = k % search->finding_count;
        const struct finding *f = &search->findings[i];
        const enum problem_kind problem = symptom_of(search, f)->problem;
        const struct fix_changes suspects
            = suspects_of(f->standing != STANDING_NORMAL ? f->fix : NULL);
        if ((f->standing == STANDING_NORMAL) != (k >= search->finding_count))
            continue;
        json_begin(j, NULL, '{');
        if (variant != NULL)
            json_text(j, "variant", variant);
        json_text(j, "finding", finding_sentence(a, f));
        json_text(j, "kind", kind_of(a, i));
        json_text(j, "harm", problem < PROBLEM_COUNT ? problem_kind_keys[problem] : NULL);
        json_bool(j, "normal", f->standing == STANDING_NORMAL);
        json_begin(j, "settings", '[');
        for (unsigned n = 0; n < suspects.count; n++)
            json_text(j, NULL, suspects.list[n].key);
        json_end(j, ']');
        json_bool(j, "cured", finding_is_fixed(search, f));
        json_text(j, "trouble", a->blamed[i] != 0 ? faults_words(a, a->blamed[i], false) : NULL);
        json_bool(j, "needs_repair", defects_among(a, a->blamed[i]) != 0);
        json_end(j, '}');
    }
}

void adviser_write_untried(struct json *j, const struct adviser *a, const char *variant)
{
    for (unsigned part = 0; part < PART_COUNT; part++) {
        if (!budget_left_out(&a->budget, part))
            continue;
        json_begin(j, NULL, '{');
        if (variant != NULL)
            json_text(j, "variant", variant);
        json_text(j, "part", budget_part_keys[part]);
        json_end(j, '}');
    }
}
