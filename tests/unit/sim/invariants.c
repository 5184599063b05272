/* A script breaks each property on purpose, and Conclave must find that. It must find nothing if
 * the property holds. */
#include <criterion/criterion.h>
#include <string.h>

#include "tests/unit/sim/declaring.h"

#define VOTES_FOR_1                                                                                \
    {90 * MS, 0, TOY_VOTE, 1, 0},                                                                  \
    {                                                                                              \
        95 * MS, 1, TOY_VOTE, 1, 0                                                                 \
    }

Test(invariants, two_leaders_of_one_term_break_election_safety)
{
    init(3, ELECTION_SAFETY);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_LEAD, 1, 0}, {200 * MS, 1, TOY_LEAD, 1, 0});
    toy_run(&t);
    cr_assert_eq(broken(ELECTION_SAFETY), 1);
    toy_close(&t);
}

Test(invariants, a_second_leader_of_a_term_is_found_however_many_have_led_since)
{
    enum { TERMS = 600 };
    static struct toy_action script[TERMS + 1];
    for (uint32_t k = 0; k < TERMS; k++)
        script[k] = (struct toy_action){(k + 1) * MS, 0, TOY_LEAD, k + 1, 0};
    script[TERMS] = (struct toy_action){700 * MS, 1, TOY_LEAD, 2, 0};
    init(3, ELECTION_SAFETY);
    toy_script(&t, script, TERMS + 1);
    toy_run(&t);
    cr_assert_eq(broken(ELECTION_SAFETY), 1);
    toy_close(&t);
}

Test(invariants, a_leader_that_goes_on_into_a_later_term_leads_in_it)
{
    init(3, ELECTION_SAFETY);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_LEAD, 1, 0}, {110 * MS, 0, TOY_VOTE, 2, 1},
                  {200 * MS, 1, TOY_LEAD, 2, 0});
    toy_run(&t);
    cr_assert_eq(broken(ELECTION_SAFETY), 1);
    toy_close(&t);
}

Test(invariants, a_node_that_follows_a_node_without_leadership_breaks_leader_of_term)
{
    init(3, LEADER_OF_TERM);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_LEAD, 1, 0}, {110 * MS, 1, TOY_FOLLOW, 1, 0},
                  {120 * MS, 2, TOY_FOLLOW, 1, 1});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_OF_TERM), 1);
    toy_close(&t);
}

Test(invariants, leaders_of_different_terms_break_nothing)
{
    init(3, ELECTION_SAFETY);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_LEAD, 1, 0}, {200 * MS, 1, TOY_LEAD, 2, 0});
    toy_run(&t);
    cr_assert_eq(broken(ELECTION_SAFETY), 0);
    toy_close(&t);
}

Test(invariants, a_cut_excuses_no_second_leader_of_a_term)
{
    init(3, ELECTION_SAFETY);
    declaring.assumptions = ASSUMES_SYNCHRONY | ASSUMES_NO_PAUSE;
    toy_fault(&t, "isolate", 50 * MS, 500 * MS, 0);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_LEAD, 1, 0}, {200 * MS, 1, TOY_LEAD, 1, 0});
    toy_run(&t);
    cr_assert_eq(broken(ELECTION_SAFETY), 1);
    toy_close(&t);
}

Test(invariants, a_property_without_a_guarantee_is_measured_but_breaks_nothing)
{
    init(3, 0);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_LEAD, 1, 0}, {200 * MS, 1, TOY_LEAD, 1, 0});
    toy_run(&t);
    cr_assert_eq(broken(ELECTION_SAFETY), 0);
    cr_assert_gt(t.result->violation_count, 0);
    toy_close(&t);
}

