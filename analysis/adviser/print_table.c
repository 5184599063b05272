/* The printed table: a column for each set of settings, and a line for each measured value. */
#include "analysis/adviser/print.h"

#include <string.h>

#include "analysis/adviser/rates.h"
#include "analysis/base/text.h"
#include "analysis/rate/words.h"
#include "sim/assert.h"

#define PROBLEMS_MAX 3u
#define VALUE_WIDTH_MAX                                                                            \
    16 /* a longer value, such as a layout, stands only in the line of the fix */

struct shown {
    struct advice_search *search;
    struct grid *grid;
    struct candidate *const *candidates;
    unsigned count;
    bool is_brief;
};

/* ---- The settings ---------------------------------------------------------------------------- */

static const char *heading_of(const struct advice_lines *lines, const struct advice_search *search,
                              const struct candidate *candidate)
{
    if (candidate == search->present)
        return "now";
    if (candidate == search->choice)
        return search->verdict == ADVICE_CHANGE ? "with the fix" : "with the change";
    return candidate == lines->shorter ? "shorter" : "alternative";
}

static void add_setting(const struct shown *s, const char *key)
{
    const struct scenario *scenario = s->search->bench.scenario;
    const char *own = setting_of_owner(scenario, key), *name = own != NULL ? own : key;
    struct tune_setting now;
    const bool is_known = tune_setting_read(&now, scenario, name) && *now.written != '\0';
    /* For an option that `failure_timeout` sets, `now` is that key. */
    const bool is_derived
        = is_known
          && ((now.kind == TUNE_DURATION && now.present.min == 0) || strcmp(now.name, name) != 0);
    grid_add(s->grid, "%s", name);
    for (unsigned i = 0; i < s->count; i++) {
        const char *value = fix_changes_value(&s->candidates[i]->changes, key);
        if (value == NULL)
            grid_add(s->grid, "%s", is_known && !is_derived ? now.written : "unchanged");
        else
            grid_add(s->grid, "%s", text_width(value) <= VALUE_WIDTH_MAX ? value : "changed");
    }
}

/* A column stands for exactly what was measured, so each setting that any of them changes gets a
 * line. The line of the fix has those of the choice. */
static void add_settings(const struct shown *s)
{
    struct fix_changes all = {0};
    bool has_alternative = false;
    for (unsigned i = 0; i < s->count; i++) {
        const struct candidate *candidate = s->candidates[i];
        has_alternative |= candidate != s->search->present && candidate != s->search->choice;
        for (unsigned k = 0; k < candidate->changes.count; k++)
            (void) fix_changes_add(&all, candidate->changes.list[k]);
    }
    for (unsigned k = 0; k < all.count && has_alternative; k++)
        add_setting(s, all.list[k].key);
}

/* ---- The problems ---------------------------------------------------------------------------- */

static const char *title_of(struct advice_search *search, const struct finding *f)
{
    const struct user_goal *goal = symptom_of(search, f)->goal;
    const char *words = symptom_words(search, f->trial, f->symptom);
    const bool is_objective = goal != NULL && goal->kind == USER_OBJECTIVE;
    if (is_objective || f->symptom == SYMPTOM_SLOW || search->trials[f->trial].words != NULL)
        return words;
    if (goal != NULL && goal->kind == USER_REJECTS)
        return arena_format(&search->arena, "runs with %s", goal->unwanted_text);
    if (goal != NULL)
        return arena_format(&search->arena, "runs that fail %s", words);
    if (f->symptom == SYMPTOM_FALSE_FAILOVERS && trial_omits_stalls_of_leader(search, f->trial))
        return system_worded(search, "runs that depose a healthy leader");
    const bool is_singular = f->symptom == SYMPTOM_STORM || f->symptom == SYMPTOM_STORE
                             || f->symptom == SYMPTOM_VIOLATION;
    return arena_format(&search->arena, "runs with %s%s", is_singular ? "an " : "", words);
}

/* More severe faults can keep a cluster down for so long that it has no storm, and that a run
 * cannot tell whether it would recover. Neither shows a margin. */
static bool is_masked(const struct advice_search *search, const struct candidate *candidate,
                      unsigned trial, unsigned symptom)
{
    const struct symptom *all = search->bench.symptoms.all;
    const bool counts_elections = symptom == SYMPTOM_STORM || all[symptom].rank == RANK_ELECTIONS;
    const bool can_be_masked = counts_elections || symptom == SYMPTOM_STAYS_DOWN;
    if (trial != TRIAL_LONGER || !can_be_masked)
        return false;
    const bool has_vanished = rule_count(search, search->present, trial, symptom).failing == 0
                              && rule_count(search, candidate, trial, symptom).failing == 0;
    return has_vanished
           && rule_is_failing(&all[SYMPTOM_LONG_OUTAGE],
                              rule_count(search, candidate, trial, SYMPTOM_LONG_OUTAGE));
}

static void add_cells(const struct shown *s, unsigned trial, unsigned symptom)
{
    for (unsigned i = 0; i < s->count; i++)
        if (is_masked(s->search, s->candidates[i], trial, symptom))
            grid_add(s->grid, "%s", symptom_words(s->search, trial, SYMPTOM_LONG_OUTAGE));
        else
            grid_add(s->grid, "%s", count_words(s->search, s->candidates[i], trial, symptom).text);
}

static void add_counts(const struct shown *s, unsigned trial, unsigned symptom)
{
    grid_add(s->grid, "  %s", s->search->trials[trial].name);
    add_cells(s, trial, symptom);
}

