/* Rules of MongoDB's replication coordinator. The quotations come from its README
 * (src/mongo/db/repl), and the other rules from topology_coordinator.cpp and the files beside
 * it. */
#include <criterion/criterion.h>

#include "tests/unit/algorithms/mongodb_set.h"
#include "tests/unit/algorithms/rig_node.h"

#define S SECOND

/* Adds `count` operations of a term to the member's oplog. */
static void give_oplog(struct rig *b, node_id id, uint32_t term, uint32_t count)
{
    struct mongodb *m = rig_state(b, id);
    raft_log_append(&m->durable.log, rig_node(b, id), term, count);
}

/* ---- Candidacies ----------------------------------------------------------------------------- */

/* MDB-to: electionTimeoutMillis, plus a random part of it, up to
 * replElectionTimeoutOffsetLimitFraction. */
Test(mongodb, a_secondary_is_a_candidate_10_to_11_and_a_half_seconds_after_the_primarys_last_word)
{
    struct rig *b = mongodb_set_up(3, NULL, NULL);
    b->draw_least = false;
    sim_ns least = INT64_MAX, most = 0;
    for (unsigned i = 0; i < 20000; i++) {
        rig_receive(b, 1, 0, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response,
                    .term = 1, .is_primary = true, .primary = 0, .sync_source = NODE_NONE);
        sim_ns drawn = rig_timer(b, 1, MONGODB_TIMER_ELECTION);
        cr_assert_eq(drawn % MILLISECOND, 0);
        least = drawn < least ? drawn : least;
        most = drawn > most ? drawn : most;
        rig_forget(b);
    }
    cr_expect_eq(least, 10 * S);
    cr_expect_eq(most, 11499 * MILLISECOND);
    rig_destroy(b);
}

Test(mongodb, a_dry_run_comes_first_and_leaves_the_term_as_it_is)
{
    struct rig *b = mongodb_set_up(3, NULL, NULL);
    rig_run(b, 1 * S);
    rig_forget(b);
    rig_fire(b, 1, MONGODB_TIMER_ELECTION);
    expect_role(b, 1, ROLE_PRE_CANDIDATE, 0);
    expect_sent(b, 1, 2, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 0,
                .sequence = 1, .dry_run = true);
    rig_receive(b, 1, 2, MONGODB_VOTE, struct mongodb_vote, .term = 0, .sequence = 1,
                .dry_run = true, .granted = true);
    expect_role(b, 1, ROLE_CANDIDATE, 1);
    expect_sent(b, 1, 2, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 1,
                .sequence = 2, .dry_run = false);
    expect_announced(b, 1, ANNOUNCED_VOTE, 1, 1, 0);
    rig_destroy(b);
}

Test(mongodb, without_dry_runs_a_candidate_raises_the_term_at_once)
{
    struct rig *b = mongodb_set_up(3, "dry_run", "false");
    rig_run(b, 1 * S);
    rig_fire(b, 1, MONGODB_TIMER_ELECTION);
    expect_role(b, 1, ROLE_CANDIDATE, 1);
    rig_destroy(b);
}

/* "If the node fails the dry-run election, it just continues replicating as normal." */
Test(mongodb, a_dry_run_that_fails_changes_nothing)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_fire(b, 1, MONGODB_TIMER_ELECTION);
    for (node_id id = 0; id < 3; id += 2)
        rig_receive(b, 1, id, MONGODB_VOTE, struct mongodb_vote, .term = 1, .sequence = 1,
                    .dry_run = true);
    expect_role(b, 1, ROLE_FOLLOWER, 1);
    cr_expect_eq(rig_view(b, 1).leader, 0);
    rig_destroy(b);
}

Test(mongodb, a_candidate_whose_votes_do_not_come_gives_up_after_an_election_timeout)
{
    struct rig *b = mongodb_set_up(3, NULL, NULL);
    rig_run(b, 1 * S);
    rig_fire(b, 1, MONGODB_TIMER_ELECTION);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_VOTES), 10 * S);
    rig_fire(b, 1, MONGODB_TIMER_VOTES);
    expect_role(b, 1, ROLE_FOLLOWER, 0);
    rig_destroy(b);
}

Test(mongodb, a_member_that_sees_no_majority_is_no_candidate)
{
    struct rig *b = mongodb_set_up(3, NULL, NULL); /* no member has answered a heartbeat yet */
    rig_fire(b, 1, MONGODB_TIMER_ELECTION);
    expect_role(b, 1, ROLE_FOLLOWER, 0);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_ELECTION), 10 * S);
    rig_destroy(b);
}

