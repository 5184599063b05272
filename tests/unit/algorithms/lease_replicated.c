/* The lease in a store that Raft replicates. n1 and n2 are candidates, and s1 … s3 are the nodes of
 * the store. */
#include <criterion/criterion.h>

#include "algorithms/lease/replica.h"
#include "tests/unit/algorithms/rig.h"

enum { CANDIDATES = 2, STORES = 3, NODES = CANDIDATES + STORES };

static struct rig *replicated(void)
{
    struct rig *b = rig_create(&lease_algorithm, CANDIDATES);
    rig_set(b, "store", "replicated");
    rig_set(b, "identity", "node");
    cr_assert_eq(b->total, NODES);
    for (node_id id = CANDIDATES; id < NODES; id++)
        rig_start(b, id);
    rig_run(b, 2 * SECOND);
    return b;
}

/* The store node that sent the last answer. */
static node_id last_server(struct rig *b)
{
    for (size_t i = b->sent_count; i-- > 0;)
        if (b->sent[i].kind == LEASE_RESPONSE
            && ((const struct lease_response *) (const void *) b->sent[i].body)->status
                   != LEASE_UNAVAILABLE)
            return b->sent[i].from;
    return NODE_NONE;
}

Test(lease_replicated, a_candidate_finds_the_store_nodes_leader_and_leads)
{
    struct rig *b = replicated();
    rig_start(b, 0);
    rig_run(b, 10 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_geq(last_server(b), CANDIDATES);
    rig_destroy(b);
}

Test(lease_replicated, the_holder_stays_through_a_crash_of_the_stores_leader)
{
    struct rig *b = replicated();
    rig_start(b, 0);
    rig_run(b, 10 * SECOND);
    node_id server = last_server(b);
    cr_assert_neq(server, NODE_NONE);
    rig_crash(b, server);
    rig_forget(b);
    rig_run(b, MINUTE);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_neq(last_server(b), server);
    cr_expect_eq(rig_announced_count(b, 0, ANNOUNCED_STEP_DOWN), 0);
    rig_destroy(b);
}

Test(lease_replicated, the_holder_gives_up_when_the_store_has_no_majority)
{
    struct rig *b = replicated();
    rig_start(b, 0);
    rig_run(b, 10 * SECOND);
    rig_crash(b, 2);
    rig_crash(b, 3);
    rig_run(b, 12 * SECOND);
    cr_expect_not(rig_leads(b, 0));
    rig_restart(b, 2);
    rig_run(b, MINUTE);
    cr_expect(rig_leads(b, 0), "and leads again when it has one");
    rig_destroy(b);
}

Test(lease_replicated, a_store_of_any_size_needs_more_than_half_of_its_nodes)
{
    static const char *const sizes[] = {"1", "2", "3", "4", "5", "6", "7"};
    for (node_id size = 1; size <= 7; size++) {
        struct rig *b = rig_create(&lease_algorithm, 1);
        rig_set(b, "store", "replicated");
        rig_set(b, "store_nodes", sizes[size - 1]);
        rig_start_all(b);
        rig_run(b, 10 * SECOND);
        const node_id majority = size / 2 + 1;
        for (node_id id = size; id > majority; id--)
            rig_crash(b, id);
        rig_run(b, 40 * SECOND);
        cr_expect(rig_leads(b, 0), "%u of %u nodes", majority, size);
        rig_crash(b, majority);
        rig_run(b, 13 * SECOND);
        cr_expect_not(rig_leads(b, 0), "%u of %u nodes", majority - 1, size);
        rig_destroy(b);
    }
}

Test(lease_replicated, the_lease_outlives_a_restart_of_the_whole_store)
{
    struct rig *b = replicated();
    rig_start(b, 0);
    rig_start(b, 1);
    rig_run(b, 10 * SECOND);
    node_id holder = rig_leads(b, 0) ? 0 : 1;
    rig_crash(b, holder);
    rig_run(b, 30 * SECOND);
    expect_role(b, 1 - holder, ROLE_LEADER, 2);
    for (node_id id = CANDIDATES; id < NODES; id++)
        rig_crash(b, id);
    for (node_id id = CANDIDATES; id < NODES; id++)
        rig_start(b, id);
    rig_crash(b, 1 - holder);
    rig_start(b, holder);
    rig_run(b, MINUTE);
    expect_role(b, holder, ROLE_LEADER, 3);
    rig_destroy(b);
}

Test(lease_replicated, no_two_nodes_lead_at_once_and_no_transition_has_two_holders)
{
    static node_id holder_of[4096];
    for (uint64_t seed = 1; seed <= 20; seed++) {
        uint64_t draws = seed;
        for (int i = 0; i < 4096; i++)
            holder_of[i] = NODE_NONE;
        struct rig *b = replicated();
        rig_start(b, 0);
        rig_start(b, 1);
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
            cr_assert_leq(rig_leader_count(b), 1, "seed %llu", (unsigned long long) seed);
            led += rig_leader_count(b);
            for (node_id id = 0; id < CANDIDATES; id++) {
                if (!rig_leads(b, id))
                    continue;
                node_id *holder = &holder_of[rig_view(b, id).term % 4096];
                cr_assert(*holder == NODE_NONE || *holder == id, "seed %llu",
                          (unsigned long long) seed);
                *holder = id;
            }
            rig_forget(b);
        }
        cr_expect_gt(led, 0);
        rig_heal_all(b);
        b->sync_at_once = true;
        for (node_id id = CANDIDATES; id < NODES; id++)
            rig_sync(b, id);
        rig_run(b, lease_algorithm.liveness_bound(rig_config(b, 0), CANDIDATES));
        cr_expect_eq(rig_leader_count(b), 1, "seed %llu", (unsigned long long) seed);
        rig_destroy(b);
    }
}

