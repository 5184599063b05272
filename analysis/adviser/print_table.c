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
    struct advice_table *table;
    struct grid *grid;
    struct candidate *const *candidates;
    unsigned count;
    bool is_brief;
};

/* ---- The settings ---------------------------------------------------------------------------- */

static const char *heading_of(const struct advice_lines *lines, const struct advice_table *t,
                              const struct candidate *candidate)
{
    if (candidate == t->present)
        return "now";
    if (candidate == t->choice)
        return t->verdict == ADVICE_CHANGE ? "with the fix" : "with the change";
    return candidate == lines->shorter ? "shorter" : "alternative";
}

static void add_setting(const struct shown *s, const char *key)
{
    const struct scenario *scenario = s->table->bench.scenario;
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
        has_alternative |= candidate != s->table->present && candidate != s->table->choice;
        for (unsigned k = 0; k < candidate->changes.count; k++)
            (void) fix_changes_add(&all, candidate->changes.list[k]);
    }
    for (unsigned k = 0; k < all.count && has_alternative; k++)
        add_setting(s, all.list[k].key);
}

/* ---- The problems ---------------------------------------------------------------------------- */

static const char *title_of(struct advice_table *t, const struct finding *f)
{
    const struct user_goal *goal = symptom_of(t, f)->goal;
    const char *words = symptom_words(t, f->column, f->symptom);
    const bool is_objective = goal != NULL && goal->kind == USER_OBJECTIVE;
    if (is_objective || f->symptom == SYMPTOM_SLOW || t->columns[f->column].words != NULL)
        return words;
    if (goal != NULL && goal->kind == USER_REJECTS)
        return arena_format(&t->arena, "runs with %s", goal->unwanted_text);
    if (goal != NULL)
        return arena_format(&t->arena, "runs that fail %s", words);
    if (f->symptom == SYMPTOM_FALSE_FAILOVERS && column_omits_stalls_of_leader(t, f->column))
        return table_worded(t, "runs that depose a healthy leader");
    const bool is_singular = f->symptom == SYMPTOM_STORM || f->symptom == SYMPTOM_STORE
                             || f->symptom == SYMPTOM_VIOLATION;
    return arena_format(&t->arena, "runs with %s%s", is_singular ? "an " : "", words);
}

/* More severe faults can keep a cluster down for so long that it has no storm, and that a run
 * cannot tell whether it would recover. Neither shows a margin. */
static bool is_masked(const struct advice_table *t, const struct candidate *candidate,
                      unsigned column, unsigned symptom)
{
    const struct symptom *all = t->bench.symptoms.all;
    const bool counts_elections = symptom == SYMPTOM_STORM || all[symptom].rank == RANK_ELECTIONS;
    const bool can_be_masked = counts_elections || symptom == SYMPTOM_STAYS_DOWN;
    if (column != COLUMN_LONGER || !can_be_masked)
        return false;
    const bool has_vanished = rule_count(t, t->present, column, symptom).failing == 0
                              && rule_count(t, candidate, column, symptom).failing == 0;
    return has_vanished
           && rule_is_failing(&all[SYMPTOM_LONG_OUTAGE],
                              rule_count(t, candidate, column, SYMPTOM_LONG_OUTAGE));
}

static void add_cells(const struct shown *s, unsigned column, unsigned symptom)
{
    for (unsigned i = 0; i < s->count; i++)
        if (is_masked(s->table, s->candidates[i], column, symptom))
            grid_add(s->grid, "%s", symptom_words(s->table, column, SYMPTOM_LONG_OUTAGE));
        else
            grid_add(s->grid, "%s", count_words(s->table, s->candidates[i], column, symptom).text);
}

static void add_counts(const struct shown *s, unsigned column, unsigned symptom)
{
    grid_add(s->grid, "  %s", s->table->columns[column].name);
    add_cells(s, column, symptom);
}

static void add_stress_test(const struct shown *s, unsigned column, unsigned symptom)
{
    if (!s->is_brief || rule_count(s->table, s->table->choice, column, symptom).failing > 0)
        add_counts(s, column, symptom);
}

/* Only if other settings than the present ones have the symptom. */
static void add_failed_failovers(const struct shown *s, unsigned symptom)
{
    bool occurs = false;
    for (unsigned i = 0; i < s->count; i++)
        occurs |= s->candidates[i] != s->table->present
                  && rule_count(s->table, s->candidates[i], COLUMN_MEANWHILE, symptom).failing > 0;
    if (!occurs)
        return;
    GRID_ROW(s->grid, title_of(s->table, &(struct finding){COLUMN_MEANWHILE, .symptom = symptom}));
    add_counts(s, COLUMN_MEANWHILE, symptom);
}