Test(mongodb, a_majority_of_all_voting_members_is_needed)
{
    struct rig *b = mongodb_set_up(4, "dry_run", "false");
    rig_run(b, 1 * S);
    rig_fire(b, 0, MONGODB_TIMER_ELECTION);
    for (unsigned copies = 0; copies < 3; copies++)
        rig_receive(b, 0, 1, MONGODB_VOTE, struct mongodb_vote, .term = 1, .sequence = 1,
                    .granted = true);
    expect_role(b, 0, ROLE_CANDIDATE, 1); /* two of four votes, because repeated votes count once */
    rig_receive(b, 0, 2, MONGODB_VOTE, struct mongodb_vote, .term = 1, .sequence = 1,
                .granted = true);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(mongodb, a_set_of_one_elects_itself_at_once)
{
    struct rig *b = mongodb_set_up(1, NULL, NULL);
    rig_run(b, 1 * MILLISECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_operation(b, 0, 7);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 7), 1);
    rig_destroy(b);
}

Test(mongodb, a_silent_primary_is_replaced_after_the_election_timeout)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    b->draw_least = false;
    rig_run(b, 2 * S);
    rig_crash(b, 0);
    rig_run(b, 7 * S);
    cr_expect_eq(rig_announced_count(b, NODE_NONE, ANNOUNCED_PRE_CAMPAIGN),
                 1); /* the candidacy of the first primary */
    rig_run(b, 5 * S);
    cr_expect(rig_view(b, 1).role == ROLE_LEADER || rig_view(b, 2).role == ROLE_LEADER);
    cr_expect_eq(rig_view(b, 1).leader, rig_view(b, 2).leader);
    rig_destroy(b);
}

/* ---- Votes ----------------------------------------------------------------------------------- */

/* "The vote is rejected if…" */
Test(mongodb, votes_are_refused_for_the_reasons_of_the_readme)
{
    static const struct {
        struct mongodb_request_votes asked;
        bool granted;
    } cases[] = {
        {{.term = 4, .applied = {3, 5}}, false}, /* an older term */
        {{.term = 6, .applied = {3, 4}}, false}, /* the candidate's last operation is older */
        /* the candidate's last operation is from an older term */
        {{.term = 6, .applied = {2, 9}}, false},
        {{.term = 6, .applied = {3, 5}}, true},
        {{.term = 6, .applied = {4, 1}}, true},
        {{.term = 5, .applied = {3, 5}}, false}, /* the member has already voted in this term */
        /* a dry run is possible after a vote */
        {{.term = 5, .applied = {3, 5}, .dry_run = true}, true},
        {{.term = 4, .applied = {3, 5}, .dry_run = true}, false},
        {{.term = 5, .applied = {3, 4}, .dry_run = true}, false},
    };
    for (unsigned i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct rig *b = mongodb_set_up(3, NULL, NULL);
        give_oplog(b, 1, 3, 5);
        rig_receive(b, 1, 2, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 5,
                    .applied = {3, 5});
        rig_forget(b);
        rig_receive_body(b, 1, 0, MONGODB_REQUEST_VOTES, &cases[i].asked);
        const struct mongodb_vote *vote = rig_last_sent(b, 1, 0, MONGODB_VOTE);
        cr_assert_not_null(vote);
        cr_expect_eq(vote->granted, cases[i].granted, "case %u", i);
        rig_destroy(b);
    }
}

Test(mongodb, a_dry_run_is_not_written_down)
{
    struct rig *b = mongodb_set_up(3, NULL, NULL);
    rig_receive(b, 1, 0, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 2,
                .dry_run = true);
    expect_sent(b, 1, 0, MONGODB_VOTE, struct mongodb_vote, .term = 2, .dry_run = true,
                .granted = true);
    rig_receive(b, 1, 2, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 2);
    expect_sent(b, 1, 2, MONGODB_VOTE, struct mongodb_vote, .term = 2, .granted = true);
    cr_expect_eq(rig_announced_count(b, 1, ANNOUNCED_VOTE), 1);
    rig_destroy(b);
}

/* jstests/replsets/last_vote.js: "stored during elections… loaded and used on startup". */
Test(mongodb, the_last_vote_survives_a_restart_and_a_term_heard_of_does_not)
{
    struct rig *b = mongodb_set_up(3, NULL, NULL);
    rig_receive(b, 1, 0, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 3);
    rig_receive(b, 1, 0, MONGODB_HEARTBEAT, struct mongodb_heartbeat, .term = 8,
                .primary = NODE_NONE);
    expect_role(b, 1, ROLE_FOLLOWER, 8);
    rig_restart(b, 1);
    expect_role(b, 1, ROLE_FOLLOWER, 3);
    rig_receive(b, 1, 2, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 3);
    expect_sent(b, 1, 2, MONGODB_VOTE, struct mongodb_vote, .term = 3, .granted = false);
    rig_destroy(b);
}