static void add_stress_test(const struct shown *s, unsigned trial, unsigned symptom)
{
    if (!s->is_brief || rule_count(s->search, s->search->choice, trial, symptom).failing > 0)
        add_counts(s, trial, symptom);
}

/* Only if other settings than the present ones have the symptom. */
static void add_failed_failovers(const struct shown *s, unsigned symptom)
{
    bool occurs = false;
    for (unsigned i = 0; i < s->count; i++)
        occurs |= s->candidates[i] != s->search->present
                  && rule_count(s->search, s->candidates[i], TRIAL_MEANWHILE, symptom).failing > 0;
    if (!occurs)
        return;
    GRID_ROW(s->grid, title_of(s->search, &(struct finding){TRIAL_MEANWHILE, .symptom = symptom}));
    add_counts(s, TRIAL_MEANWHILE, symptom);
}

static void add_margin(const struct shown *s, const struct finding *f)
{
    const struct advice_search *search = s->search;
    if (search->choice == search->present || !trial_varies_scenario(&search->trials[f->trial]))
        return;
    if (rule_count(search, search->choice, TRIAL_LONGER, f->symptom).runs > 0)
        add_counts(s, TRIAL_LONGER, f->symptom);
    if (rule_count(search, search->choice, TRIAL_MEANWHILE, SYMPTOM_STORM).runs == 0)
        return;
    /* The crash itself causes an election and an outage, so those say nothing there. */
    if (f->symptom == SYMPTOM_STORM || f->symptom < SYMPTOM_STAYS_DOWN)
        add_stress_test(s, TRIAL_MEANWHILE, f->symptom);
    if (f->symptom != SYMPTOM_STORM)
        add_failed_failovers(s, SYMPTOM_STORM);
    add_failed_failovers(s, SYMPTOM_NO_SUCCESSOR);
}

static bool is_only_of_rate(const struct advice_search *search, const struct symptom *s)
{
    return s->subjects == ABOUT_FALSE_FAILOVERS
           && user_goal_limits_rate(&search->bench.symptoms.goals, s->goal);
}

/* A brief table has it only if it is a part of the question, or the timeout changes. */
static void add_rates(const struct shown *s)
{
    struct advice_search *search = s->search;
    bool is_shown = rates_are_among(search, findings_distinct(search));
    const bool may_matter = !s->is_brief || candidate_changes_timeout(search, search->choice);
    for (unsigned i = 0; i < s->count && may_matter; i++)
        is_shown |= candidate_has_rate(s->candidates[i]);
    if (!is_shown)
        return;
    grid_add(s->grid, "%s", symptom_words(search, TRIAL_RATE, SYMPTOM_FALSE_FAILOVERS));
    for (unsigned i = 0; i < s->count; i++)
        grid_add(s->grid, "%s", rate_cell(&s->candidates[i]->pace.rate, search->bench.limit).text);
}

/* Each symptom that was asked about appears once. The worst one also shows its margin. */
static void add_problems(const struct shown *s)
{
    struct advice_search *search = s->search;
    const struct finding *worst = rule_worst_problem(search);
    const uint64_t asked = findings_distinct(search);
    unsigned symptoms[PROBLEMS_MAX], count = 0;
    for (unsigned i = 0; i < search->finding_count && count < PROBLEMS_MAX; i++) {
        const struct finding *f = &search->findings[i];
        bool is_shown = (asked & FINDING_BIT(i)) != 0 && f->trial != TRIAL_CHECK;
        /* These have the line of the rate. */
        is_shown &= f->trial != TRIAL_RATE && !is_only_of_rate(search, symptom_of(search, f));
        for (unsigned k = 0; k < count; k++)
            is_shown &= symptoms[k] != f->symptom;
        if (!is_shown)
            continue;
        symptoms[count++] = f->symptom;
        if (s->is_brief && f->trial == TRIAL_WRITTEN) {
            grid_add(s->grid, "%s", title_of(search, f));
            add_cells(s, f->trial, f->symptom);
        } else {
            GRID_ROW(s->grid, title_of(search, f));
            add_counts(s, f->trial, f->symptom);
        }
        if (f->trial == TRIAL_WRITTEN
            && rule_count(search, search->choice, TRIAL_EXTENDED, f->symptom).runs > 0)
            add_stress_test(s, TRIAL_EXTENDED, f->symptom);
        if (f == worst)
            add_margin(s, f);
    }
}

void advice_add_grid(struct advice_lines *lines, struct advice_search *search,
                     struct candidate *const *candidates, unsigned candidate_count,
                     const struct value_line *values, unsigned value_count)
{
    const struct shown s = {search, &lines->grid, candidates, candidate_count, lines->is_brief};
    sim_assert(candidate_count <= SHOWN_CANDIDATES_MAX);
    *s.grid = (struct grid){.arena = &search->arena,
                            .alignment
                            = arena_format(&search->arena, "l%.*s", (int) candidate_count, "lllll"),
                            .heading_count = 1};
    grid_add(s.grid, "%s", "");
    for (unsigned i = 0; i < candidate_count; i++)
        grid_add(s.grid, "%s", heading_of(lines, search, candidates[i]));
    add_settings(&s);
    add_problems(&s);
    add_rates(&s);
    for (const struct value_line *line = values; line < values + value_count; line++) {
        bool is_measured = false;
        for (unsigned i = 0; i < candidate_count; i++)
            is_measured |= line->cells[i].text[0] != '\0';
        if (!is_measured)
            continue;
        grid_add(s.grid, "%s", line->label);
        for (unsigned i = 0; i < candidate_count; i++)
            grid_add(s.grid, "%s", line->cells[i].text);
    }
}
