/* The rule of the choice, on made-up values. tests/cli asks real runs. */
#include <criterion/criterion.h>
#include <string.h>

#include "analysis/base/array.h"
#include "analysis/compare/winner/choice.h"
#include "analysis/compare/winner/defect.h"
#include "analysis/variants/earlier_problems.h"

#define VARIANTS_MAX 8
#define RUNS 100

static struct entrant entrants[VARIANTS_MAX];
static struct table_row rows[VARIANTS_MAX];
static struct table table;
static struct arena arena;

static void clear(void)
{
    for (size_t i = 0; i < table.count; i++) {
        table_row_free(&rows[i]);
        rows[i] = (struct table_row){0};
    }
    arena_free(&arena);
    table = (struct table){0};
}

TestSuite(verdict, .fini = clear);

static void use_metric(const char *name)
{
    table.metric = &metric_infos[metric_find(name, strlen(name))];
    table.kind = metric_estimate(table.metric);
    table.rows = rows;
    table.z = Z_FIXED;
}

static void add_run(struct table_row *row, double value, bool is_open)
{
    const struct run_value run = {value, row->runs, (int64_t) row->runs, is_open};
    ARRAY_APPEND(NULL, row->values, row->count, run);
    row->runs++;
    row->duration = 600;
}

/* Adds a guarded algorithm of its own, without runs. */
static struct entrant *add_empty(void)
{
    const uint32_t i = (uint32_t) table.count++;
    use_metric("downtime.total");
    entrants[i] = (struct entrant){0,
                                   i,
                                   i,
                                   i,
                                   .design = i,
                                   .timeout = 1,
                                   .longest_timeout = 1,
                                   .is_decided = true,
                                   .ruling = RATE_PASSES,
                                   .is_undisturbed = true,
                                   .writes = true,
                                   .has_value = true,
                                   .counts_lost_writes = true};
    return &entrants[i];
}

static struct entrant *add(double downtime)
{
    for (unsigned i = 0; i < RUNS; i++)
        add_run(&rows[table.count], downtime, false);
    return add_empty();
}

/* Adds another timeout of the variant. */
static struct entrant *add_timeout(const struct entrant *first, double timeout, double downtime)
{
    struct entrant *e = add(downtime);
    e->variant = e->family = e->algorithm = first->variant;
    e->timeout = e->longest_timeout = timeout;
    return e;
}

static struct outcome decided(void)
{
    for (size_t i = 0; i < table.count; i++)
        table_row_compute(&table, &rows[i]);
    return choice_decide(&arena, entrants, &table);
}

Test(verdict, the_clearly_least_downtime_wins)
{
    add(2);
    add(1);
    cr_expect_eq(decided().choice, 1);
}

Test(verdict, a_difference_of_a_few_percent_is_a_tie)
{
    add(1.03);
    add(1);
    cr_expect_eq(decided().no_choice, NO_CHOICE_TIE);
    cr_expect_not(decided().standings[1].is_open);
}

Test(verdict, one_unsafe_run_outweighs_any_speed)
{
    add(0.1)->is_unsafe = true;
    struct entrant *slow = add(100);
    cr_expect_eq(decided().choice, 1);
    slow->is_unsafe = true;
    cr_expect_eq(decided().no_choice, NO_CHOICE_UNSAFE);
}

Test(verdict, an_unsafe_variant_is_out_at_every_timeout)
{
    struct entrant *lease = add(1);
    lease->is_unsafe = true;
    add_timeout(lease, 5, 2);
    add(30);
    cr_expect_eq(decided().choice, 2);
}

Test(verdict, an_unsafe_variant_is_out_under_every_condition)
{
    add(1)->is_unsafe = true;
    add(2);
    *add(1) = (struct entrant){2, 0, 2, 0, .has_value = true};
    *add(2) = (struct entrant){2, 1, 3, 1, .has_value = true};
    const struct outcome o = decided();
    cr_expect_eq(o.no_choice, NO_CHOICE_CONDITIONS);
    cr_expect(o.standings[1].has_star && o.standings[3].has_star && !o.standings[2].has_star);
}

Test(verdict, missed_goals_and_staying_down_exclude_a_variant)
{
    add(1)->stays_down = true;
    struct entrant *other = add(2);
    cr_expect_eq(decided().choice, 1);
    other->misses_goal = true;
    cr_expect_eq(decided().no_choice, NO_CHOICE_GOALS);
}