Test(invariants, properties_without_a_guarantee_leave_room_for_a_violation)
{
    enum { TERMS = 1100 };
    static struct toy_action script[TERMS + 1];
    for (uint32_t k = 0; k < TERMS;
         k++) /* nobody votes, so each leader lacks a quorum, which is no invariant here */
        script[k] = (struct toy_action){(k + 1) * MS / 2, 0, TOY_LEAD, k + 1, 0};
    script[TERMS] = (struct toy_action){600 * MS, 1, TOY_LEAD, TERMS, 0};
    init(3, ELECTION_SAFETY);
    toy_script(&t, script, TERMS + 1);
    toy_run(&t);
    cr_assert_gt(t.result->violation_count, 1000);
    cr_assert_eq(broken(ELECTION_SAFETY), 1);
    toy_close(&t);
}

Test(invariants, a_second_vote_in_a_term_is_found_across_a_restart)
{
    init(3, VOTE_ONCE);
    toy_fault(&t, "crash", 150 * MS, 10 * MS, 0);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_VOTE, 1, 1}, {200 * MS, 0, TOY_VOTE, 1, 2});
    toy_run(&t);
    cr_assert_eq(broken(VOTE_ONCE), 1);
    toy_close(&t);
}

Test(invariants, a_second_vote_is_found_although_one_of_a_later_term_came_between)
{
    init(3, VOTE_ONCE);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_VOTE, 4, 1}, {110 * MS, 0, TOY_VOTE, 5, 1},
                  {120 * MS, 0, TOY_VOTE, 4, 1}, {130 * MS, 0, TOY_VOTE, 4, 2});
    toy_run(&t);
    cr_assert_eq(broken(VOTE_ONCE), 1);
    toy_close(&t);
}

Test(invariants, the_same_vote_again_is_no_second_one)
{
    init(3, VOTE_ONCE);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_VOTE, 1, 1}, {200 * MS, 0, TOY_VOTE, 1, 1});
    toy_run(&t);
    cr_assert_eq(broken(VOTE_ONCE), 0);
    toy_close(&t);
}

Test(invariants, a_wiped_disk_excuses_a_second_vote)
{
    init(3, VOTE_ONCE);
    toy_fault(&t, "wipe", 150 * MS, 0, 0);
    TOY_SCRIPT_OF(&t, {90 * MS, 0, TOY_PERSIST, 0, 0}, {100 * MS, 0, TOY_VOTE, 1, 1},
                  {200 * MS, 0, TOY_VOTE, 1, 2});
    toy_run(&t);
    cr_assert_eq(broken(VOTE_ONCE), 0);
    toy_close(&t);
}

Test(invariants, a_majority_counts_in_a_term_to_which_the_candidate_has_returned)
{
    init(3, LEADER_HAS_QUORUM);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_VOTE, 5, 1}, {200 * MS, 0, TOY_VOTE, 1, 0},
                  {210 * MS, 2, TOY_VOTE, 1, 0}, {220 * MS, 0, TOY_LEAD, 1, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_HAS_QUORUM), 0);
    toy_close(&t);
}

Test(invariants, the_wipe_of_an_empty_disk_excuses_no_second_vote)
{
    init(3, VOTE_ONCE);
    toy_fault(&t, "wipe", 150 * MS, 0, 0);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_VOTE, 1, 1}, {200 * MS, 0, TOY_VOTE, 1, 2});
    toy_run(&t);
    cr_assert_eq(broken(VOTE_ONCE), 1);
    toy_close(&t);
}

/* The loss of the disk shows only when the node starts again. */
Test(invariants, a_disk_that_is_wiped_while_its_node_is_down_excuses_a_second_vote)
{
    init(3, VOTE_ONCE);
    toy_fault(&t, "crash", 150 * MS, 30 * MS, 0);
    toy_fault(&t, "wipe", 160 * MS, 0, 0);
    TOY_SCRIPT_OF(&t, {90 * MS, 0, TOY_PERSIST, 0, 0}, {100 * MS, 0, TOY_VOTE, 1, 1},
                  {200 * MS, 0, TOY_VOTE, 1, 2});
    toy_run(&t);
    cr_assert_eq(broken(VOTE_ONCE), 0);
    toy_close(&t);
}

