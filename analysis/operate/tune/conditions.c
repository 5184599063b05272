#include "analysis/operate/tune/conditions.h"

#include "analysis/explain/changes/print.h"
#include "analysis/explain/changes/steps.h"
#include "analysis/operate/tune/answer.h"
#include "analysis/operate/tune/candidate.h"

#define CHECK_EVENTS UINT64_C(1000000) /* for goals that the present settings meet */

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

/* ---- Goals ----------------------------------------------------------------------------------- */

const struct goal_sample *tune_goals_of(const struct tune *t, const struct tune_candidate *c)
{
    if (c == t->now)
        return &t->for_goals.written.goals;
    return c->row != NULL ? change_row_goals(c->row) : &c->goals;
}

static void note_failures(const struct tune *t, struct tune_candidate *c)
{
    for (unsigned i = 0; i < t->goals.count; i++) {
        const struct user_goal *goal = &t->goals.all[i];
        if (goal_sample_state(tune_goals_of(t, c), i) != GOAL_FAILS)
            continue;
        if (goal->kind != USER_EXPECTS)
            c->unmet |= UNMET_REQUIRE;
        else if (goal->index < 64)
            c->failed[0] |= UINT64_C(1) << goal->index;
    }
}

bool tune_judge_goals(struct tune *t, struct tune_candidate *c, struct failure *failure)
{
    const struct goal_sample *now = tune_goals_of(t, t->now);
    if (now->runs == 0 || tune_goals_of(t, c)->runs > 0)
        return true;
    struct scenario *s = change_apply(t->request.scenario, &c->fix->changes, t->request.arena);
    if (s == NULL)
        return failure_set(failure, "out of memory");
    /* Each candidate leaves half of the events to the later ones. */
    const uint64_t allowed = t->goal_events / 2, cheap = CHECK_EVENTS * now->runs / now->events + 1;
    uint64_t left = allowed;
    const uint64_t usual = cheap < now->runs ? cheap : now->runs;
    const struct goal_runs runs
        = {s, s->seed, t->solution != NULL ? t->solution->row->fresh.runs : usual, .events = &left,
           .jobs = t->request.jobs};
    const bool good = goal_sample_decide(&c->goals, &t->goals, runs, failure);
    t->goal_events -= allowed - left;
    t->search->runs += c->goals.runs;
    scenario_free(s);
    note_failures(t, c);
    for (unsigned i = 0; i < t->goals.count && t->solution != NULL; i++)
        c->unmet |= goal_sample_state(&c->goals, i) != GOAL_HOLDS ? UNMET_REQUIRE : 0;
    c->unmet |= tune_lost_expectation(t, c) != NULL ? UNMET_EXPECTATION : 0;
    return good;
}

/* The row has passed the expectations in the scenario for which they are meant. */
static bool admits(void *context, const struct change_row *row, bool *is_admitted,
                   struct failure *failure)
{
    struct tune *t = context;
    struct tune_candidate *c = NULL;
    *is_admitted = false;
    note_failures(t, t->now);
    if (!tune_adopt_row(t, row, &c, failure) || c == NULL)
        return !failure->set;
    c->row = row;
    if (!tune_check(t, c, DEPTH_FULL, failure))
        return false;
    c->unmet &= ~(uint32_t) UNMET_EXPECTATION;
    *is_admitted = c->unmet == 0;
    t->solution = *is_admitted ? c : t->solution;
    return true;
}

bool tune_seek_goals(struct tune *t, unsigned steps, struct failure *failure)
{
    const struct tune_request *r = &t->request;
    /* Without faults, --require is about the failures that `tune` adds. */
    const struct goal_options options
        = {r->unwanted, r->unwanted_text, r->required.list, r->required.texts,
           t->kills.count > 0 ? 0 : r->required.count};
    t->goals = user_goals_of(r->scenario, &options, r->arena);
    t->goal_events = budget_of(r->scenario, r->budget).total;
    const struct goal_search search
        = {r->scenario,    t->goals, r->scenario->seed, t->goal_events, steps, r->limits,
           r->limit_count, r->jobs,  r->progress,       admits,         t};
    const bool good = change_table_for_goals(&t->for_goals, &search, failure);
    t->goal_events -= t->for_goals.events;
    t->search->runs += t->for_goals.written.goals.runs;
    for (const struct change_row *row = t->for_goals.candidates; row != NULL; row = row->next)
        t->search->runs += row->goals.runs + row->fresh.runs;
    if (t->for_goals.row_count == 0 || !t->for_goals.rows[0]->meets_goals)
        t->solution = NULL;
    note_failures(t, t->now);
    t->now->unmet |= t->solution != NULL ? UNMET_REQUIRE : 0; /* --prefer must not return to them */
    return good;
}

const struct user_goal *tune_failed_goal(const struct tune *t, const struct tune_candidate *c)
{
    return goal_sample_failure(tune_goals_of(t, c), &t->goals);
}

/* ---- The answer ------------------------------------------------------------------------------ */

static struct tune_candidate *choice_of(const struct tune *t)
{
    return t->best != NULL ? t->best : t->now;
}

static const struct objective_verdicts *objectives_of_choice(const struct tune *t)
{
    return &tune_goals_of(t, choice_of(t))->verdicts;
}

void tune_write_failed_goals(const struct tune *t, FILE *out)
{
    const struct goal_sample *now = tune_goals_of(t, t->now);
    for (unsigned i = 0; i < t->goals.count; i++)
        if (goal_sample_state(now, i) == GOAL_FAILS)
            fprintf(out, "With %s settings, `%s` %s. ", tune_your(t), t->goals.all[i].text,
                    goal_sample_outcome(now, &t->goals, i).text);
    if (t->request.unwanted != NULL && goal_sample_state(now, 0) == GOAL_HOLDS)
        fprintf(out, "None of %s shows `%s`. ", phrase_counted(now->runs, "run").text,
                t->request.unwanted_text);
}

