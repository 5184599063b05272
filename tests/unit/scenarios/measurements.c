/* Rows and metrics agree with the trace, also where faults and elections meet in unusual ways. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

#define RAFT "algorithm: raft\ncluster: {nodes: 3}\n"
#define LEASE "algorithm: lease\ncluster: {nodes: 3}\n"
#define DATAGRAMS "network: {transport: datagram}\n"
#define BULLY "algorithm: bully\ncluster: {nodes: 3}\n"

static struct running r;
static const struct run_result *result;

static void close_run(void)
{
    if (result != NULL)
        running_close(&r);
}

TestSuite(measurements, .fini = close_run);

static void run(const char *yaml, uint64_t seed)
{
    close_run();
    running_open(&r, yaml, NULL, 0);
    result = running_run(&r, seed);
}

static double metric(const char *name)
{
    return running_metric(&r, name);
}

static const struct election_row *election(uint32_t number)
{
    cr_assert_leq(number, result->election_count);
    return &result->elections[number - 1];
}

static double end_of_last_outage(void)
{
    return (double) result->outages[result->outage_count - 1].end / 1e9;
}

/* ---- Elections ------------------------------------------------------------------------------- */

Test(measurements, an_election_fails_when_the_leader_is_back_and_no_candidate_can_win)
{
    run(RAFT "duration: 1m\n"
             "faults: [{at: 5s, for: 40s, isolate: n3}, {at: 10s, for: 1s, crash: n1}]\n",
        1);
    cr_expect_eq(election(2)->outcome, ELECTION_FAILED);
    cr_expect_eq(metric("spurious_elections"), 1);
    cr_expect_lt(metric("election_time.max"), 5);
}

Test(measurements, a_vacancy_ends_when_the_leader_is_back_for_a_timeout)
{
    run(RAFT "duration: 1m\nraft: {check_quorum: true}\nfaults:\n"
             "  - {at: 5s, for: 40s, block: {between: [n2, n3]}}\n"
             "  - {at: 10160ms, for: 5ms, block: {from: n1, to: n2}}\n",
        1);
    cr_expect_lt(metric("election_time.max"), 5);
}

Test(measurements, agreement_time_ignores_the_vacancy_of_a_failed_election)
{
    run(BULLY "duration: 10m\nfailure_timeout: 5s\n"
              "faults:\n"
              "  - {when: n3 sends Heartbeat, at: 10s, until: 11s, for: 5015ms, pause: n3}\n"
              "  - {when: n3 sends Heartbeat, at: 9m, crash: n3}\n",
        1);
    cr_assert_eq(election(2)->outcome, ELECTION_FAILED);
    cr_expect_float_eq(metric("agreement_time"), 5, 0.1);
}

Test(measurements, tiny_pauses_excuse_no_spurious_election)
{
    run(LEASE "duration: 20m\nnetwork: {transport: datagram, loss: 15%}\n"
              "hiccups: [{every: 10s, for: 1ms, pause: all}]\n",
        1);
    cr_expect_geq(metric("spurious_elections"), 25);
}

Test(measurements, a_tiny_pause_does_not_take_the_blame_from_a_partition)
{
    run(LEASE DATAGRAMS
        "duration: 1m\n"
        "faults: [{at: 20s, for: 9s, isolate: leader}, {at: 30s, for: 1ms, pause: all}]\n",
        1);
    cr_expect_eq(election(2)->trigger, TRIGGER_PARTITION);
}

Test(measurements, a_healed_partition_does_not_take_the_blame_from_a_pause)
{
    run(BULLY "duration: 110s\nfailure_timeout: 5s\nnetwork: {transport: tcp}\nfaults:\n"
              "  - {when: any leads, at: 30s, for: 38s, pause: it}\n"
              "  - {at: 59500ms, for: 15s, crash: leader}\n"
              "  - {at: 60s, for: 21s, isolate: n3, direction: out}\n",
        1168);
    cr_assert_gt(election(5)->started, 100 * SECOND);
    cr_expect_eq(election(5)->trigger, TRIGGER_PAUSE);
}

