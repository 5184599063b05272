/* What the models of real systems do when a connection closes or is refused. More of this is in
 * mongodb_shutdown.c and zookeeper_recipe.c. */
#include <criterion/criterion.h>

#include "algorithms/kraft/kraft.h"
#include "algorithms/lease/elector.h"
#include "algorithms/lease/lease.h"
#include "tests/unit/algorithms/rig.h"

/* KafkaRaftClient.maybeSendFetchToBestNode(): the other voter may know a new leader. */
Test(closed_connections, a_kafka_follower_sends_its_next_fetch_to_another_voter)
{
    struct rig *b = rig_create(&kraft_algorithm, 3);
    rig_start_all(b);
    rig_fire(b, 0, KRAFT_TIMER_ELECTION);
    rig_settle(b);
    expect_role(b, 0, ROLE_LEADER, 1);
    rig_forget(b);
    rig_disconnect(b, 1, 0);
    expect_silence(b);
    cr_expect_eq(rig_timer(b, 1, KRAFT_TIMER_FETCH), 20 * MILLISECOND);
    rig_fire(b, 1, KRAFT_TIMER_FETCH);
    cr_expect_eq(rig_sent_count(b, 1, 0, KRAFT_FETCH) + rig_sent_count(b, 1, 2, KRAFT_FETCH), 1);
    cr_expect_eq(rig_view(b, 1).leader, 0, "only the fetch timeout ends its belief");
    rig_destroy(b);
}

/* The request fails at once, and the next attempt comes after RetryPeriod. */
Test(closed_connections, a_kubernetes_holder_does_not_wait_for_an_api_server_that_refuses)
{
    struct rig *b = rig_create(&lease_algorithm, 1);
    rig_start_all(b);
    rig_settle(b);
    cr_assert(rig_leads(b, 0));
    rig_crash(b, 1);
    rig_fire(b, 0, TIMER_RETRY);
    rig_forget(b);
    rig_disconnect(b, 0, 1); /* the Update failed, so the holder sends a Get */
    cr_expect_eq(rig_sent_count(b, 0, 1, GET_LEASE), 1);
    rig_disconnect(b, 0, 1);
    cr_expect_eq(rig_timer(b, 0, TIMER_RETRY), 2 * SECOND);
    cr_expect(rig_leads(b, 0), "until the renew deadline");
    rig_destroy(b);
}
