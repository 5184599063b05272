/* The goals that the variants miss. The caption names each one, and a warning in the picture names
 * a failure that no panel shows. */
#include <string.h>

#include "analysis/compare/answer/verdict.h"
#include "analysis/plot/board/reading.h"

struct unshown {       /* the failed goals that no panel shows */
    const char *first; /* the sentence about it; NULL if there is none */
    unsigned count;
};

static const char *tell(const struct board_reading *r, const char *goal, const char *outcome,
                        unsigned variants)
{
    const char *sentence
        = arena_format(&r->chart->arena, "The %s %s in %u of %s", goal, outcome, variants,
                       phrase_counted(r->plan->runs->groups->count, "variant").text);
    chart_note(r->chart, "%s.", sentence);
    return sentence;
}

static void add_unshown(struct unshown *unshown, const char *sentence)
{
    if (unshown->count++ == 0)
        unshown->first = sentence;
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
    struct arena *arena = &r->chart->arena;
    const struct objective_tally t = tally_objective(r, v->text);
    if (t.first != v)
        return;
    const char *goal = arena_format(arena, "objective “%s”", caption_objective(arena, v->text));
    const char *sentence = t.failed > 0 ? tell(r, goal, "fails", t.failed)
                                        : tell(r, goal, "is undecided", t.undecided);
    if (t.lacks_panel)
        add_unshown(unshown, sentence);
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
    struct arena *arena = &r->chart->arena;
    unsigned failed = 0;
    for (uint32_t i = 0; i < checks->variant_count; i++)
        failed += e->of[i] != NULL && e->of[i]->result == CHECK_FAILED;
    if (failed == 0)
        return;
    const char *goal
        = arena_format(arena, "%s “%s”", e->all.kind == EXPECTED_STEP ? "step" : "expectation",
                       checked_goal_line(arena, &e->all, checks->rules).subject);
    const char *sentence = tell(r, goal, "fails", failed);
    if (!checked_goal_blames_runs(&e->all) || !shows_failed_runs(r->board))
        add_unshown(unshown, sentence);
}

void goals_tell_missed(const struct board_reading *r)
{
    const struct checks *checks = &r->plan->runs->verdict->checks;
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
    chart_caution(r->chart, arena_format(&r->chart->arena, "FAIL: %s%s", unshown.first,
                                         unshown.count > 1 ? others.text : ""));
}