Test(measurements, a_winner_whose_voter_has_just_stopped_is_not_partitioned)
{
    run(RAFT "phases: fixed\n"
             "duration: 6s\nraft: {check_quorum: true, stop_transfers: true}\nfaults:\n"
             "  - {at: 3349ms, for: 984ms, pause: n2}\n  - {at: 3745ms, for: 488ms, stop: n1}\n",
        20169);
    cr_assert_eq(election(4)->vacant, election(3)->decided);
    cr_expect_eq(election(4)->trigger, TRIGGER_STOP);
}

Test(measurements, the_election_of_a_minority_has_all_its_candidates_and_messages)
{
    run("algorithm: bully\ncluster: {nodes: 5}\nduration: 30s\n"
        "faults: [{at: 10s, for: 10s, partition: [[n1, n2], [n3, n4, n5]]}]\n",
        1);
    cr_expect_eq(election(3)->messages, 9);
    cr_expect_eq(election(3)->candidates, 2);
}

Test(measurements, an_election_counts_no_message_of_a_much_later_transfer)
{
    run(RAFT "duration: 10s\nfaults: [{at: 5s, transfer: follower}]\n", 1);
    cr_expect_eq(election(1)->messages, 8);
}

Test(measurements, the_round_that_deposes_a_leader_takes_its_messages_and_its_term_along)
{
    run(RAFT "duration: 3s\nraft: {check_quorum: true}\n"
             "faults: [{at: 1173ms, for: 620ms, block: {between: [n1, n3]}}]\n",
        1656);
    cr_expect_eq(election(2)->term, 3);
    cr_expect_eq(election(2)->messages, 4);
    cr_expect_eq(election(3)->messages, 5);
}

Test(measurements, an_election_has_no_more_candidates_than_members)
{
    run(BULLY "duration: 5s\nbully: {require_majority: true}\nnetwork: {loss: 30%}\n", 1);
    for (unsigned seed = 1; seed <= 100; seed++) {
        result = running_run(&r, seed);
        for (uint32_t number = 1; number <= result->election_count; number++)
            cr_assert_leq(election(number)->candidates, 3, "seed %u", seed);
    }
}

Test(measurements, the_interval_of_fenced_writes_makes_no_storm)
{
    run(RAFT "duration: 1h\nworkload: {interval: 1m, guard: fencing}\n"
             "faults: [{every: 5m, for: 1s, pause: leader}]\n",
        1);
    cr_expect_geq(metric("elections"), 10);
    cr_expect_eq(metric("storms"), 0);
}

/* ---- Old leaders ----------------------------------------------------------------------------- */

Test(measurements, a_candidate_that_wins_a_past_term_is_not_the_newest_leader)
{
    run("algorithm: raft\ncluster: {nodes: 5}\nduration: 15s\n"
        "workload: {interval: 100ms, guard: none, acknowledged_by: leader}\n"
        "steps: [{wait: 2s}, {campaign: n1}, {pause: n1, for: 3s}, {wait: 10s}, {crash: leader}]\n",
        1);
    cr_assert_eq(result->leadership_count, 4);
    cr_assert_lt(result->leaderships[2].term, result->leaderships[1].term);
    cr_assert_eq(result->election_count, 3);
    cr_expect_eq(election(3)->trigger, TRIGGER_CRASH);
    cr_expect_eq(election(3)->vacant, 12 * SECOND);
    cr_expect_leq(metric("stale_writes"), 1);
}

Test(measurements, a_store_that_restarts_with_its_data_still_orders_the_leaders)
{
    run(LEASE DATAGRAMS
        "duration: 300s\nworkload: {interval: 500ms, guard: none}\n"
        "faults: [{at: 3s, for: 100ms, crash: store}, {at: 20s, for: 100s, crash: leader},\n"
        "  {at: 19s, when: n1 campaigns, for: 50s, pause: it}]\n",
        3);
    cr_assert_eq(result->leadership_count, 3);
    cr_assert_lt(result->leaderships[2].term, result->leaderships[1].term);
    cr_expect_eq(metric("elections"), 1);
    cr_expect_eq(result->vacant_since, TIME_NONE);
    cr_expect_leq(metric("stale_writes"), 2 * metric("leader_overlap_time") + 1);
}