Test(invariants, a_disk_that_lies_excuses_a_second_vote_only_after_a_restart)
{
    for (int restarts = 0; restarts < 2; restarts++) {
        init(3, VOTE_ONCE);
        t.scenario.disk_lie = UINT64_C(1) << 32;
        if (restarts)
            toy_fault(&t, "crash", 150 * MS, 10 * MS, 0);
        TOY_SCRIPT_OF(&t, {90 * MS, 0, TOY_PERSIST, 0, 0}, {100 * MS, 0, TOY_VOTE, 1, 1},
                      {200 * MS, 0, TOY_VOTE, 1, 2});
        toy_run(&t);
        cr_assert_eq(broken(VOTE_ONCE), !restarts);
        toy_close(&t);
    }
}

Test(invariants, a_leader_needs_distinct_voters_of_a_majority)
{
    init(3, LEADER_HAS_QUORUM);
    TOY_SCRIPT_OF(&t, VOTES_FOR_1, {100 * MS, 0, TOY_LEAD, 1, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_HAS_QUORUM), 0);
    toy_close(&t);
    init(5, LEADER_HAS_QUORUM);
    TOY_SCRIPT_OF(&t, VOTES_FOR_1, {96 * MS, 1, TOY_VOTE, 1, 0}, {97 * MS, 1, TOY_VOTE, 1, 0},
                  {100 * MS, 0, TOY_LEAD, 1, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_HAS_QUORUM), 1);
    toy_close(&t);
}

Test(invariants, votes_of_an_earlier_term_do_not_count)
{
    init(3, LEADER_HAS_QUORUM);
    TOY_SCRIPT_OF(&t, VOTES_FOR_1, {98 * MS, 0, TOY_VOTE, 2, 0}, {100 * MS, 0, TOY_LEAD, 2, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_HAS_QUORUM), 1);
    toy_close(&t);
}

Test(invariants, weights_decide_what_a_majority_is)
{
    static const uint32_t weights[] = {3, 1, 1, 1, 1};
    init(5, LEADER_HAS_QUORUM);
    t.scenario.weights = weights;
    TOY_SCRIPT_OF(&t, VOTES_FOR_1, {100 * MS, 0, TOY_LEAD, 1, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_HAS_QUORUM), 0);
    toy_close(&t);
}

#define VOTES_FOR_3_IN_2                                                                           \
    {190 * MS, 2, TOY_VOTE, 2, 2}, {192 * MS, 3, TOY_VOTE, 2, 2},                                  \
    {                                                                                              \
        194 * MS, 4, TOY_VOTE, 2, 2                                                                \
    }

Test(invariants, a_majority_by_number_is_one_where_nobody_weighs_votes)
{
    static const uint32_t weights[] = {3, 1, 1, 1, 1};
    init(5, LEADER_HAS_QUORUM);
    t.scenario.weights = weights;
    TOY_SCRIPT_OF(&t, VOTES_FOR_3_IN_2, {200 * MS, 2, TOY_LEAD, 2, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_HAS_QUORUM), 0);
    toy_close(&t);
}

/* By weight, n1 and n2 are a majority: four of seven. By number, n3, n4 and n5 are one. These two
 * majorities have no common node. */
Test(invariants, a_majority_by_number_after_one_by_weight_breaks_leader_has_quorum)
{
    static const uint32_t weights[] = {3, 1, 1, 1, 1};
    init(5, LEADER_HAS_QUORUM);
    t.scenario.weights = weights;
    TOY_SCRIPT_OF(&t, VOTES_FOR_1, {100 * MS, 0, TOY_LEAD, 1, 0}, VOTES_FOR_3_IN_2,
                  {200 * MS, 2, TOY_LEAD, 2, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_HAS_QUORUM), 1);
    toy_close(&t);
}

Test(invariants, a_term_that_goes_back_is_found)
{
    init(3, TERM_MONOTONIC);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_STAND, 5, 0}, {200 * MS, 0, TOY_STAND, 4, 0});
    toy_run(&t);
    cr_assert_eq(broken(TERM_MONOTONIC), 1);
    toy_close(&t);
}

/* Node 0 leads in term 1 and commits up to index 10. Node 1 leads in term 3 and commits up to index
 * 20. */
