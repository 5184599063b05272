/* Several faults of the same kind at the same time: their common effect, and the effect that
 * remains when one of them ends. */
#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

static struct toy t;

/* How long the ping that was sent to n2 at this time took. */
static sim_ns way_at(sim_ns sent)
{
    for (uint32_t i = 0; i < t.record_count; i++)
        if (t.records[i].kind == RECORD_DELIVERED && t.records[i].node == 1
            && t.records[t.records[i].cause].at == sent)
            return t.records[i].at - sent;
    return -1;
}

static void set_latency(sim_ns at, sim_ns lasting, sim_ns latency)
{
    toy_fault(&t, "latency", at, lasting, NODE_NONE)->arguments.latency
        = (struct distribution){.kind = DISTRIBUTION_CONSTANT, .a = latency};
}

Test(overlap, the_longest_latency_counts_until_it_ends_and_then_the_longest_that_is_left)
{
    toy_init(&t, 2);
    set_latency(105 * MILLISECOND, 700 * MILLISECOND, 2 * MILLISECOND);
    set_latency(205 * MILLISECOND, 200 * MILLISECOND, 3 * MILLISECOND);
    set_latency(305 * MILLISECOND, 300 * MILLISECOND, 4 * MILLISECOND);
    toy_run(&t);
    cr_expect_eq(way_at(150 * MILLISECOND), 2 * MILLISECOND);
    cr_expect_eq(way_at(250 * MILLISECOND), 3 * MILLISECOND);
    cr_expect_eq(way_at(350 * MILLISECOND), 4 * MILLISECOND);
    cr_expect_eq(way_at(450 * MILLISECOND), 4 * MILLISECOND);
    cr_expect_eq(way_at(650 * MILLISECOND), 2 * MILLISECOND);
    cr_expect_eq(way_at(850 * MILLISECOND), 1 * MILLISECOND);
    toy_close(&t);
}

Test(overlap, slow_faults_multiply_and_each_takes_its_own_part_away)
{
    toy_init(&t, 2);
    toy_fault(&t, "slow", 105 * MILLISECOND, 300 * MILLISECOND, 1)->arguments.factor = 2000;
    toy_fault(&t, "slow", 205 * MILLISECOND, 400 * MILLISECOND, 1)->arguments.factor = 3000;
    toy_run(&t);
    cr_expect_eq(way_at(150 * MILLISECOND), 2 * MILLISECOND);
    cr_expect_eq(way_at(250 * MILLISECOND), 6 * MILLISECOND);
    cr_expect_eq(way_at(450 * MILLISECOND), 3 * MILLISECOND);
    cr_expect_eq(way_at(650 * MILLISECOND), 1 * MILLISECOND);
    toy_close(&t);
}

#define LOST (-1) /* of way_at() */
#define TOTAL (UINT64_C(1) << 32)

static const struct selector_item everybody = {.kind = SELECTOR_ALL};

static struct fault_arguments *add(const char *kind, int at_ms, int for_ms, node_id target)
{
    struct fault_arguments *a
        = &toy_fault(&t, kind, at_ms * MILLISECOND, for_ms * MILLISECOND, target)->arguments;
    a->target.count = target != NODE_NONE;
    return a;
}

static struct distribution constant(int ms)
{
    return (struct distribution){.kind = DISTRIBUTION_CONSTANT, .a = ms * MILLISECOND};
}

static struct fault_arguments *hold_all(int at_ms, int for_ms)
{
    struct fault_arguments *a = add("hold", at_ms, for_ms, NODE_NONE);
    a->from = a->to = (struct selector){&everybody, 1};
    return a;
}

Test(overlap, a_later_and_milder_fault_heals_nothing)
{
    toy_init(&t, 2);
    add("latency", 105, 200, NODE_NONE)->latency = constant(7);
    add("latency", 205, 200, NODE_NONE)->latency = constant(2);
    add("loss", 505, 200, NODE_NONE)->rate = TOTAL;
    add("loss", 605, 200, NODE_NONE)->rate = 1;
    toy_run(&t);
    cr_expect_eq(way_at(250 * MILLISECOND), 7 * MILLISECOND);
    cr_expect_eq(way_at(350 * MILLISECOND), 2 * MILLISECOND);
    cr_expect_eq(way_at(650 * MILLISECOND), LOST);
    cr_expect_eq(way_at(750 * MILLISECOND), 1 * MILLISECOND);
    toy_close(&t);
}

