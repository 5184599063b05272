#include "analysis/search/sweep/check_lines.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/problems/problem_checks.h"

/* Adds how many runs of a variant failed, and the command that repeats the first of them. */
static void blame_variant(struct sweep *s, struct check_line *line, unsigned variant,
                          const char *how, const struct tally *tally)
{
    const char *name = s->plan->names[variant];
    const uint64_t failed = tally->failed;
    if (tally_unmet(tally) == 0)
        return;
    struct builder b;
    FILE *out = builder_open(&b, &s->arena);
    fprintf(out, "%s%s%s in %" PRIu64 " of %" PRIu64, name, *name == '\0' ? "" : ": ",
            failed > 0 ? how : "undecided", failed > 0 ? failed : tally->undecided,
            tally_judged(tally));
    if (failed > 0 && tally->undecided > 0)
        fprintf(out, ", undecided in %" PRIu64, tally->undecided);
    fprintf(out, ", first: %s", sweep_repeat(s, &s->arena, variant, tally->first_seed));
    check_line_explain(&s->arena, line, builder_close(&b));
}

/* Its details are the variants that failed or skipped it. */
static void add_expectation(struct sweep *s, struct check_list *list,
                            const struct checked_expectation *e)
{
    const bool names_skips = e->all.result != CHECK_SKIPPED && !s->checks.rules.is_shard;
    struct check_line line = checked_goal_line(&s->arena, &e->all, s->checks.rules);
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        const struct checked_goal *own = e->of[v];
        if (own != NULL && own->result == CHECK_SKIPPED && names_skips)
            check_line_explain(&s->arena, &line,
                               arena_format(&s->arena, "%s: %s", s->plan->names[v], own->skipped));
        else if (own != NULL && checked_goal_blames_runs(own))
            blame_variant(s, &line, v, "failed", &own->tally);
    }
    check_list_add(list, line);
}

static void add_invariants(struct sweep *s, struct check_list *list)
{
    if (s->checks.invariants.result != CHECK_FAILED)
        return;
    struct check_line line = checked_goal_line(&s->arena, &s->checks.invariants, s->checks.rules);
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        blame_variant(s, &line, v, "violated", &s->ledgers[v].invariants.tally);
    check_list_add(list, line);
}

static void add_gaps(struct sweep *s, struct check_list *list, unsigned said)
{
    if (!s->checks.has_gaps)
        return;
    struct gap *gaps = arena_array(&s->arena, s->plan->variant_count, sizeof *gaps);
    unsigned count = 0;
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        if (s->checks.variants[v].has_gaps)
            gaps[count++] = (struct gap){s->plan->names[v], s->ledgers[v].untested};
    const char *words = gaps_words(&s->arena, gaps, count, UNTESTED_ALL & ~said);
    check_list_add(list, (struct check_line){MARK_FAIL, UNTESTED_REASON, .details = words});
}

static void print_of_variant(const struct sweep *s, unsigned variant, const struct check_list *list)
{
    const bool has_others = s->plan->variant_count > 1;
    if (has_others && list->count > 0)
        text_printf("%s:\n", s->plan->names[variant]);
    check_list_print(text_out(), list, has_others ? 2 : 0);
}

void sweep_print_checks(struct sweep *s, bool quiet)
{
    const struct check_rules rules = s->checks.rules;
    /* A shard has too few runs by design. */
    const enum objective_result news = rules.is_shard ? OBJECTIVE_FAIL : OBJECTIVE_TOO_FEW_RUNS;
    const enum objective_result from = quiet ? news : OBJECTIVE_PASS;
    struct check_list list = {.arena = &s->arena};
    add_invariants(s, &list);
    for (size_t i = 0; i < s->checks.expectation_count; i++) {
        const struct checked_expectation *e = &s->checks.expectations[i];
        const bool is_unshown = e->all.kind == EXPECTED_SOMETIMES && e->all.result != CHECK_PASSED;
        if (!quiet || e->worst >= CHECK_UNDECIDED || e->all.is_untested || is_unshown)
            add_expectation(s, &list, e);
    }
    add_gaps(s, &list, 0);
    if (s->plan->variant_count == 1)
        objectives_add_lines(&list, s->checks.objectives, from);
    check_list_print(text_out(), &list, 0);
    for (unsigned v = 0; s->plan->variant_count > 1 && v < s->plan->variant_count; v++) {
        struct check_list own = {.arena = &s->arena};
        objectives_add_lines(&own, &s->checks.objectives[v], from);
        print_of_variant(s, v, &own);
    }
}

void sweep_print_gaps(struct sweep *s, unsigned said)
{
    struct check_list list = {.arena = &s->arena};
    add_gaps(s, &list, said);
    check_list_print(text_out(), &list, 0);
}

void sweep_print_certain_failures(struct sweep *s)
{
    struct check_list list = {.arena = &s->arena};
    add_invariants(s, &list);
    for (size_t i = 0; i < s->checks.expectation_count; i++)
        if (checked_goal_blames_runs(&s->checks.expectations[i].all))
            add_expectation(s, &list, &s->checks.expectations[i]);
    check_list_print(text_out(), &list, 0);
}

void sweep_print_problems(struct sweep *s, unsigned variant, const struct problem_table *table)
{
    struct check_list list = {.arena = &s->arena};
    for (const struct problem_row *row = table->rows; row < table->rows + table->problem_count;
         row++) {
        struct check_line line
            = problem_check(&s->arena, &s->plan->scenarios[variant]->wording, table, row);
        problem_check_add_hint(&s->arena, &line, row);
        if (row->topic != TOPIC_INVARIANTS) /* they are among the checks of all variants */
            check_list_add(&list, line);
    }
    problem_checks_add_excused(&list, table);
    print_of_variant(s, variant, &list);
    if (list.count > 0)
        text_line("");
}

struct run_verdict sweep_run_verdict(struct sweep *s, const struct problem_table *table,
                                     const char *failure)
{
    sim_assert(s->plan->variant_count == 1);
    const struct scenario *scenario = s->plan->scenarios[0];
    struct failed_goal *goals = arena_array(&s->arena, s->failed_goal_count + 1, sizeof *goals);
    for (size_t i = 0; i < s->failed_goal_count; i++)
        goals[i] = s->failed_goals[i].goal;
    struct verdict_input input = {scenario,       &s->checks,
                                  table,          caveats_of_bases(&s->arena, scenario).notes,
                                  .goals = goals, .goal_count = s->failed_goal_count};
    if (table->sums.ended_early.runs > 0)
        input.command = sweep_repeat(s, &s->arena, 0, table->sums.ended_early.seed);
    struct run_verdict verdict = run_verdict_of(&s->arena, &input);
    if (failure != NULL && s->checks.failure == NULL) /* no goal is to blame */
        check_list_add_text(&verdict.list, MARK_FAIL, failure);
    return verdict;
}
