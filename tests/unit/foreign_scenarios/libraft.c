/* The C Raft library in whole scenarios. */
#include <criterion/criterion.h>

#include "analysis/program/foreign/libraft.h"
#include "scenarios/language/read/catalog.h"
#include "tests/tools/checks/sample.h"
#include "tests/unit/foreign_scenarios/any_library.h"

static struct running r;

static void open(void)
{
    libraft_use_heaps();
    cr_assert_eq(catalog_add(&libraft_algorithm), CATALOG_ADDED);
}

TestSuite(libraft, .init = open);

#define CLUSTER FIVE_SERVERS("libraft")

Test(libraft, elects_and_elects_again_after_a_crash)
{
    elects_again_after_a_crash(&r, CLUSTER "faults: [{at: 10s, for: 5s, crash: leader}]\n");
}

Test(libraft, lives_through_every_kind_of_fault)
{
    lives_through_every_kind_of_fault(
        &r, "libraft\nlibraft: {election_timeout: 150ms, heartbeat_timeout: 50ms}");
}

/* The process waits for each write. Both the candidate and the voter write first the term and then
 * the vote. */
Test(libraft, term_and_vote_are_written_one_after_the_other)
{
    running_open(&r,
                 "duration: 5s\ncluster: {nodes: 3}\nalgorithm: libraft\n"
                 "network: {latency: 1ms}\ndisk: {sync: 5ms}\n",
                 NULL, 0);
    const struct election_row *first = running_run(&r, 1)->elections;
    cr_expect_eq(first->decided - first->started, 22 * MILLISECOND);
    running_close(&r);
}

Test(libraft, a_lone_server_leads)
{
    a_lone_server_leads(&r, "libraft");
}

Test(libraft, hands_leadership_over_within_a_few_messages)
{
    hands_over_to_n3_within_a_few_messages(
        &r, CLUSTER "faults: [{at: 10s, transfer: n2}, {at: 12s, transfer: n3}]\n");
}

Test(libraft, the_same_seed_gives_the_same_run)
{
    static const char *const hard = CLUSTER "chaos: {faults: 60, for: timeouts}\n"
                                            "disk: {sync: \"uniform(1ms, 30ms)\"}\n"
                                            "clock: {drift: 500ppm}\n";
    struct running other;
    running_open(&r, hard, NULL, 0);
    running_open(&other, hard, NULL, 0);
    running_run(&other, 99); /* an earlier run makes no difference */
    for (uint64_t seed = 1; seed <= 20; seed++) {
        uint64_t hash = running_run(&r, seed)->trace_hash;
        cr_assert_eq(running_run(&other, seed)->trace_hash, hash, "seed %d", (int) seed);
    }
    running_close(&r);
    running_close(&other);
}

static void expect_broken(const char *path, uint32_t property, node_id node, uint64_t term)
{
    running_open_file(&r, path, "libraft", NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    const struct violation_row *broken = result->violations;
    const struct violation_row *end = broken + result->violation_count;
    while (broken < end && (!broken->promised || broken->property != property))
        broken++;
    cr_assert_lt(broken, end);
    cr_expect_eq(broken->node, node);
    cr_expect_eq(broken->term, term);
    running_close(&r);
}

/* The next leader shows the loss, because it does not have the entry. */
static void expect_a_committed_entry_is_lost(const char *path, node_id winner, uint64_t term)
{
    expect_broken(path, LEADER_COMPLETENESS, winner, term);
}

/* canonical/raft issue 220. Raft paper, figure 8. */
Test(libraft, loses_an_entry_of_an_old_term_that_it_has_committed_by_counting)
{
    expect_a_committed_entry_is_lost("scenarios/real/commit-by-counting.yaml", 4, 11);
}

Test(libraft, counts_what_a_follower_does_not_have_and_loses_it)
{
    expect_a_committed_entry_is_lost("scenarios/real/answer-for-another-log.yaml", 2, 6);
}

/* Raft paper, section 5.2: a server votes once in a term. A failed transfer does not change
 * that. */
Test(libraft, votes_twice_after_a_transfer_that_failed_and_has_two_leaders)
{
    expect_broken("scenarios/real/two-leaders-of-a-term.yaml", ELECTION_SAFETY, 2, 4);
}

/* canonical/raft pull request 281. openraft issue 1796. */
Test(libraft, with_pre_vote_finds_no_leader_where_the_longer_log_has_the_lower_term)
{
    const char *const variants[] = {"raft", "libraft", "libraft without pre-vote"};
    for (int i = 0; i < 3; i++) {
        running_open_file(&r, "scenarios/real/pre-vote-that-tells-no-term.yaml", variants[i], NULL,
                          0);
        const struct run_result *result = running_run(&r, 1);
        bool leads
            = result->leaderships[result->leadership_count - 1].end_reason == LEADERSHIP_RUN_ENDED;
        cr_expect_eq(leads, i != 1, "%s", variants[i]);
        running_close(&r);
    }
}

Test(libraft, keeps_its_invariants_in_the_swarm)
{
    running_open_file(&r, "scenarios/swarm.yaml", NULL, &(struct override){"algorithm", "libraft"},
                      1);
    for (uint64_t seed = 1; seed <= sample_size(300); seed++) {
        running_run(&r, seed);
        running_assert_safe(&r);
    }
    running_close(&r);
}

Test(libraft, describes_each_technique)
{
    describes_each_technique(&libraft_algorithm);
}
