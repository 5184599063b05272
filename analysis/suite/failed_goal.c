#include "analysis/suite/failed_goal.h"

#include <inttypes.h>
#include <string.h>

#include "analysis/base/builder.h"
#include "analysis/checks/objective_runs.h"
#include "analysis/explain/why/brief.h"
#include "analysis/record/origins.h"
#include "analysis/runner/repeat.h"
#include "analysis/runner/summary/summary.h"
#include "scenarios/language/text/wording.h"

/* An explanation repeats its run several times, which a longer one is not worth. */
#define EXPLAINED_EVENTS_MAX UINT64_C(10000000)
#define METRICS_MAX 256u

static const char *joined(struct arena *arena, const char *first, const char *between,
                          const char *second)
{
    return arena_format(arena, "%s%s%s", first, *first != '\0' && *second != '\0' ? between : "",
                        second);
}

static const char *runs_of(struct arena *arena, const struct tally *tally)
{
    const uint64_t all = tally_judged(tally), failed = tally->failed;
    if (all == 1)
        return failed > 0 ? "" : "undecided";
    if (failed == 0)
        return arena_format(arena, "undecided in %" PRIu64 " of %" PRIu64 " runs", tally->undecided,
                            all);
    return arena_format(arena, "in %" PRIu64 " of %" PRIu64 " runs%s", failed, all,
                        tally->undecided > 0
                            ? phrase_format(", and undecided in %" PRIu64, tally->undecided).text
                            : "");
}

/* Standard input cannot be read again. */
static const char *command_of(struct arena *arena, const struct scenario *scenario, uint64_t seed)
{
    return strcmp(scenario->file, "-") == 0 ? repeat_command(arena, scenario, seed)
                                            : repeat_why(arena, scenario, seed);
}

struct failed_goal failed_expectation(struct arena *arena, const struct scenario *scenario,
                                      const char *text, uint64_t seed)
{
    return (struct failed_goal){.text = arena_format(arena, "%s", text),
                                .value = "",
                                .runs = "",
                                .hint = "",
                                .cause = "",
                                .command = command_of(arena, scenario, seed),
                                .has_seed = true,
                                .seed = seed};
}

void failed_goal_count(struct arena *arena, const struct tally *tally, struct failed_goal *goal)
{
    goal->runs = runs_of(arena, tally);
}

struct failed_goal failed_objective(struct arena *arena, const struct scenario *scenario,
                                    const struct objective_verdict *v)
{
    return (struct failed_goal){.text = v->text,
                                .is_objective = true,
                                .value = objective_evidence(arena, v),
                                .runs = "",
                                .hint = "",
                                .cause = "",
                                .command
                                = v->has_worst ? command_of(arena, scenario, v->worst_seed) : "",
                                .has_seed = v->has_worst,
                                .seed = v->worst_seed,
                                .metric = v->metric};
}

/* ---- The worst run --------------------------------------------------------------------------- */

/* "" unless the expectation would hold with `uptime` in the place of `availability`. */
static struct phrase uptime_hint(const struct run_record *record, const struct failed_goal *goal)
{
    const struct metric_info *uptime = objective_metric_without_start(goal->metric);
    struct metric_value values[METRICS_MAX];
    if (uptime == NULL)
        return (struct phrase){""};
    sim_assert(metric_count() <= METRICS_MAX);
    memcpy(values, record->result.metrics, metric_count() * sizeof *values);
    values[goal->metric - metric_infos] = values[uptime - metric_infos];
    const struct expression *e = record->scenario->expectations[goal->expectation].expression;
    return expression_shows(e, values) ? objective_uptime_words(values[uptime - metric_infos].lo)
                                       : (struct phrase){""};
}

static const char *undecided_words(struct arena *arena, const struct run_record *record,
                                   uint32_t expectation)
{
    char own[WORDING_TEXT_MAX];
    if (record->prognosis == PROGNOSIS_STAYS_DOWN && !result_never_led(&record->result))
        return "The cluster stays down.";
    return arena_format(
        arena, "It is undecided, because %s.",
        wording_text(own, &record->scenario->wording, summary_undecided_text(record, expectation)));
}

/* A seed can draw its expectations. */
static bool find_expectation(const struct scenario *s, const char *text, uint32_t *index)
{
    for (*index = 0; *index < s->expectation_count; ++*index)
        if (!s->expectations[*index].sometimes && strcmp(s->expectations[*index].text, text) == 0)
            return true;
    return false;
}

void failed_goal_measure(struct arena *arena, const struct run_record *record,
                         struct failed_goal *goal)
{
    if (!find_expectation(record->scenario, goal->text, &goal->expectation))
        return;
    const struct expression *e = record->scenario->expectations[goal->expectation].expression;
    bool is_alone;
    if (record->expectations[goal->expectation].truth == TRUTH_UNDECIDED)
        goal->cause = undecided_words(arena, record, goal->expectation);
    else if (record->expectations[goal->expectation].is_from_tail)
        goal->cause = "The run ends during that outage, so it was simulated on without new faults.";
    goal->metric = expression_culprit(e, run_record_judged(record), &is_alone);
    if (goal->metric == NULL)
        return;
    const struct metric_value *value = &run_record_judged(record)[goal->metric - metric_infos];
    if (value->defined)
        goal->value = arena_format(arena, "%s%s%s", is_alone ? "" : goal->metric->name,
                                   is_alone ? "" : " is ",
                                   phrase_metric_value(goal->metric->unit, value).text);
    goal->hint = arena_format(arena, "%s", uptime_hint(record, goal).text);
}