Test(verdict, storms_exclude_a_variant_only_beside_a_calm_one)
{
    add(1)->has_storms = true;
    struct entrant *other = add(2);
    cr_expect_eq(decided().choice, 1);
    other->has_storms = true;
    cr_expect_eq(decided().choice, 0);
}

Test(verdict, the_shortest_timeout_whose_rate_passes_wins)
{
    struct entrant *raft = add(1);
    raft->ruling = add_timeout(raft, 1.5, 2)->ruling = RATE_TOO_HIGH;
    cr_expect_eq(decided().no_choice, NO_CHOICE_SHORT_TIMEOUT);
    add_timeout(raft, 5, 9);
    add_timeout(raft, 2, 4);
    cr_expect_eq(decided().choice, 3);
}

Test(verdict, a_timeout_without_a_ruling_leaves_no_choice_even_if_a_longer_one_passes)
{
    struct entrant *raft = add(1);
    raft->ruling = RATE_TOO_HIGH;
    struct entrant *open = add_timeout(raft, 2, 2);
    add_timeout(raft, 4, 4);
    open->ruling = RATE_TOO_LITTLE_COVERED;
    cr_expect_eq(decided().no_choice, NO_CHOICE_TOO_LITTLE_COVERED);
    open->ruling = RATE_UNKNOWN;
    cr_expect_eq(decided().no_choice, NO_CHOICE_TOO_LITTLE_COVERED);
}

Test(verdict, only_the_shortest_timeout_that_is_still_in_needs_a_ruling)
{
    struct entrant *raft = add(1), *second = add_timeout(raft, 2, 2),
                   *third = add_timeout(raft, 4, 4);
    raft->misses_goal = true;
    raft->is_decided = second->is_decided = third->is_decided = false;
    const bool *needs = choice_needs_rulings(&arena, entrants, 3);
    cr_expect(!needs[0] && needs[1] && !needs[2]);
}

Test(verdict, algorithms_are_compared_at_their_chosen_timeouts)
{
    struct entrant *raft = add(1), *lease = add(1);
    raft->ruling = lease->ruling = add_timeout(lease, 2, 2)->ruling = RATE_TOO_HIGH;
    add_timeout(raft, 2, 3);
    add_timeout(lease, 4, 4);
    cr_expect_eq(decided().choice, 3);
}

Test(verdict, a_variant_with_one_timeout_needs_a_ruling_if_that_of_a_rival_varies)
{
    struct entrant *raft = add(1), *lease = add(1);
    raft->ruling = add_timeout(raft, 2, 2)->ruling = RATE_TOO_HIGH;
    lease->is_decided = false;
    lease->ruling = RATE_UNKNOWN;
    cr_expect(choice_needs_rulings(&arena, entrants, 3)[1]);
    cr_expect_eq(decided().no_choice, NO_CHOICE_TOO_LITTLE_COVERED);
}

Test(verdict, a_variant_does_not_tie_with_itself)
{
    add_timeout(add(1), 1, 1);
    add(2);
    cr_expect_eq(decided().choice, 0);
}

Test(verdict, the_lower_end_of_a_range_orders_timeouts_and_then_the_upper_end)
{
    struct entrant *wide = add(1);
    wide->longest_timeout = 8;
    add_timeout(wide, 4, 5)->longest_timeout = 7;
    add_timeout(wide, 4, 4)->longest_timeout = 6;
    wide->ruling = RATE_TOO_HIGH;
    cr_expect_eq(decided().choice, 2);
}

Test(verdict, a_range_that_begins_later_but_ends_earlier_can_be_the_one_that_is_too_short)
{
    struct entrant *wide = add(1);
    wide->longest_timeout = 12;
    struct entrant *narrow = add_timeout(wide, 2, 2);
    narrow->longest_timeout = 3;
    narrow->ruling = RATE_TOO_HIGH;
    add_timeout(wide, 4, 4)->longest_timeout = 14;
    cr_expect_eq(decided().choice, 0);
    cr_expect_eq(decided().standings[0].shorter, 1);
}

Test(verdict, a_rate_under_the_limit_outweighs_less_downtime_at_equal_timeouts)
{
    add(1)->ruling = RATE_TOO_HIGH;
    struct entrant *other = add(2);
    cr_expect_eq(decided().choice, 1);
    other->ruling = RATE_TOO_HIGH;
    cr_expect_eq(decided().choice, 0);
    entrants[0].per_day = 10 * (other->per_day = 1);
    cr_expect_eq(decided().choice, 1);
    other->timeout = 2;
    cr_expect_eq(decided().no_choice, NO_CHOICE_SHORT_TIMEOUT);
}

