/* Links that pass nothing count as cut, however the scenario describes them. tests/properties draws
 * many more such cases. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;

#define RAFT "duration: 60s\ncluster: {nodes: 3}\nalgorithm: raft\n"
/* Its leader survives any delay: it needs no answers, and no follower raises the term. */
#define STUBBORN RAFT "raft: {pre_vote: true}\n"
#define FAULT(what) "faults: [{at: 10s, for: 30s, " what "}]\n"

static double time_down(const char *yaml)
{
    running_open(&r, yaml, NULL, 0);
    running_run(&r, 1);
    const double down
        = 60 * (1 - running_metric(&r, "availability")) - running_metric(&r, "startup_time");
    running_close(&r);
    return down;
}

Test(silence, total_loss_a_hold_and_a_huge_delay_are_outages)
{
    cr_expect_float_eq(time_down(RAFT FAULT("loss: 100%")), 30, 0.5);
    cr_expect_float_eq(time_down(RAFT FAULT("hold: {from: all, to: all}")), 30, 0.5);
    cr_expect_float_eq(time_down(RAFT FAULT("latency: 40s")), 30, 0.5);
    cr_expect_float_eq(time_down(RAFT FAULT("latency: \"normal(40s, 1s)\"")), 30, 0.5);
    cr_expect_float_eq(time_down(RAFT FAULT("slow: all, by: 1000x")), 30, 0.5);
}

Test(silence, partial_loss_and_a_delay_within_the_timeout_leave_the_leader_usable)
{
    cr_expect_float_eq(time_down(STUBBORN FAULT("loss: 5%")), 0, 1e-6);
    cr_expect_float_eq(time_down(STUBBORN FAULT("latency: 100ms")), 0, 1e-6);
}

Test(silence, a_delay_cuts_for_one_round_trip_unless_clients_give_up_sooner)
{
#define CLIENTS "workload: {interval: 100ms, guard: quorum, timeout: 1s}\n"
    cr_expect_float_eq(time_down(STUBBORN FAULT("latency: 2s")), 4, 1e-6);
    cr_expect_float_eq(time_down(STUBBORN CLIENTS FAULT("latency: 400ms")), 0.8, 1e-6);
    cr_expect_float_eq(time_down(STUBBORN CLIENTS FAULT("latency: 2s")), 30, 1e-6);
}

Test(silence, a_delay_that_goes_on_under_another_fault_does_not_cut_again)
{
    cr_expect_float_eq(time_down(STUBBORN "faults: [{at: 10s, latency: 2s}, "
                                          "{at: 30s, slow: all, by: 101%}]\n"),
                       4, 1e-6);
    cr_expect_float_eq(time_down(STUBBORN "faults: [{at: 10s, every: 3s, for: 5s, latency: 2s}]\n"),
                       4, 1e-6);
}

Test(silence, a_delay_that_returns_or_grows_much_cuts_again)
{
    cr_expect_float_eq(time_down(STUBBORN "faults: [{at: 10s, latency: 2s}, "
                                          "{at: 20s, for: 10s, latency: 1ms}]\n"),
                       4 + 4, 1e-6);
    cr_expect_float_eq(time_down(STUBBORN "faults: [{at: 10s, latency: 2s}, "
                                          "{at: 30s, slow: all, by: 2x}]\n"),
                       4 + 8, 1e-6);
}

Test(silence, a_link_stays_cut_while_its_messages_wait_behind_delayed_ones)
{
#define JAM "faults: [{at: 10s, for: 5s, latency: 40s}]\n"
    cr_expect_float_eq(time_down(STUBBORN JAM), 5, 0.5);
    cr_expect_float_eq(time_down(STUBBORN "network: {order: fifo}\n" JAM), 45, 1);
    cr_expect_float_eq(time_down(STUBBORN "network: {transport: tcp, keep_alive: 5m}\n" JAM), 45,
                       1);
    cr_expect_lt(time_down(STUBBORN "network: {transport: tcp, keep_alive: 10s}\n" JAM), 10);
}

Test(silence, the_receivers_own_timeout_decides)
{
    cr_expect_float_eq(
        time_down("duration: 60s\nalgorithm: raft\nraft: {election_timeout: 5s..6s}\n"
                  "cluster: {nodes: 3, overrides: {n1: {raft.election_timeout: 200ms}}}\n" FAULT(
                      "latency: 2s, from: n1, to: all")),
        0, 1e-6);
}

