/* Scenarios with `steps:`: what each kind of step does, and how a run with steps ends. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "sim/steps/step.h"
#include "tests/unit/scenarios/running.h"

#define SEEDS 20u
#define THREE "cluster: {nodes: 3}\nalgorithm: raft\n"
#define ELECTED "steps:\n- wait: leaders == 1 and all.leader == leader\n"

/* With every seed, the step of this number fails in this way; number 0: all steps pass. */
static void expect_end(const char *yaml, uint32_t number, enum step_outcome outcome)
{
    struct running r;
    running_open(&r, yaml, NULL, 0);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const struct run_result *result = running_run(&r, seed);
        for (uint32_t i = 1; i <= result->step_count; i++) {
            const enum step_outcome expected = number == 0 || i < number ? STEP_PASSED
                                               : i == number             ? outcome
                                                                         : STEP_NOT_REACHED;
            cr_assert_eq(result->steps[i - 1].outcome, expected, "seed %u, step %u is %d:\n%s",
                         (unsigned) seed, i, (int) result->steps[i - 1].outcome, yaml);
        }
        cr_assert_eq(run_record_failed(&r.record), number != 0, "%s", yaml);
        cr_assert_eq(running_metric(&r, "failed_steps"), number != 0);
    }
    running_close(&r);
}

static void expect_passes(const char *yaml)
{
    expect_end(yaml, 0, STEP_PASSED);
}

Test(steps, a_leader_that_was_cut_off_follows_when_the_cut_ends)
{
    expect_passes(THREE ELECTED "- {isolate: leader, as: first}\n"
                                "- {wait: leader != first, within: 5s}\n"
                                "- check: leaders == 2 and leader.term > first.term_before\n"
                                "- end: first\n"
                                "- wait: leaders == 1 and first.role == follower\n");
}

Test(steps, an_isolated_or_paused_leader_is_not_usable)
{
    expect_passes(THREE ELECTED "- check: usable_leaders == 1\n"
                                "- {isolate: leader, as: first}\n"
                                "- check: leaders == 1 and usable_leaders == 0\n"
                                "- wait: usable_leaders == 1\n"
                                "- check: leaders == 2 and leader != first\n"
                                "- pause: leader\n"
                                "- check: usable_leaders == 0\n");
}

Test(steps, a_name_wins_over_the_word_usable_leaders)
{
    expect_passes(THREE ELECTED "- {pick: leader, as: usable_leaders}\n"
                                "- check: usable_leaders == leader\n");
}

Test(steps, each_way_to_fail_ends_the_run_at_its_step)
{
    expect_end(THREE ELECTED "- check: leaders == 2\n- wait: 1s\n", 2, STEP_FALSE);
    expect_end(THREE "steps: [{check: leaders == 0, for: 5s}]\n", 1, STEP_FALSE);
    expect_end(THREE "steps: [check: leaders == 1]\n", 1, STEP_FALSE);
    expect_end(THREE "steps: [crash: [n1, n2], wait: leaders == 1]\n", 2, STEP_TIMED_OUT);
    expect_end(THREE "steps: [crash: [n1, leader], wait: 1s]\n", 1, STEP_NOBODY);
    expect_end(THREE "steps: [partition: [leader], wait: 1s]\n", 1, STEP_NOBODY);
    expect_end(THREE "steps: [crash: n1, crash: n1]\n", 2, STEP_MISSED);
    expect_end(THREE "duration: 1s\nsteps: [wait: 2s, crash: n1]\n", 1, STEP_TOO_LATE);
}

Test(steps, a_comparison_with_a_missing_value_is_false)
{
    expect_passes(THREE "steps:\n- crash: n1\n"
                        "- check: n1.role == none and n1.term == none and leader == none\n"
                        "- check: not n1.role != leader and not n1.role == leader\n"
                        "- check: not n2.vote != n1 and not leader.term >= 0 and n2.term != none\n"
                        "- check: not n1.term + 1 > 0 and all.term == 0 and followers == 2\n"
                        "- crash: [n2, n3]\n"
                        "- check: not all.term == 0 and all.term == none\n");
}

Test(steps, a_removed_node_is_neither_follower_nor_candidate)
{
    expect_passes(THREE ELECTED "- {remove_member: follower, as: gone}\n"
                                "- wait: gone.role == follower and followers == 1\n"
                                "- wait: gone.role == candidate\n"
                                "- check: candidates == 0\n");
}

Test(steps, a_comparison_holds_for_all_nodes_of_a_name_and_for_one_of_any)
{
    expect_passes(THREE ELECTED "- {pick: follower, as: a}\n- {pick: follower, as: b}\n"
                                "- {pick: [a, leader], as: both}\n"
                                "- check: a != b and b != both and leader == both and a == both\n"
                                "- check: any.role == leader and not both.role == leader\n"
                                "- check: both.term == b.term + 2 - 2 and any == all.leader\n");
}

