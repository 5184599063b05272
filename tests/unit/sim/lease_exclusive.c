/* A script lets two nodes hold a lease, and Conclave must tell whether that is a violation. */
#include <criterion/criterion.h>

#include "tests/unit/sim/declaring.h"

/* Node 0 takes a lease of 400 ms at 100 ms, and its clock starts to drift at 150 ms. Node 1 takes
 * the lease at the time `second`. */
static uint32_t lease_broken_by(int64_t drift_ppb, sim_ns second)
{
    init(3, LEASE_EXCLUSIVE);
    if (drift_ppb != 0)
        toy_fault(&t, "clock_drift", 150 * MS, 0, 0)->arguments.drift = drift_ppb;
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_HOLD, 1, 400}, {second, 1, TOY_HOLD, 1, 400});
    toy_run(&t);
    uint32_t count = broken(LEASE_EXCLUSIVE);
    toy_close(&t);
    return count;
}

Test(lease_exclusive, two_holders_of_the_lease_at_once_break_lease_exclusive)
{
    cr_expect_eq(lease_broken_by(0, 490 * MS), 1);
    cr_expect_eq(lease_broken_by(0, 510 * MS), 0);
}

Test(lease_exclusive, a_lease_ends_by_its_holders_clock_whatever_the_rate_is_by_then)
{
    cr_expect_eq(lease_broken_by(-100000000, 510 * MS), 1, "a slow clock: it ends at 539 ms");
    cr_expect_eq(lease_broken_by(100000000, 490 * MS), 0, "a fast clock: it ends at 468 ms");
}

static sim_ns short_timeout(const void *, unsigned)
{
    return 100 * MS;
}

static uint32_t lease_broken_after_pause(node_id paused, sim_ns at)
{
    init(3, LEASE_EXCLUSIVE);
    declaring.assumptions = ASSUMES_NO_PAUSE;
    declaring.patience = short_timeout;
    toy_fault(&t, "pause", at, 20 * MS, paused);
    TOY_SCRIPT_OF(&t, {500 * MS, 0, TOY_HOLD, 1, 100}, {550 * MS, 1, TOY_HOLD, 1, 100});
    toy_run(&t);
    uint32_t count = broken(LEASE_EXCLUSIVE);
    toy_close(&t);
    return count;
}

Test(lease_exclusive, a_pause_excuses_two_leases_only_while_it_can_be_the_cause)
{
    cr_expect_eq(lease_broken_after_pause(0, 470 * MS), 0);
    cr_expect_eq(lease_broken_after_pause(0, 100 * MS), 1, "long ago");
    cr_expect_eq(lease_broken_after_pause(2, 470 * MS), 1, "of another node");
}

Test(lease_exclusive, an_excused_violation_hides_no_later_one_of_the_same_nodes)
{
    init(3, LEASE_EXCLUSIVE);
    declaring.assumptions = ASSUMES_NO_PAUSE;
    declaring.patience = short_timeout;
    toy_fault(&t, "pause", 70 * MS, 20 * MS, 0);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_HOLD, 1, 100}, {150 * MS, 1, TOY_HOLD, 1, 100},
                  {500 * MS, 0, TOY_HOLD, 1, 100}, {550 * MS, 1, TOY_HOLD, 1, 100});
    toy_run(&t);
    cr_expect_eq(broken(LEASE_EXCLUSIVE), 1);
    toy_close(&t);
}
