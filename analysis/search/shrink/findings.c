#include "analysis/search/shrink/findings.h"

#include <stdlib.h>

#include "analysis/adviser/of_run.h"
#include "analysis/base/memory.h"
#include "analysis/base/shell.h"
#include "analysis/explain/cause_counts/breakdown.h"
#include "analysis/explain/ranking/text.h"
#include "analysis/problems/problem_checks.h"
#include "analysis/problems/problem_table.h"
#include "analysis/runner/repeat.h"

/* ---- The worst problem ----------------------------------------------------------------------- */

void findings_tell_worst(FILE *out, const struct wording *wording,
                         const struct problem_table *table)
{
    struct arena arena = {0};
    struct check_list list = {.arena = &arena};
    if (table->problem_count > 0) {
        check_list_add(&list, problem_check(&arena, wording, table, &table->rows[0]));
    } else {
        const struct problem_row *row = problems_unmarked_row(table, &table->problems);
        check_list_add_text(&list, MARK_NOTE,
                            arena_format(&arena, "%s: %s", row->label, row->text));
    }
    check_list_print(out, &list, 2);
    arena_free(&arena);
}

static void tell_worst(FILE *out, const char *where, const struct problem_table *table,
                       const struct wording *wording)
{
    fprintf(out, "%s of the %s:\n", table->problem_count > 0 ? "Worst problem" : "Result", where);
    findings_tell_worst(out, wording, table);
}

static void tell_problems(FILE *out, const struct run_record *small,
                          const struct run_record *original)
{
    struct arena arena = {0};
    const struct problems problems = problems_of(small, 0);
    const struct problem_sums sums = problem_sums_of(small, &problems);
    /* The small scenario may have lost its `system`, and with it the user's terms. */
    const struct problem_table now
        = problem_table_of(&arena, &original->scenario->wording, &problems, &sums);
    const struct problem_table before = problem_table_of_run(&arena, original);
    tell_worst(out, "small scenario", &now, &original->scenario->wording);
    if (summary_worst_topic(&now) != summary_worst_topic(&before))
        tell_worst(out, "original run", &before, &original->scenario->wording);
    arena_free(&arena);
}

/* ---- The cause ------------------------------------------------------------------------------- */

/* `why` explains few elections one by one. So they have a main cause only if they all share it. */
static bool find_shared_cause(const struct run_record *record, struct election_group *group,
                              struct failure *failure)
{
    const uint32_t first = elections_of_start(&record->result),
                   count = record->result.election_count;
    struct reason *reasons = memory_array((size_t) count + 1, sizeof *reasons);
    const bool good
        = reasons_find(record, reasons, failure) && reasons_complete(record, reasons, failure);
    const struct reason *r = &reasons[first];
    bool shared = good;
    *group = (struct election_group){
        .cause = r->cause, .fault = NO_FAULT, .node = r->node, .peer = r->peer};
    for (uint32_t i = first; i < count; i++) {
        shared = shared && reasons[i].cause == r->cause;
        if (reasons[i].node != r->node || reasons[i].peer != r->peer)
            group->node = group->peer = NODE_NONE;
    }
    group->elections = shared ? count - first : 0;
    free(reasons);
    return good;
}

/* The group has no elections if there is no main cause. */
static bool find_main_cause(const struct run_record *record, struct election_group *group,
                            struct failure *failure)
{
    if (!breakdown_applies(&record->result))
        return find_shared_cause(record, group, failure);
    struct breakdown breakdown;
    const bool good = breakdown_explain(record, &breakdown, failure);
    if (good)
        *group = breakdown.groups[0];
    breakdown_clear(&breakdown);
    return good;
}

static bool tell_election_cause(FILE *out, const struct run_record *small,
                                const struct run_record *original, struct failure *failure)
{
    struct election_group now = {0}, before = {0};
    if (!find_main_cause(small, &now, failure) || !find_main_cause(original, &before, failure))
        return false;
    if (now.elections == 0)
        return true;
    const bool known = before.elections > 0, same = known && before.cause == now.cause;
    fputs(same ? "The main cause of the elections is still the same: "
               : "The main cause of the elections: ",
          out);
    breakdown_print_group(out, small, &now);
    if (known && !same) {
        fputs(". In the original run, ", out);
        breakdown_print_group(out, original, &before);
    }
    fputs(".\n", out);
    return true;
}

static bool tell_cause(FILE *out, const struct goal *goal, const struct run_record *record,
                       struct ranking ranking, enum measure measure, struct failure *failure)
{
    struct arena arena = {0};
    const struct ranking_condition condition = goal_condition(goal);
    const bool good
        = !attribution_needs_no_fault(&ranking.of[measure])
          || ranking_find_contributors(&arena, record, &condition, measure, &ranking, failure);
    if (good)
        ranking_print_cause(out, record, &ranking, measure);
    arena_free(&arena);
    return good;
}

