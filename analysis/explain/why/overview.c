#include "analysis/explain/why/overview.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/base/phrase.h"
#include "analysis/base/text.h"
#include "analysis/explain/blame/ranking_text.h"
#include "analysis/explain/changes/judge.h"
#include "analysis/explain/election/cause.h"

static bool is_of_safety(enum problem_topic topic)
{
    return topic < TOPIC_STORMS;
}

bool why_overview_find(const struct run_record *record, const struct goal_options *options,
                       struct why_overview *o, struct failure *failure)
{
    *o = (struct why_overview){.known = NO_FAULT};
    o->table = problem_table_of_run(&o->arena, record);
    o->goals = user_goals_of(record->scenario, options, &o->arena);
    for (unsigned i = o->goals.count; i-- > 0;)
        if (user_goal_fails(&o->goals, &o->goals.all[i], record))
            o->failed = &o->goals.all[i];
    if (!arena_check(&o->arena, failure))
        return false;
    if (options->unwanted == NULL || o->failed == o->goals.all)
        return true;
    return failure_set_user(failure,
                            "--for: the run with seed %" PRIu64 " does not show `%s` (value: %s); "
                            "`conclave hunt` looks for a seed that does",
                            record->result.seed, options->unwanted_text,
                            user_goal_value(&o->goals, o->goals.all, record).text);
}

void why_overview_clear(struct why_overview *o)
{
    arena_free(&o->arena);
}

/* ---- Causes ---------------------------------------------------------------------------------- */

/* `context` is a row of the original run's table. */
static bool has_problem(const void *context, const struct run_record *record)
{
    const struct problem_row *original = context;
    struct arena arena = {0};
    const struct problem_table table = problem_table_of_run(&arena, record);
    const struct problem_row *row = summary_row_of(&table, original->topic);
    arena_free(&arena); /* only the texts are in it */
    return row != NULL && row->runs > 0;
}

static bool fails_goal(const void *context, const struct run_record *record)
{
    const struct why_overview *o = context;
    return user_goal_fails(&o->goals, o->failed, record);
}

/* The worst problem that is not one of safety, or TOPIC_COUNT. */
static enum problem_topic worst_of_availability(const struct problem_table *table)
{
    for (unsigned i = 0; i < table->problem_count; i++)
        if (!is_of_safety(table->rows[i].topic))
            return table->rows[i].topic;
    return TOPIC_COUNT;
}

/* The count of elections includes planned transfers, so it decides only if none caused downtime. */
static enum measure measure_of(enum problem_topic topic, const struct cost *whole)
{
    if (topic == TOPIC_STORMS)
        return MEASURE_STORM_ROUNDS;
    return whole->of[MEASURE_DOWNTIME] > 0 ? MEASURE_DOWNTIME : MEASURE_ELECTIONS;
}

bool why_overview_rank(const struct run_record *record, bool is_traced, struct why_overview *o,
                       struct failure *failure)
{
    const enum problem_topic topic = worst_of_availability(&o->table);
    const bool needs_condition
        = !is_traced && (o->failed != NULL || is_of_safety(summary_worst_topic(&o->table)));
    const struct ranking_condition condition
        = o->failed != NULL ? (struct ranking_condition){fails_goal, o}
                            : (struct ranking_condition){has_problem, &o->table.rows[0]};
    if (is_traced && topic == TOPIC_COUNT)
        return true;
    if (!ranking_find(record, needs_condition ? &condition : NULL, &o->ranking, failure))
        return false;
    const enum measure measure = measure_of(topic, &o->ranking.whole);
    o->measures
        = MEASURE_BIT(MEASURE_CONDITION) | MEASURE_BIT(MEASURE_DOWNTIME) | MEASURE_BIT(measure);
    if (!is_traced)
        o->focus = ranking_cause(&o->ranking, needs_condition ? MEASURE_CONDITION : measure);
    const bool occurs_once = o->focus != NULL && o->focus->fault_count == 1
                             && scenario_hiccup(record->scenario, o->focus->spec) == NULL;
    if (occurs_once)
        o->known = o->focus->first_fault;
    return mechanism_find(record, &o->mechanism, failure);
}

