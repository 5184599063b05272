#include <criterion/criterion.h>

#include "tests/unit/sim/toy.h"

#define MS MILLISECOND

static struct toy t;

/* Two nodes that ping each other every 10 ms. A message takes 1 ms. */
static void tcp_init(uint32_t nodes)
{
    toy_init(&t, nodes);
    t.scenario.transport = TRANSPORT_TCP;
    t.scenario.keep_alive = 10 * SECOND;
}

static const struct record *first_after(enum record_kind kind, node_id node, sim_ns at)
{
    for (uint32_t i = 0; i < t.record_count; i++)
        if (t.records[i].kind == kind && t.records[i].node == node && t.records[i].at >= at)
            return &t.records[i];
    return NULL;
}

Test(connections, the_first_message_waits_for_a_round_trip)
{
    tcp_init(2);
    toy_run(&t);
    cr_assert_eq(toy_find(&t, RECORD_SENT, 0, 0)->at, 10 * MS);
    cr_expect_eq(toy_find(&t, RECORD_DELIVERED, 1, 0)->at, 13 * MS);
    cr_expect_eq(toy_find(&t, RECORD_DELIVERED, 1, 1)->at, 21 * MS);
    toy_close(&t);
}

Test(connections, the_answer_to_an_opening_may_arrive_while_the_timer_is_being_rounded_up)
{
    tcp_init(2);
    t.config.every = SECOND;
    t.scenario.duration = 4 * SECOND;
    t.scenario.network.latency.a = 500 * MS + MICROSECOND;
    toy_run(&t);
    cr_expect_eq(toy_find(&t, RECORD_DELIVERED, 1, 0)->at / MS, 2500);
    toy_close(&t);
}

Test(connections, a_lost_message_is_sent_again_when_the_next_one_has_its_answer)
{
    tcp_init(2);
    /* cuts off the tenth ping */
    struct fault_spec *f = toy_fault(&t, "isolate", 95 * MS, 10 * MS, 0);
    cr_assert_not_null(f);
    toy_run(&t);
    const struct record *again = toy_find(&t, RECORD_RETRANSMITTED, 0, 0);
    cr_assert_not_null(again);
    cr_expect_eq(again->at, 100 * MS);
    cr_expect_eq(again->flags, LOSS_CUT);
    cr_expect_eq(again->fault, 1);
    const struct record *next = first_after(RECORD_DELIVERED, 1, 100 * MS);
    cr_expect_eq(next->at, 113 * MS, "%g ms", (double) next->at / 1e6);
    cr_expect_eq(toy_count(&t, RECORD_LOST, 0), 0);
    cr_expect_eq(t.result->traffic[0].retransmitted, 2);
    toy_close(&t);
}

/* Runs, and returns when n2 gets its first message from this millisecond on. */
static sim_ns next_delivery_ms(sim_ns from_ms)
{
    toy_run(&t);
    const struct record *next = first_after(RECORD_DELIVERED, 1, from_ms * MS);
    cr_assert_not_null(next);
    sim_ns at = next->at;
    toy_close(&t);
    return at / MS;
}

/* A timer fires at the end of its slot in the kernel's wheel. A slot has 4 ms, and 32 ms for a wait
 * of 252 ms or more. `slots` is their sum for all timers. */
static void expect_ms(sim_ns at, sim_ns earliest, sim_ns slots)
{
    cr_expect(at >= earliest && at <= earliest + slots, "%lld ms, not %lld ms", (long long) at,
              (long long) earliest);
}

static void cut_ms(sim_ns from, sim_ns to)
{
    (void) toy_fault(&t, "isolate", from * MS, (to - from) * MS, 0);
}

static void ping_each_second(void)
{
    tcp_init(2);
    t.config.every = SECOND;
    t.scenario.duration = 3 * SECOND;
}

Test(connections, a_single_lost_message_waits_for_200_ms_and_a_round_trip)
{
    ping_each_second();
    t.scenario.network.latency.a = 40 * MS;
    cut_ms(1990, 2010);
    expect_ms(next_delivery_ms(2000), 2000 + 280 + 40, 32);
}

Test(connections, a_probe_does_not_double_the_timeout)
{
    ping_each_second();
    cut_ms(1990, 2300);
    expect_ms(next_delivery_ms(2000), 2000 + 2 * 204 + 1, 2 * 4);
}