Test(overlap, a_stage_yields_to_a_later_fault_on_the_same_links_while_that_lasts)
{
    toy_init(&t, 3);
    add("latency", 105, 0, NODE_NONE)->latency = constant(7);
    add("latency", 205, 100, NODE_NONE)->latency = constant(2);
    add("latency", 405, 100, 1)->latency = constant(3);
    struct fault_arguments *in_other_words = add("latency", 605, 0, NODE_NONE);
    in_other_words->latency = constant(4);
    in_other_words->target = (struct selector){&everybody, 1};
    toy_run(&t);
    cr_expect_eq(way_at(250 * MILLISECOND), 2 * MILLISECOND);
    cr_expect_eq(way_at(350 * MILLISECOND), 7 * MILLISECOND);
    cr_expect_eq(way_at(450 * MILLISECOND), 7 * MILLISECOND, "fewer links make no later stage");
    cr_expect_eq(way_at(650 * MILLISECOND), 4 * MILLISECOND);
    toy_close(&t);
}

Test(overlap, a_loss_of_zero_exempts_its_links_from_earlier_losses_only)
{
    toy_init(&t, 3);
    add("loss", 105, 800, NODE_NONE)->rate = TOTAL;
    add("loss", 205, 400, 1)->rate = 0;
    add("loss", 405, 100, NODE_NONE)->rate = TOTAL;
    toy_run(&t);
    cr_expect_eq(way_at(250 * MILLISECOND), 1 * MILLISECOND);
    cr_expect_eq(way_at(450 * MILLISECOND), LOST);
    cr_expect_eq(way_at(550 * MILLISECOND), 1 * MILLISECOND);
    cr_expect_eq(way_at(650 * MILLISECOND), LOST);
    toy_close(&t);
}

Test(overlap, a_fault_replaces_the_value_of_the_network_also_by_a_better_one)
{
    toy_init(&t, 2);
    set_latency(105 * MILLISECOND, 100 * MILLISECOND, MICROSECOND);
    toy_run(&t);
    cr_expect_eq(way_at(150 * MILLISECOND), MICROSECOND);
    toy_close(&t);
}

Test(overlap, one_slow_fault_counts_once_on_a_link_between_two_of_its_targets)
{
    toy_init(&t, 2);
    struct fault_arguments *both = add("slow", 105, 300, NODE_NONE);
    both->target = (struct selector){&everybody, 1};
    both->factor = 2000;
    add("slow", 205, 400, 1)->factor = 3000;
    add("slow", 305, 300, 0)->factor = 5000;
    toy_run(&t);
    cr_expect_eq(way_at(150 * MILLISECOND), 2 * MILLISECOND);
    cr_expect_eq(way_at(250 * MILLISECOND), 6 * MILLISECOND);
    cr_expect_eq(way_at(350 * MILLISECOND), 30 * MILLISECOND);
    cr_expect_eq(way_at(450 * MILLISECOND), 15 * MILLISECOND);
    toy_close(&t);
}

Test(overlap, messages_wait_for_the_last_hold_and_keep_their_order)
{
    static const char *const names[] = {"election", "heartbeats"};
    toy_init(&t, 2);
    hold_all(105, 300);
    hold_all(205, 100)->only = (struct message_names){names, 2};
    hold_all(355, 150);
    toy_run(&t);
    cr_expect_eq(way_at(150 * MILLISECOND), 355 * MILLISECOND);
    cr_expect_eq(way_at(250 * MILLISECOND), 255 * MILLISECOND);
    for (uint32_t i = 1; i < toy_count(&t, RECORD_DELIVERED, 1); i++)
        cr_assert_lt(toy_find(&t, RECORD_DELIVERED, 1, i - 1)->cause,
                     toy_find(&t, RECORD_DELIVERED, 1, i)->cause);
    toy_close(&t);
}

