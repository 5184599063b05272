/* Acknowledged writes that are missing in a later leader's log. */
#include <criterion/criterion.h>

#include "sim/observe/writes.h"
#include "tests/unit/sim/toy.h"

static struct writes w;

/* The leader of `term` acknowledges its entries from `first` to `last`. */
static void acknowledge(uint64_t term, uint64_t first, uint64_t last)
{
    for (uint64_t index = first; index <= last; index++)
        cr_assert(writes_acknowledge(&w, (struct log_position){index, term}));
}

static uint64_t lead(uint64_t term, uint64_t before_index, uint64_t before_term)
{
    return writes_lead(&w, term, (struct log_position){before_index, before_term});
}

Test(writes, a_later_leader_lacks_the_entries_after_the_end_of_its_log)
{
    writes_open(&w, &heap_memory);
    lead(1, 0, 0);
    acknowledge(1, 2, 10);
    cr_expect_eq(lead(2, 7, 1), 3);
    cr_expect_eq(lead(3, 7, 1), 0, "they are lost once");
    cr_expect_eq(w.lost, 3);
    writes_close(&w);
}

Test(writes, an_old_leader_acknowledges_entries_that_the_new_one_does_not_have)
{
    writes_open(&w, &heap_memory);
    lead(1, 0, 0);
    acknowledge(1, 2, 5);
    cr_expect_eq(lead(2, 5, 1), 0);
    cr_expect_not(writes_acknowledge(&w, (struct log_position){6, 1}));
    cr_expect(writes_acknowledge(&w, (struct log_position){5, 1}), "this one it has");
    cr_expect_eq(w.lost, 1);
    writes_close(&w);
}

/* The log of the third leader has entries of the first leader, but none of the second one. */
Test(writes, a_leader_may_go_on_from_the_log_before_the_last_leader)
{
    writes_open(&w, &heap_memory);
    lead(1, 0, 0);
    acknowledge(1, 2, 5);
    lead(2, 4, 1);
    acknowledge(2, 6, 9);
    cr_expect_eq(w.lost, 1);
    cr_expect_eq(lead(3, 3, 1), 5, "the entry 4 of term 1, and four of term 2");
    cr_expect_eq(w.lost, 6);
    writes_close(&w);
}

Test(writes, if_only_the_index_is_known_entries_after_it_are_lost)
{
    writes_open(&w, &heap_memory);
    lead(1, 0, 0);
    acknowledge(1, 2, 9);
    cr_expect_eq(lead(2, 6, 2), 3);
    acknowledge(2, 8, 8);
    cr_expect_eq(lead(3, 8, 2), 0);
    cr_expect_eq(lead(4, 5, 4), 2, "the entry 6 of term 1, and one of term 2");
    writes_close(&w);
}

Test(writes, answers_may_come_in_any_order)
{
    static const uint64_t order[] = {5, 3, 4, 9, 8, 2, 6};
    writes_open(&w, &heap_memory);
    lead(1, 0, 0);
    for (unsigned i = 0; i < sizeof order / sizeof *order; i++)
        acknowledge(1, order[i], order[i]);
    cr_expect_eq(w.count, 2, "2 to 6, and 8 to 9");
    cr_expect_eq(lead(2, 5, 1), 3);
    writes_close(&w);
}

Test(writes, a_leader_whose_term_has_begun_anew_lacks_the_writes_of_the_old_terms)
{
    writes_open(&w, &heap_memory);
    lead(1, 0, 0);
    acknowledge(1, 2, 5);
    lead(3, 5, 1);
    acknowledge(3, 7, 9);
    cr_expect_eq(lead(2, 0, 0), 0, "without a wipe, this is an old leader whose votes came late");
    writes_forget_terms(&w);
    cr_expect_eq(lead(1, 0, 0), 7);
    acknowledge(1, 2, 4);
    cr_expect_eq(lead(2, 4, 1), 0);
    acknowledge(2, 6, 7);
    cr_expect_eq(lead(3, 6, 2), 1, "the new term 3 has nothing to do with the old one");
    cr_expect_eq(lead(4, 7, 3), 0);
    writes_close(&w);
}