Test(verdict, safety_by_design_comes_before_storms_and_storms_before_the_rate)
{
    struct entrant *first = add(3), *second = add(2);
    add(1)->may_share_terms = true;
    first->has_storms = second->has_storms = true;
    cr_expect_eq(decided().choice, 1);
    first->has_storms = false;
    first->ruling = RATE_TOO_HIGH;
    cr_expect_eq(decided().choice, 0);
}

Test(verdict, only_a_possible_winner_gets_an_estimate)
{
    struct entrant *best = add(1), *second = add(2), *unsafe = add(0.5);
    unsafe->is_unsafe = true;
    best->is_decided = second->is_decided = unsafe->is_decided = false;
    best->ruling = second->ruling = RATE_UNKNOWN;
    (void) decided();
    cr_expect_eq(choice_next_ruling(&arena, entrants, &table), 0);
    best->is_decided = true;
    best->ruling = RATE_PASSES;
    cr_expect_eq(choice_next_ruling(&arena, entrants, &table), GROUP_NONE);
    best->ruling = RATE_TOO_HIGH;
    cr_expect_eq(choice_next_ruling(&arena, entrants, &table), 1);
}

Test(verdict, everyday_split_brain_is_chosen_only_with_a_rate_that_passes)
{
    struct entrant *vrrp = add(1);
    add(2)->is_unsafe = true;
    vrrp->has_everyday_split_brain = true;
    cr_expect_eq(decided().choice, 0);
    vrrp->ruling = RATE_TOO_HIGH;
    cr_expect_eq(decided().no_choice, NO_CHOICE_SHORT_TIMEOUT);
}

Test(verdict, a_longer_timeout_does_not_win_by_outlasting_a_fault)
{
    struct entrant *raft = add(2);
    raft->is_undisturbed = false;
    add_timeout(raft, 15, 0.1);
    cr_expect_eq(decided().choice, 0);
}

Test(verdict, the_downtime_decides_between_ranges_with_the_same_lower_end)
{
    add_timeout(add(3), 1, 2)->longest_timeout = 2;
    cr_expect_eq(decided().choice, 1);
}

Test(verdict, the_shortest_timeout_does_not_win_if_nothing_disturbed_it)
{
    add_timeout(add(1), 2, 2);
    cr_expect_eq(decided().no_choice, NO_CHOICE_UNDISTURBED);
}

Test(verdict, an_algorithm_without_a_guard_wins_only_after_an_isolation_and_a_pause)
{
    struct entrant *bully = add(1);
    add(2)->needs_guard = true;
    bully->needs_guard = bully->was_isolated = true;
    cr_expect_eq(decided().no_choice, NO_CHOICE_UNTESTED);
    cr_expect_not(decided().standings[0].has_star);
    bully->was_paused = true;
    cr_expect_eq(decided().choice, 0);
}

Test(verdict, a_variant_that_is_not_safe_by_design_wins_only_if_no_safe_one_passes)
{
    add(1)->may_share_terms = true;
    struct entrant *unguarded = add(2);
    unguarded->needs_guard = unguarded->was_isolated = unguarded->was_paused = true;
    struct entrant *safe = add(30);
    cr_expect_eq(decided().choice, 2);
    safe->misses_goal = true;
    cr_expect_eq(decided().choice, 0);
}

Test(verdict, an_untested_variant_loses_to_one_with_a_guard)
{
    add(1)->needs_guard = true;
    add(2);
    cr_expect_eq(decided().choice, 1);
}

Test(verdict, a_shorter_timeout_denies_the_choice_only_to_a_variant_that_fails_over)
{
    struct entrant *fast = add(1);
    add(2);
    fast->timeout = 0.92;
    cr_expect_eq(decided().choice, 0);
    fast->timeout = 0.8;
    cr_expect_eq(decided().no_choice, NO_CHOICE_UNDISTURBED);
    fast->keeps_leader = true;
    cr_expect_eq(decided().choice, 0);
}