Test(overlap, a_hold_saves_no_message_from_its_latency_or_its_loss)
{
    toy_init(&t, 2);
    hold_all(105, 200);
    add("loss", 145, 10, NODE_NONE)->rate = TOTAL;
    add("latency", 245, 10, NODE_NONE)->latency = constant(200);
    toy_run(&t);
    cr_expect_eq(way_at(150 * MILLISECOND), LOST);
    cr_expect_eq(way_at(250 * MILLISECOND), 200 * MILLISECOND);
    toy_close(&t);
}

Test(overlap, a_busy_node_handles_a_message_after_the_longest_wait)
{
    toy_init(&t, 2);
    add("busy", 105, 300, 1)->latency = constant(20);
    add("busy", 145, 100, 1)->latency = constant(5);
    add("busy", 195, 100, 1)->latency = constant(30);
    add("busy", 395, 110, 1)->latency = constant(0);
    toy_run(&t);
    cr_expect_eq(way_at(150 * MILLISECOND), 21 * MILLISECOND);
    cr_expect_eq(way_at(200 * MILLISECOND), 31 * MILLISECOND);
    cr_expect_eq(way_at(390 * MILLISECOND), 115 * MILLISECOND);
    toy_close(&t);
}

static uint32_t looked, parted;

/* Counts the reachable nodes link by link, and compares the number with world_reach(). */
static void check_reach(void *, const struct world *w, const struct record *r)
{
    if (r->kind != RECORD_CONNECTIVITY)
        return;
    looked++;
    for (node_id a = 0; a < t.scenario.nodes; a++) {
        uint32_t reached = 0;
        for (node_id b = 0; b < t.scenario.nodes; b++)
            reached += world_is_running(w, b) && !world_is_paused(w, b) && world_connected(w, a, b)
                       && world_connected(w, b, a);
        bool acts = world_is_running(w, a) && !world_is_paused(w, a);
        cr_assert_eq(world_reach(w, a), acts ? reached : 0);
        parted += reached < t.scenario.nodes;
    }
}

Test(overlap, a_node_reaches_all_nodes_that_no_cut_separates_from_it)
{
    static const uint32_t sizes[] = {5, 64, 65, 80};
    for (unsigned i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        toy_init(&t, sizes[i]);
        t.config.every = 0;
        t.observer.on_record = check_reach;
        toy_fault(&t, "pause", 100 * MILLISECOND, 500 * MILLISECOND, 3);
        toy_fault(&t, "crash", 100 * MILLISECOND, 400 * MILLISECOND, sizes[i] - 1);
        toy_fault(&t, "partition", 200 * MILLISECOND, 300 * MILLISECOND, NODE_NONE)
            ->arguments.groups.kind
            = GROUPS_HALVES;
        toy_fault(&t, "isolate", 250 * MILLISECOND, 100 * MILLISECOND, 2);
        toy_fault(&t, "isolate", 300 * MILLISECOND, 400 * MILLISECOND, sizes[i] - 2)
            ->arguments.direction
            = DIRECTION_OUT;
        looked = parted = 0;
        toy_run(&t);
        cr_expect_eq(looked, 8);
        cr_expect_gt(parted, sizes[i]);
        toy_close(&t);
    }
}

static void expect_pings_in_order(void)
{
    uint32_t count = 0, last = 0;
    for (uint32_t i = 0; i < t.record_count; i++) {
        if (t.records[i].kind != RECORD_DELIVERED || t.records[i].node != 1)
            continue;
        cr_expect(count++ == 0 || t.pings[i] == last + 1, "%u follows %u", t.pings[i], last);
        last = t.pings[i];
    }
    cr_expect_gt(count, 90);
}

/* The message is due then by its latency, or because a hold ends. */
Test(overlap, on_an_ordered_link_no_message_overtakes_in_the_instant_in_which_a_pause_ends)
{
    for (unsigned variant = 0; variant < 4; variant++) {
        toy_init(&t, 2);
        t.scenario.fifo = variant % 2 == 0;
        t.scenario.transport = variant % 2 == 0 ? TRANSPORT_DATAGRAM : TRANSPORT_TCP;
        t.scenario.keep_alive = SECOND;
        if (variant < 2) {
            add("pause", 105, 46, 1);
        } else {
            add("pause", 105, 30, 1);
            add("pause", 130, 25, 1);
            hold_all(125, 30);
        }
        toy_run(&t);
        expect_pings_in_order();
        toy_close(&t);
    }
}