/* ---- Output ---------------------------------------------------------------------------------- */

static void print_uneventful(const struct run_result *result)
{
    uint32_t hits = 0;
    for (uint32_t i = 0; i < result->fault_count; i++)
        hits += result->faults[i].miss == MISS_NONE;
    text_printf("After the start, the run had no election and no outage");
    if (hits > 0)
        text_printf(", despite %s", phrase_counted(hits, "fault").text);
    text_line(".");
}

static void print_without_problem(const struct run_record *record, const struct why_overview *o)
{
    const struct run_result *result = &record->result;
    const struct problems problems = problems_of(record, 0);
    if (problems_worst(&problems) == PROBLEM_COUNT
        && result->election_count == elections_of_start(result)) {
        print_uneventful(result);
        return;
    }
    const struct problem_row *row = problems_unmarked_row(&o->table, &problems);
    problem_print(text_out(), row, result);
    if (row->topic != TOPIC_LEADER_CHANGES
        && metric_of_run(result, "leader_moves")->lo >= MANY_LEADER_CHANGES)
        problem_print(text_out(), summary_row_of(&o->table, TOPIC_LEADER_CHANGES), result);
}

void why_overview_print_goals(const struct run_record *record, const struct why_overview *o)
{
    static const char *const openings[] = {[USER_REJECTS] = "The run fails the goal",
                                           [USER_EXPECTS] = "The run fails the expectation",
                                           [USER_REQUIRES] = "The run fails the requirement",
                                           [USER_OBJECTIVE] = "The run is beyond the objective"};
    for (const struct user_goal *g = o->goals.all; g < o->goals.all + o->goals.count; g++) {
        if (!user_goal_fails(&o->goals, g, record))
            continue;
        const struct phrase value = user_goal_value(&o->goals, g, record);
        if (g->kind == USER_EXPECTS && record->expectations[g->index].truth == TRUTH_UNDECIDED)
            text_printf("The run leaves the expectation `%s` undecided.\n", g->text);
        else if (strcmp(value.text, "-") == 0)
            text_printf("%s `%s`.\n", openings[g->kind], g->text);
        else
            text_printf("%s `%s`: the value is %s.\n", openings[g->kind], g->text, value.text);
    }
}

void why_overview_print(const struct run_record *record, const struct why_overview *o)
{
    if (o->table.problem_count == 0 && o->failed == NULL)
        print_without_problem(record, o);
    summary_print_marked(text_out(), &o->table, &record->result);
    ranking_print(text_out(), record, &o->ranking, o->measures, false);
    mechanism_print(text_out(), record, &o->mechanism);
    text_line("");
}

void why_overview_print_further(const struct run_record *record, const struct why_overview *o)
{
    if (o->ranking.count + o->ranking.untested == 0)
        return;
    text_line("");
    ranking_print(text_out(), record, &o->ranking, o->measures, true);
    mechanism_print(text_out(), record, &o->mechanism);
}

void why_overview_print_worse(const struct run_record *record, const struct why_overview *o,
                              bool shows_final_outage)
{
    const struct problems problems = problems_of(record, 0);
    const bool hides_final_outage
        = problems_have(&problems, PROBLEM_STAYS_DOWN) && !shows_final_outage;
    if (summary_worst_topic(&o->table) > TOPIC_STORMS && !hides_final_outage)
        return;
    text_line("\nThe run has a worse problem, which `why` explains without an option:");
    problem_print(text_out(), &o->table.rows[0], &record->result);
}

void why_overview_json(struct json *j, const struct run_record *record,
                       const struct why_overview *o)
{
    const enum problem_topic worst = summary_worst_topic(&o->table);
    json_text(j, "problem", worst == TOPIC_COUNT ? NULL : problem_keys[worst]);
    json_text(j, "failed_goal", o->failed != NULL ? o->failed->text : NULL);
    ranking_json(j, record, &o->ranking);
    mechanism_json(j, &o->mechanism);
}