Test(verdict, without_a_workload_an_unguarded_algorithm_beats_no_other_one_but_a_safe_one_wins)
{
    struct entrant *lease = add(1), *rival = add(2);
    lease->needs_guard = lease->was_isolated = lease->was_paused = true;
    lease->writes = false;
    cr_expect_eq(decided().choice, 1);
    rival->may_share_terms = true;
    cr_expect_eq(decided().no_choice, NO_CHOICE_UNTESTED);
    lease->writes = true;
    cr_expect_eq(decided().choice, 0);
}

Test(verdict, variants_that_all_fail_over_late_do_not_merely_tie)
{
    add(300)->fails_over_late = true;
    add(300)->fails_over_late = true;
    cr_expect_eq(decided().no_choice, NO_CHOICE_STAYS_DOWN);
}

Test(verdict, a_variant_does_not_win_because_faults_missed_it)
{
    add(0)->missed = 1;
    add(2);
    cr_expect_eq(decided().no_choice, NO_CHOICE_UNTESTED);
}

Test(verdict, a_variant_without_a_log_does_not_beat_one_that_loses_writes)
{
    struct entrant *raft = add(1);
    raft->is_unsafe = raft->loses_writes = true;
    add(2)->counts_lost_writes = false;
    cr_expect_eq(decided().no_choice, NO_CHOICE_UNTESTED);
}

Test(verdict, an_open_value_makes_a_median_a_lower_bound_only_if_it_can_move_it)
{
    table.count = 2;
    use_metric("downtime.p50");
    for (unsigned i = 0; i < RUNS; i++) {
        add_run(&rows[0], 2 + 0.01 * i, i == 0);
        add_run(&rows[1], i < RUNS / 2 ? 2 : 9, i == 0);
    }
    table_row_compute(&table, &rows[0]);
    table_row_compute(&table, &rows[1]);
    cr_expect_not(rows[0].at_least || rows[0].p50.at_least);
    cr_expect(rows[1].at_least && rows[1].p50.at_least);
}

Test(verdict, a_cluster_that_elects_nobody_or_too_late_does_not_work)
{
    struct scores runs[2] = {0};
    const struct traits traits = {.tolerates = 1, .duration = 600, .election_timeout = 1};
    const struct contender before = {.traits = traits, .runs = &runs[0], .run_count = 1},
                           after = {.traits = traits, .runs = &runs[1], .run_count = 1};
    cr_expect(defect_is_no_worse(&before, &after));
    runs[1] = (struct scores){.of[SCORE_NO_LEADER] = 1};
    cr_expect_not(defect_is_no_worse(&before, &after));
    runs[1] = (struct scores){.of[SCORE_MISSED_FAULTS] = 1};
    cr_expect_not(defect_is_no_worse(&before, &after));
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
static double draw_downtime(struct rng *stream, unsigned percent)
{
    double downtime = 0;
    for (unsigned fault = 0; fault < 20; fault++)
        if (rng_below(stream, 100) < percent)
            downtime += 1 + (double) rng_below(stream, 1000) / 1000;
    return downtime;
}

/* In how many sweeps is there a winner? All variants but the first lose `scale` times as much. */
static unsigned winners(size_t variants, size_t seeds, unsigned percent, double scale)
{
    unsigned count = 0;
    for (unsigned sweep = 0; sweep < SWEEPS; sweep++) {
        struct rng stream = rng_stream(sweep, RNG_LINK, 0, 0);
        for (size_t v = 0; v < variants; v++) {
            add_empty();
            for (size_t i = 0; i < seeds; i++)
                add_run(&rows[v], (v == 0 ? 1 : scale) * draw_downtime(&stream, percent), false);
        }
        const uint32_t choice = decided().choice;
        count += scale == 1 ? choice != GROUP_NONE : choice == 0;
        clear();
    }
    return count;
}

Test(verdict, equivalent_variants_get_a_winner_in_at_most_one_of_twenty_sweeps)
{
    for (size_t variants = 2; variants <= 6; variants += 4)
        for (size_t seeds = 4; seeds <= RUNS; seeds *= 5) {
            const unsigned found = winners(variants, seeds, 5, 1);
            cr_expect_leq(found, SWEEPS / 20, "%u with %zu x %zu", found, variants, seeds);
        }
}

Test(verdict, a_hundred_seeds_find_a_quarter_more_downtime)
{
    const unsigned found = winners(2, RUNS, 30, 1.25);
    cr_expect_geq(found, SWEEPS * 9 / 10, "%u", found);
}
