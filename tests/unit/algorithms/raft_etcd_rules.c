/* The option `rules: etcd`, and the main loop of etcd's server. Each test has the name of a rule in
 * etcd's raft.go, or in server/etcdserver/raft.go. */
#include <criterion/criterion.h>

#include "algorithms/raft/raft.h"
#include "tests/unit/algorithms/rig.h"

static struct rig *servers(const char *pre_vote, const char *check_quorum)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "rules", "etcd");
    rig_set(b, "election_timeout", "1s..2s");
    rig_set(b, "heartbeat_interval", "100ms");
    rig_set(b, "pre_vote", pre_vote);
    rig_set(b, "check_quorum", check_quorum);
    rig_start_all(b);
    return b;
}

static const struct raft_countdown *election_of(struct rig *b, node_id id)
{
    const struct raft *r = rig_state(b, id);
    return &r->extras->loop.countdowns[TIMER_ELECTION];
}

static void tick(struct rig *b, node_id id, unsigned times)
{
    for (unsigned i = 0; i < times; i++)
        rig_fire(b, id, TIMER_TICK);
}

static void hear(struct rig *b, node_id id, node_id leader, uint64_t term)
{
    rig_receive(b, id, leader, APPEND_ENTRIES, struct append_entries, .term = term, .round = 1);
}

Test(raft_etcd_rules, a_heartbeat_restarts_the_timeout_and_draws_no_new_one)
{
    struct rig *b = servers("false", "true");
    hear(b, 0, 1, 1);
    uint32_t limit = election_of(b, 0)->limit;
    cr_expect_geq(limit, 10);
    cr_expect_leq(limit, 19);
    for (unsigned i = 0; i < 20; i++) {
        tick(b, 0, 3);
        cr_expect_eq(election_of(b, 0)->elapsed, 3);
        hear(b, 0, 1, 1);
        cr_expect_eq(election_of(b, 0)->elapsed, 0);
        cr_expect_eq(election_of(b, 0)->limit, limit);
    }
    rig_destroy(b);
}

Test(raft_etcd_rules, each_new_term_draws_a_new_timeout)
{
    struct rig *b = servers("false", "true");
    uint32_t drawn = 0; /* a set of limits */
    for (uint64_t term = 1; term <= 100; term++) {
        hear(b, 0, 1, term);
        drawn |= 1u << election_of(b, 0)->limit;
    }
    cr_expect_eq(drawn, 0xffc00, "all of 10 to 19 ticks, and no others");
    rig_destroy(b);
}

Test(raft_etcd_rules, a_message_with_a_higher_term_restarts_the_timer_without_a_vote)
{
    struct rig *b = servers("false", "true");
    rig_receive(b, 0, 1, REQUEST_VOTE, struct request_vote, .term = 1);
    tick(b, 0, 9);
    rig_receive(b, 0, 2, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 7);
    expect_role(b, 0, ROLE_FOLLOWER, 7);
    cr_expect_eq(election_of(b, 0)->elapsed, 0);
    rig_destroy(b);
}

Test(raft_etcd_rules, a_request_with_an_older_term_gets_no_answer_but_a_pre_vote_is_refused)
{
    struct rig *b = servers("true", "true");
    hear(b, 0, 1, 5);
    rig_forget(b);
    rig_receive(b, 0, 2, REQUEST_VOTE, struct request_vote, .term = 4);
    expect_silence(b);
    rig_receive(b, 0, 2, PRE_VOTE, struct request_vote, .term = 4);
    expect_sent(b, 0, 2, PRE_VOTE_RESPONSE, struct vote_response, .term = 5,
                .refusal = REFUSED_OLDER_TERM, .leader = 1, .voted_for = NODE_NONE);
    rig_destroy(b);
}

Test(raft_etcd_rules, an_old_leader_gets_an_answer_only_with_check_quorum_or_pre_vote)
{
    static const struct {
        const char *pre_vote, *check_quorum;
        unsigned answers;
    } cases[] = {{"false", "false", 0}, {"true", "false", 1}, {"false", "true", 1}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct rig *b = servers(cases[i].pre_vote, cases[i].check_quorum);
        hear(b, 0, 1, 5);
        rig_forget(b);
        hear(b, 0, 2, 4);
        cr_expect_eq(rig_sent_count(b, 0, 2, APPEND_ENTRIES_RESPONSE), cases[i].answers);
        rig_destroy(b);
    }
}

Test(raft_etcd_rules, a_server_that_follows_a_leader_has_no_vote_left_in_its_term)
{
    struct rig *b = servers("false", "false");
    hear(b, 0, 1, 5);
    rig_receive(b, 0, 2, REQUEST_VOTE, struct request_vote, .term = 5);
    expect_sent(b, 0, 2, REQUEST_VOTE_RESPONSE, struct vote_response, .term = 5,
                .refusal = REFUSED_HAS_LEADER, .leader = 1, .voted_for = NODE_NONE);
    rig_destroy(b);
}

Test(raft_etcd_rules, a_lease_ends_after_the_shortest_timeout_in_ticks)
{
    struct rig *b = servers("false", "true");
    hear(b, 0, 1, 1);
    tick(b, 0, 9);
    rig_receive(b, 0, 2, REQUEST_VOTE, struct request_vote, .term = 2);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    expect_not_sent(b, 0, 2, REQUEST_VOTE_RESPONSE);
    rig_destroy(b);
}

