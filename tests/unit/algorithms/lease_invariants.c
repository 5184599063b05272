/* What the lease guarantees with each set of options, and how long there is no leader after a crash
 * or after many faults. Names in brackets are tests of client-go with the same rule. */
#include <criterion/criterion.h>

#include "algorithms/lease/elector.h"
#include "algorithms/lease/lease.h"
#include "algorithms/lease/store.h"
#include "tests/unit/algorithms/lease_cluster.h"

/* ---- Options and invariants ------------------------------------------------------------------ */

static const char *offending(const char *option, const char *text)
{
    struct rig *b = rig_create(&lease_algorithm, 3);
    rig_set(b, "validate", "true");
    rig_set(b, option, text);
    const char *named = NULL;
    const char *wrong = lease_algorithm.check(rig_config(b, 0), 3, &named);
    rig_destroy(b);
    return wrong == NULL ? "" : named;
}

Test(lease_invariants,
     durations_are_checked_as_client_go_does) /* [TestLeaderElectionConfigValidation] */
{
    cr_expect_str_eq(offending("lease_duration", "15s"), "");
    cr_expect_str_eq(offending("lease_duration", "10s"), "lease_duration");
    cr_expect_str_eq(offending("renew_deadline", "2400ms"), "renew_deadline");
    cr_expect_str_eq(offending("renew_deadline", "2401ms"), "");
    cr_expect_str_eq(offending("retry_period", "0s"), "retry_period");
}

Test(lease_invariants, a_duration_that_truncates_to_zero_seconds_is_refused)
{
    struct lease_config c = {.lease_duration = 900 * MILLISECOND,
                             .renew_deadline = 500 * MILLISECOND,
                             .retry_period = 100 * MILLISECOND,
                             .jitter_factor = 1200,
                             .whole_seconds = true};
    const char *option = NULL;
    cr_expect_not_null(lease_algorithm.check(&c, 3, &option));
    cr_expect_str_eq(option, "lease_duration");
}

Test(lease_invariants, the_written_duration_is_cut_to_whole_seconds)
{
    struct rig *b = lease_cluster(1);
    rig_set(b, "lease_duration", "15900ms");
    lease_start(b, 0);
    cr_expect_eq(lease_stored(b)->record.duration_seconds, 15);
    rig_destroy(b);
}

Test(lease_invariants, without_whole_seconds_the_written_duration_is_cut_to_milliseconds)
{
    struct rig *b = lease_cluster(1);
    rig_set(b, "whole_seconds", "false");
    rig_set(b, "lease_duration", "15900700us");
    lease_start(b, 0);
    cr_expect_eq(lease_record_duration(&lease_stored(b)->record), 15900 * MILLISECOND);
    rig_destroy(b);
}

Test(lease_invariants, a_lease_in_milliseconds_needs_no_spare_second_to_be_exclusive)
{
    struct rig *b = rig_create(&lease_algorithm, 3);
    rig_set(b, "lease_duration", "1s");
    rig_set(b, "renew_deadline", "500ms");
    rig_set(b, "retry_period", "100ms");
    rig_set(b, "request_timeout", "100ms");
    cr_expect_eq(lease_algorithm.promises_with(rig_config(b, 0), 3) & LEASE_EXCLUSIVE, 0);
    rig_set(b, "whole_seconds", "false");
    cr_expect_neq(lease_algorithm.promises_with(rig_config(b, 0), 3) & LEASE_EXCLUSIVE, 0);
    rig_set(b, "lease_duration", "900ms");
    cr_expect_eq(lease_algorithm.promises_with(rig_config(b, 0), 3) & LEASE_EXCLUSIVE, 0);
    rig_destroy(b);
}

/* LEASE-tight: clocks that are wrong by 10 %, and a lease of 10 s. */
Test(lease_invariants, a_holder_is_out_in_time_up_to_the_tight_bound)
{
    const sim_ns lease = 10 * SECOND, tight = 8181818181;
    cr_expect(lease_outlasts(lease, tight, 100000000));
    cr_expect_not(lease_outlasts(lease, tight + 1, 100000000));
    cr_expect(lease_outlasts(lease, 8181810000, 100000000));
    cr_expect_not(lease_outlasts(lease, 8190 * MILLISECOND, 100000000));
    cr_expect(lease_outlasts(lease, 9996000799, 200000), "200 ppm");
    cr_expect(lease_outlasts(lease, lease, 0), "half-open intervals may touch");
}

Test(lease_invariants, exclusiveness_is_guaranteed_when_slow_answers_fit_into_the_lease)
{
    struct rig *b = rig_create(&lease_algorithm, 3);
    cr_expect_eq(lease_algorithm.promises_with(rig_config(b, 0), 3) & LEASE_EXCLUSIVE, 0,
                 "10 s + 2 s + 5 s is more than 15 s");
    rig_set(b, "request_timeout", "2s");
    cr_expect_eq(lease_algorithm.promises_with(rig_config(b, 0), 3) & LEASE_EXCLUSIVE, 0,
                 "an attempt has three requests");
    rig_set(b, "request_timeout", "600ms");
    cr_expect_neq(lease_algorithm.promises_with(rig_config(b, 0), 3) & LEASE_EXCLUSIVE, 0);
    rig_set(b, "drift_bound", "100000ppm");
    cr_expect_eq(lease_algorithm.promises_with(rig_config(b, 0), 3) & LEASE_EXCLUSIVE, 0);
    rig_destroy(b);
}

