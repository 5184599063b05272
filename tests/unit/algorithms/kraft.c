/* Elections of KRaft by the rules of Kafka 4.0's raft/ (QuorumState, CandidateState,
 * ProspectiveState, ResignedState) and of KIP-996. */
#include <criterion/criterion.h>

#include "algorithms/kraft/kraft.h"
#include "tests/unit/algorithms/rig.h"

static struct rig *voters(unsigned count, const char *pre_vote)
{
    struct rig *b = rig_create(&kraft_algorithm, count);
    rig_set(b, "pre_vote", pre_vote);
    rig_start_all(b);
    rig_forget(b);
    return b;
}

/* Voters with Kafka 4.0's rule after a lost election, and without pre-vote. */
static struct rig *voters_of_4_0(void)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_set(b, "pre_vote", "false");
    rig_set(b, "lost_election", "kafka_4.0");
    rig_start_all(b);
    return b;
}

/* n1 leads epoch 1, and all others have fetched from it. */
static struct rig *led(unsigned count, const char *pre_vote)
{
    struct rig *b = voters(count, pre_vote);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_run(b, 600 * MILLISECOND);
    rig_forget(b);
    return b;
}

static void vote(struct rig *b, node_id to, node_id from, uint64_t epoch, uint32_t offset,
                 uint32_t last_epoch, bool pre_vote)
{
    rig_receive(b, to, from, KRAFT_VOTE, struct kraft_vote, .epoch = epoch, .last_offset = offset,
                .last_epoch = last_epoch, .round = 1, .pre_vote = pre_vote);
}

static bool granted(struct rig *b, node_id from, node_id to)
{
    const struct kraft_vote_response *m = rig_last_sent(b, from, to, KRAFT_VOTE_RESPONSE);
    cr_assert_not_null(m);
    return m->granted;
}

static void reject(struct rig *b, node_id candidate, node_id from)
{
    const struct kraft *k = rig_state(b, candidate);
    rig_receive(b, candidate, from, KRAFT_VOTE_RESPONSE, struct kraft_vote_response,
                .epoch = k->durable.epoch, .leader = k->durable.leader, .round = k->round,
                .pre_vote = k->state == KRAFT_PROSPECTIVE);
}

static int state_of(struct rig *b, node_id id)
{
    return ((const struct kraft *) rig_state(b, id))->state;
}

/* ---- Timers ---------------------------------------------------------------------------------- */

/* E + nextInt(E): 1000 to 1999 ms. */
Test(kraft, a_voter_without_a_leader_waits_one_to_two_election_timeouts_in_milliseconds)
{
    sim_ns least = SIM_FOREVER, most = 0;
    for (uint64_t seed = 1; seed <= 2000; seed++) {
        struct rig *b = rig_create(&kraft_algorithm, 3);
        b->random_state = seed;
        rig_start(b, 0);
        sim_ns wait = rig_timer(b, 0, KRAFT_TIMER_ELECTION);
        cr_assert_eq(wait % MILLISECOND, 0);
        least = wait < least ? wait : least;
        most = wait > most ? wait : most;
        rig_destroy(b);
    }
    cr_assert(least >= SECOND && least <= 1010 * MILLISECOND, "%g", (double) least);
    cr_assert(most >= 1990 * MILLISECOND && most <= 1999 * MILLISECOND, "%g", (double) most);
}

Test(kraft, the_election_timeout_is_an_option)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_set(b, "election_timeout", "50ms");
    rig_start_all(b);
    cr_expect_leq(rig_timer(b, 0, KRAFT_TIMER_ELECTION), 99 * MILLISECOND);
    cr_expect_geq(rig_timer(b, 0, KRAFT_TIMER_ELECTION), 50 * MILLISECOND);
    rig_destroy(b);
}