static void add_margin(const struct shown *s, const struct finding *f)
{
    const struct advice_table *t = s->table;
    if (t->choice == t->present || !column_varies_scenario(&t->columns[f->column]))
        return;
    if (rule_count(t, t->choice, COLUMN_LONGER, f->symptom).runs > 0)
        add_counts(s, COLUMN_LONGER, f->symptom);
    if (rule_count(t, t->choice, COLUMN_MEANWHILE, SYMPTOM_STORM).runs == 0)
        return;
    /* The crash itself causes an election and an outage, so those say nothing there. */
    if (f->symptom == SYMPTOM_STORM || f->symptom < SYMPTOM_STAYS_DOWN)
        add_stress_test(s, COLUMN_MEANWHILE, f->symptom);
    if (f->symptom != SYMPTOM_STORM)
        add_failed_failovers(s, SYMPTOM_STORM);
    add_failed_failovers(s, SYMPTOM_NO_SUCCESSOR);
}

static bool is_only_of_rate(const struct advice_table *t, const struct symptom *s)
{
    return s->subjects == ABOUT_FALSE_FAILOVERS
           && user_goal_limits_rate(&t->bench.symptoms.goals, s->goal);
}

/* A brief table has it only if it is a part of the question, or the timeout changes. */
static void add_rates(const struct shown *s)
{
    struct advice_table *t = s->table;
    bool is_shown = rates_are_among(t, findings_distinct(t));
    const bool may_matter = !s->is_brief || candidate_changes_timeout(t, t->choice);
    for (unsigned i = 0; i < s->count && may_matter; i++)
        is_shown |= candidate_has_rate(s->candidates[i]);
    if (!is_shown)
        return;
    grid_add(s->grid, "%s", symptom_words(t, COLUMN_RATE, SYMPTOM_FALSE_FAILOVERS));
    for (unsigned i = 0; i < s->count; i++)
        grid_add(s->grid, "%s", rate_cell(&s->candidates[i]->pace.rate, t->bench.limit).text);
}

/* Each symptom that was asked about appears once. The worst one also shows its margin. */
static void add_problems(const struct shown *s)
{
    struct advice_table *t = s->table;
    const struct finding *worst = rule_worst_problem(t);
    const uint64_t asked = findings_distinct(t);
    unsigned symptoms[PROBLEMS_MAX], count = 0;
    for (unsigned i = 0; i < t->finding_count && count < PROBLEMS_MAX; i++) {
        const struct finding *f = &t->findings[i];
        bool is_shown = (asked & FINDING_BIT(i)) != 0 && f->column != COLUMN_CHECK;
        /* These have the line of the rate. */
        is_shown &= f->column != COLUMN_RATE && !is_only_of_rate(t, symptom_of(t, f));
        for (unsigned k = 0; k < count; k++)
            is_shown &= symptoms[k] != f->symptom;
        if (!is_shown)
            continue;
        symptoms[count++] = f->symptom;
        if (s->is_brief && f->column == COLUMN_WRITTEN) {
            grid_add(s->grid, "%s", title_of(t, f));
            add_cells(s, f->column, f->symptom);
        } else {
            GRID_ROW(s->grid, title_of(t, f));
            add_counts(s, f->column, f->symptom);
        }
        if (f->column == COLUMN_WRITTEN
            && rule_count(t, t->choice, COLUMN_EXTENDED, f->symptom).runs > 0)
            add_stress_test(s, COLUMN_EXTENDED, f->symptom);
        if (f == worst)
            add_margin(s, f);
    }
}

void advice_add_grid(struct advice_lines *lines, struct advice_table *t,
                     struct candidate *const *candidates, unsigned candidate_count,
                     const struct value_line *values, unsigned value_count)
{
    const struct shown s = {t, &lines->grid, candidates, candidate_count, lines->is_brief};
    sim_assert(candidate_count <= SHOWN_CANDIDATES_MAX);
    *s.grid = (struct grid){.arena = &t->arena,
                            .alignment
                            = arena_format(&t->arena, "l%.*s", (int) candidate_count, "lllll"),
                            .heading_count = 1};
    grid_add(s.grid, "%s", "");
    for (unsigned i = 0; i < candidate_count; i++)
        grid_add(s.grid, "%s", heading_of(lines, t, candidates[i]));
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
