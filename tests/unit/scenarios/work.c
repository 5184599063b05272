/* A leader's work as distinct from its role: warm-up, wind-down, `hang` and the watchdog. */
#include <criterion/criterion.h>

#include "algorithms/shared/facts.h"
#include "tests/unit/scenarios/running.h"

static struct running r;
static const struct run_result *result;

#define HEAD "duration: 60s\ncluster: {nodes: 3}\n"
#define RAFT HEAD "algorithm: raft\nraft: {check_quorum: true}\n"
#define BULLY HEAD "algorithm: bully\n"
#define LOAD(keys) "workload: {interval: 500ms, " keys "}\n"
#define VRRP HEAD "algorithm: vrrp\n"
#define EACH_SECOND(keys) "workload: {interval: 1s, " keys "}\n"
#define WINDS BULLY LOAD("wind_down: 20s")

static void finish(void)
{
    if (result != NULL)
        running_close(&r);
    result = NULL;
}

static void run(const char *yaml)
{
    finish();
    running_open(&r, yaml, NULL, 0);
    result = running_run(&r, 1);
    running_assert_safe(&r);
}

static void expect_period(uint32_t index, enum work_state state, sim_ns length, enum work_end why)
{
    cr_assert_lt(index, result->work_period_count);
    const struct work_row *row = &result->work_periods[index];
    cr_expect_eq(row->state, state);
    cr_expect_eq(row->end - row->begin, length);
    cr_expect_eq(row->end_reason, why);
}

TestSuite(work, .fini = finish);

Test(work, the_first_warm_up_is_part_of_the_start_and_a_later_one_of_its_failover)
{
    run(RAFT LOAD("warm_up: 20s") "faults: [{at: 30s, crash: leader}]");
    cr_assert_eq(result->outage_count, 2);
    for (uint32_t i = 0; i < 2; i++) {
        expect_period(i, WORK_WARM_UP, 20 * SECOND, WORK_END_ON_TIME);
        cr_expect_eq(result->outages[i].end, result->leaderships[i].begin + 20 * SECOND);
    }
    cr_expect_eq(result->outages[1].cause, OUTAGE_CRASH);
    cr_expect_eq(running_metric(&r, "stuck_without_leader"), 0);
}

Test(work, a_first_leader_that_falls_before_it_works_ends_the_start)
{
    run(RAFT LOAD("warm_up: 20s") "faults: [{at: 5s, crash: leader}]");
    cr_assert_eq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].begin, 5 * SECOND);
    run(RAFT LOAD("warm_up: 20s") "faults: [{at: 5s, pause: leader}]");
    cr_assert_eq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].cause, OUTAGE_PAUSE);
}

Test(work, a_hang_ends_the_start_only_if_it_outlasts_the_warm_up)
{
    run(BULLY EACH_SECOND("warm_up: 20s") "faults: [{at: 5s, for: 2s, hang: leader}]");
    cr_expect_eq(result->outage_count, 1);
    const sim_ns warm_at = result->outages[0].end;
    run(BULLY EACH_SECOND("warm_up: 20s") "faults: [{at: 5s, for: 25s, hang: leader}]");
    cr_assert_eq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].cause, OUTAGE_HANG);
    cr_expect_eq(result->outages[1].begin, warm_at);
    cr_expect_eq(result->outages[1].end, 30 * SECOND);
}

Test(work, a_hung_leader_that_falls_during_its_warm_up_ends_the_start_then)
{
    run(BULLY EACH_SECOND("warm_up: 20s") "faults: [{at: 5s, hang: n3}, {at: 9s, crash: n3}]");
    cr_assert_eq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].cause, OUTAGE_CRASH);
    cr_expect_eq(result->outages[1].begin, 9 * SECOND);
    run(VRRP "vrrp: {track_script: true}\nworkload: {interval: 1s, warm_up: 20s}\n"
             "faults: [{at: 5s, hang: leader}]");
    cr_assert_eq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].cause, OUTAGE_HANG);
    cr_expect_lt(result->outages[1].begin, 20 * SECOND);
}

