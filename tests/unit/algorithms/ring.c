/* Chang and Roberts' ring of processes, and Conclave's additions to it. */
#include <criterion/criterion.h>
#include <math.h>

#include "algorithms/ring/ring.h"
#include "sim/base/rng.h"
#include "tests/tools/checks/sample.h"
#include "tests/unit/algorithms/rig.h"

extern const struct algorithm ring_algorithm;

static struct rig *circle(unsigned members)
{
    struct rig *b = rig_create(&ring_algorithm, members);
    rig_start_all(b);
    rig_settle(b);
    return b;
}

/* The paper: "the process with the highest number" wins. */
Test(ring, the_greatest_number_comes_back_to_its_sender_and_wins)
{
    struct rig *b = circle(5);
    expect_role(b, 4, ROLE_LEADER, 1);
    for (node_id id = 0; id < 4; id++)
        cr_expect_eq(rig_view(b, id).leader, 4);
    rig_destroy(b);
}

Test(ring, priority_comes_before_number)
{
    struct rig *b = rig_create(&ring_algorithm, 5);
    rig_set_priority(b, 1, 7);
    rig_start_all(b);
    rig_settle(b);
    cr_expect_eq(rig_view(b, 4).leader, 1);
    rig_destroy(b);
}

Test(ring, a_lesser_number_is_thrown_away_and_a_greater_one_handed_on)
{
    struct rig *b = rig_create(&ring_algorithm, 5);
    rig_start(b, 2);
    rig_forget(b);
    rig_receive(b, 2, 1, ELECTION, struct ring_message, .id = 1, .counter = 1, .round = 1,
                .hops = 1);
    cr_expect_eq(rig_sent_count(b, 2, 3, ELECTION), 0);
    rig_receive(b, 2, 1, ELECTION, struct ring_message, .id = 4, .counter = 1, .round = 1,
                .hops = 2);
    const struct ring_message *m = rig_last_sent(b, 2, 3, ELECTION);
    cr_assert_not_null(m);
    cr_expect_eq(m->id, 4);
    cr_expect_eq(m->hops, 3);
    rig_destroy(b);
}

Test(ring, every_hop_is_acknowledged)
{
    struct rig *b = rig_create(&ring_algorithm, 3);
    rig_start(b, 1);
    rig_forget(b);
    rig_receive(b, 1, 0, ELECTION, struct ring_message, .id = 2, .number = 17, .hops = 1);
    expect_sent(b, 1, 0, ACKNOWLEDGE, struct ring_acknowledge, .number = 17);
    rig_destroy(b);
}

Test(ring, a_node_that_does_not_acknowledge_is_skipped)
{
    struct rig *b = circle(5);
    rig_crash(b, 4);
    rig_crash(b, 2);
    rig_run(b, 3 * SECOND);
    for (node_id id = 0; id < 4; id++)
        if (id != 2)
            cr_expect_eq(rig_view(b, id).leader, 3, "n%u", (unsigned) id + 1);
    rig_destroy(b);
}

/* Every new heartbeat must not restart the wait for the acknowledgement. Otherwise no heartbeat
 * would ever pass the dead node. */
Test(ring, a_node_that_does_not_acknowledge_is_skipped_although_heartbeats_come_faster)
{
    struct rig *b = rig_create(&ring_algorithm, 4);
    rig_set(b, "message_delay", "100ms"); /* nodes wait 2 × 201 ms for an acknowledgement */
    rig_start_all(b);
    rig_settle(b);
    rig_crash(b, 1);
    rig_run(b, 20 * SECOND);
    expect_role(b, 3, ROLE_LEADER, 1);
    cr_expect_eq(rig_view(b, 0).leader, 3);
    cr_expect_eq(rig_view(b, 2).leader, 3);
    rig_destroy(b);
}

Test(ring, the_last_one_up_coordinates_itself)
{
    struct rig *b = circle(3);
    rig_crash(b, 1);
    rig_crash(b, 2);
    rig_run(b, 3 * SECOND);
    cr_expect_eq(rig_view(b, 0).role, ROLE_LEADER);
    rig_destroy(b);
}

Test(ring, a_greater_number_that_comes_back_takes_over)
{
    struct rig *b = circle(3);
    rig_crash(b, 2);
    rig_run(b, 3 * SECOND);
    cr_expect_eq(rig_view(b, 1).role, ROLE_LEADER);
    rig_restart(b, 2);
    rig_run(b, 3 * SECOND);
    cr_expect_eq(rig_view(b, 2).role, ROLE_LEADER);
    cr_expect_eq(rig_view(b, 1).leader, 2);
    rig_destroy(b);
}

/* RING: all nodes with random numbers start an election together. It then costs n H_n messages on
 * average (Chang and Roberts 1979): 5.5 for three nodes, 11.417 for five, 21.743 for eight. */
Test(ring, an_election_costs_n_times_the_harmonic_number_of_n_messages_on_average)
{
    const unsigned trials = sample_size(12000);
    static const struct {
        unsigned nodes;
        double mean;
    } cases[] = {{3, 5.5}, {5, 11.417}, {8, 21.743}};
    struct rng stream = rng_stream(1, RNG_SWARM, 0, 0);
    for (size_t c = 0; c < sizeof cases / sizeof *cases; c++) {
        unsigned n = cases[c].nodes;
        uint64_t messages = 0;
        for (unsigned trial = 0; trial < trials; trial++) {
            int32_t numbers[8] = {0};
            struct rig *b = rig_create(&ring_algorithm, n);
            for (unsigned i = 0; i < n; i++) {
                unsigned at = (unsigned) rng_below(&stream, i + 1);
                numbers[i] = numbers[at];
                numbers[at] = (int32_t) i;
            }
            for (unsigned i = 0; i < n; i++)
                rig_set_priority(b, i, numbers[i]);
            rig_start_all(b);
            rig_settle(b);
            messages += rig_sent_count(b, NODE_NONE, NODE_NONE, ELECTION);
            rig_destroy(b);
        }
        double mean = (double) messages / trials;
        cr_expect_lt(fabs(mean / cases[c].mean - 1), 0.01, "n=%u: %.3f", n, mean);
    }
}