/* ---- The main loop --------------------------------------------------------------------------- */

static struct rig *led_by_first(void)
{
    struct rig *b = servers("false", "true");
    while (rig_view(b, 0).role == ROLE_FOLLOWER)
        rig_fire(b, 0, TIMER_TICK);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_forget(b);
    return b;
}

Test(raft_etcd_rules, a_leader_that_waits_for_its_disk_sends_no_heartbeats)
{
    struct rig *b = led_by_first();
    rig_occupy_disk(b, 0, 4 * SECOND);
    tick(b, 0, 5);
    expect_silence(b);
    rig_occupy_disk(b, 0, 0);
    tick(b, 0, 1);
    cr_expect_eq(rig_sent_count(b, 0, NODE_NONE, APPEND_ENTRIES), 2);
    rig_destroy(b);
}

Test(raft_etcd_rules, entries_leave_when_the_disk_is_done_with_the_last_ones)
{
    struct rig *b = led_by_first();
    rig_occupy_disk(b, 0, 30 * MILLISECOND);
    rig_operation(b, 0, 1);
    cr_expect_eq(rig_sent_count(b, 0, 1, APPEND_ENTRIES), 0);
    rig_occupy_disk(b, 0, 0);
    rig_fire(b, 0, TIMER_DISK);
    cr_expect_eq(rig_sent_count(b, 0, 1, APPEND_ENTRIES), 1);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

/* A leader writes to its disk while its followers write, too (thesis 10.2.1). */
Test(raft_etcd_rules, a_leader_sends_entries_before_they_are_durable_and_answers_afterwards)
{
    struct rig *b = led_by_first();
    b->sync_at_once = false;
    rig_operation(b, 0, 1);
    cr_expect_eq(rig_sent_count(b, 0, 1, APPEND_ENTRIES), 1);
    rig_settle(b);
    for (node_id follower = 1; follower < 3; follower++)
        rig_sync(b, follower);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 1), -1);
    rig_sync(b, 0);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

/* A follower counts ticks, and its first tick can come at once. So it can give up its leader after
 * one heartbeat interval. etcd itself refuses less than five heartbeats. */
Test(raft_etcd_rules, a_timeout_of_two_heartbeats_guarantees_no_lasting_leader)
{
    struct rig *b = servers("true", "true");
    const struct raft *r = rig_state(b, 0);
    struct raft_config c = *r->config;
    cr_expect_neq(raft_algorithm.promises_with(&c, 3) & EVENTUAL_LEADER, 0);
    c.election_timeout = (struct sim_range){200 * MILLISECOND, 800 * MILLISECOND};
    cr_expect_eq(raft_algorithm.promises_with(&c, 3) & EVENTUAL_LEADER, 0);
    rig_destroy(b);
}

/* ---- adjustTicks() in server/etcdserver/server.go -------------------------------------------- */

Test(raft_etcd_rules, a_server_that_has_reached_two_others_counts_almost_a_whole_timeout)
{
    struct rig *b = servers("false", "true");
    rig_receive(b, 0, 1, STREAM, struct stream, .answer = true);
    rig_receive(b, 0, 1, STREAM, struct stream, .answer = true);
    rig_fire(b, 0, TIMER_STREAMS);
    cr_expect_eq(election_of(b, 0)->elapsed, 0, "one server is not enough");
    rig_receive(b, 0, 2, STREAM, struct stream, .answer = false);
    expect_sent(b, 0, 2, STREAM, struct stream, .answer = true);
    rig_fire(b, 0, TIMER_STREAMS);
    cr_expect_eq(election_of(b, 0)->elapsed, 8, "ElectionTicks - 2");
    cr_expect_eq(rig_timer(b, 0, TIMER_STREAMS), -1, "only once");
    rig_destroy(b);
}

Test(raft_etcd_rules, a_server_looks_for_two_others_every_50_ms_for_5_s)
{
    struct rig *b = servers("false", "true");
    unsigned checks = 0;
    while (rig_timer(b, 0, TIMER_STREAMS) == 50 * MILLISECOND) {
        rig_fire(b, 0, TIMER_STREAMS);
        checks++;
    }
    cr_expect_eq(checks, 100);
    cr_expect_eq(rig_sent_count(b, 0, 1, STREAM), 50, "every 100 ms");
    rig_receive(b, 0, 1, STREAM, struct stream, .answer = true);
    rig_receive(b, 0, 2, STREAM, struct stream, .answer = true);
    cr_expect_eq(election_of(b, 0)->elapsed, 0);
    rig_destroy(b);
}

Test(raft_etcd_rules, a_server_without_others_waits_for_at_most_one_timeout)
{
    struct rig *b = rig_create(&raft_algorithm, 1);
    rig_set(b, "rules", "etcd");
    rig_set(b, "election_timeout", "1s..1900ms");
    rig_set(b, "heartbeat_interval", "100ms");
    rig_start_all(b);
    cr_expect_eq(election_of(b, 0)->elapsed, 9, "ElectionTicks - 1");
    rig_destroy(b);
}

Test(raft_etcd_rules, without_initial_tick_advance_the_first_timeout_is_as_long_as_the_others)
{
    struct rig *b = rig_create(&raft_algorithm, 3);
    rig_set(b, "rules", "etcd");
    rig_set(b, "initial_tick_advance", "false");
    rig_start_all(b);
    expect_not_sent(b, 0, NODE_NONE, STREAM);
    rig_destroy(b);
}