Test(work, a_machine_keeps_the_work_of_a_killed_process_only_if_that_worked)
{
    run(VRRP EACH_SECOND("warm_up: 8s, watchdog: 5s"));
    cr_expect_eq(running_metric(&r, "availability"), 0);
    run(VRRP EACH_SECOND("watchdog: 5s") "faults: [{at: 10s, hang: leader}]");
    cr_assert(result->outage_count >= 2 && result->watchdog_kill_count >= 1);
    cr_expect_gt(result->outages[1].end, result->watchdog_kills[0].at);
    run(VRRP EACH_SECOND("warm_up: 1s") "faults: [{at: 10s, kill: leader}]");
    cr_expect_eq(result->outage_count, 1);
}

Test(work, a_kill_during_the_warm_up_ends_the_start_although_the_machine_keeps_the_role)
{
    run(VRRP "workload: {interval: 1s, warm_up: 20s}\n"
             "faults: [{at: 10s, kill: leader}, {at: 11s, crash: all}]");
    cr_assert_eq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].cause, OUTAGE_CRASH);
    cr_expect_eq(running_metric(&r, "downtime.total"), 50);
}

Test(work, a_watchdog_that_is_shorter_than_the_warm_up_kills_every_leader)
{
    run(RAFT LOAD("warm_up: 20s, watchdog: 11s"));
    cr_assert_eq(result->watchdog_kill_count, 5);
    for (uint32_t i = 0; i < 5; i++) {
        cr_expect_eq(result->watchdog_kills[i].state, WORK_WARM_UP);
        expect_period(i, WORK_WARM_UP, 11 * SECOND, WORK_END_WATCHDOG);
    }
    cr_assert_eq(result->outage_count, 2);
    cr_expect_eq(result->outages[1].cause, OUTAGE_WARM_UP);
}

Test(work, a_hung_leader_keeps_its_role_until_all_its_hangs_have_ended)
{
    run(RAFT "faults: [{at: 10s, for: 9s, hang: leader}, {at: 12s, for: 1s, hang: all}, {at: 15s, "
             "for: 5s, hang: all}]");
    cr_expect_eq(result->leadership_count, 1);
    expect_period(0, WORK_HANG, 10 * SECOND, WORK_END_ON_TIME);
    cr_expect_eq(running_metric(&r, "downtime.total"), 10);
}

Test(work, the_watchdog_ends_a_hang_and_starts_the_process_again)
{
    run(BULLY LOAD("watchdog: 5s") "phases: fixed_writes\nfaults: [{at: 20100ms, hang: n3}]");
    cr_assert_eq(result->watchdog_kill_count, 1);
    const struct watchdog_row *kill = result->watchdog_kills;
    cr_expect_eq(kill->at, 25 * SECOND);
    cr_expect_eq(kill->state, WORK_HANG);
    cr_expect_eq(result_fault(result, kill->fault)->end, kill->at + 1);
    const struct leadership_row *last = &result->leaderships[result->leadership_count - 1];
    cr_expect_eq(last->node, 2);
    cr_expect_geq(last->begin, 35 * SECOND);
}

Test(work, a_crash_cancels_the_restart_and_is_no_missed_fault)
{
    run(BULLY LOAD("watchdog: 5s") "faults: [{at: 20s, hang: n3}, {at: 30s, crash: n3}]");
    cr_expect_eq(result->leaderships[result->leadership_count - 1].node, 1);
    cr_expect_eq(result->miss_count, 0);
}

Test(work, a_stop_cancels_the_restart_and_is_no_missed_fault)
{
    run(BULLY EACH_SECOND("watchdog: 5s") "faults: [{at: 10s, hang: n3}, {at: 17s, stop: n3}]");
    cr_expect_eq(result->leaderships[result->leadership_count - 1].node, 1);
    cr_expect_eq(result->miss_count, 0);
}

