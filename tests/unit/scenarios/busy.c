/* The fault `busy`: what becomes of each message that waits. */
#include <criterion/criterion.h>
#include <stdlib.h>

#include "sim/world.h"
#include "tests/unit/scenarios/running.h"

#define WAITS_MAX 1000u
/* n1 leads, and sends heartbeats to n2. */
#define FAULTS(list)                                                                               \
    "duration: 20s\ncluster: {nodes: 3}\nalgorithm: raft\ncampaigns: manual\n"                     \
    "network: {transport: tcp}\nfaults: [{at: 1s, campaign: n1}, " list "]"

static struct held_message {
    struct record held, end; /* the second is DELIVERED or LOST */
} waits[WAITS_MAX];
static uint32_t wait_count;

static void on_record(void *, const struct world *, const struct record *r)
{
    for (uint32_t i = 0; i < wait_count; i++)
        if (waits[i].held.cause == r->cause) {
            cr_assert_neq(r->kind, RECORD_HELD, "a message waits twice");
            waits[i].end = *r;
        }
    if (r->kind == RECORD_HELD && r->value == HELD_AT_RECEIVER && wait_count < WAITS_MAX)
        waits[wait_count++].held = *r;
}

static void *resize(void *, void *block, size_t, size_t size)
{
    if (size > 0)
        return realloc(block, size);
    free(block);
    return NULL;
}

static void run(const char *yaml)
{
    const struct sim_memory memory = {.resize = resize};
    const struct observer observer = {
        .interest = INTEREST(HELD) | INTEREST(DELIVERED) | INTEREST(LOST), .on_record = on_record};
    struct running r;
    running_open(&r, yaml, NULL, 0);
    struct world *w = world_create(&memory, r.scenario, &observer, 1, NULL);
    cr_assert_eq(world_run(w, SIM_FOREVER, UINT64_MAX), WORLD_ENDED);
    (void) world_finish(w);
    world_destroy(w);
    running_close(&r);
    cr_assert_gt(wait_count, 1);
}

static void expect_all_in_order(enum record_kind kind, sim_ns at)
{
    for (uint32_t i = 0; i < wait_count; i++) {
        cr_expect_eq(waits[i].end.kind, kind);
        cr_expect_eq(waits[i].end.at, at);
        cr_expect(i == 0 || waits[i].end.number > waits[i - 1].end.number);
    }
}

Test(busy, the_oldest_fault_delays_each_message_at_most_until_it_ends)
{
    run(FAULTS("{at: 5s, for: 3s, busy: n2, delay: 1s}, {at: 6s, for: 1s, busy: n2, delay: 1ms}"));
    for (uint32_t i = 0; i < wait_count; i++) {
        const sim_ns due = waits[i].held.at + SECOND;
        cr_expect_eq(waits[i].end.at, due < 8 * SECOND ? due : 8 * SECOND);
    }
}

Test(busy, without_a_delay_the_first_matching_messages_wait_for_the_end)
{
    run(FAULTS("{at: 0s, for: 8s, busy: n2, only: heartbeats, first: 3}"));
    cr_expect_eq(wait_count, 3);
    expect_all_in_order(RECORD_DELIVERED, 8 * SECOND);
}

Test(busy, a_message_waits_only_once_across_a_pause)
{
    run(FAULTS("{at: 5s, busy: n2, delay: 2s}, {at: 6s, for: 3s, pause: n2}"));
    cr_expect_eq(waits[0].end.at, 9 * SECOND);
}

Test(busy, waiting_messages_die_with_the_process_even_if_it_is_paused)
{
    run(FAULTS(
        "{at: 5s, for: 2s, busy: n2}, {at: 6s, for: 3s, pause: n2}, {at: 8s, for: 1ms, kill: n2}"));
    expect_all_in_order(RECORD_LOST, 8 * SECOND);
}