Test(silence, a_leader_behind_total_loss_is_lost_and_its_successor_is_not_spurious)
{
    running_open(&r, RAFT FAULT("loss: 100%, of: leader"), NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    cr_assert_geq(result->election_count, 2);
    cr_expect_eq(result->elections[1].trigger, TRIGGER_PARTITION);
    cr_expect_eq(result->elections[1].vacant, 10 * SECOND);
    cr_expect_eq(result->outages[1].cause, OUTAGE_PARTITION);
    running_close(&r);
}

Test(silence, a_large_cluster_measures_the_same)
{
    cr_expect_float_eq(time_down("duration: 60s\ncluster: {nodes: 65}\nalgorithm: raft\n"
                                 "raft: {pre_vote: true, election_timeout: 3s..6s, "
                                 "heartbeat_interval: 1s}\n" FAULT("latency: 7s")),
                       14, 1e-6);
}

Test(silence, a_crowd_of_overlapping_faults_measures_nearly_the_same)
{
    cr_expect_float_eq(time_down(STUBBORN
                                 "faults: [{every: 10ms, for: 20s, hold: {from: n1, to: n1}},\n"
                                 "         {at: 10s, for: 30s, loss: 100%}]\n"),
                       30, 0.3);
}

Test(voided, a_wipe_voids_invariants_and_loses_writes_although_terms_begin_anew)
{
    running_open(&r,
                 "duration: 5s\ncluster: {nodes: 3}\nalgorithm: raft\n"
                 "workload: {interval: 50ms, guard: quorum}\nfaults: [{at: 3s, wipe: all}]\n",
                 NULL, 0);
    for (uint64_t seed = 1; seed <= 10; seed++) {
        const struct run_result *result = running_run(&r, seed);
        cr_expect_float_eq(running_metric(&r, "lost_writes"), 54, 5, "seed %d", (int) seed);
        cr_expect_eq(result->voided.assumptions, ASSUMES_DURABLE_STORAGE);
        cr_expect_neq(result->voided.promises & WRITE_DURABILITY, 0);
    }
    running_close(&r);
}

Test(voided, a_crash_voids_no_invariant_of_raft)
{
    running_open(&r, RAFT FAULT("crash: leader"), NULL, 0);
    cr_expect_eq(running_run(&r, 1)->voided.promises, 0);
    running_close(&r);
}

Test(silence, the_keep_alive_counts_from_the_last_message)
{
    running_open(&r,
                 "duration: 4h\ncluster: {nodes: 2}\nsystem: postgres_lock\n"
                 "faults: [{at: 1h, crash: leader}]\n",
                 NULL, 0);
    running_run(&r, 1);
    cr_expect_float_eq(running_metric(&r, "downtime.max"), 7875, 60);
    running_close(&r);
}

/* Linux needs 2 h 11 min. The limit of retransmissions would end the tests after 15 minutes. */
Test(silence, tests_of_an_idle_connection_go_on_for_the_whole_keep_alive_time)
{
    running_open(&r,
                 "duration: 3h\ncluster: {nodes: 2}\nsystem: postgres_lock\n"
                 "faults: [{at: 45s, crash: leader}]\n",
                 NULL, 0);
    running_run(&r, 1);
    cr_expect_float_eq(running_metric(&r, "downtime.max"), 7875, 60);
    running_close(&r);
}

/* The holder's next query leaves within 5 s. Linux then gives up at the first timeout after
 * 924.6 s, and two timeouts are at most 122 s apart. */
Test(silence, retransmissions_end_after_a_time_whatever_the_round_trip)
{
    static const char *const latencies[] = {"1ms", "150ms", "600ms"};
    for (unsigned i = 0; i < sizeof latencies / sizeof *latencies; i++) {
        char text[256];
        (void) snprintf(text, sizeof text,
                        "duration: 30m\ncluster: {nodes: 2}\nsystem: postgres_lock\n"
                        "network: {latency: %s}\n"
                        "faults: [{at: 45s, isolate: leader}, {at: 45s, for: 1s, kill: store}]\n",
                        latencies[i]);
        running_open(&r, text, NULL, 0);
        running_run(&r, 1);
        const double seconds = running_metric(&r, "leader_overlap_time");
        cr_expect(seconds > 915 && seconds < 1055, "%s: %f s", latencies[i], seconds);
        running_close(&r);
    }
}
