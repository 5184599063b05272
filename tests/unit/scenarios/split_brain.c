/* Which overlaps and stale writes are split brain, and which are only a handover. */
#include <criterion/criterion.h>

#include "tests/unit/scenarios/running.h"

static struct running r;
static const struct run_result *result;

#define BULLY "algorithm: bully\ncluster: {nodes: 3}\nduration: 1m\n"
#define LEASE "algorithm: lease\ncluster: {nodes: 3}\nduration: 2m\n"

static void finish(void)
{
    if (result != NULL)
        running_close(&r);
    result = NULL;
}

TestSuite(split_brain, .fini = finish);

static double incidents(const char *yaml)
{
    finish();
    running_open(&r, yaml, NULL, 0);
    result = running_run(&r, 1);
    return running_metric(&r, "split_brain");
}

static bool is_only_handover(const char *yaml)
{
    return incidents(yaml) == 0 && result->overlap_count > 0;
}

/* ---- Links ----------------------------------------------------------------------------------- */

#define RESUMED_HOLDER(link)                                                                       \
    LEASE "failure_timeout: 5s\nfaults: [{at: 21s, for: 12s, pause: leader}]\n"                    \
          "network: {latency: 1ms, links: [" link "]}\n"
#define MEMBERS "from: [n1, n2, n3], to: [n1, n2, n3]"
#define ALL_SLOW "{from: all, to: all, latency: 400ms}"

Test(split_brain, with_a_store_only_the_links_to_the_store_matter)
{
    cr_expect_eq(incidents(RESUMED_HOLDER("")), 1);
    cr_expect_eq(incidents(RESUMED_HOLDER("{" MEMBERS ", latency: 400ms}")), 1);
    cr_expect(is_only_handover(RESUMED_HOLDER(ALL_SLOW ", {" MEMBERS ", latency: 1ms}")));
    cr_expect(is_only_handover(RESUMED_HOLDER(ALL_SLOW ", {" MEMBERS ", loss: 100%}")));
}

/* n3 returns at 20 s, and takes over from n2. */
#define TAKEOVER(link, fault)                                                                      \
    BULLY "failure_timeout: 5s\nnetwork: {latency: 1ms, links: [" link "]}\n"                      \
          "faults: [{at: 5s, for: 15s, crash: n3}" fault "]\n"
#define LATENCY_FAULT ", {at: 19s, for: 5s, latency: 100ms}"

Test(split_brain, without_a_store_only_the_configured_link_between_the_leaders_matters)
{
    cr_expect(is_only_handover(TAKEOVER("", "")));
    cr_expect(is_only_handover(TAKEOVER("{between: [n2, n3], latency: 100ms}", "")));
    cr_expect_eq(incidents(TAKEOVER("", LATENCY_FAULT)), 1);
    cr_expect_eq(incidents(TAKEOVER("{between: [n1, n2], latency: 100ms}", LATENCY_FAULT)), 1);
}

/* ---- Pieces ---------------------------------------------------------------------------------- */

Test(split_brain, the_overlaps_of_the_same_two_leaderships_add_up)
{
    const double count = incidents(LEASE "network: {transport: datagram}\n"
                                         "faults: [{at: 20s, for: 40s, pause: n3},\n"
                                         "  {at: 10s, every: 100ms, for: 50ms, pause: n3}]\n");
    cr_expect_gt(result->overlap_count, 1);
    cr_expect_eq(count, result->overlap_count);
}

Test(split_brain, repeated_takeovers_between_the_same_two_nodes_do_not_add_up)
{
    cr_expect_eq(incidents(BULLY "faults: [{at: 2s, every: 2s, for: 1s, crash: n3}]\n"), 0);
    cr_expect_gt(result->overlap_count, 20);
}

/* ---- Writes and guards ----------------------------------------------------------------------- */

Test(split_brain, a_stale_write_is_excused_by_its_own_duration_and_not_by_the_longest_possible)
{
    cr_expect_eq(incidents(BULLY "workload: {interval: 100ms, duration: 'lognormal(200ms, 1)'}\n"
                                 "faults: [{at: 20s, for: 20s, pause: leader}]\n"),
                 1);
    cr_expect_eq(incidents(TAKEOVER("", "") "workload: {interval: 100ms, duration: 1s..3s}\n"), 0);
    cr_expect_gt(running_metric(&r, "stale_writes"), 0);
}

Test(split_brain, fencing_does_not_excuse_leaders_with_the_same_token)
{
    cr_expect_eq(incidents(BULLY "workload: {interval: 10s, guard: fencing}\n"
                                 "faults: [{when: n3 sends Heartbeat, at: 15s, until: 16s, "
                                 "for: 8999ms, isolate: all}]\n"),
                 1);
    cr_assert_eq(result->stale_write_count, 1);
    cr_expect(result->stale_writes[0].is_late);
}

Test(split_brain, fencing_excuses_different_tokens_however_slow_the_first_write_is)
{
    cr_expect(is_only_handover("algorithm: raft\nraft: {replication: false}\n"
                               "cluster: {nodes: 3}\nduration: 1m\n"
                               "workload: {interval: 100ms, duration: 200ms, guard: fencing}\n"
                               "faults: [{at: 20s, for: 10s, isolate: leader}]\n"));
}

#define ISOLATED(keys)                                                                             \
    BULLY "failure_timeout: 5s\nfaults: [{at: 20s, isolate: n1}]\n"                                \
          "workload: {interval: 1s, " keys "}\n"

Test(split_brain, a_leader_whose_writes_the_majority_rejects_is_only_stale_under_any_guard)
{
    cr_expect_eq(incidents(ISOLATED("guard: none")), 1);
    cr_expect_eq(incidents(ISOLATED("guard: none, acknowledged_by: majority")), 0);
    cr_expect_eq(incidents(ISOLATED("guard: fencing, acknowledged_by: majority")), 0);
    cr_expect_lt(running_metric(&r, "effective_split_brain_time"), 1);
    cr_expect_gt(running_metric(&r, "leader_overlap_time"), 20);
}

/* n1 begins to lead at about 24 s. */
Test(split_brain, a_write_that_is_paused_across_the_election_of_a_rejected_rival_is_not_late)
{
    cr_expect_eq(incidents(BULLY "failure_timeout: 5s\n"
                                 "workload: {interval: 100ms, duration: 200ms, guard: none,\n"
                                 "           acknowledged_by: majority}\n"
                                 "faults: [{at: 20s, isolate: n1},\n"
                                 "         {at: 23500ms, for: 2s, pause: n3}]\n"),
                 0);
    cr_expect_gt(running_metric(&r, "stale_writes"), 0);
}

#define PAUSED_WRITER(fault)                                                                       \
    "algorithm: raft\nraft: {replication: false}\ncluster: {nodes: 3}\nduration: 1m\n"             \
    "workload: {interval: 100ms, duration: 200ms, guard: none}\n"                                  \
    "faults: [{at: 10050ms, for: 20s, pause: leader}" fault "]\n"

Test(split_brain, a_late_write_counts_from_the_first_successor_and_not_from_the_last)
{
    cr_expect_eq(incidents(PAUSED_WRITER("")), 1);
    cr_expect_eq(incidents(PAUSED_WRITER(", {at: 29900ms, transfer: follower}")), 1);
    cr_expect_eq(result->leadership_count, 3);
}
