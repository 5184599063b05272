/* ZooKeeper's servers. n1 and n2 are candidates, and s1 … s3 are servers that replicate by Raft. */
#include <criterion/criterion.h>

#include "algorithms/zookeeper_recipe.h"
#include "tests/unit/algorithms/rig.h"

extern const struct algorithm zookeeper_recipe_algorithm;

enum { CANDIDATES = 2, SERVERS = 3, NODES = CANDIDATES + SERVERS };

static struct rig *ensemble(void)
{
    struct rig *b = rig_create(&zookeeper_recipe_algorithm, CANDIDATES);
    rig_set(b, "store", "replicated");
    cr_assert_eq(b->total, NODES);
    for (node_id id = CANDIDATES; id < NODES; id++)
        rig_start(b, id);
    rig_run(b, 3 * SECOND);
    return b;
}

static struct rig *elected(void)
{
    struct rig *b = ensemble();
    rig_start(b, 0);
    rig_run(b, 4 * SECOND);
    rig_start(b, 1);
    rig_run(b, 4 * SECOND);
    return b;
}

static struct zookeeper_server *server(struct rig *b, node_id id)
{
    return ((struct zookeeper_client *) rig_state(b, id))->server;
}

/* The leader of the servers. */
static node_id serving(struct rig *b)
{
    for (node_id id = CANDIDATES; id < NODES; id++)
        if (rig_is_up(b, id) && server(b, id)->raft.role == ROLE_LEADER)
            return id;
    return NODE_NONE;
}

static bool same_records(const struct zookeeper_tree *a, const struct zookeeper_tree *b)
{
    bool same = a->last_sequence == b->last_sequence && a->ballot.last_index == b->ballot.last_index
                && a->ballot.last_term == b->ballot.last_term;
    for (uint32_t i = 0; i < a->capacity; i++)
        same = same && a->records[i].session == b->records[i].session
               && a->records[i].guid == b->records[i].guid
               && a->records[i].czxid == b->records[i].czxid
               && a->records[i].sequence == b->records[i].sequence
               && a->records[i].member == b->records[i].member;
    return same;
}

Test(zookeeper_servers, a_candidate_finds_the_serving_server_and_leads)
{
    struct rig *b = elected();
    cr_expect(rig_leads(b, 0));
    cr_expect_eq(rig_view(b, 1).leader, 0);
    for (node_id id = CANDIDATES; id < NODES; id++)
        cr_expect(same_records(server(b, id)->tree, server(b, serving(b))->tree));
    rig_destroy(b);
}

Test(zookeeper_servers, sessions_live_through_a_crash_of_the_server_that_serves_them)
{
    struct rig *b = elected();
    uint64_t token = rig_view(b, 0).term;
    rig_crash(b, serving(b));
    rig_run(b, MINUTE);
    expect_role(b, 0, ROLE_LEADER, token);
    cr_expect_eq(rig_view(b, 1).leader, 0);
    rig_destroy(b);
}

Test(zookeeper_servers, a_new_leader_of_the_servers_gives_each_session_its_whole_timeout)
{
    struct rig *b = elected();
    sim_ns crashed = b->now;
    rig_crash(b, 0);
    rig_run(b, 5 * SECOND);
    rig_crash(b, serving(b));
    while (serving(b) == NODE_NONE)
        rig_run(b, 10 * MILLISECOND);
    sim_ns began = b->now;
    while (!rig_leads(b, 1))
        rig_run(b, 10 * MILLISECOND);
    cr_expect_geq(b->now - began, 5900 * MILLISECOND);
    cr_expect_geq(b->now - crashed, 11 * SECOND);
    rig_destroy(b);
}

Test(zookeeper_servers, the_end_of_a_session_is_an_entry_in_the_log)
{
    struct rig *b = elected();
    uint64_t before = server(b, serving(b))->tree->ballot.last_index;
    rig_crash(b, 0);
    rig_run(b, 9 * SECOND);
    cr_expect(rig_leads(b, 1));
    cr_expect_eq(server(b, serving(b))->tree->ballot.last_index, before + 1);
    rig_destroy(b);
}

Test(zookeeper_servers, a_leader_that_hears_of_no_majority_gives_up_and_its_clients_go_elsewhere)
{
    struct rig *b = elected();
    node_id old = serving(b);
    for (node_id id = CANDIDATES; id < NODES; id++)
        if (id != old)
            rig_cut(b, old, id);
    rig_forget(b);
    rig_run(b, 1100 * MILLISECOND); /* the shortest election timeout, and a heartbeat interval */
    cr_expect_neq(server(b, old)->raft.role, ROLE_LEADER);
    cr_expect_geq(rig_sent_count(b, old, 0, ZOOKEEPER_RESPONSE), 1, "its connection ends");
    rig_run(b, 10 * SECOND);
    cr_expect(rig_leads(b, 0));
    cr_expect_neq(serving(b), old);
    rig_destroy(b);
}