Test(mongodb, a_vote_is_told_only_when_it_is_durable)
{
    struct rig *b = mongodb_set_up(3, NULL, NULL);
    b->sync_at_once = false;
    rig_receive(b, 1, 0, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 3);
    expect_not_sent(b, 1, 0, MONGODB_VOTE);
    rig_sync(b, 1);
    expect_sent(b, 1, 0, MONGODB_VOTE, struct mongodb_vote, .term = 3, .granted = true);
    rig_destroy(b);
}

Test(mongodb, a_primary_steps_down_and_votes_in_one_step)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_receive(b, 0, 1, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 2,
                .applied = {1, 1});
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_HIGHER_TERM);
    expect_sent(b, 0, 1, MONGODB_VOTE, struct mongodb_vote, .term = 2, .granted = true);
    rig_destroy(b);
}

/* Raft has such a rule, but MongoDB does not: a voter can vote for a candidate although it hears
 * the primary. */
Test(mongodb, a_secondary_that_hears_the_primary_votes_for_another_all_the_same)
{
    struct rig *b = mongodb_with_primary(3, NULL, NULL);
    rig_receive(b, 2, 1, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 1,
                .applied = {1, 1}, .dry_run = true);
    expect_sent(b, 2, 1, MONGODB_VOTE, struct mongodb_vote, .term = 1, .dry_run = true,
                .granted = true);
    rig_destroy(b);
}

/* "…to prevent primary flapping when there are two nodes that can't talk to each other and an
 * arbiter that can talk to both." */
Test(mongodb, an_arbiter_that_sees_a_primary_of_the_same_priority_or_a_higher_one_refuses)
{
    for (int32_t priority = 0; priority < 2; priority++) {
        struct rig *b = rig_create(&mongodb_algorithm, 3);
        rig_set(b, "arbiters", "1");
        rig_set_priority(b, 1, priority);
        rig_start_all(b);
        rig_receive(b, 2, 0, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response,
                    .term = 1, .is_primary = true, .primary = 0, .sync_source = NODE_NONE);
        rig_receive(b, 2, 1, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 2);
        expect_sent(b, 2, 1, MONGODB_VOTE, struct mongodb_vote, .term = 2, .granted = priority > 0);
        rig_destroy(b);
    }
}

Test(mongodb, an_arbiter_votes_again_once_the_primary_counts_as_down)
{
    struct rig *b = mongodb_with_primary(3, "arbiters", "1");
    rig_crash(b, 0);
    rig_run(b, 13 * S); /* the heartbeat interval and the heartbeat timeout */
    rig_forget(b);
    rig_receive(b, 2, 1, MONGODB_REQUEST_VOTES, struct mongodb_request_votes, .term = 9,
                .applied = {1, 1});
    expect_sent(b, 2, 1, MONGODB_VOTE, struct mongodb_vote, .term = 9, .granted = true);
    rig_destroy(b);
}

Test(mongodb, the_heartbeat_timeout_says_when_a_member_counts_as_down)
{
    struct rig *b = mongodb_with_primary(3, "heartbeat_timeout", "3s");
    rig_crash(b, 0);
    rig_run(b, 2 * S);
    cr_expect_eq(rig_view(b, 1).leader, 0);
    rig_run(b, 4 * S);
    cr_expect_eq(rig_view(b, 1).leader, NODE_NONE);
    rig_destroy(b);
}

Test(mongodb, arbiters_are_the_last_members_and_never_candidates)
{
    struct rig *b = mongodb_set_up(5, "arbiters", "2");
    for (node_id id = 0; id < 5; id++)
        cr_expect_eq(rig_timer(b, id, MONGODB_TIMER_ELECTION) >= 0, id < 3);
    rig_destroy(b);
}

/* ---- Takeovers ------------------------------------------------------------------------------- */