/* Sets *blames_faults to whether the line names a fault. */
static bool tell_condition_cause(FILE *out, const char *where, const struct goal *goal,
                                 const struct run_record *record, bool *blames_faults,
                                 struct failure *failure)
{
    struct ranking ranking;
    if (!goal_rank_causes(goal, record, &ranking, failure))
        return false;
    *blames_faults = ranking_cause(&ranking, MEASURE_CONDITION) != NULL;
    if (ranking.of[MEASURE_CONDITION].kind == ATTRIBUTION_NONE)
        return true;
    fprintf(out, "Cause in the %s: ", where);
    if (!tell_cause(out, goal, record, ranking, MEASURE_CONDITION, failure))
        return false;
    if (ranking.of[MEASURE_CONDITION].kind == ATTRIBUTION_IDLE
        && ranking_cause(&ranking, MEASURE_DOWNTIME) != NULL) {
        fputs("  Of its downtime: ", out);
        return tell_cause(out, goal, record, ranking, MEASURE_DOWNTIME, failure);
    }
    /* `why` names this cause, too. One fault can decide whether there is a storm, and another one
     * how large it is. */
    const struct attribution *rounds = &ranking.of[MEASURE_STORM_ROUNDS];
    if (expression_has_metric(goal->expression, "storms") && rounds->kind != ATTRIBUTION_NONE
        && rounds->entries != ranking.of[MEASURE_CONDITION].entries) {
        fputs("  Of the size of its storms: ", out);
        return tell_cause(out, goal, record, ranking, MEASURE_STORM_ROUNDS, failure);
    }
    return true;
}

/* Only the events can tell which setting or which property of the network causes elections. */
static bool tell_causes(FILE *out, const struct goal *goal, const struct run_record *small,
                        const struct run_record *original, struct failure *failure)
{
    bool before, now;
    if (!tell_condition_cause(out, "original run", goal, original, &before, failure)
        || !tell_condition_cause(out, "small scenario", goal, small, &now, failure))
        return false;
    return (before && now) || !goal_is_about_elections(goal)
           || tell_election_cause(out, small, original, failure);
}

/* ---- Both ------------------------------------------------------------------------------------ */

static bool tell(FILE *out, const struct shrinker *s, const struct run_record *small,
                 const struct run_record *original, struct failure *failure)
{
    const bool has_counterfactual = s->likeness != NULL && s->likeness->counterfactual_count > 0;
    if (s->goal.kind != GOAL_STEP)
        tell_problems(out, small, original);
    if (s->goal.kind == GOAL_STEP && !has_counterfactual)
        fputs("The same step fails, but a shorter test may fail with correct code, too. With\n"
              "--twin KEY=VALUE, `shrink` keeps only tests that pass after this change.\n",
              out);
    if (s->goal.expression != NULL && !tell_causes(out, &s->goal, small, original, failure))
        return false;
    if (s->likeness != NULL)
        likeness_tell(out, s->likeness);
    else
        fputs("The cause may have changed: the scenario could not keep the original cause.\n", out);
    return true;
}

bool findings_tell(FILE *out, const struct shrinker *s, const struct run_record *original,
                   struct failure *failure)
{
    struct written w = written_open(s->sketch.scenario, s->sketch.scenario->file, s->best.text);
    struct run_record small = {0};
    /* The search has read this text before. */
    const bool good
        = w.scenario == NULL
              ? failure_set(failure, "a file of the scenario has changed")
              : run_once(w.scenario, w.scenario->seed, EVENTS_MAX_DEFAULT, NULL, &small, failure)
                    && run_find_prognosis(&small, failure)
                    && tell(out, s, &small, original, failure);
    run_record_free(&small);
    written_close(&w);
    return good;
}

/* ---- The fix --------------------------------------------------------------------------------- */

static bool confirms(const struct trial_sums *with)
{
    return with->runs > 0 && with->matches == 0 && with->failure == NULL
           && with->flawed <= with->runs / FLAWED_ONE_IN;
}

static void tell_unconfirmed(FILE *out, const struct run_record *original,
                             const struct goal_options *options)
{
    fputs("This file does not confirm the best change for the original scenario; see\n  ", out);
    repeat_write(out, &(struct repeat){original->scenario, .seed = &original->result.seed,
                                       .command = "why"});
    if (options->unwanted != NULL) {
        fputs(" --for", out);
        shell_put_word(out, options->unwanted_text);
    }
    fputc('\n', out);
}

static const char *effect_of_fix(const struct shrink_job *j)
{
    if (!j->request->as_test)
        return "the small scenario does not have the problem";
    return j->passable != NULL ? "the test passes, except for your limits above"
                               : "the test passes";
}

void findings_tell_fix(struct shrink_job *j)
{
    FILE *out = j->notes;
    const struct shrink_trial file = {j->scenario,
                                      &j->goal,
                                      j->path,
                                      j->passable != NULL ? j->passable : j->text,
                                      shrink_job_fix(j, j->text),
                                      .judges = j->request->as_test,
                                      .arena = &j->arena,
                                      .progress = &j->progress};
    const char *sentences = j->advice != NULL ? run_advice_sentences(j->advice) : NULL;
    const bool has_change = file.changes.count > 0;
    struct trial_sums with = {0};
    if (sentences == NULL || (has_change && !shrink_trial_run(&file, &with, &j->failure)))
        return;
    if (has_change && !confirms(&with)) {
        tell_unconfirmed(out, &j->first, &j->advice_goals);
        return;
    }
    fprintf(out, "The following was tested on the original scenario:\n%s\n", sentences);
    if (has_change && j->advice_goals.unwanted != NULL)
        fprintf(out,
                "This change was chosen against `%s`. To get it from `why`, give that command the "
                "same --for.\n",
                j->goal.text);
    if (has_change)
        fprintf(out, "With this change, %s (%s).\n", effect_of_fix(j),
                phrase_counted(with.runs, "run").text);
}