/* ---- The store nodes alone: Raft, by sections of Ongaro 2014 --------------------------------- */

static struct rig *store_node(void)
{
    struct rig *b = rig_create(&lease_algorithm, CANDIDATES);
    rig_set(b, "store", "replicated");
    b->sync_at_once = false;
    rig_start(b, 2);
    return b;
}

Test(lease_replicated, a_store_node_votes_once_a_term_even_across_a_restart) /* thesis 3.4 */
{
    struct rig *b = store_node();
    rig_receive(b, 2, 3, STORE_REQUEST_VOTE, struct replica_vote_request, .term = 7);
    expect_silence(b);
    rig_sync(b, 2);
    expect_sent(b, 2, 3, STORE_REQUEST_VOTE_RESPONSE, struct replica_vote, .term = 7,
                .granted = true);
    rig_restart(b, 2);
    rig_receive(b, 2, 4, STORE_REQUEST_VOTE, struct replica_vote_request, .term = 7);
    rig_sync(b, 2);
    expect_sent(b, 2, 4, STORE_REQUEST_VOTE_RESPONSE, struct replica_vote, .term = 7,
                .granted = false);
    rig_destroy(b);
}

Test(lease_replicated, a_store_node_refuses_a_candidate_with_an_older_entry) /* thesis 3.6.1 */
{
    struct rig *b = store_node();
    rig_receive(b, 2, 3, STORE_APPEND_ENTRIES, struct replica_append, .term = 2, .index = 9);
    rig_receive(b, 2, 4, STORE_REQUEST_VOTE, struct replica_vote_request, .term = 3, .last_term = 2,
                .last_index = 8);
    rig_sync(b, 2);
    expect_sent(b, 2, 4, STORE_REQUEST_VOTE_RESPONSE, struct replica_vote, .term = 3,
                .granted = false);
    rig_receive(b, 2, 3, STORE_REQUEST_VOTE, struct replica_vote_request, .term = 4, .last_term = 2,
                .last_index = 9);
    rig_sync(b, 2);
    expect_sent(b, 2, 3, STORE_REQUEST_VOTE_RESPONSE, struct replica_vote, .term = 4,
                .granted = true);
    rig_destroy(b);
}

/* A store node that leads term 1 and has its first entry on its own disk. */
static struct rig *store_leader(void)
{
    struct rig *b = store_node();
    rig_fire(b, 2, TIMER_STORE_ELECTION);
    rig_sync(b, 2);
    rig_receive(b, 2, 3, STORE_REQUEST_VOTE_RESPONSE, struct replica_vote, .term = 1,
                .granted = true);
    rig_sync(b, 2);
    rig_settle(b);
    rig_forget(b);
    return b;
}

Test(lease_replicated, a_client_is_answered_when_a_majority_has_the_entry_on_disk) /* thesis 3.5 */
{
    struct rig *b = store_leader();
    rig_receive(b, 2, 0, CREATE_LEASE, struct lease_create, .request = 5);
    rig_receive(b, 2, 3, STORE_APPEND_ENTRIES_RESPONSE, struct replica_append_response, .term = 1,
                .index = 2);
    expect_not_sent(b, 2, 0, LEASE_RESPONSE);
    rig_sync(b, 2);
    rig_settle(b);
    cr_expect_eq(rig_sent_count(b, 2, 0, LEASE_RESPONSE), 1);
    rig_destroy(b);
}

Test(lease_replicated, an_old_answer_commits_nothing)
{
    struct rig *b = store_leader();
    rig_receive(b, 2, 0, CREATE_LEASE, struct lease_create, .request = 5);
    rig_receive(b, 2, 3, STORE_APPEND_ENTRIES_RESPONSE, struct replica_append_response, .term = 1,
                .index = 1);
    rig_sync(b, 2);
    rig_settle(b);
    expect_not_sent(b, 2, 0, LEASE_RESPONSE);
    rig_destroy(b);
}

Test(lease_replicated, a_deposed_leader_leaves_its_clients_to_ask_again)
{
    struct rig *b = store_leader();
    rig_receive(b, 2, 0, GET_LEASE, struct lease_get, .request = 5);
    rig_receive(b, 2, 3, STORE_APPEND_ENTRIES, struct replica_append, .term = 2, .index = 1);
    expect_sent(b, 2, 0, LEASE_RESPONSE, struct lease_response, .request = 5,
                .status = LEASE_UNAVAILABLE, .redirect = NODE_NONE);
    rig_forget(b);
    rig_receive(b, 2, 0, GET_LEASE, struct lease_get, .request = 6);
    expect_sent(b, 2, 0, LEASE_RESPONSE, struct lease_response, .request = 6,
                .status = LEASE_UNAVAILABLE, .redirect = 3);
    rig_destroy(b);
}
