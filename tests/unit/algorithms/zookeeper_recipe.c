/* ZooKeeper's recipe with one server. n1 … nN are candidates, and the server has the next
 * number. */
#include <criterion/criterion.h>

#include "algorithms/zookeeper_recipe.h"
#include "tests/unit/algorithms/rig.h"

extern const struct algorithm zookeeper_recipe_algorithm;

/* Starts one candidate after the other. So n1 leads, and the others wait in the order of their
 * numbers. */
static void start(struct rig *b)
{
    bool draws_least = b->draw_least;
    b->draw_least = true; /* the server's ticks are at multiples of tick_time */
    rig_start(b, b->members);
    b->draw_least = draws_least;
    for (node_id id = 0; id < b->members; id++) {
        rig_start(b, id);
        rig_settle(b);
    }
}

static struct rig *line_with(unsigned members, const char *option, const char *text)
{
    struct rig *b = rig_create(&zookeeper_recipe_algorithm, members);
    if (option != NULL)
        rig_set(b, option, text);
    start(b);
    return b;
}

static struct rig *line(unsigned members)
{
    return line_with(members, NULL, NULL);
}

static const struct zookeeper_tree *tree(struct rig *b)
{
    const struct zookeeper_tree *t = rig_durable(b, b->members);
    cr_assert_not_null(t);
    return t;
}

static unsigned nodes_in(const struct zookeeper_tree *t)
{
    unsigned count = 0;
    for (uint32_t i = 0; i < t->capacity; i++)
        count += t->records[i].czxid != 0;
    return count;
}

static struct recipe_candidate *candidate(struct rig *b, node_id node)
{
    return rig_state(b, node);
}

static const struct zookeeper_request *last_exists(struct rig *b, node_id node)
{
    const struct zookeeper_request *m = rig_last_sent(b, node, b->members, RECIPE_EXISTS);
    cr_assert_not_null(m);
    return m;
}

/* ---- The recipe: its steps ------------------------------------------------------------------ */

Test(zookeeper_recipe, the_process_with_the_smallest_sequence_number_is_the_leader)
{
    struct rig *b = line(3);
    cr_expect(rig_leads(b, 0));
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(nodes_in(tree(b)), 3);
    cr_expect_eq(rig_view(b, 0).term, candidate(b, 0)->czxid, "its czxid is the fencing token");
    cr_expect_eq(rig_view(b, 2).leader, 0);
    cr_expect_eq(rig_view(b, 2).term, rig_view(b, 0).term);
    rig_destroy(b);
}

Test(zookeeper_recipe, each_other_watches_the_next_smaller_node)
{
    struct rig *b = line(4);
    cr_expect_eq(rig_sent_count(b, 0, 4, RECIPE_EXISTS), 0);
    for (node_id id = 1; id < 4; id++)
        cr_expect_eq(last_exists(b, id)->argument, id, "the node that n%u has made", id);
    rig_destroy(b);
}

Test(zookeeper_recipe, in_the_trivial_solution_all_watch_the_smallest_node)
{
    struct rig *b = line_with(4, "watch", "herd");
    for (node_id id = 1; id < 4; id++)
        cr_expect_eq(last_exists(b, id)->argument, 1);
    rig_destroy(b);
}

/* After the leader's crash: how many candidates get a notification, and how many read the list of
 * nodes. */
static void count_woken(struct rig *b, unsigned *notified, unsigned *read)
{
    unsigned members = b->members;
    rig_crash(b, 0);
    rig_forget(b);
    rig_run(b, 9 * SECOND);
    cr_expect(rig_leads(b, 1));
    *notified = rig_sent_count(b, members, NODE_NONE, ZOOKEEPER_WATCH_EVENT);
    *read = rig_sent_count(b, NODE_NONE, members, RECIPE_GET_CHILDREN);
    rig_destroy(b);
}

/* one candidate, or n - 1 */
Test(zookeeper_recipe, a_dead_leader_wakes_one_and_in_a_herd_all_others)
{
    for (unsigned n = 3; n <= 9; n += 2) {
        unsigned notified, read;
        count_woken(line_with(n, "watch", "predecessor"), &notified, &read);
        cr_expect_eq(notified, 1);
        cr_expect_eq(read, 1);
        count_woken(line_with(n, "watch", "herd"), &notified, &read);
        cr_expect_eq(notified, n - 1);
        cr_expect_eq(read, n - 1);
    }
}

