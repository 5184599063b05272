/* Which of several faults explains an election. */
#include <criterion/criterion.h>

#include "tests/unit/core/watched.h"

/* Two faults overlap, and a healthy leader is deposed after them. The first such election must name
 * the second fault. */
static void expect_second_fault(const char *faults)
{
    unsigned found = 0;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        char text[512];
        struct watched w;
        (void) snprintf(text, sizeof text, RAFT "faults: [%s]\n", faults);
        watch(&w, text, seed);
        /* leave out runs with n2 as leader, because there the faults hit the leader itself */
        bool leads = w.record.result.leaderships[0].node == 1;
        for (uint32_t i = 1; !leads && i < w.record.result.election_count && i < 2; i++) {
            struct explanation e = explain(&w, i + 1);
            found++;
            cr_expect_eq(e.cause, ROOT_PARTITION, "seed %d: %s", (int) seed,
                         root_cause_names[e.cause]);
            cr_expect_eq(e.fault, 1, "%s, seed %d: fault %d", faults, (int) seed,
                         (int) e.fault + 1);
        }
        unwatch(&w);
    }
    cr_expect_gt(found, 10, "%s: %u elections", faults, found);
}

Test(which_fault, a_cut_of_the_other_direction_is_not_to_blame)
{
    expect_second_fault("{at: 5s, for: 2s, isolate: n2, direction: out}, "
                        "{at: 5s, for: 2s, block: {from: leader, to: n2}}");
    expect_second_fault("{at: 5010ms, for: 2s, isolate: n2, direction: out}, "
                        "{at: 5060ms, for: 2s, block: {from: leader, to: n2}}");
}

Test(which_fault, of_two_cuts_that_overlap_the_one_that_lost_most_messages_is_to_blame)
{
    expect_second_fault("{at: 5s, for: 20ms, isolate: n2}, {at: 5010ms, for: 2s, isolate: n2}");
}

Test(which_fault, a_pause_that_began_before_the_history_is_known_all_the_same)
{
    struct watched w;
    struct history late = {.from = 6 * SECOND};
    struct observer observer = history_observer(&late);
    struct run_record again;
    watch(&w, RAFT "faults: [{at: 4s, crash: n2}, {at: 5s, for: 2s, pause: n1}]\n", 1);
    struct worker *worker = worker_create(w.scenario, MEMORY_MAX_DEFAULT, &observer, 1);
    cr_assert(worker_run(worker, 1, EVENTS_MAX_DEFAULT, &again));
    cr_expect(late.skipped);
    cr_expect_eq(fault_that_paused(&late, 0, 6 * SECOND, 6500 * MILLISECOND), 1);
    cr_expect_eq(fault_that_paused(&late, 0, 8 * SECOND, 9 * SECOND), NO_FAULT);
    cr_expect_eq(fault_that_paused(&late, 1, 6 * SECOND, 9 * SECOND), NO_FAULT);
    worker_free(worker);
    run_record_free(&again);
    history_clear(&late);
    unwatch(&w);
}
