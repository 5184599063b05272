/* Load-aware leadership in algorithms with a store: a busy leader gives up its lease, its place in
 * line, or its session. */
#include <criterion/criterion.h>

#include "algorithms/kafka_controller.h"
#include "algorithms/lease/lease.h"
#include "algorithms/lease/store.h"
#include "tests/unit/algorithms/rig.h"

extern const struct algorithm zookeeper_recipe_algorithm, kafka_controller_algorithm;

/* The store and the members. n1 leads. */
static struct rig *cluster(const struct algorithm *a, unsigned members, const char *aware)
{
    struct rig *b = rig_create(a, members);
    rig_set(b, "load_aware", aware);
    rig_start(b, members);
    for (node_id id = 0; id < members; id++) {
        rig_start(b, id);
        rig_settle(b);
    }
    cr_assert(rig_leads(b, 0));
    return b;
}

/* ---- Lease ----------------------------------------------------------------------------------- */

Test(load_of_stores, a_busy_candidate_for_a_lease_waits_longer_by_its_load)
{
    struct rig *b = cluster(&lease_algorithm, 2, "true");
    b->draw_least = true;
    static const struct {
        uint32_t load;
        sim_ns wait;
    } cases[] = {{790, 2000 * MILLISECOND}, {800, 3600 * MILLISECOND}, {1000, 4 * SECOND}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        rig_set_load(b, 1, cases[i].load);
        rig_fire(b, 1, TIMER_RETRY);
        rig_settle(b);
        cr_expect_eq(rig_timer(b, 1, TIMER_RETRY), cases[i].wait);
    }
    rig_set(b, "load_threshold", "100%");
    rig_set_load(b, 1, 990);
    rig_fire(b, 1, TIMER_RETRY);
    rig_settle(b);
    cr_expect_eq(rig_timer(b, 1, TIMER_RETRY), 2 * SECOND);
    rig_destroy(b);
}

Test(load_of_stores, a_holder_that_becomes_busy_releases_its_lease_and_another_acquires_it)
{
    struct rig *b = cluster(&lease_algorithm, 3, "true");
    rig_run(b, 10 * SECOND);
    rig_set_load(b, 0, 900);
    rig_forget(b);
    rig_run(b, 7 * SECOND);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_TRANSFER);
    cr_expect(rig_leads(b, 1) || rig_leads(b, 2));
    cr_expect_not(rig_leads(b, 0));
    rig_destroy(b);
}

Test(load_of_stores, a_holder_that_becomes_busy_right_after_its_win_releases_its_lease)
{
    struct rig *b = cluster(&lease_algorithm, 3, "true");
    rig_set_load(b, 0, 900);
    rig_run(b, 7 * SECOND);
    cr_expect(rig_leads(b, 1) || rig_leads(b, 2));
    cr_expect_not(rig_leads(b, 0));
    rig_destroy(b);
}

/* on_loss is for lost leases, and this node has released its lease. */
Test(load_of_stores, a_busy_node_that_released_its_lease_stands_again_later)
{
    struct rig *b = rig_create(&lease_algorithm, 1);
    rig_set(b, "load_aware", "true");
    rig_set(b, "on_loss", "exit");
    rig_start(b, 1);
    rig_start(b, 0);
    rig_run(b, 10 * SECOND);
    rig_set_load(b, 0, 1000);
    while (rig_leads(b, 0)) {
        rig_fire(b, 0, TIMER_RETRY);
        rig_settle(b);
    }
    cr_assert(rig_is_up(b, 0));
    const struct lease_object *object = rig_durable(b, 1);
    cr_expect_eq(object->record.holder, NODE_NONE);
    cr_expect_eq(rig_timer(b, 0, TIMER_RETRY), 2 * 4400 * MILLISECOND, "after all the others");
    rig_run(b, 9 * SECOND);
    cr_expect(rig_leads(b, 0), "nobody better came");
    rig_run(b, 60 * SECOND);
    cr_expect(rig_leads(b, 0));
    cr_expect_eq(rig_view(b, 0).term, 2, "it keeps what it won when it was busy");
    rig_destroy(b);
}