/* MDB-prio: getPriorityTakeoverDelay waits for (rank + 1) election timeouts. */
Test(mongodb, the_first_in_rank_takes_over_after_one_election_timeout_and_the_next_after_two)
{
    struct rig *b = rig_create(&mongodb_algorithm, 3);
    b->draw_least = true;
    for (node_id id = 0; id < 3; id++)
        rig_set_priority(b, id, (int32_t) id + 1);
    rig_start_all(b);
    rig_run(b, 1 * S);
    rig_fire(b, 0, MONGODB_TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_timer(b, 2, MONGODB_TIMER_TAKEOVER), 10 * S);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_TAKEOVER), 20 * S);
    rig_run(b, 11 * S);
    expect_role(b, 2, ROLE_LEADER, 2);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TAKEOVER);
    rig_run(b, 60 * S);
    expect_role(b, 2, ROLE_LEADER, 2); /* the new primary stays */
    rig_destroy(b);
}

Test(mongodb, a_member_of_higher_priority_that_lags_far_behind_does_not_take_over)
{
    struct rig *b = rig_create(&mongodb_algorithm, 3);
    rig_set_priority(b, 2, 1);
    rig_start_all(b);
    rig_run(b, 1 * S);
    rig_forget(b);
    for (uint32_t behind = 1001; behind >= 1000; behind--) {
        rig_receive(b, 2, 0, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response,
                    .applied = {0, behind}, .is_primary = true, .primary = 0,
                    .sync_source = NODE_NONE);
        cr_assert(rig_timer(b, 2, MONGODB_TIMER_TAKEOVER) >= 0);
        rig_fire(b, 2, MONGODB_TIMER_TAKEOVER);
        cr_expect_eq(rig_view(b, 2).role, behind > 1000 ? ROLE_FOLLOWER : ROLE_PRE_CANDIDATE);
    }
    rig_destroy(b);
}

Test(mongodb, a_negative_priority_never_leads)
{
    struct rig *b = rig_create(&mongodb_algorithm, 3);
    rig_set_priority(b, 0, -1);
    rig_start_all(b);
    cr_expect(rig_timer(b, 0, MONGODB_TIMER_ELECTION) < 0);
    rig_run(b, 30 * S);
    cr_expect_eq(rig_view(b, 0).role, ROLE_FOLLOWER);
    cr_expect(rig_view(b, 0).leader == 1 || rig_view(b, 0).leader == 2);
    rig_destroy(b);
}

static struct rig *ahead_of_its_primary(const char *option, const char *text)
{
    struct rig *b = mongodb_set_up(3, option, text);
    rig_run(b, 1 * S);
    give_oplog(b, 1, 1, 3);
    rig_forget(b);
    rig_receive(b, 1, 0, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response, .term = 2,
                .applied = {1, 2}, .is_primary = true, .primary = 0, .sync_source = NODE_NONE);
    return b;
}

/* "If a secondary realizes that it is more up-to-date than the primary and the primary takes longer
 * than catchUpTakeoverDelayMillis (default 30 seconds), it will run for election." */
Test(mongodb, a_secondary_ahead_of_its_primary_takes_over_after_thirty_seconds)
{
    struct rig *b = ahead_of_its_primary(NULL, NULL);
    cr_expect_eq(rig_timer(b, 1, MONGODB_TIMER_TAKEOVER), 30 * S);
    rig_receive(b, 1, 0, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response, .term = 2,
                .applied = {1, 2}, .is_primary = true, .primary = 0, .sync_source = NODE_NONE);
    rig_fire(b, 1, MONGODB_TIMER_TAKEOVER);
    expect_role(b, 1, ROLE_PRE_CANDIDATE, 2);
    rig_receive(b, 1, 2, MONGODB_VOTE, struct mongodb_vote, .term = 2, .sequence = 1,
                .dry_run = true, .granted = true);
    expect_role(b, 1, ROLE_PRE_CANDIDATE, 2); /* the primary must grant its vote, too */
    rig_receive(b, 1, 0, MONGODB_VOTE, struct mongodb_vote, .term = 2, .sequence = 1,
                .dry_run = true, .granted = true);
    expect_role(b, 1, ROLE_CANDIDATE, 3);
    expect_announced(b, 1, ANNOUNCED_CAMPAIGN, 3, NODE_NONE, CAMPAIGN_TAKEOVER);
    rig_destroy(b);
}

Test(mongodb, a_primary_that_says_no_in_the_dry_run_ends_a_catchup_takeover)
{
    struct rig *b = ahead_of_its_primary(NULL, NULL);
    rig_fire(b, 1, MONGODB_TIMER_TAKEOVER);
    expect_role(b, 1, ROLE_PRE_CANDIDATE, 2);
    rig_receive(b, 1, 0, MONGODB_VOTE, struct mongodb_vote, .term = 2, .sequence = 1,
                .dry_run = true);
    expect_role(b, 1, ROLE_FOLLOWER, 2);
    rig_destroy(b);
}

