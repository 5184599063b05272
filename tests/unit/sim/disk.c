#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

static struct toy t;

static void with_disk(sim_ns sync)
{
    toy_init(&t, 2);
    t.config.persist = true;
    t.scenario.disk_sync = (struct distribution){.kind = DISTRIBUTION_CONSTANT, .a = sync};
}

Test(disk, a_message_after_the_sync_leaves_when_the_write_is_durable)
{
    with_disk(3 * MILLISECOND);
    toy_run(&t);
    cr_assert_eq(toy_find(&t, RECORD_SYNCED, 0, 0)->at, 13 * MILLISECOND);
    cr_assert_eq(toy_find(&t, RECORD_SENT, 0, 0)->at, 13 * MILLISECOND);
    toy_close(&t);
}

/* The first number that node 2 sends after its restart. It shows which write was durable. */
static uint32_t first_number_after_restart(void)
{
    bool restarted = false;
    for (uint32_t i = 0; i < t.record_count; i++) {
        restarted |= t.records[i].kind == RECORD_CRASHED && t.records[i].node == 1;
        if (restarted && t.records[i].kind == RECORD_SENT && t.records[i].node == 1)
            return t.pings[i];
    }
    return 0;
}

Test(disk, a_crash_keeps_what_was_durable)
{
    with_disk(0);
    toy_fault(&t, "crash", 105 * MILLISECOND, 50 * MILLISECOND, 1);
    toy_run(&t);
    cr_assert_eq(first_number_after_restart(), 11);
    toy_close(&t);
}

Test(disk, a_crash_loses_the_write_that_was_not_yet_durable)
{
    with_disk(8 * MILLISECOND);
    toy_fault(&t, "crash", 105 * MILLISECOND, 50 * MILLISECOND, 1);
    toy_run(&t);
    cr_assert_eq(first_number_after_restart(), 10);
    toy_close(&t);
}

Test(disk, a_wipe_loses_everything)
{
    with_disk(0);
    toy_fault(&t, "wipe", 105 * MILLISECOND, 0, 1);
    toy_run(&t);
    cr_assert_eq(first_number_after_restart(), 1);
    toy_close(&t);
}

Test(disk, a_lying_disk_reports_a_sync_that_a_crash_takes_back)
{
    with_disk(0);
    t.scenario.disk_lie = UINT64_C(1) << 32;
    toy_fault(&t, "crash", 105 * MILLISECOND, 50 * MILLISECOND, 1);
    toy_run(&t);
    cr_assert_eq(toy_find(&t, RECORD_SYNCED, 1, 0)->flags, 1);
    cr_assert_eq(first_number_after_restart(), 1);
    toy_close(&t);
}

Test(disk, writes_become_durable_one_after_the_other)
{
    with_disk(15 * MILLISECOND);
    toy_run(&t);
    cr_assert_eq(toy_find(&t, RECORD_SYNCED, 0, 0)->at, 25 * MILLISECOND);
    cr_assert_eq(toy_find(&t, RECORD_SYNCED, 0, 1)->at, 40 * MILLISECOND);
    cr_assert_eq(toy_find(&t, RECORD_SYNCED, 0, 2)->at, 55 * MILLISECOND);
    toy_close(&t);
}

/* The toy writes every 10 ms. The sync that begins at 55 ms covers the writes of 20, 30, 40 and
 * 50 ms. */
Test(disk, one_sync_makes_everything_durable_that_was_written_before_it_began)
{
    with_disk(45 * MILLISECOND);
    toy_run(&t);
    cr_assert_eq(toy_find(&t, RECORD_SYNCED, 0, 0)->at, 55 * MILLISECOND);
    cr_assert_eq(toy_find(&t, RECORD_SYNCED, 0, 1)->at, 100 * MILLISECOND);
    for (uint32_t message = 1; message <= 4; message++)
        cr_assert_eq(toy_find(&t, RECORD_SENT, 0, message)->at, 100 * MILLISECOND);
    cr_assert_eq(toy_find(&t, RECORD_SENT, 0, 5)->at, 145 * MILLISECOND);
    toy_close(&t);
}

Test(disk, all_writes_of_one_callback_become_one_write_of_the_latest_state)
{
    with_disk(3 * MILLISECOND);
    t.config.persist = 3;
    toy_fault(&t, "crash", 105 * MILLISECOND, 50 * MILLISECOND, 1);
    toy_run(&t);
    cr_assert_eq(toy_find(&t, RECORD_SYNCED, 0, 0)->at, 13 * MILLISECOND);
    cr_assert_eq(toy_find(&t, RECORD_SENT, 0, 0)->at, 13 * MILLISECOND);
    cr_assert_eq(toy_find(&t, RECORD_SYNCED, 0, 1)->at, 23 * MILLISECOND);
    cr_assert_eq(first_number_after_restart(), 11);
    toy_close(&t);
}