Test(kraft, the_only_voter_leads_when_its_vote_is_durable)
{
    struct rig *b = rig_create(&kraft_algorithm, 1);
    b->sync_at_once = false;
    rig_start_all(b);
    rig_settle(b);
    cr_expect_neq(rig_view(b, 0).role, ROLE_LEADER);
    for (int i = 0; i < 3; i++) {
        rig_sync(b, 0);
        rig_settle(b);
    }
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

/* KafkaRaftClient.initialize */
Test(kraft, the_only_voter_leads_again_as_soon_as_it_has_restarted)
{
    for (int pre_vote = 0; pre_vote < 2; pre_vote++) {
        struct rig *b = voters(1, pre_vote ? "true" : "false");
        rig_settle(b);
        expect_role(b, 0, ROLE_LEADER, 1);
        rig_restart(b, 0);
        rig_settle(b);
        cr_expect(rig_leads(b, 0));
        cr_expect_gt(rig_view(b, 0).term, 1);
        rig_destroy(b);
    }
}

/* KR-rand: the backoff is a random multiple of 100 ms, up to 100, 300 and 700 ms for retries 1, 2
 * and 3. The option limits later ones. */
Test(kraft, a_lost_election_is_followed_by_a_binary_exponential_backoff)
{
    static const int64_t largest[] = {100, 300, 700, 1000};
    unsigned seen[4][11] = {{0}};
    for (uint64_t seed = 1; seed <= 600; seed++) {
        struct rig *b = voters_of_4_0();
        b->random_state = seed;
        rig_fire(b, 0, KRAFT_TIMER_ELECTION);
        for (int retry = 0; retry < 4; retry++) {
            reject(b, 0, 1);
            reject(b, 0, 2);
            sim_ns backoff = rig_timer(b, 0, KRAFT_TIMER_ELECTION);
            cr_assert_eq(backoff % (100 * MILLISECOND), 0);
            cr_assert_leq(backoff, largest[retry] * MILLISECOND, "retry %d", retry + 1);
            seen[retry][backoff / (100 * MILLISECOND)]++;
            rig_fire(b, 0, KRAFT_TIMER_ELECTION); /* becomes a candidate again */
            expect_role(b, 0, ROLE_CANDIDATE, retry + 2);
        }
        rig_destroy(b);
    }
    for (int retry = 0; retry < 4; retry++)
        for (int64_t step = 0; step <= largest[retry] / 100; step++)
            cr_expect_gt(seen[retry][step], 0, "retry %d: never %d ms", retry + 1,
                         (int) step * 100);
    cr_expect_gt(seen[3][10], 150, "all beyond the maximum is the maximum");
}

Test(kraft, the_backoffs_maximum_is_an_option)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_set(b, "pre_vote", "false");
    rig_set(b, "lost_election", "backoff"); /* the name of `kafka_4.0` in version 0.1.0 */
    rig_set(b, "election_backoff_max", "70ms");
    rig_start_all(b);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    reject(b, 0, 1);
    reject(b, 0, 2);
    sim_ns backoff = rig_timer(b, 0, KRAFT_TIMER_ELECTION);
    cr_expect(backoff == 0 || backoff == 70 * MILLISECOND, "%g", (double) backoff);
    rig_destroy(b);
}

/* KAFKA-18345, in releases after 4.0: a lost election needs no backoff, because the election
 * timeout is random and long enough. */
Test(kraft, a_candidate_that_has_lost_waits_for_the_rest_of_its_election_timeout)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_set(b, "pre_vote", "false");
    rig_start_all(b);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    sim_ns timeout = rig_timer(b, 0, KRAFT_TIMER_ELECTION);
    rig_advance(b, 5 * MILLISECOND);
    reject(b, 0, 1);
    reject(b, 0, 2);
    cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_ELECTION), timeout - 5 * MILLISECOND);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 2);
    rig_destroy(b);
}

/* Without pre-vote, a backoff also follows an election that ran out of time. With pre-vote, the
 * voter asks for pre-votes again. */
Test(kraft, a_candidate_whose_time_is_over_backs_off_or_asks_first)
{
    struct rig *b = voters_of_4_0();
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    cr_expect_leq(rig_timer(b, 0, KRAFT_TIMER_ELECTION), 100 * MILLISECOND);
    rig_destroy(b);
    b = voters(3, "true");
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_receive(b, 0, 1, KRAFT_VOTE_RESPONSE, struct kraft_vote_response, .leader = NODE_NONE,
                .round = 1, .granted = true, .pre_vote = true);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    expect_role(b, 0, ROLE_PRE_CANDIDATE, 1);
    rig_destroy(b);
}