Test(measurements, a_former_leader_wins_an_election_after_the_store_has_lost_its_terms)
{
    run(LEASE "duration: 400s\nworkload: {interval: 1s, guard: none}\n"
              "faults: [{at: 20s, for: 50s, isolate: leader},\n"
              "  {at: 100s, for: 50s, isolate: leader}, {at: 180s, for: 50s, isolate: leader},\n"
              "  {at: 299s, for: 60s, isolate: leader}, {at: 300s, wipe: store}]\n",
        1);
    cr_expect_eq(metric("elections"), 4);
    cr_expect_eq(result->vacant_since, TIME_NONE);
    cr_expect_leq(metric("stale_writes"), 15);
}

Test(measurements, a_redis_master_that_returns_without_data_wins_no_election)
{
    run("algorithm: redis_sentinel\ncluster: {nodes: 3}\nduration: 200s\n"
        "workload: {interval: 1s, guard: fencing, acknowledged_by: resource}\n"
        "faults: [{at: 20s, for: 60s, crash: n1}]\n",
        1);
    cr_assert_eq(result->leadership_count, 3);
    cr_expect_eq(metric("elections"), 1);
    cr_expect_eq(metric("stale_writes"), 0);
}

Test(measurements, the_first_redis_master_is_the_newest_leader_after_a_wipe_of_all)
{
    run("algorithm: redis_sentinel\ncluster: {nodes: 3}\nduration: 200s\n"
        "workload: {interval: 1s, guard: none}\n"
        "faults: [{at: 20s, for: 60s, crash: n1}, {at: 150s, wipe: all}]\n",
        1);
    cr_expect_leq(metric("stale_writes"), metric("leader_overlap_time") + 1);
    cr_expect_eq(result->vacant_since, TIME_NONE);
}

/* ---- The start ------------------------------------------------------------------------------- */

Test(measurements, candidacies_that_late_messages_cause_belong_to_the_start)
{
    run("algorithm: bully\ncluster: {nodes: 5}\nduration: 1s\n", 1);
    for (unsigned seed = 1; seed <= 100; seed++) {
        result = running_run(&r, seed);
        cr_assert_eq(election(result->election_count)->trigger, TRIGGER_STARTUP, "seed %u", seed);
        cr_assert_neq(election(1)->recognized, TIME_NONE, "seed %u", seed);
    }
}

Test(measurements, a_slow_network_does_not_put_a_failover_into_the_start)
{
    run(LEASE "duration: 120s\nnetwork: {transport: datagram, latency: 'lognormal(1s, 1.5)'}\n", 6);
    cr_assert_gt(election(2)->vacant, 30 * SECOND);
    cr_expect_neq(election(2)->trigger, TRIGGER_STARTUP);
    cr_expect_eq(metric("elections"), 1);
}

Test(measurements, a_released_lease_is_a_transfer_during_and_after_the_start)
{
#define YIELDS_AT(at)                                                                              \
    LEASE "duration: 1m\nlease: {load_aware: true}\n"                                              \
          "faults: [{at: " at ", load: leader, to: 95%}]\n"
    static const char *const scenarios[] = {YIELDS_AT("1s"), YIELDS_AT("30s")};
    for (unsigned i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        run(scenarios[i], 1);
        cr_expect_eq(election(2)->trigger, TRIGGER_TRANSFER, "scenario %u", i);
        cr_expect_eq(metric("leader_changes"), 1, "scenario %u", i);
        cr_expect_eq(metric("false_failovers"), 0, "scenario %u", i);
    }
}