/* No notification tells n3 that its predecessor has become the leader. */
Test(zookeeper_recipe, the_second_election_also_begins_with_the_notification)
{
    struct rig *b = line(3);
    rig_crash(b, 0);
    rig_run(b, 12 * SECOND);
    cr_assert(rig_leads(b, 1));
    const struct zookeeper_session *session = &candidate(b, 2)->client.session;
    rig_receive(b, 2, b->members, ZOOKEEPER_WATCH_EVENT, struct zookeeper_response,
                .session = session->id, .operation = WATCHES_NODE, .term = session->watch.seen);
    cr_expect_eq(rig_view(b, 2).role, ROLE_CANDIDATE);
    rig_destroy(b);
}

Test(zookeeper_recipe, the_end_of_a_waiting_candidate_moves_a_watch_and_elects_nobody)
{
    struct rig *b = line(4);
    rig_crash(b, 1);
    rig_forget(b);
    rig_run(b, 9 * SECOND);
    cr_expect(rig_leads(b, 0));
    cr_expect_eq(last_exists(b, 2)->argument, 1, "n3 watches n1's node now");
    cr_expect_eq(rig_sent_count(b, 4, NODE_NONE, ZOOKEEPER_WATCH_EVENT), 1);
    cr_expect_eq(rig_announced_count(b, 2, ANNOUNCED_CAMPAIGN), 0);
    rig_crash(b, 0);
    rig_run(b, 9 * SECOND);
    cr_expect(rig_leads(b, 2));
    rig_destroy(b);
}

Test(zookeeper_recipe, the_end_of_a_node_is_noticed_even_before_the_watch_begins)
{
    struct rig *b = line(2);
    struct zookeeper_request read = candidate(b, 1)->client.session.request;
    cr_assert_eq(read.operation, ZOOKEEPER_EXISTS);
    candidate(b, 1)->client.session.busy = true; /* the request `exists` is still open */
    rig_forget(b);
    rig_receive(b, 1, 2, ZOOKEEPER_RESPONSE, struct zookeeper_response, .session = read.session,
                .request = read.request, .operation = ZOOKEEPER_EXISTS,
                .status = ZOOKEEPER_NO_NODE);
    cr_expect_eq(rig_sent_count(b, 1, 2, RECIPE_GET_CHILDREN), 1);
    rig_destroy(b);
}

Test(zookeeper_recipe, the_guid_finds_the_node_whose_creation_was_not_answered)
{
    struct rig *b = rig_create(&zookeeper_recipe_algorithm, 1);
    rig_start(b, 1);
    rig_start(b, 0);
    rig_settle(b);
    /* Repeat the start up to the point where the answer to `create` is lost with the connection. */
    rig_restart(b, 0);
    rig_settle(b);
    struct recipe_candidate *c = candidate(b, 0);
    uint64_t created = c->czxid;
    c->czxid = 0;
    rig_receive(b, 0, 1, ZOOKEEPER_RESPONSE, struct zookeeper_response,
                .session = c->client.session.id, .status = ZOOKEEPER_CONNECTION_LOSS,
                .redirect = NODE_NONE);
    rig_forget(b);
    rig_run(b, 2 * SECOND);
    expect_not_sent(b, 0, 1, RECIPE_CREATE);
    cr_expect_eq(rig_sent_count(b, 0, 1, RECIPE_GET_CHILDREN), 1);
    cr_expect_eq(c->czxid, created);
    rig_destroy(b);
}

Test(zookeeper_recipe, tokens_of_later_leaders_are_larger)
{
    struct rig *b = line(3);
    uint64_t token = 0;
    for (int i = 0; i < 6; i++) {
        cr_assert_eq(rig_leader_count(b), 1);
        node_id leader = rig_leads(b, 0) ? 0 : rig_leads(b, 1) ? 1 : 2;
        cr_expect_gt(rig_view(b, leader).term, token);
        token = rig_view(b, leader).term;
        rig_restart(b, leader);
        rig_run(b, 9 * SECOND);
    }
    rig_destroy(b);
}

Test(zookeeper_recipe, a_graceful_stop_closes_the_session_and_the_next_leads_at_once)
{
    struct rig *b = line(3);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    cr_expect_not(rig_is_up(b, 0));
    cr_expect(rig_leads(b, 1));
    cr_expect_eq(nodes_in(tree(b)), 2);
    rig_destroy(b);
}

Test(zookeeper_recipe, a_stop_without_a_server_ends_the_process_all_the_same)
{
    struct rig *b = line(1);
    rig_crash(b, 1);
    rig_run(b, 5 * SECOND);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect_not(rig_is_up(b, 0));
    rig_destroy(b);
}