Test(work, a_pause_of_a_stopped_node_has_a_target_only_during_the_wind_down)
{
    run(BULLY "workload: {interval: 1s, wind_down: 20s}\n"
              "faults: [{at: 10s, stop: n3}, {at: 12s, for: 3s, pause: n3}]");
    cr_expect_eq(result->miss_count, 0);
    run(WINDS "faults: [{at: 10s, stop: n3}, {at: 40s, for: 3s, pause: n3}]");
    cr_expect_eq(result->miss_count, 1);
}

Test(work, settle_ends_hangs_and_faults_of_a_leadership_outside_the_core_too)
{
    run(BULLY "workload: {interval: 1s}\nsettle: 60s\nheal: core\n"
              "faults: [{at: 10s, hang: n3}, {at: 10s, while_leading: true, isolate: n3}]");
    for (uint64_t seed = 1; seed <= 20; seed++) {
        result = running_run(&r, seed);
        cr_assert_eq(result->fault_count, 2);
        cr_expect_eq(result->faults[0].end, 60 * SECOND);
        cr_expect_eq(result->faults[1].end, 60 * SECOND);
    }
}

Test(work, the_watchdog_catches_a_pause_but_rests_during_settle)
{
    run(RAFT LOAD("watchdog: 5s") "faults: [{at: 20s, for: 10s, pause: leader}]");
    cr_assert_eq(result->watchdog_kill_count, 1);
    cr_expect_eq(result->watchdog_kills[0].state, WORK_ACTIVE);
    run(RAFT LOAD("warm_up: 80s, watchdog: 70s") "settle: 30s");
    cr_expect_eq(result->watchdog_kill_count, 0);
}

Test(work, a_wind_down_is_a_split_brain_unless_a_majority_acknowledges_writes)
{
    run(RAFT LOAD("wind_down: 5s, guard: none") "faults: [{at: 20s, isolate: leader}]");
    expect_period(0, WORK_WIND_DOWN, 5 * SECOND, WORK_END_ON_TIME);
    cr_assert_eq(result->overlap_count, 1);
    cr_expect_eq(result->overlaps[0].end, result->work_periods[0].end);
    cr_expect_geq(running_metric(&r, "stale_writes"), 9);
    run(RAFT LOAD("wind_down: 5s, guard: quorum") "faults: [{at: 20s, isolate: leader}]");
    cr_expect_eq(result->work_period_count + result->overlap_count, 0);
}

Test(work, a_wind_down_ends_with_the_grace_a_kill_or_a_start_but_not_with_a_pause)
{
    run(WINDS "faults: [{at: 30s, stop: n3, grace: 3s}]");
    expect_period(0, WORK_WIND_DOWN, 3 * SECOND, WORK_END_PROCESS);
    run(WINDS "faults: [{at: 30s, stop: n3}, {at: 32s, kill: n3}]");
    expect_period(0, WORK_WIND_DOWN, 2 * SECOND, WORK_END_PROCESS);
    run(WINDS "faults: [{at: 30s, for: 1s, stop: n3}]");
    expect_period(0, WORK_WIND_DOWN, SECOND, WORK_END_PROCESS);
    run(WINDS "faults: [{at: 30s, stop: n3, grace: 1m}, {at: 30001ms, pause: n3}]");
    expect_period(0, WORK_WIND_DOWN, 20 * SECOND, WORK_END_ON_TIME);
    cr_expect_eq(running_metric(&r, "stale_writes"), 0);
}

Test(work, a_process_that_exits_by_itself_has_no_wind_down)
{
    run(HEAD "algorithm: lease\nlease: {on_loss: exit}\n" LOAD(
        "wind_down: 20s") "faults: [{at: 20s, isolate: leader}]");
    cr_expect_eq(result->leadership_count, 2);
    cr_expect_eq(result->work_period_count, 0);
}