Test(connections, two_lost_messages_are_probed_after_two_round_trips_and_2_ms)
{
    tcp_init(2);
    t.config.every = 20 * MS;
    cut_ms(95, 121);
    expect_ms(next_delivery_ms(100), 120 + 8 + 2 + 1, 4);
}

Test(connections, a_lost_fast_retransmission_waits_for_the_timeout)
{
    tcp_init(2);
    cut_ms(95, 105);
    cut_ms(111, 113);
    expect_ms(next_delivery_ms(100), 112 + 204 + 1, 4);
}

Test(connections, a_sender_without_answers_stops_after_ten_packets)
{
    tcp_init(2);
    toy_fault(&t, "isolate", 95 * MS, 150 * MS, 0)->arguments.direction = DIRECTION_IN;
    expect_ms(next_delivery_ms(192), 100 + 204 + 2 + 1, 2 * 4);
}

Test(connections, a_message_does_not_wait_for_a_lost_test_of_an_idle_connection)
{
    ping_each_second();
    t.scenario.keep_alive = 700 * MS;
    cut_ms(1100, 1990);
    cr_expect_eq(next_delivery_ms(2000), 2001);
}

/* Fewer than one in a million latencies exceed half the keep-alive, so the link counts as plain. */
Test(connections, a_rare_latency_beyond_the_keep_alive_is_retransmitted_on_a_plain_link_too)
{
    uint64_t hashes[2];
    for (uint64_t duplicate = 0; duplicate < 2; duplicate++) {
        tcp_init(2);
        t.scenario.seed = 192671; /* one ping of n1 draws over a second */
        t.scenario.keep_alive = SECOND;
        t.scenario.network.latency
            = (struct distribution){DISTRIBUTION_PARETO, .a = 1, .b = (INT64_C(7) << 32) / 10};
        t.scenario.network.duplicate
            = duplicate; /* leaves the fast path, but does not affect TCP */
        toy_run(&t);
        hashes[duplicate] = t.result->trace_hash;
        cr_expect_not_null(toy_find(&t, RECORD_RETRANSMITTED, 0, 0));
        toy_close(&t);
    }
    cr_expect_eq(hashes[0], hashes[1]);
}

Test(connections, a_process_may_die_while_it_waits_for_the_answer_to_a_repetition)
{
    tcp_init(2);
    cut_ms(95, 250);
    const sim_ns arrives = next_delivery_ms(100) + 1; /* the answer comes a little later */
    tcp_init(2);
    cut_ms(95, 250);
    (void) toy_fault(&t, "kill", arrives * MS, 0, 0);
    toy_run(&t);
    const struct record *closed = toy_find(&t, RECORD_DISCONNECTED, 1, 0);
    cr_assert_not_null(closed);
    cr_expect_eq(closed->at / MS, arrives + 1);
    toy_close(&t);
}

Test(connections, a_large_cluster_finds_its_connections_too)
{
    tcp_init(TOY_NODES_MAX);
    t.scenario.duration = 25 * MS;
    cr_expect_eq(next_delivery_ms(20), 21);
}

Test(connections, nothing_is_lost_or_overtaken_on_a_lossy_link)
{
    tcp_init(2);
    t.scenario.duration = 2 * SECOND;
    t.scenario.network.loss = UINT64_C(1) << 29; /* an eighth of the messages */
    t.scenario.network.duplicate = UINT64_C(1) << 31;
    t.scenario.network.latency
        = (struct distribution){.kind = DISTRIBUTION_UNIFORM, .a = 0, .b = 50 * MS};
    toy_run(&t);
    uint32_t last = 0, count = 0;
    for (uint32_t i = 0; i < t.record_count; i++)
        if (t.records[i].kind == RECORD_DELIVERED && t.records[i].node == 1) {
            cr_assert(count == 0 || t.pings[i] == last + 1, "%u after %u", t.pings[i], last);
            last = t.pings[i];
            count++;
        }
    cr_expect_gt(count, 50);
    cr_expect_gt(t.result->traffic[0].retransmitted, 5);
    cr_expect_eq(t.result->traffic[0].lost, 0);
    cr_expect_eq(t.result->traffic[0].duplicated, 0);
    toy_close(&t);
}

