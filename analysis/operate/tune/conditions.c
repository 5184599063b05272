#include "analysis/operate/tune/conditions.h"

#include "analysis/explain/changes/print.h"
#include "analysis/operate/tune/answer.h"
#include "analysis/operate/tune/candidate.h"

const struct user_goal *tune_failed_goal(const struct tune *t, const struct tune_candidate *c)
{
    return goal_sample_failure(tune_goals_of(c), &t->goals);
}

static struct tune_candidate *choice_of(const struct tune *t)
{
    return t->best != NULL ? t->best : t->now;
}

static const struct objective_verdicts *objectives_of_choice(const struct tune *t)
{
    return &tune_goals_of(choice_of(t))->verdicts;
}

bool tune_misses_goal(const struct tune *t)
{
    return t->table.outcome == CHANGES_JUDGED && tune_failed_goal(t, choice_of(t)) != NULL;
}

void tune_write_failed_goals(const struct tune *t, FILE *out, const char *after)
{
    const struct goal_sample *now = tune_goals_of(t->now);
    for (unsigned i = 0; i < t->goals.count; i++)
        if (goal_sample_state(now, i) == GOAL_FAILS)
            fprintf(out, "With %s settings, `%s` %s.%s", tune_your(t), t->goals.all[i].text,
                    goal_sample_outcome(now, &t->goals, i).text, after);
    if (t->options.unwanted != NULL && goal_sample_state(now, 0) == GOAL_HOLDS)
        fprintf(out, "None of %s shows `%s`. ", phrase_counted(now->runs, "run").text,
                t->options.unwanted_text);
}

void tune_write_no_solution(const struct tune *t, FILE *out)
{
    if (t->table.outcome != CHANGES_JUDGED) {
        change_table_write_best(out, &t->table);
        fputs(t->table.outcome == CHANGES_NOT_TRIED ? "`conclave why` looks for the cause." : "",
              out);
        return;
    }
    change_write_lack(out, &t->table);
    fputs(t->table.is_spent ? " Give a longer --budget." : "", out);
}

void tune_write_open_goal(const struct tune *t, FILE *out)
{
    const struct goal_sample *s = tune_goals_of(choice_of(t));
    if (t->is_solved)
        fprintf(out, " With this change, %s in %s with new seeds.",
                plural(t->goals.count, "the goal holds", "all goals hold"),
                phrase_counted(s->runs, "run").text);
    if (t->verdict == FIX_CHOOSE && tune_misses_goal(t)) {
        fputc(' ', out);
        change_write_lack(out, &t->table);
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

/* A requirement must hold in the scenario as written, and with the failures that `tune` adds. */
static struct goal_result tally_of(const struct tune *t, unsigned requirement)
{
    const struct tune_candidate *c = choice_of(t);
    const struct goal_sample *s = tune_goals_of(c);
    const unsigned i
        = t->goals.count - t->goals.objectives.count - t->options.required.count + requirement;
    const struct goal_result trials = c->trials != NULL ? c->trials[i] : (struct goal_result){0};
    const bool has_more = t->kills.count == 0 && trials.failed == 0 && s->runs > trials.runs;
    return goal_sample_state(s, i) == GOAL_FAILS || has_more ? s->results[i] : trials;
}

static enum objective_result result_of(struct goal_result tally)
{
    if (tally.runs == 0)
        return OBJECTIVE_NOT_TESTED;
    return tally.failed > 0 ? OBJECTIVE_FAIL : OBJECTIVE_PASS;
}

static void print_requirement(const struct tune *t, unsigned i, FILE *out)
{
    const struct goal_result tally = tally_of(t, i);
    fputs("  ", out);
    palette_put_verdict(out, palette_for(out), objective_result_word(result_of(tally)), 0);
    fprintf(out, "  %s   (", t->options.required.texts[i]);
    if (tally.has_value)
        fprintf(out, "%s in the worst of ",
                phrase_value(t->options.required.list[i], tally.worst).text);
    fprintf(out, "%s)\n",
            tally.runs > 0 ? phrase_counted(tally.runs, "run").text : "no run measured it");
}

/* Without a solution, the nearest rows show what stands against one. */
static void print_goals(const struct tune *t, FILE *out)
{
    static const char *const names[] = {"A", "B"}, *const chosen[] = {"recommended"};
    const struct change_table *table = &t->table;
    const struct goal_sample *changed[CHANGE_ROWS_MAX] = {tune_goals_of(choice_of(t))};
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
    if (t->options.required.count > 0)
        fprintf(out, "\nRequirements for each run, with %s settings\n", whose);
    for (unsigned i = 0; i < t->options.required.count; i++)
        print_requirement(t, i, out);
    if (objectives->count > 0)
        fprintf(out, "\nObjectives over %s, with %s settings\n",
                phrase_counted(objectives->all[0].runs, "run").text, whose);
    objectives_print(out, palette_for(out), t->request.arena, objectives, OBJECTIVE_PASS);
}

static void put_goals(struct json *j, const struct tune *t)
{
    const struct goal_sample *s = tune_goals_of(choice_of(t));
    json_begin(j, "goals", '[');
    for (unsigned i = 0; i < t->goals.count; i++) {
        const struct user_goal *g = &t->goals.all[i];
        const struct goal_result written = {goal_sample_state(s, i), .runs = s->runs};
        goal_write_json(j, g, g->kind == USER_REQUIRES ? tally_of(t, g->index) : written);
    }
    json_end(j, ']');
}

void tune_put_conditions(struct json *j, const struct tune *t)
{
    json_begin(j, "requirements", '[');
    for (unsigned i = 0; i < t->options.required.count; i++) {
        const struct goal_result tally = tally_of(t, i);
        json_begin(j, NULL, '{');
        json_text(j, "text", t->options.required.texts[i]);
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
