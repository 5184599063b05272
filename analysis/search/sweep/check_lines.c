#include "analysis/search/sweep/check_lines.h"

#include <inttypes.h>

#include "analysis/base/builder.h"
#include "analysis/base/text.h"
#include "analysis/problems/problem_checks.h"
#include "analysis/runner/sequence.h"

/* Adds how many runs of a variant failed, and the command that repeats the worst of them. */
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
    fprintf(out, ", worst: %s", sweep_repeat(s, &s->arena, variant, tally->worst_seed));
    check_line_explain(&s->arena, line, builder_close(&b));
}

/* Its details are the variants that failed or skipped it. */
static void add_expectation(struct sweep *s, struct check_list *list,
                            const struct checked_expectation *e)
{
    const bool names_skips = e->all.result != CHECK_SKIPPED && !s->series.checks.rules.is_shard;
    struct check_line line = checked_goal_line(&s->arena, &e->all, s->series.checks.rules);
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
    if (s->series.checks.invariants.result != CHECK_FAILED)
        return;
    struct check_line line
        = checked_goal_line(&s->arena, &s->series.checks.invariants, s->series.checks.rules);
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        if (s->series.checks.variants[v].breaks_invariants)
            blame_variant(s, &line, v, "violated", &s->series.ledgers[v].invariants.tally);
    check_list_add(list, line);
}

static void add_gaps(struct sweep *s, struct check_list *list, unsigned said)
{
    if (!s->series.checks.has_gaps)
        return;
    struct gap *gaps = arena_array(&s->arena, s->plan->variant_count, sizeof *gaps);
    unsigned count = 0;
    for (unsigned v = 0; v < s->plan->variant_count; v++)
        if (s->series.checks.variants[v].has_gaps)
            gaps[count++] = (struct gap){s->plan->names[v], s->series.ledgers[v].untested};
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
    const struct check_rules rules = s->series.checks.rules;
    /* A shard has too few runs by design. */
    const enum objective_result news = rules.is_shard ? OBJECTIVE_FAIL : OBJECTIVE_TOO_FEW_RUNS;
    const enum objective_result from = quiet ? news : OBJECTIVE_PASS;
    struct check_list list = {.arena = &s->arena};
    add_invariants(s, &list);
    for (size_t i = 0; i < s->series.checks.expectation_count; i++) {
        const struct checked_expectation *e = &s->series.checks.expectations[i];
        const bool is_unshown = e->all.kind == EXPECTED_SOMETIMES && e->all.result != CHECK_PASSED;
        if (!quiet || e->worst >= CHECK_UNDECIDED || e->all.is_untested || is_unshown)
            add_expectation(s, &list, e);
    }
    add_gaps(s, &list, 0);
    if (s->plan->variant_count == 1)
        objectives_add_lines(&list, s->series.checks.objectives, from);
    check_list_print(text_out(), &list, 0);
    for (unsigned v = 0; s->plan->variant_count > 1 && v < s->plan->variant_count; v++) {
        struct check_list own = {.arena = &s->arena};
        objectives_add_lines(&own, &s->series.checks.objectives[v], from);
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
    for (size_t i = 0; i < s->series.checks.expectation_count; i++)
        if (checked_goal_blames_runs(&s->series.checks.expectations[i].all))
            add_expectation(s, &list, &s->series.checks.expectations[i]);
    check_list_print(text_out(), &list, 0);
}

void sweep_print_problems(struct sweep *s, unsigned variant)
{
    const struct problem_table *table = &s->series.sums[variant].table;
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

bool sweep_prints_causes(const struct sweep *s)
{
    return s->plan->variant_count == 1 || s->request->quiet;
}

void sweep_print_causes(const struct sweep *s)
{
    for (unsigned v = 0; sweep_prints_causes(s) && v < s->plan->variant_count; v++) {
        const struct run_sums *own = &s->series.sums[v];
        const char *name = s->plan->names[v];
        for (const struct failed_goal *g = own->goals;
             g != NULL && g < own->goals + own->goal_count; g++)
            if (*g->cause != '\0')
                text_printf("Cause of `%s`%s%s%s: %s\n  %s\n", g->text, *name != '\0' ? " in " : "",
                            name, g->hint, g->cause, g->command);
    }
}

/* The table of several variants shows their split brain, and a note would stand for each one. */
static void print_caveats(struct sweep *s)
{
    const char *notes = "";
    for (unsigned v = 0; v < s->plan->variant_count; v++) {
        struct caveats own = run_sums_caveats(&s->series.sums[v]);
        const char *name = s->plan->names[v];
        if (!s->request->quiet) { /* the rest stands above, in the warnings and the summary */
            own.notes = caveats_of_bases(&s->arena, s->plan->scenarios[v]).notes;
            own.excused = NULL;
        }
        notes = caveats_join_notes(&s->arena, notes, own.notes);
        own.notes = s->request->quiet
                        ? caveats_tail_notes(&s->arena, &s->series.ledgers[v].untested)
                        : "";
        const char *before = *name != '\0' ? arena_format(&s->arena, "%s: ", name) : "conclave: ";
        if (sweep_prints_causes(s))
            fputs(caveats_lines(&s->arena, own, before), text_err());
    }
    fputs(notes, text_err());
}

void sweep_print_pass(struct sweep *s)
{
    const uint64_t runs = s->series.checks.bounding_runs;
    (void) fflush(text_out());
    print_caveats(s);
    if (s->request->quiet || s->series.checks.rules.is_shard)
        return;
    if (s->series.checks.is_undecided)
        check_print_result(text_out(), MARK_UNDECIDED, "UNDECIDED", "; one seed cannot decide it");
    else if (runs > 1)
        check_print_result(text_out(), MARK_PASS, "PASSED",
                           arena_format(&s->arena, "; %s %s",
                                        s->plan->variant_count > 1 ? "each variant's" : "the",
                                        sequence_rate_words(runs).text));
}
