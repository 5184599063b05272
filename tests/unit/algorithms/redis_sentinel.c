/* Rules of Redis's sentinel.c, and how Redis servers obey the sentinels. */
#include <criterion/criterion.h>

#include "algorithms/redis_sentinel/redis_sentinel.h"
#include "tests/unit/algorithms/rig.h"

#define S1 3u /* their numbers follow those of the three servers */
#define S2 4u
#define S3 5u

static struct rig *cluster(const char *down_after)
{
    struct rig *b = rig_create(&redis_sentinel_algorithm, 3);
    rig_set(b, "down_after", down_after);
    return b;
}

static struct rig *running(const char *down_after)
{
    struct rig *b = cluster(down_after);
    rig_start_all(b);
    rig_run(b, 12 * SECOND); /* each sentinel has received INFO twice from each server */
    return b;
}

static const struct sentinel_durable *configuration(const struct rig *b, node_id sentinel)
{
    return &((const union redis_sentinel_durable *) rig_durable(b, sentinel))->sentinel;
}

Test(redis_sentinel, the_first_in_line_is_the_master_of_a_new_cluster)
{
    struct rig *b = cluster("5s");
    rig_set_priority(b, 1, 7);
    rig_start_all(b);
    rig_settle(b);
    expect_role(b, 1, ROLE_LEADER, 1);
    cr_expect_eq(rig_view(b, 0).leader, 1);
    rig_destroy(b);
}

