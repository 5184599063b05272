/* The judgement and its sentences, on made-up values. tests/data/advice asks real runs. */
#include <criterion/criterion.h>
#include <string.h>

#include "analysis/compare/winner/sentences.h"
#include "analysis/variants/earlier_problems.h"

#define VARIANTS_MAX 6
#define RUNS 100

struct field_of_variants {
    struct scores runs[VARIANTS_MAX][RUNS];
    struct contender all[VARIANTS_MAX];
    size_t count;
};
static struct field_of_variants field;

/* Adds a cluster of three, whose runs all have these outages and leader changes. */
static struct contender *add(const char *name, double outages, double changes)
{
    struct scores *runs = field.runs[field.count];
    for (unsigned i = 0; i < RUNS; i++)
        runs[i] = (struct scores){
            i, .of = {[SCORE_OUTAGES] = outages, [SCORE_CHANGES] = changes, [SCORE_MESSAGES] = 40}};
    field.all[field.count] = (struct contender){
        .name = name,
        .traits
        = {.nodes = 3, .tolerates = 1, .duration = 600, .election_timeout = 1, .change_cost = 1},
        .runs = runs,
        .run_count = RUNS};
    return &field.all[field.count++];
}

static struct contender *set(struct contender *c, enum score score, double value, unsigned runs)
{
    for (unsigned i = 0; i < runs; i++)
        c->runs[i].of[score] = value;
    return c;
}

static struct judgement judged(void)
{
    struct judgement j;
    judge(&(struct judgement_request){.contenders = field.all, .count = field.count, .z = Z_FIXED},
          &j);
    return j;
}

static void says(const char *beginning)
{
    char expectation[] = "elections < 3";
    struct failed_expectation failed[VARIANTS_MAX];
    for (size_t i = 0; i < field.count; i++)
        failed[i] = (struct failed_expectation){expectation,
                                                contender_runs_with(&field.all[i], SCORE_FAILED)};
    struct judgement j = judged();
    struct arena arena = {0};
    const struct answer a = sentences_answer(
        &arena, &(struct contenders){field.all, failed, .count = field.count, .z = Z_FIXED}, &j, 0);
    const char *text
        = arena_format(&arena, a.reason == NULL ? "%s." : "%s: %s.", a.headline, a.reason);
    cr_expect(strncmp(text, beginning, strlen(beginning)) == 0, "%s", text);
    judgement_free(&j);
    arena_free(&arena);
}

Test(verdict, a_cluster_that_elects_nobody_is_not_safe)
{
    set(add("dead", 0, 0), SCORE_NO_LEADER, 1, RUNS);
    add("alive", 9, 3);
    says("Choose alive: dead had no usable leader in all 100 runs.");
}

Test(verdict, a_late_start_does_not_spare_a_variant_the_faults)
{
    set(add("late", 1, 1), SCORE_MISSED_FAULTS, 0.75, RUNS);
    add("early", 4, 4);
    says("Choose early: late elects its first leader so late that it misses 75 % of the scenario.");
}

Test(verdict, one_violation_outweighs_any_speed)
{
    set(add("fast", 1, 1), SCORE_BROKEN, 1, 1);
    add("slow", 50, 1);
    says("Choose slow: fast violated an invariant in 1 of 100 runs; slow in none of 100 runs.");
}

Test(verdict, nothing_is_chosen_if_all_violate_invariants)
{
    set(add("a", 1, 1), SCORE_BROKEN, 1, 50);
    set(add("b", 9, 1), SCORE_BROKEN, 1, 50);
    says("No variant maintains the invariants: a violated an invariant in 50 of 100 runs.");
}

Test(verdict, an_expectation_that_all_fail_comes_first)
{
    set(add("a", 9, 5), SCORE_FAILED, 1, RUNS);
    set(add("b", 1, 5), SCORE_FAILED, 1, RUNS);
    says("No variant passes the expectations: b failed `elections < 3` in all 100 runs.");
}

Test(verdict, a_rare_failure_of_the_faster_variant_leaves_the_question_open)
{
    add("slow", 9, 1);
    set(add("fast", 1, 1), SCORE_FAILED, 1, 2);
    says("The runs cannot tell which of slow and fast is best.");
}

Test(verdict, safe_writes_that_more_than_double_the_lost_time_are_a_trade)
{
    struct contender *safe = add("safe", 2.5, 1);
    set(add("bully", 1, 1), SCORE_SPLIT_BRAIN, 30, RUNS);
    says("Choose safe: bully is faster, but had split brain in all 100 runs");
    set(safe, SCORE_OUTAGES, 3.5, RUNS);
    says("There is a trade-off between safety and availability: bully is faster, but had split "
         "brain");
}

Test(verdict, a_variant_without_a_log_does_not_bring_back_one_that_loses_writes)
{
    add("sync", 2, 1)->traits.replicates = true;
    set(add("async", 1.2, 1), SCORE_LOST_WRITES, 30, RUNS)->traits.replicates = true;
    struct contender *lease = add("lease", 1.9, 1);
    says("The runs show no relevant difference between sync and lease.");
    set(lease, SCORE_MESSAGES, 10, RUNS);
    says("Choose lease");
    set(lease, SCORE_OUTAGES, 3, RUNS);
    says("Choose sync");
}

