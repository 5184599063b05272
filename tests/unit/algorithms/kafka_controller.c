/* Kafka's controller with one server of ZooKeeper. n1 … nN are brokers, and the server has the next
 * number. */
#include <criterion/criterion.h>

#include "algorithms/kafka_controller.h"
#include "tests/unit/algorithms/rig.h"

extern const struct algorithm kafka_controller_algorithm;

static struct rig *brokers_with(unsigned members, const char *option, const char *text)
{
    struct rig *b = rig_create(&kafka_controller_algorithm, members);
    if (option != NULL)
        rig_set(b, option, text);
    b->draw_least = true; /* the server's ticks are at multiples of tick_time */
    rig_start(b, members);
    b->draw_least = false;
    for (node_id id = 0; id < members; id++) {
        rig_start(b, id);
        rig_settle(b);
    }
    return b;
}

static struct rig *brokers(unsigned members)
{
    return brokers_with(members, NULL, NULL);
}

static struct kafka_broker *broker(struct rig *b, node_id node)
{
    return rig_state(b, node);
}

static const struct zookeeper_tree *tree(struct rig *b)
{
    const struct zookeeper_tree *t = rig_durable(b, b->members);
    cr_assert_not_null(t);
    return t;
}

Test(kafka_controller, the_first_broker_creates_the_controller_node_and_raises_the_epoch_with_it)
{
    struct rig *b = brokers(3);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(tree(b)->epoch, 1);
    cr_expect_eq(tree(b)->version, 1);
    cr_expect_not_null(tree_controller(tree(b)));
    cr_expect_eq(rig_view(b, 2).leader, 0);
    rig_destroy(b);
}

