/* The result of a sweep as JSON. */
#include "analysis/problems/words.h"
#include "analysis/search/sweep/evaluation.h"

/* The lowest seed that failed, and the command that repeats its run; null if no run failed. */
static void add_first(const struct sweep *s, struct json *j, unsigned variant,
                      const struct tally *tally, const char *seed_key, const char *command_key)
{
    struct arena arena = {0};
    const char *command = NULL;
    if (tally != NULL && tally_unmet(tally) > 0) {
        command = sweep_repeat(s, &arena, variant, tally->first_seed);
        json_unsigned(j, seed_key, tally->first_seed);
        json_text(j, command_key, command);
    } else {
        json_text(j, seed_key, NULL);
        json_text(j, command_key, NULL);
    }
    arena_free(&arena);
}

/* `sometimes` has no first failed seed: a single run cannot fail it. */
static void add_variant_expectations(const struct sweep *s, struct json *j, unsigned v)
{
    json_begin(j, "expectations", '[');
    for (size_t i = 0; i < s->series.ledgers[v].goal_count; i++) {
        const struct checked_goal *goal = &s->series.checks.variants[v].goals[i];
        json_begin(j, NULL, '{');
        checked_goal_put(j, goal);
        add_first(s, j, v, checked_goal_blames_runs(goal) ? &goal->tally : NULL,
                  "first_failed_seed", "command");
        json_end(j, '}');
    }
    json_end(j, ']');
}

static void add_variant(const struct sweep *s, const struct evaluation *evaluation, struct json *j,
                        unsigned v)
{
    json_begin(j, NULL, '{');
    json_text(j, "variant", s->plan->names[v]);
    bool has_star = false;
    uint32_t group = GROUP_NONE;
    for (uint32_t i = 0; i < evaluation->answer.count; i++) {
        if (evaluation->variants[i] != v)
            continue;
        has_star |= evaluation->answer.outcome.standings[i].has_star;
        group = i;
    }
    json_bool(j, "star", has_star);
    answer_put_rate(j, &evaluation->answer, group);
    json_unsigned(j, "runs", s->series.ledgers[v].runs);
    json_unsigned(j, "broken_runs", s->series.ledgers[v].invariants.tally.failed);
    add_first(s, j, v, &s->series.ledgers[v].invariants.tally, "first_broken_seed",
              "broken_command");
    run_sums_put(j, &s->series.sums[v]);
    add_variant_expectations(s, j, v);
    objectives_put(j, &s->series.objectives[v]);
    json_begin(j, "metrics", '{');
    evaluation_write_json(evaluation, v, j);
    json_end(j, '}');
    if (s->causes != NULL)
        cause_tally_json(&s->causes[v], j);
    json_end(j, '}');
}

/* Those of all variants, the worst first. */
static void add_problems(const struct sweep *s, struct json *j)
{
    json_begin(j, "harms", '[');
    for (unsigned kind = 0; kind < PROBLEM_COUNT; kind++)
        for (unsigned v = 0; v < s->plan->variant_count; v++)
            if (problems_have(&s->series.sums[v].problems, kind))
                problem_write_json(j, &s->series.sums[v].problems, kind, s->plan->names[v]);
    json_end(j, ']');
}

void sweep_print_json(const struct sweep *s, const struct evaluation *evaluation, bool passed,
                      FILE *out)
{
    struct json j = {.out = out};
    json_begin(&j, NULL, '{');
    json_text(&j, "scenario", s->plan->scenarios[0]->title);
    json_text(&j, "file", s->plan->scenarios[0]->file);
    json_text(&j, "database", s->db);
    json_unsigned(&j, "shard", s->plan->shard);
    json_unsigned(&j, "shards", s->plan->shard_count);
    json_unsigned(&j, "runs", s->before + s->series.done);
    json_unsigned(&j, "broken_runs", s->broken_runs);
    json_unsigned(&j, "limited_runs", s->limited_runs);
    json_unsigned(&j, "replaced_runs", s->replaced);
    json_bool(&j, "passed", passed);
    json_bool(&j, "undecided", s->series.checks.is_undecided);
    const uint64_t bounding = passed ? s->series.checks.bounding_runs : 0;
    json_real(&j, "failure_bound", bounding > 0, share_ruled_out(bounding));
    json_text(&j, "verdict", evaluation->answer.text);
    answer_put_choice(&j, &evaluation->answer, evaluation->choice);
    json_text(&j, "metric", evaluation->answer.metric);
    add_problems(s, &j);
    checks_put_expectations(&j, &s->series.checks);
    json_begin(&j, "variants", '[');
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        add_variant(s, evaluation, &j, v);
    json_end(&j, ']');
    if (s->until != NULL)
        until_write_json(s->until, s->plan->names, &j);
    json_end(&j, '}');
}