Test(verdict, an_assumed_price_makes_no_winner_of_the_variant_with_more_downtime)
{
    add("nervous", 1, 30);
    add("calm", 2, 1);
    says("There is a trade-off between downtime and leader changes: nervous is down for less time, "
         "and calm is better only if an election costs more than 34.5 ms.");
}

Test(verdict, equal_lost_time_with_unequal_downtime_is_no_tie)
{
    add("nervous", 2, 90);
    struct contender *calm = add("calm", 85, 7);
    says("There is a trade-off between downtime");
    set(calm, SCORE_MESSAGES, 3, RUNS);
    says("There is a trade-off between downtime");
}

Test(verdict, less_downtime_with_split_brain_is_no_trade_off_in_leader_changes)
{
    set(add("unsafe", 1, 30), SCORE_SPLIT_BRAIN, 30, RUNS);
    add("calm", 2, 1);
    says("Choose calm");
}

Test(verdict, a_price_that_the_user_has_set_decides)
{
    add("nervous", 1, 30);
    add("calm", 2, 1);
    struct judgement j;
    const struct judgement_request request
        = {.contenders = field.all, .count = field.count, .has_own_price = true, .z = Z_FIXED};
    judge(&request, &j);
    cr_expect_eq(j.decision, DECISION_WINNER);
    cr_expect_eq(j.best, 1);
    cr_expect(j.price_decides);
    judgement_free(&j);
}

Test(verdict, messages_decide_only_if_the_lost_time_differs_by_less_than_a_tenth)
{
    add("a", 10, 0);
    struct contender *b = add("b", 10.9, 0);
    says("The runs show no relevant difference between a and b.");
    set(b, SCORE_MESSAGES, 20, RUNS);
    says("Choose b: it has about the same `lost_time` as a, and sends 20 messages per second "
         "instead of 40");
    set(b, SCORE_OUTAGES, 12, RUNS);
    says("Choose a");
}

Test(verdict, in_an_earlier_database_overlaps_of_a_few_round_trips_are_no_split_brain)
{
    const struct traits traits = {.handover = 0.04};
    struct readings r = {.of = {[READING_OVERLAPS] = 3, [READING_SPLIT_BRAIN] = 0.1}};
    cr_expect_eq(earlier_problems(&r, &(struct problem){0}, &traits).of[PROBLEM_SPLIT_BRAIN].runs,
                 0);
    r.of[READING_OVERLAPS] = 1;
    cr_expect_gt(earlier_problems(&r, &(struct problem){0}, &traits).of[PROBLEM_SPLIT_BRAIN].runs,
                 0);
}

/* ---- How often it errs ----------------------------------------------------------------------- */

#define SWEEPS 200u

/* Each of 20 faults deposes the leader with a chance of `percent`, for 1 to 2 s. */
static void draw_run(struct scores *run, struct rng *stream, unsigned percent, double scale)
{
    for (unsigned fault = 0; fault < 20; fault++)
        if (rng_below(stream, 100) < percent)
            run->of[SCORE_OUTAGES] += scale * (1 + (double) rng_below(stream, 1000) / 1000);
    /* A rare failure that differs between variants would leave no winner at a later step. */
    run->of[SCORE_FAILED] = rng_below(stream, 5) == 0 && percent < 10;
    run->of[SCORE_MESSAGES] = 20 + (double) rng_below(stream, 40);
}

/* In how many sweeps is there a winner? All variants but the first lose `scale` times as much. */
static unsigned winners(size_t variants, size_t seeds, unsigned percent, double scale)
{
    unsigned count = 0;
    for (unsigned sweep = 0; sweep < SWEEPS; sweep++) {
        struct rng stream = rng_stream(sweep, RNG_LINK, 0, 0);
        for (field.count = 0; field.count < variants;) {
            struct contender *c = add("", 0, 0);
            c->run_count = seeds;
            for (size_t i = 0; i < seeds; i++)
                draw_run(&c->runs[i], &stream, percent, field.count == 1 ? 1 : scale);
        }
        struct judgement j = judged();
        count += j.decision == DECISION_WINNER && (scale == 1 || j.best == 0);
        judgement_free(&j);
    }
    return count;
}

Test(verdict, equivalent_variants_get_a_winner_in_at_most_one_of_twenty_sweeps)
{
    for (size_t variants = 2; variants <= VARIANTS_MAX; variants += 4)
        for (size_t seeds = 4; seeds <= RUNS; seeds *= 5) {
            const unsigned found = winners(variants, seeds, 5, 1);
            cr_expect_leq(found, SWEEPS / 20, "%u with %zu x %zu", found, variants, seeds);
        }
}

Test(verdict, a_hundred_seeds_find_a_quarter_more_lost_time)
{
    const unsigned found = winners(2, RUNS, 30, 1.25);
    cr_expect_geq(found, SWEEPS * 9 / 10, "%u", found);
}