Test(load_of_stores, a_busy_holder_that_does_not_look_at_its_load_keeps_its_lease)
{
    struct rig *b = cluster(&lease_algorithm, 2, "false");
    rig_run(b, 10 * SECOND);
    rig_set_load(b, 0, 900);
    rig_run(b, 60 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

/* ---- ZooKeeper's recipe ---------------------------------------------------------------------- */

Test(load_of_stores, a_leader_that_becomes_busy_goes_to_the_end_of_the_line)
{
    struct rig *b = cluster(&zookeeper_recipe_algorithm, 3, "true");
    uint64_t term = rig_view(b, 0).term;
    rig_set_load(b, 0, 900);
    rig_run(b, 3 * SECOND); /* n1 steps down with its next ping */
    cr_expect(rig_leads(b, 1));
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, term, NODE_NONE, STEP_DOWN_TRANSFER);
    rig_crash(b, 1);
    rig_run(b, 9 * SECOND);
    cr_expect(rig_leads(b, 2), "it is the next one after n3");
    rig_crash(b, 2);
    rig_run(b, 9 * SECOND);
    cr_expect(rig_leads(b, 0), "nobody better is left, and it stays");
    rig_run(b, 20 * SECOND);
    cr_expect(rig_leads(b, 0));
    rig_destroy(b);
}

Test(load_of_stores, a_busy_candidate_whose_turn_it_is_lets_those_behind_it_pass)
{
    struct rig *b = cluster(&zookeeper_recipe_algorithm, 3, "true");
    rig_set_load(b, 1, 900);
    rig_crash(b, 0);
    rig_run(b, 9 * SECOND);
    cr_expect(rig_leads(b, 2));
    rig_destroy(b);
}

Test(load_of_stores, a_leader_by_the_recipe_that_became_idle_gives_way_when_it_is_busy_again)
{
    struct rig *b = cluster(&zookeeper_recipe_algorithm, 1, "true");
    uint64_t term = rig_view(b, 0).term;
    for (int i = 0; i < 3; i++) {
        rig_set_load(b, 0, 900);
        rig_run(b, 9 * SECOND);
        cr_expect(rig_leads(b, 0));
        cr_expect_gt(rig_view(b, 0).term, term, "a node of a new session");
        term = rig_view(b, 0).term;
        rig_set_load(b, 0, 100);
        rig_run(b, 9 * SECOND);
        cr_expect_eq(rig_view(b, 0).term, term);
    }
    rig_destroy(b);
}

Test(load_of_stores, a_candidate_that_is_stopped_on_its_way_to_the_end_of_the_line_ends_at_once)
{
    const struct algorithm *both[] = {&zookeeper_recipe_algorithm, &kafka_controller_algorithm};
    for (size_t i = 0; i < 2; i++) {
        struct rig *b = cluster(both[i], 2, "true");
        rig_isolate(b, 0);
        rig_set_load(b, 0, 900);
        for (int ms = 0; ms < 4000 && rig_leads(b, 0); ms++)
            rig_run(b, 1 * MILLISECOND);
        cr_assert_not(rig_leads(b, 0));
        rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
        cr_expect_not(rig_is_up(b, 0), "%s", both[i]->name);
        rig_destroy(b);
    }
}

/* ---- Kafka ----------------------------------------------------------------------------------- */

Test(load_of_stores, a_controller_that_becomes_busy_ends_its_session_and_another_registers)
{
    struct rig *b = cluster(&kafka_controller_algorithm, 3, "true");
    rig_set_load(b, 0, 900);
    rig_run(b, 4 * SECOND); /* n1 steps down with its next UpdateMetadata */
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_TRANSFER);
    cr_expect(rig_leads(b, 1) || rig_leads(b, 2));
    cr_expect_eq(rig_view(b, 0).leader, rig_leads(b, 1) ? 1 : 2);
    cr_expect_eq(rig_view(b, 0).term, 2);
    rig_destroy(b);
}

/* `retransmission` is 200 ms. The wait grows with the load, up to twice this time. */
Test(load_of_stores, a_busy_broker_lets_the_others_register_first)
{
    struct rig *b = cluster(&kafka_controller_algorithm, 2, "true");
    for (int i = 0; i < 2; i++) {
        rig_set_load(b, 1, i == 0 ? 900 : 1000);
        rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
        rig_settle(b);
        cr_expect_eq(rig_view(b, 1).role, ROLE_FOLLOWER);
        cr_expect_eq(rig_timer(b, 1, TIMER_KAFKA_LOAD), (i == 0 ? 380 : 400) * MILLISECOND);
        rig_run(b, 1 * SECOND);
        cr_expect(rig_leads(b, 1), "nobody came");
        rig_run(b, 20 * SECOND);
        cr_expect(rig_leads(b, 1), "nobody better has come");
        rig_admin(b, 1, ADMIN_STOP, NODE_NONE);
        rig_settle(b);
        rig_start(b, 0);
        rig_settle(b);
        rig_set_load(b, 1, 0);
        rig_start(b, 1);
        rig_settle(b);
        cr_expect(rig_leads(b, 0));
    }
    rig_destroy(b);
}

/* The request to end the session is lost. The broker must not continue in the old session. */
Test(load_of_stores, a_controller_that_cannot_tell_that_its_session_ends_begins_another)
{
    struct rig *b = cluster(&kafka_controller_algorithm, 1, "true");
    rig_isolate(b, 0);
    rig_set_load(b, 0, 900);
    rig_run(b, 15 * SECOND);
    rig_heal_all(b);
    rig_run(b, 30 * SECOND);
    cr_expect(rig_leads(b, 0));
    cr_expect_eq(rig_view(b, 0).term, 2, "registered in a session of its own");
    rig_destroy(b);
}

Test(load_of_stores, busy_leaders_that_do_not_look_at_their_load_keep_their_sessions)
{
    const struct algorithm *both[] = {&zookeeper_recipe_algorithm, &kafka_controller_algorithm};
    for (size_t i = 0; i < 2; i++) {
        struct rig *b = cluster(both[i], 2, "false");
        uint64_t term = rig_view(b, 0).term;
        rig_set_load(b, 0, 900);
        rig_run(b, 60 * SECOND);
        expect_role(b, 0, ROLE_LEADER, term);
        rig_destroy(b);
    }
}