Test(connections, repetitions_double_their_distance)
{
    tcp_init(2);
    t.scenario.duration = 4 * SECOND;
    (void) toy_fault(&t, "isolate", 95 * MS, 1000 * MS, 0);
    toy_run(&t);
    /* The message was lost at 100 ms. TCP sends it again after 204, 408 and 816 ms more. */
    const struct record *next = first_after(RECORD_DELIVERED, 1, 100 * MS);
    expect_ms(next->at / MS, 100 + 204 + 408 + 816 + 1, 2 * 4 + 2 * 32);
    toy_close(&t);
}

Test(connections, all_peers_learn_at_once_that_a_process_was_killed)
{
    tcp_init(3);
    (void) toy_fault(&t, "kill", 105 * MS, 0, 1);
    toy_run(&t);
    const struct record *closed = toy_find(&t, RECORD_DISCONNECTED, 0, 0);
    cr_assert_not_null(closed);
    cr_expect_eq(closed->at, 106 * MS);
    cr_expect_eq(closed->peer, 1);
    cr_expect_eq(closed->detail, DISCONNECT_ENDED);
    cr_expect_eq(closed->fault, 1);
    cr_expect_eq(toy_find(&t, RECORD_DISCONNECTED, 2, 0)->at, 106 * MS);
    const struct record *refused = toy_find(&t, RECORD_DISCONNECTED, 0, 1);
    cr_expect_eq(refused->detail, DISCONNECT_REFUSED);
    cr_expect_eq(refused->at, 112 * MS); /* n1's next ping leaves at 110 ms */
    toy_close(&t);
}

Test(connections, a_lost_machine_is_noticed_after_the_keep_alive_time)
{
    tcp_init(2);
    t.scenario.keep_alive = 300 * MS;
    (void) toy_fault(&t, "crash", 105 * MS, 0, 1);
    toy_run(&t);
    const struct record *closed = toy_find(&t, RECORD_DISCONNECTED, 0, 0);
    cr_assert_not_null(closed);
    cr_expect_eq(closed->at, 411 * MS, "%g ms", (double) closed->at / 1e6);
    cr_expect_eq(closed->detail, DISCONNECT_SILENT);
    toy_close(&t);
}

/* The machine sends the last data of the process again. If a message of the other end comes first,
 * the machine resets the connection instead. */
Test(connections, the_last_message_of_a_killed_process_arrives_before_the_connection_closes)
{
    tcp_init(2);
    (void) toy_fault(&t, "isolate", 95 * MS, 10 * MS, 0); /* cuts off the tenth ping */
    (void) toy_fault(&t, "kill", 105 * MS, 0, 0);
    toy_fault(&t, "isolate", 105 * MS, 0, 1)->arguments.direction = DIRECTION_OUT;
    toy_run(&t);
    const struct record *last = first_after(RECORD_DELIVERED, 1, 105 * MS);
    cr_assert_not_null(last);
    expect_ms(last->at / MS, 100 + 204 + 1, 4);
    const struct record *closed = toy_find(&t, RECORD_DISCONNECTED, 1, 0);
    cr_assert_not_null(closed);
    cr_expect_eq(closed->at, last->at);
    toy_close(&t);
}

Test(connections, a_machine_that_crashes_after_its_process_refuses_nothing_any_more)
{
    tcp_init(2);
    (void) toy_fault(&t, "kill", 105 * MS, 0, 1);
    (void) toy_fault(&t, "crash", 205 * MS, 0, 1);
    toy_run(&t);
    cr_expect_not_null(first_after(RECORD_DISCONNECTED, 0, 195 * MS));
    cr_expect_null(first_after(RECORD_DISCONNECTED, 0, 210 * MS));
    toy_close(&t);
}

Test(connections, a_restarted_process_gets_no_message_of_an_earlier_connection)
{
    tcp_init(2);
    t.scenario.network.latency = (struct distribution){.kind = DISTRIBUTION_CONSTANT, .a = 9 * MS};
    (void) toy_fault(&t, "kill", 105 * MS, 1 * MS, 1); /* while a ping is on its way */
    toy_run(&t);
    const struct record *lost = toy_find(&t, RECORD_LOST, 0, 0);
    cr_assert_not_null(lost);
    cr_expect_eq(lost->flags, LOSS_CLOSED);
    cr_expect_not_null(first_after(RECORD_DELIVERED, 1, 106 * MS));
    toy_close(&t);
}