bool failed_goal_explain(struct arena *arena, const struct run_record *record,
                         struct failed_goal *goal, struct failure *failure)
{
    if (goal->metric == NULL || plugin_runs_program(record->scenario)
        || record->result.events > EXPLAINED_EVENTS_MAX)
        return true;
    struct failure own = {0};
    const struct expectation_outcome *o = &record->expectations[goal->expectation];
    const bool is_open = !goal->is_objective && (o->truth == TRUTH_UNDECIDED || o->is_from_tail);
    const struct expression *expected
        = goal->is_objective ? NULL : record->scenario->expectations[goal->expectation].expression;
    const char *cause = why_brief(arena, record, goal->metric, expected, is_open, &own);
    /* A run that `why` refuses, such as one with too long a history, still has its verdict. */
    const bool good = cause != NULL || own.user || failure_set(failure, "%s", failure_text(&own));
    failure_clear(&own);
    goal->cause = joined(arena, cause != NULL ? cause : "", " ", goal->cause);
    goal->brief_length = cause != NULL ? strlen(cause) : 0;
    return good;
}

bool failed_goal_repeat(struct arena *arena, const struct scenario *scenario,
                        const struct pool_options *limits, bool explains, struct failed_goal *goal,
                        struct failure *failure)
{
    if (!goal->has_seed || plugin_runs_program(scenario))
        return true;
    const struct pool_options options = {.events_max = limits->events_max,
                                         .memory_max = limits->memory_max,
                                         .finds_prognoses = true};
    struct pool_job job = {0};
    bool good = pool_job_run(&job, scenario, goal->seed, &options)
                || failure_set(failure, "%s", failure_text(&job.failure));
    if (good && !goal->is_objective)
        failed_goal_measure(arena, &job.record, goal);
    good = good && (!explains || failed_goal_explain(arena, &job.record, goal, failure));
    pool_job_close(&job);
    return good;
}

/* ---- Words ----------------------------------------------------------------------------------- */

const char *failed_goal_headline(struct arena *arena, const struct failed_goal *goal)
{
    const char *evidence = joined(arena, goal->value, ", ", goal->runs);
    return arena_format(arena, "%s%s", joined(arena, goal->text, ": ", evidence), goal->hint);
}

static bool share_cause(const struct failed_goal *a, const struct failed_goal *b)
{
    return a->brief_length > 0 && a->brief_length == b->brief_length
           && memcmp(a->cause, b->cause, a->brief_length) == 0;
}

const char *failed_goal_cause(struct arena *arena, const struct failed_goal *goals, size_t index)
{
    const struct failed_goal *goal = &goals[index];
    for (const struct failed_goal *earlier = goals; earlier < goal; earlier++)
        if (share_cause(earlier, goal))
            return arena_format(arena, "The cause is the same as for `%s`.%s", earlier->text,
                                goal->cause + goal->brief_length);
    return goal->cause;
}

const char *failed_goal_lines(struct arena *arena, const struct failed_goal *goals, size_t index)
{
    const struct failed_goal *goal = &goals[index];
    const char *const more[] = {failed_goal_cause(arena, goals, index), goal->command};
    struct builder b;
    FILE *out = builder_open(&b, arena);
    fprintf(out, "FAIL  %s\n", failed_goal_headline(arena, goal));
    for (size_t i = 0; i < sizeof more / sizeof *more; i++)
        if (*more[i] != '\0')
            fprintf(out, "      %s\n", more[i]);
    return builder_close(&b);
}

void failed_goal_describe(struct junit *tests, size_t first, const struct failed_goal *goal)
{
    const char *name
        = goal->is_objective ? objective_case_name(tests->arena, goal->text) : goal->text;
    for (size_t i = first; i < tests->count; i++) {
        struct junit_case *c = &tests->cases[i];
        if (c->failure == NULL || strcmp(c->name, name) != 0)
            continue;
        c->failure = failed_goal_headline(tests->arena, goal);
        c->detail = joined(tests->arena, goal->cause, "\n", goal->has_seed ? goal->command : "");
    }
}

void failed_goal_put(struct json *j, const struct failed_goal *goal)
{
    json_begin(j, NULL, '{');
    json_text(j, "text", goal->text);
    json_text(j, "metric", goal->metric != NULL ? goal->metric->name : NULL);
    if (goal->has_seed)
        json_unsigned(j, "seed", goal->seed);
    else
        json_text(j, "seed", NULL);
    json_text(j, "cause", *goal->cause != '\0' ? goal->cause : NULL);
    json_text(j, "command", goal->has_seed ? goal->command : NULL);
    json_end(j, '}');
}