Test(mongodb, a_write_of_the_primary_ends_a_catchup_takeover)
{
    struct rig *b = ahead_of_its_primary(NULL, NULL);
    rig_receive(b, 1, 2, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response, .term = 2,
                .applied = {2, 4}, .primary = 0, .sync_source = NODE_NONE);
    cr_expect(rig_timer(b, 1, MONGODB_TIMER_TAKEOVER) < 0);
    rig_destroy(b);
}

Test(mongodb, a_negative_delay_forbids_catchup_takeovers)
{
    struct rig *b = ahead_of_its_primary("catchup_takeover_delay", "-1ms");
    cr_expect(rig_timer(b, 1, MONGODB_TIMER_TAKEOVER) < 0);
    rig_destroy(b);
}

/* ---- Catching up ----------------------------------------------------------------------------- */

static struct rig *elected_behind(const char *option, const char *text)
{
    struct rig *b = mongodb_set_up(3, option, text);
    rig_run(b, 1 * S);
    rig_isolate(b, 2);
    /* the other two members lack these operations, and elect a primary without n3 */
    give_oplog(b, 2, 1, 3);
    rig_fire(b, 0, MONGODB_TIMER_ELECTION);
    rig_settle(b);
    cr_assert_eq(rig_view(b, 0).role, ROLE_LEADER);
    return b;
}

/* "Until this process (called primary catchup) completes, the new primary will not accept writes."
 */
Test(mongodb, a_new_primary_fetches_what_it_lacks_before_it_writes)
{
    struct rig *b = elected_behind(NULL, NULL);
    rig_operation(b, 0, 1);
    cr_expect_eq(rig_operation_result(b, 0, 1), 0);
    cr_expect_eq(rig_view(b, 0).last_index, 0);
    rig_heal_all(b);
    rig_run(b, 5 * S);
    cr_expect_eq(mongodb_state(b, 0)->mode, MONGODB_WRITABLE);
    /* the three missing operations, and the first one of the new term */
    cr_expect_eq(rig_view(b, 0).last_index, 4);
    cr_expect_eq(rig_view(b, 0).last_term, 1);
    rig_operation(b, 0, 2);
    rig_run(b, 1 * S);
    cr_expect_eq(rig_operation_result(b, 0, 2), 1);
    rig_destroy(b);
}

/* The sync source may not have heard of the new term yet, and then it still names the former
 * primary. */
Test(mongodb, a_new_primary_ignores_the_former_one_that_its_sync_source_names)
{
    struct rig *b = elected_behind(NULL, NULL);
    uint64_t term = mongodb_state(b, 0)->term;
    struct mongodb_optime ahead = {.term = 1, .index = 3};
    rig_receive(b, 0, 1, MONGODB_HEARTBEAT_RESPONSE, struct mongodb_heartbeat_response,
                .term = term, .applied = ahead, .primary = 2, .sync_source = 2);
    cr_assert_eq(mongodb_state(b, 0)->sync_source, 1);
    rig_receive(b, 0, 1, MONGODB_BATCH, struct mongodb_batch, .term = term, .primary = 2,
                .request = mongodb_state(b, 0)->request, .last = ahead, .known = true);
    expect_role(b, 0, ROLE_LEADER, term);
    cr_expect_eq(mongodb_state(b, 0)->primary, 0);
    rig_destroy(b);
}

Test(mongodb, a_new_primary_waits_until_a_silent_member_counts_as_down)
{
    struct rig *b = elected_behind(NULL, NULL);
    rig_run(b, 9 * S);
    cr_expect_eq(mongodb_state(b, 0)->mode, MONGODB_CATCHING_UP);
    rig_run(b, 5 * S);
    cr_expect_eq(mongodb_state(b, 0)->mode, MONGODB_WRITABLE);
    rig_destroy(b);
}

Test(mongodb, a_catchup_timeout_of_nothing_lets_a_primary_write_at_once)
{
    struct rig *b = elected_behind("catchup_timeout", "0ms");
    cr_expect_eq(mongodb_state(b, 0)->mode, MONGODB_WRITABLE);
    rig_destroy(b);
}

Test(mongodb, a_catchup_timeout_ends_it)
{
    struct rig *b = elected_behind("catchup_timeout", "3s");
    cr_expect_eq(rig_timer(b, 0, MONGODB_TIMER_CATCHUP), 3 * S);
    rig_run(b, 4 * S);
    cr_expect_eq(mongodb_state(b, 0)->mode, MONGODB_WRITABLE);
    rig_destroy(b);
}