void tune_write_no_solution(const struct tune *t, FILE *out)
{
    if (t->for_goals.outcome != CHANGES_JUDGED) {
        change_table_write_best(out, &t->for_goals);
        fputs(t->for_goals.outcome == CHANGES_NOT_TRIED ? "`conclave why` looks for the cause."
                                                        : "",
              out);
        return;
    }
    change_write_lack(out, &t->for_goals);
    fputs(t->for_goals.is_spent ? " Give a longer --budget." : "", out);
}

void tune_write_open_goal(const struct tune *t, FILE *out)
{
    const struct goal_sample *s = tune_goals_of(t, choice_of(t));
    if (t->best != NULL && t->best == t->solution)
        fprintf(out, " With this change, %s in %s with new seeds.",
                plural(t->goals.count, "the goal holds", "all goals hold"),
                phrase_counted(s->runs, "run").text);
    if (t->verdict == FIX_CHOOSE && t->solution == NULL && tune_failed_goal(t, t->best) != NULL
        && t->for_goals.outcome == CHANGES_JUDGED) {
        fputc(' ', out);
        change_write_lack(out, &t->for_goals);
    }
    for (unsigned i = 0; t->best != NULL && i < t->goals.count; i++) {
        const enum goal_state state = goal_sample_state(s, i);
        if (state == GOAL_HOLDS || (state == GOAL_FAILS && t->best == t->now))
            continue;
        fprintf(out, " The %s `%s` %s%s.",
                t->goals.all[i].kind == USER_OBJECTIVE ? "objective" : "goal", t->goals.all[i].text,
                goal_sample_outcome(s, &t->goals, i).text,
                state == GOAL_OPEN ? ": give a longer --budget" : "");
        return;
    }
}

static struct requirement_tally tally_of(const struct tune *t, unsigned requirement)
{
    const struct requirement_tally *all = choice_of(t)->required;
    const struct goal_sample *s = tune_goals_of(t, choice_of(t));
    for (unsigned i = 0; i < t->goals.count; i++) {
        const bool is_it
            = t->goals.all[i].kind == USER_REQUIRES && t->goals.all[i].index == requirement;
        if (is_it && goal_sample_state(s, i) == GOAL_FAILS) {
            const struct goal_result *r = &s->results[i];
            return (struct requirement_tally){s->runs, r->failed, r->has_value, r->worst,
                                              r->margin};
        }
    }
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

/* Without a solution, the nearest rows show what stands against one. */
static void print_goals(const struct tune *t, FILE *out)
{
    static const char *const names[] = {"A", "B"}, *const chosen[] = {"recommended"};
    const struct change_table *table = &t->for_goals;
    const struct goal_sample *changed[CHANGE_ROWS_MAX] = {tune_goals_of(t, choice_of(t))};
    const bool has_choice = choice_of(t) != t->now;
    for (unsigned i = 0; i < table->row_count && !has_choice; i++)
        changed[i] = change_row_goals(table->rows[i]);
    fputc('\n', out);
    change_print_goals(out, &t->goals, &table->written.goals, changed, has_choice ? chosen : names,
                       has_choice ? 1 : table->row_count);
    for (unsigned i = 0; i < table->row_count && i < 2 && !has_choice; i++) {
        fprintf(out, "  %s: ", names[i]);
        change_write_settings(out, table->rows[i]);
        fputc('\n', out);
    }
}

void tune_print_conditions(const struct tune *t, FILE *out)
{
    const struct tune_candidate *c = choice_of(t);
    const char *whose = c == t->now ? tune_your(t) : "the recommended";
    const struct objective_verdicts *objectives = objectives_of_choice(t);
    if (tune_failed_goal(t, t->now) != NULL)
        print_goals(t, out);
    if (t->request.required.count > 0)
        fprintf(out, "\nRequirements for each run, with %s settings\n", whose);
    for (unsigned i = 0; i < t->request.required.count; i++)
        print_requirement(t, i, out);
    if (objectives->count > 0)
        fprintf(out, "\nObjectives over %s, with %s settings\n",
                phrase_counted(objectives->all[0].runs, "run").text, whose);
    objectives_print(out, palette_for(out), t->request.arena, objectives, OBJECTIVE_PASS);
}

static void put_goal(struct json *j, const char *text, bool is_met, uint64_t runs)
{
    json_begin(j, NULL, '{');
    json_text(j, "goal", text);
    json_bool(j, "met", is_met);
    json_unsigned(j, "runs", runs);
    json_end(j, '}');
}

/* Requirements also have the runs around single failures. */
static void put_goals(struct json *j, const struct tune *t)
{
    const struct goal_sample *s = tune_goals_of(t, choice_of(t));
    json_begin(j, "goals", '[');
    for (unsigned i = 0; i < t->goals.count; i++)
        if (t->goals.all[i].kind != USER_REQUIRES)
            put_goal(j, t->goals.all[i].text, goal_sample_state(s, i) == GOAL_HOLDS, s->runs);
    for (unsigned i = 0; i < t->request.required.count; i++) {
        const struct requirement_tally tally = tally_of(t, i);
        const bool has_more = t->kills.count == 0 && s->runs > tally.runs;
        put_goal(j, t->request.required.texts[i], result_of(tally) == OBJECTIVE_PASS,
                 has_more ? s->runs : tally.runs);
    }
    json_end(j, ']');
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
    objectives_put(j, objectives_of_choice(t));
    put_goals(j, t);
    json_begin(j, "set", '[');
    change_write_set(j, &choice_of(t)->fix->changes, t->request.arena);
    json_end(j, ']');
}