#define COMMITTED_BY_0_AND_1                                                                       \
    {100 * MS, 0, TOY_LEAD, 1, 0}, {110 * MS, 0, TOY_COMMIT, 1, 10},                               \
        {200 * MS, 1, TOY_LEAD, 3, 0}, {210 * MS, 1, TOY_COMMIT, 3, 15},                           \
    {                                                                                              \
        220 * MS, 1, TOY_COMMIT, 3, 20                                                             \
    }

/* How often two more actions, after those above, break state_machine_safety. */
static uint32_t broken_by(struct toy_action first, struct toy_action second)
{
    init(3, STATE_MACHINE_SAFETY);
    TOY_SCRIPT_OF(&t, COMMITTED_BY_0_AND_1, first, second);
    toy_run(&t);
    uint32_t count = broken(STATE_MACHINE_SAFETY);
    toy_close(&t);
    return count;
}

Test(invariants, a_server_that_lags_and_commits_the_same_entries_breaks_nothing)
{
    cr_assert_eq(broken_by((struct toy_action){300 * MS, 2, TOY_COMMIT, 1, 8},
                           (struct toy_action){310 * MS, 2, TOY_COMMIT, 3, 17}),
                 0);
    cr_assert_eq(broken_by((struct toy_action){300 * MS, 2, TOY_COMMIT, 2, 12},
                           (struct toy_action){310 * MS, 2, TOY_COMMIT, 3, 20}),
                 0, "entries of a term whose leader committed nothing may lie in between");
}

/* scylladb issue 9965 */
Test(invariants, a_server_that_commits_an_entry_of_an_earlier_term_at_an_index_is_found)
{
    cr_assert_eq(broken_by((struct toy_action){300 * MS, 2, TOY_COMMIT, 1, 17},
                           (struct toy_action){310 * MS, 2, TOY_COMMIT, 1, 17}),
                 1);
    cr_assert_eq(broken_by((struct toy_action){300 * MS, 2, TOY_COMMIT, 1, 15},
                           (struct toy_action){310 * MS, 2, TOY_COMMIT, 3, 20}),
                 1);
}

Test(invariants, a_later_term_before_what_an_earlier_one_has_committed_is_found)
{
    cr_assert_eq(broken_by((struct toy_action){300 * MS, 2, TOY_COMMIT, 2, 9},
                           (struct toy_action){310 * MS, 2, TOY_COMMIT, 3, 20}),
                 1);
    cr_assert_eq(broken_by((struct toy_action){300 * MS, 2, TOY_COMMIT, 2, 12},
                           (struct toy_action){310 * MS, 2, TOY_COMMIT, 3, 12}),
                 1, "what a third server showed first");
}

Test(invariants, no_server_may_commit_an_entry_that_no_leader_has_committed)
{
    cr_assert_eq(broken_by((struct toy_action){300 * MS, 2, TOY_COMMIT, 3, 21},
                           (struct toy_action){310 * MS, 2, TOY_COMMIT, 3, 21}),
                 1);
    cr_assert_eq(broken_by((struct toy_action){300 * MS, 2, TOY_COMMIT, 0, 21},
                           (struct toy_action){310 * MS, 2, TOY_COMMIT, 0, 20}),
                 1, "one whose terms are not known");
}

Test(invariants, a_commit_in_the_last_step_of_a_leader_counts)
{
    cr_assert_eq(broken_by((struct toy_action){300 * MS, 1, TOY_COMMIT_AND_STOP, 3, 25},
                           (struct toy_action){310 * MS, 2, TOY_COMMIT, 3, 25}),
                 0);
}

Test(invariants, a_former_leader_may_still_show_the_entries_that_it_committed)
{
    init(3, STATE_MACHINE_SAFETY);
    TOY_SCRIPT_OF(&t, COMMITTED_BY_0_AND_1, {300 * MS, 1, TOY_STEP_DOWN, 3, 1},
                  {310 * MS, 1, TOY_COMMIT, 3, 25}, {320 * MS, 2, TOY_COMMIT, 3, 26});
    toy_run(&t);
    cr_assert_eq(broken(STATE_MACHINE_SAFETY), 1, "only who never led in that term");
    toy_close(&t);
}

