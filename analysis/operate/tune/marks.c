#include "analysis/operate/tune/marks.h"

#include "analysis/base/builder.h"
#include "analysis/explain/changes/judge.h"
#include "analysis/explain/changes/print.h"
#include "analysis/operate/tune/candidate.h"

#define RUN_EVENTS 2000000u /* a longer run gets no table */

/* The finding then says how to restart the members, which is cheaper than any row of the table. */
static bool restarts_overlap(const struct tune *t)
{
    const struct fix_search *written = &t->findings->written;
    return t->finding != NULL && t->finding->search == written && written->overlap.at > 0;
}

static bool lacks_fix_for_runs(const struct tune *t)
{
    const bool is_of_runs = t->finding != NULL && t->finding->search == &t->findings->written;
    return is_of_runs && t->verdict == FIX_NO_FIX && t->finding->goal.kind == GOAL_NONE
           && !restarts_overlap(t);
}

bool tune_keeps_settings(const struct tune *t)
{
    return t->verdict == FIX_KEEP || t->doubt == DOUBT_OBJECTIVE;
}

static bool take_fix(struct tune *t, const struct change_row *row, struct failure *failure)
{
    struct search_row *judged;
    if (!search_try(&t->table.search, &row->remedy, STAGE_VERIFIED, &judged, failure))
        return false;
    if (judged == NULL || judged->score.is_out || judged->score.missed != 0)
        return true;
    t->other = NULL;
    t->taken = row;
    t->reason = REASON_OPTIONS;
    return tune_make(t, &row->remedy, &t->best, failure);
}

bool tune_find_marks(struct tune *t, struct failure *failure)
{
    const struct findings_request *r = &t->request;
    const struct change_table *marks = &t->marks;
    const bool is_plain
        = !t->options.shows_trade_off && !tune_has_options(t) && t->findings->real == NULL;
    const bool takes_fix = is_plain && t->verdict == FIX_KEEP && r->scenario->fault_count > 0;
    const bool takes_trade_off
        = lacks_fix_for_runs(t) && r->limit_count == 0 && !t->table.is_for_goals;
    /* A worse problem of one fault can hide the storm that another causes. */
    const uint32_t topics = tune_keeps_settings(t) ? UINT32_MAX : 1u << TOPIC_STORMS;
    if (t->best == NULL
        || !(takes_trade_off || tune_keeps_settings(t) || t->best->fix->scenario->fault_count > 1))
        return true;
    if (!change_table_of_scenario(&t->marks, t->best->fix->scenario, RUN_EVENTS,
                                  takes_fix || takes_trade_off ? 0 : topics, failure))
        return false;
    for (unsigned i = 0; i < marks->row_count && t->taken == NULL; i++) {
        const struct change_row *row = marks->rows[i];
        if (takes_fix && i == 0 && row->verdict == CHANGE_FIX && row->kind != CHANGE_COSTLY)
            return take_fix(t, row, failure);
        if (!takes_trade_off || t->finding->problem == PROBLEM_COUNT
            || !change_halves(marks, row, t->finding->problem))
            continue;
        if (!tune_make(t, &row->remedy, &t->other, failure)
            || (t->other != NULL && !fix_examine(t->search, t->other->fix, false, failure)))
            return false;
        t->taken = t->other != NULL ? row : NULL;
    }
    return true;
}

static bool table_agrees(const struct tune *t)
{
    const bool is_empty = t->marks.outcome == CHANGES_JUDGED && t->marks.row_count == 0;
    return lacks_fix_for_runs(t) && is_empty && t->marks.tried > 1;
}

const char *tune_lack_of_fix(const struct tune *t)
{
    if (restarts_overlap(t))
        return "Correct the restarts before you change a setting";
    if (table_agrees(t))
        return builder_format(t->request.arena, "None of %u changes helps", t->marks.tried);
    return t->taken != NULL ? "A change helps in the scenario as written"
                            : "No fix was found for that";
}

struct problem_table tune_marks_of(const struct tune *t)
{
    const struct change_sample *s = &t->marks.written.sample;
    struct problem_table all = {0}, named = {0};
    if (s->runs > 0 && t->taken == NULL)
        all = problem_table_of(t->request.arena, &t->marks.scenario->wording, &s->problems,
                               &s->summary);
    for (unsigned i = 0; i < all.problem_count; i++)
        if (tune_keeps_settings(t)
            || (all.rows[i].topic == TOPIC_STORMS && t->marks.scenario->fault_count > 1))
            named.rows[named.problem_count++] = all.rows[i];
    return named;
}

void tune_write_marks(const struct tune *t, FILE *out, const char *before, const char *after)
{
    const struct problem_table marks = tune_marks_of(t);
    const char *opening = t->best != t->now ? "With the recommended settings, the scenario still"
                          : tune_keeps_settings(t) ? "The scenario"
                                                   : "The scenario also";
    if (marks.problem_count == 0)
        return;
    fputs(before, out);
    for (const struct problem_row *row = marks.rows; row < marks.rows + marks.problem_count;
         row++) {
        fprintf(out, "%s has a problem with %s: ", opening, row->label);
        for (const char *at = row->text; *at != '\0'; at++)
            fprintf(out, *at == '\n' ? "; " : "%c", *at);
        fputs(". ", out);
    }
    if (t->marks.outcome != CHANGES_NOT_TRIED && t->request.limit_count == 0 && !table_agrees(t)) {
        change_table_write_best(out, &t->marks);
        fputc(' ', out);
    }
    fprintf(out, "`conclave why` looks for the cause.%s", after);
}