Test(kafka_controller, when_the_node_goes_all_brokers_are_notified_and_one_wins_the_next_epoch)
{
    struct rig *b = brokers(4);
    rig_crash(b, 0);
    rig_forget(b);
    rig_run(b, 21 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(tree(b)->epoch, 2);
    cr_expect_eq(rig_announced_count(b, NODE_NONE, ANNOUNCED_LEAD), 1);
    /* The deletion wakes the three other brokers. The creation wakes those that found no
     * controller. */
    cr_expect_geq(rig_sent_count(b, 4, NODE_NONE, ZOOKEEPER_WATCH_EVENT), 3);
    for (node_id id = 1; id < 4; id++)
        cr_expect_eq(rig_view(b, id).term, 2);
    rig_destroy(b);
}

Test(kafka_controller, a_graceful_stop_moves_the_controller_at_once)
{
    struct rig *b = brokers(3);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_settle(b);
    cr_expect_not(rig_is_up(b, 0));
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_eq(tree(b)->epoch, 2);
    rig_destroy(b);
}

/* ---- Registration ---------------------------------------------------------------------------- */

/* The only broker, which has sent its first request. The test answers in place of the server. */
static struct rig *alone(void)
{
    struct rig *b = rig_create(&kafka_controller_algorithm, 2);
    rig_start(b, 0);
    const struct zookeeper_request *m = rig_last_sent(b, 0, 2, ZOOKEEPER_CONNECT);
    rig_receive(b, 0, 2, ZOOKEEPER_CONNECT_RESPONSE, struct zookeeper_response, .session = 9,
                .request = m->request);
    return b;
}

static void answer(struct rig *b, struct zookeeper_response response)
{
    const struct zookeeper_request *m = &broker(b, 0)->client.session.request;
    response.session = 9;
    response.request = m->request;
    response.operation = m->operation;
    rig_receive_body(b, 0, 2, ZOOKEEPER_RESPONSE, &response);
}

/* The broker asks to become the controller of epoch 6. */
static struct rig *registering(void)
{
    struct rig *b = alone();
    answer(b, (struct zookeeper_response){.leader = NODE_NONE});
    answer(b, (struct zookeeper_response){.leader = NODE_NONE, .term = 5, .version = 8});
    return b;
}

Test(kafka_controller, the_registration_names_the_version_of_the_epoch_that_was_read)
{
    struct rig *b = registering();
    const struct zookeeper_request *m = rig_last_sent(b, 0, 2, KAFKA_REGISTER_CONTROLLER);
    cr_assert_not_null(m);
    cr_expect_eq(m->argument, 6);
    cr_expect_eq(m->version, 8);
    expect_announced(b, 0, ANNOUNCED_CAMPAIGN, 6, NODE_NONE, CAMPAIGN_TIMEOUT);
    answer(b, (struct zookeeper_response){.leader = 0});
    expect_role(b, 0, ROLE_LEADER, 6);
    rig_destroy(b);
}

Test(kafka_controller, a_broker_that_loses_the_race_reads_again_and_follows)
{
    const enum zookeeper_status losses[] = {ZOOKEEPER_NODE_EXISTS, ZOOKEEPER_BAD_VERSION};
    for (int i = 0; i < 2; i++) {
        struct rig *b = registering();
        rig_forget(b);
        answer(b, (struct zookeeper_response){.leader = 1, .status = losses[i]});
        cr_expect_eq(rig_sent_count(b, 0, 2, KAFKA_GET_CONTROLLER), 1);
        answer(b, (struct zookeeper_response){.leader = 1, .czxid = 40});
        cr_expect_eq(rig_view(b, 0).role, ROLE_FOLLOWER);
        cr_expect_eq(rig_view(b, 0).leader, 1);
        rig_destroy(b);
    }
}

Test(kafka_controller, a_registration_whose_answer_was_lost_is_found_to_be_ones_own)
{
    struct rig *b = registering();
    rig_receive(b, 0, 2, ZOOKEEPER_RESPONSE, struct zookeeper_response, .session = 9,
                .status = ZOOKEEPER_CONNECTION_LOSS, .redirect = 2);
    const struct zookeeper_request *m = rig_last_sent(b, 0, 2, ZOOKEEPER_CONNECT);
    cr_expect_eq(m->session, 9);
    rig_receive(b, 0, 2, ZOOKEEPER_CONNECT_RESPONSE, struct zookeeper_response, .session = 9,
                .request = m->request);
    answer(b, (struct zookeeper_response){.leader = 0, .czxid = 40, .term = 6, .sequence = 1});
    expect_role(b, 0, ROLE_LEADER, 6);
    rig_destroy(b);
}

Test(kafka_controller, create_and_set_data_succeed_both_or_neither)
{
    struct rig *b = brokers(2);
    uint64_t session = broker(b, 1)->client.session.id;
    rig_forget(b);
    rig_receive(b, 2, 1, KAFKA_REGISTER_CONTROLLER, struct zookeeper_request, .session = session,
                .request = UINT64_MAX - 1, .argument = 2, .version = 1,
                .operation = ZOOKEEPER_REGISTER);
    rig_settle(b);
    cr_expect_eq(tree(b)->epoch, 1, "the node exists, so the epoch stays");
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    rig_receive(b, 2, 1, KAFKA_REGISTER_CONTROLLER, struct zookeeper_request, .session = session,
                .request = UINT64_MAX, .argument = 9, .version = 0,
                .operation = ZOOKEEPER_REGISTER);
    cr_expect_eq(tree(b)->epoch, 1, "the version is old, so there is no node either");
    rig_destroy(b);
}

Test(kafka_controller, a_node_left_by_the_process_before_must_expire_first)
{
    struct rig *b = brokers(1);
    rig_restart(b, 0);
    rig_settle(b);
    cr_expect_eq(rig_leader_count(b), 0);
    cr_expect_eq(rig_view(b, 0).leader, NODE_NONE, "it follows nobody by its own name");
    rig_run(b, 21 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 2);
    rig_destroy(b);
}

/* ---- The epoch as fencing token -------------------------------------------------------------- */

Test(kafka_controller, a_broker_refuses_requests_of_an_older_controller_epoch)
{
    struct rig *b = brokers(3);
    rig_receive(b, 2, 1, KAFKA_UPDATE_METADATA, struct kafka_update_metadata,
                .controller_epoch = 5);
    cr_expect_eq(rig_view(b, 2).leader, 1);
    rig_receive(b, 2, 0, KAFKA_UPDATE_METADATA, struct kafka_update_metadata,
                .controller_epoch = 4);
    cr_expect_eq(rig_view(b, 2).leader, 1);
    cr_expect_eq(rig_view(b, 2).term, 5);
    expect_sent(b, 2, 0, KAFKA_UPDATE_METADATA_RESPONSE, struct kafka_update_metadata_response,
                .controller_epoch = 4, .newest_epoch = 5, .stale = true);
    rig_destroy(b);
}

/* processUpdateMetadataResponseReceived() only logs this error. */
Test(kafka_controller, a_controller_whose_request_is_refused_goes_on)
{
    struct rig *b = brokers(3);
    rig_receive(b, 0, 2, KAFKA_UPDATE_METADATA_RESPONSE, struct kafka_update_metadata_response,
                .controller_epoch = 1, .newest_epoch = 2, .stale = true);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

/* ReplicaManager stores the newer epoch, but KafkaController does not see it. */
Test(kafka_controller, a_controller_that_hears_from_a_newer_one_refuses_older_requests_but_goes_on)
{
    struct rig *b = brokers(3);
    rig_receive(b, 0, 1, KAFKA_UPDATE_METADATA, struct kafka_update_metadata,
                .controller_epoch = 2);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_receive(b, 0, 2, KAFKA_UPDATE_METADATA, struct kafka_update_metadata,
                .controller_epoch = 1);
    expect_sent(b, 0, 2, KAFKA_UPDATE_METADATA_RESPONSE, struct kafka_update_metadata_response,
                .controller_epoch = 1, .newest_epoch = 2, .stale = true);
    rig_destroy(b);
}

Test(kafka_controller, the_controller_tells_all_brokers_every_metadata_interval)
{
    struct rig *b = brokers_with(3, "metadata_interval", "5s");
    rig_forget(b);
    rig_run(b, 16 * SECOND);
    cr_expect_eq(rig_sent_count(b, 0, 1, KAFKA_UPDATE_METADATA), 3);
    cr_expect_eq(rig_sent_count(b, 0, 2, KAFKA_UPDATE_METADATA), 3);
    rig_destroy(b);
}

/* ---- Sessions -------------------------------------------------------------------------------- */

Test(kafka_controller, a_controller_that_is_disconnected_goes_on_until_its_session_has_expired)
{
    struct rig *b = brokers(2);
    rig_cut(b, 0, 2);
    rig_cut(b, 0, 1);
    rig_run(b, 30 * SECOND);
    cr_expect_eq(rig_leader_count(b), 2);
    rig_heal(b, 0, 2);
    rig_run(b, 3 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    expect_announced(b, 0, ANNOUNCED_STEP_DOWN, 1, NODE_NONE, STEP_DOWN_LEASE_EXPIRED);
    rig_destroy(b);
}

Test(kafka_controller, a_controller_without_zookeeper_leads_until_the_connection_is_back)
{
    struct rig *b = brokers(3);
    rig_cut(b, 0, 3); /* cut off only from ZooKeeper */
    rig_run(b, 120 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(rig_leader_count(b), 2);
    rig_heal(b, 0, 3);
    rig_run(b, 20 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    cr_expect_not(rig_leads(b, 0));
    rig_destroy(b);
}

Test(kafka_controller, a_controller_can_also_stop_at_once_when_it_loses_zookeeper)
{
    struct rig *b = brokers_with(2, "on_disconnect", "stop");
    rig_cut(b, 0, 2);
    rig_cut(b, 0, 1);
    rig_run(b, 12 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(kafka_controller, intervals_that_make_no_sense_are_refused)
{
    const char *named = NULL;
    struct rig *b = brokers(1);
    struct zookeeper_config config = *(struct zookeeper_config *) rig_config(b, 0);
    cr_expect_null(kafka_controller_algorithm.check(&config, 5, &named));
    config.metadata_interval = 0;
    cr_expect_not_null(kafka_controller_algorithm.check(&config, 5, &named));
    cr_expect_str_eq(named, "metadata_interval");
    rig_destroy(b);
}