Test(work, a_win_during_the_wind_down_needs_no_warm_up)
{
    run("campaigns: manual\n"
        "faults: [{at: 1s, campaign: n1}, {at: 20s, for: 2s, isolate: n1},\n"
        "  {at: 25s, campaign: n1}]\n" RAFT LOAD("warm_up: 5s, wind_down: 20s, guard: none"));
    cr_assert_eq(result->work_period_count, 2);
    cr_expect_eq(result->work_periods[1].end_reason, WORK_END_WIN);
    cr_expect_eq(result->outages[1].end, result->leaderships[1].begin);
}

/* ---- With random faults ---------------------------------------------------------------------- */

static bool is_in_leadership(const struct work_row *row, sim_ns at)
{
    for (uint32_t i = 0; i < result->leadership_count; i++) {
        const struct leadership_row *l = &result->leaderships[i];
        if (l->node == row->node && l->begin <= at && at < l->end)
            return true;
    }
    return false;
}

static bool periods_agree_with_roles(void)
{
    sim_ns free_from[3] = {0};
    for (uint32_t i = 0; i < result->work_period_count; i++) {
        const struct work_row *row = &result->work_periods[i];
        const bool has_role = row->state != WORK_WIND_DOWN;
        const bool fits = is_in_leadership(row, row->begin) == has_role
                          && is_in_leadership(row, row->end - 1) == has_role;
        if (row->begin < free_from[row->node] || row->end <= row->begin
            || (row->fault != 0) != (row->state == WORK_HANG)
            || (!fits && !r.scenario->algorithm->machine_keeps_office))
            return false;
        free_from[row->node] = row->end;
    }
    return true;
}

/* Returns the states of the periods that occurred, as bits. */
static uint32_t run_with_chaos(const char *algorithm, const char *transport, const char *guard)
{
    const struct override overrides[]
        = {{"algorithm", algorithm}, {"network.transport", transport}, {"workload.guard", guard}};
    uint32_t states = 0;
    running_open(
        &r,
        "duration: 2m\nsettle: 2m\ncluster: {nodes: 3}\nalgorithm: raft\n" LOAD(
            "warm_up: 0s..6s, wind_down: 0s..8s, watchdog: 5s, restart_after: 3s") "faults: "
                                                                                   "[{when: any "
                                                                                   "leads, chance: "
                                                                                   "30%, "
                                                                                   "while_leading: "
                                                                                   "true, busy: "
                                                                                   "it, delay: "
                                                                                   "0s..4s}]\n"
                                                                                   "chaos: "
                                                                                   "{faults: 20, "
                                                                                   "kinds: [hang, "
                                                                                   "busy, crash, "
                                                                                   "kill, stop, "
                                                                                   "pause, "
                                                                                   "isolate, "
                                                                                   "duplicate]}",
        overrides, 3);
    const uint64_t first_hash = running_run(&r, 1)->trace_hash;
    for (uint64_t seed = 10; seed >= 1; seed--) {
        result = running_run(&r, seed);
        running_assert_safe(&r);
        cr_assert(result->status == WORLD_ENDED && periods_agree_with_roles(), "%s, %s, seed %u",
                  algorithm, transport, (unsigned) seed);
        for (uint32_t i = 0; i < result->work_period_count; i++)
            states |= 1u << result->work_periods[i].state;
    }
    cr_expect_eq(result->trace_hash, first_hash, "%s: a run depends on earlier ones", algorithm);
    finish();
    return states;
}

Test(work, every_algorithm_keeps_its_invariants_under_all_keys_and_random_faults)
{
    for (const struct algorithm *const *a = algorithms; *a != NULL; a++) {
        if (facts_of(*a)->holds_one_election)
            continue;
        uint32_t states = run_with_chaos((*a)->name, "datagram", "none");
        states |= run_with_chaos((*a)->name, "tcp", "auto");
        cr_expect_eq(states, 1u << WORK_WARM_UP | 1u << WORK_HANG | 1u << WORK_WIND_DOWN, "%s",
                     (*a)->name);
    }
}