Test(connections, a_machine_that_returns_does_not_know_the_connection)
{
    tcp_init(2);
    (void) toy_fault(&t, "crash", 105 * MS, 20 * MS, 1);
    toy_run(&t);
    const struct record *closed = toy_find(&t, RECORD_DISCONNECTED, 0, 0);
    cr_assert_not_null(closed);
    cr_expect_eq(closed->detail, DISCONNECT_RESET);
    cr_expect_lt(closed->at, 140 * MS);
    cr_expect_not_null(first_after(RECORD_DELIVERED, 1, 140 * MS));
    toy_close(&t);
}

Test(connections, a_cut_in_one_direction_closes_both)
{
    tcp_init(2);
    t.scenario.keep_alive = 300 * MS;
    struct fault_spec *f = toy_fault(&t, "isolate", 105 * MS, 0, 1);
    f->arguments.direction = DIRECTION_IN;
    toy_run(&t);
    cr_expect_eq(toy_find(&t, RECORD_DISCONNECTED, 0, 0)->at, 410 * MS);
    cr_expect_eq(toy_find(&t, RECORD_DISCONNECTED, 1, 0)->at, 410 * MS);
    toy_close(&t);
}

Test(connections, a_paused_process_keeps_its_connections)
{
    tcp_init(2);
    t.scenario.keep_alive = 100 * MS;
    (void) toy_fault(&t, "pause", 105 * MS, 500 * MS, 1);
    toy_run(&t);
    cr_expect_eq(toy_count(&t, RECORD_DISCONNECTED, 0), 0);
    cr_expect_eq(toy_count(&t, RECORD_DISCONNECTED, 1), 0);
    toy_close(&t);
}

Test(connections, held_messages_arrive_in_order_at_the_end)
{
    tcp_init(2);
    static const struct selector_item one = {SELECTOR_NODE, 0}, two = {SELECTOR_NODE, 1};
    struct fault_spec *hold = toy_fault(&t, "hold", 105 * MS, 200 * MS, NODE_NONE);
    hold->arguments.from = (struct selector){&one, 1};
    hold->arguments.to = (struct selector){&two, 1};
    toy_run(&t);
    const struct record *next = first_after(RECORD_DELIVERED, 1, 105 * MS);
    cr_expect_eq(next->at, 305 * MS);
    for (uint32_t i = 1, last = 0; i < t.record_count; i++)
        if (t.records[i].kind == RECORD_DELIVERED && t.records[i].node == 1) {
            cr_expect_geq(t.pings[i], last);
            last = t.pings[i];
        }
    toy_close(&t);
}

/* With both transports, a link loses the same first packets. */
Test(connections, both_transports_lose_the_same_packets)
{
    sim_ns first[2];
    for (uint32_t transport = 0; transport < 2; transport++) {
        toy_init(&t, 2);
        t.scenario.transport = transport;
        t.scenario.keep_alive = 10 * SECOND;
        t.scenario.network.loss = UINT64_C(1) << 27; /* 3 % */
        toy_run(&t);
        const struct record *r
            = toy_find(&t, transport == TRANSPORT_TCP ? RECORD_RETRANSMITTED : RECORD_LOST, 0, 0);
        cr_assert_not_null(r);
        first[transport] = r->at;
        toy_close(&t);
    }
    cr_expect_eq(first[0], first[1]);
}

Test(connections, without_tcp_a_kill_is_a_crash)
{
    uint64_t messages[2];
    static const char *const kinds[] = {"crash", "kill"};
    for (int i = 0; i < 2; i++) {
        toy_init(&t, 3);
        (void) toy_fault(&t, kinds[i], 105 * MS, 100 * MS, 1);
        toy_run(&t);
        cr_expect_eq(toy_count(&t, RECORD_DISCONNECTED, 0), 0);
        messages[i] = t.result->traffic[0].delivered;
        toy_close(&t);
    }
    cr_expect_eq(messages[0], messages[1]);
}