Test(invariants, after_a_restart_a_server_commits_what_others_have_committed)
{
    init(3, STATE_MACHINE_SAFETY);
    toy_fault(&t, "crash", 250 * MS, 10 * MS, 1);
    TOY_SCRIPT_OF(&t, COMMITTED_BY_0_AND_1, {300 * MS, 1, TOY_COMMIT, 1, 10},
                  {310 * MS, 1, TOY_COMMIT, 1, 16});
    toy_run(&t);
    cr_assert_eq(broken(STATE_MACHINE_SAFETY), 1);
    toy_close(&t);
}

/* Figure 8 of the Raft paper, up to (c). Node 0 writes entry 2 in term 2, and node 1 gets it. Node
 * 4 leads in term 3 and writes another entry 2. Node 0 leads again in term 4 and sends its old
 * entry 2 to node 2. Then three of five nodes have this entry, and node 0 takes it as committed. */
#define COMMITTED_BY_COUNTING                                                                      \
    {90 * MS, 0, TOY_LOG, 1, 1}, {91 * MS, 1, TOY_LOG, 1, 1}, {92 * MS, 2, TOY_LOG, 1, 1},         \
        {93 * MS, 4, TOY_LOG, 1, 1}, {100 * MS, 0, TOY_LEAD, 2, 0}, {101 * MS, 0, TOY_LOG, 2, 2},  \
        {110 * MS, 1, TOY_LOG, 2, 2}, {120 * MS, 0, TOY_STEP_DOWN, 2, 0},                          \
        {200 * MS, 4, TOY_LEAD, 3, 0}, {201 * MS, 4, TOY_LOG, 3, 2},                               \
        {220 * MS, 4, TOY_STEP_DOWN, 3, 0}, {300 * MS, 0, TOY_LEAD, 4, 0},                         \
        {301 * MS, 0, TOY_LOG, 4, 3}, {310 * MS, 2, TOY_LOG, 2, 2},                                \
    {                                                                                              \
        320 * MS, 0, TOY_COMMIT, 2, 2                                                              \
    }

Test(invariants, a_committed_entry_that_a_later_term_hides_and_its_leader_lacks_is_found)
{
    init(5, LEADER_COMPLETENESS);
    TOY_SCRIPT_OF(&t, COMMITTED_BY_COUNTING, {330 * MS, 0, TOY_STEP_DOWN, 4, 0},
                  {400 * MS, 4, TOY_LEAD, 5, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_COMPLETENESS), 1, "(d): it overwrites what was committed");
    cr_assert_eq(first_broken(LEADER_COMPLETENESS)->node, 4);
    cr_assert_eq(first_broken(LEADER_COMPLETENESS)->term, 5);
    toy_close(&t);
}

Test(invariants, an_entry_committed_by_counting_that_all_winners_have_is_no_violation)
{
    init(5, LEADER_COMPLETENESS);
    TOY_SCRIPT_OF(&t, COMMITTED_BY_COUNTING, {325 * MS, 1, TOY_LOG, 4, 3},
                  {330 * MS, 0, TOY_STEP_DOWN, 4, 0}, {400 * MS, 1, TOY_LEAD, 5, 0},
                  {410 * MS, 1, TOY_STEP_DOWN, 5, 0}, {500 * MS, 2, TOY_LEAD, 6, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_COMPLETENESS), 0, "(e); and one whose log ends with it");
    toy_close(&t);
}

Test(invariants, a_leader_that_was_elected_before_an_older_entry_was_committed_may_lack_it)
{
    init(5, LEADER_COMPLETENESS);
    TOY_SCRIPT_OF(&t, COMMITTED_BY_COUNTING, {330 * MS, 0, TOY_STEP_DOWN, 4, 0},
                  {400 * MS, 4, TOY_LEAD, 4, 0});
    toy_run(&t);
    cr_assert_eq(broken(LEADER_COMPLETENESS), 0);
    toy_close(&t);
}

