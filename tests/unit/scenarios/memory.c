/* How much memory a node takes in a large cluster. The sizes depend only on the widths of types. */
#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdlib.h>

#include "tests/unit/scenarios/running.h"

#define NODES 10000u
static const char cluster[] = "duration: 30s\ncluster: {nodes: 10000}\nalgorithm: raft\n"
                              "raft: {heartbeat_interval: 1s, election_timeout: 10s..60s}\n"
                              "network: {latency: 'uniform(1ms, 5ms)'}\n";

static void *counting_resize(void *context, void *old, size_t old_size, size_t new_size)
{
    uint64_t *bytes = context;
    *bytes += new_size - (old == NULL ? 0 : old_size);
    if (new_size != 0)
        return realloc(old, new_size);
    free(old);
    return NULL;
}

/* Bytes for each node after an election, without the messages on their way. */

static uint64_t bytes_of_a_node(const struct override *overrides, unsigned count)
{
    struct running r;
    running_open(&r, cluster, overrides, count);
    uint64_t bytes = 0;
    struct sim_memory memory = {.context = &bytes, .resize = counting_resize};
    struct world *w = world_create(&memory, r.scenario, NULL, 0, NULL);
    cr_assert_not_null(w);
    cr_assert_eq(world_run(w, SIM_FOREVER, UINT64_MAX), WORLD_ENDED);
    uint64_t node = (bytes - world_message_room(w) * world_message_size(w)) / NODES;
    cr_expect_gt(world_finish(w)->leadership_count, 0, "the nodes should have elected a leader");
    world_destroy(w);
    cr_expect_eq(bytes, 0);
    running_close(&r);
    return node;
}

Test(memory, a_raft_node_takes_at_most_512_bytes_in_a_cluster_of_ten_thousand)
{
    if (sizeof(void *) != 8)
        cr_skip_test("pointers have another width");
    uint64_t bytes = bytes_of_a_node(NULL, 0);
    cr_expect_leq(bytes, 512, "a node takes %" PRIu64 " bytes", bytes);
}

Test(memory, echo_on_a_grid_of_4096_nodes_takes_less_than_20_mb)
{
    struct running r;
    running_open(&r,
                 "duration: 1s\ncluster: {nodes: 4096}\nalgorithm: echo\ncampaigns: manual\n"
                 "network: {latency: 1ms, topology: grid}\nfaults: [{at: 1ms, campaign: n1}]\n",
                 NULL, 0);
    uint64_t bytes = 0;
    struct sim_memory memory = {.context = &bytes, .resize = counting_resize};
    struct world *w = world_create(&memory, r.scenario, NULL, 0, NULL);
    cr_assert_not_null(w);
    cr_assert_eq(world_run(w, SIM_FOREVER, UINT64_MAX), WORLD_ENDED);
    cr_expect_eq(world_finish(w)->leadership_count, 1);
    cr_expect_lt(bytes, 20000000);
    world_destroy(w);
    running_close(&r);
}