Test(steps, a_crash_after_a_vote_but_before_its_sync_loses_the_vote)
{
#define VOTES THREE "disk: {sync: 10ms}\nsteps:\n- crash: n3\n- wait: any votes\n"
#define REBOOTS "- {crash: [n1, n2], as: both}\n- end: both\n"
    expect_passes(VOTES REBOOTS "- check: all.vote == none and both.term_before == 1\n");
    expect_passes(VOTES "- wait: any syncs\n" REBOOTS "- check: any.vote != none\n");
}

Test(steps, one_action_ends_only_one_wait)
{
    struct running r;
    running_open(&r,
                 THREE ELECTED "- {pick: follower, as: a}\n"
                               "- wait: leader sends AppendEntries to a\n"
                               "- wait: leader sends AppendEntries to a\n"
                               "- wait: a receives from leader\n"
                               "- {check: not any campaigns, for: 3 timeouts}\n",
                 NULL, 0);
    const struct run_result *result = running_run(&r, 1);
    cr_expect_null(steps_failed(result));
    cr_expect_gt(result->steps[3].end, result->steps[2].end);
    cr_expect_eq(result->steps[5].end - result->steps[5].begin, 900 * MILLISECOND);
    cr_expect_eq(result->ended_at, result->steps[5].end);
    running_close(&r);
    expect_end(THREE "steps: [{check: not any campaigns, for: 1s}]\n", 1, STEP_FALSE);
}

Test(steps, a_cut_at_the_top_also_stops_the_messages_of_the_start)
{
    expect_passes("cluster: {nodes: 3}\nalgorithm: bully\n"
                  "steps: [isolate: all, {check: not any receives from n3, for: 1s}]\n");
}

Test(steps, a_fault_that_a_step_has_ended_does_not_end_the_next_one)
{
    expect_passes(THREE "steps:\n- {crash: n1, for: 1s}\n- end: all\n- check: n1.role != none\n"
                        "- {crash: n2, as: second}\n- {check: n2.role == none, for: 2s}\n"
                        "- end: second\n- check: n2.role == follower\n");
}

Test(steps, a_run_ends_after_the_last_step_or_its_duration_and_then_settles)
{
    static const struct {
        const char *yaml;
        sim_ns end;
        uint32_t leaderships;
    } cases[] = {{THREE "steps: [isolate: all, wait: 2s]\n", 2 * SECOND, 0},
                 {THREE "duration: 5s\nsteps: [isolate: all, wait: 2s]\n", 5 * SECOND, 0},
                 {THREE "settle: 9s\nsteps: [isolate: all, wait: 2s]\n", 11 * SECOND, 1},
                 {THREE "settle: 9s\nsteps: [wait: 1ms, check: leaders > 0]\n", MILLISECOND, 0}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct running r;
        struct failure failure = {0};
        running_open(&r, cases[i].yaml, NULL, 0);
        cr_expect_eq(running_run(&r, 1)->ended_at, cases[i].end, "%s", cases[i].yaml);
        cr_expect_eq(r.record.result.leadership_count, cases[i].leaderships);
        cr_expect(run_find_prognosis(&r.record, &failure));
        cr_expect_eq(r.record.prognosis_events > 0, strstr(cases[i].yaml, "duration") != NULL,
                     "only a run with a duration gets a prognosis");
        running_close(&r);
    }
}

static void *resize(void *, void *old, size_t, size_t new_size)
{
    if (new_size != 0)
        return realloc(old, new_size);
    free(old);
    return NULL;
}

Test(steps, a_seed_repeats_beside_other_faults_however_the_run_is_cut_into_pieces)
{
    struct running r;
    running_open(&r,
                 THREE "chaos: {faults: 6, for: timeouts}\nsettle: 3s\n"
                       "faults: [{every: 700ms, for: 100ms, pause: random}]\n"
                       "hiccups: [{pause: all, every: 1s, for: 50ms}]\n" ELECTED
                       "- {isolate: random, as: a}\n- wait: 1s..2s\n- end: a\n- wait: any sends\n",
                 NULL, 0);
    const struct sim_memory memory = {.resize = resize};
    struct world *w = world_create(&memory, r.scenario, NULL, 0, NULL);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        const uint64_t hash = running_run(&r, seed)->trace_hash;
        running_assert_safe(&r);
        world_reset(w, seed);
        for (sim_ns until = 0; world_run(w, until, UINT64_MAX) == WORLD_RUNNING;)
            until += 7 * MILLISECOND;
        cr_assert_eq(world_finish(w)->trace_hash, hash, "seed %u", (unsigned) seed);
        world_reset(w, seed);
        while (world_step(w) == WORLD_RUNNING)
            continue;
        cr_assert_eq(world_finish(w)->trace_hash, hash, "seed %u", (unsigned) seed);
    }
    world_destroy(w);
    running_close(&r);
}

