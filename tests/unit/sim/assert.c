/* Each level of assertions can fail. This file is a debugging build, whatever the others are. */
#ifndef CONCLAVE_DEBUG
#define CONCLAVE_DEBUG
#endif

#include <criterion/criterion.h>
#include <signal.h>

#include "sim/base/pool.h"

static volatile int one = 1, two = 2;

Test(assertions, a_false_assertion_stops_the_process, .signal = SIGILL)
{
    sim_assert(one > two);
}

Test(assertions, a_false_assertion_of_a_debugging_build_stops_the_process, .signal = SIGILL)
{
    sim_debug_assert(one > two);
}

Test(assertions, an_unreachable_place_stops_the_process, .signal = SIGILL)
{
    sim_unreachable();
}

static unsigned char slots[32];
static const struct pool two_taken = {.slots = slots, .stride = 8, .capacity = 4, .used = 2};

Test(assertions, a_debugging_build_finds_the_last_slot_that_was_taken)
{
    cr_expect_eq(pool_at(&two_taken, 1), slots + 8);
}

Test(assertions, a_debugging_build_refuses_a_slot_that_was_never_taken, .signal = SIGILL)
{
    (void) pool_at(&two_taken, 2);
}
