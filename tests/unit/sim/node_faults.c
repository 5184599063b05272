/* Faults that meet on one node: each applies for its whole time. Times are in milliseconds. */
#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

#define NODE 1
#define NO_END 0

static struct toy t;
static const char *const downs[] = {"crash", "kill", "stop", "rolling_restart", NULL};

static void add(const char *kind, sim_ns from, sim_ns to)
{
    toy_fault(&t, kind, from * MILLISECOND, to == NO_END ? 0 : (to - from) * MILLISECOND, NODE);
}

static void begin_with(const char *kind, sim_ns from, sim_ns to)
{
    toy_init(&t, 2);
    add(kind, from, to);
}

/* The node restarts once, and then runs at once. */
static void expect_restart(sim_ns at, uint64_t missed)
{
    toy_run(&t);
    cr_assert_eq(toy_count(&t, RECORD_STARTED, NODE), 2);
    cr_assert_eq(toy_find(&t, RECORD_STARTED, NODE, 1)->at, at * MILLISECOND);
    cr_assert_eq(toy_count(&t, RECORD_RESUMED, NODE), 0);
    cr_assert_not(world_is_paused(t.world, NODE));
    cr_assert_eq(result_missed_faults(t.result), missed);
    toy_close(&t);
}

Test(node_faults, a_node_is_down_until_the_last_fault_ends_and_none_of_them_misses)
{
    static const struct {
        sim_ns first_end, second_end;
    } shapes[] = {{400, 300}, {300, 400}, {200, 400}};
    for (unsigned a = 0; downs[a] != NULL; a++)
        for (unsigned b = 0; downs[b] != NULL; b++)
            for (unsigned i = 0; i < sizeof shapes / sizeof *shapes; i++) {
                begin_with(downs[a], 100, shapes[i].first_end);
                add(downs[b], 200, shapes[i].second_end);
                expect_restart(400, 0);
            }
}

Test(node_faults, restart_wipe_and_settle_start_a_node_whatever_keeps_it_down)
{
    static const char *const starts[] = {"restart", "wipe"};
    for (unsigned a = 0; downs[a] != NULL; a++) {
        for (unsigned i = 0; i < 2; i++) {
            begin_with(downs[a], 100, 800);
            add("crash", 200, NO_END);
            add(starts[i], 300, NO_END);
            expect_restart(300, 0);
        }
        begin_with(downs[a], 100, 800);
        add("crash", 200, NO_END);
        t.scenario.settle = SECOND;
        expect_restart(1000, 0);
    }
}

Test(node_faults, a_crash_that_a_restart_has_undone_does_not_end_a_later_one)
{
    begin_with("crash", 100, 500);
    add("restart", 200, NO_END);
    add("crash", 300, 700);
    toy_run(&t);
    cr_assert_eq(toy_find(&t, RECORD_STARTED, NODE, 2)->at, 700 * MILLISECOND);
    toy_close(&t);
}

Test(node_faults, pauses_and_hangs_end_with_their_process_and_miss_a_node_that_is_down)
{
    static const char *const kinds[] = {"pause", "hang"};
    for (unsigned a = 0; downs[a] != NULL; a++)
        for (unsigned i = 0; i < 2; i++) {
            begin_with(kinds[i], 100, 800);
            add(downs[a], 200, 300);
            t.faults[1].arguments.grace = 0;
            toy_run(&t);
            cr_assert_eq(t.result->faults[0].end, 200 * MILLISECOND + 1);
            cr_assert_eq(toy_find(&t, RECORD_STARTED, NODE, 1)->at, 300 * MILLISECOND);
            toy_close(&t);

            begin_with(downs[a], 100, 300);
            add(kinds[i], 200, 800);
            expect_restart(300, 1);
        }
}

Test(node_faults, the_end_of_a_pause_that_missed_does_not_end_another)
{
    begin_with("crash", 100, 300);
    add("pause", 200, 500);
    add("pause", 400, 700);
    toy_run(&t);
    cr_assert_eq(toy_find(&t, RECORD_RESUMED, NODE, 0)->at, 700 * MILLISECOND);
    toy_close(&t);
}
