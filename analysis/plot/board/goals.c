/* The goals that the variants miss. The caption names each one, and a warning in the picture names
 * a failure that no panel shows. */
#include <string.h>

#include "analysis/compare/answer/answer.h"
#include "analysis/plot/board/reading.h"

struct unshown { /* the failed goals that no panel shows */
    unsigned count;
    const char *first;
    unsigned variants; /* that fail the first one */
};

static struct phrase of_variants(const struct board_reading *r, unsigned count)
{
    return phrase_format("%u of %s", count,
                         phrase_counted(r->plan->runs->groups->count, "variant").text);
}

static void add_unshown(struct unshown *unshown, const char *goal, unsigned variants)
{
    if (unshown->count == 0)
        *unshown = (struct unshown){.first = goal, .variants = variants};
    unshown->count++;
}

/* ---- Objectives ------------------------------------------------------------------------------ */

static bool has_panel(const struct board *b, const struct objective_verdict *objective)
{
    for (const struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++)
        if (p->metric == objective->metric || (p->kind == PANEL_RATE && objective->is_of_estimate))
            return true;
    return false;
}

struct objective_tally { /* of all variants, also those that the plot leaves out */
    const struct objective_verdict *first;
    unsigned failed, undecided;
    bool lacks_panel; /* for one of its failures */
};

static struct objective_tally tally_objective(const struct board_reading *r, const char *text)
{
    struct objective_tally t = {0};
    for (uint32_t group = 0; group < r->plan->runs->groups->count; group++)
        for (size_t i = 0; i < r->plan->objectives[group].count; i++) {
            const struct objective_verdict *v = &r->plan->objectives[group].all[i];
            if (v->result == OBJECTIVE_PASS || strcmp(v->text, text) != 0)
                continue;
            t.first = t.first != NULL ? t.first : v;
            t.failed += v->result == OBJECTIVE_FAIL;
            t.undecided += v->result != OBJECTIVE_FAIL;
            t.lacks_panel |= v->result == OBJECTIVE_FAIL && !has_panel(r->board, v);
        }
    return t;
}

static void tell_objective(const struct board_reading *r, const struct objective_verdict *v,
                           struct unshown *unshown)
{
    const struct objective_tally t = tally_objective(r, v->text);
    if (t.first != v)
        return;
    const char *goal = caption_objective(&r->chart->arena, v->text);
    chart_note(r->chart, "The objective “%s” %s in %s.", goal,
               t.failed > 0 ? "fails" : "is undecided",
               of_variants(r, t.failed > 0 ? t.failed : t.undecided).text);
    if (t.lacks_panel)
        add_unshown(unshown, goal, t.failed);
}

/* ---- Expectations and steps ------------------------------------------------------------------ */

static bool shows_failed_runs(const struct board *b)
{
    for (const struct board_panel *p = b->panels; p < b->panels + b->panel_count; p++)
        if (p->counts_missed_goals)
            return true;
    return false;
}

static void tell_expectation(const struct board_reading *r, const struct checks *checks,
                             const struct checked_expectation *e, struct unshown *unshown)
{
    unsigned failed = 0;
    for (uint32_t i = 0; i < checks->variant_count; i++)
        failed += e->of[i] != NULL && e->of[i]->result == CHECK_FAILED;
    const bool is_sometimes = e->all.kind == EXPECTED_SOMETIMES;
    if (failed == 0)
        return;
    const char *goal = checked_goal_line(&r->chart->arena, &e->all, checks->rules).subject;
    chart_note(r->chart, "The %s “%s” fails in %s.",
               e->all.kind == EXPECTED_STEP ? "step" : "expectation", goal,
               of_variants(r, failed).text);
    if (is_sometimes || !shows_failed_runs(r->board))
        add_unshown(unshown, goal, failed);
}

void goals_tell_missed(const struct board_reading *r)
{
    const struct checks *checks = &r->plan->runs->answer->checks;
    struct unshown unshown = {0};
    for (uint32_t group = 0; group < r->plan->runs->groups->count; group++)
        for (size_t i = 0; i < r->plan->objectives[group].count; i++)
            tell_objective(r, &r->plan->objectives[group].all[i], &unshown);
    for (size_t i = 0; i < checks->expectation_count; i++)
        tell_expectation(r, checks, &checks->expectations[i], &unshown);
    if (unshown.count == 0)
        return;
    const struct phrase others
        = phrase_format(" (and %s)", phrase_counted(unshown.count - 1, "more goal").text);
    chart_caution(r->chart, arena_format(&r->chart->arena, "FAIL in %s: “%s”%s",
                                         of_variants(r, unshown.variants).text, unshown.first,
                                         unshown.count > 1 ? others.text : ""));
}