Test(lease_invariants, renewals_before_and_after_the_wall_time_zero_look_different)
{
    const struct lease_record before = {.renew_time = -900 * MILLISECOND};
    const struct lease_record after = {.renew_time = 900 * MILLISECOND};
    cr_expect_not(lease_record_looks_the_same(&before, &after));
}

/* ---- K8S-1: failover after a crash ----------------------------------------------------------- */

/* Runs the earlier one of the two nodes' next tries, and returns its node. */
static node_id step(struct rig *b)
{
    node_id first = rig_timer(b, 0, TIMER_RETRY) <= rig_timer(b, 1, TIMER_RETRY) ? 0 : 1;
    lease_retry(b, first);
    return first;
}

/* Crashes the holder at the time `until` after its last renewal. Returns how long there is no
 * leader. */
static sim_ns failover(struct rig *b, sim_ns until)
{
    node_id holder = lease_leads(b, 0) ? 0 : 1, candidate = 1 - holder;
    /* a loop that also counted the candidate's tries would end more often just after one of them */
    for (int renewals = 0; renewals < 15;)
        renewals += step(b) == holder;
    sim_ns crash = b->now + until;
    rig_crash(b, holder);
    while (!lease_leads(b, candidate))
        lease_retry(b, candidate);
    sim_ns taken = b->now - crash;
    lease_start(b, holder);
    rig_forget(b);
    return taken;
}

Test(lease_invariants, failover_after_a_crash_takes_17350_milliseconds_on_average)
{
    struct rig *b = lease_cluster(2);
    lease_start(b, 0);
    lease_start(b, 1);
    const int trials = 20000;
    sim_ns sum = 0, least = SIM_FOREVER, most = 0;
    for (int i = 0; i < trials; i++) {
        /* the golden ratio spreads the crashes evenly over the renewal period */
        sim_ns taken = failover(b, i * (sim_ns) 1236067977 % (2 * SECOND));
        sum += taken;
        least = taken < least ? taken : least;
        most = taken > most ? taken : most;
    }
    sim_ns mean = sum / trials;
    cr_expect(mean > 17176 * MILLISECOND && mean < 17524 * MILLISECOND, "mean %lld ns",
              (long long) mean);
    cr_expect_gt(least, 13 * SECOND);
    cr_expect_lt(most, 23800 * MILLISECOND);
    rig_destroy(b);
}

/* ---- Whatever happens ------------------------------------------------------------------------ */

static void disturb(struct rig *b, uint64_t *draws)
{
    node_id one = (node_id) rig_draw(draws, b->members), store = b->members;
    switch (rig_draw(draws, 5)) {
    case 0:
        rig_cut(b, one, store);
        break;
    case 1:
    case 2:
        rig_heal(b, one, store);
        break;
    case 3:
        rig_restart(b, one);
        break;
    default:
        rig_restart(b, store);
        break;
    }
}

/* Holds without release_on_cancel. With this option, a holder works on during its release. */
Test(lease_invariants, no_two_nodes_ever_lead_at_once_when_clocks_run_alike)
{
    for (uint64_t seed = 1; seed <= 20; seed++) {
        uint64_t draws = seed;
        struct rig *b = rig_create(&lease_algorithm, 3);
        rig_set(b, "identity", seed % 2 ? "node" : "process");
        rig_start_all(b);
        unsigned led = 0;
        for (int i = 0; i < 3000; i++) {
            if (rig_draw(&draws, 5) == 0)
                disturb(b, &draws);
            rig_run(b, (sim_ns) rig_draw(&draws, 2000) * MILLISECOND);
            unsigned leaders = 0;
            for (node_id id = 0; id < 3; id++)
                leaders += lease_leads(b, id);
            cr_assert_leq(leaders, 1, "seed %llu", (unsigned long long) seed);
            led += leaders;
            rig_forget(b);
        }
        cr_expect_gt(led, 0);
        rig_destroy(b);
    }
}

Test(lease_invariants, somebody_leads_within_the_bound_after_the_last_fault)
{
    for (uint64_t seed = 1; seed <= 40; seed++) {
        uint64_t draws = seed;
        struct rig *b = rig_create(&lease_algorithm, 3);
        rig_start_all(b);
        for (int i = 0; i < 200; i++) {
            disturb(b, &draws);
            rig_run(b, (sim_ns) rig_draw(&draws, 10000) * MILLISECOND);
            rig_forget(b);
        }
        rig_heal_all(b);
        rig_run(b, lease_algorithm.liveness_bound(rig_config(b, 0), 3));
        cr_expect_eq(lease_leads(b, 0) + lease_leads(b, 1) + lease_leads(b, 2), 1, "seed %llu",
                     (unsigned long long) seed);
        rig_destroy(b);
    }
}