/* n1's disk stalls from 100 ms to 200 ms. */
static void with_stall(sim_ns sync)
{
    with_disk(sync);
    toy_fault(&t, "disk_stall", 100 * MILLISECOND, 100 * MILLISECOND, 0);
}

static uint32_t count_between(enum record_kind kind, node_id node, sim_ns from, sim_ns to)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < t.record_count; i++)
        count += t.records[i].kind == kind && t.records[i].node == node && t.records[i].at > from
                 && t.records[i].at < to;
    return count;
}

Test(disk, a_stalled_disk_finishes_no_write_and_then_all_that_wait)
{
    static const sim_ns syncs[] = {0, 3 * MILLISECOND, 15 * MILLISECOND};
    for (size_t i = 0; i < sizeof syncs / sizeof *syncs; i++) {
        with_stall(syncs[i]);
        toy_run(&t);
        cr_expect_eq(count_between(RECORD_SYNCED, 0, 100 * MILLISECOND, 200 * MILLISECOND), 0);
        cr_expect_eq(count_between(RECORD_SENT, 0, 100 * MILLISECOND, 200 * MILLISECOND), 0);
        cr_expect_gt(count_between(RECORD_SYNCED, 0, 199 * MILLISECOND, 201 * MILLISECOND), 0);
        cr_expect_gt(count_between(RECORD_SENT, 0, 199 * MILLISECOND, 201 * MILLISECOND), 4);
        cr_expect_gt(count_between(RECORD_SYNCED, 0, 201 * MILLISECOND, SECOND), 40);
        cr_expect_gt(count_between(RECORD_SYNCED, 1, 100 * MILLISECOND, 200 * MILLISECOND), 5);
        toy_close(&t);
    }
}

Test(disk, writes_that_waited_for_a_stalled_disk_name_the_fault)
{
    with_stall(3 * MILLISECOND);
    toy_run(&t);
    for (uint32_t i = 0; i < t.record_count; i++)
        if (t.records[i].kind == RECORD_SYNCED && t.records[i].node == 0)
            cr_expect_eq(t.records[i].fault, t.records[i].at == 200 * MILLISECOND);
    toy_close(&t);
}

Test(disk, messages_leave_a_stalled_disk_in_the_order_in_which_they_were_made)
{
    with_stall(3 * MILLISECOND);
    toy_run(&t);
    uint32_t last = 0;
    for (uint32_t i = 0; i < t.record_count; i++)
        if (t.records[i].kind == RECORD_SENT && t.records[i].node == 0) {
            cr_expect_eq(t.pings[i], last + 1);
            last = t.pings[i];
        }
    toy_close(&t);
}

Test(disk, a_crash_loses_what_waits_for_a_stalled_disk)
{
    with_disk(0);
    toy_fault(&t, "disk_stall", 65 * MILLISECOND, 200 * MILLISECOND, 1);
    toy_fault(&t, "crash", 105 * MILLISECOND, 50 * MILLISECOND, 1);
    toy_run(&t);
    cr_expect_eq(first_number_after_restart(), 7);
    toy_close(&t);
}

Test(disk, a_disk_goes_on_when_all_stalls_have_ended)
{
    with_stall(0);
    toy_fault(&t, "disk_stall", 150 * MILLISECOND, 100 * MILLISECOND, 0);
    toy_run(&t);
    cr_expect_eq(count_between(RECORD_SYNCED, 0, 100 * MILLISECOND, 250 * MILLISECOND), 0);
    cr_expect_gt(count_between(RECORD_SENT, 0, 249 * MILLISECOND, 251 * MILLISECOND), 10);
    toy_close(&t);
}

Test(disk, a_node_can_have_a_disk_of_its_own)
{
    static const struct machine slow
        = {.disk_sync = {.kind = DISTRIBUTION_CONSTANT, .a = 5 * MILLISECOND}};
    static const struct machine *const machines[] = {NULL, &slow};
    with_disk(1 * MILLISECOND);
    t.scenario.machines = machines;
    toy_run(&t);
    cr_expect_eq(toy_find(&t, RECORD_SYNCED, 0, 0)->at, 11 * MILLISECOND);
    cr_expect_eq(toy_find(&t, RECORD_SYNCED, 1, 0)->at, 15 * MILLISECOND);
    cr_expect_geq(scenario_disk_upper(&t.scenario), 5 * MILLISECOND);
    toy_close(&t);
}