/* ---- Sessions: ZooKeeper Programmer's Guide -------------------------------------------------- */

Test(zookeeper_session, a_session_that_is_silent_for_its_timeout_expires_at_the_next_tick)
{
    struct rig *b = line(2);
    /* the server last heard n1 at 0 s; the session ends after 6 s, at the next tick of 2 s */
    rig_run(b, SECOND);
    rig_crash(b, 0);
    rig_run(b, 7 * SECOND - 1);
    cr_expect_eq(nodes_in(tree(b)), 2);
    rig_run(b, 1);
    cr_expect_eq(nodes_in(tree(b)), 1);
    cr_expect(rig_leads(b, 1));
    rig_destroy(b);
}

Test(zookeeper_session, the_tick_says_how_late_a_session_expires)
{
    struct rig *b = line_with(2, "tick_time", "500ms");
    rig_run(b, SECOND);
    rig_crash(b, 0);
    rig_run(b, 5 * SECOND + 500 * MILLISECOND);
    cr_expect(rig_leads(b, 1));
    rig_destroy(b);
}

Test(zookeeper_session, a_ping_a_third_of_the_timeout_after_the_last_request_keeps_it_alive)
{
    struct rig *b = line(1);
    rig_forget(b);
    rig_run(b, 2 * SECOND - 1);
    expect_silence(b);
    rig_run(b, 1);
    cr_expect_eq(rig_sent_count(b, 0, 1, ZOOKEEPER_PING), 1);
    rig_run(b, MINUTE);
    cr_expect(rig_leads(b, 0));
    cr_expect_eq(rig_announced_count(b, 0, ANNOUNCED_STEP_DOWN), 0);
    rig_destroy(b);
}

Test(zookeeper_session, a_leader_without_an_answer_for_two_thirds_of_the_timeout_stops)
{
    struct rig *b = line(1);
    rig_crash(b, 1);
    rig_run(b, 4 * SECOND - 1);
    cr_expect(rig_leads(b, 0));
    cr_expect_eq(rig_view(b, 0).lease_until, 4 * SECOND);
    rig_run(b, 1);
    cr_expect_not(rig_leads(b, 0));
    rig_destroy(b);
}

/* ClientCnxn.java: expirationTimeout is 4/3 of the timeout, connectTimeout is the timeout divided
 * by the number of servers, and SendThread looks when an attempt to connect has failed. Of three
 * servers, the client tries the other two: 4 + 2 + 2 s. With one server, it pauses first, as
 * hostProvider.next(1000) does: 4 + 1 + 6 s. Before each attempt, it also waits for a random time
 * below 1 s (startConnect()). */
Test(zookeeper_session, a_client_ends_its_session_itself_after_four_thirds_of_the_timeout)
{
    static const struct {
        const char *store;
        sim_ns ends;
    } cases[] = {{"replicated", 8 * SECOND}, {"single", 11 * SECOND}};
    for (int i = 0; i < 2; i++) {
        struct rig *b = rig_create(&zookeeper_recipe_algorithm, 1);
        b->draw_least = true;
        rig_set(b, "store", cases[i].store);
        rig_set(b, "on_disconnect", "act");
        rig_start_all(b);
        rig_run(b, 5 * SECOND);
        cr_assert(rig_leads(b, 0));
        uint64_t term = rig_view(b, 0).term;
        rig_isolate(b, 0);
        sim_ns heard = candidate(b, 0)->client.session.heard_at;
        rig_run(b, heard + cases[i].ends - 1 - b->now);
        cr_expect(rig_leads(b, 0), "%s", cases[i].store);
        rig_run(b, 1);
        cr_expect_not(rig_leads(b, 0), "%s", cases[i].store);
        expect_announced(b, 0, ANNOUNCED_STEP_DOWN, term, NODE_NONE, STEP_DOWN_LEASE_EXPIRED);
        rig_destroy(b);
    }
}

/* ClientCnxn.java: a closed connection is a Disconnected event, and Curator suspends the leader. */
Test(zookeeper_session,
     a_leader_whose_connection_closes_stops_at_once_and_connects_within_two_seconds)
{
    struct rig *b = line(1);
    rig_disconnect(b, 0, 1);
    cr_expect_not(rig_leads(b, 0));
    rig_forget(b);
    rig_run(b, 1 * SECOND - 1);
    expect_silence(b);
    rig_run(b, 1 * SECOND + 1);
    cr_expect(rig_leads(b, 0));
    rig_destroy(b);
}