Test(steps, steps_that_only_look_do_not_change_the_run)
{
    struct running plain, watched;
    running_open(&plain, THREE "duration: 3s\nfaults: [{at: 1s, crash: leader}]\n", NULL, 0);
    running_open(&watched,
                 THREE "duration: 3s\nfaults: [{at: 1s, crash: leader}]\n" ELECTED
                       "- wait: any votes\n- {check: leaders <= 1, for: 1s}\n",
                 NULL, 0);
    cr_expect_eq(running_run(&plain, 3)->trace_hash, running_run(&watched, 3)->trace_hash);
    running_close(&plain);
    running_close(&watched);
}

Test(steps, an_action_of_the_leader_counts_even_if_it_deposes_the_leader)
{
    expect_end(THREE ELECTED "- wait: 1s\n- campaign: follower\n"
                             "- {check: not leader receives RequestVote, for: 1s}\n",
               4, STEP_FALSE);
}

Test(steps, the_vote_that_makes_a_leader_is_no_action_of_a_leader)
{
    expect_passes("cluster: {nodes: 2}\nalgorithm: raft\ncampaigns: manual\nsteps:\n"
                  "- campaign: n1\n"
                  "- {check: not leader receives RequestVoteResponse, for: 1s}\n"
                  "- check: leader == n1\n");
}

Test(steps, a_node_that_is_down_when_it_gets_its_name_has_no_term_before)
{
    expect_end(THREE ELECTED "- crash: n1\n- {restart: n1, as: a}\n"
                             "- check: a.term > a.term_before\n",
               4, STEP_FALSE);
}

Test(steps, a_name_from_before_the_start_has_the_initial_term)
{
    expect_passes("cluster: {nodes: 3, initial: {n1: {term: 5}}}\nalgorithm: raft\nsteps:\n"
                  "- {isolate: n1, as: a}\n- {isolate: n2, as: b}\n"
                  "- check: a.term_before == 5 and b.term_before == 0\n");
}

Test(steps, random_selectors_take_named_nodes_exactly_if_too_few_others_are_left)
{
    expect_passes(THREE ELECTED "- {pick: random, as: a}\n- {pick: random, as: b}\n"
                                "- {pick: random, as: c}\n- check: c != a and c != b\n");
    expect_passes(THREE ELECTED "- {pick: follower, as: a}\n"
                                "- {isolate: [follower, follower], as: b}\n"
                                "- check: usable_leaders == 0\n");
}

Test(steps, a_majority_has_all_the_nodes_that_it_names)
{
    expect_passes("cluster: {nodes: 5}\nalgorithm: raft\ncampaigns: manual\nsteps:\n"
                  "- partition: {majority: [n4, n5]}\n- campaign: n5\n"
                  "- wait: leader == n5 and n4.leader == n5\n");
}

Test(steps, each_node_of_a_bridge_reaches_both_halves)
{
    expect_passes("cluster: {nodes: 5}\nalgorithm: raft\ncampaigns: manual\nsteps:\n"
                  "- partition: {bridge: [n4, n5]}\n- campaign: n5\n"
                  "- wait: all.leader == n5\n");
}

Test(steps, the_ends_of_a_link_and_the_groups_of_a_partition_take_named_nodes_if_they_must)
{
    expect_passes(THREE ELECTED "- {pick: follower, as: a}\n"
                                "- {block: {between: [follower, follower]}, as: b}\n");
    expect_passes(THREE ELECTED "- {pick: follower, as: a}\n"
                                "- {partition: [[follower], [follower]], as: b}\n"
                                "- check: usable_leaders == 0\n");
}

Test(steps, a_partition_fails_if_too_few_followers_are_left_for_its_groups)
{
    expect_end(THREE ELECTED "- crash: follower\n- partition: [[follower], [follower]]\n", 3,
               STEP_NOBODY);
}

Test(steps, a_duplication_is_one_of_the_network_faults_that_precede_the_start)
{
    expect_passes("cluster: {nodes: 3}\nalgorithm: bully\nsteps:\n"
                  "- duplicate: 100%\n- isolate: n3\n"
                  "- {check: not n1 receives from n3, for: 1s}\n");
}

Test(steps, a_stalled_disk_holds_back_an_answer_in_the_instant_in_which_its_sync_is_due)
{
    expect_passes(THREE "campaigns: manual\nnetwork: {latency: 20ms}\ndisk: {sync: 10ms}\n"
                        "raft: {pre_vote: false, heartbeat_interval: 10ms}\nsteps:\n"
                        "- campaign: n1\n- wait: leader == n1\n- disk_stall: [n2, n3]\n"
                        "- {check: n1.commit_index == 0, for: 1s}\n");
}
