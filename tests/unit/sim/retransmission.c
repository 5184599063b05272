/* Linux's rules for one sender, without a network. */
#include "sim/network/retransmission.h"

#include <criterion/criterion.h>

#define MS MILLISECOND
#define ROUND_TRIP (100 * MICROSECOND)

/* Real sockets (Linux with 250 Hz) delivered a single packet after these times, in ms. They include
 * the time in which the receiving program wakes up. */
Test(retransmission, a_single_packet_is_repeated_when_linux_repeats_it)
{
    static const sim_ns measured[][2]
        = {{205, 208}, {420, 421}, {844, 863}, {1666, 1691}, {3323, 3358}, {6641, 6863}};
    sim_ns first[6] = {0}, last[6] = {0};
    for (uint32_t phase = 0; phase < 2048; phase++) {
        struct retransmission r = {.timers.phase = phase * 999983};
        retransmission_begin(&r, 0, ROUND_TRIP);
        for (unsigned i = 0; i < 6; i++) {
            first[i] = phase == 0 || r.due < first[i] ? r.due : first[i];
            last[i] = r.due > last[i] ? r.due : last[i];
            retransmission_note_repeated(&r, r.due, SIM_FOREVER);
        }
    }
    for (unsigned i = 0; i < 6; i++) { /* within 3 % at both ends */
        cr_expect_float_eq((double) first[i] / MS / (double) measured[i][0], 1, 0.03, "%u", i);
        cr_expect_float_eq((double) last[i] / MS / (double) measured[i][1], 1, 0.03, "%u", i);
    }
}

Test(retransmission, a_timer_fires_at_the_end_of_its_slot_in_the_wheel)
{
    const struct retransmission r = {0}, late = {.timers.later_percent = 10};
    cr_expect_eq(retransmission_timer(&r, MS, 200 * MS), 204 * MS);
    cr_expect_eq(retransmission_timer(&r, MS, SECOND), 1024 * MS);
    cr_expect_eq(retransmission_timer(&r, MS, 3 * SECOND), 3072 * MS);
    cr_expect_eq(retransmission_timer(&late, MS, 200 * MS), 224 * MS);
}

/* A later packet shows the loss. The repetition arrives, but gets its answer only if it may. */
static void lose_one(struct retransmission *r, bool is_answered)
{
    retransmission_begin(r, 0, ROUND_TRIP);
    retransmission_note_new(r, 20 * MS, 20 * MS + ROUND_TRIP);
    cr_assert_eq(r->step, RETRANSMIT_FAST);
    retransmission_note_arrival(r, r->due);
    if (!is_answered) {
        retransmission_note_repeated(r, r->due, SIM_FOREVER);
        retransmission_note_repeated(r, r->due, SIM_FOREVER);
    }
    retransmission_note_repeated(r, r->due, r->due + ROUND_TRIP);
    retransmission_end(r);
}

static unsigned packets_without_answer(struct retransmission r)
{
    unsigned count = 1;
    retransmission_begin(&r, 0, ROUND_TRIP);
    for (; retransmission_has_room(&r, MS); count++)
        retransmission_note_new(&r, MS, SIM_FOREVER);
    return count;
}

Test(retransmission, each_loss_shrinks_the_window_down_to_two_packets)
{
    static const unsigned windows[] = {10, 7, 4, 2, 2};
    struct retransmission r = {0};
    for (unsigned i = 0; i < 5; i++) {
        cr_expect_eq(packets_without_answer(r), windows[i]);
        lose_one(&r, true);
    }
}

static sim_ns timeout_after(struct retransmission r, uint32_t packets)
{
    r.memory.passed = packets;
    retransmission_begin(&r, 0, ROUND_TRIP);
    return r.timeout;
}

Test(retransmission, a_lost_answer_to_a_repetition_lengthens_the_timeout_for_a_while)
{
    struct retransmission r = {0};
    lose_one(&r, true);
    cr_expect_eq(timeout_after(r, 0), 204 * MS);
    lose_one(&r, false);
    cr_expect_gt(timeout_after(r, 0), 600 * MS);
    cr_expect_gt(timeout_after(r, 5), 300 * MS);
    cr_expect_eq(timeout_after(r, 1000), 204 * MS);
}