Test(zookeeper_session, before_3_9_3_a_leader_acts_until_a_server_says_that_its_session_has_expired)
{
    struct rig *b = rig_create(&zookeeper_recipe_algorithm, 2);
    rig_set(b, "client_expiry", "false");
    rig_set(b, "on_disconnect", "act");
    start(b);
    cr_expect_eq(rig_view(b, 0).lease_until, 0, "it promises itself no end");
    rig_isolate(b, 0);
    rig_run(b, 20 * SECOND);
    cr_expect_eq(rig_leader_count(b), 2);
    rig_heal_all(b);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect(rig_leads(b, 1));
    cr_expect_eq(rig_view(b, 0).leader, 1, "it stands in line anew");
    rig_destroy(b);
}

Test(zookeeper_session, a_leader_that_reconnects_within_its_session_leads_by_the_same_token)
{
    struct rig *b = line(2);
    uint64_t token = rig_view(b, 0).term;
    rig_isolate(b, 0);
    rig_run(b, 4 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_heal_all(b);
    rig_run(b, 1500 * MILLISECOND);
    expect_role(b, 0, ROLE_LEADER, token);
    rig_destroy(b);
}

Test(zookeeper_session, a_client_repeats_what_is_not_answered_ever_more_rarely)
{
    struct rig *b = rig_create(&zookeeper_recipe_algorithm, 1);
    rig_set(b, "retransmission", "100ms");
    rig_start(b, 0); /* the server is not up yet */
    rig_run(b, 100 * MILLISECOND);
    cr_expect_eq(rig_sent_count(b, 0, 1, ZOOKEEPER_CONNECT), 2);
    rig_run(b, 199 * MILLISECOND);
    cr_expect_eq(rig_sent_count(b, 0, 1, ZOOKEEPER_CONNECT), 2);
    rig_run(b, 1 * MILLISECOND);
    cr_expect_eq(rig_sent_count(b, 0, 1, ZOOKEEPER_CONNECT), 3);
    rig_destroy(b);
}

Test(zookeeper_session, the_same_request_twice_is_carried_out_once)
{
    struct rig *b = line(1);
    const struct zookeeper_request *create = rig_last_sent(b, 0, 1, RECIPE_CREATE);
    struct zookeeper_request again = *create;
    rig_receive_body(b, 1, 0, RECIPE_CREATE, &again);
    rig_settle(b);
    cr_expect_eq(nodes_in(tree(b)), 1);
    const struct zookeeper_request *read = rig_last_sent(b, 0, 1, RECIPE_GET_CHILDREN);
    again = *read;
    rig_forget(b);
    rig_receive_body(b, 1, 0, RECIPE_GET_CHILDREN, &again);
    cr_expect_eq(rig_sent_count(b, 1, 0, ZOOKEEPER_RESPONSE), 1, "its answer may be lost");
    rig_destroy(b);
}

Test(zookeeper_session, a_request_from_before_a_connection_is_not_served)
{
    struct rig *b = line(1);
    const struct zookeeper_request *create = rig_last_sent(b, 0, 1, RECIPE_CREATE);
    struct zookeeper_request late = *create;
    late.request += 1000;
    rig_restart(b, 1);
    rig_receive_body(b, 1, 0, RECIPE_CREATE, &late);
    rig_settle(b);
    cr_expect_eq(nodes_in(tree(b)), 1);
    rig_destroy(b);
}

Test(zookeeper_session, a_notification_that_was_lost_comes_again_after_a_ping)
{
    struct rig *b = line(2);
    struct zookeeper_watch watch = candidate(b, 1)->client.session.watch;
    cr_assert_eq(watch.kind, WATCHES_NODE);
    b->cut[2][1] = true;
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    cr_expect_not(rig_leads(b, 1));
    b->cut[2][1] = false;
    rig_run(b, 2 * SECOND);
    cr_expect(rig_leads(b, 1));
    rig_destroy(b);
}

Test(zookeeper_session, a_server_that_starts_again_gives_sessions_their_whole_timeout)
{
    struct rig *b = line(2);
    rig_crash(b, 0);
    rig_run(b, 5 * SECOND);
    b->draw_least = true;
    rig_restart(b, 2);
    /* the new time ends at 5 + 6 s, and the session at the next tick */
    rig_run(b, 6 * SECOND - 1);
    cr_expect_eq(nodes_in(tree(b)), 2);
    rig_run(b, SECOND + 1);
    cr_expect_eq(nodes_in(tree(b)), 1);
    rig_destroy(b);
}

Test(zookeeper_session, a_session_number_without_the_right_password_is_refused)
{
    struct rig *b = line(1);
    const struct zookeeper_session *z = &candidate(b, 0)->client.session;
    rig_forget(b);
    rig_receive(b, 1, 0, ZOOKEEPER_CONNECT, struct zookeeper_request, .session = z->id,
                .request = 7, .guid = z->guid + 1);
    rig_settle(b);
    expect_sent(b, 1, 0, ZOOKEEPER_CONNECT_RESPONSE, struct zookeeper_response, .session = z->id,
                .request = 7, .status = ZOOKEEPER_SESSION_EXPIRED, .leader = NODE_NONE,
                .redirect = NODE_NONE);
    rig_destroy(b);
}

Test(zookeeper_session, a_request_with_the_session_number_of_another_client_is_refused)
{
    /* n2 got the same session number earlier, from a server that then lost its data */
    struct rig *b = line(2);
    struct zookeeper_session before = candidate(b, 0)->client.session;
    const unsigned kinds[] = {ZOOKEEPER_PING, RECIPE_GET_CHILDREN};
    for (int i = 0; i < 2; i++) {
        rig_forget(b);
        rig_receive(b, 2, 1, kinds[i], struct zookeeper_request, .session = before.id,
                    .request = UINT64_MAX, .guid = before.guid + 1,
                    .operation = ZOOKEEPER_CHILDREN);
        expect_sent(b, 2, 1, ZOOKEEPER_RESPONSE, struct zookeeper_response, .session = before.id,
                    .request = UINT64_MAX, .status = ZOOKEEPER_CONNECTION_LOSS,
                    .operation = ZOOKEEPER_CHILDREN, .leader = NODE_NONE, .redirect = 2);
        cr_expect_eq(rig_sent_count(b, 2, 0, ANY_KIND), 0, "n1 gets no answer for n2");
    }
    rig_destroy(b);
}

Test(zookeeper_session, processes_that_restart_again_and_again_fill_the_server_only_for_a_while)
{
    struct rig *b = line(1);
    for (int i = 0; i < 20; i++) {
        rig_restart(b, 0);
        rig_settle(b);
    }
    cr_expect_leq(nodes_in(tree(b)), zookeeper_records_of(1));
    rig_run(b, 30 * SECOND);
    cr_expect(rig_leads(b, 0));
    cr_expect_eq(nodes_in(tree(b)), 1);
    rig_destroy(b);
}

/* ---- Options --------------------------------------------------------------------------------- */

static const char *wrong_with(const char *option, const char *text, unsigned nodes,
                              const char **named)
{
    static struct zookeeper_config config;
    struct rig *b = rig_create(&zookeeper_recipe_algorithm, 1);
    if (option != NULL)
        rig_set(b, option, text);
    config = *(struct zookeeper_config *) rig_config(b, 0);
    rig_destroy(b);
    return zookeeper_recipe_algorithm.check(&config, nodes, named);
}

Test(zookeeper_recipe, options_that_zookeeper_would_not_grant_are_refused)
{
    const char *named;
    cr_expect_null(wrong_with(NULL, NULL, 128, &named));
    cr_expect_not_null(wrong_with(NULL, NULL, 129, &named));
    cr_expect_not_null(wrong_with("session_timeout", "3999ms", 5, &named));
    cr_expect_str_eq(named, "session_timeout");
    cr_expect_null(wrong_with("session_timeout", "40s", 5, &named));
    cr_expect_not_null(wrong_with("session_timeout", "41s", 5, &named));
    cr_expect_not_null(wrong_with("tick_time", "0s", 5, &named));
    cr_expect_str_eq(named, "tick_time");
    cr_expect_not_null(wrong_with("retransmission", "0s", 5, &named));
    cr_expect_str_eq(named, "retransmission");
    cr_expect_not_null(wrong_with("store_nodes", "3", 5, &named));
    cr_expect_str_eq(named, "store_nodes");
    cr_expect_not_null(wrong_with("store_election_timeout", "100ms..200ms", 5, &named));
    cr_expect_str_eq(named, "store_election_timeout");
    cr_expect_not_null(wrong_with("store_heartbeat_interval", "0s", 5, &named));
    cr_expect_str_eq(named, "store_heartbeat_interval");
}