Test(redis_sentinel, a_master_that_is_silent_for_down_after_is_replaced)
{
    struct rig *b = running("5s");
    rig_crash(b, 0);
    rig_run(b, 4900 * MILLISECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_run(b, 2500 * MILLISECOND);
    expect_role(b, 1, ROLE_LEADER, 2);
    rig_run(b, 4 * SECOND);
    cr_expect_eq(rig_view(b, 2).leader, 1);
    for (node_id s = S1; s <= S3; s++)
        cr_expect_eq(configuration(b, s)->master, 1, "s%u", s - S1 + 1);
    rig_destroy(b);
}

Test(redis_sentinel, clients_reach_a_new_master_when_the_next_info_has_shown_its_promotion)
{
    struct rig *b = running("5s");
    rig_crash(b, 0);
    for (unsigned step = 0; step < 1000 && !rig_leads(b, 1); step++)
        rig_run(b, 10 * MILLISECOND);
    cr_assert(rig_leads(b, 1));
    rig_operation(b, 1, 1);
    cr_expect_eq(rig_operation_result(b, 1, 1), 0);
    cr_expect_eq(rig_view(b, 1).last_index, 0);
    rig_run(b, 1100 * MILLISECOND);
    rig_operation(b, 1, 2);
    cr_expect_eq(rig_view(b, 1).last_index, 1);
    rig_destroy(b);
}

Test(redis_sentinel, a_sentinel_can_publish_at_each_tick)
{
    struct rig *b = cluster("5s");
    rig_set(b, "publish_period", "0s");
    rig_start_all(b);
    rig_run(b, 12 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

/* It answers the sentinels meanwhile. */
Test(redis_sentinel, a_master_that_stops_waits_for_the_next_acknowledgement_of_its_replicas)
{
    struct rig *b = running("5s");
    rig_cut(b, 0, 2); /* replicas acknowledge once a second; this one does not */
    rig_operation(b, 0, 1);
    rig_admin(b, 0, ADMIN_STOP, NODE_NONE);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_run(b, 9 * SECOND);
    cr_expect(rig_is_up(b, 0));
    rig_run(b, 1200 * MILLISECOND);
    cr_expect_not(rig_is_up(b, 0));
    rig_destroy(b);
}

Test(redis_sentinel, fewer_sentinels_than_the_quorum_make_no_failover)
{
    struct rig *b = running("5s");
    rig_cut(b, 0, S1);
    rig_run(b, 60 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_cut(b, 0, S2);
    rig_run(b, 10 * SECOND);
    /* a quorum agrees, although the third sentinel still reaches the old master */
    cr_expect(rig_leads(b, 1));
    rig_destroy(b);
}

Test(redis_sentinel, a_minority_of_the_sentinels_elects_nobody_whatever_the_quorum)
{
    struct rig *b = cluster("5s");
    rig_set(b, "quorum", "1");
    rig_start_all(b);
    rig_run(b, 12 * SECOND);
    rig_crash(b, S2);
    rig_crash(b, S3);
    rig_crash(b, 0);
    rig_run(b, 20 * MINUTE);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_destroy(b);
}

Test(redis_sentinel, a_sentinel_votes_once_an_epoch_even_if_the_master_is_up)
{
    struct rig *b = running("5s");
    rig_forget(b);
    rig_receive(b, S1, S2, SENTINEL_IS_MASTER_DOWN, struct sentinel_is_master_down, .epoch = 2,
                .master = 0, .candidate = S2);
    expect_sent(b, S1, S2, SENTINEL_MASTER_DOWN_REPLY, struct sentinel_master_down_reply,
                .epoch = 2, .leader = S2, .down = false);
    rig_receive(b, S1, S3, SENTINEL_IS_MASTER_DOWN, struct sentinel_is_master_down, .epoch = 2,
                .master = 0, .candidate = S3);
    expect_sent(b, S1, S3, SENTINEL_MASTER_DOWN_REPLY, struct sentinel_master_down_reply,
                .epoch = 2, .leader = S2, .down = false);
    /* after a restart, S1 still knows that it has voted, but not for which candidate */
    rig_restart(b, S1);
    rig_receive(b, S1, S3, SENTINEL_IS_MASTER_DOWN, struct sentinel_is_master_down, .epoch = 2,
                .master = 0, .candidate = S3);
    expect_sent(b, S1, S3, SENTINEL_MASTER_DOWN_REPLY, struct sentinel_master_down_reply,
                .epoch = 2, .leader = NODE_NONE, .down = false);
    rig_destroy(b);
}

Test(redis_sentinel, a_vote_leaves_when_it_is_durable)
{
    struct rig *b = running("5s");
    rig_forget(b);
    b->sync_at_once = false;
    rig_receive(b, S1, S2, SENTINEL_IS_MASTER_DOWN, struct sentinel_is_master_down, .epoch = 2,
                .master = 0, .candidate = S2);
    expect_not_sent(b, S1, S2, SENTINEL_MASTER_DOWN_REPLY);
    rig_sync(b, S1);
    cr_expect_eq(rig_sent_count(b, S1, S2, SENTINEL_MASTER_DOWN_REPLY), 1);
    rig_destroy(b);
}

/* After a vote for another sentinel, a sentinel starts no failover for twice failover_timeout. */
Test(redis_sentinel, a_sentinel_that_voted_for_another_begins_no_failover_for_twice_the_timeout)
{
    struct rig *b = running("5s");
    for (node_id s = S1; s <= S2; s++)
        rig_receive(b, s, S3, SENTINEL_IS_MASTER_DOWN, struct sentinel_is_master_down, .epoch = 2,
                    .master = 0, .candidate = S3);
    rig_crash(b, S3);
    rig_crash(b, 0);
    rig_run(b, 355 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(redis_sentinel, the_replica_with_the_most_data_is_promoted)
{
    struct rig *b = running("5s");
    rig_cut(b, 0, 1);
    rig_operation(b, 0, 1);
    rig_settle(b);
    rig_run(b, 12 * SECOND); /* the sentinels receive INFO after the write */
    rig_crash(b, 0);
    rig_run(b, 8 * SECOND);
    cr_expect(rig_leads(b, 2));
    rig_destroy(b);
}

Test(redis_sentinel, a_replica_with_a_negative_priority_is_never_promoted)
{
    struct rig *b = cluster("5s");
    rig_set_priority(b, 1, -1);
    rig_set_priority(b, 2, -1);
    rig_start_all(b);
    rig_run(b, 12 * SECOND);
    rig_crash(b, 0);
    rig_run(b, 15 * MINUTE);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_destroy(b);
}

/* "master-link-down-time": a replica must not have lost its master for longer than ten times
 * down_after, plus the time since the master is down. */
Test(redis_sentinel, a_replica_that_lost_its_master_long_before_is_not_promoted)
{
    struct rig *b = running("2s");
    rig_cut(b, 0, 1);
    rig_disconnect(b, 1, 0);
    rig_cut(b, 0, 2);
    rig_disconnect(b, 2, 0);
    rig_run(b, 40 * SECOND);
    rig_crash(b, 0);
    rig_run(b, 60 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_destroy(b);
}

Test(redis_sentinel, an_old_master_goes_on_until_the_sentinels_reach_it_and_loses_its_writes)
{
    struct rig *b = running("5s");
    rig_isolate(b, 0);
    rig_run(b, 10 * SECOND);
    cr_expect_eq(rig_leader_count(b), 2);
    rig_operation(b, 0, 1);
    rig_operation(b, 0, 2);
    rig_operation(b, 1, 3);
    rig_heal_all(b);
    /* the sentinels wait 8 s for news before they reconfigure the old master */
    rig_run(b, 5 * SECOND);
    cr_expect(rig_leads(b, 0));
    rig_run(b, 15 * SECOND);
    expect_role(b, 0, ROLE_FOLLOWER, 2);
    cr_expect_eq(rig_view(b, 0).last_index, 1);
    cr_expect_eq(rig_view(b, 0).last_term, 2);
    rig_destroy(b);
}

Test(redis_sentinel, a_master_that_hears_too_few_replicas_refuses_writes)
{
    struct rig *b = cluster("2m");
    rig_set(b, "min_replicas_to_write", "1");
    rig_start_all(b);
    rig_run(b, 5 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_isolate(b, 0);
    rig_run(b, 9 * SECOND);
    cr_expect(rig_leads(b, 0));
    rig_run(b, 3 * SECOND);
    expect_role(b, 0, ROLE_FOLLOWER, 1);
    rig_heal_all(b);
    rig_run(b, 2 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_destroy(b);
}

Test(redis_sentinel, a_write_is_committed_when_a_majority_has_it)
{
    struct rig *b = running("5s");
    rig_operation(b, 0, 1);
    cr_expect_eq(rig_operation_result(b, 0, 1), -1);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

Test(redis_sentinel, after_a_jump_of_its_clock_a_sentinel_only_watches)
{
    struct rig *b = running("5s");
    for (node_id s = S1; s <= S3; s++)
        rig_shift_wall(b, s, -3 * SECOND);
    rig_run(b, SECOND);
    rig_crash(b, 0);
    rig_run(b, 28 * SECOND);
    cr_expect_eq(rig_leader_count(b), 0);
    rig_run(b, 3 * SECOND);
    cr_expect_eq(rig_leader_count(b), 1);
    rig_destroy(b);
}

Test(redis_sentinel, an_operators_failover_asks_nobody)
{
    struct rig *b = running("5s");
    rig_crash(b, S2);
    rig_crash(b, S3);
    rig_forget(b);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    rig_run(b, SECOND);
    expect_announced(b, 1, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    cr_expect(rig_leads(b, 1));
    rig_destroy(b);
}

/* If the connection to the new master were also down for `down_after`, the sentinels would depose
 * this healthy master. scenarios/redis-sentinel.yaml shows that. */
Test(redis_sentinel, after_a_failover_a_sentinel_connects_a_second_after_its_last_attempt)
{
    struct rig *b = running("5s");
    for (node_id s = S1; s <= S3; s++)
        rig_disconnect(b, s, 0);
    rig_run(b, 200 * MILLISECOND); /* each sentinel has tried to connect to the old master */
    rig_forget(b);
    rig_receive(b, S1, S2, SENTINEL_HELLO, struct sentinel_hello, .sentinel = S2,
                .current_epoch = 2, .config_epoch = 2, .master = 1);
    rig_run(b, 700 * MILLISECOND);
    expect_not_sent(b, S1, 1, REDIS_PING);
    rig_run(b, 400 * MILLISECOND);
    cr_expect_geq(rig_sent_count(b, S1, 1, REDIS_PING), 1);
    rig_destroy(b);
}

Test(redis_sentinel, the_configuration_with_the_highest_epoch_wins)
{
    struct rig *b = running("5s");
    rig_receive(b, S1, S2, SENTINEL_HELLO, struct sentinel_hello, .sentinel = S2,
                .current_epoch = 4, .config_epoch = 4, .master = 2);
    rig_receive(b, S1, S3, SENTINEL_HELLO, struct sentinel_hello, .sentinel = S3,
                .current_epoch = 3, .config_epoch = 3, .master = 1);
    cr_expect_eq(configuration(b, S1)->master, 2);
    cr_expect_eq(configuration(b, S1)->current_epoch, 4);
    rig_destroy(b);
}

/* A sentinel that restarts during its failover would else bring back the old master, with the epoch
 * of the new one. Nobody could then say which configuration is newer. */
Test(redis_sentinel, the_file_of_a_sentinel_never_has_the_old_master_with_the_new_epoch)
{
    struct rig *b = running("5s");
    rig_crash(b, 0);
    for (unsigned step = 0; step < 200; step++) {
        rig_run(b, 50 * MILLISECOND);
        for (node_id s = S1; s <= S3; s++) {
            const union redis_sentinel_durable *file = rig_durable(b, s); /* NULL: still none */
            if (file != NULL)
                cr_expect_eq(file->sentinel.master == 0, file->sentinel.config_epoch == 1,
                             "s%u, step %u", s - S1 + 1, step);
        }
    }
    cr_expect_gt(configuration(b, S1)->config_epoch, 1);
    rig_destroy(b);
}

/* A server obeys every sentinel, even one with an older epoch. But the server's fencing token must
 * never become lower. */
Test(redis_sentinel, the_fencing_token_of_a_server_never_goes_back)
{
    struct rig *b = running("5s");
    rig_receive(b, 1, S1, REDIS_REPLICAOF, struct redis_replicaof, .epoch = 5, .master = 1);
    rig_receive(b, 1, S2, REDIS_REPLICAOF, struct redis_replicaof, .epoch = 3, .master = 0);
    expect_role(b, 1, ROLE_FOLLOWER, 3);
    rig_receive(b, 1, S2, REDIS_REPLICAOF, struct redis_replicaof, .epoch = 4, .master = 1);
    expect_role(b, 1, ROLE_LEADER, 5);
    rig_destroy(b);
}

Test(redis_sentinel, a_maximum_lag_of_0_turns_min_replicas_to_write_off)
{
    struct rig *b = cluster("2m");
    rig_set(b, "min_replicas_to_write", "1");
    rig_set(b, "min_replicas_max_lag", "0s");
    rig_start_all(b);
    rig_isolate(b, 0);
    rig_run(b, 5 * SECOND);
    expect_role(b, 0, ROLE_LEADER, 1);
    cr_expect_eq(redis_sentinel_algorithm.needs(rig_config(b, 0), 3).what, NEEDS_NOBODY);
    rig_destroy(b);
}

Test(redis_sentinel, the_only_server_is_a_majority_for_its_writes)
{
    struct rig *b = rig_create(&redis_sentinel_algorithm, 1);
    rig_start_all(b);
    rig_operation(b, 0, 1);
    rig_settle(b);
    cr_expect_eq(rig_operation_result(b, 0, 1), 1);
    rig_destroy(b);
}

Test(redis_sentinel, the_writes_of_a_stale_master_do_not_make_it_the_best_replica)
{
    struct rig *b = running("2s");
    rig_operation(b, 0, 1);
    rig_settle(b);
    rig_isolate(b, 0);
    for (uint64_t operation = 2; operation <= 5; operation++)
        rig_operation(b, 0, operation);
    rig_run(b, 15 * SECOND);
    cr_assert(rig_leads(b, 1));

    rig_crash(b, 1);
    rig_heal_all(b);
    rig_run(b, 8 * SECOND);
    cr_expect(rig_leads(b, 2));
    rig_destroy(b);
}

Test(redis_sentinel, a_requested_failover_is_a_transfer_even_if_the_master_waits_for_replicas)
{
    struct rig *b = cluster("5s");
    rig_set(b, "min_replicas_to_write", "1");
    rig_start_all(b);
    rig_run(b, 12 * SECOND);
    rig_admin(b, 0, ADMIN_TRANSFER, NODE_NONE);
    rig_run(b, 3 * SECOND);
    expect_announced(b, 1, ANNOUNCED_CAMPAIGN, 2, NODE_NONE, CAMPAIGN_TRANSFER);
    rig_destroy(b);
}
