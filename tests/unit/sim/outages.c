/* Outages: each period without a leader that acts and reaches what it needs. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/sim/toy.h"

#define MS MILLISECOND

static struct toy t;

static void is_outage(uint32_t number, const char *cause, sim_ns begin, sim_ns end)
{
    cr_assert_lt(number, t.result->outage_count);
    const struct outage_row *row = &t.result->outages[number];
    cr_assert_eq(row->number, number);
    cr_assert_str_eq(outage_cause_names[row->cause], cause);
    cr_assert_eq(row->begin, begin, "outage %u begins at %lld", number, (long long) row->begin);
    cr_assert_eq(row->end, end, "outage %u ends at %lld", number, (long long) row->end);
}

Test(outages, the_start_is_number_0)
{
    toy_init(&t, 3);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER);
    toy_run(&t);
    cr_assert_eq(t.result->outage_count, 1);
    is_outage(0, "startup", 0, 110 * MS);
    cr_assert_not(t.result->outages[0].open);
    toy_close(&t);
}

Test(outages, the_start_has_a_row_even_if_a_leader_acts_at_once)
{
    toy_init(&t, 3);
    t.config.leader = 2;
    toy_run(&t);
    cr_assert_eq(t.result->outage_count, 1);
    is_outage(0, "startup", 0, 0);
    toy_close(&t);
}

Test(outages, without_any_leader_the_start_lasts_until_the_end)
{
    toy_init(&t, 3);
    toy_run(&t);
    is_outage(0, "startup", 0, 1000 * MS);
    cr_assert(t.result->outages[0].open);
    toy_close(&t);
}

Test(outages, an_outage_begins_when_the_leader_crashes_and_ends_with_the_next_leader)
{
    toy_init(&t, 3);
    toy_fault(&t, "crash", 200 * MS, 0, 0);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {350 * MS, 1, TOY_STAND, 2, 0},
                  {360 * MS, 1, TOY_LEAD, 2, 0});
    toy_run(&t);
    cr_assert_eq(t.result->outage_count, 2);
    is_outage(1, "crash", 200 * MS, 360 * MS);
    toy_close(&t);
}

Test(outages, an_outage_can_end_without_an_election)
{
    toy_init(&t, 3);
    toy_fault(&t, "pause", 200 * MS, 100 * MS, 0);
    toy_fault(&t, "isolate", 500 * MS, 200 * MS, 0);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER);
    toy_run(&t);
    cr_assert_eq(t.result->outage_count, 3);
    is_outage(1, "pause", 200 * MS, 300 * MS);
    is_outage(2, "partition", 500 * MS, 700 * MS);
    toy_close(&t);
}

Test(outages, spurious_elections_and_takeovers_can_cause_an_outage)
{
    toy_init(&t, 3);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {200 * MS, 1, TOY_STAND, 2, 0},
                  {205 * MS, 0, TOY_STEP_DOWN, 2, 0}, {210 * MS, 1, TOY_LEAD, 2, 0},
                  {500 * MS, 2, TOY_TAKE_OVER, 3, 0}, {501 * MS, 1, TOY_STEP_DOWN, 3, 0},
                  {504 * MS, 2, TOY_LEAD, 3, 0}, {800 * MS, 2, TOY_LOSE_QUORUM, 3, 0});
    toy_run(&t);
    is_outage(1, "timeout", 205 * MS, 210 * MS);
    is_outage(2, "takeover", 501 * MS, 504 * MS);
    is_outage(3, "timeout", 800 * MS, 1000 * MS);
    cr_assert(t.result->outages[3].open);
    cr_assert_eq(t.result->outage_count, 4);
    toy_close(&t);
}

Test(outages, a_leader_for_no_time_ends_no_outage)
{
    toy_init(&t, 3);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {200 * MS, 0, TOY_STEP_DOWN, 1, 0},
                  {300 * MS, 1, TOY_LEAD, 2, 0}, {300 * MS, 1, TOY_STEP_DOWN, 2, 0},
                  {400 * MS, 2, TOY_LEAD, 3, 0});
    toy_run(&t);
    cr_assert_eq(t.result->outage_count, 2);
    is_outage(1, "timeout", 200 * MS, 400 * MS);
    toy_close(&t);
}

Test(outages, a_change_of_leaders_in_one_instant_is_no_outage)
{
    toy_init(&t, 3);
    TOY_SCRIPT_OF(&t, TOY_FIRST_LEADER, {200 * MS, 0, TOY_STEP_DOWN, 1, 0},
                  {200 * MS, 1, TOY_LEAD, 2, 0});
    toy_run(&t);
    cr_assert_eq(t.result->outage_count, 1);
    toy_close(&t);
}
