/* The phi accrual failure detector: the values of akka, the window of samples, and two algorithms
 * that use the detector. */
#include <criterion/criterion.h>
#include <math.h>

#include "algorithms/raft/raft.h"
#include "algorithms/shared/phi_accrual.h"
#include "algorithms/viewstamped_replication/viewstamped_replication.h"
#include "tests/unit/algorithms/rig.h"

#define MS MILLISECOND

static const struct phi_options akka
    = {.threshold = 8, .window = 10, .min_standard_deviation = 10 * MS, .acceptable_pause = 0};
static sim_ns room[10000];

/* The values of akka's approximation for mean 1000 and deviation 100. */
Test(phi_accrual, phi_has_the_values_of_akkas_approximation)
{
    static const struct {
        double time, phi;
    } table[] = {{1000, 0.301030}, {1100, 0.799508}, {1200, 1.642828},
                 {1300, 2.909475}, {1400, 4.736695}, {1500, 7.299947}};
    for (size_t i = 0; i < sizeof table / sizeof *table; i++)
        cr_expect(fabs(phi_of(table[i].time, 1000, 100) - table[i].phi) < 1e-6, "%f: %f",
                  table[i].time, phi_of(table[i].time, 1000, 100));
}

/* The exact values, also below the mean, and where the probability is too small for a double. */
Test(phi_accrual, phi_is_minus_the_logarithm_of_the_chance_of_a_later_heartbeat)
{
    for (double y = -6; y <= 12; y += 0.125) {
        double exponent = y * (1.5976 + 0.070566 * y * y);
        double expected = log1p(exp(exponent)) / log(10);
        cr_expect(fabs(phi_of(y, 0, 1) - expected) < 1e-9 * (1 + expected), "y = %f", y);
    }
    cr_expect_eq(phi_of(-1000, 0, 1), 0);
    cr_expect_gt(phi_of(1000, 0, 1), 1e6);
}

Test(phi_accrual, phi_crosses_8_at_5_22599_deviations_and_12_at_6_29212)
{
    cr_expect(fabs(phi_crossing(8) - 5.22599) < 5e-6, "%.7f", phi_crossing(8));
    cr_expect(fabs(phi_crossing(12) - 6.29212) < 5e-6, "%.7f", phi_crossing(12));
}

Test(phi_accrual, a_threshold_and_its_crossing_say_the_same)
{
    for (int threshold = 1; threshold <= 100; threshold++)
        cr_expect(fabs(phi_of(phi_crossing(threshold), 0, 1) - threshold) < 1e-9, "%d", threshold);
}

/* "Bootstrap with 2 entries with rather high standard deviation": mean ± mean / 4. */
Test(phi_accrual, the_first_timeout_rests_on_the_estimate_and_a_quarter_of_it)
{
    struct phi_accrual p;
    phi_accrual_begin(&p, &akka, 1000 * MS, room);
    double expected = 1000e6 + 5.22599 * 250e6;
    cr_expect(fabs((double) phi_accrual_timeout(&p) - expected) < 1e4);
}

Test(phi_accrual, steady_heartbeats_bring_the_timeout_down_to_the_least_deviation)
{
    struct phi_accrual p;
    phi_accrual_begin(&p, &akka, 1000 * MS, room);
    for (int i = 0; i <= 10; i++)
        phi_accrual_heard(&p, i * 100 * MS);
    double expected = 100e6 + 5.22599 * 10e6;
    cr_expect(fabs((double) phi_accrual_timeout(&p) - expected) < 1e4);
}

Test(phi_accrual, an_acceptable_pause_lengthens_the_timeout_by_itself)
{
    struct phi_accrual p, q;
    struct phi_options tolerant = akka;
    tolerant.acceptable_pause = 3 * SECOND;
    phi_accrual_begin(&p, &akka, 1000 * MS, room);
    phi_accrual_begin(&q, &tolerant, 1000 * MS, room + 10);
    cr_expect_eq(phi_accrual_timeout(&q) - phi_accrual_timeout(&p), 3 * SECOND);
}

/* "don't use the first heartbeat after failure for the history, since a long pause will skew the
 * stats" (akka). */
Test(phi_accrual, an_interval_that_had_become_suspicious_is_not_recorded)
{
    struct phi_accrual p;
    phi_accrual_begin(&p, &akka, 100 * MS, room);
    for (int i = 0; i <= 20; i++)
        phi_accrual_heard(&p, i * 100 * MS);
    sim_ns before = phi_accrual_timeout(&p);
    phi_accrual_heard(&p, 2000 * MS + before);
    cr_expect_eq(phi_accrual_timeout(&p), before);
    /* an interval below the threshold is recorded */
    phi_accrual_heard(&p, 2000 * MS + 2 * before - 1);
    cr_expect_gt(phi_accrual_timeout(&p), before);
}

/* After a pause, all delayed heartbeats arrive at once. If the detector recorded these intervals of
 * zero length, every later interval would be suspicious, and no interval would be recorded any
 * more. */
Test(phi_accrual, heartbeats_that_arrive_together_do_not_make_later_ones_suspicious)
{
    struct phi_accrual p;
    phi_accrual_begin(&p, &akka, 100 * MS, room);
    for (int i = 0; i < 30; i++)
        phi_accrual_heard(&p, 0);
    cr_assert_lt(phi_accrual_timeout(&p), 100 * MS);
    for (int i = 1; i <= 5; i++)
        phi_accrual_heard(&p, i * 100 * MS);
    cr_expect_gt(phi_accrual_timeout(&p), 100 * MS);
}