Test(measurements, a_brief_rival_does_not_end_the_first_warm_up)
{
    run(BULLY "duration: 20s\nbully: {message_delay: 10ms}\nnetwork: {transport: tcp}\n"
              "workload: {interval: 1s, warm_up: 10s}\n",
        1);
    cr_assert_eq(election(2)->outcome, ELECTION_WON);
    cr_expect_eq(metric("startup_time"), 10);
    cr_expect_eq(metric("downtime.total"), 0);
}

/* ---- Outages --------------------------------------------------------------------------------- */

Test(measurements, a_winner_that_hangs_at_once_ends_no_outage)
{
    run(LEASE
        "duration: 3m\nworkload: {interval: 1s}\n"
        "faults: [{at: 60s, crash: leader}, {when: any leads, at: 60s, for: 20s, hang: it}]\n",
        1);
    cr_expect_eq(result->outage_count, 2);
    cr_expect_gt(metric("downtime.max"), 30);
}

Test(measurements, the_start_does_not_hide_a_first_winner_that_hangs_at_once)
{
    run(LEASE "duration: 1m\nworkload: {interval: 1s}\n"
              "faults: [{when: any leads, for: 20s, hang: it}]\n",
        1);
    cr_assert_eq(metric("downtime.max"), 20);
    cr_expect_eq(result->outages[0].end, result->outages[1].begin);
}

#define BUSY(more) RAFT "duration: 20s\nfaults: [{at: 5s, for: 10s, busy: leader" more "}]\n"

Test(measurements, a_leader_that_handles_no_message_in_time_is_not_usable)
{
    run(BUSY(""), 1);
    cr_expect_eq(metric("downtime.total"), 10);
    run(BUSY(", delay: 2s"), 1);
    cr_expect_eq(metric("downtime.total"), 2);
    run(BUSY(", delay: 2s") "workload: {interval: 1s, timeout: 1s}\n", 1);
    cr_expect_eq(metric("downtime.total"), 10);
}

Test(measurements, a_busy_leader_that_handles_some_messages_in_time_is_usable)
{
    static const char *const scenarios[]
        = {BUSY(", delay: 100ms"), BUSY(", first: 1"), BUSY(", only: RequestVote")};
    for (size_t i = 0; i < sizeof scenarios / sizeof *scenarios; i++) {
        run(scenarios[i], 1);
        cr_expect_eq(metric("downtime.total"), 0, "%s", scenarios[i]);
    }
}

Test(measurements, write_outages_do_not_overlap)
{
    run(LEASE "duration: 60s\nworkload: {interval: 100ms, duration: 500ms..1200ms}\n", 1);
    cr_assert_gt(result->write_outage_count, 1);
    for (uint32_t i = 1; i < result->write_outage_count; i++)
        cr_assert_geq(result->write_outages[i].begin, result->write_outages[i - 1].end);
    cr_expect_leq(metric("write_outage.total"), 60);
}

Test(measurements, the_fastest_of_the_later_writes_ends_a_write_outage)
{
    run(LEASE "duration: 60s\nfaults: [{at: 20s, crash: leader}]\n"
              "workload: {interval: 10ms, duration: 0s..2s, timeout: 5s, guard: none}\n",
        1);
    /* Of the 50 writes in half a second, one is fast enough. */
    const sim_ns end = result->write_outages[result->write_outage_count - 1].end;
    cr_expect_gt(end, election(2)->decided);
    cr_expect_lt(end, election(2)->decided + 500 * MILLISECOND);
}

Test(measurements, no_write_outage_begins_before_the_first_success)
{
    run(LEASE "duration: 5s\nworkload: {interval: 10ms, duration: 1s..3s, timeout: 2s}\n", 1);
    cr_assert_gt(result->write_outage_count, 0);
    cr_expect_geq(result->write_outages[0].begin, election(1)->decided + SECOND);
}

Test(measurements, uptime_leaves_out_no_settle_that_a_failed_step_has_prevented)
{
    run(RAFT "settle: 30s\nsteps: [{wait: 10s}, {check: leaders > 1}]\n", 1);
    cr_assert_eq(metric("failed_steps"), 1);
    cr_expect_eq(metric("uptime"), 1);
}