/* What happens after the commit of figure 8: node 1 leads in term 5, node 2 in term 6, and node 3
 * in term 8. Each has the log of the leader before and adds one entry. The log of node 1 ends with
 * the entry `index` of this term. */
static uint32_t broken_by_successors_of(uint64_t term, uint32_t index)
{
    init(5, LEADER_COMPLETENESS);
    TOY_SCRIPT_OF(&t, COMMITTED_BY_COUNTING, {330 * MS, 0, TOY_STEP_DOWN, 4, 0},
                  {390 * MS, 1, TOY_LOG, term, index}, {400 * MS, 1, TOY_LEAD, 5, 0},
                  {401 * MS, 1, TOY_LOG, 5, index + 1}, {402 * MS, 1, TOY_STEP_DOWN, 5, 0},
                  {490 * MS, 2, TOY_LOG, 5, index + 1}, {500 * MS, 2, TOY_LEAD, 6, 0},
                  {501 * MS, 2, TOY_LOG, 6, index + 2}, {502 * MS, 2, TOY_STEP_DOWN, 6, 0},
                  {590 * MS, 3, TOY_LOG, 6, index + 2}, {600 * MS, 3, TOY_LEAD, 8, 0});
    toy_run(&t);
    uint32_t count = broken(LEADER_COMPLETENESS);
    toy_close(&t);
    return count;
}

Test(invariants, the_entries_of_a_log_are_known_through_the_terms_of_several_leaders)
{
    cr_assert_eq(broken_by_successors_of(4, 3), 0, "all have it");
    cr_assert_eq(broken_by_successors_of(2, 2), 0, "it is their last of before");
    cr_assert_eq(broken_by_successors_of(3, 2), 3, "each of the three lacks it");
    cr_assert_eq(broken_by_successors_of(1, 1), 3, "and the one before, too");
}

Test(invariants, without_a_known_leader_the_entries_of_a_log_are_not_known)
{
    cr_assert_eq(broken_by_successors_of(7, 9), 0);
}

/* Node 0 gets votes in term 1, and votes for itself in term 2. It crashes during the write of this
 * vote, or after it. Then it leads with the votes of term 1. */
static uint32_t led_by_votes_from_before_a_crash(sim_ns crash_at)
{
    init(3, LEADER_HAS_QUORUM);
    t.scenario.disk_sync.a = 50 * MS;
    toy_fault(&t, "crash", crash_at, 10 * MS, 0);
    TOY_SCRIPT_OF(&t, VOTES_FOR_1, {200 * MS, 0, TOY_PERSIST, 2, 0}, {201 * MS, 0, TOY_VOTE, 2, 0},
                  {202 * MS, 2, TOY_VOTE, 2, 0}, {280 * MS, 0, TOY_FOLLOW, 2, NODE_NONE},
                  {290 * MS, 2, TOY_VOTE, 3, 0}, {400 * MS, 0, TOY_LEAD, 1, 0});
    toy_run(&t);
    uint32_t count = broken(LEADER_HAS_QUORUM);
    toy_close(&t);
    return count;
}

Test(invariants, a_vote_that_a_crash_undoes_does_not_undo_those_before_it)
{
    cr_assert_eq(led_by_votes_from_before_a_crash(220 * MS), 0);
    cr_assert_eq(led_by_votes_from_before_a_crash(300 * MS), 1, "one that it does not undo does");
}

Test(invariants, a_second_vote_is_found_although_a_crash_undid_one_of_a_later_term)
{
    init(3, VOTE_ONCE);
    t.scenario.disk_sync.a = 50 * MS;
    toy_fault(&t, "crash", 220 * MS, 10 * MS, 0);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_PERSIST, 1, 0}, {101 * MS, 0, TOY_VOTE, 1, 1},
                  {170 * MS, 0, TOY_FOLLOW, 1, NODE_NONE}, {200 * MS, 0, TOY_PERSIST, 2, 0},
                  {201 * MS, 0, TOY_VOTE, 2, 1}, {300 * MS, 0, TOY_VOTE, 1, 2});
    toy_run(&t);
    cr_assert_eq(broken(VOTE_ONCE), 1);
    toy_close(&t);
}