Test(zookeeper_servers, without_a_majority_nobody_leads)
{
    struct rig *b = elected();
    rig_crash(b, 2);
    rig_crash(b, 3);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_start(b, 2);
    rig_run(b, MINUTE);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(zookeeper_servers, a_server_that_lost_its_disk_is_sent_everything)
{
    struct rig *b = elected();
    node_id other = serving(b) == 2 ? 3 : 2;
    rig_crash(b, other);
    rig_wipe(b, other);
    rig_start(b, other);
    rig_run(b, SECOND);
    cr_expect(same_records(server(b, other)->tree, server(b, serving(b))->tree));
    rig_destroy(b);
}

/* ---- One server, by what it is sent and sends ------------------------------------------------ */

static struct rig *follower(void)
{
    struct rig *b = rig_create(&zookeeper_recipe_algorithm, CANDIDATES);
    rig_set(b, "store", "replicated");
    rig_start(b, 2);
    return b;
}

Test(zookeeper_servers, parts_of_a_state_change_nothing_until_all_have_arrived)
{
    struct rig *b = follower();
    struct zookeeper_append m = {.term = 1, .index = 9, .last_sequence = 7, .parts = 2};
    m.number[0] = 1;
    m.records[0] = (struct zookeeper_part_record){.session = 5, .czxid = 6, .sequence = 7};
    rig_receive_body(b, 2, 3, ZOOKEEPER_APPEND, &m);
    rig_receive_body(b, 2, 3, ZOOKEEPER_APPEND, &m);
    expect_sent(b, 2, 3, ZOOKEEPER_APPEND_RESPONSE, struct zookeeper_append_response, .term = 1);
    cr_expect_eq(server(b, 2)->tree->records[0].session, 0);
    m.part = 1;
    m.number[0] = 2;
    rig_receive_body(b, 2, 3, ZOOKEEPER_APPEND, &m);
    expect_sent(b, 2, 3, ZOOKEEPER_APPEND_RESPONSE, struct zookeeper_append_response, .term = 1,
                .last_term = 1, .last_index = 9);
    cr_expect_eq(server(b, 2)->tree->records[0].czxid, 6);
    cr_expect_eq(server(b, 2)->tree->records[1].czxid, 6);
    cr_expect_eq(server(b, 2)->tree->last_sequence, 7);
    rig_destroy(b);
}

Test(zookeeper_servers, parts_of_an_older_state_are_forgotten_for_a_newer_one)
{
    struct rig *b = follower();
    struct zookeeper_append m = {.term = 1, .index = 9, .parts = 2, .number = {1}};
    m.records[0].session = 5;
    rig_receive_body(b, 2, 3, ZOOKEEPER_APPEND, &m);
    m = (struct zookeeper_append){.term = 1, .index = 10, .part = 1, .parts = 2, .number = {2}};
    m.records[0].session = 6;
    rig_receive_body(b, 2, 3, ZOOKEEPER_APPEND, &m);
    cr_expect_eq(server(b, 2)->tree->ballot.last_index, 0);
    m.part = 0;
    m.number[0] = 3;
    rig_receive_body(b, 2, 3, ZOOKEEPER_APPEND, &m);
    cr_expect_eq(server(b, 2)->tree->ballot.last_index, 10);
    cr_expect_eq(server(b, 2)->tree->records[0].session, 0);
    cr_expect_eq(server(b, 2)->tree->records[1].session, 6);
    rig_destroy(b);
}

Test(zookeeper_servers, changes_since_an_entry_that_a_server_lacks_are_not_taken)
{
    struct rig *b = follower();
    struct zookeeper_append m
        = {.term = 2, .index = 9, .base_term = 1, .base_index = 8, .parts = 1, .number = {1}};
    m.records[0].session = 5;
    rig_receive_body(b, 2, 3, ZOOKEEPER_APPEND, &m);
    expect_sent(b, 2, 3, ZOOKEEPER_APPEND_RESPONSE, struct zookeeper_append_response, .term = 2,
                .lacks = 8);
    cr_expect_eq(server(b, 2)->tree->records[0].session, 0);
    rig_destroy(b);
}

Test(zookeeper_servers, a_follower_names_the_serving_server)
{
    struct rig *b = follower();
    rig_receive(b, 2, 4, ZOOKEEPER_APPEND, struct zookeeper_append, .term = 1, .index = 1,
                .parts = 1);
    rig_receive(b, 2, 0, ZOOKEEPER_CONNECT, struct zookeeper_request, .request = 5, .guid = 6);
    expect_sent(b, 2, 0, ZOOKEEPER_RESPONSE, struct zookeeper_response, .request = 5,
                .status = ZOOKEEPER_CONNECTION_LOSS, .leader = NODE_NONE, .redirect = 4);
    rig_destroy(b);
}

/* A server that leads term 1, and has its first entry on its own disk and on that of s2. */
static struct rig *leader(void)
{
    struct rig *b = follower();
    rig_fire(b, 2, TIMER_ZOOKEEPER_ELECTION);
    rig_receive(b, 2, 3, ZOOKEEPER_REQUEST_VOTE_RESPONSE, struct replica_vote, .term = 1,
                .granted = true);
    rig_settle(b);
    rig_receive(b, 2, 3, ZOOKEEPER_APPEND_RESPONSE, struct zookeeper_append_response, .term = 1,
                .last_term = 1, .last_index = 1);
    rig_forget(b);
    return b;
}

Test(zookeeper_servers, a_client_is_answered_when_a_majority_has_the_entry_on_disk)
{
    struct rig *b = leader();
    rig_receive(b, 2, 0, ZOOKEEPER_CONNECT, struct zookeeper_request, .request = 5, .guid = 6);
    rig_settle(b);
    expect_not_sent(b, 2, 0, ZOOKEEPER_CONNECT_RESPONSE);
    rig_receive(b, 2, 4, ZOOKEEPER_APPEND_RESPONSE, struct zookeeper_append_response, .term = 1,
                .last_term = 1, .last_index = 2);
    cr_expect_eq(rig_sent_count(b, 2, 0, ZOOKEEPER_CONNECT_RESPONSE), 1);
    rig_destroy(b);
}

Test(zookeeper_servers, a_server_that_has_the_rest_gets_only_the_changes)
{
    struct rig *b = leader();
    rig_receive(b, 2, 0, ZOOKEEPER_CONNECT, struct zookeeper_request, .request = 5, .guid = 6);
    const struct zookeeper_append *m = rig_last_sent(b, 2, 3, ZOOKEEPER_APPEND);
    cr_assert_not_null(m);
    cr_expect_eq(m->base_index, 1);
    cr_expect_eq(m->parts, 1);
    cr_expect_neq(m->number[0], 0);
    cr_expect_eq(m->number[1], 0);
    rig_destroy(b);
}

Test(zookeeper_servers, a_server_with_an_entry_of_another_history_gets_everything)
{
    struct rig *b = follower();
    struct zookeeper_append older = {.term = 1, .index = 4, .parts = 1, .number = {1}};
    older.records[0] = (struct zookeeper_part_record){.session = 3};
    rig_receive_body(b, 2, 3, ZOOKEEPER_APPEND, &older);
    rig_fire(b, 2, TIMER_ZOOKEEPER_ELECTION);
    rig_receive(b, 2, 3, ZOOKEEPER_REQUEST_VOTE_RESPONSE, struct replica_vote, .term = 2,
                .granted = true);
    const struct zookeeper_append *m = rig_last_sent(b, 2, 4, ZOOKEEPER_APPEND);
    cr_expect_eq(m->base_index, 4, "it is presumed to have what the leader had");
    rig_receive(b, 2, 4, ZOOKEEPER_APPEND_RESPONSE, struct zookeeper_append_response, .term = 2,
                .last_term = 1, .last_index = 5, .lacks = 4);
    m = rig_last_sent(b, 2, 4, ZOOKEEPER_APPEND);
    cr_expect_eq(m->base_index, 0);
    cr_expect_eq(m->records[0].session, 3);
    rig_destroy(b);
}

/* ---- Disturbed ------------------------------------------------------------------------------- */

/* On a rig, messages take no time and all clocks are equal. So no old leader may act after the
 * next one leads. */
static void check_leaders(struct rig *b, uint64_t seed, node_id holder_of[4096])
{
    cr_assert_leq(rig_leader_count(b), 1, "seed %llu", (unsigned long long) seed);
    for (node_id id = 0; id < CANDIDATES; id++) {
        if (!rig_leads(b, id))
            continue;
        node_id *holder = &holder_of[rig_view(b, id).term % 4096];
        cr_assert(*holder == NODE_NONE || *holder == id, "seed %llu", (unsigned long long) seed);
        *holder = id;
    }
}

Test(zookeeper_servers, no_two_candidates_lead_at_once_and_no_token_has_two_leaders)
{
    static node_id holder_of[4096];
    for (uint64_t seed = 1; seed <= 20; seed++) {
        uint64_t draws = seed;
        for (int i = 0; i < 4096; i++)
            holder_of[i] = NODE_NONE;
        struct rig *b = elected();
        b->sync_at_once = seed % 2 == 0;
        unsigned led = 0;
        for (int i = 0; i < 300; i++) {
            if (rig_draw(&draws, 3) == 0)
                rig_disturb(b, &draws);
            for (int pieces = 0; pieces < 8; pieces++) {
                rig_run(b, (sim_ns) rig_draw(&draws, 500) * MILLISECOND);
                for (node_id id = CANDIDATES; id < NODES; id++)
                    if (rig_draw(&draws, 4) > 0)
                        rig_sync(b, id);
            }
            check_leaders(b, seed, holder_of);
            led += rig_leader_count(b);
            rig_forget(b);
        }
        cr_expect_gt(led, 0);
        rig_heal_all(b);
        b->sync_at_once = true;
        for (node_id id = CANDIDATES; id < NODES; id++)
            rig_sync(b, id);
        rig_run(b, zookeeper_recipe_algorithm.liveness_bound(rig_config(b, 0), CANDIDATES));
        cr_expect_eq(rig_leader_count(b), 1, "seed %llu", (unsigned long long) seed);
        rig_destroy(b);
    }
}