Test(phi_accrual, after_a_reset_the_timeout_starts_from_the_estimate)
{
    struct phi_accrual p;
    phi_accrual_begin(&p, &akka, 1000 * MS, room);
    sim_ns first = phi_accrual_timeout(&p);
    for (int i = 0; i <= 20; i++)
        phi_accrual_heard(&p, i * 100 * MS);
    phi_accrual_forget(&p);
    cr_expect_eq(phi_accrual_timeout(&p), first);
    phi_accrual_heard(&p, 90 * SECOND); /* the first heartbeat ends no interval */
    cr_expect_eq(phi_accrual_timeout(&p), first);
}

/* ---- The window ------------------------------------------------------------------------------ */

Test(phi_accrual, a_window_keeps_mean_and_deviation_of_its_last_samples)
{
    struct sample_window w;
    sample_window_begin(&w, room, 4);
    for (sim_ns i = 1; i <= 100; i++) {
        sample_window_add(&w, i * i * SECOND);
        double mean = 0, square = 0;
        sim_ns from = i > 4 ? i - 3 : 1;
        for (sim_ns k = from; k <= i; k++)
            mean += (double) (k * k) * 1e9 / (double) (i - from + 1);
        for (sim_ns k = from; k <= i; k++)
            square += pow((double) (k * k) * 1e9 - mean, 2) / (double) (i - from + 1);
        if (i * i * SECOND > SAMPLE_MAX)
            break;
        cr_expect(fabs((double) sample_window_mean(&w) - mean) < 2);
        cr_expect(fabs((double) sample_window_deviation(&w) - sqrt(square)) < 1000);
    }
}

Test(phi_accrual, the_longest_samples_do_not_overflow_the_sums)
{
    struct sample_window w;
    sample_window_begin(&w, room, 10000);
    for (int i = 0; i < 25000; i++)
        sample_window_add(&w, i % 2 == 0 ? 0 : DAY);
    cr_expect_eq(sample_window_mean(&w), HOUR / 2);
    cr_expect_eq(sample_window_deviation(&w), HOUR / 2);
}

/* ---- Who waits by it ------------------------------------------------------------------------- */

static void beat(struct rig *b, uint32_t round)
{
    rig_advance(b, 50 * MS);
    rig_receive(b, 0, 1, APPEND_ENTRIES, struct append_entries, .term = 1, .round = round);
}

static struct rig *follower(const char *option, const char *text)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "timeouts", "phi_accrual");
    rig_set(b, "heartbeat_interval", "50ms");
    rig_set(b, "window", "20");
    if (option != NULL)
        rig_set(b, option, text);
    b->draw_least = true;
    rig_start_all(b);
    return b;
}

Test(phi_accrual, a_follower_of_raft_adapts_its_timeout_to_the_heartbeats)
{
    struct rig *b = follower(NULL, NULL);
    cr_expect_eq(rig_timer(b, 0, TIMER_ELECTION), 150 * MS); /* n1 knows no leader yet */
    for (uint32_t round = 1; round <= 30; round++)
        beat(b, round);
    sim_ns wait = rig_timer(b, 0, TIMER_ELECTION);
    cr_expect(wait > 102 * MS && wait < 103 * MS, "%lld", (long long) wait); /* 50 + 5.226 × 10 */
    rig_destroy(b);
}

/* Repeated messages, and entries between two heartbeats, must not change the estimate. */
Test(phi_accrual, only_the_first_message_of_a_broadcast_is_a_heartbeat)
{
    struct rig *b = follower(NULL, NULL);
    for (uint32_t round = 1; round <= 30; round++) {
        beat(b, round);
        for (int i = 0; i < 5; i++)
            rig_receive(b, 0, 1, APPEND_ENTRIES, struct append_entries, .term = 1, .round = round);
    }
    sim_ns wait = rig_timer(b, 0, TIMER_ELECTION);
    cr_expect(wait > 102 * MS && wait < 103 * MS, "%lld", (long long) wait);
    rig_destroy(b);
}

Test(phi_accrual, a_new_leader_is_watched_anew)
{
    struct rig *b = follower(NULL, NULL);
    for (uint32_t round = 1; round <= 30; round++)
        beat(b, round);
    rig_receive(b, 0, 2, APPEND_ENTRIES, struct append_entries, .term = 2, .round = 1);
    sim_ns wait = rig_timer(b, 0, TIMER_ELECTION);
    cr_expect(wait > 115 * MS && wait < 116 * MS, "%lld", (long long) wait); /* 50 + 5.226 × 12.5 */
    rig_destroy(b);
}

/* A leader lease is valid only if all voters wait for the minimum election timeout: thesis
 * 6.4.1. */
Test(phi_accrual, with_leader_leases_no_follower_of_raft_waits_less_than_the_least_timeout)
{
    struct rig *b = follower("leader_lease", "true");
    for (uint32_t round = 1; round <= 30; round++)
        beat(b, round);
    cr_expect_eq(rig_timer(b, 0, TIMER_ELECTION), 150 * MS);
    rig_receive(b, 0, 2, REQUEST_VOTE, struct request_vote, .term = 9, .last_log_term = 9);
    expect_not_sent(b, 0, 2, REQUEST_VOTE_RESPONSE);
    rig_destroy(b);
}

Test(phi_accrual, a_backup_waits_by_the_rhythm_of_commits)
{
    struct rig *b = rig_create(&viewstamped_replication_algorithm, 3);
    rig_set(b, "timeouts", "phi_accrual");
    rig_set(b, "window", "20");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    rig_crash(b, 0);
    sim_ns wait = rig_timer(b, 1, VR_TIMER_VIEW_CHANGE);
    cr_expect(wait > 0 && wait < 128 * MS, "%lld", (long long) wait); /* at most 75 + 5.226 × 10 */
    rig_run(b, 200 * MS);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_destroy(b);
}