/* ---- Votes ----------------------------------------------------------------------------------- */

Test(kraft, a_voter_grants_one_vote_in_an_epoch_even_across_a_restart)
{
    struct rig *b = voters(3, "true");
    vote(b, 0, 1, 7, 0, 0, false);
    cr_expect(granted(b, 0, 1));
    rig_restart(b, 0);
    vote(b, 0, 2, 7, 9, 6, false);
    cr_expect_not(granted(b, 0, 2));
    vote(b, 0, 1, 7, 0, 0, false);
    cr_expect(granted(b, 0, 1), "the same candidate may ask again");
    rig_destroy(b);
}

Test(kraft, a_vote_is_said_when_it_is_durable)
{
    struct rig *b = voters(3, "true");
    b->sync_at_once = false;
    vote(b, 0, 1, 7, 0, 0, false);
    expect_not_sent(b, 0, 1, KRAFT_VOTE_RESPONSE);
    rig_sync(b, 0);
    cr_expect(granted(b, 0, 1));
    rig_destroy(b);
}

Test(kraft, a_candidate_that_restarts_asks_again_in_its_epoch)
{
    struct rig *b = voters(3, "false");
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_restart(b, 0);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(kraft, rejections_are_not_votes_and_each_voter_counts_once)
{
    struct rig *b = voters(5, "false");
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    reject(b, 0, 1);
    reject(b, 0, 2);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    for (int i = 0; i < 3; i++)
        rig_receive(b, 0, 3, KRAFT_VOTE_RESPONSE, struct kraft_vote_response, .epoch = 1,
                    .leader = NODE_NONE, .round = 1, .granted = true);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    rig_receive(b, 0, 4, KRAFT_VOTE_RESPONSE, struct kraft_vote_response, .epoch = 1,
                .leader = NODE_NONE, .round = 1, .granted = true);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(kraft, a_vote_goes_to_no_older_log)
{
    struct rig *b = led(3, "true");
    uint32_t last = (uint32_t) rig_view(b, 1).last_index;
    vote(b, 1, 2, 2, last, 0, false);
    cr_expect_not(granted(b, 1, 2), "an older last epoch");
    vote(b, 1, 2, 3, last - 1, 1, false);
    cr_expect_not(granted(b, 1, 2), "a shorter log");
    vote(b, 1, 2, 4, last, 1, false);
    cr_expect(granted(b, 1, 2));
    rig_destroy(b);
}

Test(kraft, a_voter_waits_again_after_its_vote_before_it_is_a_candidate)
{
    struct rig *b = voters(3, "true");
    rig_advance(b, 900 * MILLISECOND);
    vote(b, 0, 1, 1, 0, 0, false);
    cr_expect_geq(rig_timer(b, 0, KRAFT_TIMER_ELECTION), SECOND);
    rig_destroy(b);
}

/* A voter that hears of a higher epoch keeps the rest of its timeout. */
Test(kraft, an_unattached_voter_keeps_its_timer_in_a_later_epoch)
{
    struct rig *b = voters(3, "true");
    sim_ns before = rig_timer(b, 0, KRAFT_TIMER_ELECTION);
    rig_advance(b, 300 * MILLISECOND);
    vote(b, 0, 1, 9, 0, 0, true);
    cr_expect_eq(rig_view(b, 0).term, 9);
    cr_expect_eq(rig_timer(b, 0, KRAFT_TIMER_ELECTION), before - 300 * MILLISECOND);
    rig_destroy(b);
}

Test(kraft, an_answer_names_the_leader_and_the_candidate_follows_it)
{
    struct rig *b = led(3, "false");
    rig_isolate(b, 2);
    rig_run(b, 2100 * MILLISECOND);
    cr_expect_eq(rig_view(b, 2).role, ROLE_CANDIDATE);
    uint64_t epoch = rig_view(b, 2).term;
    rig_receive(b, 2, 1, KRAFT_VOTE_RESPONSE, struct kraft_vote_response, .epoch = epoch,
                .leader = 1, .round = 1);
    expect_role(b, 2, ROLE_FOLLOWER, epoch);
    cr_expect_eq(rig_view(b, 2).leader, 1);
    rig_destroy(b);
}

/* ---- Pre-vote -------------------------------------------------------------------------------- */

Test(kraft, a_prospective_voter_asks_in_its_present_epoch)
{
    struct rig *b = voters(3, "true");
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    expect_role(b, 0, ROLE_PRE_CANDIDATE, 0);
    expect_sent(b, 0, 1, KRAFT_VOTE, struct kraft_vote, .round = 1, .pre_vote = true);
    expect_announced(b, 0, ANNOUNCED_PRE_CAMPAIGN, 1, NODE_NONE, 0);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(kraft, without_pre_vote_a_silent_leader_is_enough_to_raise_the_epoch)
{
    struct rig *b = led(3, "false");
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    expect_role(b, 1, ROLE_CANDIDATE, 2);
    rig_settle(b);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    rig_destroy(b);
}

Test(kraft, a_follower_that_has_fetched_refuses_a_pre_vote_and_one_that_has_not_grants_it)
{
    struct rig *b = led(3, "true");
    uint32_t last = (uint32_t) rig_view(b, 1).last_index;
    vote(b, 1, 2, 1, last, 1, true);
    cr_expect_not(granted(b, 1, 2));
    rig_cut(b, 0, 1);
    rig_restart(b, 1);
    cr_expect_eq(rig_view(b, 1).leader, 0, "it remembers whom it followed");
    vote(b, 1, 2, 1, last, 1, true);
    cr_expect(granted(b, 1, 2));
    cr_expect_eq(rig_view(b, 1).leader, 0, "and a pre-vote changes nothing");
    rig_destroy(b);
}

Test(kraft, a_leader_refuses_pre_votes_and_voters_without_a_leader_only_compare_logs)
{
    struct rig *b = led(3, "true");
    uint32_t last = (uint32_t) rig_view(b, 0).last_index;
    vote(b, 0, 1, 1, last, 1, true);
    cr_expect_not(granted(b, 0, 1), "a leader");
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    vote(b, 0, 1, 1, last, 1, true);
    cr_expect(granted(b, 0, 1), "a resigned leader");
    vote(b, 0, 1, 1, last - 1, 1, true);
    cr_expect_not(granted(b, 0, 1), "but to no older log");
    vote(b, 2, 1, 3, last, 1, false);
    cr_expect(granted(b, 2, 1));
    vote(b, 2, 0, 3, last, 1, true);
    cr_expect(granted(b, 2, 0), "whomever it voted for");
    rig_destroy(b);
}

Test(kraft, a_cut_off_voter_keeps_its_epoch_and_returns_to_its_leader)
{
    struct rig *b = led(5, "true");
    rig_isolate(b, 4);
    rig_run(b, 30 * SECOND);
    cr_expect_eq(rig_view(b, 4).term, 1);
    rig_heal_all(b);
    rig_run(b, 5 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    expect_role(b, 4, ROLE_FOLLOWER, 1);
    cr_expect_eq(rig_view(b, 4).leader, 0);
    rig_destroy(b);
}

Test(kraft, a_refused_prospective_voter_follows_the_leader_that_it_knew)
{
    struct rig *b = led(3, "true");
    rig_fire(b, 1, KRAFT_TIMER_ELECTION);
    cr_expect_eq(state_of(b, 1), KRAFT_PROSPECTIVE);
    reject(b, 1, 0);
    reject(b, 1, 2);
    cr_expect_eq(state_of(b, 1), KRAFT_FOLLOWER);
    cr_expect_eq(rig_view(b, 1).leader, 0);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_ELECTION), 2 * SECOND);
    rig_destroy(b);
}

Test(kraft, a_refused_prospective_voter_without_a_leader_is_unattached_and_waits)
{
    struct rig *b = voters(3, "true");
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    reject(b, 0, 1);
    reject(b, 0, 2);
    cr_expect_eq(state_of(b, 0), KRAFT_UNATTACHED);
    cr_expect_geq(rig_timer(b, 0, KRAFT_TIMER_ELECTION), SECOND);
    rig_destroy(b);
}

Test(kraft, pre_votes_and_votes_are_counted_apart)
{
    struct rig *b = voters(5, "true");
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    for (node_id id = 1; id <= 2; id++)
        rig_receive(b, 0, id, KRAFT_VOTE_RESPONSE, struct kraft_vote_response, .leader = NODE_NONE,
                    .round = 1, .granted = true, .pre_vote = true);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    for (node_id id = 3; id <= 4; id++)
        rig_receive(b, 0, id, KRAFT_VOTE_RESPONSE, struct kraft_vote_response, .epoch = 1,
                    .leader = NODE_NONE, .round = 1, .granted = true, .pre_vote = true);
    expect_role(b, 0, ROLE_CANDIDATE, 1);
    rig_destroy(b);
}

/* ---- Resignation ----------------------------------------------------------------------------- */

/* "No writes are accepted in this state and we are not permitted to vote for any other candidate in
 * this epoch." */
Test(kraft, a_resigned_leader_keeps_its_epoch_takes_no_writes_and_votes_for_nobody_in_it)
{
    struct rig *b = led(3, "true");
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    cr_expect_eq(state_of(b, 0), KRAFT_RESIGNED);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_TRANSFER);
    rig_operation(b, 0, 5);
    cr_expect_eq(rig_operation_result(b, 0, 5), 0);
    vote(b, 0, 1, 1, 99, 1, false);
    cr_expect_not(granted(b, 0, 1));
    vote(b, 0, 1, 2, 99, 1, false);
    cr_expect(granted(b, 0, 1), "in a later epoch it votes");
    rig_destroy(b);
}

Test(kraft, successors_with_less_data_wait_exponentially_longer)
{
    static const sim_ns waits[] = {0, 125, 250, 500};
    struct rig *b = led(5, "true");
    rig_cut(b, 0, 1);
    rig_operation(b, 0, 1); /* n2 does not get this record, so it is the last successor */
    rig_run(b, 100 * MILLISECOND);
    rig_forget(b);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    for (uint32_t position = 0; position < 4; position++) {
        node_id successor = position < 3 ? position + 2 : 1;
        expect_sent(b, 0, successor, KRAFT_END_QUORUM_EPOCH, struct kraft_end_epoch, .epoch = 1,
                    .leader = 0, .position = position, .successors = 4, .requested = true);
        rig_receive(b, successor, 0, KRAFT_END_QUORUM_EPOCH, struct kraft_end_epoch, .epoch = 1,
                    .leader = 0, .position = position, .successors = 4, .requested = true);
        cr_expect_eq(rig_timer(b, successor, KRAFT_TIMER_ELECTION), waits[position] * MILLISECOND,
                     "position %u", position);
    }
    rig_destroy(b);
}

Test(kraft, a_voter_that_is_no_successor_waits_the_longest)
{
    const struct kraft_config c = {.election_backoff_max = SECOND};
    cr_expect_eq(kraft_succession_delay(&c, 4, 4), SECOND);
    cr_expect_eq(kraft_succession_delay(&c, 0, 0), 0, "on an empty list all are the first");
    cr_expect_eq(kraft_succession_delay(&c, 1, 2), 500 * MILLISECOND);
    cr_expect_eq(kraft_succession_delay(&c, 40, 60), 0, "nothing is left of so many halvings");
}

/* KAFKA-20895: the other voters have fetched from the leader, so they refuse the pre-vote. */
Test(kraft, of_five_the_first_successor_loses_its_pre_vote_unless_resignation_counts)
{
    for (int counts = 0; counts < 2; counts++) {
        struct rig *b = rig_create(&kraft_algorithm, 5);
        rig_set(b, "pre_vote_after_resignation", counts ? "true" : "false");
        rig_start_all(b);
        rig_fire(b, 0, KRAFT_TIMER_ELECTION);
        rig_run(b, 600 * MILLISECOND);
        rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
        rig_run(b, MILLISECOND);
        cr_expect_eq(rig_view(b, 1).role == ROLE_LEADER, counts != 0);
        rig_run(b, 2 * SECOND);
        cr_expect_eq(rig_view(b, 1).role == ROLE_LEADER, counts != 0, "another wins");
        rig_destroy(b);
    }
}

Test(kraft, a_transfer_puts_its_target_first)
{
    struct rig *b = led(3, "true");
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_run(b, 100 * MILLISECOND);
    expect_role(b, 2, ROLE_LEADER, 2);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_destroy(b);
}

Test(kraft, only_the_first_election_of_a_successor_is_a_transfer)
{
    struct rig *b = led(3, "false");
    rig_isolate(b, 0);
    rig_isolate(b, 2);
    rig_admin(b, 0, ADMIN_TRANSFER, 2);
    rig_receive(b, 2, 0, KRAFT_END_QUORUM_EPOCH, struct kraft_end_epoch, .epoch = 1, .leader = 0,
                .successors = 2, .requested = true);
    rig_run(b, 2 * SECOND);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    expect_announced(b, 2, ANNOUNCED_CAMPAIGN, 3, NODE_NONE, CAMPAIGN_TIMEOUT);
    expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TIMEOUT);
    rig_destroy(b);
}