/* If n3 started while it was still isolated, the others would not hear that it leads. */
Test(measurements, settle_heals_the_network_before_it_restarts_a_node)
{
    run(BULLY "duration: 2s\nsettle: 2s\n"
              "faults: [{at: 1s, for: 5s, crash: n3}, {at: 1500ms, isolate: n3}]\n",
        1);
    const struct election_row *last = election(result->election_count);
    cr_assert_eq(last->started, 2 * SECOND);
    cr_expect_leq(last->recognized, last->started + SECOND / 100);
}

Test(measurements, a_retransmission_is_a_disturbance)
{
    run(RAFT "duration: 1s\nnetwork: {transport: tcp, loss: 1%}\n", 1);
    uint64_t total = 0;
    for (unsigned seed = 1; seed <= 100; seed++) {
        result = running_run(&r, seed);
        uint64_t retransmitted = 0;
        for (uint32_t i = 0; i < result->traffic_count; i++)
            retransmitted += result->traffic[i].retransmitted;
        cr_assert_geq(metric("disturbances"), (double) retransmitted, "seed %u", seed);
        total += retransmitted;
    }
    cr_expect_gt(total, 0);
}

/* ---- Recovery -------------------------------------------------------------------------------- */

Test(measurements, recovery_lasts_through_an_outage_that_begins_after_the_heal)
{
    run(LEASE DATAGRAMS "duration: 2m\nfaults: [{at: 20s, for: 9s, isolate: leader}]\n", 1);
    cr_assert_eq(result->outage_count, 3);
    cr_expect_float_eq(metric("recovery_time"), end_of_last_outage() - 29, 1e-6);
}

Test(measurements, recovery_leaves_out_the_outage_of_a_later_fault)
{
    run(LEASE "duration: 2m\n"
              "faults: [{at: 20s, for: 1s, isolate: leader}, {at: 25s, stop: leader}]\n",
        1);
    cr_expect_eq(metric("recovery_time"), 0);
}

Test(measurements, recovery_leaves_out_the_outage_of_a_fault_that_begins_with_the_heal)
{
    run(RAFT "duration: 20s\nworkload: {interval: 100ms, warm_up: 3s}\n"
             "faults: [{at: 5s, for: 1s, latency: 2ms}, {at: 6s, transfer: follower}]\n",
        1);
    cr_expect_gt(end_of_last_outage(), 9);
    cr_expect_eq(metric("recovery_time"), 0);
}

Test(measurements, a_restart_is_a_heal_if_a_node_is_down)
{
    run(LEASE "duration: 3m\n"
              "faults: [{at: 30s, crash: all}, {at: 60s, restart: all}, {at: 2m, restart: all}]\n",
        1);
    cr_expect_float_eq(metric("recovery_time"), end_of_last_outage() - 60, 1e-6);
}

Test(measurements, the_end_of_a_fault_without_a_target_is_no_heal)
{
    run(LEASE "duration: 3m\n"
              "faults: [{at: 30s, for: 30s, crash: all},\n"
              "  {at: 50s, wait_for_leader: false, for: 40s, pause: leader}]\n",
        1);
    cr_expect_float_eq(metric("recovery_time"), end_of_last_outage() - 60, 1e-6);
}

Test(measurements, a_stale_leader_that_resumes_and_steps_down_is_no_recovery)
{
    run(BULLY "duration: 1m\nfailure_timeout: 5s\nfaults:\n"
              "  - {at: 10s, for: 10s, crash: n3}\n"
              "  - {at: 17s, for: 13s, pause: n2}\n"
              "  - {at: 29s, crash: n3}\n",
        1);
    cr_expect_float_eq(metric("recovery_time"), end_of_last_outage() - 30, 1e-6);
    cr_expect_gt(metric("recovery_time"), 3); /* n3's last heartbeat left after 28 s */
}