/* Other writes follow the vote at once, so that the disk is never idle. */
static uint32_t second_votes_on_a_busy_disk(sim_ns crash_at)
{
    enum { WRITES = 60, ACTIONS = WRITES + 2 };
    static struct toy_action script[ACTIONS];
    script[0] = (struct toy_action){100 * MS, 0, TOY_PERSIST, 0, 0};
    script[1] = (struct toy_action){100 * MS, 0, TOY_VOTE, 1, 1};
    for (uint32_t k = 0; k < WRITES; k++)
        script[2 + k] = (struct toy_action){(101 + 5 * k) * MS, 0, TOY_PERSIST, 0, 0};
    script[ACTIONS - 1] = (struct toy_action){600 * MS, 0, TOY_VOTE, 1, 2};
    init(3, VOTE_ONCE);
    t.scenario.disk_sync.a = 10 * MS;
    toy_fault(&t, "crash", crash_at, 10 * MS, 0);
    toy_script(&t, script, ACTIONS);
    toy_run(&t);
    uint32_t count = broken(VOTE_ONCE);
    toy_close(&t);
    return count;
}

Test(invariants, a_vote_counts_after_a_crash_as_soon_as_it_is_durable_though_later_writes_are_not)
{
    cr_expect_eq(second_votes_on_a_busy_disk(105 * MS), 0, "it was not durable yet");
    cr_expect_eq(second_votes_on_a_busy_disk(200 * MS), 1);
}

Test(invariants, votes_of_a_great_many_terms_at_once_are_not_all_kept)
{
    init(3, LEADER_HAS_QUORUM);
    static struct toy_action script[302];
    for (uint32_t k = 0; k < 300; k++)
        script[k] = (struct toy_action){(100 + k) * MS, k % 2 + 1, TOY_VOTE, k / 2 + 1, 0};
    script[300] = (struct toy_action){500 * MS, 0, TOY_LEAD, 1, 0};
    script[301] = (struct toy_action){600 * MS, 0, TOY_LEAD, 150, 0};
    toy_script(&t, script, 0);
    t.config.script = script;
    t.config.script_count = 302;
    toy_run(&t);
    cr_assert_eq(broken(LEADER_HAS_QUORUM), 1, "the newest are");
    cr_assert_eq(t.result->violations[0].term, 1);
    toy_close(&t);
}

Test(invariants, checks_do_not_change_the_trace)
{
    init(3, ELECTION_SAFETY);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_LEAD, 1, 0}, {200 * MS, 1, TOY_LEAD, 1, 0});
    toy_run(&t);
    struct world_options without = {.without_checks = true};
    struct world *w = world_create(&heap_memory, &t.scenario, NULL, 0, &without);
    world_run(w, SIM_FOREVER, UINT64_MAX);
    const struct run_result *bare = world_finish(w);
    cr_assert_eq(bare->trace_hash, t.result->trace_hash);
    cr_assert_eq(bare->violation_count, 0);
    world_destroy(w);
    toy_close(&t);
}

/* ---- One leader ------------------------------------------------------------------------------ */

static uint32_t two_leaders_in_a_partition(uint32_t one_leader_assumes)
{
    init(3, ONE_LEADER);
    declaring.assumptions = ASSUMES_SYNCHRONY;
    declaring.one_leader_assumes = one_leader_assumes;
    toy_fault(&t, "isolate", 50 * MS, 500 * MS, 0);
    TOY_SCRIPT_OF(&t, {100 * MS, 0, TOY_LEAD, 1, 0}, {200 * MS, 1, TOY_LEAD, 2, 0});
    toy_run(&t);
    uint32_t count = broken(ONE_LEADER);
    toy_close(&t);
    return count;
}

Test(invariants, one_leader_can_assume_less_than_the_rest_of_its_algorithm)
{
    cr_expect_eq(two_leaders_in_a_partition(0), 0);
    cr_expect_eq(two_leaders_in_a_partition(ASSUMES_DURABLE_STORAGE), 1);
}
