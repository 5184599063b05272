/* Records name the fault that caused them. */
#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

static struct toy t;

/* The number of records of this kind that name this fault. */
static uint32_t count_named(enum record_kind kind, uint32_t fault)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < t.record_count; i++)
        count += t.records[i].kind == kind && t.records[i].fault == fault;
    return count;
}

/* There are two faults. The first one hits node 0 and ends at once, and the second one hits node
 * 2. */
static void run_with(const char *kind)
{
    toy_init(&t, 3);
    toy_fault(&t, "clock_jump", 50 * MILLISECOND, 0, 0);
    struct fault_arguments *a
        = &toy_fault(&t, kind, 100 * MILLISECOND, 200 * MILLISECOND, 2)->arguments;
    a->rate = UINT64_C(1) << 32;
    a->factor = 10000;
    a->latency = (struct distribution){.kind = DISTRIBUTION_CONSTANT, .a = 20 * MILLISECOND};
    toy_run(&t);
}

Test(recorded_faults, every_record_names_the_fault_that_did_it)
{
    static const struct {
        const char *fault;
        enum record_kind record;
        uint32_t least;
    } cases[] = {
        {"crash", RECORD_CRASHED, 1}, {"crash", RECORD_LOST, 15},
        {"crash", RECORD_STARTED, 1}, {"pause", RECORD_PAUSED, 1},
        {"pause", RECORD_RESUMED, 1}, {"isolate", RECORD_LOST, 30},
        {"loss", RECORD_LOST, 30},    {"slow", RECORD_SENT, 30},
        {"latency", RECORD_SENT, 30}, {"duplicate", RECORD_DUPLICATED, 30},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        run_with(cases[i].fault);
        cr_expect_geq(count_named(cases[i].record, 2), cases[i].least, "%s, %s", cases[i].fault,
                      record_texts[cases[i].record]);
        cr_expect_eq(count_named(cases[i].record, 1), 0, "%s", cases[i].fault);
        cr_expect_eq(count_named(RECORD_CLOCK_JUMPED, 1), 1);
        toy_close(&t);
    }
}

Test(recorded_faults, of_overlapping_cuts_the_first_lost_the_message)
{
    toy_init(&t, 3);
    toy_fault(&t, "isolate", 100 * MILLISECOND, 100 * MILLISECOND, 1);
    toy_fault(&t, "isolate", 150 * MILLISECOND, 100 * MILLISECOND, 1);
    toy_run(&t);
    for (uint32_t i = 0; i < t.record_count; i++)
        if (t.records[i].kind == RECORD_LOST)
            cr_expect_eq(t.records[i].fault, t.records[i].at < 200 * MILLISECOND ? 1 : 2);
    cr_expect_gt(count_named(RECORD_LOST, 1), 10);
    cr_expect_gt(count_named(RECORD_LOST, 2), 5);
    toy_close(&t);
}

Test(recorded_faults, chance_and_the_usual_conditions_are_no_fault)
{
    toy_init(&t, 3);
    toy_fault(&t, "isolate", 900 * MILLISECOND, 10 * MILLISECOND, 1);
    t.scenario.network.loss = UINT64_C(1) << 31;
    toy_run(&t);
    for (uint32_t i = 0; i < t.record_count && t.records[i].at < 900 * MILLISECOND; i++)
        cr_expect_eq(t.records[i].fault, 0, "%s", record_texts[t.records[i].kind]);
    cr_expect_gt(count_named(RECORD_LOST, 0), 100);
    toy_close(&t);
}

Test(recorded_faults, a_disk_names_its_fault_until_the_writes_of_that_time_are_done)
{
    toy_init(&t, 3);
    toy_fault(&t, "slow", 100 * MILLISECOND, 50 * MILLISECOND, 1)->arguments.factor = 20000;
    t.scenario.disk_sync.a = 5 * MILLISECOND;
    t.config.persist = 1;
    toy_run(&t);
    uint32_t after = 0;
    for (uint32_t i = 0; i < t.record_count; i++)
        after += t.records[i].kind == RECORD_SYNCED && t.records[i].fault == 1
                 && t.records[i].at > 160 * MILLISECOND;
    cr_expect_gt(after, 3, "%u", after);
    toy_close(&t);
}