Test(kraft, a_leader_that_stops_stays_until_there_is_another)
{
    struct rig *b = led(3, "true");
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect(rig_is_up(b, 0));
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_STOP);
    rig_run(b, SECOND);
    cr_expect_not(rig_is_up(b, 0));
    cr_expect_eq(rig_view(b, 1).role, ROLE_LEADER);
    rig_admin(b, 2, ADMIN_STOP, NODE_NONE);
    cr_expect_not(rig_is_up(b, 2), "a follower leaves at once");
    rig_destroy(b);
}

Test(kraft, a_leader_that_stops_alone_leaves_after_five_seconds)
{
    struct rig *b = led(3, "true");
    rig_isolate(b, 0);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_run(b, 4900 * MILLISECOND);
    cr_expect(rig_is_up(b, 0));
    rig_run(b, 200 * MILLISECOND);
    cr_expect_not(rig_is_up(b, 0));
    rig_destroy(b);
}

/* KAFKA-10527: the leader may have lost records. So it must not write other records in the same
 * epoch. */
Test(kraft, a_leader_that_restarts_has_resigned)
{
    struct rig *b = led(3, "true");
    rig_restart(b, 0);
    cr_expect_eq(state_of(b, 0), KRAFT_RESIGNED);
    vote(b, 0, 1, 1, 99, 1, false);
    cr_expect_not(granted(b, 0, 1));
    expect_sent(b, 0, 1, KRAFT_END_QUORUM_EPOCH, struct kraft_end_epoch, .epoch = 1);
    rig_destroy(b);
}

Test(kraft, a_resigned_leader_raises_the_epoch_before_it_is_a_candidate)
{
    struct rig *b = led(3, "true");
    rig_isolate(b, 0);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    cr_expect_eq(state_of(b, 0), KRAFT_UNATTACHED);
    cr_expect_eq(rig_view(b, 0).term, 2);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    expect_role(b, 0, ROLE_PRE_CANDIDATE, 2);
    rig_destroy(b);
    b = led(3, "false");
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    expect_role(b, 0, ROLE_CANDIDATE, 2);
    rig_destroy(b);
}

Test(kraft, a_resignation_is_said_again_until_it_is_acknowledged)
{
    struct rig *b = led(3, "true");
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    rig_receive(b, 0, 1, KRAFT_END_QUORUM_EPOCH_RESPONSE, struct kraft_epoch, .epoch = 1,
                .leader = 0);
    rig_forget(b);
    rig_fire(b, 0, KRAFT_TIMER_REQUEST);
    expect_not_sent(b, 0, 1, KRAFT_END_QUORUM_EPOCH);
    cr_expect_eq(rig_sent_count(b, 0, 2, KRAFT_END_QUORUM_EPOCH), 1);
    rig_destroy(b);
}
